# The texts of a sitting's pages.
sitting-number: {kk: "№ {0} отырыс", ru: "Заседание № {0}", en: "Sitting no. {0}"}
agenda-to-print: {kk: "Басып шығаруға арналған күн тәртібі", ru: "Повестка для печати", en: "Agenda to print"}
all-sittings: {kk: "Барлық отырыстар", ru: "Все заседания", en: "All sittings"}
no-sittings: {kk: "Әзірге отырыс жоқ.", ru: "Заседаний пока нет.", en: "There are no sittings yet."}
sitting-column: {kk: "Отырыс", ru: "Заседание", en: "Sitting"}
sitting-when: {kk: "Уақыты мен орны", ru: "Время и место", en: "Time and place"}
sitting-state: {kk: "Күйі", ru: "Состояние", en: "State"}
protocol-number: {kk: "№ {0} хаттама", ru: "Протокол № {0}", en: "Protocol no. {0}"}
sitting-cases: {kk: "Отырыстың істерімен әрекет ету ({0})", ru: "Действие с делами заседания ({0})", en: "Act on the sitting's cases ({0})"}
draft-restored: {kk: "Әлі жазылмаған белгілеріңіз қалпына келтірілді.", ru: "Ваши отметки восстановлены. Они ещё не записаны.", en: "Your marks were restored. They are not recorded yet."}
draft-not-restored: {kk: "Бұл жолдар осы аралықта жазылды, белгілеріңіз оларға қолданылмады:", ru: "Эти строки тем временем записаны, и ваши отметки к ним не относятся:", en: "These rows were recorded meanwhile, so your marks do not apply to them:"}
stale-row: {kk: "Бұл осы аралықта жазылды. Сіз енгізгені жазылмайды: {0}.", ru: "Пока форма была открыта, по этому вопросу сделали другую запись. Ваша не сохранится: {0}.", en: "This was recorded meanwhile. Your input will not be recorded: {0}."}
draft-discard: {kk: "Белгілерді өшіру", ru: "Стереть отметки", en: "Discard the marks"}
draft-needs-script: {kk: "Бетті жаңартпаңыз: жазылмаған белгілер жоғалады.", ru: "Не обновляйте страницу: незаписанные отметки пропадут.", en: "Do not reload the page: unrecorded marks would be lost."}
print-the-protocol: {kk: "Хаттаманы басып шығару", ru: "Распечатать протокол", en: "Print the protocol"}
who-is-present: {kk: "Кім қатысып отыр", ru: "Кто присутствует", en: "Who is present"}
seat-of-chair: {kk: "төраға", ru: "председатель", en: "chair"}
is-absent: {kk: "қатысқан жоқ", ru: "отсутствует", en: "absent"}
what-is-proposed: {kk: "Ұсыныс", ru: "Предложение", en: "Proposal"}
voting: {kk: "Дауыс беру", ru: "Голосование", en: "Vote"}
finding-positive: {kk: "Қорытынды оң", ru: "Заключение положительное", en: "The report is favourable"}
finding-negative: {kk: "Қорытынды теріс", ru: "Заключение отрицательное", en: "The report is unfavourable"}
income-per-head: {kk: "Бір адамға табыс {0}", ru: "Доход {0} на человека", en: "Income of {0} per person"}
income-per-head-above:
  kk: "Бір адамға табыс {0}, шектен жоғары"
  ru: "Доход {0} на человека, выше порога"
  en: "Income of {0} per person, above the limit"
income-of-other-family: {kk: "Табыс есептелгеннен кейін отбасы құрамы өзгерді", ru: "Состав семьи изменился после расчёта дохода", en: "The family changed after the income was calculated"}
income-limit-is: {kk: "Шегі – айына {0}", ru: "Порог – {0} в месяц", en: "The limit is {0} a month"}
helped-this-year: {kk: "Биыл көмек тағайындалған ({0}): {1}", ru: "В этом году уже назначена помощь ({0}): {1}", en: "Already granted this year ({0}): {1}"}
not-granted-twice:
  kk: Бұл көмек жылына бір рет беріледі, сондықтан оны тағайындау мүмкін болмайды.
  ru: Эту помощь дают раз в год, поэтому назначить её не получится.
  en: This benefit is given once a year, so it cannot be granted.
