# The columns of an office's old tables, and the words by which they are recognised. All of this is assumed.
#
# A heading that is listed wins. Otherwise the first column whose `heading_pattern` fits is taken, so the order matters.

# Changes to the columns of a list of people.
people:
  iin: {fills_down: true, heading: {kk: ЖСН/БСН, ru: ИИН/БИН, en: IIN/BIN}, also: [ЖСН, ИИН, IIN, БСН, БИН, BIN],
        heading_pattern: '(?!.*(реб[её]н|бала|child|супруг|член|банк)).*\b(иин|жсн|бин|бсн|iin)\b'}
  name: {fills_down: true, reads: words,
         also: [Получатель, Заявитель, Кому, Алушы, Өтініш беруші, Name, Recipient, Applicant, Наименование получателя],
         heading_pattern: '(?!.*(реб[её]н|бала|child|исполн|орындаушы|специал|маман|член)).*(\bф\.? ?и\.? ?о\b|аты.жөні|\bт\.? ?а\.? ?ә\b)'}
  surname: {fills_down: true}
  given-name: {fills_down: true}
  patronymic: {fills_down: true}
  rural-district: {also: [С/о, А/о], hint: &as-settlement {kk: Тізімнен таңдаңыз, ru: Выберите из списка, en: Choose from the list}}
  settlement: {hint: *as-settlement, also: [Нас. пункт]}
  address: {heading_pattern: '(?!.*(банк|bank|электрон|эл[. ]|mail)).*(адрес|мекен.?жай)'}
  account: {fills_down: true, reads: destination, also: [Шот, Шоты, № счёта, Account], heading_pattern: '.*(\biban\b|\bиик\b|\bжск\b|\bсч[её]т\b|\bесеп ?шот)',
            hint: {kk: "KZ және 18 таңба немесе «қолма-қол»", ru: "KZ и ещё 18 знаков или «наличными»", en: "KZ and 18 characters more, or “cash”"}}
  phone: {fills_down: true, reads: phone, heading_pattern: '.*(телефон|\bтел\b|phone)',
          hint: &optional {kk: Толтырмауға болады, ru: Можно не заполнять, en: May be left empty}}
  position: {}

