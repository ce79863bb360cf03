# A case's archive.
case-file-download: {kk: "Бүкіл істі жүктеп алу", ru: "Скачать всё дело", en: "Download the whole file"}
case-file-how:
  kk: Барлық құжаттар мен скандар тізімдемесімен бір ZIP мұрағатында.
  ru: Все документы и сканы с описью в одном архиве ZIP.
  en: All documents and scans, with an index, in one ZIP archive.
case-file-index: {kk: "Тізімдеме", ru: "Опись", en: "Index"}
case-file-title: {kk: "№ {0} істің материалдары", ru: "Материалы дела № {0}", en: "The file of case no. {0}"}
case-file-unpack:
  kk: Сілтемелер мұрағатты ашып шығарғаннан кейін жұмыс істейді. Қағаз түрінде ғана тапсырылған құжаттар мекемеде сақталады.
  ru: Ссылки работают, если распаковать архив. Документы, сданные только на бумаге, хранятся в учреждении.
  en: The links work once the archive is unpacked. Documents that were handed in only on paper are kept at the office.
case-file-missing:
  kk: мұрағатқа кірмеді, мекемеден сұраңыз
  ru: в архив не вошёл, запросите в учреждении
  en: is not in the archive; ask the office for it
case-file-cancelled: {kk: "{0}, күші жойылған", ru: "{0}, решение отменено", en: "{0}, cancelled"}
case-file-decision-cancelled:
  kk: "Осы істегі шешімнің күші {0} күні жойылды. Өтініш № {1} істе қайта қаралады, оның мұрағаты бөлек."
  ru: "Решение по этому делу отменено {0}. Заявление перенесено в дело № {1}, у которого свой архив."
  en: "The decision in this case was cancelled on {0}. The application went on as case {1}, which has its own archive."

# Typed answers and their rows.
case-answers: {kk: "Істегі мәліметтер", ru: "Сведения по делу", en: "Details of the case"}
row-n: {kk: "{0}-жол", ru: "Строка {0}", en: "Row {0}"}
household-member-n: {kk: "Отбасының {0}-мүшесі", ru: "Член семьи {0}", en: "Family member {0}"}
add-row: {kk: "Жол қосу", ru: "Добавить строку", en: "Add a row"}
add-household-member: {kk: "Отбасы мүшесін қосу", ru: "Добавить члена семьи", en: "Add a family member"}
remove-row: {kk: "Алып тастау", ru: "Убрать", en: "Remove"}

# The answers to the checklist of the document check.
checklist-heading: {kk: "Тексеру нәтижесі", ru: "Что показала проверка", en: "What the check found"}
checklist-yes: {kk: "Иә", ru: "Да", en: "Yes"}
checklist-no: {kk: "Жоқ", ru: "Нет", en: "No"}
checklist-open: {kk: "Жауап жоқ", ru: "Нет ответа", en: "Not answered"}

# Messages, notes and mistakes.
thread-with-applicant: {kk: "Өтініш берушімен хат алмасу", ru: "Переписка с заявителем", en: "Messages with the applicant"}
thread-with-office: {kk: "Мекемемен хат алмасу", ru: "Переписка с учреждением", en: "Messages with the office"}
thread-awaits-answer: {kk: "Жауап күтуде", ru: "Ждёт ответа", en: "Awaiting an answer"}
thread-empty:
  kk: Өтініш бойынша сұрағыңыз болса, осында жазыңыз. Жауап осы бетте шығады.
  ru: Если у вас есть вопрос по заявлению, напишите его здесь. Ответ появится на этой странице.
  en: If you have a question about your application, write it here. The answer will appear on this page.
