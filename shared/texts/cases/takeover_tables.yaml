problems:
  preview-is-outdated:
    title: {kk: "Тексеруден кейін бірдеңе өзгерді", ru: "После проверки что-то изменилось", en: "Something has changed since the preview"}
    detail: {kk: "Файл, сәйкестендіру немесе жүйедегі істер енді басқа. Ештеңе көшірілген жоқ.", ru: "Файл, сопоставление или дела в системе уже другие. Ничего не перенесено.", en: "The file, its matching or the stored cases are different now. Nothing was imported."}
    fix: {kk: "Жаңа қорытындыларды қарап, қайта растаңыз.", ru: "Посмотрите новые итоги и подтвердите снова.", en: "Look at the new totals and confirm again."}
  sheet-has-no-headings:
    title: {kk: "Тақырып жолы табылмады", ru: "Не найдена строка заголовков", en: "There is no row of headings"}
    fix: {kk: "Тақырыптарды алғашқы жиырма жолдың біріне жазыңыз немесе бұл парақты оқымауды таңдаңыз.", ru: "Поместите заголовки в одну из первых двадцати строк или выберите не читать этот лист.", en: "Put the headings in one of the first twenty rows, or choose to leave this sheet out."}
  table-has-no-records:
    title: {kk: "Кестеде көшіретін жол жоқ", ru: "В таблице нет строк для переноса", en: "The table has no rows to import"}
    fix: {kk: "Файлды және бағандардың сәйкестігін тексеріңіз.", ru: "Проверьте файл и сопоставление столбцов.", en: "Check the file and the matching of its columns."}
  matching-names-unknown-part:
    title: {kk: "Сәйкестендіруде белгісіз парақ, баған немесе мағына аталған", ru: "В сопоставлении назван неизвестный лист, столбец или смысл столбца", en: "The matching names an unknown sheet, column or meaning"}
    detail: {kk: "«{name}» табылмады.", ru: "Не найдено: «{name}».", en: "“{name}” was not found."}
    fix: {kk: "Оны файлдың парақтарымен және бағандарымен салыстырыңыз.", ru: "Сверьте его с листами и столбцами файла.", en: "Compare it with the file's sheets and columns."}
  matching-names-unknown-code:
    title: {kk: "Сәйкестендіруде белгісіз код аталған", ru: "В сопоставлении назван неизвестный код", en: "The matching names an unknown code"}
    detail: {kk: "«{field}» өрісі үшін «{code}» коды жоқ.", ru: "Для поля «{field}» нет кода «{code}».", en: "The field “{field}” has no code “{code}”."}
    fix: {kk: "Ұсынылған кодтардың бірін таңдаңыз.", ru: "Выберите один из предложенных кодов.", en: "Choose one of the offered codes."}
  matched-text-not-found:
    title: {kk: "Сәйкестендірудегі мән кестеде жоқ", ru: "Значения из сопоставления нет в таблице", en: "A value of the matching is not in the table"}
    detail: {kk: "«{text}» мәні «{column}» өрісі үшін берілген және ешбір жолға әсер етпейді.", ru: "Значение «{text}» задано для поля «{column}» и не действует ни на одну строку.", en: "“{text}” is given for the field “{column}”, and affects no row."}
    fix: {kk: "Оның жазылуын ұяшықтармен салыстырыңыз.", ru: "Сверьте его написание с ячейками.", en: "Compare its spelling with the cells."}
  column-matched-twice:
    title: {kk: "Екі бағанның мағынасы бірдей", ru: "Два столбца означают одно и то же", en: "Two columns have the same meaning"}
    detail: {kk: "Екіншісінің тақырыбы {other} ұяшығында.", ru: "Заголовок второго — в ячейке {other}.", en: "The other one's heading is in cell {other}."}
    fix: {kk: "Сәйкестендіруде қайсысын оқу керегін таңдаңыз.", ru: "Выберите в сопоставлении, какой из них читать.", en: "Choose in the matching which of them to read."}
  column-not-matched:
    title: {kk: "Бұл баған табылмады", ru: "Этот столбец не найден", en: "This column was not found"}
    detail: {kk: "Ол осы жолға және соған ұқсас жолдарға керек.", ru: "Он нужен этой строке и таким же строкам ниже.", en: "This row needs it, and so do later rows like it."}
    fix: {kk: "Оны сәйкестендіруде көрсетіңіз немесе кестеге қосыңыз.", ru: "Укажите его в сопоставлении или добавьте в таблицу.", en: "Point it out in the matching, or add it to the table."}
  sums-not-in-tenge:
    title: {kk: "Сомалар теңгемен жазылмаған сияқты", ru: "Похоже, суммы указаны не в тенге", en: "The sums seem not to be in tenge"}
    fix: {kk: "Сомаларды мыңмен не АЕК-пен емес, теңгемен жазып, осы ұяшықты түзетіңіз.", ru: "Запишите суммы в тенге, а не в тысячах или МРП, и исправьте эту ячейку.", en: "Write the sums in tenge, not in thousands or MCI, and correct this cell."}
  second-table-on-sheet:
    title: {kk: "Мұнда тақырыптары басқа кесте басталады", ru: "Здесь начинается таблица с другими заголовками", en: "A table with other headings begins here"}
    fix: {kk: "Оны бөлек параққа көшіріңіз.", ru: "Поместите её на отдельный лист.", en: "Move it to a sheet of its own."}
  total-or-record:
    title: {kk: "Бұл қорытынды ма, әлде жазба ма, түсініксіз", ru: "Неясно, итог это или запись", en: "It is unclear whether this is a total or a record"}
    fix: {kk: "Қорытынды болса, күнін өшіріңіз. Әйтпесе «барлығы» сөзін алып тастаңыз.", ru: "Если это итог, уберите дату. Иначе уберите слово «итого» или «всего».", en: "If it is a total, remove its date. Otherwise remove the word “total”."}
  value-not-matched:
    title: {kk: "Ұяшықтағы мән танылмады", ru: "Значение в ячейке не распознано", en: "The cell's value was not recognised"}
    fix: {kk: "Оның нені білдіретінін сәйкестендіруде таңдаңыз.", ru: "Выберите в сопоставлении, что оно означает.", en: "Choose in the matching what it means."}
  value-not-chosen:
    title: {kk: "Мұны жолдан анықтау мүмкін емес", ru: "По строке это определить нельзя", en: "The row does not tell this"}
    fix: {kk: "Кестеде көрсетіңіз немесе сәйкестендіруде бүкіл парақ үшін таңдаңыз.", ru: "Укажите в таблице или выберите в сопоставлении для всего листа.", en: "State it in the table, or choose it for the whole sheet in the matching."}
  value-contradicts-kind:
    title: {kk: "Мән жолдың түріне қайшы келеді", ru: "Значение противоречит виду строки", en: "The value contradicts the kind of row"}
    detail: {kk: "Қаралып жатқан істе шешім мен төлем болмайды, көрсетілген көмек төленген болады, ал шығыста ЖСН болмайды.", ru: "У дела в работе нет решения и выплат, оказанная помощь выплачена, а у расхода нет ИИН.", en: "A running case has no decision or payment, given help is paid, and a spending has no IIN."}
    fix: {kk: "Ұяшықты түзетіңіз немесе жолдың басқа түрін таңдаңыз.", ru: "Исправьте ячейку или выберите другой вид строки.", en: "Correct the cell, or choose another kind of row."}
  cell-is-not-month:
    title: {kk: "Айды немесе оның жылын анықтау мүмкін емес", ru: "Нельзя определить месяц или его год", en: "The month or its year cannot be told"}
    fix: {kk: "Айды жылымен жазыңыз, мысалы 11.2026, ал кезеңді былай: 03.2026–12.2026.", ru: "Напишите месяц с годом, например 11.2026, а период так: 03.2026–12.2026.", en: "Write a month with its year, like 11.2026, and a period like 03.2026–12.2026."}
  day-and-month-unclear:
    title: {kk: "Қайсысы күн, қайсысы ай екені түсініксіз", ru: "Неясно, где день, а где месяц", en: "It is unclear which is the day and which the month"}
    fix: {kk: "Күнді нүктемен жазыңыз: 03.04.2026 — 3 сәуір.", ru: "Напишите дату с точками: 03.04.2026 — это 3 апреля.", en: "Write the date with points: 03.04.2026 is 3 April."}
  paid-month-unclear:
    title: {kk: "Қай ай соңғы болып төленгені түсініксіз", ru: "Неясно, какой месяц выплачен последним", en: "It is unclear which month was paid last"}
    detail: {kk: "Бос ұяшықты, сызықшаны, ай ортасындағы күнді және «до» сөзін екі түрлі түсінуге болады.", ru: "Пустую ячейку, прочерк, день в середине месяца и слово «до» можно понять по-разному.", en: "An empty cell, a dash, a day inside a month and the word “until” can each be read in two ways."}
    fix: {kk: "«Төленген соңғы ай» бағанына айды жазыңыз, мысалы 11.2026, ал төлем болмаса — «жоқ».", ru: "Назовите столбец «Выплачено по» и напишите месяц, например 11.2026, или «нет», если выплат не было.", en: "Head the column “Paid through” and write the month, like 11.2026, or “none” if nothing was paid."}
  paid-month-outside-period:
    title: {kk: "Төленген соңғы ай кезеңге кірмейді", ru: "Последний выплаченный месяц не входит в период", en: "The last paid month is outside the period"}
    fix: {kk: "Айды немесе кезеңді түзетіңіз.", ru: "Исправьте месяц или период.", en: "Correct the month or the period."}
  quarter-may-be-count:
    title: {kk: "Бұл тоқсанның не жартыжылдықтың нөмірі ме, әлде саны ма, түсініксіз", ru: "Неясно, номер это или количество кварталов или полугодий", en: "It is unclear whether this names a quarter or half-year, or counts them"}
    fix: {kk: "Айды жылымен жазыңыз, мысалы 09.2026, ал кезеңді былай: 04.2026–12.2026.", ru: "Напишите месяц с годом, например 09.2026, а период так: 04.2026–12.2026.", en: "Write a month with its year, like 09.2026, and a period like 04.2026–12.2026."}
  period-end-unclear:
    title: {kk: "Соңғы ай кезеңге кіре ме, түсініксіз", ru: "Неясно, входит ли последний месяц в период", en: "It is unclear whether the period includes its last month"}
    detail: {kk: "Кезең айдың соңғы күнінен бұрын аяқталады.", ru: "Период заканчивается раньше последнего дня месяца.", en: "The period ends before the last day of a month."}
    fix: {kk: "Төленетін бірінші және соңғы айды жазыңыз, мысалы 03.2026–08.2026.", ru: "Напишите первый и последний месяцы выплаты, например 03.2026–08.2026.", en: "Write the first and the last month to be paid, like 03.2026–08.2026."}
  paid-sum-disagrees:
    title: {kk: "Төленген сома жолдың басқа ұяшықтарына сәйкес келмейді", ru: "Выплаченная сумма расходится с остальной строкой", en: "The sum paid disagrees with the rest of the row"}
    detail: {kk: "Сома мен айлар бойынша {sum:money} теңге шығады.", ru: "По сумме и месяцам выходит {sum:money} тенге.", en: "The sum and the months give {sum:money} tenge."}
    fix: {kk: "Соманы және айларды тексеріңіз.", ru: "Проверьте суммы и месяцы.", en: "Check the sums and the months."}
  cell-is-not-household:
    title: {kk: "Отбасының әр мүшесіне аты-жөні мен ЖСН керек", ru: "Для каждого члена семьи нужны ФИО и ИИН", en: "Each member of the household needs a name and an IIN"}
    fix: {kk: "Оларды нүктелі үтір арқылы жазыңыз немесе бұл бағанды оқымауды таңдаңыз.", ru: "Перечислите их через точку с запятой или выберите не читать этот столбец.", en: "Separate the members with semicolons, or choose not to read this column."}
  cell-is-not-language:
    title: {kk: "Тіл танылмады", ru: "Язык не распознан", en: "The language was not recognised"}
    fix: {kk: "«Қазақша» немесе «орысша» деп жазыңыз.", ru: "Напишите «казахский» или «русский».", en: "Write “Kazakh”, “Russian” or “English”."}
  phone-not-kept:
    title: {kk: "Телефон сақталмайды", ru: "Телефон не будет сохранён", en: "The phone number will not be kept"}
    fix: {kk: "Ол керек болса, бір толық нөмір жазыңыз, мысалы +7 701 555 01 23.", ru: "Если он нужен, напишите один полный номер, например +7 701 555 01 23.", en: "If you need it, write one full number, like +7 701 555 01 23."}
  answer-in-doubt:
    title: {kk: "Жауаптар қайшы келеді немесе жол жауаптан кейін өзгерген", ru: "Ответы расходятся или строка изменилась после ответа", en: "The answers disagree, or the row has changed since its answer"}
    fix: {kk: "Осы жолға бөлек жауап беріңіз.", ru: "Ответьте отдельно для этой строки.", en: "Answer for this row alone."}
  due-despite-end:
    title: {kk: "Жол бойынша ақша төленер еді, бірақ төлем аяқталған болуы мүмкін", ru: "По строке ушли бы деньги, хотя выплата, возможно, закончилась", en: "Money would be paid, although the payments may have ended"}
    detail: {kk: "Ескертпеде, толтырылған бағанның атауында немесе тақырыпта бас тарту, тоқтату, қайтыс болу не көшу туралы жазылған.", ru: "В примечании, названии заполненного столбца или заголовке упомянут отказ, прекращение, смерть или выезд.", en: "A note, a filled column's heading or a title mentions a refusal, a stop, a death or a move."}
    fix: {kk: "Тексеру сұрағына жауап беріңіз. «Төлем аяқталды» жауабы төленген ақшаны есепте қалдырады және ештеңе тағайындамайды.", ru: "Ответьте на вопрос проверки. Ответ «выплаты закончились» сохраняет выплаченное в учёте и ничего не оставляет к выплате.", en: "Answer the preview's question. “Payments have ended” keeps what was paid in the books, and leaves nothing due."}
  row-mentions-end:
    title: {kk: "Жолда бас тарту, тоқтату, қайтыс болу немесе көшу туралы жазылған", ru: "В строке упомянут отказ, прекращение, смерть или выезд", en: "The row mentions a refusal, a stop, a death or a move"}
    fix: {kk: "Тексеру сұрағына жауап беріңіз. «Төлем аяқталды» жауабы төленген ақшаны есепте қалдырады және ештеңе тағайындамайды.", ru: "Ответьте на вопрос проверки. Ответ «выплаты закончились» сохраняет выплаченное в учёте и ничего не оставляет к выплате.", en: "Answer the preview's question. “Payments have ended” keeps what was paid in the books, and leaves nothing due."}
  record-set-aside:
    title: {kk: "Жол жасырылған немесе сызылған", ru: "Строка скрыта или зачёркнута", en: "The row is hidden or struck through"}
    fix: {kk: "Тексеру сұрағына жауап беріңіз. «Төлем аяқталды» жауабы төленген ақшаны есепте қалдырады және ештеңе тағайындамайды.", ru: "Ответьте на вопрос проверки. Ответ «выплаты закончились» сохраняет выплаченное в учёте и ничего не оставляет к выплате.", en: "Answer the preview's question. “Payments have ended” keeps what was paid in the books, and leaves nothing due."}
  text-not-understood:
    title: {kk: "Бұл мәтін ескерілмеді", ru: "Этот текст не учтён", en: "This text was not taken into account"}
    detail: {kk: "Кестеде: «{text}».", ru: "В таблице: «{text}».", en: "The table says: “{text}”."}
    fix: {kk: "Тексеру сұрағына жауап беріңіз. «Төлем аяқталды» жауабы төленген ақшаны есепте қалдырады және ештеңе тағайындамайды.", ru: "Ответьте на вопрос проверки. Ответ «выплаты закончились» сохраняет выплаченное в учёте и ничего не оставляет к выплате.", en: "Answer the preview's question. “Payments have ended” keeps what was paid in the books, and leaves nothing due."}
  payment-not-shown:
    title: {kk: "Төленген күні жоқ, бірақ көмек төленген деп саналады", ru: "Даты выплаты нет, но помощь считается выплаченной", en: "The help counts as paid, although it has no day of payment"}
    fix: {kk: "Күнін жазыңыз немесе оның төленгені туралы сұраққа жауап беріңіз.", ru: "Впишите дату или ответьте на вопрос, выплачена ли она.", en: "Enter the day, or answer the question whether it was paid."}
  spending-is-guess:
    title: {kk: "Парақта адамдар жоқ, сондықтан ол шығыс деп саналады", ru: "На листе нет людей, поэтому он считается расходами", en: "The sheet names nobody, so it counts as spending"}
    fix: {kk: "Бұл ақша басқа жолдарда жоқ екенін тексеріп, сұраққа жауап беріңіз.", ru: "Проверьте, что этих денег нет в других строках, и ответьте на вопрос.", en: "Check that no other row holds this money, and answer the question."}
  column-is-guess:
    title: {kk: "Бағанның мағынасы ұқсастығы бойынша таңдалды", ru: "Смысл столбца выбран по сходству", en: "The column's meaning is a guess"}
    detail: {kk: "Ол «{meaning}» ретінде оқылады.", ru: "Он читается как «{meaning}».", en: "It is read as “{meaning}”."}
    fix: {kk: "Оны сәйкестендіруде растаңыз немесе өзгертіңіз.", ru: "Подтвердите или измените его в сопоставлении.", en: "Confirm or change it in the matching."}
  rest-disagrees:
    title: {kk: "Төленгені мен қалдығы шарт сомасын бермейді", ru: "Выплаченное и остаток не дают сумму договора", en: "What is paid and unpaid does not add up to the contract's sum"}
    fix: {kk: "Сомаларды тексеріңіз. Басқа транштың бағанын «Төленген сомаға қосылатын төлем» деп таңдаңыз.", ru: "Проверьте суммы. Для столбца с другим траншем выберите «Ещё одна выплаченная часть».", en: "Check the sums. Match another tranche's column as “A further part that was paid”."}
  cell-shows-hashes:
    title: {kk: "Мәннің орнына ######## сақталған", ru: "Вместо значения сохранилось ########", en: "The cell was saved as ######## instead of its value"}
    fix: {kk: "Баған тым тар болған. Оны бастапқы кестеде кеңейтіп, файлды қайта сақтаңыз.", ru: "Столбец был слишком узким. Расширьте его в исходной таблице и сохраните файл заново.", en: "The column was too narrow. Widen it in the original table, and save the file again."}
