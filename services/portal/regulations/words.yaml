# Texts of the catalogue and of a service's public page.
services-archive: {kk: "Тоқтатылған қызметтер мұрағаты", ru: "Архив отменённых услуг", en: "Archive of ended services"}
services-archive-lead:
  kk: Бұл қызметтердің қағидалары күшін жойған, өтініш қабылданбайды.
  ru: Правила этих услуг утратили силу, и заявления на них не принимают.
  en: The rules of these services are no longer in force, and applications are not accepted.
services-archive-empty: {kk: "Тоқтатылған қызмет жоқ.", ru: "Отменённых услуг нет.", en: "No service has ended."}
guide-starts: {kk: "Бұл қызмет әлі көрсетілмейді. Басталатын күні: {0}", ru: "Эту услугу начнут оказывать {0}", en: "This service starts on {0}"}
guide-ended:
  kk: Бұл қызмет енді көрсетілмейді, себебі оның қағидалары күшін жойған.
  ru: Эту услугу больше не оказывают, потому что её правила утратили силу.
  en: This service has ended, because its rules are no longer in force.
guide-no-application:
  kk: Өтініш берудің қажеті жоқ. Алушылардың тізімін ұйымдар ұсынады.
  ru: Заявление не нужно. Списки получателей подают организации.
  en: You do not need to apply. Organisations submit the lists of recipients.
guide-how-much: {kk: "Қанша", ru: "Сколько", en: "How much"}
guide-up-to: {kk: "{0} дейін", ru: "до {0}", en: "up to {0}"}
guide-depends: {kk: "себебіне қарай", ru: "зависит от причины", en: "depends on the reason"}
guide-by-decision: {kk: "Комиссия шешеді", ru: "Решит комиссия", en: "The commission decides"}
guide-up-to-asked: {kk: "сұраған сомаңыздан аспайды", ru: "не больше, чем вы попросите", en: "at most what you ask for"}
guide-until-result: {kk: "Қанша уақыт алады", ru: "Сколько ждать", en: "How long it takes"}
guide-until-decision: {kk: "Шешімге дейін", ru: "До решения", en: "Until the decision"}
guide-after-call: {kk: "қабылдау аяқталғаннан кейін", ru: "после окончания приёма", en: "after the call has closed"}
guide-longest: {kk: "ерекше жағдайда – {0}", ru: "в особых случаях – {0}", en: "{0} in special cases"}
guide-bring: {kk: "Не керек", ru: "Что нужно", en: "What you need"}
guide-documents: {kk: "{0} құжат", ru: "{0} документ|{0} документа|{0} документов", en: "{0} document|{0} documents"}
guide-others-if-any: {kk: "қалғандары – бар болса", ru: "остальные – если они есть", en: "and others if you have them"}
guide-who: {kk: "Кім ала алады", ru: "Кто может получить", en: "Who can get it"}
guide-applicant-citizen: {kk: "Азаматтар", ru: "Граждане", en: "Citizens"}
guide-applicant-entrepreneur: {kk: "Жеке кәсіпкерлер", ru: "Индивидуальные предприниматели", en: "Sole traders"}
guide-applicant-legal-entity: {kk: "Заңды тұлғалар", ru: "Юридические лица", en: "Legal entities"}
guide-income:
  kk: "Отбасының әр мүшесіне айына {0} немесе одан аз келсе, табыс төмен деп саналады."
  ru: "Доход считается низким, если на каждого члена семьи приходится не больше {0} в месяц."
  en: "An income counts as low if it is at most {0} a month for each member of the household."
guide-income-how:
  kk: "Табыс шегі – «{1}» көрсеткішінің {0} %-ы. Табыс {2} үшін есептеледі."
  ru: "Порог дохода – {0} % от показателя «{1}». Доход считают за {2}."
  en: "The income limit is {0} % of the figure “{1}”. Income is counted over {2}."
guide-months: {kk: "{0} ай", ru: "{0} месяц|{0} месяца|{0} месяцев", en: "{0} month|{0} months"}
guide-once-a-year:
  kk: Бір негіз бойынша көмек жылына бір рет қана беріледі.
  ru: По одной и той же причине помощь дают один раз в год.
  en: Help is given once a year for the same reason.
guide-how-much-in: {kk: "{0} жылы қанша төленеді", ru: "Сколько платят в {0} году", en: "What is paid in {0}"}
guide-how-much-given: {kk: "Қанша алуға болады", ru: "Сколько можно получить", en: "How much you can get"}
guide-benefit: {kk: "Кімге және не үшін", ru: "Кому и на что", en: "For whom and what"}
guide-mci: {kk: "{0} АЕК", ru: "{0} МРП", en: "{0} MCI"}
guide-calculated: {kk: "Жауаптарыңыз бойынша есептеледі", ru: "Рассчитывается по вашим ответам", en: "Calculated from your answers"}
guide-payments: {kk: "барлығы {0} төлем", ru: "{0} выплата|{0} выплаты|{0} выплат", en: "{0} payment|{0} payments"}
guide-valid-for: {kk: "{0} жарамды", ru: "действует {0}", en: "valid for {0}"}
guide-apply-within:
  kk: "Оқиғадан кейін {0} ішінде өтініш беріңіз"
  ru: "На обращение после случившегося даётся {0}"
  en: "Apply within {0} of the event"
guide-up-to-how:
  kk: «Дейін» деп жазылған жерде нақты сома шешіммен белгіленеді.
  ru: Где написано «до», точную сумму определяют в решении.
  en: Where it says “up to”, the decision sets the exact sum.
guide-mci-is:
  kk: "Сомалар айлық есептік көрсеткіш (АЕК) бойынша есептелген. {1} жылы ол – {0}."
  ru: "Суммы рассчитаны по месячному расчётному показателю (МРП). В {1} году это {0}."
  en: "The sums follow the monthly calculation index (MCI), which is {0} in {1}."
guide-mci-unknown:
  kk: Осы жылғы айлық есептік көрсеткіш (АЕК) әлі енгізілмеген, сондықтан сомалар теңгемен көрсетілмеген.
  ru: Месячный расчётный показатель (МРП) на этот год ещё не внесён, поэтому суммы в тенге не показаны.
  en: This year's monthly calculation index (MCI) has not been entered yet, so the sums are not shown in tenge.
guide-ask:
  kk: Қажетті соманы өтініште өзіңіз көрсетесіз. Регламентте оның шегі белгіленбеген.
  ru: Нужную сумму вы указываете в заявлении. Регламент не устанавливает для неё предела.
  en: You state the sum that you need in the application. The regulation sets no ceiling for it.
guide-call-closed:
  kk: "Өтініш қабылдау аяқталды: {0}. Жаңа қабылдау әлі жарияланған жоқ."
  ru: "Приём заявлений закончился {0}. Новый пока не объявлен."
  en: "The call for applications closed on {0}. No new one is announced yet."