sent-back-because: {kk: "Қайта қарауға қайтарылды: {0}", ru: "Возвращено на повторное рассмотрение: {0}", en: "Sent back to be heard again: {0}"}
voted-again-because: {kk: "Қайта дауыс беру: {0}", ru: "Повторное голосование: {0}", en: "The vote is repeated: {0}"}
kind-of-help: {kk: "Көмек түрі", ru: "Вид помощи", en: "Benefit"}
size-of-help: {kk: "Көмек мөлшері", ru: "Размер помощи", en: "Amount of the benefit"}
no-help-proposed: {kk: "Көмек таңдалмаған", ru: "Помощь не выбрана", en: "No benefit chosen"}
unit-mci: {kk: "АЕК", ru: "МРП", en: "MCI"}
count-of-mci: {kk: "{0} АЕК", ru: "{0} МРП", en: "{0} MCI"}
size-up-to: {kk: "ең көбі {0}", ru: "до {0}", en: "up to {0}"}
all-payments: {kk: "Барлығы {0}", ru: "Всего {0}", en: "{0} in all"}
sum-to-grant: {kk: "Берілетін сома, теңге", ru: "Сколько выделить, тенге", en: "Sum to grant, tenge"}
sum-requested: {kk: "Сұралғаны {0}", ru: "Запрошено {0}", en: "{0} requested"}
all-vote-for: {kk: "Бәрі жақтады", ru: "Все за", en: "All for"}
all-vote-against: {kk: "Бәрі қарсы", ru: "Все против", en: "All against"}
all-vote-split: {kk: "Жеке-жеке", ru: "Поимённо", en: "By name"}
all-vote-later: {kk: "Кейінге", ru: "Отложить", en: "Defer"}
clear-choice: {kk: "Таңдауды алып тастау", ru: "Снять выбор", en: "Clear the choice"}
hand-for: {kk: "Жақтады", ru: "За", en: "For"}
hand-against: {kk: "Қарсы", ru: "Против", en: "Against"}
hand-abstain: {kk: "Қалыс қалды", ru: "Воздержание", en: "Abstains"}
hand-recused: {kk: "Дауыс беруден шеттеді", ru: "Отвод", en: "Recused"}
hands-for: {kk: "Жақтағандар", ru: "За", en: "For"}
hands-against: {kk: "Қарсылар", ru: "Против", en: "Against"}
hands-abstain: {kk: "Қалыс қалғандар", ru: "Воздержались", en: "Abstained"}
own-vote: {kk: "{0} өзі дауыс берді: {1}", ru: "{0}, голос уже отдан: {1}", en: "{0} has already voted: {1}"}
chair-broke-tie: {kk: "Төрағалық етушінің дауысы шешті", ru: "Решил голос председательствующего", en: "The chair's vote broke the tie"}
reasons-for-protocol: {kk: "Хаттамаға арналған негіздеме", ru: "Обоснование для протокола", en: "Reasons for the protocol"}
discussion-was: {kk: "Талқылау: {0}", ru: "Обсуждение: {0}", en: "Discussion: {0}"}
rest-all-for:
  kk: Белгі қойылмаған мәселелер бойынша бәрі жақтады
  ru: По вопросам без отметки все проголосовали за
  en: Everybody voted for the items that I leave unmarked
rest-help: {kk: "Жолда басқасы таңдалмаса, берілетін көмек", ru: "Какая помощь, если в строке не выбрана другая", en: "The benefit, unless a row has another"}
held-earlier: {kk: "Отырыс бұрынырақ өтті", ru: "Заседание прошло раньше", en: "The sitting was held earlier"}
held-at: {kk: "Дауыс берілген уақыт", ru: "Когда голосовали", en: "When the members voted"}
items-decided: {kk: "Жазылған шешімдер: {0} / {1}", ru: "Записано решений: {0} из {1}", en: "{0} of {1} items decided"}
supported-in-all: {kk: "Қолдау көрсетілген сома: {0}", ru: "Поддержано на {0}", en: "{0} supported"}
budget-will-have: {kk: "Жылдық бюджетте {0} қалады", ru: "В бюджете года останется {0}", en: "The year's budget will have {0} left"}
budget-falls-short: {kk: "Жылдық бюджетте {0} жетпейді", ru: "В бюджете года не хватает {0}", en: "The year's budget is {0} short"}
check-the-table: {kk: "Тексеріп, жазу", ru: "Проверить и записать", en: "Check and record"}
table-is-empty: {kk: "Жазатын ештеңе жоқ", ru: "Записывать пока нечего", en: "There is nothing to record"}
table-is-empty-how:
  kk: Кем дегенде бір мәселе бойынша қалай дауыс берілгенін белгілеңіз.
  ru: Отметьте, как проголосовали, хотя бы по одному вопросу.
  en: Mark how the members voted on at least one item.