thread-earlier: {kk: "Бұрынғы хабарламалар: {0}", ru: "Прежние сообщения: {0}", en: "Earlier messages: {0}"}
thread-you: {kk: "Сіз", ru: "Вы", en: "You"}
thread-expert: {kk: "Институт сарапшысы", ru: "Эксперт института", en: "An expert of the institute"}
thread-expert-asks: {kk: "сарапшының сұрағы", ru: "вопрос эксперта", en: "an expert's question"}
thread-to-expert: {kk: "сарапшыға жауап", ru: "ответ эксперту", en: "answer to the expert"}
thread-office: {kk: "Мекеме қызметкері", ru: "Сотрудник учреждения", en: "The office"}
thread-answer: {kk: "Жауап", ru: "Ответ", en: "Your answer"}
thread-reads-kk: {kk: "өтініш берушіге хаттар қазақ тілінде", ru: "язык писем заявителю — казахский", en: "the applicant gets letters in Kazakh"}
thread-reads-ru: {kk: "өтініш берушіге хаттар орыс тілінде", ru: "язык писем заявителю — русский", en: "the applicant gets letters in Russian"}
thread-reads-en: {kk: "өтініш берушіге хаттар ағылшын тілінде", ru: "язык писем заявителю — английский", en: "the applicant gets letters in English"}
thread-no-cabinet:
  kk: Өтініш беруші кабинетін ашпаған, сондықтан хабарламаңызды көрмейді. Оған қоңырау шалыңыз.
  ru: У заявителя нет кабинета, поэтому ваше сообщение до него не дойдёт. Сообщите по телефону.
  en: The applicant has not opened a cabinet and will not see your message. Telephone them.
thread-no-cabinet-or-phone:
  kk: Өтініш беруші кабинетін ашпаған, сондықтан хабарламаңызды көрмейді. Оған жеке өзіне немесе поштамен хабарлаңыз.
  ru: У заявителя нет кабинета, поэтому ваше сообщение до него не дойдёт. Сообщите лично или по почте.
  en: The applicant has not opened a cabinet and will not see your message. Tell them in person or by post.
thread-document-asked: {kk: "Қайта сұралды", ru: "Запрошен заново", en: "Asked for again"}
thread-document-replaced: {kk: "Құжат ауыстырылды", ru: "Документ заменён", en: "Document replaced"}
thread-earlier-file: {kk: "Бұрынғы файл", ru: "Прежний файл", en: "Earlier file"}
thread-file: {kk: "Қосымша", ru: "Приложение", en: "Attachment"}
thread-file-removed: {kk: "Қате файл алынды", ru: "Убран ошибочный файл", en: "Wrong file removed"}
thread-erased: {kk: "Мәтін жойылған.", ru: "Текст удалён.", en: "The text was erased."}
thread-take-at-counter: {kk: "Сұралған құжатты кеңседе қабылдау", ru: "Принять запрошенный документ в канцелярии", en: "Take the requested document at the counter"}
thread-attach: {kk: "Құжатты тіркеу", ru: "Приложить документ", en: "Attach the document"}
case-notes: {kk: "Қызметтік жазбалар", ru: "Служебные заметки", en: "Internal notes"}
case-notes-private: {kk: "Өтініш берушінің кабинетінде көрінбейді", ru: "В кабинете заявителя их не видно", en: "Not shown in the applicant's cabinet"}
case-notes-add: {kk: "Жазба қосу", ru: "Добавить заметку", en: "Add a note"}
undo-mistake: {kk: "Қатені түзету", ru: "Исправить ошибку", en: "Correct a mistake"}
undo-details: {kk: "Аты-жөні, байланыс немесе өзге деректер", ru: "Имя, контакты или другие данные", en: "Name, contacts or other details"}
undo-scan: {kk: "Бөтен құжатты алып тастау", ru: "Убрать чужой документ", en: "Remove a wrong document"}
undo-takeover: {kk: "Кестеден қате көшірілген", ru: "Неверно перенесено из таблицы", en: "Wrongly taken over from a table"}
takeover-on: {kk: "Іс көшірілген күн: {0}", ru: "Дело перенесено {0}", en: "Taken over on {0}"}
takeover-file: {kk: "Файл: «{0}», {1}-жол", ru: "Файл «{0}», строка {1}", en: "File “{0}”, row {1}"}
takeover-old-number: {kk: "Бұрынғы нөмірі: {0}", ru: "Прежний номер: {0}", en: "Old number: {0}"}
takeover-no-household: {kk: "Кестеде отбасы құрамы болмаған. Кеңсе оны енгізгенше, көмек есептелмейді.", ru: "Состава семьи в таблице не было. Пока канцелярия его не внесёт, помощь не рассчитывается.", en: "The table did not list the family. Nothing is calculated until a clerk enters it."}
takeover-enter-household: {kk: "Отбасын енгізу", ru: "Внести семью", en: "Enter the family"}
takeover-no-receipt: {kk: "Кестеде қабылданған күн болмаған, сондықтан ол шамамен көрсетілген.", ru: "Даты приёма в таблице не было, поэтому она указана приблизительно.", en: "The table gave no day of receipt, so the one shown is approximate."}
takeover-decided: {kk: "Шешім немесе шарт күні: {0}", ru: "Дата решения или договора: {0}", en: "Day of the decision or contract: {0}"}
takeover-decision-number: {kk: "Нөмірі: {0}", ru: "Номер: {0}", en: "Number: {0}"}
takeover-paid: {kk: "Көшіруге дейін төленгені: {0}", ru: "До переноса выплачено: {0}", en: "Paid before the takeover: {0}"}
takeover-paid-through: {kk: "Соңғы төленген ай: {0}", ru: "Последний оплаченный месяц: {0}", en: "Last month paid: {0}"}
takeover-on-paper: {kk: "Бұрынғы қадамдардың құжаттары мекемедегі қағаз істе сақталады.", ru: "Документы прежних шагов хранятся в бумажном деле учреждения.", en: "The documents of the earlier steps are in the office's paper file."}
undo-number: {kk: "ЖСН немесе БСН қате", ru: "Неверный ИИН или БИН", en: "Wrong IIN or BIN"}
wrong-number: {kk: "Өтініш бөтен ЖСН-мен тіркелген", ru: "Заявление зарегистрировано на чужой ИИН", en: "Registered under another person's IIN"}
wrong-number-how:
  kk: Егер бұл әлі жасалмаса, оны қайта тіркеңіз. Деректер мен қабылдау уақыты сақталады.
  ru: Зарегистрируйте его заново, если это ещё не сделано. Данные и время приёма сохранятся.
  en: Register it again, unless that has been done. The details and the time of receipt carry over.