columns:
  - {code: kind, reads: words, fills_down: true, heading: {kk: Жол түрі, ru: Вид строки, en: Kind of row},
     also: [Тип строки, Вид записи, Тип записи, Жазба түрі], hint: *optional}
  - {code: service, reads: words, fills_down: true, heading: {kk: Қызмет, ru: Услуга, en: Service},
     also: [Вид услуги, Наименование услуги, Госуслуга, Қызмет түрі, Қызметтің атауы, Procedure],
     hint: {kk: "Тізімнен таңдаңыз; қызмет біреу болса, толтырмауға болады", ru: "Выберите из списка; если услуга одна, можно не заполнять", en: "Choose from the list. May be left empty if there is only one"}}
  - {code: paid-through, reads: cell, fills_down: true, heading: {kk: Төленген соңғы ай, ru: Выплачено по месяц, en: Paid through},
     also: [Выплачено по, Оплачено по, Last month paid],
     heading_pattern: '(?!.*(сумма|сома|тенге|теңге|дата|\bне )).*((выплач|оплач|перечисл)\w* (по|до)\b|по какой месяц|последн\w+ (выплач|оплач)\w+ месяц|месяц последней (выплаты|оплаты)|дейін төлен|төленген (соңғы )?ай|paid (through|until|up to))',
     hint: {kk: "Төленген соңғы ай, мысалы 11.2026. Ештеңе төленбесе, «жоқ» деп жазыңыз", ru: "Последний выплаченный месяц, например 11.2026. Если выплат не было, напишите «нет»", en: "The last month that was paid, such as 11.2026. Write “none” if nothing was paid"}}
  - {code: paid-on, reads: day, fills_down: true, heading: {kk: Төленген күні, ru: Дата выплаты, en: Date of payment}, also: [Paid on],
     heading_pattern: '(?!.*(начал|оконч|конец|прекращ)).*(дата (последней )?(выплат|оплат|плат[её]ж|перечисл|расход|выдач|оказан)|(төлем|төлеу|төленген|шығыс|аударылған) күні|(выплачен|оплачен|перечислен|төлен|аударыл)\w*\W+(дата|күні)\W*$)',
     hint: {kk: "Ақша төленген күн; шығыс үшін міндетті", ru: "День, когда деньги выплачены; для расхода обязателен", en: "The day on which the money was paid. A spending needs it"}}
  - {code: received-on, reads: day, fills_down: true, heading: {kk: Өтініш түскен күн, ru: Дата заявления, en: Date of receipt},
     also: [Поступило, Принято, Received, Received on],
     heading_pattern: '.*(дата (\w+ )?(заявлен|обращен|поступлен|регистрац|при[её]м|подач)|(өтініш\w*( \w+)?|түскен|тіркелген|жүгінген) күн|date of application|application date)',
     hint: {kk: "Мысалы, 05.12.2026; қаралып жатқан іс үшін міндетті", ru: "Например, 05.12.2026; для дела в работе обязательна", en: "Such as 05.12.2026. A running case needs it"}}
  - {code: decided-on, reads: day, fills_down: true, heading: {kk: Шешім немесе шарт күні, ru: Дата решения или договора, en: Date of decision or contract},
     also: [Решение, Шешім, Decision, Договор, Шарт, Decided on],
     heading_pattern: '(?=.*(дата|күні|date))(?!.*(оконч|аяқтал)).*(решени|назначени|договор|протокол|приказ|шешім|тағайында|шарт|хаттама|decision|contract)',
     hint: {kk: "Міндетті; мысалы, 20.03.2026", ru: "Обязательна; например, 20.03.2026", en: "Required, such as 20.03.2026"}}
  - {code: decision-number, reads: words, fills_down: true, heading: {kk: Шешім немесе шарт нөмірі, ru: Номер решения или договора, en: Number of decision or contract},
     heading_pattern: '(?=.*(№|номер|нөмір|number|\bno\b)).*(решени|договор|протокол|приказ|шешім|шарт|хаттама|decision|contract)', hint: *optional}
  - {code: old-number, reads: words, heading: {kk: Істің бұрынғы нөмірі, ru: Прежний номер дела, en: Old number},
     also: [Старый номер, Прежний номер, Дело],
     heading_pattern: '(?=.*(№|номер|нөмір|number|\bno\b)).*(\bдел[ао]\b|заявлени|обращени|\bрег|\bвх|\bіс(тің)?\b|өтініш|тіркеу|кіріс|case|application)',
     hint: {kk: "Іс осы нөмір бойынша ізделеді; толтырмауға болады", ru: "По нему дело можно будет найти; можно не заполнять", en: "The search will find the case by it. May be left empty"}}
  - {code: reached-on, reads: day, heading: {kk: Қадам басталған күн, ru: Дата начала шага, en: At this step since},
     also: [Дата этапа, Дата статуса, На этапе с], hint: {kk: "Қадамның мерзімі осы күннен саналады; толтырмауға болады", ru: "С этого дня идёт срок шага; можно не заполнять", en: "The step's time limit runs from it. May be left empty"}}
  - {code: step, reads: words, fills_down: true, heading: {kk: Келесі қадам, ru: Следующий шаг, en: Next step},
     heading_pattern: '(?!.*(дата|күні|date|социальн|әлеуметтік|семейн)).*(\bшаг|этап|стади|статус|состояние|қадам|кезеңі|саты|мәртебе|\bstep|stage|status)',
     hint: {kk: "Енді орындалуға тиіс қадам; тізімнен таңдаңыз", ru: "Шаг, который предстоит выполнить; выберите из списка", en: "The step that is to be done next. Choose from the list"}}
  - {code: first-month, reads: month, fills_down: true, heading: {kk: Бірінші ай, ru: Первый месяц, en: First month}, also: [С, From],
     heading_pattern: '(?!.*\bпо\b).*(начал[оа] (выплат|период)|месяц начала|дата начала|с (какого )?месяца|(назначен\w*|период\w*|срок\w*|выплат\w*) с$|бастап|басталуы|start)',
     hint: {kk: "Мысалы, 03.2026. Бос болса, өтініш не шешім айы алынады", ru: "Например, 03.2026. Если пусто, берётся месяц заявления или решения", en: "Such as 03.2026. If empty, the month of receipt or of the decision"}}
  - {code: last-month, reads: month, fills_down: true, heading: {kk: Соңғы ай, ru: Последний месяц, en: Last month}, also: [По, To, До, Назначено до, Срок действия],
     heading_pattern: '(?!.*\bс\b).*(окончани|конец (выплат|период)|по месяц|(назначен\w*|период\w*|срок\w*|выплат\w*) по$|аяқталуы|\bend\b)',
     hint: {kk: "Мысалы, 12.2026. Бос болса, акт бойынша алынады", ru: "Например, 12.2026. Если пусто, берётся по акту", en: "Such as 12.2026. If empty, the act decides"}}
  - {code: period, reads: period, fills_down: true, heading: {kk: Төлем кезеңі, ru: Период выплаты, en: Period},
     also: [Период, Период назначения, Срок назначения, Срок выплаты,
            Тағайындалған мерзімі, Тағайындау мерзімі, Тағайындалған кезеңі, Тағайындау кезеңі, Төлем мерзімі], hint: *optional}
  - {code: paid, reads: amount, heading: {kk: Төленген сома, ru: Выплаченная сумма, en: Sum paid},
     heading_pattern: '(?!.*(остат|қалды|\bне |прописью)).*(выплачен|оплачен|перечислен[он]|освоено|израсходовано|төленді|төленген|аударылды|\bpaid)',
     hint: {kk: "Шарт бойынша осы күнге дейін төленгені; ештеңе төленбесе, 0", ru: "Сколько уже выплачено по договору; если ничего, 0", en: "What has been paid under the contract so far, or 0"}}
  - {code: further-paid, reads: amount, heading: {kk: Төленген сомаға қосылатын төлем, ru: Ещё одна выплаченная часть, en: A further part that was paid}, hint: *optional}
  - {code: unpaid-rest, reads: amount, heading: {kk: Шарт бойынша әлі төленбегені, ru: Ещё не выплачено по договору, en: Still unpaid under the contract}, hint: *optional}
  - {code: sum, reads: amount, heading: {kk: Сомасы, ru: Сумма, en: Sum}, also: [Сома, Amount],
     heading_pattern: '(?!.*(мрп|аек|mci|пропис|жазбаша|доход|табыс|income|остат|қалды|долг|всего|итого|общая|за год|годов|за период|барлығы|жалпы|жылдық|total))(.*\b(сумма|сома|сомасы|sum|amount|размер|мөлшері|в месяц|ежемесячно|айына)\b)',
     hint: {kk: "Теңгемен: бір төлемнің, шарттың не шығыстың сомасы; істе — сұралған сома", ru: "В тенге: сумма одной выплаты, договора или расхода; в деле — запрошенная сумма", en: "In tenge: one payment, the contract or the spending. In a case, the requested sum"}}
  - {code: benefit, reads: words, fills_down: true, heading: {kk: Көмек түрі, ru: Вид помощи, en: Benefit},
     also: [Вид выплаты, Вид пособия, Вид социальной помощи, Помощь, Пособие, Төлем түрі, Көмектің түрі, Әлеуметтік көмек түрі],
     heading_pattern: '.*((вид|наименование) (\S+ )?(\w*помощи|выплаты|пособия)|категория|санат|kind of (help|benefit))', hint: *as-settlement}
  - {code: date, reads: day, fills_down: true, heading: {kk: Күні, ru: Дата, en: Date}, hint: *optional}
  - {code: title, reads: words, heading: {kk: Жоба немесе өтініш тақырыбы, ru: Проект или тема заявления, en: Project or subject},
     also: [Проект, Название проекта, Наименование проекта, Жоба, Жобаның атауы, Project], hint: *optional}
  - {code: household, reads: household, heading: {kk: Отбасы мүшелері, ru: Члены семьи, en: Household},
     hint: {kk: "Әрқайсысының аты-жөні мен ЖСН-і, нүктелі үтір арқылы; толтырмауға болады", ru: "ФИО и ИИН каждого, через точку с запятой; можно не заполнять", en: "Each member's name and IIN, separated by semicolons. May be left empty"}}
  - {code: language, reads: language, fills_down: true, heading: {kk: Хат тілі, ru: Язык писем, en: Language}, also: [Язык, Тіл, Тілі],
     hint: {kk: "Қазақша немесе орысша. Бос болса, қазақша", ru: "Казахский или русский. Если пусто, казахский", en: "Kazakh, Russian or English. If empty, Kazakh"}}
  - {code: reference, reads: words, heading: {kk: Төлем құжаты, ru: Платёжный документ, en: Payment document},
     also: [Документ, Құжат, Reference],
     heading_pattern: '.*(поручени|плат[её]жк|(№|номер) документа|ведомост|тапсырма)',
     hint: {kk: "Күні мен сомасы бірдей шығыстарды ажыратады; адамның атын жазбаңыз", ru: "Различает расходы с одной датой и суммой; не пишите имён", en: "Tells apart spendings with the same day and sum. Name no person"}}