vote-not-chosen: {kk: "Қалай дауыс берілгені белгіленбеген", ru: "Не отмечено, как проголосовали", en: "The vote is not marked"}
vote-not-chosen-how:
  kk: Дауыс беру нәтижесін белгілеңіз немесе жолды тазалаңыз.
  ru: Отметьте итог голосования или очистите строку.
  en: Mark the vote, or empty the row.
ground-of-refusal: {kk: "Бас тарту негізі", ru: "Основание отказа", en: "Ground for refusal"}
cut-not-explained: {kk: "Сома сұралғаннан аз", ru: "Сумма меньше запрошенной", en: "The sum is lower than requested"}
cut-not-explained-how:
  kk: Комиссияның оны неге азайтқанын негіздемеге жазыңыз. Мұны өтініш беруші оқиды.
  ru: Напишите в обосновании, почему комиссия её уменьшила. Это прочтёт заявитель.
  en: Say in the reasons why the commission has lowered it. The applicant reads them.
ground-not-chosen: {kk: "Бас тарту негізі таңдалмаған", ru: "Не выбрано основание отказа", en: "No ground for the refusal is chosen"}
ground-not-chosen-how:
  kk: Заң бойынша бас тартудың негізі көрсетілуге тиіс. Оны тізімнен таңдаңыз.
  ru: По закону в отказе должно быть названо основание. Выберите его из списка.
  en: By law a refusal must name its ground. Choose one from the list.
check-the-decisions: {kk: "Шешімдер мен сомаларды тексеріңіз", ru: "Проверьте решения и суммы", en: "Check the decisions and sums"}
check-the-decisions-how:
  kk: Әзірге ештеңе жазылған жоқ. Хаттама күшіне енгенше қайта дауыс беруге болады.
  ru: Пока ничего не записано. Переголосовать можно, пока протокол не вступил в силу.
  en: Nothing is recorded yet. A vote can be repeated until the protocol is final.
decisions-by-outcome:
  kk: "Қолдау: {0}, бас тарту: {1}, кейінге қалдырылды: {2}."
  ru: "Поддержано: {0}, отказано: {1}, отложено: {2}."
  en: "Supported: {0}, refused: {1}, deferred: {2}."
items-still-open:
  kk: "Тағы {0} мәселе қалды."
  ru: "Останется {0} вопрос.|Останется {0} вопроса.|Останется {0} вопросов."
  en: "{0} item remains.|{0} items remain."
record-and-draw: {kk: "Жазып, хаттаманы ресімдеу", ru: "Записать и оформить протокол", en: "Record and draw up the protocol"}
only-record: {kk: "Тек жазу", ru: "Только записать", en: "Only record"}
record-the-decisions: {kk: "Шешімдерді жазу", ru: "Записать решения", en: "Record the decisions"}
back-to-the-table: {kk: "Өзгерту", ru: "Изменить", en: "Change"}
results-recorded: {kk: "Шешімдер жазылды", ru: "Решения записаны", en: "The decisions are recorded"}
results-and-protocol-recorded:
  kk: Шешімдер жазылды, хаттама ресімделді
  ru: Решения записаны, протокол оформлен
  en: The decisions are recorded, and the protocol is drawn up
vote-again: {kk: "Қайта дауыс беру", ru: "Переголосовать", en: "Vote again"}
correct-the-record: {kk: "Жазбаны түзету", ru: "Исправить запись", en: "Correct the record"}
correct-a-vote: {kk: "Мүшенің дауысы", ru: "Голос члена комиссии", en: "A member's vote"}
correct-the-reasons: {kk: "Негіздеме", ru: "Обоснование", en: "The reasons"}
correct-the-note: {kk: "Талқылау", ru: "Обсуждение", en: "The discussion"}
vote-opens-later:
  kk: "Телефоннан дауыс берілсе, хатшы талқылауды жазған соң осы жерде дауыс беру нысаны шығады."
  ru: "Если голосуют с телефонов, форма появится здесь, когда секретарь запишет обсуждение."
  en: "If members vote on their telephones, the form appears here once the secretary has recorded the discussion."
protocol-has-total:
  kk: "Жалпы сома хаттама файлының бірінші бетінде көрсетілген."
  ru: "Общая сумма указана на первой странице файла с протоколом."
  en: "The total is on the first page of the protocol's file."
item-by-item: {kk: "Мүшелер өз телефонынан дауыс берсе", ru: "Если члены комиссии голосуют с телефонов", en: "If the members vote on their telephones"}
item-by-item-how:
  kk: Онда мәселелерді бір-бірден жүргізіңіз. Кестеге енгізгеніңізді алдымен жазып алыңыз.
  ru: Тогда ведите вопросы по одному. Сначала запишите то, что уже внесли в таблицу.
  en: Then take the items one by one. First record what you have entered in the table.