next-applicant: {kk: "Келесі өтініш беруші", ru: "Следующий заявитель", en: "Next applicant"}
sent-for-another: {kk: "Бұл нысан бұрын жіберілген", ru: "Эта форма уже была отправлена", en: "This form was already sent"}
sent-for-another-how:
  kk: Онда алдыңғы адамның деректері мен құжаттары қалуы мүмкін еді, сондықтан нысан тазартылды. Оны қайта толтырыңыз.
  ru: В ней могли остаться данные и документы предыдущего человека, поэтому форма очищена. Заполните её заново.
  en: It could still hold the previous person's details and documents, so it has been cleared. Fill it in again.
scan-removed: {kk: "Қате файл алынды, дұрысы әлі тіркелмеген", ru: "Ошибочный файл убран, верный ещё не приложен", en: "The wrong file was removed; the right one is still missing"}

# Packages that were turned away as incomplete.
incomplete-title: {kk: "Толық емес топтамалар", ru: "Неполные пакеты", en: "Incomplete packages"}
incomplete-about: {kk: "Бұл топтамалар қабылданбаған. Олар өтініштер журналы мен есептерге кірмейді.", ru: "Эти пакеты не приняты. В журнал заявлений и в отчёты они не входят.", en: "These packages were not accepted. They count in neither the register nor the reports."}
incomplete-find: {kk: "Өтініш берушінің ЖСН немесе БСН", ru: "ИИН или БИН заявителя", en: "The applicant's IIN or BIN"}
incomplete-wrong-number: {kk: "Мұндай ЖСН не БСН болмайды. 12 цифрды тексеріңіз.", ru: "Такого ИИН или БИН не бывает. Проверьте все 12 цифр.", en: "This is not a valid IIN or BIN. Check all 12 digits."}
incomplete-none: {kk: "Жазба жоқ.", ru: "Записей нет.", en: "There are no records."}
incomplete-one: {kk: "Құжаттар топтамасы толық емес", ru: "Пакет документов неполный", en: "The package is incomplete"}
incomplete-not-registered: {kk: "Өтініш тіркелген жоқ. Құжаттарды толықтырып, қайта жүгінуге болады.", ru: "Заявление не зарегистрировано. Можно обратиться снова с полным пакетом.", en: "No application was registered. It can be handed in again with all documents."}
incomplete-missing: {kk: "Жетіспейтін құжаттар", ru: "Чего не хватает", en: "What is missing"}
incomplete-when: {kk: "Жүгінген уақыты", ru: "Время обращения", en: "Handed in"}
incomplete-paper: {kk: "кеңседе", ru: "в канцелярии", en: "at the counter"}
incomplete-portal: {kk: "порталда", ru: "на портале", en: "online"}
incomplete-print: {kk: "Тізімді басып шығару", ru: "Распечатать перечень", en: "Print the list"}
incomplete-go-on: {kk: "Өтінішке оралу", ru: "Вернуться к заявлению", en: "Return to the application"}
incomplete-own: {kk: "Жетіспейтін құжаттар тізімдері", ru: "Перечни недостающих документов", en: "Lists of missing documents"}
incomplete-turn-away: {kk: "Топтама толық емес", ru: "Пакет неполный", en: "The package is incomplete"}
incomplete-outside-call: {kk: "Жүгінген кезде қабылдау ашық болған жоқ. Өтінішті тек жарияланған қабылдау кезінде тапсыруға болады.", ru: "В момент обращения приём не был открыт. Подать заявление можно только во время объявленного приёма.", en: "No call was open at that time. Applications are accepted only during an announced call."}

