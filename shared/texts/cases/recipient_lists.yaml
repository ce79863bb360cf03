commands:
  propose-people:
    rare: [same_people]
    title: {kk: "Адамдар тізімін жүктеу", ru: "Загрузить список людей", en: "Send the list of people"}
    effect:
      kk: Тізім түгел тексеріледі. Бір қате болса да ешкім қабылданбайды, әр қатенің ұяшығы көрсетіледі. Қабылданған тізімді ауыстыруға болмайды, тек өтінішті қайтарып алып, қайта тіркеуге болады.
      ru: Список проверят целиком. Если есть хоть одна ошибка, никого не примут, а ячейки с ошибками перечислят. Принятый список заменить нельзя, можно только отозвать заявление и зарегистрировать его заново.
      en: The whole list is checked. If anything is wrong, nobody is added and each wrong cell is named. To replace an accepted list, you must withdraw the application and register it again.
    done: {kk: "Тізім жүктелді", ru: "Список загружен", en: "The list is uploaded"}
    fields:
      table:
        title: {kk: "Кесте (XLSX немесе CSV)", ru: "Таблица (XLSX или CSV)", en: "Table (XLSX or CSV)"}
        hint: {kk: "Бағандары: ЖСН, аты-жөні, мекенжайы, банк шоты", ru: "Столбцы: ИИН, ФИО, адрес, банковский счёт", en: "Columns: IIN, name, address, bank account"}
  copy-people:
    title: {kk: "Бұрынғы істің тізімін алу", ru: "Взять список из прежнего дела", en: "Take over the earlier case's list"}
    effect:
      kk: Бұрын сызылғандар тізімге қайта кіреді, оларды қайта тексеріңіз. Бұрынғы тізім бойынша көмек тағайындалғандарға екінші рет төленбейді. Адам қосу керек болса, оның орнына жаңа тізім жүктеңіз.
      ru: Вычеркнутые раньше вернутся в список, проверьте их заново. Тем, кому помощь назначена по прежнему списку, второй раз не заплатят. Если нужно добавить людей, вместо этого загрузите новый список.
      en: People who were removed come back on the list, so check them again. Nobody whom the earlier list granted is paid twice. To add people, send a new list instead.
    done: {kk: "Тізім көшірілді", ru: "Список перенесён", en: "The list is taken over"}
  strike-person:
    title: {kk: "Біреуді тізімнен сызу", ru: "Вычеркнуть из списка", en: "Remove a person from the list"}
    effect:
      kk: Бұл адамға төленбейді. Себебі тізімде көрсетіледі. Оның басқа төлемдері «Төлемдер» бетінде тоқтатылады.
      ru: Этому человеку не заплатят. В списке будет указана причина. Другие его выплаты прекращают на странице «Выплаты».
      en: This person will not be paid, and the list shows why. To stop their other payments, use the page “Payments”.
    done: {kk: "Адам тізімнен сызылды", ru: "Человек вычеркнут из списка", en: "The person is removed from the list"}
    fields:
      ground: {title: {kk: "Себебі", ru: "Причина", en: "Why"}}

