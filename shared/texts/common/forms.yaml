fields:
  at:
    title: {kk: "Нақты уақыты", ru: "Когда это было на самом деле", en: "When it really happened"}
    hint: {kk: "Қағазда ертерек жасалса ғана", ru: "Только если на бумаге это сделано раньше", en: "Only if it was done earlier on paper"}
  opens: {title: {kk: "Қабылдау қашан ашылады", ru: "Когда открывается приём", en: "When it opens"}}
  closes:
    title: {kk: "Қашан жабылады", ru: "Когда закрывается", en: "When it closes"}
    hint: {kk: "Жұмыс күні біткенше жабыңыз: әйтпесе мерзімдер бір күн кейін басталады", ru: "До конца рабочего дня: иначе сроки начнутся на день позже", en: "Choose a time within working hours, or time limits start a day later"}
  instead:
    title: {kk: "Бұрын жарияланғанның орнына", ru: "Вместо объявленного раньше", en: "Replaces an earlier call"}
    hint: {kk: "Қате жарияланған не мерзімі жылжытылған болса", ru: "Если его объявили с ошибкой или переносят", en: "If that call was a mistake or is being moved"}
  kk: {title: {kk: "Қазақша", ru: "На казахском", en: "In Kazakh"}}
  ru: {title: {kk: "Орысша", ru: "На русском", en: "In Russian"}}
  en: {title: {kk: "Ағылшынша", ru: "На английском", en: "In English"}}
  prefix:
    title: {kk: "Өтініш нөмірлері қалай басталады", ru: "С чего начинаются номера заявлений", en: "Prefix of application numbers"}
    hint: {kk: "2–6 бас латын әрпі, мысалы ABA", ru: "От 2 до 6 заглавных латинских букв, например ABA", en: "2 to 6 capital Latin letters, for example ABA"}
    wrong: {kk: "Екіден алтыға дейін бас латын әрпі, мысалы ABA", ru: "От двух до шести заглавных латинских букв, например ABA", en: "Two to six capital Latin letters, such as ABA"}
  adopted: {title: {kk: "Қабылданған күні", ru: "Когда принят", en: "Adopted on"}}
  registered: {title: {kk: "Әділет органында тіркелген күні", ru: "Когда зарегистрирован в органах юстиции", en: "Registered with the justice authorities on"}}
  registered_as: {title: {kk: "Тіркеу нөмірі", ru: "Номер регистрации", en: "Registration number"}}
  zone:
    title: {kk: "Уақыт белдеуі", ru: "Часовой пояс", en: "Time zone"}
    hint: {kk: "Қазақстанда – Asia/Almaty", ru: "В Казахстане – Asia/Almaty", en: "In Kazakhstan Asia/Almaty"}
  receipt: {title: {kk: "Құжаттар тапсырылған сәт", ru: "Когда приняты документы", en: "When the documents were handed in"}}
  applicant: {title: {kk: "Өтініш беруші", ru: "Заявитель", en: "Applicant"}}
  representative: {title: {kk: "Өкіл", ru: "Представитель", en: "Representative"}}
  signs: {title: {kk: "Шартқа қол қоя алады", ru: "Может подписать договор", en: "May sign the contract"}}
  power_of_attorney: {title: {kk: "Сенімхат", ru: "Доверенность", en: "Power of attorney"}}
  kind: {title: {kk: "Кім өтініш береді", ru: "Кто подаёт", en: "Type of applicant"}}
  number:
    title: {kk: "ЖСН немесе БСН", ru: "ИИН или БИН", en: "IIN or BIN"}
    hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}
    format: digits
  name: {title: {kk: "Аты-жөні немесе атауы", ru: "Имя или название", en: "Name"}}
  only_kind: {title: {kk: "Кім өтініш береді", ru: "Кто подаёт", en: "Type of applicant"}, format: implied}
  iin:
    title: {kk: "ЖСН", ru: "ИИН", en: "IIN"}
    hint: {kk: "Жеке куәліктегі 12 цифр", ru: "12 цифр из удостоверения личности", en: "The 12 digits on the identity card"}
    format: digits
  full_name: {title: {kk: "Тегі, аты, әкесінің аты", ru: "Фамилия, имя, отчество", en: "Full name"}}
  phone:
    title: {kk: "Телефон", ru: "Телефон", en: "Phone"}
    hint: {kk: "Мысалы, +77015550123. Телефон болмаса, бос қалдырыңыз", ru: "Например, +77015550123. Если телефона нет, оставьте пустым", en: "Such as +77015550123. Leave it empty if there is none"}
    wrong:
      kk: "+7 және он цифр жазыңыз, мысалы +7 701 555 01 23. Шетелдік нөмір + белгісі мен ел кодынан басталады"
      ru: "Напишите +7 и десять цифр, например +7 701 555 01 23. Зарубежный номер начинается с плюса и кода страны"
      en: "Write +7 and ten digits, such as +7 701 555 01 23. A foreign number begins with a plus sign and its country code"
    format: tel
  email:
    title: {kk: "Электрондық пошта", ru: "Электронная почта", en: "E-mail"}
    wrong:
      kk: "Мекенжайды толық жазыңыз, мысалы aliya@example.kz"
      ru: "Напишите адрес целиком, например aliya@example.kz"
      en: "Write the whole address, such as aliya@example.kz"
    format: email
  language: {title: {kk: "Хабарламалар тілі", ru: "Язык сообщений", en: "Language of messages"}}
  project: {title: {kk: "Жоба", ru: "Проект", en: "Project"}}
  field_answers: {title: {kk: "Анықталған мәліметтер", ru: "Установленные сведения", en: "What was established"}}
  about: {title: {kk: "Не туралы", ru: "О чём заявление", en: "Subject"}}
  title:
    title: {kk: "Жобаның атауы", ru: "Название проекта", en: "Project title"}
    hint: {kk: "Хаттама мен шартта осылай аталады", ru: "Так он будет назван в протоколе и договоре", en: "This title appears in the protocol and the contract"}
  kind_of_activity: {title: {kk: "Қызмет түрі", ru: "Вид деятельности", en: "Kind of activity"}}
  object: {title: {kk: "Салынатын немесе жаңартылатын нысан", ru: "Что строится или обновляется", en: "What is built or renewed"}}
  happened_on: {title: {kk: "Қай күні болды", ru: "Когда это случилось", en: "Day on which it happened"}}
  amount:
    title: {kk: "Сұралатын сома, теңге", ru: "Сколько просят, тенге", en: "Requested amount, tenge"}
    wrong:
      kk: "Соманы цифрмен жазыңыз, мысалы 3000000"
      ru: "Напишите сумму цифрами, например 3000000"
      en: "Write the sum in digits, such as 3000000"
    format: money
  same_people:
    title: {kk: "Аты-жөні басқа болса да, сол адам екені тексерілген ЖСН-дер", ru: "ИИН тех, кто проверен: имя другое, но человек тот же", en: "IINs that you have checked: another name, but the same person"}
    hint: {kk: "Мысалы, аты-жөнін өзгерткендер. Бос орын немесе үтір арқылы жазып, кестені қайта таңдаңыз.", ru: "Например, после смены имени и фамилии. Перечислите через пробел или запятую и снова выберите таблицу.", en: "For example, after a change of name. Separate them with spaces or commas, and choose the table again."}
  same_person:
    title: {kk: "ЖСН құжатпен салыстырылды: аты-жөні басқа болса да, бұл сол адам", ru: "ИИН сверен с документом: имя другое, но человек тот же", en: "I have compared the IIN with the document: the name differs, but it is the same person"}
  consent:
    title: {kk: "Өтініш беруші дербес деректерін өңдеуге келісті", ru: "Заявитель согласен на обработку персональных данных", en: "The applicant consents to the processing of personal data"}
  documents: {title: {kk: "Құжаттар", ru: "Документы", en: "Documents"}}
  signature: {title: {kk: "Электрондық цифрлық қолтаңба", ru: "Электронная цифровая подпись", en: "Electronic signature"}}
  compared: {title: {kk: "Түпнұсқамен салыстырылды", ru: "Сверено с оригиналом", en: "Compared with the original"}}
  what: {title: {kk: "Көмек түрі", ru: "Вид помощи", en: "Benefit"}}
  count:
    title: {kk: "Бір төлемнің мөлшері", ru: "Размер одной выплаты", en: "Amount of each payment"}
    hint: {kk: "Көмек түрінің шегі қалай жазылса, солай: АЕК не теңге. Шегі жазылмаса, бос қалдырыңыз", ru: "В МРП или тенге – как указан предел у вида помощи. Если предела нет, оставьте пустым", en: "In MCI or tenge, like the limit shown beside the benefit. Leave it empty if no limit is shown"}
  total: {title: {kk: "Барлығы, теңге", ru: "Всего, тенге", en: "Total, tenge"}, format: money}
  under_review: {title: {kk: "Қайта қарауды күтеді, сомалары әзірге бұрынғыдай", ru: "Ждут пересмотра, суммы пока прежние", en: "Awaiting a review, and still at their old sums"}}
  withheld: {title: {kk: "Бұдан бөлек борыш есебіне ұсталады, теңге", ru: "Кроме того, удерживается в счёт долга, тенге", en: "Withheld for debts besides, tenge"}, format: money}
  surplus_confirmed: {title: {kk: "Сома банк құжатына сәйкес келеді, артығы кері төленсін", ru: "Сумма совпадает с документом банка, излишек выплатить обратно", en: "The sum is as in the bank's document. Pay the surplus back"}}
  surplus: {title: {kk: "Алушыға кері төленеді, теңге", ru: "Будет выплачено обратно, тенге", en: "To be paid back, tenge"}, format: money}
  overlooked: {title: {kk: "Ескерілмеген борыш, теңге", ru: "Неучтённый долг, тенге", en: "Overlooked debt, tenge"}, format: money}
  underpaid: {title: {kk: "Жетпеген ақша, теңге", ru: "Недоплата, тенге", en: "Underpaid, tenge"}, format: money}
  left: {title: {kk: "Жылдық бюджеттің қалғаны, теңге", ru: "Остаток бюджета года, тенге", en: "Remaining budget for the year, tenge"}, format: money}
  recipients: {title: {kk: "Тізімдегі адам саны", ru: "Человек в списке", en: "People on the list"}}
  correction: {title: {kk: "Бұрынғы шешімде не қате болды", ru: "Что было неверно в прежнем решении", en: "What was wrong with the earlier decision"}}
  renews:
    title: {kk: "Ненің мерзімі ұзартылады", ru: "Что продлевается", en: "What is renewed"}
    hint: {kk: "Жаңа мерзім бұрынғысы біткен соң басталады", ru: "Новый срок начнётся, когда кончится прежний", en: "The new period begins when the earlier one ends"}
  apply_by: {title: {kk: "Өтініш беру мерзімі өткен, соңғы күні", ru: "Срок обращения пропущен, последний день", en: "Applied too late; the last day was"}}
  in_kind:
    title: {kk: "Заттай көмек", ru: "Помощь в натуральной форме", en: "Goods instead of money"}
    hint: {kk: "Ақшаның орнына не берілетінін жазыңыз", ru: "Напишите, что выдадут вместо денег", en: "Describe the goods that are given instead of the money"}
  unit: {title: {kk: "Өтініш беруші қай елді мекенде тұрады", ru: "Где живёт заявитель", en: "Where the applicant lives"}}
  counter: {title: {kk: "Өтініш қайда қабылданды", ru: "Где принято заявление", en: "Where the application was handed in"}}
  household:
    title: {kk: "Өтініш берушімен бірге кім тұрады", ru: "Кто живёт вместе с заявителем", en: "Who lives with the applicant"}
    hint: {kk: "Өтініш берушіден басқа отбасы мүшелері", ru: "Члены семьи, кроме самого заявителя", en: "Household members, not including the applicant"}
  scans: {title: {kk: "Қағаз құжаттардың сканы", ru: "Сканы бумажных документов", en: "Scans of the documents"}}
  ground: {title: {kk: "Бас тарту негізі", ru: "Основание отказа", en: "Ground for refusal"}}
  reasons:
    title: {kk: "Түсіндірме", ru: "Объяснение", en: "Explanation"}
    hint: {kk: "Өтініш беруші дәл осы мәтінді оқиды", ru: "Заявитель прочтёт именно этот текст", en: "The applicant reads this text exactly as you write it"}
  until: {title: {kk: "Қай уақытқа дейін", ru: "До какого времени", en: "Until when"}}
  action: {title: {kk: "Қай рәсімге (іс-қимылға)", ru: "Для какой процедуры (действия)", en: "Action to extend"}}
  term: {title: {kk: "Жаңа мерзім", ru: "Новый срок", en: "New time limit"}}
  minutes: {title: {kk: "Минут", ru: "Минут", en: "Minutes"}}
  hours: {title: {kk: "Сағат", ru: "Часов", en: "Hours"}}
  working_days: {title: {kk: "Жұмыс күні", ru: "Рабочих дней", en: "Working days"}}
  days: {title: {kk: "Күнтізбелік күн", ru: "Календарных дней", en: "Calendar days"}}
  months: {title: {kk: "Ай", ru: "Месяцев", en: "Months"}}
  representative_name: {title: {kk: "Өкілдің аты-жөні", ru: "Имя представителя", en: "Representative's name"}}
  reason: {title: {kk: "Себебі", ru: "Причина", en: "Reason"}}
  executor: {title: {kk: "Жауапты орындаушы", ru: "Ответственный исполнитель", en: "Executor"}}
  experts: {title: {kk: "Сарапшылар", ru: "Эксперты", en: "Experts"}}
  lead:
    title: {kk: "Жетекші сарапшы", ru: "Ведущий эксперт", en: "Leading expert"}
    hint: {kk: "Жалпы қорытындыны ол ұсынады", ru: "Он представит общее заключение", en: "Files the conclusion"}
  points: {title: {kk: "Баллдар", ru: "Баллы", en: "Points"}}
  recommended:
    title: {kk: "Ұсыным", ru: "Рекомендация", en: "Recommendation"}
    verdict: [recommended, not-recommended]
  comments: {title: {kk: "Өлшемшарттар бойынша түсіндірме", ru: "Комментарии по критериям", en: "Comments on the criteria"}}
  words: {title: {kk: "Негіздеме", ru: "Обоснование", en: "Why"}}
  body: {title: {kk: "Орган", ru: "Кто рассматривает", en: "Body"}}
  starts_at: {title: {kk: "Отырыс күні мен уақыты", ru: "Дата и время заседания", en: "Date and time of the sitting"}}
  place: {title: {kk: "Орны", ru: "Место", en: "Place"}}
  agenda: {title: {kk: "Күн тәртібі", ru: "Повестка дня", en: "Agenda"}}
  application: {title: {kk: "Өтініш", ru: "Заявление", en: "Application"}}
  sitting: {title: {kk: "Отырыс", ru: "Заседание", en: "Sitting"}}
  present: {title: {kk: "Кім келді", ru: "Кто пришёл", en: "Members present"}}
  note:
    title: {kk: "Не айтылды", ru: "О чём говорили", en: "What was said"}
    hint: {kk: "Хаттамаға енеді", ru: "Войдёт в протокол", en: "Goes into the protocol"}
  choice: {title: {kk: "Сіздің дауысыңыз", ru: "Ваш голос", en: "Your vote"}, verdict: true}
  silent:
    title: {kk: "Дауыс бермейтіндер", ru: "Кто не голосует", en: "Members who do not vote"}
    hint: {kk: "Қалыс қалды деп есептеледі", ru: "Считаются воздержавшимися", en: "Counted as abstaining"}
  conclusion: {title: {kk: "Қорытынды", ru: "Заключение", en: "Conclusion"}}
  member: {title: {kk: "Комиссия мүшесі", ru: "Член комиссии", en: "Member"}}
  dissent:
    title: {kk: "Ерекше пікір", ru: "Особое мнение", en: "Dissenting opinion"}
    hint: {kk: "Келіспесеңіз жазыңыз", ru: "Если вы не согласны", en: "If you disagree"}
  channel: {title: {kk: "Қалай хабарланады", ru: "Как сообщить", en: "How to notify"}}
  scan:
    title: {kk: "Қол қойылған шарттың сканы", ru: "Скан подписанного договора", en: "Scan of the signed contract"}
    hint: {kk: "PDF, JPEG немесе PNG", ru: "PDF, JPEG или PNG", en: "PDF, JPEG or PNG"}
  more_scans: {title: {kk: "Сканның келесі файлдары", ru: "Следующие файлы скана", en: "Further files of the scan"}}

