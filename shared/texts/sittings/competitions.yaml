commands:
  score:
    evidence: [merits]
    title: {kk: "Балл қою", ru: "Выставить баллы", en: "Give points"}
    effect:
      kk: Қорытынды шығарылғанша балдарыңызды тек хатшы көреді. Оған дейін оларды өзгертуге болады.
      ru: До подведения итогов ваши баллы видит только секретарь. До этого их можно изменить.
      en: Until the ranking is closed, only the secretary sees your points, and you can change them.
    done: {kk: "Балдарыңыз жазылды", ru: "Ваши баллы записаны", en: "Your points are recorded"}
  close-ranking:
    title: {kk: "Конкурс қорытындысын шығару", ru: "Подвести итоги конкурса", en: "Close the ranking"}
    effect:
      kk: Барлық өтініш балы бойынша сараланып, әрқайсысы бойынша шешім жазылады.
      ru: Все заявления будут расставлены по баллам, и по каждому будет записано решение.
      en: All applications are ranked by their points, and a decision is recorded on each.
    done: {kk: "Конкурс қорытындысы шығарылды", ru: "Итоги конкурса подведены", en: "The ranking is closed"}
    fields:
      silent:
        title: {kk: "Бағалаудан қалыс қалғандар", ru: "Воздержались от оценки", en: "Abstaining from scoring"}
        hint: {kk: "Олар қойып үлгерген балдар есепке алынады", ru: "Баллы, которые они уже выставили, учитываются", en: "The points that they have already given count"}
  exclude-application:
    evidence: [merits]
    title: {kk: "Конкурстан шығару", ru: "Исключить из конкурса", en: "Exclude from the competition"}
    effect:
      kk: Комиссияның шешімін жазыңыз. Өтініш орын алмайды, қаражат келесілерге өтеді. Қорытынды шығарылғанда оған осы негіз бойынша бас тартылады. Қорытынды шығарылып қойса, конкурс бірден қайта сараланады, ал хаттамадағы қолдардың күші жойылады.
      ru: Запишите решение комиссии. Заявление не займёт места, и средства перейдут следующим. При подведении итогов ему откажут по этому основанию. Если итоги уже подведены, конкурс сразу пересчитается, а подписи под протоколом утратят силу.
      en: Record the commission's decision. The application takes no place, and the money goes to the next. Closing the ranking refuses it on this ground. A closed ranking is calculated again at once, and the protocol's signatures become void.
    done: {kk: "Өтініш конкурстан шығарылды", ru: "Заявление исключено из конкурса", en: "The application is excluded"}
    fields:
      reasons:
        title: {kk: "Комиссия нені анықтады", ru: "Что установила комиссия", en: "What the commission has found"}
        hint: {kk: "Мұны өтініш беруші оқиды. Сарапшыларды атамаңыз.", ru: "Это прочтёт заявитель. Не называйте экспертов.", en: "The applicant reads this. Do not name the experts."}
  reinstate-application:
    evidence: [merits]
    title: {kk: "Конкурсқа қайтару", ru: "Вернуть в конкурс", en: "Return to the competition"}
    effect:
      kk: Өтініш бұрынғы балдарымен қайта қатысады, ал жарияланған бас тартудың күші жойылады. Мүшелер жетпейтін балдарды қойған соң, қорытындыны шығарыңыз. Хаттамадағы қолдардың күші жойылады.
      ru: Заявление снова участвует с прежними баллами, а объявленный отказ отпадает. Когда члены комиссии выставят недостающие баллы, подведите итоги. Подписи под протоколом утратят силу.
      en: The application competes again with its points, and an announced refusal lapses. Close the ranking once the members have given any missing points. The protocol's signatures become void.
    done: {kk: "Өтініш конкурсқа қайтарылды", ru: "Заявление возвращено в конкурс", en: "The application competes again"}
    fields:
      reason: {title: {kk: "Неге қайтарылады", ru: "Почему оно возвращается", en: "Why it returns"}}
  add-points:
    title: {kk: "Қосымша балл қосу", ru: "Добавить дополнительные баллы", en: "Add prescribed points"}
    effect:
      kk: Балл комиссия мүшелерінің орташа балына қосылады. Қорытынды шығарылған болса, бүкіл конкурс қайта сараланады.
      ru: Баллы прибавятся к среднему баллу членов комиссии. Если итоги уже подведены, весь конкурс будет пересчитан.
      en: The points are added to the members' mean. If the ranking is closed, the whole call is ranked again.
    done: {kk: "Қосымша балл жазылды", ru: "Дополнительные баллы записаны", en: "The added points are recorded"}
    fields:
      points:
        title: {kk: "Қосымша балл", ru: "Дополнительные баллы", en: "Added points"}
        hint: {kk: "Бұрын қосылғанын алып тастау үшін 0 енгізіңіз", ru: "Введите 0, чтобы убрать добавленные ранее", en: "Enter 0 to remove those added earlier"}
      reason: {title: {kk: "Қай ереже бойынша және не үшін", ru: "По какому правилу и за что", en: "Under which rule, and for what"}}
  correct-points:
    evidence: [merits]
    title: {kk: "Жазылған балды түзету", ru: "Исправить записанные баллы", en: "Correct recorded points"}
    effect:
      kk: Қорытынды шығарылған болса, бүкіл конкурс қайта сараланады, ал хаттама қайта ресімделіп, оған қайта қол қойылады.
      ru: Если итоги уже подведены, весь конкурс будет пересчитан, а протокол оформят и подпишут заново.
      en: If the ranking is closed, the whole call is ranked again, and the protocol must be drawn up and signed again.
    done: {kk: "Балдар түзетілді", ru: "Баллы исправлены", en: "The points are corrected"}