guide-ask-calculated:
  kk: Қажетті соманы өтініште өзіңіз көрсетесіз. Регламентте оның шегі белгіленген, ол сіздің өтінішіңіз бойынша есептеледі.
  ru: Нужную сумму вы указываете в заявлении. Регламент устанавливает для неё предел, который рассчитывается по вашему заявлению.
  en: You state the sum that you need in the application. The regulation sets a ceiling, which is calculated for your application.
guide-ask-up-to:
  kk: "Қажетті соманы өтініште өзіңіз көрсетесіз, ең көбі {0}."
  ru: "Нужную сумму вы указываете в заявлении, но не больше {0}."
  en: "You state the sum that you need in the application, at most {0}."
guide-may-be-lower: {kk: "Комиссия сұрағаннан аз да бере алады.", ru: "Комиссия может дать меньше, чем вы просите.", en: "The commission may grant less than you ask for."}
guide-optional-documents:
  kk: "Бар болса, мыналарды да қосыңыз. Оларсыз да өтініш қабылданады:"
  ru: "Приложите также эти документы, если они у вас есть. Подать можно и без них:"
  en: "Add these too if you have them. You can apply without them:"
guide-originals:
  kk: Көшірмелермен бірге түпнұсқаларын да әкеліңіз. Салыстырған соң оларды қайтарамыз.
  ru: Вместе с копиями принесите оригиналы. Мы сверим их и вернём.
  en: Bring the originals with the copies. We compare them and give them back.
guide-account:
  kk: Ақша шотыңызға түсуі үшін оның нөмірін (IBAN) алып келіңіз.
  ru: Чтобы деньги пришли на счёт, понадобится его номер (IBAN).
  en: To have the money sent to your account, you need its number (IBAN).
guide-stage-check: {kk: "Құжаттардың түгелдігін тексереміз.", ru: "Мы проверим, все ли документы на месте.", en: "We check that the documents are complete."}
guide-stage-report: {kk: "{0} жағдайыңызды зерттеп, қорытынды береді.", ru: "{0} изучит ваши обстоятельства и даст заключение.", en: "The {1} examines your circumstances and writes a report."}
guide-stage-examine: {kk: "Жобаны сарапшылар бағалайды.", ru: "Проект оценят эксперты.", en: "Experts assess the project."}
guide-call-money: {kk: "Конкурстың жалпы қаражаты: {0}", ru: "Всего средств на конкурс: {0}", en: "Money for all winners together: {0}"}
guide-scores: {kk: "Жеңімпаздар қалай анықталады", ru: "Как выбирают победителей", en: "How the winners are chosen"}
guide-scores-how: {kk: "Комиссияның әр мүшесі төмендегі өлшемшарттар бойынша балл қояды. Нәтижеңіз – олардың орташа балы.", ru: "Каждый член комиссии ставит баллы по критериям ниже. Ваш результат – их средний балл.", en: "Each member of the commission gives points for the criteria below. Your result is the mean of their totals."}
guide-criterion: {kk: "Өлшемшарт", ru: "Критерий", en: "Criterion"}
guide-most-points: {kk: "Ең жоғары балл", ru: "Высший балл", en: "Most points"}
guide-pass-mark: {kk: "Өту балы – {0} (ең көбі – {1}).", ru: "Проходной балл – {0} из {1}.", en: "The pass mark is {0} of {1}."}
guide-winners-money: {kk: "Қаражат жеткенше, ең көп балл жинаған өтініштен бастап беріледі.", ru: "Средства выделяют начиная с лучшего заявления, пока их хватает.", en: "The money is given out from the best application down, as far as it goes."}
guide-winners-lot: {kk: "Әр лот бойынша ең көп балл жинаған өтініш жеңеді.", ru: "По каждому лоту побеждает лучшее заявление.", en: "The best application for each lot wins it."}
guide-winners-among: {kk: "Лотқа кемінде {0} өтініш қатысуға тиіс.", ru: "Число заявлений на лот должно быть не меньше {0}.", en: "At least {0} applications must compete for a lot."}
guide-tie-earlier: {kk: "Балдар тең болса, бұрын берілген өтініш алда тұрады.", ru: "При равных баллах выше стоит заявление, поданное раньше.", en: "With equal points, the earlier application goes first."}
guide-tie-chair: {kk: "Балдар тең болса, төрағаның бағасы шешеді.", ru: "При равных баллах решает оценка председателя.", en: "With equal points, the chair's points decide."}
guide-stage-decide: {kk: "{0} ісіңізді отырыста қарайды.", ru: "{0} рассмотрит ваше дело на заседании.", en: "The {1} considers your case at a sitting."}
guide-stage-determine: {kk: "Шешім қабылданады.", ru: "Будет принято решение.", en: "The decision is made."}
guide-stage-notify:
  kk: Шешімді хабарлаймыз. Бас тартылса, себебін түсіндіреміз.
  ru: Мы сообщим о решении. Если это отказ, объясним причину.
  en: We tell you the decision. If it is a refusal, we explain why.
guide-stage-sign-contract: {kk: "Шешім оң болса, шартқа қол қоясыз.", ru: "Если решение положительное, вы подпишете договор.", en: "If the decision is positive, you sign the contract."}
guide-stage-issue: {kk: "Нәтижесі туралы құжатты аласыз.", ru: "Вы получите документ с результатом.", en: "You receive a document with the result."}
guide-stage-pay: {kk: "Ақшаны төлеуге жібереміз.", ru: "Мы направим деньги к выплате.", en: "We send the money for payment."}
guide-all-steps: {kk: "Регламент бойынша барлық кезеңдер мен мерзімдер", ru: "Все этапы и сроки по регламенту", en: "All steps and time limits of the regulation"}
guide-applied: {kk: "Өтініш беріп қойдыңыз ба?", ru: "Уже подали?", en: "Already applied?"}
guide-applied-how:
  kk: Кабинеттен істің барысын көріп, сұрақ қоя аласыз. Алғаш кіргенде қолхаттағы код керек.
  ru: В кабинете можно узнать решение и задать вопрос. Для первого входа понадобится код из расписки.
  en: In your cabinet you can see the decision and ask a question. The first time, you need the code on your receipt.
guide-where: {kk: "Қайда бару керек", ru: "Куда прийти", en: "Where to go"}
guide-other-offices: {kk: "Өтініш қабылдайтын басқа орындар", ru: "Где ещё принимают", en: "Other places that accept applications"}
guide-in-person: {kk: "Өтінішті өзіңіз келіп тапсырасыз.", ru: "Заявление подают лично.", en: "You apply in person."}
guide-or-in-person: {kk: "Немесе өзіңіз келіңіз", ru: "Или прийти лично", en: "Or come in person"}
guide-results: {kk: "{0} жылғы нәтижелер", ru: "Как мы работали в {0} году", en: "How we did in {0}"}
guide-granted: {kk: "Мақұлданды", ru: "Одобрено", en: "Granted"}
guide-out-of: {kk: "{0} / {1}", ru: "{0} из {1}", en: "{0} of {1}"}
guide-usual-wait: {kk: "Шешімді әдетте күтеді", ru: "Решения обычно ждут", en: "The usual wait"}
guide-working-days:
  kk: "{0} жұмыс күні"
  ru: "{0} рабочий день|{0} рабочих дня|{0} рабочих дней"
  en: "{0} working day|{0} working days"

