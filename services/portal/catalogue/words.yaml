# Texts of the catalogue and of a service's public page.
services-archive: {kk: "Тоқтатылған қызметтер мұрағаты", ru: "Архив отменённых услуг", en: "Archive of ended services"}
services-archive-lead:
  kk: Бұл қызметтердің қағидалары күшін жойған, өтінім қабылданбайды.
  ru: Правила этих услуг утратили силу, и заявки на них не принимают.
  en: The rules of these services are no longer in force, and applications are not accepted.
services-archive-empty: {kk: "Тоқтатылған қызмет жоқ.", ru: "Отменённых услуг нет.", en: "No service has ended."}
guide-starts: {kk: "Бұл қызмет әлі көрсетілмейді. Басталатын күні: {0}", ru: "Эту услугу начнут оказывать {0}", en: "This service starts on {0}"}
guide-ended:
  kk: Бұл қызмет енді көрсетілмейді, себебі оның қағидалары күшін жойған.
  ru: Эту услугу больше не оказывают, потому что её правила утратили силу.
  en: This service has ended, because its rules are no longer in force.
guide-no-application:
  kk: Өтінім берудің қажеті жоқ. Алушылардың тізімін ұйымдар ұсынады.
  ru: Заявка не нужна. Списки получателей подают организации.
  en: You do not need to apply. Organisations submit the lists of recipients.
guide-how-much: {kk: "Қанша", ru: "Сколько", en: "How much"}
guide-up-to: {kk: "{0} дейін", ru: "до {0}", en: "up to {0}"}
guide-depends: {kk: "себебіне қарай", ru: "зависит от причины", en: "depends on the reason"}
guide-by-decision: {kk: "Комиссия шешеді", ru: "Решит комиссия", en: "The commission decides"}
guide-up-to-asked: {kk: "сұраған сомаңыздан аспайды", ru: "не больше, чем вы попросите", en: "at most what you ask for"}
guide-until-result: {kk: "Қанша уақыт алады", ru: "Сколько ждать", en: "How long it takes"}
guide-until-decision: {kk: "Шешімге дейін", ru: "До решения", en: "Until the decision"}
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
guide-payments: {kk: "барлығы {0} төлем", ru: "{0} выплата|{0} выплаты|{0} выплат", en: "{0} payment|{0} payments"}
guide-valid-for: {kk: "{0} жарамды", ru: "действует {0}", en: "valid for {0}"}
guide-apply-within:
  kk: "Оқиғадан кейін {0} ішінде өтінім беріңіз"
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
  kk: Қажетті соманы өтінімде өзіңіз көрсетесіз. Регламентте оның шегі белгіленбеген.
  ru: Нужную сумму вы указываете в заявке. Регламент не устанавливает для неё предела.
  en: You state the sum that you need in the application. The regulation sets no ceiling for it.
guide-ask-up-to:
  kk: "Қажетті соманы өтінімде өзіңіз көрсетесіз, ең көбі {0}."
  ru: "Нужную сумму вы указываете в заявке, но не больше {0}."
  en: "You state the sum that you need in the application, at most {0}."
guide-may-be-lower: {kk: "Комиссия сұрағаннан аз да бере алады.", ru: "Комиссия может дать меньше, чем вы просите.", en: "The commission may grant less than you ask for."}
guide-optional-documents:
  kk: "Бар болса, мыналарды да қосыңыз. Оларсыз да өтінім қабылданады:"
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
guide-winners-money: {kk: "Қаражат жеткенше, ең көп балл жинаған өтінімнен бастап беріледі.", ru: "Средства выделяют начиная с лучшей заявки, пока их хватает.", en: "The money is given out from the best application down, as far as it goes."}
guide-winners-lot: {kk: "Әр лот бойынша ең көп балл жинаған өтінім жеңеді.", ru: "По каждому лоту побеждает лучшая заявка.", en: "The best application for each lot wins it."}
guide-winners-among: {kk: "Лотқа кемінде {0} өтінім қатысуға тиіс.", ru: "Число заявок на лот должно быть не меньше {0}.", en: "At least {0} applications must compete for a lot."}
guide-tie-earlier: {kk: "Балдар тең болса, бұрын берілген өтінім алда тұрады.", ru: "При равных баллах выше стоит заявка, поданная раньше.", en: "With equal points, the earlier application goes first."}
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
guide-applied: {kk: "Өтінім беріп қойдыңыз ба?", ru: "Уже подали?", en: "Already applied?"}
guide-applied-how:
  kk: Кабинеттен істің барысын көріп, сұрақ қоя аласыз. Алғаш кіргенде қолхаттағы код керек.
  ru: В кабинете можно узнать решение и задать вопрос. Для первого входа понадобится код из расписки.
  en: In your cabinet you can see the decision and ask a question. The first time, you need the code on your receipt.
guide-where: {kk: "Қайда бару керек", ru: "Куда прийти", en: "Where to go"}
guide-other-offices: {kk: "Өтінім қабылдайтын басқа орындар", ru: "Где ещё принимают", en: "Other places that accept applications"}
guide-in-person: {kk: "Өтінімді өзіңіз келіп тапсырасыз.", ru: "Заявку подают лично.", en: "You apply in person."}
guide-or-in-person: {kk: "Немесе өзіңіз келіңіз", ru: "Или прийти лично", en: "Or come in person"}
guide-results: {kk: "{0} жылғы нәтижелер", ru: "Как мы работали в {0} году", en: "How we did in {0}"}
guide-granted: {kk: "Мақұлданды", ru: "Одобрено", en: "Granted"}
guide-out-of: {kk: "{0} / {1}", ru: "{0} из {1}", en: "{0} of {1}"}
guide-usual-wait: {kk: "Шешімді әдетте күтеді", ru: "Решения обычно ждут", en: "The usual wait"}
guide-working-days:
  kk: "{0} жұмыс күні"
  ru: "{0} рабочий день|{0} рабочих дня|{0} рабочих дней"
  en: "{0} working day|{0} working days"