# The kinds of row. `title` names the template's sheet, and `columns` are that sheet's.
kinds:
  case:
    title: {kk: Қаралып жатқан істер, ru: Дела в работе, en: Running cases}
    also: [дело, заявление, в работе, на рассмотрении, іс, өтініш, қаралуда, application]
    columns: [iin, name, service, old-number, received-on, step, reached-on, settlement, sum, title, account, address, phone, language, household]
  benefit:
    title: {kk: Тағайындалған көмек, ru: Назначенная помощь, en: Running benefits}
    also: [назначено, ежемесячная, ежемесячная помощь, ежемесячно, пособие, тағайындалды, ай сайынғы, monthly]
    columns: [iin, name, service, benefit, old-number, decided-on, decision-number, sum, first-month, last-month, paid-through, account, settlement, address, phone, language, household]
  help:
    title: {kk: Көрсетілген көмек, ru: Оказанная помощь, en: Help already given}
    also: [оказана, выплачено, выплаченная помощь, көрсетілді, төленді, given]
    columns: [iin, name, service, benefit, old-number, decided-on, decision-number, sum, paid-on, settlement, address, phone, language, household]
  contract:
    title: {kk: Шарттар, ru: Договоры, en: Contracts}
    also: [договор, грант, шарт]
    columns: [iin, name, service, old-number, title, decided-on, decision-number, sum, paid, paid-on, account, address, phone, language]
  spending:
    title: {kk: Өзге шығыстар, ru: Прочие расходы, en: Other spending}
    also: [расход, расходы, шығыс, шығыстар]
    columns: [paid-on, sum, service, benefit, reference]