# Contacts and earlier help.
person-address: {kk: "Мекенжайы", ru: "Адрес", en: "Address"}
person-no-address: {kk: "көрсетілмеген, өтініш берушіден сұраңыз", ru: "не указан, уточните у заявителя", en: "not given; ask the applicant"}
person-telephone: {kk: "Телефон", ru: "Телефон", en: "Telephone"}
person-iin: {kk: "ЖСН", ru: "ИИН", en: "IIN"}
person-bin: {kk: "БСН", ru: "БИН", en: "BIN"}
person-language: {kk: "Тілі", ru: "Язык", en: "Language"}
person-language-kk: {kk: "қазақша", ru: "казахский", en: "Kazakh"}
person-language-ru: {kk: "орысша", ru: "русский", en: "Russian"}
person-language-en: {kk: "ағылшынша", ru: "английский", en: "English"}
covered-period:
  kk: "«{0}» тағайындалып қойған, соңғы күні – {1} (өтініш {2}). Сол мерзімге ол екінші рет тағайындалмайды. Жаңа өтініш берудің бірінші күні: {3}."
  ru: "Уже назначено: «{0}», по {1} (заявление {2}). За тот же срок второй раз не назначают. Первый день для нового заявления: {3}."
  en: "“{0}” is already granted until {1} (application {2}). It is not granted twice for the same period. The first day for a new application is {3}."