protocol-signed-by: {kk: "Хаттамаға қол қойғандар: {0} / {1}", ru: "Протокол подписали {0} из {1}", en: "{0} of {1} have signed the protocol"}
will-not-sign: {kk: "қол қоймайды", ru: "подписи не будет", en: "will not sign"}
with-dissent: {kk: "ерекше пікірмен", ru: "с особым мнением", en: "with a dissenting opinion"}
protocol-approver-is: {kk: "Бекітетін: {0}", ru: "Утверждает: {0}", en: "To be approved by {0}"}
protocol-approved-by: {kk: "Бекіткен: {0}", ru: "Утвердил(а): {0}", en: "Approved by {0}"}
approved-on-paper-by: {kk: "Қағазда бекіткен: {0}", ru: "Утвердил(а) на бумаге: {0}", en: "Approved on paper by {0}"}
on-paper-entered-by: {kk: "Қағазда қол қойғандар: {0}. Жүйеге енгізген: {1}", ru: "На бумаге подписали: {0}. В систему внёс(ла): {1}", en: "Signed on paper: {0}. Entered by {1}"}
invite-yourself:
  kk: "Есептік жазбасы жоқ мүшелерге жүйе шақыру жібермейді. Оларды өзіңіз шақырыңыз:"
  ru: "Членам без учётной записи система приглашений не отправляет. Пригласите их сами:"
  en: "Members without an account get no invitation from the system. Invite them yourself:"
scan-added-later: {kk: "Кейін қосылған: {0}, {1}", ru: "Добавлен позже: {0}, {1}", en: "Added later: {0}, {1}"}
signatures-scan: {kk: "Қол қойылған хаттаманың сканы", ru: "Скан подписанного протокола", en: "Scan of the signed protocol"}
look-again: {kk: "Мына шешімдерді қайта қарап шығыңыз", ru: "Посмотрите на эти решения ещё раз", en: "Look at these decisions again"}
granted-against-report:
  kk: Қорытынды теріс немесе табыс шектен жоғары болса да, қолдау көрсетілген.
  ru: Поддержано, хотя заключение отрицательное или доход выше порога.
  en: It is supported although a report is unfavourable or the income is above the limit.
sign-on-paper-how:
  kk: Мүшелер хаттамаға өз кабинетінде немесе қағазда қол қояды. Қағазда қол қойылса, сканын енгізіңіз.
  ru: Члены комиссии подписывают протокол в своих кабинетах или на бумаге. Если на бумаге, внесите скан с подписями.
  en: The members sign the protocol in their accounts or on paper. If on paper, enter the scan with the signatures.
refused-are-heard: {kk: "Бас тарту алдындағы тыңдау", ru: "Заслушивание перед отказом", en: "The hearing before a refusal"}
protocol-waits-for-hearing:
  kk: Отырыста қабылданған бас тарту – әзірге алдын ала шешім. Осы өтініш берушілер тыңдалмайынша, хаттама күшіне енбейді.
  ru: Отказ на заседании – пока лишь предварительное решение. Протокол не вступит в силу, пока эти заявители не заслушаны.
  en: A refusal at the sitting is only a preliminary decision. The protocol cannot become final until these applicants have been heard.
winners-wait-too:
  kk: "Қолдау тапқан өтініштер ({0}) де сол хаттамада, сондықтан олар да күтеді."
  ru: "Поддержанные заявления ({0}) стоят в том же протоколе и тоже ждут."
  en: "The supported applications ({0}) are in the same protocol, so they wait too."
defer-to-free-winners:
  kk: Оларды кідіртпеу үшін хатшы даулы мәселені келесі отырысқа қалдыра алады.
  ru: Чтобы их не задерживать, секретарь может перенести спорный вопрос на другое заседание.
  en: To free them, the secretary can leave a contested item to another sitting.
everybody-is-heard:
  kk: Барлығы тыңдалды. Хаттаманың күшіне енуіне кедергі жоқ.
  ru: Все заслушаны. Протокол может вступить в силу.
  en: Everybody has been heard. The protocol can become final.
