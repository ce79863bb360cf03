not-your-organisation:
  title: {kk: "Бұл ұйым сіздің мәліметтеріңізге кірмейді", ru: "Эта организация не относится к вашим", en: "You are not a reporter for this organisation"}
  detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
  fix: {kk: "Оператордан осы ұйым бойынша рөл сұраңыз.", ru: "Попросите у оператора роль для этой организации.", en: "Ask the operator for the role for this organisation."}
cant-be-printed:
  title: {kk: "Мәтінде қағазға басылмайтын таңбалар бар", ru: "В тексте есть знаки, которые не печатаются на бумаге", en: "The text has characters that can't be printed in documents"}
  fix: {kk: "Кирилл не латын әріптерімен, цифрлармен және тыныс белгілерімен бір жолға жазыңыз.", ru: "Напишите в одну строку кириллицей или латиницей, цифрами и знаками препинания.", en: "Write it on one line, in Cyrillic or Latin letters, digits and punctuation."}
unknown-body:
  title: {kk: "Мұндай мемлекеттік орган тіркелмеген", ru: "Такой государственный орган не зарегистрирован", en: "No such state body is registered"}
  fix: {kk: "Алдымен органды тіркеңіз.", ru: "Сначала зарегистрируйте орган.", en: "Register the body first."}
unknown-evaluation:
  title: {kk: "Мұндай бағалау жоқ", ru: "Такой оценки нет", en: "There is no such evaluation"}
  fix: {kk: "Бағалаулар тізімінен таңдаңыз.", ru: "Выберите оценку из списка.", en: "Choose one from the list of evaluations."}
unknown-organisation:
  title: {kk: "Бұл ұйым бойынша ештеңе ұсынылмаған", ru: "По этой организации ничего не представлено", en: "Nothing was reported for this organisation"}
  detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
  fix: {kk: "БСН-ді тексеріңіз немесе фактілерді ұсыныңыз.", ru: "Проверьте БИН или представьте факты.", en: "Check the BIN, or report its facts."}
unknown-row:
  title: {kk: "Парақтың бұл бөлімінде мұндай жол жоқ", ru: "В этой части листа нет такой строки", en: "This part of the sheet has no such row"}
  detail: {kk: "Жолдар: {rows}.", ru: "Строки: {rows}.", en: "Rows: {rows}."}
  fix: {kk: "Осы жолдардың бірін көрсетіңіз.", ru: "Укажите одну из этих строк.", en: "Name one of these rows."}
cant-be-counted:
  title: {kk: "Кейбір ұйымдардың фактілері есептелмейді", ru: "Факты некоторых организаций не поддаются подсчёту", en: "The facts reported for some organisations can't be counted"}
  detail: {kk: "БСН: {organisations}.", ru: "БИН: {organisations}.", en: "BIN: {organisations}."}
  fix: {kk: "Операторға хабарлаңыз: ол кідіртілген фактілерді қарайды.", ru: "Сообщите оператору: он разберёт задержанные факты.", en: "Ask the operator to check the events that failed to process."}
view-behind:
  title: {kk: "Жаңа фактілер әлі есептелмеген", ru: "Новые факты ещё не подсчитаны", en: "The newest facts aren't counted yet"}
  detail: {kk: "Ұйымдар саны: {organisations}.", ru: "Организаций: {organisations}.", en: "Organisations: {organisations}."}
  fix: {kk: "Бір сәттен кейін қайталаңыз.", ru: "Повторите через мгновение.", en: "Try again in a moment."}
other-kind-of-organisation:
  title: {kk: "Ұйым парақтың бұл бөліміне жатпайды", ru: "Организация не относится к этой части листа", en: "The organisation belongs to another part of the sheet"}
  detail: {kk: "БСН {organisation}; бұл бөлім: {kind:organisations}.", ru: "БИН {organisation}; эта часть: {kind:organisations}.", en: "BIN {organisation}; this part is about: {kind:organisations}."}
  fix: {kk: "Ұйым түрін немесе бағалауды түзетіңіз.", ru: "Исправьте вид организации или выберите другую оценку.", en: "Correct the kind, or report it in the other evaluation."}
said-twice:
  title: {kk: "Бір дереккөз бойынша екі түрлі мәлімет берілген", ru: "По одному источнику сказано двояко", en: "One source gives two different values"}
  detail: {kk: "БСН {organisation}: {fact:facts}.", ru: "БИН {organisation}: {fact:facts}.", en: "BIN {organisation}: {fact:facts}."}
  fix: {kk: "Біреуін қалдырыңыз немесе дереккөзін нақтылаңыз.", ru: "Оставьте одно или уточните источник.", en: "Keep one of them, or give each its own source."}