values:
  positive: {kk: "Оң", ru: "Положительный", en: "Positive"}
  negative: {kk: "Теріс", ru: "Отрицательный", en: "Negative"}
  recommended: {kk: "Жобаны қолдауды ұсынамын", ru: "Рекомендую поддержать проект", en: "I recommend supporting the project"}
  not-recommended: {kk: "Жобаны қолдауды ұсынбаймын", ru: "Не рекомендую поддерживать проект", en: "I do not recommend supporting the project"}
  breach-beyond-calculation: {kk: "Жоқ, соманы басшы белгілейді", ru: "Нет, сумму определит руководитель", en: "No, the head states the sum"}
  breach-as-calculated: {kk: "Иә, тек осы сома", ru: "Да, только эта сумма", en: "Yes, only that sum"}
  claim-paid-sum: {kk: "Иә, қайтаруды талап ету", ru: "Да, потребовать вернуть", en: "Yes, claim it back"}
  spare-paid-sum: {kk: "Жоқ, талап етпеу", ru: "Нет, не требовать", en: "No, do not claim it"}
  for: {kk: "Қолдаймын", ru: "За", en: "In favour"}
  against: {kk: "Қарсымын", ru: "Против", en: "Against"}
  abstain: {kk: "Қалыс қаламын", ru: "Воздерживаюсь", en: "Abstain"}
  paper: {kk: "Қағазда", ru: "На бумаге", en: "On paper"}
  cabinet: {kk: "Жеке кабинетте", ru: "В личном кабинете", en: "In the cabinet"}
  citizen: {kk: "Жеке тұлға", ru: "Физическое лицо", en: "Private person"}
  entrepreneur: {kk: "Жеке кәсіпкер", ru: "Индивидуальный предприниматель", en: "Individual entrepreneur"}
  legal-entity: {kk: "Заңды тұлға", ru: "Юридическое лицо", en: "Legal entity"}
  kk: {kk: "Қазақша", ru: "Казахский", en: "Kazakh"}
  ru: {kk: "Орысша", ru: "Русский", en: "Russian"}
  en: {kk: "Ағылшынша", ru: "Английский", en: "English"}
