commands:
  reverse-takeover:
    section: mistake
    routine: true
    title: {kk: "Істі көшіруді болдырмау", ru: "Отменить перенос дела", en: "Reverse the takeover of the case"}
    effect:
      kk: Іс кабинеттен, журналдан және есептерден алынады, оның сомалары бюджеттен шығарылады. Содан кейін түзетілген жолды қайта жүктеуге болады. Көмекті не шартты болдырмау екінші қызметкер растағаннан кейін ғана орындалады.
      ru: Дело исчезнет из кабинета, журнала и отчётов, а его суммы — из бюджета. Затем исправленную строку можно загрузить заново. Помощь или договор отменяются только после подтверждения второго сотрудника.
      en: The case leaves the cabinet, the register and the reports, and its sums leave the budget. You can then import the corrected row. A benefit or a contract is reversed only after a second official's approval.
    done: {kk: "Көшіруді болдырмау туралы сұрау жазылды", ru: "Запрос на отмену переноса записан", en: "The request to reverse is recorded"}
    fields:
      reason: {title: {kk: "Жолда не қате", ru: "Что в строке неверно", en: "What is wrong in the row"}}

problems:
  import-has-wrong-rows:
    title: {kk: "Жолдарда қателер бар", ru: "В строках есть ошибки", en: "The rows have problems"}
    detail: {kk: "Қателер саны: {problems}. Ештеңе көшірілген жоқ.", ru: "Ошибок: {problems}. Ничего не перенесено.", en: "Problems: {problems}. Nothing was imported."}
    fix: {kk: "Кестені тексеріп, көрсетілген жолдарды түзетіңіз.", ru: "Проверьте таблицу и исправьте указанные строки.", en: "Check the table and correct the listed rows."}
  import-has-open-questions:
    title: {kk: "Кесте бойынша жауапсыз сұрақтар бар", ru: "По таблице остались вопросы", en: "The table has open questions"}
    detail: {kk: "Сұрақтар саны: {questions}. Ештеңе көшірілген жоқ.", ru: "Вопросов: {questions}. Ничего не перенесено.", en: "Open questions: {questions}. Nothing was imported."}
    fix: {kk: "Кестені тексеріп, әр сұраққа жауап беріңіз және әр болжамды растаңыз.", ru: "Проверьте таблицу, ответьте на каждый вопрос и подтвердите каждое предположение.", en: "Check the table, answer every question and confirm every guess."}
  nothing-new-to-import:
    title: {kk: "Барлық жол бұрын көшірілген", ru: "Все строки уже перенесены", en: "Every row was imported earlier"}
    fix: {kk: "Ештеңе істеудің қажеті жоқ.", ru: "Ничего делать не нужно.", en: "There is nothing to do."}
  import-not-awaiting-approval:
    title: {kk: "Бұл көшіру растауды күтіп тұрған жоқ", ru: "Этот перенос не ждёт подтверждения", en: "This import does not await approval"}
    fix: {kk: "Оның күйін көру үшін бетті жаңартыңыз.", ru: "Обновите страницу, чтобы увидеть его состояние.", en: "Reload the page to see its state."}
  import-needs-another-official:
    title: {kk: "Көшіруді басқа қызметкер растауы керек", ru: "Перенос должен подтвердить другой сотрудник", en: "Another official must approve the import"}
    detail: {kk: "Сіз оны өзіңіз бастадыңыз немесе оның жолдарында аталғансыз.", ru: "Вы сами его начали или названы в его строках.", en: "You started it yourself, or its rows name you."}
    fix: {kk: "Басқа басшыға немесе орындаушыға жүгініңіз.", ru: "Обратитесь к другому руководителю или исполнителю.", en: "Ask another head or executor."}
  reversal-already-proposed:
    title: {kk: "Болдырмау екінші қызметкерді күтіп тұр", ru: "Отмена уже ждёт второго сотрудника", en: "The reversal already awaits a second official"}
    fix: {kk: "Басқа басшы немесе орындаушы оны «Кестелерден көшіру» бетінде растайды.", ru: "Другой руководитель или исполнитель подтверждает её на странице «Перенос из таблиц».", en: "Another head or an executor approves it on the page “Import from tables”."}
  reversal-not-awaiting-approval:
    title: {kk: "Бұл жолды болдырмау растауды күтіп тұрған жоқ", ru: "Отмена этой строки не ждёт подтверждения", en: "No reversal of this row awaits approval"}
    fix: {kk: "Оның күйін көру үшін бетті жаңартыңыз.", ru: "Обновите страницу, чтобы увидеть её состояние.", en: "Reload the page to see its state."}
  reversal-needs-another-official:
    title: {kk: "Болдырмауды басқа қызметкер растауы керек", ru: "Отмену должен подтвердить другой сотрудник", en: "Another official must approve the reversal"}
    fix: {kk: "Басқа басшыға немесе орындаушыға жүгініңіз.", ru: "Обратитесь к другому руководителю или исполнителю.", en: "Ask another head or executor."}
  case-was-not-taken-over:
    title: {kk: "Бұл іс кестеден көшірілмеген", ru: "Это дело не перенесено из таблицы", en: "This case was not taken over from a table"}
    fix: {kk: "Қатені іс бетінде түзетіңіз.", ru: "Исправьте ошибку на странице дела.", en: "Correct the mistake on the case's page."}
  takeover-already-acted-on:
    title: {kk: "Көшіруді енді болдырмауға болмайды", ru: "Отменить перенос уже нельзя", en: "It is too late to reverse the takeover"}
    detail: {kk: "Іс бойынша әрекет жасалған: {at}.", ru: "По делу уже выполнено действие: {at}.", en: "Somebody has acted on the case: {at}."}
    fix: {kk: "Деректерді іс бетінде түзетіңіз немесе төлемді тоқтатыңыз.", ru: "Исправьте данные на странице дела или прекратите выплату.", en: "Correct the details on the case's page, or stop the payments."}
  procedure-cannot-take-row:
    title: {kk: "Жол бұл қызметке сәйкес келмейді", ru: "Строка не подходит к этой услуге", en: "The row does not fit this service"}
    detail: {kk: "Мекемеде мұндай қызмет жоқ немесе онда мұндай істер, төлемдер не шарттар болмайды.", ru: "У учреждения нет такой услуги, или в ней не бывает таких дел, выплат или договоров.", en: "The provider has no such service, or the service has no such cases, payments or contracts."}
    fix: {kk: "Басқа қызметті немесе жолдың басқа түрін таңдаңыз.", ru: "Выберите другую услугу или другой вид строки.", en: "Choose another service or another kind of row."}
  step-cannot-be-taken-over:
    title: {kk: "Істі бұл қадамнан жалғастыруға болмайды", ru: "С этого шага дело продолжить нельзя", en: "A case cannot go on at this step"}
    detail: {kk: "Мүмкін қадамдар: {steps}.", ru: "Возможные шаги: {steps}.", en: "The possible steps are: {steps}."}
    fix: {kk: "Алдыңғы қадамды көрсетіңіз немесе істі қағазда аяқтап, тағайындалған көмек не шарт ретінде көшіріңіз.", ru: "Укажите более ранний шаг или завершите дело на бумаге и перенесите его как назначенную помощь или договор.", en: "Name an earlier step, or finish the case on paper and import it as a benefit or a contract."}
  calculated-benefit-cannot-be-taken-over:
    title: {kk: "Бұл көмек әр нысан үшін бір рет төленеді, ал жолда олар аталмаған", ru: "Эта помощь выплачивается один раз за каждый объект, а в строке они не названы", en: "This benefit is paid once for each item, and a row does not name the items"}
    fix: {kk: "Оны бұрынғы тәртіппен төлеп бітіріңіз, ал келесі өтінішті осында тіркеңіз.", ru: "Выплатите её до конца прежним порядком, а следующее заявление зарегистрируйте здесь.", en: "Finish paying it the old way, and register the next application here."}
  benefit-cannot-be-taken-over:
    title: {kk: "Бұл қызметте мұндай ақшалай көмек жоқ", ru: "В этой услуге нет такой денежной помощи", en: "The service has no such benefit in money"}
    fix: {kk: "Актідегі көмек түрін таңдаңыз.", ru: "Выберите вид помощи из акта.", en: "Choose one of the act's benefits."}
  recurring-benefit-needs-months:
    title: {kk: "Бұл көмек бірнеше рет төленеді", ru: "Эта помощь выплачивается не один раз", en: "This benefit is paid repeatedly"}
    fix: {kk: "Оны тағайындалған көмек ретінде көшіріп, қай айға дейін төленгенін көрсетіңіз.", ru: "Перенесите её как назначенную помощь и укажите, по какой месяц она выплачена.", en: "Import it as a running benefit, with the last month that was paid."}
  row-day-in-future:
    title: {kk: "Бұл күн әлі келген жоқ", ru: "Этот день ещё не наступил", en: "This day has not come yet"}
    fix: {kk: "Күн мен жылды тексеріңіз.", ru: "Проверьте дату и год.", en: "Check the date and its year."}
  row-day-too-early:
    title: {kk: "Жолдағы күндердің реті бұзылған", ru: "Даты в строке идут не по порядку", en: "The row's dates are out of order"}
    detail: {kk: "Ең ерте мүмкін күн: {earliest}.", ru: "Здесь возможна дата {earliest} или более поздняя.", en: "The earliest possible day is {earliest}."}
    fix: {kk: "Жолдағы күндерді тексеріңіз.", ru: "Проверьте даты в строке.", en: "Check the row's dates."}
  row-month-too-late:
    title: &ends-earlier {kk: "Көмек бұл айға дейін аяқталады", ru: "Помощь заканчивается раньше этого месяца", en: "The benefit ends before this month"}
    detail: {kk: "Соңғы мүмкін ай: {last}.", ru: "Последний возможный месяц: {last}.", en: "The last possible month is {last}."}
    fix: &check-months {kk: "Айларды және шешім күнін тексеріңіз. Мерзімді қысқартсаңыз, кейінгі айлар жаңа шешімсіз төленбейді.", ru: "Проверьте месяцы и дату решения. Если сократить срок, более поздние месяцы не будут выплачены без нового решения.", en: "Check the months and the day of the decision. If you shorten the period, the later months are not paid without a new decision."}
  row-period-too-long:
    title: *ends-earlier
    detail: {kk: "Соңғы мүмкін ай: {last}. Одан кейінгі айларға {sum:money} теңге келеді.", ru: "Последний возможный месяц: {last}. На более поздние месяцы приходится {sum:money} тенге.", en: "The last possible month is {last}. The later months come to {sum:money} tenge."}
    fix: *check-months
  row-needs-amount:
    title: {kk: "Сұралған сома көрсетілмеген", ru: "Не указана запрошенная сумма", en: "The requested sum is missing"}
    fix: {kk: "Өтініштегі соманы енгізіңіз.", ru: "Впишите сумму из заявления.", en: "Enter the sum from the application."}
  row-paid-above-sum:
    title: {kk: "Төленгені шарт не көмек сомасынан көп", ru: "Выплачено больше суммы договора или помощи", en: "More was paid than the sum of the contract or the help"}
    fix: {kk: "Екі соманы да тексеріңіз.", ru: "Проверьте обе суммы.", en: "Check both sums."}
  row-is-own-claim:
    title: {kk: "Бұл жолда сіз өзіңіз аталғансыз", ru: "В этой строке названы вы сами", en: "This row names you"}
    fix: {kk: "Жолды алып тастаңыз. Оны басқа басшы көшіре алады.", ru: "Уберите строку. Её может перенести другой руководитель.", en: "Remove the row. Another head can import it."}
  row-repeats-row:
    title: {kk: "Жол қайталанады", ru: "Строка повторяется", en: "The row repeats another"}
    detail: {kk: "{row}-жолда дәл осы нөмір, іс, көмек немесе шығыс бар.", ru: "В строке {row} тот же номер, то же дело, та же помощь или тот же расход.", en: "Row {row} has the same number, case, benefit or spending."}
    fix: {kk: "Жолды түзетіңіз, ал қайталанса, көшірмеңіз. Ақша екеуі бойынша да төленсе, мысалы екі балаға, оның төленген сомасын шығыс ретінде көшіріңіз.", ru: "Исправьте строку, а повтор не переносите. Если платили по обеим, например на двоих детей, перенесите выплаченное по ней как расход.", en: "Correct the row, or leave a duplicate out. If both were paid, as for two children, import what this one paid as a spending."}
  row-differs-from-imported:
    title: {kk: "Бұл жол бұрын басқа деректермен көшірілген", ru: "Эта строка уже перенесена с другими данными", en: "This row was imported with other values"}
    detail: {kk: "Ол {number} ісіне айналды.", ru: "Она стала делом {number}.", en: "It became case {number}."}
    fix: {kk: "Бұрынғы деректер қате болса, алдымен сол істі көшіруді болдырмаңыз. Жолды алып тастасаңыз, істе бұрынғы сомалар қалады: содан бері төленгені есепке алынбайды.", ru: "Если прежние данные неверны, сначала отмените перенос того дела. Если убрать строку, в деле останутся прежние суммы: выплаченное с тех пор учтено не будет.", en: "If the earlier values are wrong, first reverse that case's takeover. Without the row, the case keeps its earlier sums, and what was paid since is not counted."}
  row-repeats-case:
    title: {kk: "Бұл адамда мұндай іс бар", ru: "У этого человека уже есть такое дело", en: "This person already has such a case"}
    detail: {kk: "{number} ісінде дәл осы өтініш немесе сол кезеңге дәл осы көмек бар.", ru: "В деле {number} то же заявление или та же помощь за тот же период.", en: "Case {number} has the same application, or the same benefit for the same period."}
    fix: {kk: "Жолды алып тастаңыз немесе оның күндерін тексеріңіз.", ru: "Уберите строку или проверьте её даты.", en: "Remove the row, or check its dates."}
  row-sum-differs-from-act:
    title: {kk: "Сома актіге сәйкес келмейді", ru: "Сумма расходится с актом", en: "The sum differs from the act"}
    detail: {kk: "Акт бойынша бір төлем немесе шарт ең көбі {sum:money} теңге.", ru: "По акту одна выплата или договор — не больше {sum:money} тенге.", en: "Under the act, one payment or contract is at most {sum:money} tenge."}
    fix: {kk: "Соманы шешіммен салыстырыңыз. Жолдағы сома көшіріледі.", ru: "Сверьте сумму с решением. Перенесена будет сумма из строки.", en: "Compare the sum with the decision. The row's sum will be imported."}
  row-sum-far-above-act:
    title: {kk: "Сома актідегіден кемінде он есе көп", ru: "Сумма не меньше чем в десять раз выше, чем по акту", en: "The sum is at least ten times the act's"}
    detail: {kk: "Акт бойынша бір төлем немесе шарт ең көбі {sum:money} теңге.", ru: "По акту одна выплата или договор — не больше {sum:money} тенге.", en: "Under the act, one payment or contract is at most {sum:money} tenge."}
    fix: {kk: "Үтірді және көмек түрін тексеріңіз.", ru: "Проверьте запятую и вид помощи.", en: "Check the decimal comma and the benefit."}
  sum-may-be-total:
    title: {kk: "Бұл бірнеше айдың сомасы сияқты", ru: "Похоже, это сумма за несколько месяцев", en: "This looks like the sum of several months"}
    detail: {kk: "Акт бойынша бір төлем — {sum:money} теңге.", ru: "По акту одна выплата — {sum:money} тенге.", en: "Under the act, one payment is {sum:money} tenge."}
    fix: {kk: "Бір төлемнің сомасын жазыңыз.", ru: "Укажите сумму одной выплаты.", en: "State the sum of one payment."}
  sum-is-of-one-payment:
    title: {kk: "Сома әр төлемнің сомасы ретінде оқылады", ru: "Сумма читается как сумма каждой выплаты", en: "The sum is read as that of each payment"}
    detail: {kk: "Акт оны формула бойынша есептейді, сондықтан ол актімен салыстырылмады.", ru: "Акт рассчитывает её по формуле, поэтому с актом она не сверена.", en: "The act calculates it by a formula, so it was not compared with the act."}
    fix: {kk: "Бұл бүкіл кезеңнің сомасы болса, бір төлемнің сомасын жазыңыз.", ru: "Если это сумма за весь период, укажите сумму одной выплаты.", en: "If it is the sum of the whole period, state the sum of one payment."}
  row-sum-unusual:
    title: {kk: "Сома әдеттен тыс", ru: "Необычная сумма", en: "The sum is unusual"}
    detail: {kk: "Ол {least:money} теңгеден аз немесе {most:money} теңгеден көп.", ru: "Она меньше {least:money} или больше {most:money} тенге.", en: "It is below {least:money} or above {most:money} tenge."}
    fix: {kk: "Үтірді және соманың мыңмен не АЕК-пен жазылмағанын тексеріңіз. Жолдағы сома көшіріледі.", ru: "Проверьте запятую и не указана ли сумма в тысячах или МРП. Перенесена будет сумма из строки.", en: "Check the decimal comma, and that the sum is not in thousands or MCI. The row's sum will be imported."}
  spending-may-be-imported:
    title: {kk: "Күні мен сомасы осындай шығыс бұрын көшірілген", ru: "Расход с такой датой и суммой уже перенесён", en: "A spending with this day and sum was imported earlier"}
    detail: {kk: "Оның төлем құжаты немесе көмек түрі басқа болған.", ru: "У него был другой платёжный документ или вид помощи.", en: "It had another payment document or benefit."}
    fix: {kk: "Бұл сол шығыс болса, жолды алып тастаңыз. Басқа болса, одан жоғары бұрынғы жолды өзгертпей қосыңыз: ол екінші рет есептелмейді.", ru: "Если это тот же расход, уберите строку. Если другой, добавьте выше неё прежнюю строку без изменений: второй раз она не учитывается.", en: "If it is the same one, remove the row. If not, add the earlier row above it, unchanged. That row is not counted again."}
  contract-may-be-repeated:
    title: {kk: "Бұл шарт қайталануы мүмкін", ru: "Возможно, этот договор повторяется", en: "This contract may be a repetition"}
    detail: {kk: "Өтініш берушінің осы қызмет бойынша кестеде не жүйеде басқа шарты бар, ал нөмірі оларды ажыратпайды.", ru: "У заявителя по этой услуге уже есть договор в таблице или в системе, и номер их не различает.", en: "The applicant has another contract of this service, in the table or stored, and no number tells them apart."}
    fix: {kk: "Бұл сол шарт болса, жолды алып тастаңыз немесе алдымен бұрынғы көшіруді болдырмаңыз. Әйтпесе әр шарттың нөмірін көрсетіңіз.", ru: "Если это тот же договор, уберите строку или сначала отмените прежний перенос. Иначе укажите номер каждого договора.", en: "If it is the same one, remove the row or first reverse the earlier one. Otherwise give each contract its number."}
  row-has-arrears:
    title: {kk: "Өткен айлар төленбеген", ru: "Не выплачены прошлые месяцы", en: "Past months are unpaid"}
    detail: {kk: "Бірден төленетін өткен төлемдер саны: {months}.", ru: "Прошлых выплат, которые уйдут сразу: {months}.", en: "Past payments that will be due at once: {months}."}
    fix: {kk: "Күндерді және төленген соңғы айды тексеріңіз.", ru: "Проверьте даты и последний выплаченный месяц.", en: "Check the dates and the last paid month."}
  row-resembles-another:
    title: {kk: "Осы қызмет бойынша басқа өтініш немесе шарт бар", ru: "По этой услуге уже есть другое заявление или договор", en: "The applicant has another application or contract of this service"}
    fix: {kk: "Бұл күні түзетілген сол іс болса, бұрынғы жолды алып тастаңыз немесе оның көшірілуін болдырмаңыз. Оның төленген және төленетін сомалары есептен шығады.", ru: "Если это то же дело с исправленной датой, уберите прежнюю строку или отмените её перенос. Её выплаченная сумма и остаток уйдут из учёта.", en: "If it is the same one with a corrected date, remove or reverse the earlier row. What it states as paid and due then leaves the books."}
  spending-names-person:
    title: {kk: "Шығыс жолында ЖСН бар", ru: "В строке расхода указан ИИН", en: "A spending's row holds an IIN"}
    fix: {kk: "Адамға берілген көмекті ЖСН және аты-жөні бағандарымен көшіріңіз немесе ЖСН-ді алып тастаңыз.", ru: "Помощь человеку переносите со столбцами ИИН и ФИО или уберите ИИН.", en: "Import help to a person with columns for the IIN and the name, or remove the IIN."}
  row-has-no-account:
    title: {kk: "Банк шоты көрсетілмеген", ru: "Не указан банковский счёт", en: "The bank account is missing"}
    fix: {kk: "Шотты қазір немесе кейін енгізіңіз. Оған дейін ақша жіберілмейді.", ru: "Впишите счёт сейчас или позже. До этого деньги не отправляются.", en: "Enter the account now or later. No money is sent until then."}
  row-names-official:
    title: {kk: "Бұл адам — қызметкер", ru: "Этот человек — сотрудник", en: "This person is an official"}
    fix: {kk: "Жолды шешіммен салыстырыңыз. Мұндай жолдардың саны төлемдерді бақылау бетінде көрсетіледі.", ru: "Сверьте строку с решением. Число таких строк видно на странице «Контроль выплат».", en: "Compare the row with the decision. The review of payments counts such rows."}
  row-name-differs:
    title: {kk: "Бұл ЖСН немесе БСН басқа атпен белгілі", ru: "Этот ИИН или БИН известен под другим именем", en: "This IIN or BIN is known under another name"}
    fix: {kk: "Нөмірді құжатпен салыстырыңыз.", ru: "Сверьте номер с документом.", en: "Compare the number with the person's document."}
  row-needs-last-month:
    title: {kk: "Соңғы ай көрсетілмеген", ru: "Не указан последний месяц", en: "The last month is missing"}
    fix: {kk: "Оны шешімнен алып жазыңыз: акт бойынша анықтау мүмкін емес.", ru: "Впишите его из решения: по акту его определить нельзя.", en: "Enter it from the decision. The act alone does not give it."}
  row-resembles-spending:
    title: {kk: "Ұқсас жол бойынша төленгені шығыс ретінде көшірілген", ru: "Выплаченное по похожей строке уже перенесено как расход", en: "What a similar row has paid was imported as a spending"}
    fix: {kk: "Бұл түзетілген сол жол болса, алдымен сол шығыстың күшін жойыңыз. Басқа жол болса, оның жанынан жауапты таңдаңыз.", ru: "Если это та же строка с исправлением, сначала отмените тот расход. Если другая, выберите ответ рядом с ней.", en: "If it is that row, corrected, reverse the spending first. If it is another, choose an answer beside it."}
  household-unknown:
    title: {kk: "Отбасы құрамы әлі белгісіз", ru: "Состав семьи ещё неизвестен", en: "The family is not known yet"}
    fix: {kk: "Алдымен кеңсе отбасын іске енгізуі керек.", ru: "Сначала канцелярия должна внести семью в дело.", en: "A clerk must first enter the family in the case."}
  income-misses-members:
    title: {kk: "Табыс отбасы енгізілгенге дейін есептелген", ru: "Доход рассчитан до того, как внесли семью", en: "The income was calculated before the family was entered"}
    fix: {kk: "Алдымен табыс есебін түзету керек.", ru: "Сначала нужно исправить расчёт дохода.", en: "The income must be corrected first."}
  row-has-no-household:
    title: {kk: "Отбасы құрамы белгісіз", ru: "Состав семьи неизвестен", en: "The family is unknown"}
    fix: {kk: "«Отбасы мүшелері» бағанын қосыңыз немесе отбасын кейін істе енгізіңіз. Оған дейін ештеңе есептелмейді, ал қайталап тағайындау тек өтініш беруші бойынша тексеріледі.", ru: "Добавьте столбец «Члены семьи» или внесите семью позже в деле. До этого ничего не рассчитывается, а повторное назначение проверяется только по заявителю.", en: "Add the column “Household”, or enter the family in the case later. Until then nothing is calculated, and only the applicant is checked for a second grant."}
  row-imported-as-spending:
    title: {kk: "Осы жол бойынша төленгені шығыс ретінде көшірілген", ru: "Выплаченное по этой строке уже перенесено как расход", en: "What this row has paid was imported as a spending"}
    fix: {kk: "Жолды көшіру үшін алдымен сол шығыстың күшін жойыңыз. Жол көшірілмесе, шығыс есепте қалады, бірақ ештеңе төленбейді.", ru: "Чтобы перенести строку, сначала отмените тот расход. Если её не переносить, расход останется в учёте, но к выплате ничего не будет.", en: "To import the row, reverse that spending first. If you leave the row out, the spending stays and nothing is due."}