item-waits-for-ground: {kk: "Бас тарту негізі жоқ", ru: "Нет основания отказа", en: "No ground is named"}
name-the-ground: {kk: "Негізін көрсету", ru: "Указать основание", en: "Name the ground"}
item-waits-for-announcement: {kk: "Алдын ала шешім жіберілмеген", ru: "Предварительное решение не направлено", en: "Not announced yet"}
item-waits-for-period: {kk: "Мерзімі әлі өтпеді", ru: "Срок ещё идёт", en: "The time is still running"}
item-waits-for-answer: {kk: "Жауап керек", ru: "Нужен ответ", en: "An answer is needed"}
item-is-heard: {kk: "Тыңдалды", ru: "Заслушан", en: "Heard"}
item-hearing-times:
  kk: "Қарсылық білдірудің соңғы мерзімі: {0}. Бас тартуға болатын ең ерте уақыт: {1}."
  ru: "Срок для возражений: {0}. Отказать можно не раньше, чем {1}."
  en: "Objections until {0}. The refusal is possible from {1}."
item-hearing-waived: {kk: "Өтініш беруші тыңдаудан бас тартты.", ru: "Заявитель отказался от заслушивания.", en: "The applicant has waived the hearing."}
item-objection: {kk: "Қарсылық, {0}", ru: "Возражение, {0}", en: "Objection, {0}"}
item-objection-files: {kk: "Тіркелген файлдар: {0}", ru: "Приложено файлов: {0}", en: "Attached files: {0}"}
item-objection-answer: {kk: "Жауап", ru: "Ответ", en: "Answer"}
announce-vote: {kk: "Алдын ала шешімді жіберу", ru: "Направить предварительное решение", en: "Announce the vote"}
answer-objections: {kk: "Қарсылыққа жауап беру", ru: "Ответить на возражение", en: "Answer the objection"}
change-the-answer: {kk: "Жауапты өзгерту", ru: "Изменить ответ", en: "Change the answer"}
defer-item: {kk: "Келесі отырысқа қалдыру", ru: "Перенести на другое заседание", en: "Leave it to another sitting"}

# The texts of a competition's pages.
competitions: {kk: "Конкурстар", ru: "Конкурсы", en: "Competitions"}
competition-by-points: {kk: "Балл бойынша конкурс", ru: "Конкурс по баллам", en: "A competition by points"}
competition-by-points-how:
  kk: Дауыс берілмейді. Әр мүше әр өтінішке балл қояды, содан кейін хатшы қорытынды шығарады.
  ru: Голосования нет. Каждый член комиссии ставит баллы каждому заявлению, затем секретарь подводит итоги.
  en: There is no vote. Each member scores each application, and the secretary then closes the ranking.
score-the-applications: {kk: "Өтініштерді бағалау", ru: "Оценить заявления", en: "Score the applications"}
own-points: {kk: "Менің балдарым", ru: "Мои баллы", en: "My points"}
to-the-sitting: {kk: "Отырыс", ru: "Заседание", en: "The sitting"}
scored-so-far: {kk: "Бағаланғаны: {0} / {1}", ru: "Оценено: {0} из {1}", en: "{0} of {1} scored"}
lot-named: {kk: "Лот: {0}", ru: "Лот: {0}", en: "Lot: {0}"}
whole-case: {kk: "Істі толық ашу", ru: "Открыть дело целиком", en: "Open the whole case"}
points-out-of: {kk: "/ {0}", ru: "из {0}", en: "of {0}"}
points-count: {kk: "{0} балл", ru: "Баллы: {0}", en: "Points: {0}"}
points-wrong:
  kk: "{0}: 0 мен {1} аралығындағы бүтін санды жазыңыз."
  ru: "{0}: укажите целое число от 0 до {1}."
  en: "{0}: enter a whole number from 0 to {1}."
save-own-points: {kk: "Балдарды сақтау", ru: "Сохранить баллы", en: "Save the points"}
own-points-how:
  kk: Қорытынды шығарылғанша балдарыңызды өзгерте аласыз. Оған дейін оларды тек хатшы көреді.
  ru: Баллы можно менять, пока не подведены итоги. До этого их видит только секретарь.
  en: You can change your points until the ranking is closed. Until then only the secretary sees them.
own-points-recorded: {kk: "Балдарыңыз жазылды, барлығы {0}", ru: "Ваши баллы записаны, всего {0}", en: "Your points are recorded, {0} in all"}
cannot-score-this: {kk: "Бұл өтінішті бағалай алмаймын (өзімді шеттету)", ru: "Не могу оценивать это заявление (самоотвод)", en: "I cannot score this application (recusal)"}
you-are-recused: {kk: "Сіз бұл өтінішті бағалауға қатыспайсыз.", ru: "Вы не участвуете в оценке этого заявления.", en: "You take no part in scoring this application."}
recused-short: {kk: "Шеттеді", ru: "Отвод", en: "Recused"}
not-scored-yet: {kk: "Күтуде", ru: "Ждёт", en: "To score"}
all-is-scored:
  kk: Барлық өтінішті бағаладыңыз. Балды өзгерту үшін өтінішті ашыңыз.
  ru: Вы оценили все заявления. Чтобы изменить баллы, откройте заявление.
  en: You have scored every application. To change your points, open one.