problems:
  wrong-list:
    title: {kk: Кестеде қате бар, ru: В таблице есть ошибки, en: Something in the table is wrong}
    detail: {kk: "Қате саны: {problems}. Ешкім қабылданған жоқ.", ru: "Ошибок: {problems}. Никто не принят.", en: "Mistakes: {problems}. Nobody was added."}
    fix:
      kk: Көрсетілген ұяшықтарды түзетіп, кестені қайта жіберіңіз.
      ru: Исправьте названные ячейки и пришлите таблицу снова.
      en: Correct the listed cells and send the table again.
  nobody-proposed:
    title: {kk: Адамдар тізімі жоқ, ru: Списка людей нет, en: There is no list of people yet}
    fix: {kk: Алдымен кестені жүктеңіз., ru: Сначала загрузите таблицу., en: Send its table first.}
  another-list:
    title: {kk: Бұл өтініште тізім бар, ru: У этого заявления уже есть список, en: This application has a list already}
    fix:
      kk: Тізім дұрыс болмаса, өтінішті қайтарып алып, қайта тіркеңіз.
      ru: Если список неверен, отзовите заявление и зарегистрируйте его заново.
      en: If it is the wrong one, withdraw the application and register it again.
  list-incomplete:
    title: {kk: Тізім толық жүктелмеген, ru: Список загружен не полностью, en: The list was not imported completely}
    fix: {kk: Сол файлды қайта жіберіңіз., ru: Пришлите тот же файл ещё раз., en: Send the same file again.}
  not-on-the-list:
    title: {kk: Тізімде мұндай адам жоқ, ru: Такого человека в списке нет, en: Nobody with this IIN is on the list}
    fix: {kk: ЖСН-ді тексеріңіз., ru: Проверьте ИИН., en: Check the IIN.}
  struck-already:
    title: {kk: Бұл адам тізімнен сызылған, ru: Этот человек уже вычеркнут, en: This person was already removed}
    fix: {kk: Ештеңе істеудің қажеті жоқ., ru: Ничего делать не нужно., en: Nothing needs to be done.}
  no-iin-column:
    title: {kk: "ЖСН бағаны бар тақырып жолы табылмады", ru: "Не найдена строка заголовков со столбцом ИИН", en: "There is no row of headings with an IIN column"}
    fix: {kk: "Тақырыптарды үлгідегідей алғашқы жиырма жолдың біріне жазыңыз; кесте емес парақты алып тастаңыз немесе жасырыңыз.", ru: "Поместите заголовки как в шаблоне в одну из первых двадцати строк; лист, который не таблица, удалите или скройте.", en: "Put the headings from the template in one of the first twenty rows. Remove or hide any sheet that is not a table."}
  nobody-listed:
    title: {kk: "Тақырыптардың астында ешкім жоқ", ru: "Под заголовками никого нет", en: "There is nobody below the headings"}
    fix: {kk: "Әр адамға бір жол толтырыңыз.", ru: "Заполните по строке на человека.", en: "Fill in a row for each person."}
  no-iin-in-row:
    title: {kk: "Бұл жолда ЖСН жоқ", ru: "В этой строке нет ИИН", en: "This row has no IIN"}
    fix: {kk: "Оны жазыңыз; жол адам туралы болмаса (тақырыпша, қорытынды, қол), жолды алып тастаңыз.", ru: "Впишите его; если строка не о человеке (подзаголовок, итог, подпись), удалите её.", en: "Enter the IIN. If the row is not about a person (a subtitle, a total, a signature), remove it."}
  no-day-of-birth:
    title: {kk: "Бұл адамның ЖСН-і емес, ұйымның БСН-і", ru: "Это БИН организации, а не ИИН человека", en: "This is an organisation's BIN, not a person's IIN"}
    fix: {kk: "Нөмірді құжатпен салыстырыңыз: бесінші цифры 4, 5 немесе 6 болса, бұл – БСН.", ru: "Сверьте номер с документом: пятая цифра 4, 5 или 6 означает БИН.", en: "Compare the number with the document. A fifth digit of 4, 5 or 6 marks a BIN."}
  account-in-unread-column:
    title: {kk: "Банк шоты оқылмайтын бағанда тұр", ru: "Банковский счёт стоит в столбце, который не читается", en: "A bank account is in a column that is not read"}
    fix: {kk: "Бағанды «Банк шоты» деп атаңыз немесе шотты сол бағанға көшіріңіз. Бұл алушының шоты болмаса, ұяшықты тазалаңыз.", ru: "Назовите столбец «ИИК» или перенесите счёт в такой столбец. Если это не счёт получателя, очистите ячейку.", en: "Head the column “IBAN”, or move the account to that column. If it is not the recipient's account, clear the cell."}
  iin-outside-its-column:
    title: {kk: "ЖСН өз бағанынан тыс тұр", ru: "ИИН стоит не в своём столбце", en: "An IIN is outside its column"}
    fix: {kk: "Әр адамды тақырыптардың астына жеке жолға жазыңыз. Бұл тек анықтама үшін болса, бағанға тақырып қойыңыз.", ru: "Запишите каждого человека отдельной строкой под заголовками. Если номер дан только для справки, озаглавьте столбец.", en: "Put each person in a row of their own, under the headings. If the number is only for reference, give the column a heading."}
  name-differs:
    title: {kk: "Бұл ЖСН жүйеде мүлде басқа аты-жөнімен тіркелген", ru: "Этот ИИН известен системе под совсем другим именем", en: "This IIN is known under a wholly different name"}
    fix: {kk: "Басқа адамның ЖСН-і жазылмағанын тексеріп, жолды түзетіңіз немесе алып тастаңыз. Бұл сол адам болса, оның ЖСН-ін тексерілгендер өрісіне жазып, кестені қайта жіберіңіз.", ru: "Проверьте, не вписан ли ИИН другого человека, и исправьте или удалите строку. Если человек тот же, впишите его ИИН в поле для проверенных и отправьте таблицу снова.", en: "Check whether it is another person's IIN, and correct or remove the row. If it is the same person, enter the IIN among those that you have checked and send the table again."}
  sum-differs-from-act:
    title: {kk: "Тізімде {stated:money} теңге, ал акт бойынша {given:money} теңге", ru: "В списке {stated:money} тенге, а по акту положено {given:money} тенге", en: "The list says {stated:money} tenge, but the act gives {given:money} tenge"}
    fix: {kk: "Тек актідегі сома төленеді. Тізім тиісті санатпен тіркелгенін тексеріп, соманы түзетіңіз немесе бағанды алып тастаңыз.", ru: "Выплачивается только сумма по акту. Проверьте, по той ли категории зарегистрирован список, и исправьте сумму или удалите столбец.", en: "Only the act's sum is paid. Check that the list was registered for the right category, and correct the sum or remove the column."}
  mci-differs-from-act:
    title: {kk: "Тізімде {stated} АЕК, ал акт бойынша {given} АЕК", ru: "В списке {stated} МРП, а по акту положено {given} МРП", en: "The list says {stated} MCI, but the act gives {given} MCI"}
    fix: {kk: "Тек актідегі сома төленеді. Тізім тиісті санатпен тіркелгенін тексеріп, соманы түзетіңіз немесе бағанды алып тастаңыз.", ru: "Выплачивается только сумма по акту. Проверьте, по той ли категории зарегистрирован список, и исправьте сумму или удалите столбец.", en: "Only the act's sum is paid. Check that the list was registered for the right category, and correct the sum or remove the column."}
  sum-cannot-be-compared:
    title: {kk: "Тізімде сомалар бар, ал акт бойынша сома әлі белгісіз", ru: "В списке есть суммы, а сумма по акту ещё не известна", en: "The list states sums, but the act's sum is not known yet"}
    fix: {kk: "Сомалар бағанын алып тастаңыз: төлем ол бойынша жасалмайды. Сол жылғы АЕК енгізілмеген болса, оны оператор енгізе алады.", ru: "Удалите столбец сумм: по нему не платят. Если не внесён МРП на этот год, его может внести оператор.", en: "Remove the column of sums; nothing is paid by it. If that year's MCI is missing, the operator can enter it."}
  listed-twice:
    title: {kk: "Бұл ЖСН тізімде басқа аты-жөнімен немесе шотымен бар: {earlier}", ru: "Этот ИИН уже есть в списке с другим именем или счётом: {earlier}", en: "This IIN is in the list already, with another name or account: {earlier}"}
    fix: {kk: "Бір жолын ғана қалдырыңыз немесе ЖСН-ді түзетіңіз.", ru: "Оставьте одну строку или исправьте ИИН.", en: "Keep one of the rows, or correct the IIN."}
  digit-in-name:
    title: {kk: "Аты-жөнінде цифр бар", ru: "В имени есть цифра", en: "The name has a digit"}
    fix: {kk: "Тек аты-жөнін жазыңыз, құжаттағыдай.", ru: "Напишите только имя, как в документе.", en: "Write only the name, as in the document."}
  no-name:
    title: {kk: "Бұл аты-жөніне ұқсамайды", ru: "Это не похоже на имя", en: "This isn't a name"}
    fix: {kk: "Тек аты-жөнін жазыңыз: ескертпесіз, жақшасыз, басқа белгілерсіз.", ru: "Напишите только имя: без пометок, скобок и других знаков.", en: "Write only the name, without notes, brackets or other signs."}
  row-set-aside:
    title: {kk: "Жол жасырылған немесе сызылған", ru: "Строка скрыта или зачёркнута", en: "The row is hidden or struck through"}
    fix: {kk: "Бұл адам кестеде болмауы керек болса, жолды жойыңыз. Әйтпесе сүзгіні немесе сызықты алып тастаңыз.", ru: "Если этого человека не должно быть в таблице, удалите строку. Иначе снимите фильтр или зачёркивание.", en: "Delete the row if this person should not be listed. Otherwise remove the filter or the strikethrough."}
  letters-lost:
    title: {kk: "Әріптің орнында «?» тұр", ru: "Вместо буквы стоит «?»", en: "A letter was replaced by “?”"}
    fix: {kk: "Қазақ әріптері файл сақталғанда жоғалған. Кестені XLSX немесе «CSV UTF-8» түрінде қайта сақтаңыз.", ru: "Казахские буквы потерялись при сохранении файла. Сохраните таблицу заново как XLSX или «CSV UTF-8».", en: "Kazakh letters were lost when the file was saved. Save the table again as XLSX or “CSV UTF-8”."}
  no-account:
    title: {kk: "Ұяшықта Қазақстандағы банк шоты жоқ", ru: "В ячейке нет счёта в банке Казахстана", en: "The cell does not contain a Kazakhstan bank account"}
    fix: {kk: "KZ әріптерінен басталатын 20 таңбаны толық жазыңыз немесе ұяшықты тазалаңыз.", ru: "Впишите полностью 20 знаков, начиная с KZ, или очистите ячейку.", en: "Write all 20 characters, starting with KZ, or clear the cell."}
  wrong-account:
    title: {kk: "Банк шотының бақылау цифрлары сәйкес келмейді", ru: "Контрольные цифры счёта не сходятся", en: "The check digits of the account are wrong"}
    fix: {kk: "Шотты банктің анықтамасымен салыстырыңыз; кемінде бір таңба қате терілген.", ru: "Сверьте счёт со справкой банка; по меньшей мере один знак набран неверно.", en: "Compare the account with the bank's letter; at least one character is mistyped."}
