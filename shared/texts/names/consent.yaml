# The consent to the processing of personal data (law 94-V, article 8). The wording is ours.
operator:
  kk: "Дербес деректер операторы: {provider}."
  ru: "Оператор персональных данных: {provider}."
  en: "Operator of the personal data: {provider}."
purpose:
  kk: "Мақсаты: өтінішті қарау және мына қызметті көрсету: {service}."
  ru: "Цель: рассмотреть заявление и оказать услугу: {service}."
  en: "Purpose: to consider the application and provide this service: {service}."
data:
  kk: "Деректер: аты-жөні, ЖСН немесе БСН, байланыс деректері, өтініштегі жауаптар, қоса берілген құжаттар және оларды тексеру нәтижелері."
  ru: "Данные: ФИО, ИИН или БИН, контакты, ответы в заявлении, приложенные документы и результаты их проверки."
  en: "Data: name, IIN or BIN, contact details, the answers in the application, the attached documents and the results of checking them."
household:
  kk: "Отбасы мүшелері туралы деректер: аты-жөні, ЖСН-і және табысы."
  ru: "Данные членов семьи: ФИО, ИИН и доходы."
  en: "Data of the household members: names, IINs and incomes."
household-answers:
  kk: "Отбасы мүшелері туралы деректер: аты-жөні, ЖСН-і және мына мәліметтер: {columns}."
  ru: "Данные членов семьи: ФИО, ИИН и следующие сведения: {columns}."
  en: "Data of the household members: names, IINs and these details: {columns}."
recipients:
  kk: "Кімге беріледі: қызмет көрсетуге қатысатын ұйымдар мен адамдарға; ақша төленсе, банкке."
  ru: "Кому передаются: организациям и лицам, которые участвуют в оказании услуги; при выплате денег – банку."
  en: "Passed on to: the organisations and people who take part in the service, and the bank if money is paid."
period:
  kk: "Мерзімі: деректер жойылғанға дейін. Олар соңғы іс аяқталғаннан кейін кемінде {years} жыл сақталады."
  ru: "Срок: до удаления данных. После окончания последнего дела они хранятся не менее {years} лет."
  en: "Period: until the data is erased. It is kept for at least {years} years after the last case has ended."
# Article 66(4) of the Administrative Procedural Code.
contacts:
  kk: "Өтініш беруші көрсетілген байланыс деректерінің дұрыстығын және оларға жіберілген хабарлама, оның ішінде SMS, тиісті әрі жеткілікті болып саналатынын растайды."
  ru: "Заявитель подтверждает, что указанные контакты верны, а направленное по ним уведомление, в том числе SMS, считается надлежащим и достаточным."
  en: "The applicant confirms that the given contacts are correct, and that a notice sent to them, including an SMS, is proper and sufficient."
own-and-household:
  kk: "Дербес деректерімді өңдеуге келісемін және отбасы мүшелерінің де өз деректерін өңдеуге келіскенін растаймын"
  ru: "Согласен(-на) на обработку моих персональных данных и подтверждаю, что члены семьи согласны на обработку своих"
  en: "I consent to the processing of my personal data, and confirm that the household members agreed to the processing of theirs"
applicant-and-household:
  kk: "Өтініш беруші дербес деректерін өңдеуге келісті және отбасы мүшелерінің де келіскенін растады"
  ru: "Заявитель согласен на обработку персональных данных и подтвердил согласие членов семьи"
  en: "The applicant consents to the processing of personal data, and confirmed that the household members agreed"
