# Texts of the evaluation pages, for evaluators, evaluated bodies and reporters.
evaluations: {kk: "Бағалау", ru: "Оценка", en: "Evaluation"}
years: {kk: "Жылдар", ru: "Годы", en: "Years"}
points-of: {kk: "{0} / {1}", ru: "{0} / {1}", en: "{0} / {1}"}
evaluations-how:
  kk: Мемлекеттік органдар мемлекеттік мүлікті қаншалықты тиімді басқарады
  ru: Насколько эффективно государственные органы управляют государственным имуществом
  en: How efficiently state bodies manage state property
no-evaluations: {kk: "Әзірге бағалау ашылмаған.", ru: "Пока ни одна оценка не открыта.", en: "No evaluation is open yet."}
compare: {kk: "Органдар мен жылдарды салыстыру", ru: "Сравнить органы и годы", en: "Compare bodies and years"}
is-approved: {kk: "Бекітілді", ru: "Утверждено", en: "Approved"}
of-most: {kk: "балл, ең көбі {0}", ru: "из {0} баллов", en: "of {0} points"}
organisations: {kk: "Ұйымдар", ru: "Организации", en: "Organisations"}
all-organisations: {kk: "Барлық ұйым", ru: "Все организации", en: "All organisations"}
counted-organisations: {kk: "Есепті жылы саналатыны: {0}", ru: "Учитываются в отчётном году: {0}", en: "Counted in the reporting year: {0}"}
counts-until-answered: {kk: "Жауап берілгенше ұйым есепке алынады", ru: "Пока нет ответа, организация учитывается", en: "Until this is answered, the organisation counts"}
my-organisations: {kk: "Менің ұйымдарым", ru: "Мои организации", en: "My organisations"}
sheet-on-paper: {kk: "Бағалау парағы", ru: "Оценочный лист", en: "Evaluation sheet"}
versions: {kk: "Бекітілген нұсқалар", ru: "Утверждённые версии", en: "Approved versions"}
version: {kk: "{0}-нұсқа", ru: "Версия {0}", en: "Version {0}"}
what-is-missing: {kk: "Не жетіспейді және кімнен", ru: "Чего не хватает и от кого", en: "Missing facts and who must report them"}
all-that-lack: {kk: "Мәліметі толық емес барлық ұйым", ru: "Все организации, где чего-то не хватает", en: "All organisations with missing facts"}
from-whom: {kk: "Ұсынатын – {0}", ru: "Представляет {0}", en: "From {0}"}
contradictory: {kk: "мәліметтер қайшы", ru: "сведения противоречат друг другу", en: "reports contradict each other"}
sheet-of-points: {kk: "Балдар", ru: "Баллы", en: "Points"}
being-counted:
  kk: "{0} ұйымның жаңа мәліметтері есептеліп жатыр"
  ru: "Подсчитываются новые сведения {0} организации|Подсчитываются новые сведения {0} организаций|Подсчитываются новые сведения {0} организаций"
  en: "New facts of {0} organisation are still being counted|New facts of {0} organisations are still being counted"
which-organisations: {kk: "Қай ұйымдар", ru: "Какие организации", en: "Which organisations"}
row: {kk: "{0}-жол", ru: "Строка {0}", en: "Row {0}"}
objections: {kk: "Қарсылықтар", ru: "Возражения", en: "Objections"}
upheld: {kk: "Қабылданды", ru: "Принято", en: "Upheld"}
not-upheld: {kk: "Қабылданбады", ru: "Не принято", en: "Not upheld"}
not-answered: {kk: "Жауап әлі берілмеген", ru: "Ответа ещё нет", en: "Not answered yet"}
that-lack: {kk: "Мәліметі толық емес", ru: "Не хватает сведений", en: "With missing facts"}
that-cost: {kk: "Балды төмендететін", ru: "Снижают балл", en: "Lowering the score"}
costs-points: {kk: "балды төмендетеді, жолдар: {0}", ru: "снижает балл, строки: {0}", en: "lowers the score in rows: {0}"}
not-counted-this-year: {kk: "Есепті жылы саналмайды", ru: "В отчётном году не учитывается", en: "Not counted in the reporting year"}
not-state-controlled:
  kk: Ұйымды мемлекет бақыламайды, сондықтан ол парақтың бірде-бір жолында есепке алынбайды (Қағидалардың 5-тармағы).
  ru: Организацию не контролирует государство, поэтому она не учитывается ни в одной строке листа (пункт 5 Правил).
  en: The state does not control this company, so it counts in no row of the sheet (Rules §5).
counts-last-year-only:
  kk: Ұйым есепті жылы жабылған немесе сатылған. Оның тек өткен жылғы нәтижесі есепке алынады.
  ru: Организация закрыта или продана в отчётном году. Учитывается только её результат за прошлый год.
  en: The organisation was closed or sold in the reporting year. Only its result of the year before counts.
