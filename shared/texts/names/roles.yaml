applicant:
  kk: өтініш беруші
  ru: заявитель
  en: applicant
representative:
  kk: өтініш берушінің өкілі
  ru: представитель заявителя
  en: applicant's representative
chancellery:
  kk: көрсетілетін қызметті берушінің кеңсесі
  ru: канцелярия услугодателя
  en: provider's chancellery
head:
  kk: көрсетілетін қызметті берушінің басшысы
  ru: руководитель услугодателя
  en: head of the provider
executor:
  kk: жауапты орындаушы
  ru: ответственный исполнитель
  en: executor
institute-head:
  kk: ұлттық институттың басшысы
  ru: руководитель национального института
  en: head of the national institute
institute-expert:
  kk: ұлттық институттың сарапшысы
  ru: эксперт национального института
  en: expert of the national institute
secretary:
  kk: хатшы
  ru: секретарь
  en: secretary
member:
  kk: алқалы органның мүшесі
  ru: член коллегиального органа
  en: member of the body
chair:
  kk: төраға
  ru: председатель
  en: chair
financial-agency:
  kk: қаржы агенттігі
  ru: финансовое агентство
  en: financial agency
site-commission:
  kk: учаскелік комиссия
  ru: участковая комиссия
  en: site commission
district-department:
  kk: аудандық бөлім
  ru: районный отдел
  en: district department
registry-officer:
  kk: тізілім қызметкері
  ru: сотрудник реестра
  en: registry officer
evaluator:
  kk: бағалаушы уәкілетті орган
  ru: уполномоченный орган по оценке
  en: evaluating authority
evaluated-body:
  kk: бағаланатын мемлекеттік орган
  ru: оцениваемый государственный орган
  en: evaluated state body
reporter:
  kk: ұйым бойынша мәлімет беруші
  ru: представляющий сведения об организации
  en: reporter of an organisation
operator:
  kk: жүйе операторы
  ru: оператор системы
  en: operator
auditor:
  kk: аудитор
  ru: аудитор
  en: auditor
system:
  kk: жүйе
  ru: система
  en: system
agency:
  kk: сыртқы ұйым
  ru: внешняя организация
  en: outside agency
payer:
  kk: төлеуші ұйым
  ru: организация-плательщик
  en: paying agency
