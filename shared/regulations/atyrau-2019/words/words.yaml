# What people call this act's services, papers and questions. In no edition: change it whenever better words are found.
procedures:
  grants:
    kk: "Бизнес-идеяға немесе инновациялық жобаға грант"
    ru: "Грант на бизнес-идею или инновационный проект"
    en: "Grant for a business idea or an innovation project"
  infrastructure:
    kk: "Өндірістік инфрақұрылымды дамыту"
    ru: "Развитие производственной инфраструктуры"
    en: "Developing infrastructure for production"
# By §1, with its programme.
services:
  grants:
    kk: "«Бизнестің жол картасы-2020» бизнесті қолдау мен дамытудың мемлекеттік бағдарламасы шеңберінде бизнес-инкубациялау аясында жаңа бизнес-идеяларды және индустриялық-инновациялық жобаларды іске асыру үшін шағын кәсіпкерлік субъектілеріне мемлекеттік гранттар беру"
    ru: "Предоставление государственных грантов субъектам малого предпринимательства для реализации новых бизнес-идей и индустриально-инновационных проектов в рамках бизнес-инкубирования по государственной программе поддержки и развития бизнеса «Дорожная карта бизнеса-2020»"
    en: "Granting state grants to small-business entities for new business ideas and industrial-innovation projects within business incubation under the state programme of business support and development “Business road map 2020”"
  infrastructure:
    kk: "«Бизнестің жол картасы-2020» бизнесті қолдау мен дамытудың мемлекеттік бағдарламасы шеңберінде өндірістік (индустриялық) инфрақұрылымды дамыту бойынша қолдау көрсету"
    ru: "Оказание поддержки по развитию производственной (индустриальной) инфраструктуры по государственной программе поддержки и развития бизнеса «Дорожная карта бизнеса-2020»"
    en: "Support in developing production (industrial) infrastructure under the state programme of business support and development “Business road map 2020”"
providers:
  atyrau-entrepreneurship:
    kk: "Атырау облысының кәсіпкерлік басқармасы"
    ru: "Управление предпринимательства Атырауской области"
    en: "Entrepreneurship department of Atyrau region"

documents:
  application-form:
    title: {kk: "Өтініш", ru: "Заявление", en: "Application"}
  identity:
    title:
      kk: "Жеке куәлік немесе тіркеу туралы анықтама"
      ru: "Удостоверение личности или справка о регистрации"
      en: "Identity card or certificate of registration"
    hint:
      kk: "Жеке кәсіпкер жеке куәлігін, заңды тұлға мемлекеттік тіркеу туралы анықтаманы береді"
      ru: "Предприниматель даёт удостоверение, юридическое лицо справку о государственной регистрации"
      en: "An entrepreneur gives the card, a legal entity its certificate of state registration"
  business-plan:
    title: {kk: "Бизнес-жоспар", ru: "Бизнес-план", en: "Business plan"}
  no-tax-arrears:
    title:
      kk: "Салық берешегі жоқ екені туралы мәлімет"
      ru: "Сведения об отсутствии налоговой задолженности"
      en: "Statement that no taxes are owed"
  training-certificate:
    title:
      kk: "Кәсіпкерлік негіздерін оқығаны туралы сертификат"
      ru: "Сертификат об обучении основам предпринимательства"
      en: "Certificate of training in entrepreneurship"
  project-estimate:
    title:
      kk: "Сараптамадан өткен жоба мен смета"
      ru: "Проект и смета с заключением экспертизы"
      en: "Design and estimate with the expertise's conclusion"
    hint:
      kk: "Мемлекеттік сараптаманың қорытындысы қоса беріледі"
      ru: "Приложите заключение государственной экспертизы"
      en: "Attach the conclusion of the state expertise"
  land-title:
    title:
      kk: "Жер учаскесіне құқық туралы құжат"
      ru: "Документ о праве на земельный участок"
      en: "Document of title to the land"

fields:
  title:
    title: {kk: "Жобаның атауы", ru: "Название проекта", en: "What the project is called"}
    hint:
      kk: "Хаттама мен шартта осылай аталады"
      ru: "Так он будет назван в протоколе и договоре"
      en: "The protocol and the contract call it so"
  kind_of_activity:
    title: {kk: "Қызмет түрі", ru: "Вид деятельности", en: "Kind of activity"}
    hint:
      kk: "Немен айналысасыз, мысалы: нан пісіру"
      ru: "Чем вы будете заниматься, например: выпечка хлеба"
      en: "What you will do, such as baking bread"
  object:
    title: {kk: "Салынатын немесе жаңартылатын нысан", ru: "Что строится или обновляется", en: "What is built or renewed"}
    hint: {kk: "Мысалы: цехқа дейінгі су құбыры", ru: "Например: водопровод к цеху", en: "Such as a water main to the workshop"}
  amount:
    title: {kk: "Сұралатын сома, теңге", ru: "Сколько вы просите, тенге", en: "Amount you ask for, tenge"}
    hint: {kk: "Цифрмен, мысалы: 3000000", ru: "Цифрами, например: 3000000", en: "In digits, such as 3000000"}
summaries:
  grants:
    kk: "Шағын бизнестің жобасына берілетін мемлекеттік грант."
    ru: "Государственный грант на проект малого бизнеса."
    en: "A state grant for a project of a small business."
  infrastructure:
    kk: "Кәсіпкердің жобасына қажет өндірістік инфрақұрылымды дамытуға қолдау."
    ru: "Поддержка в развитии производственной инфраструктуры для проекта предпринимателя."
    en: "Support in developing the production infrastructure for an entrepreneur’s project."
eligibility: # §1
  grants:
    kk: "Шағын кәсіпкерлік субъектілері: жеке кәсіпкерлер мен заңды тұлғалар."
    ru: "Субъекты малого предпринимательства: индивидуальные предприниматели и юридические лица."
    en: "Small businesses: sole traders and legal entities."