left-out: {kk: "Есептен шығарылған: {0}", ru: "Исключена: {0}", en: "Excluded: {0}"}
no-organisations: {kk: "Мұндай ұйым жоқ.", ru: "Таких организаций нет.", en: "No organisations found."}
set-aside: {kk: "Есепке алынбайды", ru: "Не учитывается", en: "Not counted"}
not-reported: {kk: "Мәлімет берілмеген", ru: "Не представлено", en: "Not reported"}
how-it-came: {kk: "Кім не енгізді", ru: "Кто что внёс", en: "Who reported what"}
what-was-said: {kk: "Не жазылды", ru: "Что записано", en: "Submitted values"}
parts-of-sheet: {kk: "Парақтың бөлімдері", ru: "Части листа", en: "Parts of the sheet"}
nothing-approved: {kk: "Бұл бөлімде әзірге ештеңе бекітілмеген.", ru: "В этой части ещё ничего не утверждено.", en: "Nothing has been approved in this part yet."}
taken: {kk: "Кесте жүктелді, ұйымдар: {0}, жаңалығы бары: {1}", ru: "Таблица загружена, организаций: {0}, с новыми сведениями: {1}", en: "The table was imported. Organisations: {0}, with changes: {1}"}
taken-before: {kk: "Бұл файл бұрын жүктелген, ештеңе өзгермеді", ru: "Этот файл уже загружали, ничего не изменилось", en: "This file was imported before, so nothing has changed"}
sent-before-this: {kk: "Жіберілген кестелер", ru: "Отправленные таблицы", en: "Uploaded tables"}
rows-of: {kk: "{1} жолдың {0} өңделді", ru: "Строк: {0} из {1}", en: "Rows: {0} of {1}"}
to-mend: {kk: "Кестеде нені түзету керек", ru: "Что исправить в таблице", en: "What to correct in the table"}
sheet: {kk: "«{0}» парағы", ru: "Лист «{0}»", en: "Sheet “{0}”"}
evaluation-of: {kk: "{0} жылғы бағалау", ru: "Оценка за {0} год", en: "Evaluation of {0}"}
no-evaluations-how: {kk: "Алдымен бағаланатын органдарды қосып, содан кейін жылды ашыңыз.", ru: "Сначала добавьте оцениваемые органы, затем откройте год.", en: "First add the bodies that are evaluated, then open a year."}
nothing-reported: {kk: "Әзірге есепке алынатын бірде-бір ұйым енгізілмеген.", ru: "Пока не внесена ни одна учитываемая организация.", en: "No organisation that counts has been entered yet."}
facts-lack: {kk: "Мәлімет толық болмайынша балдарды есептеу мүмкін емес.", ru: "Пока сведений не хватает, рассчитать баллы нельзя.", en: "The points can't be computed while facts are missing."}
facts-whole: {kk: "Енгізілген ұйымдардың мәліметі толық. Балдар әзірге алдын ала.", ru: "По внесённым организациям есть всё. Баллы пока предварительные.", en: "No facts are missing for the organisations entered. The points are provisional."}
this-part: {kk: "Осы бөлім", ru: "Эта часть", en: "This part"}
all-parts: {kk: "Барлық бөлім", ru: "Все части", en: "All parts"}
in-all: {kk: "Жиыны", ru: "Итого", en: "Total"}
name-or-bin: {kk: "Атауы немесе БСН", ru: "Название или БИН", en: "Name or BIN"}
bin-and-region: {kk: "БСН {0} · өңір {1}", ru: "БИН {0} · регион {1}", en: "BIN {0} · region {1}"}
sheet-not-begun: {kk: "Басталмаған", ru: "Не начат", en: "Not begun"}
no-such-bodies: {kk: "Мұндай орган жоқ.", ru: "Таких органов нет.", en: "No bodies found."}
incomplete-organisations: {kk: "{0} ұйым бойынша", ru: "по {0} организации|по {0} организациям|по {0} организациям", en: "of {0} organisation|of {0} organisations"}
turn-evaluator: {kk: "Кезек бағалаушыда", ru: "Шаг за оценщиком", en: "Evaluator's turn"}
turn-evaluated-body: {kk: "Кезек органда", ru: "Шаг за органом", en: "Body's turn"}
delivered-email: {kk: "Хат жіберілді", ru: "Отправлено письмо", en: "E-mailed"}
delivered-paper: {kk: "Қағаз түрінде тапсырылды", ru: "Вручён на бумаге", en: "Delivered on paper"}
delivered-portal: {kk: "Порталда алынды", ru: "Получен на портале", en: "Received on the portal"}
delivery-unknown: {kk: "Парақтың органға тапсырылғаны жазылмаған.", ru: "Вручение листа органу не записано.", en: "No delivery to the body is recorded."}
undelivered-how:
  kk: Тапсырылмаған парақтар бойынша қарсылық мерзімі басталмайды. Хат бірнеше минутта кетпесе, оларды қағаз түрінде тапсырыңыз.
  ru: По невручённым листам срок возражений не идёт. Если письмо не ушло за несколько минут, вручите их на бумаге.
  en: The time to object does not run for undelivered sheets. If no e-mail goes out within a few minutes, deliver them on paper.
