commands:
  announce-call:
    rare: [instead]
    title: {kk: "Өтініш қабылдауды жариялау", ru: "Объявить приём заявлений", en: "Announce a call for applications"}
    effect:
      kk: Осы уақытта өтініш қабылданады, оны қызметтің бетінен бәрі көреді. Бұрын берілген өтініштерге әсері жоқ.
      ru: В это время будут принимать заявления; приём увидят все на странице услуги. На уже поданные заявления это не влияет.
      en: Applications are accepted during this period, which is shown on the service's page. Applications filed earlier are not affected.
    done: {kk: "Өтініш қабылдау жарияланды", ru: "Приём заявлений объявлен", en: "The call for applications is announced"}
    fields:
      code: {title: {kk: "Конкурстың коды", ru: "Код конкурса", en: "The code of the call"}}
      tenge:
        title: {kk: "Конкурс қаражаты, теңге", ru: "Средства конкурса, тенге", en: "The call's money, tenge"}
        hint: {kk: "Барлық жеңімпазға. Мерзімі ауыстырылған конкурста бос қалдырсаңыз, бұрынғы сома сақталады", ru: "На всех победителей. При переносе приёма оставьте пустым, чтобы сохранить прежнюю сумму", en: "For all winners together. When you move a call, leave it empty to keep its sum"}
  take-over-act:
    button: values-next
    rare: [zone]
    title: {kk: "Өз өңіріңізге енгізу", ru: "Ввести в своём регионе", en: "Introduce it in your region"}
    effect:
      kk: Осы қызмет сіздің актіңіз бойынша жарияланады. Алдымен актіні атаңыз; сомаларды, мерзімдерді және деректемелерді келесі бетте растайсыз.
      ru: Эта услуга будет опубликована по вашему акту. Сначала назовите акт; суммы, сроки и реквизиты вы подтвердите на следующей странице.
      en: This service will be published under your own act. Name the act first; you confirm its amounts, time limits and requisites on the next page.
    done: {kk: "Регламент өңіріңізге енгізілді", ru: "Регламент введён в вашем регионе", en: "The regulation is introduced in your region"}
    fields:
      code:
        title: {kk: "Актінің қысқа аты, латынша", ru: "Короткое имя акта латиницей", en: "A short name of the act"}
        hint: {kk: "Өңір мен жыл: кіші латын әріптері, цифрлар және дефис, мысалы abai-2027", ru: "Регион и год: строчные латинские буквы, цифры и дефис, например abai-2027", en: "Region and year in small Latin letters, digits and hyphens, for example abai-2027"}
      name: {title: {kk: "Қызметті кім көрсетеді", ru: "Кто оказывает услугу", en: "Who provides the service"}}
      number: {title: {kk: "Актінің нөмірі", ru: "Номер акта", en: "Number of the act"}}
      since: {title: {kk: "Қай күннен бастап қолданылады", ru: "С какого дня действует", en: "First day in force"}}
      also: {title: {kk: "Актіңізде тағы қандай қызметтер бар", ru: "Какие ещё услуги есть в вашем акте", en: "Which other services your act has"}}
      units:
        title: {kk: "Кенттеріңіз бен ауылдық округтеріңіз", ru: "Ваши посёлки и сельские округа", en: "Your settlements"}
        hint:
          kk: "Әрқайсысы жеке жолда. Атауы тілге қарай өзгерсе: қазақша / орысша / ағылшынша"
          ru: "По одному в строке. Если название зависит от языка: на казахском / на русском / на английском"
          en: "One on each line. Where the name differs by language: Kazakh / Russian / English"
      offices: {title: {kk: "Мына органның орнында сізде кім", ru: "Кто у вас вместо этого органа", en: "The corresponding office in your region"}}
  set-figure:
    title: {kk: "Көрсеткішті енгізу", ru: "Внести показатель", en: "Enter the figure"}
    effect:
      kk: Осы күннен бастап сомалар мен табыс шегі осы бойынша есептеледі, қаралып жатқан істерде де. Бұрын есептелгені өзгермейді.
      ru: С этого дня по нему считают суммы и порог дохода, в том числе в идущих делах. Уже посчитанное не изменится.
      en: From that day, amounts and income limits are calculated with this figure, including in open cases. Earlier calculations do not change.
    done: {kk: "Көрсеткіш енгізілді", ru: "Показатель внесён", en: "The figure is entered"}
    fields:
      figure: {title: {kk: "Көрсеткіш", ru: "Показатель", en: "Figure"}}
      tenge: {title: {kk: "Мөлшері, теңге", ru: "Размер, тенге", en: "How much, in tenge"}, format: money}
      previous: {title: {kk: "Бұрынғы мөлшері, теңге", ru: "Прежний размер, тенге", en: "The previous value, in tenge"}, format: money}
      change_confirmed: {title: {kk: "Мөлшері дереккөзбен салыстырылды, қате жоқ", ru: "Размер сверен с источником, ошибки нет", en: "I have compared the value with its source, and it is right"}}
      since:
        title: {kk: "Қай күннен бастап", ru: "С какого дня", en: "From which day"}
        hint: {kk: "Қатені түзету үшін сол күнді қайта көрсетіңіз", ru: "Чтобы исправить ошибку, укажите тот же день", en: "To correct a mistake, enter the same day again"}
      source:
        title: {kk: "Немен белгіленген", ru: "Чем установлен", en: "Source"}
        hint: {kk: "Заң немесе статистика дерегі", ru: "Закон или данные статистики", en: "The law or the official statistics"}