earlier-cases: {kk: "Басқа жүгінулері", ru: "Другие обращения", en: "Other applications"}
earlier-none: {kk: "Жүйеде бұл мекемеге басқа жүгінуі жоқ.", ru: "Других обращений в это учреждение в системе нет.", en: "The system has no other application to this office."}
earlier-helped-this-year: {kk: "Биыл көмек тағайындалған", ru: "В этом году помощь уже назначали", en: "Already helped this year"}
earlier-sum-this-year: {kk: "Биыл {0} тағайындалған", ru: "В этом году уже назначено {0}", en: "{0} already granted this year"}
earlier-granted-sum: {kk: "{0} тағайындалды", ru: "назначено {0}", en: "{0} granted"}
earlier-stopped: {kk: "Тоқтатылған: {0}", ru: "Прекращено: {0}", en: "Stopped: {0}"}
earlier-owed: {kk: "Берешек: {0}", ru: "Долг: {0}", en: "Owed: {0}"}
earlier-granted: {kk: "қанағаттандырылды", ru: "решено положительно", en: "granted"}
earlier-refused: {kk: "бас тартылды", ru: "отказано", en: "refused"}
earlier-withdrawn: {kk: "кері қайтарылды", ru: "отозвано", en: "withdrawn"}
earlier-running: {kk: "қаралуда", ru: "на рассмотрении", en: "in progress"}
remedies-complain: {kk: "Қалай шағымдануға болады", ru: "Как обжаловать отказ", en: "How to complain"}
remedies-last-day: {kk: "Шағым берудің соңғы күні: {0}", ru: "Последний день для жалобы: {0}", en: "Last day to complain: {0}"}
remedies-again: {kk: "Қайта жүгінуге бола ма", ru: "Можно ли обратиться снова", en: "Whether you can apply again"}
remedies-how-to-apply: {kk: "Қалай жүгінуге болады", ru: "Как обратиться", en: "How to apply"}
office-reach: {kk: "Қайда хабарласуға болады", ru: "Куда обращаться", en: "How to reach the office"}
office-missing:
  kk: Өтініш беруші мекеменің мекенжайы мен телефонын көрмейді.
  ru: Заявитель не видит ни адреса, ни телефона учреждения.
  en: The applicant sees neither the office's address nor its telephone.
office-enter: {kk: "Байланыс деректерін көрсету", ru: "Указать контакты", en: "Enter the contacts"}
office-contacts: {kk: "Мекеменің байланыс деректері", ru: "Контакты учреждения", en: "The office's contacts"}
offices-contacts: {kk: "Мекемелердің байланыс деректері", ru: "Контакты учреждений", en: "Offices' contacts"}
offices-providers: {kk: "Қызмет көрсететін мекемелер", ru: "Оказывают услуги", en: "Providers of services"}
offices-others: {kk: "Әкімдіктер, комиссиялар және басқа мекемелер", ru: "Акиматы, комиссии и другие учреждения", en: "Akimats, commissions and other offices"}
office-not-entered: {kk: "Көрсетілмеген", ru: "Не указаны", en: "Not entered"}
office-lead:
  kk: Оларды адамдар қызмет бетінде, жеке кабинетте, хаттарда және жаңа құжаттарда көреді.
  ru: Люди видят их на странице услуги, в кабинете, в письмах и на новых документах.
  en: People see them on the page of a service, in the cabinet, in e-mails and on new documents.
office-languages:
  kk: Бір тілде толтырсаңыз жеткілікті, қалғандарында сол мәтін шығады.
  ru: "Достаточно одного языка: на остальных будет тот же текст."
  en: "One language is enough: the others will show the same text."
office-address: {kk: "Мекенжайы", ru: "Адрес", en: "Address"}
office-address-hint: {kk: "Елді мекен, көше, үй және кабинет", ru: "Населённый пункт, улица, дом и кабинет", en: "Town or village, street, house and room"}
office-hours: {kk: "Қабылдау уақыты", ru: "Часы приёма", en: "Opening hours"}
office-hours-hint:
  kk: Мысалы, дүйсенбі–жұма, 09:00–18:30. Істердің мерзіміне әсер етпейді.
  ru: Например, пн–пт, 09:00–18:30. На сроки по делам не влияют.
  en: Such as Monday to Friday, 09:00–18:30. They move no deadline.
office-telephone: {kk: "Телефон", ru: "Телефон", en: "Telephone"}
office-telephone-hint: {kk: "Қала кодымен бірге, мысалы +7 725 464 12 34", ru: "С кодом города, например +7 725 464 12 34", en: "With the area code, such as +7 725 464 12 34"}
office-head_post: {kk: "Басшының лауазымы", ru: "Должность руководителя", en: "The head's post"}
office-head_post-hint:
  kk: Құжаттарда қолтаңбаның жанында тұрады. Толтырмасаңыз, «Басшы» деп жазылады.
  ru: Стоит рядом с подписью на документах. Если не заполнить, будет «Руководитель».
  en: It stands beside the signature on documents. If you leave it empty, they say “Head”.
