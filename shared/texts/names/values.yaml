# The words in which a procedure's values are described to an operator.
asks: {kk: "Сұрауға болатын ең көп сома", ru: "Наибольшая сумма, которую можно запросить", en: "The most that an applicant may ask for"}
means: {kk: "Жан басына шаққандағы айлық табыс шегі", ru: "Порог дохода на человека в месяц", en: "Highest monthly income per person"}
total: {kk: "Қызметтің жалпы мерзімі", ru: "Общий срок услуги", en: "Time limit of the whole service"}
corrections: {kk: "Өтініш берушінің құжаттарды түзетуі", ru: "Исправление документов заявителем", en: "The applicant corrects the documents"}
complaints: {kk: "Шағымдарды қарайтын жоғары тұрған орган", ru: "Вышестоящий орган, который рассматривает жалобы", en: "The higher body that hears complaints"}
provider: {kk: "Сіздің мекемеңіз", ru: "Ваше учреждение", en: "Your office"}
for-outcome: {kk: "{action} ({outcome:outcomes})", ru: "{action} ({outcome:outcomes})", en: "{action} ({outcome:outcomes})"}
title: {kk: "Қызметтің атауы", ru: "Название услуги", en: "Title of the service"}
repay: {kk: "Міндеттеме бұзылғанда ақшаны қайтару", ru: "Возврат денег при нарушении обязательства", en: "Repayment after a breach of an obligation"}
pass-mark: {kk: "Өту балы", ru: "Проходной балл", en: "Pass mark"}
pass-mark-of:
  kk: "Комиссия мүшелерінің орташа балы. Ең көбі: {most}"
  ru: "Средний балл членов комиссии. Наибольший возможный: {most}"
  en: "The mean of the members' points, out of {most}"
points: {kk: "ең жоғары балл – {most}", ru: "наибольший балл – {most}", en: "points up to {most}"}
quorum: {kk: "Кворум", ru: "Кворум", en: "Quorum"}
quorum-at_least: {kk: "құрамның кемінде {share} бөлігі", ru: "не менее {share} состава", en: "at least {share} of the members"}
quorum-more_than: {kk: "құрамның {share} бөлігінен көп", ru: "более {share} состава", en: "more than {share} of the members"}
first-call: {kk: "Өтініштерді алғашқы қабылдау", ru: "Первый приём заявлений", en: "The first call"}
no-call: {kk: "жарияланбаған", ru: "не объявлен", en: "not announced"}

mci: {kk: "{number}\_АЕК", ru: "{number}\_МРП", en: "{number}\_MCI"}
calculated: {kk: "формула бойынша есептеледі", ru: "рассчитывается по формуле", en: "calculated by a formula"}
up-to: {kk: "ең көбі {amount}", ru: "до {amount}", en: "up to {amount}"}
every-month: {kk: "ай сайын", ru: "ежемесячно", en: "every month"}
every-quarter: {kk: "тоқсан сайын", ru: "раз в квартал", en: "every quarter"}
every-half-year: {kk: "жарты жылда бір рет", ru: "раз в полгода", en: "every half year"}
times: {kk: "барлығы {times} рет", ru: "всего выплат – {times}", en: "{times} in all"}
family: {kk: "отбасына", ru: "на семью", en: "per family"}
within: {kk: "өтініш беру мерзімі – {term}", ru: "на обращение – {term}", en: "to be claimed within {term}"}
valid: {kk: "қолданылу мерзімі – {term}", ru: "срок действия – {term}", en: "valid for {term}"}
threshold: {kk: "{percent}\_%, есептеу кезеңі – {period}", ru: "{percent}\_%, расчётный период – {period}", en: "{percent}%, averaged over {period}"}
required: {kk: "міндетті", ru: "обязателен", en: "required"}
optional: {kk: "бар болса", ru: "если есть", en: "optional"}
no-paragraph: {kk: "тармағы көрсетілмеген", ru: "пункт не указан", en: "no paragraph is cited"}
from-own-month: {kk: "төлем сол айдан бастап тоқтайды", ru: "выплаты прекращаются с этого же месяца", en: "payments stop from that month"}
from-next-month: {kk: "төлем келесі айдан бастап тоқтайды", ru: "выплаты прекращаются со следующего месяца", en: "payments stop from the next month"}
assumed: {kk: "Бұл болжам: тармағы көрсетілмеген.", ru: "Это допущение: пункт не указан.", en: "This is assumed: no paragraph is cited."}
no-text: {kk: "мәтін жоқ", ru: "текста нет", en: "no text"}
eligibility: {kk: "Кім ала алады", ru: "Кто может получить", en: "Who qualifies"}
channels: {kk: "Өтінішті үйден беру", ru: "Подача заявления из дома", en: "Filing from home"}
online: {kk: "болады", ru: "разрешена", en: "allowed"}
counter-only: {kk: "болмайды, тек кеңседе", ru: "нет, только в канцелярии", en: "no, only at the counter"}
units: {kk: "Елді мекендер", ru: "Населённые пункты", en: "Settlements"}
units-removed:
  kk: "Алып тасталады: {names}. Олардың қызметкерлері басталған істерді аяқтайды, бірақ жаңа іс алмайды."
  ru: "Будут убраны: {names}. Их сотрудники закончат начатые дела, но новых не получат."
  en: "To be removed: {names}. Their officials finish the running cases, but get no new ones."