problems:
  not-a-competition:
    title: {kk: "Бұл отырыста балл қойылмайды", ru: "На этом заседании баллы не выставляются", en: "This sitting gives no points"}
    fix: {kk: "Өтініштер дауыс беру арқылы шешіледі. Отырыс бетін ашыңыз.", ru: "Заявления решаются голосованием. Откройте страницу заседания.", en: "Its applications are decided by vote. Open the sitting's page."}
  decided-by-points:
    title: {kk: "Бұл конкурс балл бойынша шешіледі", ru: "Этот конкурс решается по баллам", en: "This competition is decided by points"}
    fix: {kk: "Дауыс берудің орнына балл қойыңыз немесе оны түзетіңіз. Шешім мен оның негізін рейтинг анықтайды.", ru: "Вместо голосования выставьте или исправьте баллы. Решение и его основание следуют из рейтинга.", en: "Give or correct points instead of votes. The decision and its ground follow from the ranking."}
  calls-differ:
    title: {kk: "Өтініштер әртүрлі конкурсқа жатады", ru: "Заявления относятся к разным конкурсам", en: "The applications belong to different calls"}
    fix: {kk: "Бір отырыста бір ғана конкурс қаралады. Әрқайсысына жеке отырыс шақырыңыз.", ru: "На одном заседании рассматривается один конкурс. Созовите для каждого отдельное заседание.", en: "One sitting ranks one call. Convene a separate sitting for each."}
  points-do-not-match-criteria:
    title: {kk: "Балдар өлшемшарттарға сәйкес келмейді", ru: "Баллы не соответствуют критериям", en: "The points do not match the criteria"}
    detail: {kk: "Өлшемшарттар: {criteria}.", ru: "Критерии: {criteria}.", en: "The criteria are: {criteria}."}
    fix: {kk: "Әр өлшемшарт бойынша балл қойыңыз.", ru: "Выставьте балл по каждому критерию.", en: "Give points for each criterion, and for no other."}
  points-out-of-range:
    title: {kk: "Балл тым көп", ru: "Слишком много баллов", en: "Too many points"}
    detail: {kk: "Ең жоғары балл: {most}.", ru: "Наибольший балл: {most}.", en: "The most that can be given is {most}."}
    fix: {kk: "Осы шектен аспайтын бүтін сан енгізіңіз.", ru: "Введите целое число не больше этого.", en: "Enter a whole number that is not above it."}
  points-already-given:
    title: {kk: "Бұл мүшенің басқа балдары жазылған", ru: "У этого члена комиссии уже записаны другие баллы", en: "This member has other points on record"}
    fix: {kk: "Жазылған балдар қате болса, себебін көрсетіп түзетіңіз.", ru: "Если записанные баллы неверны, исправьте их, указав причину.", en: "If the recorded points are wrong, correct them and give the reason."}
  points-are-kept:
    title: {kk: "Өтініштің бұрынғы балдары сақталады", ru: "Заявление сохраняет прежние баллы", en: "The application keeps its earlier points"}
    detail: {kk: "Балдар № {number} іс бойынша қойылған.", ru: "Баллы выставлены по делу № {number}.", en: "They were given in case {number}."}
    fix: {kk: "Оны бағалаудың қажеті жоқ. Тек өтініш берушінің шағымынан кейін ғана қайта бағаланады.", ru: "Оценивать его не нужно. Заново оценивают только после жалобы заявителя.", en: "It needs no points. An application is scored anew only after its applicant's complaint."}
  call-still-open:
    title: {kk: "Өтініш қабылдау әлі аяқталған жоқ", ru: "Приём заявлений ещё не закончился", en: "The call is still open"}
    detail: {kk: "Қабылдаудың аяқталуы: {closes}.", ru: "Окончание приёма: {closes}.", en: "It closes on {closes}."}
    fix: {kk: "Қорытындыны қабылдау аяқталғаннан кейін шығарыңыз.", ru: "Подведите итоги после окончания приёма.", en: "Close the ranking after that."}
  applications-missing:
    title: {kk: "Конкурстың барлық өтініші күн тәртібінде емес", ru: "Не все заявления конкурса в повестке", en: "Not all applications of the call are on the agenda"}
    detail: {kk: "Қарауға жіберілген, бірақ күн тәртібінде жоқ: {admitted}. Әлі тексерілуде: {coming}.", ru: "Допущены, но не включены в повестку: {admitted}. Ещё проверяются: {coming}.", en: "Admitted, but not on the agenda: {admitted}. Still being checked: {coming}."}
    fix: {kk: "Тексеру аяқталғанша күтіңіз. Отырысты шақырған қызметкер қарауға жіберілген өтініштерді күн тәртібіне отырыс кезінде де қоса алады.", ru: "Дождитесь окончания проверки. Сотрудник, созвавший заседание, может включить допущенные заявления в повестку и во время заседания.", en: "Wait until all are checked. The official who convenes the sitting can add the admitted ones even while it is under way."}
  excluded-from-competition:
    title: {kk: "Өтініш конкурстан шығарылған", ru: "Заявление исключено из конкурса", en: "The application is excluded from the competition"}
    fix: {kk: "Оған балл қажет емес. Хатшы оны конкурсқа қайтара алады.", ru: "Баллы ему не нужны. Вернуть его в конкурс может секретарь.", en: "It needs no points. The secretary can return it to the competition."}
  not-a-ground-for-exclusion:
    title: {kk: "Бұл негіз тек балдардан шығады", ru: "Это основание следует только из баллов", en: "Only the points can show this ground"}
    fix: {kk: "Өтініштің қатыса алмайтын негізін таңдаңыз.", ru: "Выберите основание, по которому заявление не может участвовать.", en: "Choose the ground on which the application may not compete."}
  winner-is-ineligible:
    title: {kk: "Бас тартуға негізі бар өтініш жеңіп тұр", ru: "Побеждает заявление, по которому есть основание для отказа", en: "An application would win although a ground of refusal holds"}
    detail: {kk: "{number} ісі: {grounds}.", ru: "Дело {number}: {grounds}.", en: "Case {number}: {grounds}."}
    fix:
      kk: Алдымен хатшы комиссияның шешімі бойынша осы өтініштің жолындағы «Конкурстан шығару» сілтемесін басады.
      ru: Сначала секретарь по решению комиссии нажимает «Исключить из конкурса» в строке этого заявления.
      en: On the commission's decision, the secretary first presses "Exclude from the competition" in that application's row.
  exclusion-refuted:
    title: {kk: "Конкурстан шығару негізі енді расталмайды", ru: "Основание исключения больше не подтверждается", en: "The ground of an exclusion no longer holds"}
    detail: {kk: "{number} ісі бойынша есеп өзгерді.", ru: "Расчёт по делу {number} изменился.", en: "The calculation of case {number} has changed."}
    fix:
      kk: Хатшы осы өтініштің жолындағы «Конкурсқа қайтару» сілтемесін басады.
      ru: Секретарь нажимает «Вернуть в конкурс» в строке этого заявления.
      en: The secretary presses "Return to the competition" in that application's row.
  points-missing:
    title: {kk: "Қатысушылардың бәрі балл қойған жоқ", ru: "Не все присутствующие выставили баллы", en: "Not all of those present have given points"}
    detail: {kk: "Балдары толық емес өтініштер: {numbers}.", ru: "Не хватает баллов по заявлениям: {numbers}.", en: "Points are missing for: {numbers}."}
    fix: {kk: "Балдарды күтіңіз немесе оларды қағаздан енгізіңіз. Ереже рұқсат етсе, кімнің қалыс қалғанын белгілеңіз.", ru: "Дождитесь баллов или внесите их с бумаги. Если правила позволяют, отметьте, кто воздержался.", en: "Wait for them, or enter them from paper. If the rules allow it, mark who abstains."}
  items-without-quorum:
    title: {kk: "Кейбір өтініштер бойынша кворум жоқ", ru: "По некоторым заявлениям нет кворума", en: "Some items have no quorum"}
    detail: {kk: "Бағалауға қатысатын мүшелер жеткіліксіз: {numbers}.", ru: "В оценке участвует слишком мало членов комиссии: {numbers}.", en: "Too few members take part in scoring: {numbers}."}
    fix: {kk: "Тағы бір мүше келсе, қатысушылар тізімін түзетіңіз. Әйтпесе конкурсты басқа отырысқа ауыстырыңыз.", ru: "Если пришёл ещё кто-то из членов, исправьте список присутствующих. Иначе перенесите конкурс на другое заседание.", en: "If another member has come, correct the roll call. Otherwise move the call to another sitting."}
  call-money-exceeded:
    title: {kk: "Конкурс қаражаты жетпейді", ru: "Не хватает средств конкурса", en: "The call's money is not enough"}
    detail: {kk: "Конкурс қаражаты – {money:money} теңге, ал бөлінетін сома – {needed:money} теңге.", ru: "Средства конкурса – {money:money} тенге, а выделить нужно {needed:money} тенге.", en: "The call has {money:money} tenge, and its grants would take {needed:money} tenge."}
    fix: {kk: "Қаражат азайтылған немесе банк артық төлеген болса, хатшы қорытындыны қайта шығарады, ал дауыс беру кезінде азырақ сома ұсынады. Не оператор конкурс қаражатын көбейткенше немесе артық төлем қайтарылғанша күтіңіз.", ru: "Если средства сократили или банк выплатил лишнее, секретарь заново подводит итоги, а при голосовании предлагает меньшую сумму. Либо дождитесь, пока оператор увеличит средства конкурса или излишне выплаченное вернут.", en: "If the money was lowered or a bank paid too much, the secretary closes the ranking again or, in a vote, proposes a lower sum. Or wait until the operator raises the call's money, or the overpayment is repaid."}
  call-code-already-used:
    title: {kk: "Бұл код басқа конкурсқа берілген", ru: "Этот код уже был у другого конкурса", en: "Another call had this code"}
    detail: {kk: "{call} коды бұрынғы конкурста қолданылған. Екеуінің қаражаты мен рейтингі ортақ болып кетер еді.", ru: "Код {call} был у прежнего конкурса. Их средства и рейтинг оказались бы общими.", en: "An earlier call had the code {call}. The two would share their money and their ranking."}
    fix: {kk: "Жаңа конкурсқа жаңа код беріңіз.", ru: "Дайте новому конкурсу новый код.", en: "Give the new call a new code."}
  opened-call-keeps-its-code:
    title: {kk: "Басталған конкурстың коды өзгермейді", ru: "Код начавшегося конкурса не меняется", en: "A call that has opened keeps its code"}
    fix: {kk: "Бұрынғы кодты қалдырыңыз: {call}.", ru: "Оставьте прежний код: {call}.", en: "Keep the code {call}."}
  call-money-required:
    title: {kk: "Конкурс қаражаты көрсетілмеген", ru: "Не указаны средства конкурса", en: "The call's money is not stated"}
    fix: {kk: "Барлық жеңімпазға бөлінетін соманы теңгемен енгізіңіз.", ru: "Введите сумму в тенге на всех победителей.", en: "Enter the sum in tenge for all winners together."}
  call-has-no-money-to-share:
    title: {kk: "Бұл қызметте комиссия қаражат бөлмейді", ru: "В этой услуге комиссия не распределяет средства", en: "No commission shares out money in this service"}
    fix: {kk: "Соманы көрсетпеңіз.", ru: "Не указывайте сумму.", en: "Leave the sum out."}