nothing-to-score: {kk: "Сіздің балыңызды күтіп тұрған өтініш жоқ.", ru: "Нет заявлений, которые ждут ваших баллов.", en: "No application waits for your points."}
scoring-not-begun:
  kk: Балды отырыс кезінде, хатшы қатысушыларды белгілеген соң қоюға болады.
  ru: Баллы ставят на заседании, после того как секретарь отметит присутствующих.
  en: Points are given at the sitting, once the secretary has called the roll.
scoring-is-closed:
  kk: Қорытынды шығарылды. Балда қате болса, хатшыға айтыңыз.
  ru: Итоги подведены. Если в баллах ошибка, скажите секретарю.
  en: The ranking is closed. If your points are wrong, tell the secretary.
points-from-paper: {kk: "Қағаздағы балдар", ru: "Баллы с бумажного листа", en: "Points from paper"}
points-from-paper-how:
  kk: Балдарды мүшенің бағалау парағынан көшіріңіз. Бос қалған өтінішті кейін толтыруға болады.
  ru: Перенесите баллы с оценочного листа. Заявление, оставленное пустым, можно заполнить позже.
  en: Copy the points from the member's sheet. An application that you leave empty can be filled in later.
record-the-points: {kk: "Балдарды жазу", ru: "Записать баллы", en: "Record the points"}
paper-points-recorded: {kk: "Балдар жазылды", ru: "Баллы записаны", en: "The points are recorded"}
no-points-awaited: {kk: "Бұл мүшенің балын күтіп тұрған өтініш жоқ.", ru: "Нет заявлений, которые ждут баллов этого члена комиссии.", en: "No application waits for this member's points."}
no-points-typed: {kk: "Балдар енгізілмеген", ru: "Баллы не введены", en: "No points are entered"}
no-points-typed-how: {kk: "Кем дегенде бір өтінішті толтырыңыз.", ru: "Заполните хотя бы одно заявление.", en: "Fill in at least one application."}
ranking: {kk: "Конкурс рейтингі", ru: "Рейтинг конкурса", en: "The ranking"}
ranking-is-provisional:
  kk: Бұл – осы уақытқа дейін қойылған балдар бойынша алдын ала рейтинг. Мүшелер оны көрмейді.
  ru: Это предварительный рейтинг по уже выставленным баллам. Члены комиссии его не видят.
  en: This is what the points so far would give. The members do not see it.
ranking-is-hidden: {kk: "Рейтинг хатшы қорытынды шығарған соң көрінеді.", ru: "Рейтинг появится, когда секретарь подведёт итоги.", en: "The ranking appears once the secretary has closed it."}
ranking-is-outdated:
  kk: Қорытынды шығарылғаннан бері конкурс қаражаты немесе оның өтініштері өзгерді. Қорытындыны қайта шығарса, шешімдер өзгереді, ал хаттамаға қайта қол қойылады.
  ru: После подведения итогов изменились деньги конкурса или его заявления. Если подвести итоги заново, решения изменятся, а протокол подпишут снова.
  en: The call's money or its applications have changed since the ranking was closed. Closing it again changes decisions, and the protocol is then signed again.
who-has-scored: {kk: "Бағалап болғандар: {0} / {1}", ru: "Оценили всё: {0} из {1}", en: "{0} of {1} members have finished"}
items-left-to-score: {kk: "Қалғаны: {0}", ru: "Осталось: {0}", en: "{0} left"}
has-scored-all: {kk: "Дайын", ru: "Готово", en: "Done"}
enter-from-paper: {kk: "Қағаздан енгізу", ru: "Внести с бумаги", en: "Enter from paper"}
call-money: {kk: "Конкурс қаражаты", ru: "Деньги конкурса", en: "The call's money"}
call-money-available: {kk: "Осы отырыста бөлуге болады", ru: "Доступно этому заседанию", en: "Available to this sitting"}
call-money-to-winners: {kk: "Жеңімпаздарға", ru: "Победителям", en: "To the winners"}
call-money-left: {kk: "Қалады", ru: "Останется", en: "Left"}
call-money-free: {kk: "Бос қаражат", ru: "Свободно", en: "Free"}
call-free-of: {kk: "Бос қаражат: {0} (барлығы {1})", ru: "Свободно {0} из {1}", en: "{0} of {1} is free"}
ranking-place: {kk: "Орны", ru: "Место", en: "Place"}
ranking-points: {kk: "Балы", ru: "Баллы", en: "Points"}
ranking-sum: {kk: "Сомасы", ru: "Сумма", en: "Sum"}
ranking-outcome: {kk: "Нәтижесі", ru: "Итог", en: "Outcome"}
ranked-granted: {kk: "Өтеді", ru: "Проходит", en: "Wins"}
ranked-by-points-only: {kk: "Тек балы бойынша өтеді", ru: "Проходит только по баллам", en: "Wins by points only"}
ranked-excluded: {kk: "Конкурстан шығарылды", ru: "Исключено", en: "Excluded"}
exclude-application: {kk: "Конкурстан шығару", ru: "Исключить из конкурса", en: "Exclude from the competition"}
reinstate-application: {kk: "Конкурсқа қайтару", ru: "Вернуть в конкурс", en: "Return to the competition"}
excluded-needs-no-points:
  kk: Өтініш конкурстан шығарылған, оған балл қажет емес.
  ru: Заявление исключено из конкурса, баллы ему не нужны.
  en: The application is excluded from the competition, and needs no points.