on-paper-question: {kk: "Іс сол күні қағазда тіркелді ме?", ru: "Дело в тот день уже зарегистрировали на бумаге?", en: "Was the case already registered on paper on that day?"}
on-paper-missing:
  kk: Құжаттар бүгіннен бұрын қабылданған. Іс сол күні қағазда тіркелген-тіркелмегенін көрсетіңіз
  ru: Документы приняты не сегодня. Укажите, было ли дело тогда зарегистрировано на бумаге
  en: The documents were received before today. Say whether the case was registered on paper then
on-paper-yes:
  kk: Иә. Барлық мерзім мен нөмірдегі жыл сол күннен алынады, өткен қадамдарды өз күндерімен енгізуге болады
  ru: Да. Все сроки и год в номере берутся от того дня, а прошлые шаги можно внести их датами
  en: Yes. All time limits and the number's year follow from that day, and past steps can be entered with their dates
on-paper-no:
  kk: Жоқ, бүгін тіркеледі. Сол күннен тек қабылдаудан басталатын мерзімдер есептеледі
  ru: Нет, оно регистрируется сегодня. От того дня идут только сроки, которые считаются от приёма
  en: No, it is registered today. Only the time limits that run from the receipt start on that day
office-eligibility: {kk: "Қызметті кім ала алатыны туралы өз мәтініңіз", ru: "Свой текст о том, кто может получить услугу", en: "Your own text on who qualifies for a service"}
office-eligibility-hint:
  kk: Қарапайым сөзбен жазыңыз. Бұл мәтін қызмет бетінде актімен бірге енгізілген мәтіннің орнына шығады.
  ru: "Напишите простыми словами. На странице услуги этот текст заменит тот, что введён вместе с актом."
  en: "Use plain words. On the service's page, this text replaces the one that was entered with the act."
office-saved: {kk: "Байланыс деректері сақталды", ru: "Контакты сохранены", en: "The contacts were saved"}
receipt-case: {kk: "Іс", ru: "Дело", en: "Case"}
receipt-print: {kk: "Қолхатты басып шығару", ru: "Напечатать расписку", en: "Print the receipt"}
receipt-hand-over: {kk: "Құжаттар тіркелді. Қолхатты басып шығарып, қол қойыңыз да, өтініш берушіге беріңіз.", ru: "Документы зарегистрированы. Напечатайте расписку, подпишите и отдайте заявителю.", en: "The documents are registered. Print the receipt, sign it and hand it to the applicant."}
receipt-has-code: {kk: "Бұл код қолхатта да бар, оны қалай қолдану керегі сонда жазылған.", ru: "Этот код есть и в расписке, вместе с тем, как им воспользоваться.", en: "The receipt has this code too, and says how to use it."}
open-our-answer: {kk: "Ресми жауапты ашу", ru: "Открыть официальный ответ", en: "Open the official answer"}
standing-income: {kk: "Отбасыңыздың табысын есептеп жатырмыз", ru: "Мы считаем доход вашей семьи", en: "We are calculating your household's income"}
standing-sitting: {kk: "Өтініш отырыста қаралады", ru: "Заявление рассмотрят на заседании", en: "The application will be considered at a sitting"}
standing-protocol: {kk: "Өтініш қаралды, хаттама күтілуде", ru: "Заявление рассмотрено, ждём протокола", en: "The application was considered, and the protocol is awaited"}
standing-decision: {kk: "Шешім қабылдау ғана қалды", ru: "Осталось принять решение", en: "Only the decision remains"}
refused-heading: {kk: "Өкінішке қарай, сізге бас тартылды", ru: "К сожалению, вам отказано", en: "Unfortunately, you were refused"}
refused-ground: {kk: "Бас тартудың негізі", ru: "Основание отказа", en: "The legal ground"}
refused-reasons: {kk: "Түсіндірме", ru: "Объяснение", en: "The explanation"}
receipt-service: {kk: "Қызмет", ru: "Услуга", en: "Service"}

