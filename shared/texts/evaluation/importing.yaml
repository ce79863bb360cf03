commands:
  import-table:
    title: {kk: "Кесте жүктеу", ru: "Загрузить таблицу", en: "Import a table"}
    effect:
      kk: Алдымен кесте түгел тексеріледі. Қатесі болса, одан ештеңе алынбайды.
      ru: Сначала проверяется вся таблица. Если в ней есть ошибки, ничего не загружается.
      en: The whole table is checked first. If anything in it is wrong, nothing is imported.
    done: {kk: "Кесте жүктелді", ru: "Таблица загружена", en: "The table is imported"}
    fields:
      file:
        title: {kk: "Кесте", ru: "Таблица", en: "Table"}
        hint: {kk: "XLSX не CSV, 60 МБ-қа дейін", ru: "XLSX или CSV, до 60 МБ", en: "XLSX or CSV, up to 60 MB"}

problems:
  no-headings:
    title: {kk: "БСН бағаны бар тақырып жолы табылмады", ru: "Не найдена строка заголовков со столбцом БИН", en: "There is no row of headings with a BIN column"}
    fix: {kk: "Тақырыптарды үлгідегідей алғашқы жиырма жолдың біріне жазыңыз; кесте емес парақты алып тастаңыз немесе жасырыңыз.", ru: "Поместите заголовки как в шаблоне в одну из первых двадцати строк; лист, который не таблица, удалите или скройте.", en: "Put the headings from the template in one of the first twenty rows. Remove or hide any sheet that is not a table."}
  nothing-to-import:
    title: {kk: "Тақырыптардың астында жол жоқ", ru: "Под заголовками нет ни одной строки", en: "There are no rows below the headings"}
    fix: {kk: "Әр ұйымға бір жол толтырыңыз.", ru: "Заполните по строке на организацию.", en: "Fill in a row for each organisation."}
  no-measure:
    title: {kk: "Жоспарланған не қол жеткізілген мән сан емес", ru: "Плановое или достигнутое значение не является числом", en: "The planned or reached value isn't a number"}
    fix:
      kk: "Өлшем бірлігінсіз, үтірден кейін ең көбі алты цифрмен жазыңыз. 1,500 екіұшты: 1500 не 1,5 деп жазыңыз."
      ru: "Напишите без единиц измерения, не более шести цифр после запятой. 1,500 можно понять двояко: напишите 1500 или 1,5."
      en: "Write it without its unit, at most six digits after the point. 1,500 can be read in two ways: write 1500 or 1.5."
  unknown-word:
    title: {kk: "Мұндай сөз күтілмейді", ru: "Такое слово здесь не ожидается", en: "This word isn't expected here"}
    fix: {kk: "Біреуін жазыңыз: {expected}.", ru: "Напишите одно из: {expected}.", en: "Write one of: {expected}."}
  unclear-source:
    title: {kk: "Дереккөз толық емес", ru: "Источник указан не полностью", en: "The source isn't complete"}
    fix: {kk: "Былай жазыңыз: «құжат: № 5, 31.12.2022»; «тізілім: …»; «тексеру: …».", ru: "Напишите так: «документ: № 5 от 31.12.2022»; «реестр: …»; «проверка: …».", en: "Write it like “document: No. 5 of 2022-12-31”, “register: …”, “audit: …”."}
  no-source:
    title: {kk: "Мәліметтің дереккөзі жоқ", ru: "У сведений нет источника", en: "The fact has no source"}
    fix: {kk: "Дереккөзді оның өз бағанына немесе жалпы бағанға жазыңыз.", ru: "Укажите источник в его столбце или в общем столбце.", en: "Enter it in the fact's own source column, or in the row's common source column."}
  not-in-parts:
    title: {kk: "Тізімнің бөліктері күтілгендей емес", ru: "Части списка не такие, как ожидается", en: "The parts of the list aren't as expected"}
    fix: {kk: "Бөліктерді қос нүктемен, элементтерді нүктелі үтірмен бөліңіз; мысалы үлгіде бар.", ru: "Разделяйте части двоеточием, элементы точкой с запятой; образец в шаблоне.", en: "Separate parts with colons and items with semicolons; the template shows how."}
  outside-period:
    title: {kk: "Күн есепті жылдан тыс", ru: "День не относится к отчётному году", en: "The date is outside the reporting year"}
    fix: {kk: "{period} жылы өткен тексерулерді және мерзімі сол жылы келгенін ғана жазыңыз; болмаса «жоқ».", ru: "Укажите только проверки {period} года и то, срок чего наступил в этом году; если такого не было, «нет».", en: "Name only audits of {period} and what was due in that year; “none” if there was none."}
  after-its-date:
    title: {kk: "Күн мәліметтің күнінен ({date}) кейін", ru: "День позже даты сведений ({date})", en: "This date is later than the date of the facts ({date})"}
    fix: {kk: "Күнді немесе мәліметтің күнін түзетіңіз.", ru: "Исправьте день или дату сведений.", en: "Correct the day, or the date of the facts."}
  reported-twice:
    title: {kk: "Бұл ұйымның сол мәліметі бұрынырақ бар: {earlier}", ru: "Эти сведения об организации уже есть выше: {earlier}", en: "An earlier row already reports this fact for this organisation: {earlier}"}
    fix: {kk: "Бір жолда ғана қалдырыңыз.", ru: "Оставьте их в одной строке.", en: "Keep it in one row."}
  described-otherwise:
    title: {kk: "Бұл БСН бұрынырақ басқаша сипатталған: {earlier}", ru: "Этот БИН выше описан иначе: {earlier}", en: "An earlier row describes this BIN differently: {earlier}"}
    fix: {kk: "Атауын, түрін және өңірін бірдей етіңіз немесе БСН-ді түзетіңіз.", ru: "Сделайте наименование, вид и регион одинаковыми или исправьте БИН.", en: "Make name, kind and region the same, or correct the BIN."}
