# Errors of the hearing where a body's vote is the preliminary decision.
items-not-heard-yet:
  title: {kk: Өтініш берушілер әлі тыңдалған жоқ, ru: Заявители ещё не заслушаны, en: The applicants have not been heard yet}
  detail:
    kk: "Мына өтінімдер бойынша тыңдау жүріп жатыр: {numbers}. Хаттама күшіне ене алатын ең ерте уақыт: {refuse_from}."
    ru: "Идёт заслушивание по заявкам {numbers}. Протокол может вступить в силу не раньше, чем {refuse_from}."
    en: "The hearing is still running for {numbers}. The protocol can become final from {refuse_from}."
  fix:
    kk: Осы уақытты немесе өтініш берушілердің тыңдаудан бас тартуын күтіңіз. Әр мәселенің мерзімі отырыс бетінде көрсетілген.
    ru: Дождитесь этого времени или отказа заявителей от заслушивания. Срок по каждому вопросу указан на странице заседания.
    en: Wait until then, or until the applicants waive the hearing. The sitting's page shows the time for each item.
items-not-announced:
  title: {kk: Өтініш берушілер әлі тыңдалған жоқ, ru: Заявители ещё не заслушаны, en: The applicants have not been heard yet}
  detail:
    kk: "Мына өтінімдер бойынша бас тарту туралы алдын ала шешім жіберілмеген: {numbers}."
    ru: "По заявкам {numbers} не направлено предварительное решение об отказе."
    en: "The intended refusal has not been announced for {numbers}."
  fix:
    kk: Хатшы оны отырыс бетінен жібереді. Қойылған қолдар күшінде қалады.
    ru: Секретарь направляет его со страницы заседания. Поставленные подписи сохранятся.
    en: The secretary announces it on the sitting's page. The signatures stay valid.
items-with-unanswered-objections:
  title: {kk: Қарсылықтарға жауап берілмеген, ru: Нет ответа на возражения, en: Objections have no answer}
  detail:
    kk: "Мына өтінімдер бойынша қарсылық түсті: {numbers}."
    ru: "Поступили возражения по заявкам {numbers}."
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
    kk: "Мына өтінімдер бойынша бас тарту негізі жоқ: {numbers}."
    ru: "Нет основания отказа по заявкам {numbers}."
    en: "The refusal has no legal ground in {numbers}."
  fix:
    kk: Хатшы отырыс бетінде шешімнің себептерін түзетіп, негізін таңдайды.
    ru: Секретарь исправляет причины решения на странице заседания и выбирает основание.
    en: The secretary corrects the decision's reasons on the sitting's page, and chooses the ground there.