problems:
  large-change-of-figure:
    title: {kk: "Жаңа мөлшер бұрынғыдан тым алшақ", ru: "Новый размер сильно отличается от прежнего", en: "The new value is far from the previous one"}
    detail: {kk: "Бұрын {previous:money} теңге еді, енгізілгені {tenge:money} теңге.", ru: "Было {previous:money} тенге, введено {tenge:money} тенге.", en: "It was {previous:money} tenge, and you entered {tenge:money} tenge."}
    fix: {kk: "Санды түзетіңіз немесе оның дұрыс екенін растаңыз.", ru: "Исправьте число или подтвердите, что оно верно.", en: "Correct the number, or confirm that it is right."}
  no-archive:
    title: {kk: "Файл ZIP мұрағаты емес", ru: "Файл не является архивом ZIP", en: "The file is not a ZIP archive"}
    fix: {kk: "Актінің қалтасын ZIP мұрағатына салып, соны жіберіңіз.", ru: "Упакуйте папку акта в архив ZIP и отправьте его.", en: "Pack the act's folder as a ZIP archive and send that."}
  locked-archive:
    title: {kk: "Мұрағат құпиясөзбен жабылған", ru: "Архив закрыт паролем", en: "The archive is locked by a password"}
    fix: {kk: "Құпиясөзсіз қайта жасаңыз.", ru: "Упакуйте его заново без пароля.", en: "Pack it again without a password."}
  broken-archive:
    title: {kk: "Мұрағат ашылмайды: ол бүлінген не ерекше тәсілмен сығылған", ru: "Архив не распаковывается: он повреждён или сжат особым способом", en: "The archive can't be unpacked: it is damaged or uses an unsupported format"}
    fix: {kk: "Қалтаны кәдімгі ZIP мұрағатына қайта салып, жіберіңіз.", ru: "Упакуйте папку заново как обычный ZIP и отправьте ещё раз.", en: "Pack the folder again as an ordinary ZIP and send it."}
  archive-too-large:
    title: {kk: "Мұрағатта акт үшін тым көп дерек бар", ru: "В архиве слишком много данных для акта", en: "The archive is too large for an act"}
    detail: {kk: "Шегі: {files} файл, ашылғанда {megabytes} МБ.", ru: "Предел файлов: {files}, в распакованном виде {megabytes} МБ.", en: "The limit is {files} files, and {megabytes} MB unpacked."}
    fix: {kk: "Мұрағатта актінің өз файлдарын ғана қалдырыңыз.", ru: "Оставьте в архиве только файлы самого акта.", en: "Keep only the act's files in it."}
  no-act-in-archive:
    title: {kk: "Мұрағатта {file} жоқ", ru: "В архиве нет {file}", en: "There is no {file} in the archive"}
    detail: {kk: "Ішіндегісі: {found}.", ru: "В нём есть: {found}.", en: "It contains: {found}."}
    fix: {kk: "Бұл файл жатқан қалтаны тұтас салыңыз.", ru: "Упакуйте целиком папку, в которой лежит этот файл.", en: "Pack the whole folder that contains this file."}
  several-acts:
    title: {kk: "Мұрағатта бірнеше акт бар", ru: "В архиве несколько актов", en: "There are several acts in the archive"}
    detail: {kk: "Қалталары: {found}.", ru: "Их папки: {found}.", en: "Their folders: {found}."}
    fix: {kk: "Әрқайсысын жеке мұрағатпен жіберіңіз.", ru: "Отправьте каждый отдельным архивом.", en: "Send each in an archive of its own."}
  act-takes-too-much:
    title: {kk: "Актіні оқу тым көп жад не уақыт алады", ru: "Чтение акта занимает слишком много памяти или времени", en: "Reading the act takes too much memory or time"}
    fix: {kk: "YAML файлдарында өзіне сілтейтін бөліктер мен үлгілерде бітпейтін циклдер бар-жоғын тексеріңіз.", ru: "Проверьте, нет ли в файлах YAML частей, которые множат сами себя, а в шаблонах бесконечных циклов.", en: "Look for YAML aliases that expand without limit, and for endless loops in templates."}
  wrong-act:
    title: {kk: "Актіде қателер бар, ештеңе жарияланбады", ru: "В акте есть ошибки, ничего не опубликовано", en: "The act has mistakes, so nothing was published"}
    detail: {kk: "Қателер саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
    fix: {kk: "Оларды түзетіп, мұрағатты қайта жіберіңіз.", ru: "Исправьте их и отправьте архив снова.", en: "Correct them and send the archive again."}
  in-file:
    title: {kk: "{file} файлы: {what}", ru: "Файл {file}: {what}", en: "File {file}: {what}"}
    fix: {kk: "Түзетіп, мұрағатты қайта жіберіңіз.", ru: "Исправьте его и отправьте архив снова.", en: "Correct it and send the archive again."}
  at-line:
    title: {kk: "{file}, {line}-жол: {what}", ru: "{file}, строка {line}: {what}", en: "{file}, line {line}: {what}"}
    fix: {kk: "Файлда түзетіп, мұрағатты қайта жіберіңіз.", ru: "Исправьте это в файле и отправьте архив снова.", en: "Correct it in the file and send the archive again."}
  act-of-the-product:
    title: {kk: "{act} коды бағдарламамен бірге келетін актінікі", ru: "Код {act} принадлежит акту, который входит в программу", en: "The code {act} belongs to an act that is included with the program"}
    detail: {kk: "{file}, {line}-жол.", ru: "{file}, строка {line}.", en: "{file}, line {line}."}
    fix: {kk: "Өз актіңізге басқа код беріңіз.", ru: "Дайте своему акту другой код.", en: "Give your act another code."}
  prefix-taken:
    title: {kk: "{prefix} дегеннен басқа көрсетілетін қызметті берушінің нөмірлері басталады: {provider}", ru: "С {prefix} начинаются номера другого услугодателя: {provider}", en: "The prefix {prefix} is used by another provider: {provider}"}
    detail: {kk: "{file}, {line}-жол.", ru: "{file}, строка {line}.", en: "{file}, line {line}."}
    fix: {kk: "Басқа әріптерді таңдаңыз: әйтпесе екі өтініштің нөмірі бірдей болар еді.", ru: "Выберите другие буквы: иначе у двух заявлений был бы один номер.", en: "Choose other letters. Otherwise two applications could get the same number."}
  office-taken:
    title: {kk: "{office} коды басқа көрсетілетін қызметті берушінің актісінде бар: {provider}", ru: "Код {office} уже есть в акте другого услугодателя: {provider}", en: "Another provider's act already uses the code {office}: {provider}"}
    detail: {kk: "{file}, {line}-жол.", ru: "{file}, строка {line}.", en: "{file}, line {line}."}
    fix:
      kk: "Органға немесе елді мекенге басқа код беріңіз: әйтпесе оның қызметкерлері екеуінің де істерін көрер еді."
      ru: "Дайте органу или населённому пункту другой код: иначе его сотрудники видели бы дела обоих."
      en: "Give the office or the settlement another code. Otherwise its officials would see the cases of both."
  letters-taken:
    title: {kk: "Бұл әріптерден басқа көрсетілетін қызметті берушінің нөмірлері басталады: {provider}", ru: "С этих букв начинаются номера другого услугодателя: {provider}", en: "This prefix is used by another provider: {provider}"}
    fix: {kk: "Басқа әріптерді таңдаңыз.", ru: "Выберите другие буквы.", en: "Choose other letters."}
  unknown-zone:
    title: {kk: "Мұндай уақыт белдеуі жоқ", ru: "Такого часового пояса нет", en: "There is no such time zone"}
    fix: {kk: "Халықаралық атауын жазыңыз: Қазақстанда бұл Asia/Almaty.", ru: "Напишите его международное имя: в Казахстане это Asia/Almaty.", en: "Write its international name: in Kazakhstan that is Asia/Almaty."}
  act-there:
    title: {kk: "Мұндай атпен акт бар", ru: "Акт с таким именем уже есть", en: "An act with that name already exists"}
    fix: {kk: "Басқа атау таңдаңыз, мысалы жылын қосыңыз.", ru: "Выберите другое имя, например добавьте год.", en: "Choose another name, for example with the year."}
  takes-applications-always:
    title: {kk: "Бұл қызметке өтініш кез келген күні қабылданады", ru: "Заявления на эту услугу принимают в любой день", en: "Applications for this service are accepted on any day"}
    fix: {kk: "Өтініш қабылдауды жариялаудың қажеті жоқ.", ru: "Объявлять приём заявлений не нужно.", en: "No call has to be announced."}
  unknown-call:
    title: {kk: "Мұндай қабылдау жарияланбаған", ru: "Такой приём заявлений не объявлялся", en: "No such call was announced"}
    fix: {kk: "Жарияланғандардың бірін таңдаңыз.", ru: "Выберите один из объявленных.", en: "Choose one of the announced calls."}
  closes-before-it-opens:
    title: {kk: "Қабылдау ашылмай тұрып жабылады", ru: "Приём закрывается раньше, чем открывается", en: "The call closes before it opens"}
    fix: {kk: "Жабылатын уақытты кейінірек қойыңыз.", ru: "Укажите более позднее время закрытия.", en: "Give a later time for its close."}
  call-over:
    title: {kk: "Бұл уақыт өтіп кетті", ru: "Это время уже прошло", en: "That time has passed already"}
    detail: {kk: "Қазір: {now}.", ru: "Сейчас: {now}.", en: "It is now {now}."}
    fix: {kk: "Болашақ уақытты көрсетіңіз.", ru: "Укажите время в будущем.", en: "Give a time in the future."}
  calls-overlap:
    title: {kk: "Осы уақытта басқа қабылдау жарияланған", ru: "На это время уже объявлен другой приём", en: "Another call is announced for that time"}
    detail: {kk: "Ол {opens} ашылып, {closes} жабылады.", ru: "Он открывается {opens} и закрывается {closes}.", en: "It opens {opens} and closes {closes}."}
    fix: {kk: "Басқа күндерді таңдаңыз не сол қабылдаудың мерзімін жылжытыңыз.", ru: "Выберите другие дни или перенесите тот приём.", en: "Choose other days, or move that call."}
  provider-there:
    title: {kk: "Бұл атау басқа көрсетілетін қызметті берушіге тиесілі", ru: "Это имя занято другим услугодателем", en: "That name belongs to another provider"}
    detail:
      kk: "Атауы тек жылымен ерекшеленетін актілердің көрсетілетін қызметті берушісі ортақ: {provider}, нөмірлері {prefix}."
      ru: "У актов, чьи имена различаются только годом, услугодатель один: {provider}, номера {prefix}."
      en: "Acts whose names differ only by the year share one provider: {provider}, with the prefix {prefix}."
    fix:
      kk: "Сол болса, нөмірлерін солай бастаңыз; әйтпесе атауға сөз қосыңыз."
      ru: "Если это он, начните номера так же; иначе добавьте к имени слово."
      en: "If you mean that provider, use the same prefix. Otherwise add a word to the name."
  registered-before-adopted:
    title: {kk: "Акт қабылданбай тұрып тіркелмейді", ru: "Акт не регистрируют раньше, чем он принят", en: "An act cannot be registered before it is adopted"}
    fix: {kk: "Екі күнді де тексеріңіз.", ru: "Проверьте обе даты.", en: "Check both days."}
  in-force-before-adopted:
    title: {kk: "Акт қабылданбай тұрып қолданысқа енбейді", ru: "Акт не действует раньше, чем он принят", en: "An act cannot be in force before it is adopted"}
    fix: {kk: "Екі күнді де тексеріңіз.", ru: "Проверьте обе даты.", en: "Check both days."}
  wrong-unit:
    title:
      kk: "{line}-жол. Әр елді мекен бір рет, жеке жолда, үтірсіз жазылады; атауы үштен, әрқайсысы 100 әріптен аспайды"
      ru: "Строка {line}. Каждый населённый пункт пишут один раз, в своей строке, без запятых, не больше трёх названий до 100 букв"
      en: "Line {line}. List each settlement once, on its own line, without commas and with at most three names of up to 100 letters"
    fix: {kk: "Мысалы: Ақсуат / Аксуат.", ru: "Например: Ақсуат / Аксуат.", en: "For example: Ақсуат / Аксуат / Aksuat."}
  act-registration-incomplete:
    title: {kk: "Актінің тіркелуі толық көрсетілмеген", ru: "Регистрация акта указана не полностью", en: "The act's registration is incomplete"}
    fix: {kk: "Тіркелген күнін де, нөмірін де енгізіңіз. Акт тіркелмесе, екеуін де бос қалдырыңыз.", ru: "Введите и дату, и номер регистрации. Если акт не регистрируется, оставьте оба поля пустыми.", en: "Enter both its day and its number. If the act needs no registration, leave both empty."}
  calendar-amendment-empty:
    title: {kk: Күнтізбеде ештеңе өзгермейді, ru: В календаре ничего не меняется, en: Nothing changes in the calendar}
    fix: {kk: Күнді көрсетіңіз немесе әлі расталмаған жылды растаңыз., ru: Укажите день или подтвердите ещё не подтверждённый год., en: "Enter a day, or confirm a year that is not confirmed yet."}
  calendar-year-too-far:
    title: {kk: Бұл жылды өзгертуге болмайды, ru: Этот год изменить нельзя, en: This year cannot be amended}
    detail: {kk: "Көрсетілген жыл: {year}.", ru: "Указан год {year}.", en: "The year entered is {year}."}
    fix: {kk: "Өткен, ағымдағы немесе келесі жылды көрсетіңіз.", ru: "Укажите прошлый, текущий или следующий год.", en: "Enter last year, this year or next year."}
  already-day-off:
    title: {kk: Бұл күн онсыз да демалыс күні, ru: Этот день уже выходной, en: This day is already a day off}
    detail: {kk: "Күні: {day}.", ru: "День: {day}.", en: "The day: {day}."}
    fix: {kk: Күнді тексеріңіз немесе оны алып тастаңыз., ru: Проверьте дату или уберите её., en: "Check the date, or remove it."}
  already-working-day:
    title: {kk: Бұл күн онсыз да жұмыс күні, ru: Этот день уже рабочий, en: This day is already a working day}
    detail: {kk: "Күні: {day}.", ru: "День: {day}.", en: "The day: {day}."}
    fix: {kk: Күнді тексеріңіз немесе оны алып тастаңыз., ru: Проверьте дату или уберите её., en: "Check the date, or remove it."}
  missing-figure:
    title: {kk: Есептік көрсеткіш белгісіз, ru: Расчётный показатель неизвестен, en: A figure isn't known yet}
    detail: {kk: "Көрсеткіш: {figure}. Күні: {day}.", ru: "Показатель: {figure}. День: {day}.", en: "The figure: {figure}. The day: {day}."}
    fix:
      kk: Жүйе операторынан оны енгізуді сұраңыз.
      ru: Попросите оператора системы внести его.
      en: Ask the system's operator to enter it.
  unknown-procedure:
    title: {kk: "Мұндай қызмет жоқ", ru: "Такой услуги нет", en: "There is no such service"}
    fix: {kk: "Қызметті тізімнен таңдаңыз.", ru: "Выберите услугу из списка.", en: "Choose a service from the list."}
  not-in-force:
    title: {kk: "Қызмет бұл күні көрсетілмейді", ru: "Услуга в этот день не оказывается", en: "The service isn't available on that day"}
    detail:
      kk: "Қызмет: {procedure}. Күні: {day}. Көрсетілетін кезеңі: {in_force:days}."
      ru: "Услуга: {procedure}. День: {day}. Оказывается: {in_force:days}."
      en: "Service: {procedure}. Day: {day}. It is available: {in_force:days}."
    fix:
      kk: "Сол күні көрсетілетін қызметті таңдаңыз."
      ru: "Выберите услугу, которая оказывается в этот день."
      en: "Choose a service that is available on that day."