units-added:
  kk: "Қосылады: {names}. Жариялаған соң олардың қызметкерлеріне рөл беріңіз."
  ru: "Будут добавлены: {names}. После публикации выдайте роли их сотрудникам."
  en: "To be added: {names}. After publishing, grant roles to their officials."
not-set: {kk: "белгіленбеген", ru: "не ограничивается", en: "no limit"}
blank: {kk: "толтырылмаған", ru: "не заполнены", en: "not filled in"}

from-receipt: {kk: "Өтініш қабылданған сәттен бастап", ru: "С момента приёма заявления", en: "From the receipt of the application"}
from-call-close: {kk: "Өтініш қабылдау аяқталған сәттен бастап", ru: "С окончания приёма заявлений", en: "From the close of the call"}
from-ready: {kk: "Алдыңғы қадамдар аяқталған сәттен бастап", ru: "С завершения предыдущих шагов", en: "From the end of the steps before it"}
from-day: {kk: "Тізімде көрсетілген күннен бастап", ru: "Со дня, к которому составлен список", en: "From the day of the list"}
from-step: {kk: "«{action}» қадамынан кейін", ru: "После шага «{action}»", en: "After the step “{action}”"}

no-ceiling:
  kk: Шегі жоқ, сондықтан кез келген соманы сұрауға болады. Актіңізде шек болса, оны жазыңыз.
  ru: Предела нет, поэтому запросить можно любую сумму. Если в вашем акте он есть, впишите его.
  en: Without a ceiling, an applicant can ask for any sum. If your act has one, enter it.
sum:
  kk: "Бұл мерзім қадамдардың мерзімдеріне сәйкес келмейді: олардың қосындысы – {sum}."
  ru: "Этот срок не сходится со сроками шагов: вместе они дают {sum}."
  en: "This limit does not match those of the steps, which add up to {sum}."
total-and-call:
  kk: Жалпы мерзім өтініш қабылданғаннан басталады, ал қарау қабылдау аяқталғанын күтеді. Қабылдау ұзаққа созылса, мерзім бұзылады.
  ru: Общий срок идёт с приёма заявления, а рассмотрение ждёт окончания приёма. Если приём долгий, срок будет нарушен.
  en: This limit runs from receipt, but the review waits for the call to close. After a long call it will be missed.
ranking-before-close:
  kk: Бұл мерзім қабылдау аяқталмай тұрып басталады, ал рейтинг оның аяқталуын күтеді. Ерте берілген өтініштердің мерзімі өтіп кетуі мүмкін.
  ru: Этот срок начинается до окончания приёма, а рейтинг ждёт его окончания. Ранние заявления могут оказаться просрочены.
  en: This limit starts before the call closes, but the ranking waits for that. Early applications can become overdue.
