problems:
  unimportable:
    title: {kk: "Кестені жүктеу мүмкін емес", ru: "Таблицу нельзя загрузить", en: "The table can't be imported"}
    fix: {kk: "Көрсетілген орындарды түзетіп, файлды қайта жіберіңіз.", ru: "Исправьте указанные места и отправьте файл снова.", en: "Correct the places listed and send the file again."}
  no-table:
    title: {kk: "Файл XLSX кітабы да, CSV кестесі де емес", ru: "Файл не является ни книгой XLSX, ни таблицей CSV", en: "The file is neither an XLSX workbook nor a CSV table"}
    fix: {kk: "Кестені құпиясөзсіз XLSX немесе CSV түрінде сақтаңыз.", ru: "Сохраните таблицу как XLSX без пароля или как CSV.", en: "Save the table as XLSX without a password, or as CSV."}
  unsafe-workbook:
    title: {kk: "Кітап ашылғанда тым үлкен немесе ішінде кітапқа тән емес нәрсе бар", ru: "Книга при распаковке слишком велика или содержит то, чего в книгах не бывает", en: "The workbook is too large when unpacked, or contains unexpected content"}
    fix: {kk: "Мәліметтерді бос үлгіге көшіріңіз; ашылған кітап {megabytes} МБ-тан аспасын.", ru: "Перенесите данные в пустой шаблон; распакованная книга не должна превышать {megabytes} МБ.", en: "Copy the data into an empty template; unpacked, a workbook may have {megabytes} MB at most."}
  broken-table:
    title: {kk: "Файл бүлінген", ru: "Файл повреждён", en: "The file is damaged"}
    fix: {kk: "Оны кесте бағдарламасында ашып, қайта сақтаңыз.", ru: "Откройте его в табличной программе и сохраните заново.", en: "Open it in a spreadsheet program and save it again."}
  unknown-encoding:
    title: {kk: "Мәтіннің кодтауы танылмады", ru: "Кодировка текста не распознана", en: "The encoding of the text isn't known"}
    fix: {kk: "Кестені UTF-8 кодтауындағы CSV немесе XLSX түрінде сақтаңыз.", ru: "Сохраните таблицу как CSV в кодировке UTF-8 или как XLSX.", en: "Save the table as CSV in UTF-8, or as XLSX."}
  two-encodings:
    title: {kk: "Мәтін екі түрлі кодтаумен жазылған", ru: "Текст записан в двух кодировках", en: "The text is in two encodings"}
    fix: {kk: "Біріктірілген файлдардың әрқайсысын алдымен UTF-8 кодтауындағы CSV немесе XLSX түрінде сақтаңыз.", ru: "Сначала сохраните каждый из объединённых файлов как CSV в кодировке UTF-8 или как XLSX.", en: "First save each of the files that were joined as CSV in UTF-8, or as XLSX."}
  text-ends-inside-letter:
    title: {kk: "Файл әріптің ортасында үзілген", ru: "Файл обрывается посреди буквы", en: "The file breaks off in the middle of a letter"}
    fix: {kk: "Оның соңы жоғалған. Файлды қайта сақтаңыз немесе көшіріңіз де, соңғы жолдарын тексеріңіз.", ru: "Его конец потерян. Сохраните или скопируйте файл заново и проверьте последние строки.", en: "Its end is lost. Save or copy the file again, and check its last rows."}
  strict-workbook:
    title: {kk: "Кітап Strict Open XML пішімінде сақталған", ru: "Книга сохранена в формате Strict Open XML", en: "The workbook was saved as Strict Open XML"}
    fix: {kk: "Оны кәдімгі Excel кітабы (.xlsx) түрінде сақтаңыз.", ru: "Сохраните её как обычную книгу Excel (.xlsx).", en: "Save it as an ordinary Excel workbook (.xlsx)."}
  too-many-rows:
    title: {kk: "Жолдар тым көп, шегі {rows}", ru: "Слишком много строк, предел: {rows}", en: "There are too many rows, the limit is {rows}"}
    fix: {kk: "Кестені бірнеше файлға бөліңіз.", ru: "Разделите таблицу на несколько файлов.", en: "Divide the table into several files."}
  too-large-to-check:
    title: {kk: "Кестені тексеру тым көп жад не уақыт алады", ru: "Проверка таблицы требует слишком много памяти или времени", en: "Checking the table takes too much memory or time"}
    fix: {kk: "Мәліметтерді бос үлгіге көшіріңіз немесе кестені бірнеше файлға бөліңіз.", ru: "Перенесите данные в пустой шаблон или разделите таблицу на несколько файлов.", en: "Copy the data into an empty template, or divide the table into several files."}
  too-many-problems:
    title: {kk: "Қателер тым көп ({problems}), қалғаны тексерілмеді", ru: "Слишком много ошибок ({problems}), остальное не проверялось", en: "There are too many mistakes ({problems}), so the rest wasn't checked"}
    fix: {kk: "Тізімдегілерді түзетіп, файлды қайта жіберіңіз.", ru: "Исправьте перечисленное и отправьте файл снова.", en: "Correct what is listed and send the file again."}
  unknown-heading:
    title: {kk: "Мұндай тақырып жоқ", ru: "Такого заголовка нет", en: "There is no such heading"}
    fix: {kk: "Тақырыпты үлгідегідей жазыңыз немесе бағанды алып тастаңыз.", ru: "Напишите заголовок как в шаблоне или удалите столбец.", en: "Write the heading as in the template, or remove the column."}
  misspelt-heading:
    title: {kk: "Тақырып «{column}» тақырыбына ұқсайды, бірақ басқаша жазылған", ru: "Заголовок похож на «{column}», но написан иначе", en: "The heading resembles “{column}” but is written differently"}
    fix: {kk: "Бұл сол баған болса, тақырыбын түзетіңіз. Әйтпесе бағанды алып тастаңыз немесе «Ескертпе» деп атаңыз.", ru: "Если это тот самый столбец, исправьте заголовок. Иначе удалите столбец или назовите его «Примечание».", en: "If it is that column, correct the heading. Otherwise remove the column or head it “Note”."}
  ditto-mark:
    title: {kk: "Мәннің орнында «жоғарыдағыдай» белгісі тұр", ru: "Вместо значения стоит знак повтора", en: "The cell has a ditto mark in place of a value"}
    fix: {kk: "Мәнді толық жазыңыз: бұл ұяшықты жоғарғы жолдан толтыруға болмайды.", ru: "Впишите значение полностью: эту ячейку нельзя заполнить по строке выше.", en: "Write the value in full. This cell cannot be filled from the row above."}
  repeated-heading:
    title: {kk: "Бұл тақырып {other} ұяшығында да бар", ru: "Этот заголовок есть и в ячейке {other}", en: "Cell {other} has this heading too"}
    fix: {kk: "Бір бағанды ғана қалдырыңыз.", ru: "Оставьте только один столбец.", en: "Keep one of the columns."}
  also-in-parts:
    title: {kk: "Осы мәлімет бөліктерімен де жазылған: {other}", ru: "То же самое записано и по частям: {other}", en: "The same data is also given in separate columns: {other}"}
    fix: {kk: "Не осы бағанды, не оның бөліктерін қалдырыңыз.", ru: "Оставьте либо этот столбец, либо его части.", en: "Keep either this column or the separate columns."}
  missing-columns:
    title: {kk: "Міндетті бағандар жоқ: {columns}", ru: "Нет обязательных столбцов: {columns}", en: "Required columns are missing: {columns}"}
    fix: {kk: "Оларды үлгіден қосыңыз.", ru: "Добавьте их из шаблона.", en: "Add them from the template."}
  merged-cells:
    title: {kk: "Ұяшықтар біріктірілген", ru: "Ячейки объединены", en: "Cells are merged"}
    fix: {kk: "Біріктіруді алып тастап, әр ұяшықты толтырыңыз.", ru: "Отмените объединение и заполните каждую ячейку.", en: "Unmerge them and fill in each cell."}
  cell-without-heading:
    title: {kk: "Бұл бағанның тақырыбы жоқ", ru: "У этого столбца нет заголовка", en: "This column has no heading"}
    fix: {kk: "Ұяшық көрші бағанның жалғасына ұқсайды. Оларды біріктіріңіз, бағанға тақырып қойыңыз немесе ұяшықты тазалаңыз.", ru: "Похоже, в ячейке продолжение соседнего столбца. Соедините их, дайте столбцу заголовок или очистите ячейку.", en: "The cell seems to continue the column beside it. Join them, give the column a heading, or clear the cell."}
  too-many-columns:
    title: {kk: "Кесте тым кең, шегі {columns} баған", ru: "Таблица слишком широка, предел столбцов: {columns}", en: "The table is too wide, the limit is {columns} columns"}
    fix: {kk: "Осы жолда, кестеден әлдеқайда оң жақта бірдеңе жазылған. Осы ұяшықтан Ctrl+→ басып, оны тауып, тазалаңыз.", ru: "В этой строке что-то записано далеко справа от таблицы. Найдите запись, нажав Ctrl+→ от этой ячейки, и очистите её.", en: "This row has a stray value far to the right of the table. Press Ctrl+→ from this cell to find it, and clear it."}
  cell-too-long:
    title: {kk: "Ұяшықтағы мәтін тым ұзын, шегі {characters} таңба", ru: "Текст в ячейке слишком длинный, предел знаков: {characters}", en: "The cell's text is too long, the limit is {characters} characters"}
    fix: {kk: "Мәтінді қысқартыңыз.", ru: "Сократите текст.", en: "Shorten it."}
  control-character:
    title: {kk: "Ұяшықта көрінбейтін басқару таңбасы бар", ru: "В ячейке есть невидимый управляющий знак", en: "The cell has an invisible control character"}
    fix: {kk: "Ұяшықты тазалап, мәтінді қолмен қайта теріңіз.", ru: "Очистите ячейку и наберите текст заново вручную.", en: "Clear the cell and type its text again by hand."}
  empty-cell:
    title: {kk: "Ұяшық бос", ru: "Ячейка пуста", en: "The cell is empty"}
    fix: {kk: "Оны толтырыңыз.", ru: "Заполните её.", en: "Fill it in."}
  unclear-quotes:
    title: {kk: "Тырнақшаның қай жерде жабылатыны түсініксіз", ru: "Непонятно, где закрываются кавычки", en: "It isn't clear where the quotation marks close"}
    fix: {kk: "Тырнақшаны жабыңыз не алып тастаңыз. Тырнақшаға алынған мәтіннің ішіндегі тырнақшаларды қосарлаңыз немесе кестені XLSX түрінде сақтаңыз.", ru: "Закройте или уберите кавычку. Удвойте кавычки внутри текста, взятого в кавычки, или сохраните таблицу как XLSX.", en: "Close or remove the quotation mark. Double the quotation marks within a text that stands in quotation marks, or save the table as XLSX."}
  row-inside-cell:
    title: {kk: "Ұяшыққа кестенің басқа жолы түсіп кеткен сияқты", ru: "Похоже, в ячейку попала другая строка таблицы", en: "The cell seems to hold another row of the table"}
    fix: {kk: "Ұяшықтың басындағы артық тырнақшаны алып тастаңыз немесе ол жолды бөлек жазыңыз. Бұл ескертпе болса, оны бір жолға жазыңыз.", ru: "Уберите лишнюю кавычку в начале ячейки или запишите ту строку отдельно. Если это примечание, запишите его в одну строку.", en: "Remove the stray quotation mark at the start of the cell, or write that row separately. If this is a note, write it on one line."}
  row-above-headings:
    title: {kk: "Деректер жолы баған тақырыптарынан жоғары тұр", ru: "Строка с данными стоит выше заголовков столбцов", en: "A row of data stands above the column headings"}
    fix: {kk: "Оны тақырыптардың астына көшіріңіз.", ru: "Перенесите её под заголовки.", en: "Move it below the headings."}
  formula-in-cell:
    title: {kk: "Ұяшықта формула бар", ru: "В ячейке формула", en: "The cell holds a formula"}
    fix: {kk: "Көшіріп, «мәндер ғана» деп қайта қойыңыз.", ru: "Скопируйте и вставьте как значение.", en: "Copy it and paste it as a value."}
  error-in-cell:
    title: {kk: "Ұяшықта кесте бағдарламасының қатесі бар", ru: "В ячейке ошибка табличной программы", en: "The cell shows an error of the spreadsheet program"}
    fix: {kk: "Дұрыс мәнін жазыңыз.", ru: "Впишите верное значение.", en: "Write the right value."}
  digits-lost:
    title: {kk: "Санның цифрлары жоғалған", ru: "Цифры числа потеряны", en: "Digits of the number are lost"}
    fix: {kk: "Бағанға «мәтін» пішімін беріп, санды қайта енгізіңіз.", ru: "Задайте столбцу формат «текст» и введите число заново.", en: "Format the column as text and enter the number again."}
  no-day:
    title: {kk: "Ұяшықта күн жоқ", ru: "В ячейке нет даты", en: "The cell does not contain a date"}
    fix: {kk: "Мысалы былай жазыңыз: 31.12.2022 немесе 2022-12-31.", ru: "Напишите, например: 31.12.2022 или 2022-12-31.", en: "Write it like 2022-12-31 or 31.12.2022."}
  not-an-amount:
    title: {kk: "Ұяшықты теңгемен сома ретінде бір мәнді оқу мүмкін емес", ru: "Ячейку нельзя однозначно прочитать как сумму в тенге", en: "The cell does not contain a clear amount in tenge"}
    fix: {kk: "Мыңдықтардың арасына нүкте де, үтір де қоймай, цифрлармен жазыңыз: 4.325 емес, 4325. Үтірден кейін ең көбі екі цифр: 1500000,50.", ru: "Напишите цифрами, без точки и запятой между тысячами: 4325, а не 4.325. После запятой — не более двух цифр: 1500000,50.", en: "Write it in digits, with no point or comma between thousands: 4325, not 4.325. At most two digits may follow the point: 1500000.50."}
  no-count:
    title: {kk: "Ұяшықта бүтін сан жоқ", ru: "В ячейке нет целого числа", en: "The cell does not contain a whole number"}
    fix: {kk: "0, 1, 2 деген сияқты санды жазыңыз.", ru: "Напишите число: 0, 1, 2 и так далее.", en: "Write a number such as 0, 1 or 2."}