misplaced-fact:
  title: {kk: "Факт бұл кезеңде болуы мүмкін емес", ru: "Такого факта в этом периоде быть не может", en: "The fact does not belong to this period"}
  detail: {kk: "БСН {organisation}: {fact:facts}; есепті кезең: {period}.", ru: "БИН {organisation}: {fact:facts}; отчётный период: {period}.", en: "BIN {organisation}: {fact:facts}; the reporting period is {period}."}
  fix: {kk: "Жылды не күндерді түзетіңіз: тексерулер мен мерзімдер осы кезеңде болады, ешбір күн фактінің өз күнінен кейін болмайды. Кезеңде болмаған ұйым бағаланбайды: оны алып тастаңыз.", ru: "Исправьте год или дни: проверки и сроки лежат в этом периоде, и ни один день не позже даты самого факта. Организация, которой в этом периоде не было, не оценивается: исключите её.", en: "Correct the year or the dates. Audits and deadlines must be within the period, and no date may be later than the fact's own date. Exclude an organisation that did not exist in the period."}
scope-not-in-edition:
  title: {kk: "Бұл бағалауда әр ұйым толық есепке алынады", ru: "В этой оценке каждая организация учитывается полностью", en: "In this evaluation every organisation counts in full"}
  detail: {kk: "БСН {organisation}. Бағалау шкаланың бұрынғы редакциясы бойынша ашылған.", ru: "БИН {organisation}. Оценка открыта по прежней редакции шкалы.", en: "BIN {organisation}. The evaluation was opened under the earlier edition of the scale."}
  fix: {kk: "Жабылған, сатылған немесе мемлекет бақыламайтын ұйымды енгізбеңіз. Енгізіліп қойса, оны бағалаушы орган есептен шығарады.", ru: "Не вносите закрытую, проданную или не контролируемую государством организацию. Если она уже внесена, её исключает оценивающий орган.", en: "Do not report an organisation that was closed or sold, or that the state does not control. If it is already entered, the evaluating authority excludes it."}
assumed-by-others:
  title: {kk: "Фактіні тек бағалаушы орган болжай алады", ru: "Принять факт предположительно может только оценивающий орган", en: "Only the evaluating authority may assume a fact"}
  detail: {kk: "БСН {organisation}: {fact:facts}.", ru: "БИН {organisation}: {fact:facts}.", en: "BIN {organisation}: {fact:facts}."}
  fix: {kk: "Дереккөзін көрсетіңіз.", ru: "Укажите источник.", en: "Name the source."}
left-out-counts-nowhere:
  title: {kk: "Ұйым есептен шығарылған", ru: "Организация исключена из подсчёта", en: "The organisation is excluded from the count"}
  detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
  fix: {kk: "Оны бағалаушы орган себебін көрсетіп қайта қоса алады.", ru: "Оценивающий орган может снова учесть её, указав причину.", en: "The evaluating authority can include it again, with a reason."}
import-under-way:
  title: {kk: "Бұл файл қазір импортталып жатыр", ru: "Этот файл сейчас импортируется", en: "This file is being imported just now"}
  detail: {kk: "Бақылау сомасы: {file}.", ru: "Контрольная сумма: {file}.", en: "Checksum: {file}."}
  fix: {kk: "Аяқталуын күтіңіз: барысы импорттар тізімінде; қайта жіберсеңіз, нәтижесін аласыз.", ru: "Дождитесь окончания: ход виден в списке импортов; отправив файл снова, вы узнаете итог.", en: "Wait until it finishes. The list of imports shows its progress. If you send the file again afterwards, you get the result of this import."}