# How far the request for the result by e-mail has come.
result-mail-asked: {kk: "Іс аяқталғанда нәтиже электрондық поштаға жіберіледі.", ru: "Когда дело завершится, результат придёт на электронную почту.", en: "The result will be sent by e-mail when the case ends."}
result-mail-sending: {kk: "Нәтиже электрондық поштаға жіберіліп жатыр.", ru: "Результат отправляется на электронную почту.", en: "The result is being sent by e-mail."}
result-mail-sent: {kk: "Нәтиже туралы хат электрондық поштаға жіберілді.", ru: "Письмо о результате отправлено на электронную почту.", en: "The e-mail about the result has been sent."}
result-mail-failed: {kk: "Нәтижені электрондық поштаға жеткізу мүмкін болмады. Мекенжайды тексеріңіз.", ru: "Результат не удалось доставить на электронную почту. Проверьте адрес.", en: "The result could not be delivered by e-mail. Check the address."}
case-my-application: {kk: "Өтініш және құжаттар", ru: "Заявление и документы", en: "Application and documents"}
way-done: {kk: "Орындалған қадамдар: {0}", ru: "Пройдено шагов: {0}", en: "Steps done: {0}"}
way-ahead: {kk: "Алдағы қадамдар: {0}", ru: "Шагов впереди: {0}", en: "Steps ahead: {0}"}

known-find: {kk: "Бұрынғы істерін тексеру", ru: "Проверить прежние дела", en: "Check for earlier cases"}
known-use: {kk: "Осы деректерді қою", ru: "Подставить эти данные", en: "Fill in these details"}
known-from: {kk: "{1} күнгі {0} ісінен", ru: "Из дела {0} от {1}", en: "From case {0} of {1}"}
known-used:
  kk: "Бос өрістер {0} ісінен толтырылды. Ештеңе өзгермегенін өтініш берушіден сұраңыз."
  ru: "Пустые поля заполнены из дела {0}. Спросите у заявителя, не изменилось ли что-нибудь."
  en: "The empty fields are filled in from case {0}. Ask the applicant whether anything has changed."
known-other: {kk: "ЖСН өзгерді", ru: "ИИН изменился", en: "The IIN has changed"}
known-other-how:
  kk: Бұрынғы ЖСН бойынша қойылған деректер нысаннан алынды. Бос қалған өрістерді толтырыңыз. Әзірге ештеңе тіркелген жоқ.
  ru: Данные, подставленные по прежнему ИИН, убраны из формы. Заполните пустые поля. Пока ничего не зарегистрировано.
  en: The details that were filled in for the earlier IIN have been removed. Fill in the empty fields. Nothing is registered yet.
known-running: {kk: "Бұл адамның қаралып жатқан ісі бар", ru: "У этого человека уже есть дело в работе", en: "This person already has a case in progress"}
known-nobody: {kk: "Сізге қолжетімді істерде бұл адамның өтініші жоқ.", ru: "В доступных вам делах нет заявлений этого человека.", en: "No case that you may open is this person's application."}
known-wrong-number: {kk: "Нөмірді тексеріңіз: ол толық емес немесе қате терілген.", ru: "Проверьте номер: он неполный или набран с ошибкой.", en: "Check the number: it is incomplete or mistyped."}
known-failed: {kk: "Бұрынғы істерін тексеру мүмкін болмады. Қайталап көріңіз.", ru: "Не удалось проверить прежние дела. Попробуйте ещё раз.", en: "The earlier cases could not be checked. Try again."}