ranking-before-steps:
  kk: Рейтинг соңғы өтінішті күтеді, ал оның алдыңғы қадамдарына бұдан көп уақыт берілген. Бұл мерзімді ұзартыңыз.
  ru: Рейтинг ждёт последнее заявление, а на его предыдущие шаги отведено больше времени. Увеличьте этот срок.
  en: The ranking waits for the last application, whose earlier steps may take longer than this. Lengthen this limit.
divided-ranking:
  kk: Қазір қабылдау жүріп жатыр. Берілген өтініштер бұрынғы ережемен жеке отырыста бағаланады. Өлшемшарттарды, өту балын және кворумды қабылдау аяқталған соң өзгерткен дұрыс.
  ru: Сейчас идёт приём. Уже поданные заявления оценят по прежним правилам на отдельном заседании. Критерии, проходной балл и кворум лучше менять после приёма.
  en: A call is open. Applications that are already filed will be ranked by the former rules at a separate sitting. It is better to change the criteria, pass mark and quorum after the call.
two-terms:
  kk: "Актінің тармақтары бұған әртүрлі мерзім белгілейді: {paragraphs}. Осында жазылғаны қолданылады."
  ru: "Пункты акта называют здесь разные сроки: {paragraphs}. Действует тот, что указан тут."
  en: "The act's paragraphs give different limits for this: {paragraphs}. The one shown here applies."
untimed-outcome:
  kk: Мерзім тек осы нәтиже үшін белгіленген. Басқа нәтижеде бұл қадамның мерзімі жоқ.
  ru: Срок установлен только для этого исхода. При другом исходе у шага срока нет.
  en: The limit applies to this outcome only. With another outcome the step has no limit.

part-gives: {kk: "көмектің мөлшерлері", ru: "размеры помощи", en: "the amounts"}
part-asks: {kk: "ең көп сома", ru: "предельная сумма", en: "the ceiling"}
part-means: {kk: "табыс шегі", ru: "порог дохода", en: "the income threshold"}
part-total: {kk: "жалпы мерзім", ru: "общий срок", en: "the total time limit"}
part-documents: {kk: "құжаттар тізбесі", ru: "перечень документов", en: "the documents"}
part-title: {kk: "атаулар", ru: "названия", en: "the titles"}
part-form: {kk: "өтініш нысаны", ru: "форма заявления", en: "the application form"}
part-refusal_grounds: {kk: "бас тарту негіздері", ru: "основания отказа", en: "the grounds for refusal"}
part-body: {kk: "комиссияның өзге ережелері", ru: "прочие правила комиссии", en: "the commission's other rules"}
part-expertise: {kk: "сараптама өлшемшарттары", ru: "критерии экспертизы", en: "the experts' criteria"}
part-obligations: {kk: "алушының міндеттемелері", ru: "обязательства получателя", en: "the recipient's obligations"}
part-rules: {kk: "есептегі сандар", ru: "числа в расчёте", en: "the numbers in the calculation"}
part-offices: {kk: "қатысатын органдар", ru: "участвующие органы", en: "the offices that take part"}
part-working_time: {kk: "жұмыс уақыты", ru: "рабочее время", en: "the working hours"}
part-eligibility: {kk: "қызметті кім ала алады", ru: "кому положена услуга", en: "who qualifies"}
part-filing: {kk: "өтінішті кім және қалай береді", ru: "кто и как подаёт заявление", en: "who applies and how"}
part-steps: {kk: "қадамдардың реті", ru: "порядок шагов", en: "the order of the steps"}
part-other: {kk: "өзге мәліметтер", ru: "прочие сведения", en: "other details"}
category-of: {kk: "{paragraph} санаты", ru: "Категория {paragraph}", en: "Category of {paragraph}"}
category-number: {kk: "№ {number} санат", ru: "Категория № {number}", en: "Category no. {number}"}