wrong-file:
  title: {kk: "Файлда қате жолдар бар, одан ештеңе алынбады", ru: "В файле есть ошибки, из него ничего не взято", en: "The file has mistakes, so nothing was imported"}
  detail: {kk: "Қателер саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
  fix: {kk: "Көрсетілген ұяшықтарды түзетіп, файлды қайта жіберіңіз.", ru: "Исправьте указанные ячейки и отправьте файл снова.", en: "Correct the cells listed, then send the file again."}
wrong-cells:
  title: {kk: "Кейбір мәліметтер түсініксіз жазылған", ru: "Часть сведений записана непонятно", en: "Some facts can't be read"}
  fix: {kk: "Көрсетілген жерлерді түзетіңіз, басқасы орнында.", ru: "Исправьте отмеченные места, остальное сохранено в форме.", en: "Correct the marked fields. The rest of your input is kept."}
no-edition-then:
  title: {kk: "Бұл кезеңге қолданылатын бағалау ережесі жоқ", ru: "Для этого периода нет действовавших правил оценки", en: "No evaluation rules were in force then"}
  detail: {kk: "Кезең: {period}.", ru: "Период: {period}.", en: "Period: {period}."}
  fix: {kk: "Басқа кезеңді таңдаңыз.", ru: "Выберите другой период.", en: "Choose another period."}
period-not-over:
  title: {kk: "Есепті кезең әлі аяқталған жоқ", ru: "Отчётный период ещё не закончился", en: "The reporting period isn't over"}
  detail: {kk: "Кезең: {period}.", ru: "Период: {period}.", en: "Period: {period}."}
  fix: {kk: "Бағалауды кезең аяқталғаннан кейін ашыңыз.", ru: "Откройте оценку после окончания периода.", en: "Open the evaluation once the year has passed."}
unknown-part:
  title: {kk: "Бағалау парағында мұндай бөлім жоқ", ru: "В оценочном листе нет такой части", en: "The sheet has no such part"}
  detail: {kk: "Бөлімдері: {parts}.", ru: "Части: {parts}.", en: "Its parts: {parts}."}
  fix: {kk: "Солардың бірін көрсетіңіз.", ru: "Укажите одну из них.", en: "Name one of them."}
reporting-closed:
  title: {kk: "Бағалау енді факт қабылдамайды", ru: "Оценка больше не принимает факты", en: "The evaluation does not accept facts now"}
  detail: {kk: "Кезеңі: {stage:stages}.", ru: "Стадия: {stage:stages}.", en: "Its stage: {stage:stages}."}
  fix: {kk: "Бағалаушы орган бағалауды себебін көрсетіп қайта аша алады.", ru: "Оценивающий орган может открыть её снова, указав причину.", en: "The evaluating authority can reopen it, with a reason."}
still-open:
  title: {kk: "Фактілер әлі қабылданып жатыр", ru: "Факты ещё принимаются", en: "Facts are still being reported"}
  fix: {kk: "Алдымен қабылдауды жабыңыз.", ru: "Сначала закройте приём.", en: "Close the reporting first."}
other-import-under-way:
  title: {kk: "Басқа файл толық қабылданған жоқ", ru: "Другой файл принят не до конца", en: "The import of another file is unfinished"}
  detail: {kk: "Бақылау сомасы: {file}.", ru: "Контрольная сумма: {file}.", en: "Checksum: {file}."}
  fix: {kk: "Сол файлды қайта жіберіңіз немесе себебін көрсетіп бас тартыңыз.", ru: "Отправьте этот файл снова или откажитесь от него, указав причину.", en: "Send that file again, or abandon its import with a reason."}
facts-missing:
  title: {kk: "Деректер жеткіліксіз", ru: "Недостаточно данных", en: "There isn't enough data"}
  detail: {kk: "Жолдар: {rows}; жетіспейтін фактілер саны: {facts}.", ru: "Строки: {rows}; не хватает фактов: {facts}.", en: "Rows: {rows}; facts that are missing or contradictory: {facts}."}
  fix: {kk: "Парақта не және кімнен күтілетіні көрсетілген; қайта ашып толықтырыңыз.", ru: "В листе указано, чего и от кого не хватает; откройте оценку снова и дополните.", en: "The sheet shows what is missing, and from whom. Reopen the evaluation and complete the facts."}
not-computed:
  title: {kk: "Балдар әлі есептелмеген", ru: "Баллы ещё не рассчитаны", en: "There are no figures yet"}
  fix: {kk: "Алдымен қабылдауды жауып, есептеңіз.", ru: "Сначала закройте приём и рассчитайте.", en: "Close the reporting and compute them first."}
not-sent:
  title: {kk: "Парақ органға жіберілмеген", ru: "Лист органу не направлен", en: "The body hasn't been sent its sheet"}
  fix: {kk: "Алдымен парақты жіберіңіз.", ru: "Сначала направьте лист.", en: "Send it first."}
sent-already:
  title: {kk: "Парақ органға жіберіліп қойған", ru: "Лист уже направлен органу", en: "The body has its sheet already"}
  fix: {kk: "Өзгерту үшін бағалауды себебін көрсетіп қайта ашыңыз.", ru: "Чтобы изменить его, откройте оценку снова, указав причину.", en: "To change it, reopen the evaluation with a reason."}
objections-over:
  title: {kk: "Қарсылық білдіру мерзімі аяқталды немесе орган келіскен", ru: "Срок возражений истёк или орган согласился", en: "The deadline for objections has passed"}
  detail: {kk: "Мерзім: {due}.", ru: "Срок: {due}.", en: "They were due by {due}."}
  fix: {kk: "Бағалаушы органға жүгініңіз.", ru: "Обратитесь к оценивающему органу.", en: "Contact the evaluating authority."}
ground-not-listed:
  title: {kk: "Қарсылықтың мұндай негізі жоқ", ru: "Такого основания для возражения нет", en: "There is no such ground for an objection"}
  detail: {kk: "Негіздер: {grounds}.", ru: "Основания: {grounds}.", en: "Grounds: {grounds}."}
  fix: {kk: "Солардың бірін көрсетіңіз.", ru: "Укажите одно из них.", en: "Name one of these."}
no-such-objection:
  title: {kk: "Мұндай қарсылық жоқ", ru: "Такого возражения нет", en: "There is no such objection"}
  fix: {kk: "Нөмірін тексеріңіз.", ru: "Проверьте номер.", en: "Check its number."}
answered-already:
  title: {kk: "Қарсылыққа жауап берілген", ru: "На возражение уже дан ответ", en: "The objection was answered already"}
  fix: {kk: "Жауап өзгермейді; қажет болса бағалауды қайта ашыңыз.", ru: "Ответ не меняется; при необходимости откройте оценку снова.", en: "The answer is final. Reopen the evaluation if necessary."}
objections-unanswered:
  title: {kk: "Қарсылықтарға жауап берілмеген", ru: "На возражения не дан ответ", en: "Objections are unanswered"}
  detail: {kk: "Нөмірлері: {numbers}.", ru: "Номера: {numbers}.", en: "Their numbers: {numbers}."}
  fix: {kk: "Алдымен жауап беріңіз.", ru: "Сначала ответьте на них.", en: "Answer them first."}
objection-upheld:
  title: {kk: "Қабылданған қарсылық ескерілмеген", ru: "Принятое возражение не учтено", en: "An objection was upheld and the fact is not corrected yet"}
  detail: {kk: "Нөмірлері: {numbers}.", ru: "Номера: {numbers}.", en: "Numbers: {numbers}."}
  fix: {kk: "Бағалауды қайта ашып, фактіні түзетіңіз.", ru: "Откройте оценку снова и исправьте факт.", en: "Reopen the evaluation and correct the fact."}
objections-may-come:
  title: {kk: "Орган әлі қарсылық білдіре алады", ru: "Орган ещё может возразить", en: "The body may still object"}
  detail: {kk: "Мерзім: {due}.", ru: "Срок: {due}.", en: "Until {due}."}
  fix: {kk: "Мерзімнің аяқталуын немесе органның келісімін күтіңіз.", ru: "Дождитесь окончания срока или согласия органа.", en: "Wait for the deadline, or for the body's agreement."}
figures-changed:
  title: {kk: "Қол қойылған мәтін қазіргі балдар емес", ru: "Подписаны не нынешние баллы", en: "The signed figures differ from the current ones"}
  detail: {kk: "Бақылау сомасы: {expected}.", ru: "Контрольная сумма: {expected}.", en: "Checksum: {expected}."}
  fix: {kk: "Қазіргі парақты қарап, соған қол қойыңыз.", ru: "Посмотрите нынешний лист и подпишите его.", en: "Read the current sheet and sign that one."}
evaluation-is-approved:
  title: {kk: "Бағалау бекітілген", ru: "Оценка утверждена", en: "The evaluation is approved"}
  fix: {kk: "Түзету үшін себебін көрсетіп жаңа нұсқа бастаңыз.", ru: "Чтобы исправить, начните новую версию с указанием причины.", en: "To correct it, begin a new version with its reason."}
no-such-version:
  title: {kk: "Мұндай нұсқа бекітілмеген", ru: "Такая версия не утверждалась", en: "No such version was approved"}
  fix: {kk: "Нөмірін тексеріңіз.", ru: "Проверьте номер версии.", en: "Check the number of the version."}
body-there:
  title: {kk: "Бұл БСН-мен орган қосылып қойған: {name}", ru: "С этим БИН уже добавлен орган: {name}", en: "A body with this BIN already exists: {name}"}
  fix: {kk: "БСН-ді тексеріңіз немесе сол органның атауын түзетіңіз.", ru: "Проверьте БИН или исправьте название того органа.", en: "Check the BIN, or correct that body's name."}