undelivered-sheet:
  kk: Органға хат әзірге кетпеген, қарсылық мерзімі басталған жоқ. Пошта бапталмаған болса немесе органның мекенжайы бар қызметкері болмаса, парақты қағаз түрінде тапсыру керек.
  ru: Письмо органу пока не ушло, и срок возражений не идёт. Если почта не настроена или у органа нет сотрудника с адресом, лист нужно вручить на бумаге.
  en: No e-mail has gone to the body yet, so the time to object is not running. If mail is not set up, or the body has no user with an address, the sheet must be delivered on paper.
undelivered-own-sheet:
  kk: Парақ дайын. Келісуге немесе қарсылық білдіруге қазір де болады, ал мерзім тапсырылған күннен басталады.
  ru: Лист готов. Согласиться или возразить можно уже сейчас, а срок пойдёт со дня вручения.
  en: The sheet is ready. You can already agree or object. The time to object counts from its delivery.
batch-compute-points: {kk: "Балдарды есептеу", ru: "Рассчитать баллы", en: "Compute the points"}
batch-compute-and-send: {kk: "Есептеп, бірден жіберу", ru: "Рассчитать и сразу направить", en: "Compute and send at once"}
batch-send-sheet: {kk: "Органдарға жіберу", ru: "Направить органам", en: "Send to the bodies"}
batch-record-sheet-delivery: {kk: "Тапсырылғанын жазу", ru: "Записать вручение", en: "Record deliveries"}
batch-approve-sheet: {kk: "Парақтарды бекіту", ru: "Утвердить листы", en: "Approve the sheets"}
batch-compute-points-done: {kk: "Есептелген парақтар: {0}", ru: "Рассчитано листов: {0}", en: "Sheets computed: {0}"}
batch-send-sheet-done: {kk: "Тапсыруға дайын парақтар: {0}", ru: "Готово к вручению листов: {0}", en: "Sheets ready for delivery: {0}"}
batch-record-sheet-delivery-done: {kk: "Тапсырылғаны жазылған парақтар: {0}", ru: "Записано вручение листов: {0}", en: "Deliveries recorded: {0}"}
batch-approve-sheet-done: {kk: "Бекітілген парақтар: {0}", ru: "Утверждено листов: {0}", en: "Sheets approved: {0}"}
batch-closes: {kk: "Белгіленген парақтар бойынша мәлімет жинау жабылады.", ru: "Сбор сведений по отмеченным листам закроется.", en: "The ticked sheets accept no more facts."}
batch-enter-days:
  kk: Парақтарды қағаз түрінде алған органдардың тұсына күнін жазыңыз, қалғандарын бос қалдырыңыз.
  ru: Укажите день у тех органов, которые получили листы на бумаге, а остальные пропустите.
  en: Enter the day for each body that got its sheets on paper, and leave the others empty.
batch-tick-sheets: {kk: "Кемінде бір парақты белгілеңіз.", ru: "Отметьте хотя бы один лист.", en: "Tick at least one sheet."}
batch-nothing-waits: {kk: "Мұны күтіп тұрған парақ жоқ.", ru: "Нет листов, которые этого ждут.", en: "No sheet is waiting for this."}
batch-failed: {kk: "Орындалмаған парақтар", ru: "Где не получилось", en: "Where it failed"}
no-sheet-chosen: {kk: "Бірде-бір парақ таңдалмаған", ru: "Не выбрано ни одного листа", en: "No sheet is chosen"}
sheet-changed:
  kk: Сіз тізімді ашқаннан кейін парақ өзгерді. Оны қайта қараңыз.
  ru: Лист изменился после того, как вы открыли список. Посмотрите его заново.
  en: The sheet has changed since you opened the list. Look at it again.
tick-sheets: {kk: "Барлығын белгілеу", ru: "Отметить все", en: "Tick all"}
untick-sheets: {kk: "Барлық белгіні алып тастау", ru: "Снять все отметки", en: "Untick all"}
day-of-delivery: {kk: "Тапсырылған күн", ru: "День вручения", en: "Day of delivery"}
evaluated-body-column: {kk: "Мемлекеттік орган", ru: "Государственный орган", en: "State body"}