visits-title: {kk: "Маршрут парағы", ru: "Маршрутный лист", en: "Route sheet"}
visits-print: {kk: "Маршрут парағы және акт бланкілері", ru: "Маршрутный лист и бланки актов", en: "Route sheet and blank acts"}
visits-how: {kk: "Әр акт бөлек парақта басылады. Тексеруден кейін нәтижесін іске енгізіңіз.", ru: "Каждый акт печатается на отдельном листе. После обследования внесите результат в дело.", en: "Each act prints on its own sheet. After the visit, enter the result in the case."}
visits-none: {kk: "Қазір тексеретін ешкім жоқ.", ru: "Сейчас обследовать некого.", en: "Nobody awaits a visit now."}
visits-mark: {kk: "Бару туралы белгі", ru: "Отметка о посещении", en: "Note of the visit"}
visits-act: {kk: "Тексеру актісі", ru: "Акт обследования", en: "Act of the home visit"}
visits-day: {kk: "Тексеру күні", ru: "Дата обследования", en: "Day of the visit"}
visits-findings: {kk: "Анықталғаны", ru: "Установлено", en: "Findings"}
visits-conclusion: {kk: "Қорытынды", ru: "Заключение", en: "Conclusion"}
visits-positive: {kk: "Оң", ru: "Положительное", en: "Positive"}
visits-negative: {kk: "Теріс", ru: "Отрицательное", en: "Negative"}
visits-members: {kk: "Комиссия мүшелері: аты-жөні, лауазымы, қолы", ru: "Члены комиссии: имя, должность, подпись", en: "Members of the commission: name, post, signature"}
visits-acknowledged: {kk: "Актімен таныстым: өтініш берушінің қолы", ru: "С актом ознакомлен(а): подпись заявителя", en: "I have read the act: the applicant's signature"}

calculation-current: {kk: "Қазіргі жауаптар бойынша есеп", ru: "Расчёт по текущим ответам", en: "The calculation from the current answers"}
calculation-announcement: {kk: "Алдын ала шешімдегі есеп", ru: "Расчёт к предварительному решению", en: "The calculation of the preliminary decision"}
calculation-recalculation: {kk: "Соңғы қайта есептеу кезіндегі сомалар", ru: "Суммы на момент последнего перерасчёта", en: "The sums at the time of the latest recalculation"}
calculation-decision: {kk: "Шешім қабылданған кездегі есеп", ru: "Расчёт на момент решения", en: "The calculation at the time of the decision"}
calculation-departure: {kk: "Басшы осы есептен ауытқиды. Себептері:", ru: "Руководитель отступает от этого расчёта. Причины:", en: "The head departs from this calculation, for these reasons:"}
calculation-rows: {kk: "Әрқайсысы бойынша", ru: "По каждому в отдельности", en: "Row by row"}
case-tab-case: {kk: "Іс", ru: "Дело", en: "Case"}
case-tab-messages: {kk: "Хат алмасу және жазбалар", ru: "Переписка и заметки", en: "Messages and notes"}
case-tab-papers: {kk: "Басып шығаруға", ru: "Для печати", en: "To print"}
case-tab-history: {kk: "Тарихы мен мерзімдері", ru: "История и сроки", en: "History and deadlines"}
case-tab-commands: {kk: "Басқа әрекеттер", ru: "Другие действия", en: "Other actions"}
case-no-commands: {kk: "Қазір басқа әрекеттер жоқ.", ru: "Других действий сейчас нет.", en: "There are no other actions now."}
case-notices: {kk: "Хабарламалар", ru: "Уведомления", en: "Notices"}
notices-on-paper: {kk: "тек қағазда", ru: "только на бумаге", en: "on paper only"}
document-scanned: {kk: "Скан", ru: "Скан", en: "Scan"}
admit-and-send: {kk: "Қарауға және сараптамаға жіберу", ru: "Допустить и направить на экспертизу", en: "Admit and send for expert review"}
admit-only: {kk: "Тек қарауға жіберу", ru: "Только допустить", en: "Admit only"}
admitted-and-sent:
  kk: Өтініш қарауға, материалдар сараптамаға жіберілді
  ru: Заявление допущено, материалы направлены на экспертизу
  en: The application is admitted, and its materials are sent for expert review
admitted-not-sent:
  kk: Өтініш қарауға жіберілді, бірақ материалдар сараптамаға жіберілмеді
  ru: Заявление допущено, но материалы не направлены на экспертизу
  en: The application is admitted, but its materials are not sent for expert review
admitted-not-sent-how:
  kk: "{0} Әрі қарай не істеу керегі іс бетінде көрсетілген."
  ru: "{0} Что делать дальше, показано на странице дела."
  en: "{0} The case's page shows what comes next."