merits-recommended: {kk: "Сараптама қолдауды ұсынады", ru: "Экспертиза рекомендует", en: "The experts recommend support"}
merits-not-recommended: {kk: "Сараптама қолдауды ұсынбайды", ru: "Экспертиза не рекомендует", en: "The experts advise against"}
merits-wins-against-advice:
  kk: Сараптама ұсынбаса да, қолдау алады
  ru: Получает поддержку, хотя экспертиза не рекомендует
  en: It gets support, although the experts advise against
merits-corrected: {kk: "қорытынды түзетілген", ru: "заключение исправлено", en: "corrected conclusion"}
merits-negative-report: {kk: "Қорытынды теріс: {0}", ru: "Заключение отрицательное: {0}", en: "The report is negative: {0}"}
merits-ground: {kk: "Бас тартуға негіз бар: {0}", ru: "Есть основание для отказа: {0}", en: "A ground of refusal holds: {0}"}
merits-awarded: {kk: "Бөлінгені {0}", ru: "Выделено {0}", en: "{0} granted"}
ranked-refused: {kk: "Өтпейді", ru: "Не проходит", en: "Does not win"}
points-and-place: {kk: "{0} балл, {1}-орын", ru: "Баллы: {0}, место: {1}", en: "{0} points, place {1}"}
no-points-yet: {kk: "Әзірге балл жоқ", ru: "Баллов пока нет", en: "No points yet"}
points-include-added: {kk: "Оның ішінде қосымша {0}", ru: "В том числе дополнительных {0}", en: "Including {0} added"}
points-kept-from: {kk: "Балдары № {0} істен сақталған", ru: "Баллы сохранены из дела № {0}", en: "The points are kept from case {0}"}
points-awaited-count: {kk: "Әлі бағаламаған мүшелер: {0}", ru: "Ещё не оценили: {0}", en: "Members yet to score: {0}"}
tie-goes-to-earlier: {kk: "Балдар тең болса, бұрын берілген өтініш жоғары тұрады", ru: "При равных баллах выше заявление, поданное раньше", en: "With equal points, the earlier application goes first"}
tie-goes-to-chair: {kk: "Балдар тең болса, төрағаның балы шешеді", ru: "При равных баллах решает оценка председателя", en: "With equal points, the chair's points decide"}
points-of-members: {kk: "Мүшелердің балдары", ru: "Баллы членов комиссии", en: "The members' points"}
correct-the-points: {kk: "Балды түзету", ru: "Исправить баллы", en: "Correct points"}
add-prescribed-points: {kk: "Қағида бойынша балл қосу", ru: "Добавить баллы по правилам", en: "Add prescribed points"}
budget-line:
  kk: "Бюджет шегі. Қалған {0} келесі өтінішке жетпейді."
  ru: "Граница бюджета. Остатка {0} не хватает на следующее заявление."
  en: "The budget line. The {0} that is left does not cover the next application."
