commands:
  announce-vote:
    title: {kk: "Алдын ала шешімді жіберу", ru: "Направить предварительное решение", en: "Announce the vote"}
    effect:
      kk: Өтініш беруші бас тартудың негізі мен себептерін біледі және қарсылық білдіре алады. Хаттама оның мерзімі өткен соң күшіне енеді. Қойылған қолдар сақталады.
      ru: Заявитель узнает основание и причины отказа и сможет возразить. Протокол вступит в силу, когда пройдёт его срок. Поставленные подписи сохранятся.
      en: The applicant learns the ground and the reasons, and can object. The protocol can become final once their time is over. The signatures stay valid.
    done: {kk: "Алдын ала шешім өтініш берушіге жіберілді", ru: "Предварительное решение направлено заявителю", en: "The vote is announced to the applicant"}
  answer-objections:
    title: {kk: "Қарсылыққа жауап беру", ru: "Ответить на возражение", en: "Answer the objection"}
    effect:
      kk: Жауап бас тарту хатына басылады. Хаттама күшіне енгенше оны өзгертуге болады. Қарсылық негізді болса, жауап бермей, мәселені қайта қараңыз.
      ru: Ответ будет напечатан в отказе. Его можно изменить, пока протокол не вступил в силу. Если возражение убедительно, не отвечайте, а рассмотрите вопрос заново.
      en: The refusal will print the answer. It can be changed until the protocol is final. If the objection convinces, decide the item again instead.
    done: {kk: "Жауап жазылды", ru: "Ответ записан", en: "The answer is recorded"}
    fields:
      answers: {title: {kk: "Шешім неге өзгермейді", ru: "Почему решение остаётся прежним", en: "Why the decision stands"}}
  defer-item:
    title: {kk: "Келесі отырысқа қалдыру", ru: "Перенести на другое заседание", en: "Leave it to another sitting"}
    effect:
      kk: Осы мәселе бойынша дауыстар мен шешім жойылып, өтініш жаңа отырысты күтеді. Қалған шешімдер өзгермейді және оны күтпейді. Хаттама ресімделген болса, ол қайта ресімделіп, оған қайта қол қойылады.
      ru: Голоса и решение по этому вопросу будут отменены, заявление будет ждать нового заседания. Остальные решения не изменятся и не будут его ждать. Если протокол уже оформлен, его оформят и подпишут заново.
      en: The votes and the decision on this item are cleared, and the application waits for a new sitting. The other decisions stay and no longer wait for it. If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Мәселе келесі отырысқа қалдырылды", ru: "Вопрос перенесён на другое заседание", en: "The item is left to another sitting"}
    fields:
      reason: {title: {kk: "Неліктен қалдырылады", ru: "Почему вопрос переносят", en: "Why it is deferred"}}

problems:
  items-not-heard-yet:
    title: {kk: Өтініш берушілер әлі тыңдалған жоқ, ru: Заявители ещё не заслушаны, en: The applicants have not been heard yet}
    detail:
      kk: "Мына өтініштер бойынша тыңдау жүріп жатыр: {numbers}. Хаттама күшіне ене алатын ең ерте уақыт: {refuse_from}."
      ru: "Идёт заслушивание по заявлениям {numbers}. Протокол может вступить в силу не раньше, чем {refuse_from}."
      en: "The hearing is still running for {numbers}. The protocol can become final from {refuse_from}."
    fix:
      kk: Осы уақытты немесе өтініш берушілердің тыңдаудан бас тартуын күтіңіз. Әр мәселенің мерзімі отырыс бетінде көрсетілген.
      ru: Дождитесь этого времени или отказа заявителей от заслушивания. Срок по каждому вопросу указан на странице заседания.
      en: Wait until then, or until the applicants waive the hearing. The sitting's page shows the time for each item.
  items-not-announced:
    title: {kk: Өтініш берушілер әлі тыңдалған жоқ, ru: Заявители ещё не заслушаны, en: The applicants have not been heard yet}
    detail:
      kk: "Мына өтініштер бойынша бас тарту туралы алдын ала шешім жіберілмеген: {numbers}."
      ru: "По заявлениям {numbers} не направлено предварительное решение об отказе."
      en: "The intended refusal has not been announced for {numbers}."
    fix:
      kk: Хатшы оны отырыс бетінен жібереді. Қойылған қолдар күшінде қалады.
      ru: Секретарь направляет его со страницы заседания. Поставленные подписи сохранятся.
      en: The secretary announces it on the sitting's page. The signatures stay valid.
  items-with-unanswered-objections:
    title: {kk: Қарсылықтарға жауап берілмеген, ru: Нет ответа на возражения, en: Objections have no answer}
    detail:
      kk: "Мына өтініштер бойынша қарсылық түсті: {numbers}."
      ru: "Поступили возражения по заявлениям {numbers}."
      en: "The applicants have objected in {numbers}."
    fix:
      kk: Хатшы отырыс бетінде жауапты жазады. Қарсылық негізді болса, мәселе қайта қаралады.
      ru: Секретарь записывает ответ на странице заседания. Если возражение убедительно, вопрос рассматривают заново.
      en: The secretary records the answer on the sitting's page. If an objection convinces, the item is decided again.
  refusal-ground-required:
    title: &no-ground {kk: Бас тарту негізі көрсетілмеген, ru: Не указано основание отказа, en: The refusal names no ground}
    fix:
      kk: Комиссия қай негіз бойынша бас тартатынын таңдаңыз.
      ru: Выберите основание, по которому комиссия отказывает.
      en: Choose the legal ground on which the body refuses.
  items-without-ground:
    title: *no-ground
    detail:
      kk: "Мына өтініштер бойынша бас тарту негізі жоқ: {numbers}."
      ru: "Нет основания отказа по заявлениям {numbers}."
      en: "The refusal has no legal ground in {numbers}."
    fix:
      kk: Хатшы отырыс бетінде шешімнің себептерін түзетіп, негізін таңдайды.
      ru: Секретарь исправляет причины решения на странице заседания и выбирает основание.
      en: The secretary corrects the decision's reasons on the sitting's page, and chooses the ground there.