# Diagrams.
diagram-legend: {kk: Шартты белгілер, ru: Условные обозначения, en: Legend}
diagram-as-list: {kk: Сызба тізім түрінде, ru: Схема в виде списка, en: The diagram as a list}
diagram-contradictions: {kk: Сызбада белгіленген қайшылықтар, ru: "Противоречия, отмеченные на схеме", en: Contradictions marked in the diagram}
diagram-download: {kk: "Жүктеп алу:", ru: "Скачать:", en: "Download:"}
diagram-see: {kk: Сызбадан қарау, ru: Посмотреть на схеме, en: See it in the diagram}

diagrams-of-service: {kk: "Қызметтің схемалары", ru: "Схемы услуги", en: "Diagrams of the service"}
diagram-of-case: {kk: Іс регламент сызбасында, ru: Дело на схеме регламента, en: The case in the regulation's diagram}
diagram-of-case-how:
  kk: Сызба регламенттің осы іс қаралатын редакциясы бойынша салынған.
  ru: Схема построена по той редакции регламента, по которой ведётся это дело.
  en: The diagram shows the edition of the regulation under which this case runs.
diagram-due-until: {kk: "Мерзімі: {0}", ru: "Срок: до {0}", en: "Due by {0}"}
diagram-due-was: {kk: "Соңғы күні: {0}", ru: "Срок был до {0}", en: "It was due by {0}"}
diagram-due-missed: {kk: "Мерзімі ({0}) бұзылды", ru: "Нарушен срок: {0}", en: "Missed the deadline of {0}"}
diagram-not-begun: {kk: Әлі басталған жоқ, ru: Ещё не начато, en: Not begun yet}
diagram-again: {kk: Қайта орындалады, ru: Выполняется повторно, en: It is being done again}
diagram-paused: {kk: "Мерзім {0} күніне дейін тоқтатыла тұрды", ru: "Срок приостановлен до {0}", en: "The time limit is paused until {0}"}
diagram-cancelled: {kk: "Шешімнің күші {0} жойылды", ru: "Решение отменено {0}", en: "The decision was cancelled on {0}"}

diagram-load: {kk: Істер қай жерде кідіреді, ru: Где задерживаются дела, en: Where cases are held up}
diagram-load-how:
  kk: >-
    Қаралып жатқан әр іс бір рет, ең шұғыл қадамы бойынша есептеледі. Медиана {0} – {1} аралығында аяқталған іс-қимылдар
    бойынша, жұмыс уақытымен, тоқтата тұру кезеңдерінсіз алынған. Кідіріс орны – ең көп іс күтіп тұрған іс-қимыл.
  ru: >-
    Каждое дело в работе учтено один раз, на самом срочном шаге. Медиана взята по действиям, завершённым с {0} по {1}, в рабочем
    времени и без приостановлений. Узкое место – действие, которого ждёт больше всего дел.
  en: >-
    Each running case counts once, at its most urgent step. A median covers the actions completed from {0} to {1}, in working
    time and without pauses. The bottleneck is the action at which most cases wait.
diagram-load-sample:
  kk: Медианалар кездейсоқ таңдалған {0} іс бойынша есептелген.
  ru: Медианы рассчитаны по случайной выборке из {0} дел.
  en: The medians come from a random sample of {0} cases.
diagram-as-table: {kk: Сандар кесте түрінде, ru: Показатели в виде таблицы, en: The numbers as a table}
diagram-action: {kk: Іс-қимыл, ru: Действие, en: Action}
diagram-waiting-heading: {kk: Күтуде, ru: Ждут, en: Waiting}
diagram-bottleneck: {kk: Кідіріс орны, ru: Узкое место, en: Bottleneck}
diagram-waiting: {kk: "{0} іс күтуде", ru: "Ждёт {0} дело|Ждут {0} дела|Ждут {0} дел", en: "{0} case waits|{0} cases wait"}
diagram-no-queue: {kk: Кезек жоқ, ru: Очереди нет, en: No case waits}
diagram-overdue: {kk: "Мерзімі өткені: {0}", ru: "Из них просрочено: {0}", en: "Overdue among them: {0}"}
diagram-median: {kk: "Медиана: {0}", ru: "Медиана: {0}", en: "Median: {0}"}
diagram-median-of: {kk: "{0} іс бойынша", ru: "по {0} делу|по {0} делам|по {0} делам", en: "of {0} case|of {0} cases"}
diagram-minutes: {kk: "{0} мин", ru: "{0} мин", en: "{0} min"}
diagram-hours: {kk: "{0} сағ", ru: "{0} ч", en: "{0} h"}
diagram-days: {kk: "{1} жұмыс күні", ru: "{1} раб. дн.", en: "{1} working day|{1} working days"}

diagram-first-edition:
  kk: Бұл – алғашқы редакция, сондықтан салыстыратын ештеңе жоқ.
  ru: Это первая редакция, поэтому сравнивать её не с чем.
  en: This is the first edition, so there is nothing to compare it with.
diagram-unchanged:
  kk: Рәсім соңғы жарияланған редакциямен бірдей.
  ru: Процедура совпадает с последней опубликованной редакцией.
  en: The procedure is the same as in the last published edition.
diagram-changed:
  kk: "Соңғы жарияланған редакциямен салыстырғанда не өзгереді:"
  ru: "Что изменится по сравнению с последней опубликованной редакцией:"
  en: "What changes since the last published edition:"
diagram-change-added: {kk: Қосылды, ru: Добавлено, en: Added}
diagram-change-changed: {kk: Өзгертілді, ru: Изменено, en: Changed}
diagram-change-removed: {kk: Алынып тасталды, ru: Убрано, en: Removed}
diagram-in-portal: {kk: порталдағы қадам, ru: шаг на портале, en: a step on the portal}
diagram-step-added: {kk: "«{0}» қадамы қосылды", ru: "Добавлен шаг «{0}»", en: "The step “{0}” is added"}
diagram-not-published:
  kk: Бұл мұрағат әлі жарияланған жоқ. Төмендегі сызбаларды қарап шығыңыз. Басталған істер өз редакциясы бойынша жалғасады.
  ru: Этот архив ещё не опубликован. Просмотрите схемы ниже. Начатые дела продолжатся по своей редакции.
  en: This archive is not published yet. Look at the diagrams below. Cases that have begun keep their edition.
diagram-publish-checked: {kk: Осы мұрағатты жариялау, ru: Опубликовать этот архив, en: Publish this archive}

# A region's own values.
values-next: {kk: "Әрі қарай: сомалар мен мерзімдер", ru: "Далее: суммы и сроки", en: "Next: amounts and time limits"}
values-title: {kk: "Сомалар, мерзімдер және деректемелер", ru: "Суммы, сроки и реквизиты", en: "Amounts, time limits and requisites"}
values-to-confirm:
  kk: Мұнда әзірге үлгі актінің мәндері тұр. Оларды өз актіңізбен салыстырып, өзгешесін түзетіңіз. Әлі ештеңе жарияланған жоқ.
  ru: Пока здесь значения из акта-образца. Сверьте их со своим актом и исправьте те, что отличаются. Ещё ничего не опубликовано.
  en: These values come from the act that you are copying. Compare them with your own and correct those that differ. Nothing is published yet.
values-to-amend:
  kk: Актіңізде не өзгерсе, соны түзетіңіз. Жарияламас бұрын өзгерістердің тізімін көресіз.
  ru: Исправьте то, что изменилось в вашем акте. Перед публикацией вы увидите список изменений.
  en: Correct what has changed in your act. You will see the list of changes before they are published.
values-amend: {kk: "Сомалар мен мерзімдерді өзгерту", ru: "Изменить суммы и сроки", en: "Change amounts and time limits"}
values-amounts: {kk: "Мөлшерлер", ru: "Размеры", en: "Amounts"}
values-mci: {kk: "Бір АЕК – {0}.", ru: "Один МРП – {0}.", en: "One MCI is {0}."}
values-mci-unknown:
  kk: Ол жылдың АЕК-і әлі енгізілмеген, сондықтан сомалар теңгемен көрсетілмейді. Оны актінің бетінде енгізесіз.
  ru: МРП на тот год ещё не внесён, поэтому сумм в тенге нет. Его вносят на странице акта.
  en: That year's MCI has not been entered, so no tenge are shown. You enter it on the act's page.
values-income: {kk: "Табыс шегі", ru: "Порог дохода", en: "Income threshold"}
values-rules: {kk: "Есептегі сандар", ru: "Числа в расчёте", en: "Numbers in the calculation"}
values-service: {kk: "Қызмет", ru: "Услуга", en: "The service"}
value-service-title-how:
  kk: Ол беттерде, құжаттарда және есептерде тұрады. Үш тілде де өзгертіңіз; бос қалған тілге басқа тілдегі атау қойылады.
  ru: Оно стоит на страницах, в документах и отчётах. Измените его на всех трёх языках; в пустое поле подставится название с другого языка.
  en: It appears on pages, in documents and in reports. Change it in all three languages; an empty field gets another language's title.
value-first-call-how:
  kk: Күндері әлі белгісіз болса, бос қалдырып, қабылдауды кейін актінің бетінде жариялаңыз.
  ru: Если даты ещё не известны, оставьте поля пустыми и объявите приём позже на странице акта.
  en: If the dates are not known yet, leave this empty and announce the call later on the act's page.
value-call-opens: {kk: "Басталуы", ru: "Начало", en: "Opens"}
value-call-closes: {kk: "Аяқталуы", ru: "Окончание", en: "Closes"}
value-call-money: {kk: "Барлық жеңімпазға, теңге", ru: "На всех победителей, тенге", en: "For all winners, in tenge"}
values-calls: {kk: "Қабылдаудың күндері мен қаражаты", ru: "Даты и деньги приёма заявлений", en: "A call's dates and money"}
values-expertise: {kk: "Сарапшылардың өлшемшарттары", ru: "Критерии экспертов", en: "The experts' criteria"}
values-scores: {kk: "Комиссияның өлшемшарттары", ru: "Критерии комиссии", en: "The commission's criteria"}
values-body: {kk: "Отырыс ережелері", ru: "Правила заседания", en: "Rules of a sitting"}
value-most-points: {kk: "Ең жоғары балл", ru: "Наибольший балл", en: "Most points"}
value-rename: {kk: "Атауын өзгерту", ru: "Переименовать", en: "Rename"}
value-add-criterion: {kk: "Өлшемшарт қосу", ru: "Добавить критерий", en: "Add a criterion"}
value-quorum-how: {kk: "Құрамның үлесі, мысалы 1/2", ru: "Доля состава, например 1/2", en: "A share of the members, such as 1/2"}
value-at-least: {kk: "кемінде", ru: "не менее", en: "at least"}
value-more-than: {kk: "мынадан көп", ru: "более", en: "more than"}
value-old-translation:
  kk: "Мына тілде бұрынғы атау қалды: {0}. Оны да өзгертіңіз немесе өшіріңіз."
  ru: "Прежнее название осталось на языке: {0}. Измените или сотрите и его."
  en: "The former title remains in this language: {0}. Change or clear it too."
values-contract-later:
  kk: Өз мәндеріңіз үлгіде жарияланғаннан кейін шығады. Өз талаптарыңызды шартқа актінің бетінде қоса аласыз.
  ru: Ваши значения появятся в образце после публикации. Свои условия можно приложить к договору на странице акта.
  en: The sample shows your values once they are published. You can join your own terms to the contract on the act's page.
contract-setup: {kk: "Шарттың мәтіні", ru: "Текст договора", en: "The contract's text"}
contract-invented:
  kk: Шарттың кірістірілген мәтіні ойдан шығарылған, ол ресми нысан емес. Алғашқы шартқа дейін оны заңгерге көрсетіңіз.
  ru: Встроенный текст договора вымышлен, это не официальная форма. Покажите его юристу до первого договора.
  en: The contract's built-in text is invented, and is no official form. Show it to a lawyer before your first contract.
contract-sample: {kk: "Шарттың үлгісін ашу", ru: "Открыть образец договора", en: "Open a sample contract"}
standard-terms: {kk: "Мекеменің үлгілік талаптары", ru: "Типовые условия учреждения", en: "The office's standard terms"}
standard-terms-how:
  kk: Олар әр жаңа шарттың соңына қосылады, қолтаңбалар оларды да қамтиды. Жасалып қойған шарттар өздігінен өзгермейді; әлі ешкім қол қоймағанын басшы істің бетінде жаңарта алады.
  ru: Их добавляют в конец каждого нового договора, и подписи относятся также к ним. Уже составленные договоры сами не меняются; тот, что никто не подписал, руководитель может обновить на странице дела.
  en: They are added to the end of each new contract, and its signatures cover them. Existing contracts do not change by themselves; the head can update an unsigned one on its case's page.
standard-terms-none: {kk: "Талаптар қосылмаған.", ru: "Условия не приложены.", en: "No terms are joined."}
standard-terms-joined: {kk: "Жүктелген күні: {0}. Бет саны: {1}.", ru: "Загружены {0}. Страниц: {1}.", en: "Uploaded on {0}. Pages: {1}."}
standard-terms-file: {kk: "Талаптары бар файл", ru: "Файл с условиями", en: "File with the terms"}
standard-terms-file-how: {kk: "Құпиясөзсіз PDF, ең көбі {0} МБ", ru: "PDF без пароля, до {0} МБ", en: "A PDF without a password, up to {0} MB"}
standard-terms-upload: {kk: "Талаптарды жүктеу", ru: "Загрузить условия", en: "Upload the terms"}
standard-terms-remove: {kk: "Бұдан әрі қоспау", ru: "Больше не прикладывать", en: "Stop joining them"}
standard-terms-saved: {kk: "Сақталды. Шарттың үлгісін тексеріңіз", ru: "Сохранено. Проверьте образец договора", en: "Saved. Check the sample contract"}
standard-terms-too-large: {kk: "Файл тым үлкен", ru: "Файл слишком большой", en: "The file is too large"}
standard-terms-too-large-how:
  kk: Талаптарды сканерлемей, мәтіндік редактордан PDF етіп сақтаңыз.
  ru: Не сканируйте условия, а сохраните их в PDF из текстового редактора.
  en: Save the terms as a PDF from a text editor instead of scanning them.
act-address: {kk: "Өтініш берушілер қайда келеді?", ru: "Куда приходить заявителям?", en: "Where do applicants come?"}
act-address-how:
  kk: ЭЦҚ-сы жоқ адам үйден өтініш беру үшін де алдымен кеңседен код алады. Әзірге қызметтің бетінде мекенжай жоқ.
  ru: Даже для подачи из дома человек без ЭЦП сначала получает код в канцелярии. Пока на странице услуги нет адреса.
  en: Even to file from home, a person without an EDS first gets a code at the counter. The service's page has no address yet.
act-address-enter: {kk: "Мекенжай мен телефонды көрсету", ru: "Указать адрес и телефон", en: "Enter the address and telephone"}
guide-from-home:
  kk: Үйден беру үшін электрондық пошта мен кабинет қажет. Алғаш кіру үшін жеке куәлікпен кеңсеге келіп, бір реттік код алыңыз.
  ru: Для подачи из дома нужны электронная почта и кабинет. Чтобы войти впервые, придите в канцелярию с удостоверением личности и получите одноразовый код.
  en: To file from home, you need an e-mail address and a cabinet. For your first login, take your identity document to the counter and get a one-time code.
guide-from-home-eds:
  kk: ЭЦҚ мен NCALayer орнатылған компьютер болса, келудің қажеті жоқ.
  ru: С ЭЦП и компьютером с NCALayer приходить не нужно.
  en: With an EDS and a computer with NCALayer, you need not come.
guide-find-address: {kk: "Кеңсенің мекенжайын қызметтің бетінен қараңыз", ru: "Адрес канцелярии ищите на странице услуги", en: "Look for the counter's address on the service's page"}
estimate-may-compete: {kk: "Жауаптарыңызда бас тартуға негіз жоқ", ru: "В ваших ответах нет оснований для отказа", en: "Your answers show no ground of refusal"}
estimate-apply-how:
  kk: Өтініште де сұралатын жауаптар оның жобасына көшіріледі.
  ru: Ответы, которые нужны и в заявлении, перейдут в его черновик.
  en: The answers that the application asks for too are copied into its draft.
values-terms: {kk: "Мерзімдер", ru: "Сроки", en: "Time limits"}
values-terms-open: {kk: "Мерзімдерді салыстыру және өзгерту ({0})", ru: "Сверить и изменить сроки ({0})", en: "Compare and change the time limits ({0})"}
values-requisites: {kk: "Деректемелер", ru: "Реквизиты", en: "Requisites"}
values-requisites-how: {kk: "Олар шарттар мен хаттарда басылады.", ru: "Их печатают в договорах и письмах.", en: "They are printed in contracts and letters."}
value-complaints-how:
  kk: Заң бойынша әр шешімде шағымды кім қарайтыны көрсетілуі тиіс. Толтырмасаңыз, құжаттарда бұл орган аталмайды.
  ru: По закону в каждом решении должно быть сказано, кто рассмотрит жалобу. Если не заполнить, этот орган в документах назван не будет.
  en: By law, every decision must say who hears a complaint. If you leave this empty, documents do not name that body.
values-rest: {kk: "Қалғаны", ru: "Остальное", en: "The rest"}
values-rest-how:
  kk: "Үлгі актіден мыналар да алынады: {0}. Сізде басқаша болса, актінің файлдарында түзетіледі."
  ru: "Из образца также взяты: {0}. Если у вас иначе, это исправляют в файлах акта."
  en: "These are copied too: {0}. If yours differ, they are corrected in the act's files."
values-see-service: {kk: "Қызметті жаңа бетте ашу", ru: "Открыть услугу в новой вкладке", en: "Open the service in a new tab"}
values-rest-agrees: {kk: "Салыстырдым: біздің актіде де солай", ru: "Сверено: в нашем акте так же", en: "I have compared them: our act says the same"}
values-uncompared: {kk: "Актіңізбен әлі салыстырылмағаны: {0}.", ru: "Ещё не сверены с вашим актом: {0}.", en: "Not yet compared with your act: {0}."}
values-since: {kk: "Өзгерістер қай күннен қолданылады", ru: "С какого дня действуют изменения", en: "First day of the changes"}
values-since-how: {kk: "Бірден қолданылса, бос қалдырыңыз.", ru: "Оставьте пустым, если сразу.", en: "Leave it empty if they apply at once."}
values-since-pending:
  kk: "Бос қалса, осы беттегі мәндердің бірінші күні қалады: {0}"
  ru: "Если оставить пустым, то с того же дня, что и значения на этой странице: {0}"
  en: "If you leave it empty, they start with the values on this page, on {0}."
values-check: {kk: "Жариялар алдында тексеру", ru: "Проверить перед публикацией", en: "Check before publishing"}
values-check-again: {kk: "Қайта тексеру", ru: "Проверить ещё раз", en: "Check again"}
values-first-page: {kk: "Актінің мәліметтеріне қайту", ru: "Вернуться к сведениям об акте", en: "Back to the act's details"}
values-differences: {kk: "Сіздің актіңіздің үлгіден айырмасы", ru: "Чем ваш акт отличается от образца", en: "How your act differs from the original"}
values-changes: {kk: "Не өзгереді", ru: "Что изменится", en: "What will change"}
values-same: {kk: "Барлық сомалар мен мерзімдер үлгідегідей қалады.", ru: "Все суммы и сроки остаются такими же, как в образце.", en: "All amounts and time limits stay as in the original."}
values-unchanged: {kk: "Барлық мәндер бұрынғыдай қалады.", ru: "Все значения остаются прежними.", en: "All values stay as they are."}
values-go-public:
  kk: Жарияланғаннан кейін тұрғындар бұл мәндерді қызметтің бетінен көреді. Оларды кейін де өзгертуге болады.
  ru: После публикации жители увидят эти значения на странице услуги. Позже их можно изменить.
  en: Once they are published, residents see these values on the service's page. You can change them later.
values-running-cases:
  kk: Бұрын тіркелген істер ескі сомалар мен мерзімдер бойынша аяқталады. Деректемелер бірден өзгереді.
  ru: Уже зарегистрированные дела закончатся по прежним суммам и срокам. Реквизиты меняются сразу.
  en: Cases that are already registered keep their amounts and time limits. Requisites change at once.
values-from-day:
  kk: "Өзгерістер {0} және одан кейін қабылданған өтініштерге қолданылады. Бұрын тіркелген істер ескі мәндермен аяқталады. Деректемелер бірден өзгереді."
  ru: "Изменения действуют для заявлений, принятых {0} и позже. Уже зарегистрированные дела закончатся по-прежнему. Реквизиты меняются сразу."
  en: "The changes apply to applications received from {0}. Cases that are already registered keep their values. Requisites change at once."
act-introduced: {kk: "Актіңіз жарияланды", ru: "Ваш акт опубликован", en: "Your act is published"}
act-introduced-without-contacts:
  kk: Актіңіз жарияланды, бірақ мекеменің байланыс деректері сақталмады.
  ru: Ваш акт опубликован, но контакты учреждения не сохранены.
  en: Your act is published, but the office's contacts are not saved.
values-amended: {kk: "Өзгерістер жарияланды", ru: "Изменения опубликованы", en: "The changes are published"}
act-file-notes: {kk: "Файлдарды түзететін адамға", ru: "Тому, кто правит файлы", en: "For whoever edits the files"}
act-file-remarks: {kk: "Файлдардағы ескертулер ({0})", ru: "Замечания к файлам ({0})", en: "Notes on the files ({0})"}

value-amount: {kk: "Мөлшері", ru: "Размер", en: "Amount"}
value-term: {kk: "Мерзімі", ru: "Срок", en: "Time limit"}
value-valid: {kk: "Қолданылу мерзімі", ru: "Срок действия", en: "Valid for"}
value-unit: {kk: "Өлшем бірлігі", ru: "Единица", en: "Unit"}
value-unit-mci: {kk: "АЕК", ru: "МРП", en: "MCI"}
value-unit-tenge: {kk: "теңге", ru: "тенге", en: "tenge"}
value-unit-working_days: {kk: "жұмыс күні", ru: "раб. дн.", en: "working days"}
value-unit-days: {kk: "күнтізбелік күн", ru: "календ. дн.", en: "calendar days"}
value-unit-months: {kk: "ай", ru: "мес.", en: "months"}
value-unit-hours: {kk: "сағат", ru: "ч", en: "hours"}
value-unit-minutes: {kk: "минут", ru: "мин", en: "minutes"}
value-more: {kk: "Шарттары", ru: "Условия", en: "Conditions"}
value-more-document: {kk: "Атауы", ru: "Название", en: "Title"}
value-more-income: {kk: "Есептеу кезеңі мен тармағы", ru: "Расчётный период и пункт", en: "Period and paragraph"}
value-drop: {kk: "Біздің актіде бұл жоқ", ru: "В нашем акте этого нет", en: "Our act does not have this"}
value-benefit-public_title: {kk: "Қызмет бетіндегі атауы", ru: "Название на странице услуги", en: "Title on the service's page"}
value-benefit-public_title-how:
  kk: Актідегідей жазыңыз. Тұрғындар оны көмек түрлерінің тізімінен көреді, онда ешкімнің аты аталмайды.
  ru: Напишите, как в акте. Жители видят его в перечне видов помощи, где нет ничьих имён.
  en: Write it as your act does. Residents see it in the list of benefits, which names nobody.
value-benefit-title: {kk: "Істер мен құжаттардағы атауы", ru: "Название в делах и документах", en: "Title in cases and documents"}
value-benefit-title-how:
  kk: Оны кеңсе мен учаскелік комиссия адамның атының қасынан көреді, ол хабарламада басылады. Диагнозды жазбаңыз. Бос қалдырсаңыз, актінің тармағы бойынша «§9.3 санаты» сияқты бейтарап атау қойылады.
  ru: Его видят рядом с именем человека канцелярия и участковая комиссия, оно печатается в уведомлении. Не указывайте диагноз. Если оставить пустым, будет нейтральное название по пункту акта, например «Категория §9.3».
  en: Clerks and the site commission see it beside a person's name, and the notice prints it. Name no diagnosis. Leave it empty for a neutral title after the act's paragraph, such as “Category of §9.3”.
value-one-title:
  kk: Бұл атау істерде көрінеді және хабарламада басылады. Ол диагнозды ашса, оны жасырыңыз. Ашпаса, оны қызмет бетіндегі атау ретінде де жазыңыз.
  ru: Это название видно в делах и печатается в уведомлении. Если оно раскрывает диагноз, скройте его. Если нет, впишите его и как название на странице услуги.
  en: Cases show this title, and the notice prints it. If it discloses a diagnosis, hide it. If not, enter it as the title on the service's page too.
value-hide-title: {kk: "Істер мен құжаттарда жасыру", ru: "Скрыть в делах и документах", en: "Hide it in cases and documents"}
value-both-titles:
  kk: "Істер мен құжаттарда: «{0}». Қызмет бетінде: «{1}»."
  ru: "В делах и документах: «{0}». На странице услуги: «{1}»."
  en: "In cases and documents: “{0}”. On the service's page: “{1}”."
value-title-stays:
  kk: Бұрын тіркелген істерде және олардың құжаттарында бұрынғы атау қалады.
  ru: В уже зарегистрированных делах и их документах останется прежнее название.
  en: Cases that are already registered, and their documents, keep the former title.
value-title-kk: {kk: "Қазақша атауы", ru: "Название на казахском", en: "Title in Kazakh"}
value-title-ru: {kk: "Орысша атауы", ru: "Название на русском", en: "Title in Russian"}
value-title-en: {kk: "Ағылшынша атауы", ru: "Название на английском", en: "Title in English"}
value-paragraph: {kk: "Актіңіздің тармағы", ru: "Пункт вашего акта", en: "Paragraph of your act"}
value-every: {kk: "Қаншалықты жиі төленеді", ru: "Как часто выплачивают", en: "How often it is paid"}
value-once: {kk: "бір рет", ru: "один раз", en: "once"}
value-monthly: {kk: "ай сайын", ru: "ежемесячно", en: "every month"}
value-quarterly: {kk: "тоқсан сайын", ru: "раз в квартал", en: "every quarter"}
value-half-yearly: {kk: "жарты жылда бір рет", ru: "раз в полгода", en: "every half year"}
value-times: {kk: "Төлем саны (бос болса – жыл соңына дейін)", ru: "Число выплат (пусто – до конца года)", en: "Number of payments (empty: to the end of the year)"}
value-up-to: {kk: "Бұл – ең жоғары мөлшер; соманы шешім белгілейді", ru: "Это предел; сумму назначают решением", en: "This is a ceiling; the decision sets the sum"}
value-family: {kk: "Бүкіл отбасына бір көмек", ru: "Одна помощь на всю семью", en: "One grant for the whole family"}
value-within: {kk: "Оқиғадан кейін өтініш беру мерзімі, бар болса", ru: "Срок обращения после события, если он есть", en: "Time to apply after the event, if it is limited"}
value-day: {kk: "Қай күнге төленеді", ru: "К какому числу выплачивают", en: "Day for which it is paid"}
value-month: {kk: "Айы", ru: "Месяц", en: "Month"}
value-percent: {kk: "Пайызбен", ru: "В процентах", en: "Percent"}
value-months: {kk: "Табыс неше ай үшін есептеледі", ru: "За сколько месяцев считают доход", en: "Months over which income is counted"}
value-share-of: {kk: "«{0}» көрсеткішінен алынады.", ru: "Доля от показателя «{0}».", en: "A share of the figure “{0}”."}
value-figure-later: {kk: "Оның мөлшерін актінің бетінде енгізесіз.", ru: "Его размер вносят на странице акта.", en: "You enter that figure on the act's page."}
value-required: {kk: "Онсыз өтініш қабылданбайды", ru: "Без него заявление не примут", en: "Needed to apply"}
value-add-benefit: {kk: "Көмектің өз түрін қосу", ru: "Добавить свой вид помощи", en: "Add a kind of help"}
values-stops: {kk: "Төлемді тоқтату", ru: "Прекращение выплат", en: "Stopping payments"}
values-stops-how:
  kk: "Мерзімді төлемдер негіз туындаған айдан бастап тоқтай ма, әлде келесі айдан бастап па? Біржолғы сомаға бұл әсер етпейді."
  ru: "С какого месяца прекращаются периодические выплаты: в котором возникло основание или со следующего? На разовые суммы это не влияет."
  en: "Do periodic payments stop from the month in which the ground arose, or from the next? One-time sums are not affected."
value-from-own-month: {kk: "сол айдан", ru: "с этого месяца", en: "from that month"}
value-from-next-month: {kk: "келесі айдан", ru: "со следующего", en: "from the next"}
values-grounds: {kk: "Бас тарту негіздері", ru: "Основания отказа", en: "Grounds for refusal"}
values-filing: {kk: "Өтінішті кім және қалай береді", ru: "Кто и как подаёт заявление", en: "Who applies and how"}
value-add-ground: {kk: "Негіз қосу", ru: "Добавить основание", en: "Add a ground"}
value-more-ground: {kk: "Мәтіні мен тармағы", ru: "Текст и пункт", en: "Wording and paragraph"}
value-online: {kk: "Кабинет арқылы беруге болады", ru: "Можно подать через кабинет", en: "Applicants may file in their cabinet"}
value-text-kk: {kk: "Қазақша мәтіні", ru: "Текст на казахском", en: "Text in Kazakh"}
value-text-ru: {kk: "Орысша мәтіні", ru: "Текст на русском", en: "Text in Russian"}
value-text-en: {kk: "Ағылшынша мәтіні", ru: "Текст на английском", en: "Text in English"}
value-eligibility-how:
  kk: Бұл мәтін қызмет бетінде көрсетіледі. Мекеме өз мәліметтерінде басқа мәтін жазса, сол көрсетіледі.
  ru: Этот текст виден на странице услуги. Если учреждение вписало в своих сведениях другой, показывается он.
  en: The service's page shows this text, unless the office has entered another in its own details.
value-units: {kk: "Әр жолға біреуден: қазақша / орысша / ағылшынша", ru: "По одному в строке: на казахском / русском / английском", en: "One per line: in Kazakh / Russian / English"}
value-units-how:
  kk: Тізім актінің барлық қызметіне ортақ. Атауын өзгерткенде үш атаудың бірін қалдырыңыз, сонда қызметкерлердің рөлдері сақталады.
  ru: Список общий для всех услуг акта. При переименовании оставьте одно из трёх названий прежним, тогда сотрудники сохранят роли.
  en: All services of the act share this list. To rename a settlement, keep one of its three names, so that its officials keep their roles.
value-add-document: {kk: "Құжат қосу", ru: "Добавить документ", en: "Add a document"}
value-new: {kk: "Жаңа жол", ru: "Новая строка", en: "New entry"}
value-bin: {kk: "БСН", ru: "БИН", en: "BIN"}
value-signatory: {kk: "Кім қол қояды (аты-жөні)", ru: "Кто подписывает (ФИО)", en: "Who signs (full name)"}
value-address: {kk: "Заңды мекенжайы", ru: "Юридический адрес", en: "Legal address"}
value-contacts-how:
  kk: Өтініш берушілер телефонды, қабылдау уақытын және жоғарыдағы мекенжайды көреді. Оларды кейін мекеменің байланыс деректерінде өзгертуге болады.
  ru: Заявители увидят телефон, часы приёма и указанный выше адрес. Позже их можно изменить в контактах учреждения.
  en: Applicants will see the telephone, the opening hours and the address above. You can change them later in the office's contacts.
value-contacts-telephone:
  kk: Телефонды қала кодымен бірге жазыңыз, мысалы +7 725 464 12 34.
  ru: Напишите телефон с кодом города, например +7 725 464 12 34.
  en: Write the telephone with its area code, such as +7 725 464 12 34.
value-contacts-hours: {kk: "Қабылдау уақытын да көрсетіңіз.", ru: "Укажите и часы приёма.", en: "Enter the opening hours too."}
value-contacts-address: {kk: "Мекенжайды да көрсетіңіз.", ru: "Укажите и адрес.", en: "Enter the address too."}
value-account: {kk: "Банк және шот", ru: "Банк и счёт", en: "Bank and account"}
value-was: {kk: "Бұрын: {0}", ru: "Было: {0}", en: "Before: {0}"}
value-added: {kk: "Жаңадан қосылды", ru: "Добавлено вами", en: "Added by you"}
value-dropped: {kk: "Алып тасталады", ru: "Будет убрано", en: "Will be removed"}
value-reworded: {kk: "Тармағы немесе аудармасы өзгереді", ru: "Меняется пункт или перевод", en: "Its paragraph or a translation changes"}

staff-imported: {kk: "Қызметкерлер кестесі қабылданды", ru: "Таблица сотрудников принята", en: "The table of staff is accepted"}
staff-counts:
  kk: "Жаңа есептік жазба – {0}. Жаңа рөл алғандар – {1}. Өзгеріссіз – {2}."
  ru: "Новых учётных записей – {0}. Получили новую роль – {1}. Без изменений – {2}."
  en: "New accounts: {0}. Given a new role: {1}. Unchanged: {2}."
staff-print-how:
  kk: Парақты басып шығарып, қиыңыз да, әркімге өз кодын қолына беріңіз. Бұл кодтар қайта көрсетілмейді.
  ru: Напечатайте лист, разрежьте и отдайте каждому его код лично. Второй раз эти коды не показываются.
  en: Print the page, cut it up and hand each person their own code. These codes are not shown again.
staff-print: {kk: "Кодтарды басып шығару", ru: "Напечатать коды", en: "Print the codes"}
staff-seats: {kk: "Комиссия құрамын тағайындау", ru: "Назначить состав комиссии", en: "Appoint the commission"}
staff-slip-how:
  kk: "{0} бетін ашып, ЖСН-іңізді және осы кодты енгізіңіз де, құпиясөз ойлап табыңыз. Код бір рет қолданылады, соңғы күні – {1}"
  ru: "Откройте {0}, введите свой ИИН и этот код и придумайте пароль. Код одноразовый, последний день – {1}"
  en: "Open {0}, enter your IIN and this code, and choose a password. The code works once and expires on {1}."
staff-without-code: {kk: "Жаңа код берілмегендер", ru: "Кому новый код не выдан", en: "Without a new code"}
staff-roles: {kk: "Рөлдері", ru: "Роли", en: "Roles"}
staff-why: {kk: "Себебі", ru: "Почему", en: "Why"}
staff-can-log-in: {kk: "Бұрынғыдай кіреді", ru: "Входит, как раньше", en: "Logs in as before"}
staff-has-code: {kk: "Бұрын берілген коды әлі жарамды", ru: "Выданный раньше код ещё действует", en: "An earlier code is still valid"}
staff-names-differ:
  kk: Кейбір ЖСН жүйеде басқа аты-жөнімен тіркелген. Оларға рөл берілген жоқ.
  ru: Некоторые ИИН известны системе под другим именем. Роли по ним не выданы.
  en: Some IINs are known under another name. They got no role.
staff-name-differs:
  kk: "Бұл ЖСН басқа адамның атына тіркелген. Оны тексеріңіз. Дұрыс болса, рөлді осы адамның бетінде беріңіз."
  ru: "Этот ИИН записан на другое имя. Проверьте его. Если он верен, выдайте роль на странице этого человека."
  en: "This IIN is known under another name. Check it. If it is right, grant the role on this person's page."
staff-row: {kk: "Кестенің {0}-жолы", ru: "Строка {0} таблицы", en: "Row {0} of the table"}
example-act-notice:
  kk: Бұл – үлгі. Акт ойдан шығарылған, ол бойынша ешкімге ештеңе төленбейді.
  ru: Это пример. Акт вымышлен, и по нему никому ничего не платят.
  en: This is an example. The act is invented, and nobody is paid anything under it.
example-act-copy:
  kk: Бұл акт ойдан шығарылған. Көшірме сіздің нақты актіңіз болып жарияланады, сондықтан әр соманы, мерзімді, негізді және тармақ нөмірін өз мәтініңізбен салыстырыңыз.
  ru: Этот акт вымышлен. Копия будет опубликована как ваш настоящий акт, поэтому сверьте каждую сумму, срок, основание и номер пункта со своим текстом.
  en: This act is invented. The copy is published as your real act, so compare every amount, time limit, ground and paragraph number with your own text.
template-act-start: {kk: "Қолданыстағы заңнан бастау", ru: "Начать с действующего закона", en: "Start from a law in force"}
example-act-start: {kk: "Үлгіден бастау", ru: "Начать с примера", en: "Start from an example"}
example-act-start-how:
  kk: Бүгінгі заң бойынша жазылған, ойдан шығарылған акт. Қызметті таңдап, оны өз атауларыңызбен және сомаларыңызбен өңіріңізге енгізіңіз.
  ru: Вымышленный акт, написанный по сегодняшнему закону. Выберите услугу и введите её в своём регионе со своими названиями и суммами.
  en: An invented act, written for today's law. Choose a service and introduce it in your region with your own names and amounts.

# The estimate on a service's page.
estimate: {kk: "Маған тиесілі ме және қанша?", ru: "Положено ли мне и сколько?", en: "May I get it, and how much?"}
estimate-how:
  kk: "Сұрақтарға жауап беріп, алдын ала есепті көріңіз. Жүйеге кірудің қажеті жоқ, жауаптар сақталмайды."
  ru: "Ответьте на вопросы и узнайте предварительный расчёт. Входить не нужно, ответы не сохраняются."
  en: "Answer the questions to see an estimate. You need not log in, and the answers are not stored."
estimate-button: {kk: "Есептеу", ru: "Рассчитать", en: "Estimate"}
estimate-grant: {kk: "Жауаптарыңыз бойынша тағайындалуы мүмкін", ru: "По вашим ответам могут назначить", en: "By your answers, it may be granted"}
estimate-no-ground:
  kk: "Жауаптарыңызда бас тартуға негіз жоқ, төлем есептелмеді"
  ru: "В ваших ответах нет оснований для отказа, выплата не начислена"
  en: "Your answers show no ground of refusal, and no payment"
estimate-refuse: {kk: "Жауаптарыңыз бойынша бас тартылуы мүмкін", ru: "По вашим ответам могут отказать", en: "By your answers, it may be refused"}
estimate-incomplete: {kk: "Есеп үшін мына жауаптар жетіспейді", ru: "Для расчёта не хватает ответов", en: "The estimate needs these answers"}
estimate-ceiling: {kk: "Бұл – ең көп сома, азырақ тағайындалуы мүмкін.", ru: "Это наибольшая сумма, назначить могут меньше.", en: "This is the most; less may be granted."}
estimate-provisional: {kk: "алдын ала", ru: "предварительно", en: "provisional"}
estimate-total: {kk: "Барлығы", ru: "Всего", en: "Total"}
estimate-advice:
  kk: "Бұл – бүгін берілген өтінішке арналған алдын ала есеп. Ол бюджетті және бұрын тағайындалған көмекті ескермейді. Шешімді мәліметтерді тексерген соң лауазымды адам қабылдайды. Өтінішті кез келген жағдайда беруге болады."
  ru: "Это предварительный расчёт для заявления, поданного сегодня. Он не учитывает бюджет и назначенную ранее помощь. Решение принимает должностное лицо после проверки сведений. Подать заявление можно в любом случае."
  en: "This is an estimate for an application made today. It knows nothing of the budget or of earlier grants. An official decides after checking the facts. You may apply in any case."
estimate-unjudged: {kk: "Есеп тексере алмайтын бас тарту негіздері", ru: "Основания для отказа, которые расчёт не проверяет", en: "Grounds of refusal that the estimate cannot judge"}
estimate-working: {kk: "Қалай есептелді", ru: "Как это рассчитано", en: "How it was calculated"}