threshold-line: {kk: "Өту шегі – {0} балл. Төмендегілер оған жетпеді.", ru: "Проходной балл – {0}. Заявления ниже его не набрали.", en: "The threshold is {0} points. Those below have not reached it."}
close-the-ranking: {kk: "Қорытынды шығару", ru: "Подвести итоги", en: "Close the ranking"}
check-the-ranking: {kk: "Қорытындыны тексеріңіз", ru: "Проверьте итоги", en: "Check the result"}
check-the-ranking-how:
  kk: Әр өтініш бойынша шешім жазылады, мүшелер балын енді өзгерте алмайды. Хаттамаға қол қою қажет болса, ол бірден ресімделеді. Хаттама күшіне енгенше қатені сіз түзете аласыз.
  ru: По каждому заявлению будет записано решение, и члены комиссии больше не смогут менять баллы. Если протокол нужно подписывать, он будет оформлен сразу. Ошибку можете исправить вы, пока протокол не вступил в силу.
  en: Every application gets its decision, and the members can no longer change their points. A protocol that needs signatures is drawn up at once. You can correct a mistake until the protocol is final.
who-abstains-from-scoring:
  kk: Бұл мүшелер бағаламаған өтініштер бойынша қалыс қалатынын растаңыз
  ru: Подтвердите, что эти члены комиссии воздерживаются по заявлениям, которые не оценили
  en: Confirm that these members abstain from the applications that they have not scored
winners-and-refusals: {kk: "Жеңімпаздар: {0}, бас тарту: {1}.", ru: "Победителей: {0}, отказов: {1}.", en: "Winners: {0}, refusals: {1}."}
ranking-changed: {kk: "Балдар жаңа ғана өзгерді", ru: "Баллы только что изменились", en: "The points have just changed"}
ranking-changed-how:
  kk: Ештеңе жазылған жоқ. Төмендегі жаңа рейтингті тексеріп, қайта растаңыз.
  ru: Ничего не записано. Проверьте новый рейтинг ниже и подтвердите ещё раз.
  en: Nothing is recorded. Check the new ranking below, and confirm again.
ranking-was-closed: {kk: "Конкурс қорытындысы шығарылды", ru: "Итоги конкурса подведены", en: "The ranking is closed"}
ranking-was-closed-without-protocol:
  kk: Конкурс қорытындысы шығарылды, бірақ хаттама ресімделмеді. Оны осы бетте ресімдеңіз
  ru: Итоги конкурса подведены, но протокол оформить не удалось. Оформите его на этой странице
  en: The ranking is closed, but the protocol could not be drawn up. Draw it up on this page
call-money-and-line: {kk: "Конкурс қаражаты мен кезек", ru: "Деньги конкурса и очередь", en: "The call's money and who is next"}
next-in-line: {kk: "Кезекте кім тұр", ru: "Кто следующий", en: "Next in line"}
next-in-line-how:
  kk: Жеңімпаз бас тартса, қаражаты босайды. Сонда басшы келесі өтініштер бойынша бас тартудың күшін жояды. Олар балдарын сақтап, жаңа отырысқа шығарылады.
  ru: Когда победитель отказывается, его деньги освобождаются. Тогда руководитель отменяет отказы следующим заявлениям. Они сохраняют свои баллы и выносятся на новое заседание.
  en: When a winner declines, their money becomes free. The head then cancels the refusals of those next in line. They keep their points, and go to a new sitting.
nobody-in-line: {kk: "Кезекте ешкім жоқ.", ru: "В очереди никого нет.", en: "Nobody is in line."}
would-win-now: {kk: "Қазір өте алады", ru: "Теперь проходит", en: "Would win now"}
would-not-win-now: {kk: "Әзірге өтпейді", ru: "Пока не проходит", en: "Would not win yet"}
in-line-pending: {kk: "Бас тарту әлі күшіне енбеген немесе хабарланбаған", ru: "Отказ ещё не вступил в силу или не сообщён", en: "The refusal is not final or not told yet"}
in-line-cancelled: {kk: "Бас тартудың күші жойылды, өтініш отырысты күтуде", ru: "Отказ отменён, заявление ждёт заседания", en: "The refusal is cancelled, and the application waits for a sitting"}
cancel-this-refusal: {kk: "Бас тартудың күшін жою", ru: "Отменить отказ", en: "Cancel the refusal"}

# A member's letters about sittings.
sitting-letters: {kk: "Отырыстар туралы хаттар", ru: "Письма о заседаниях", en: "Letters about sittings"}
sitting-letters-none: {kk: "Әзірге хат жоқ.", ru: "Писем пока нет.", en: "There are no letters yet."}
sitting-letters-open: {kk: "Отырыс бетін ашу", ru: "Открыть страницу заседания", en: "Open the sitting's page"}
sitting-letters-about: {kk: "Әр хатта жіберілген кездегі күн тәртібі көрсетілген. Қазіргі күн тәртібі отырыс бетінде.", ru: "В каждом письме повестка на момент отправки. Действующая повестка – на странице заседания.", en: "Each letter has the agenda as it was then. The current agenda is on the sitting's page."}