# The months' names and their abbreviations, from January.
months:
  - 'янв(ар\w*)?|[қк]а[ңн](т|тар\w*)?|jan(uary)?'
  - 'фев(р|рал\w*)?|а[қк]п(ан\w*)?|feb(ruary)?'
  - 'мар(т[ае]?)?|нау(рыз\w*)?|mar(ch)?'
  - 'апр(ел\w*)?|с[әа]у([іи]р\w*)?|apr(il)?'
  - 'ма[йяе]|мам(ыр\w*)?|may'
  - 'июн[ьяе]?|мау(сым\w*)?|june?'
  - 'июл[ьяе]?|ш[іи]л(де\w*)?|july?'
  - 'авг(уст\w*)?|там(ыз\w*)?|aug(ust)?'
  - 'сен(т|тябр\w*)?|[қк]ыр(к[үу]йек\w*)?|sep(t|tember)?'
  - 'окт(ябр\w*)?|[қк]аз(ан\w*)?|oct(ober)?'
  - 'ноя(б|бр\w*)?|[қк]ар(аша\w*)?|nov(ember)?'
  - 'дек(абр\w*)?|жел(то[қк]сан\w*)?|dec(ember)?'

# The numbers of quarters, from the first.
ordinals:
  - '1|i|перв\w+|б[іи]р[іи]нш[іи]|first'
  - '2|ii|втор\w+|ек[іи]нш[іи]|second'
  - '3|iii|трет\w+|[үу]ш[іи]нш[іи]|third'
  - '4|iv|четв[её]рт\w+|т[өо]рт[іи]нш[іи]|fourth'

# Words that people add to a title, or leave out.
filler_words: [на, в, по, для, о, об, и, или, с, п, а, помощь, помощи, социальная, көмек, мен, және, help, for, a, the, of,
               село, аул, посёлок, пос, сельский, округ, ауыл, ауылы, ауылдық, округі, кент, кенті, village]
