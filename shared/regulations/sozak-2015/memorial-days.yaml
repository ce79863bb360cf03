code: memorial-days
title:
  kk: Атаулы күндер мен мереке күндеріне әлеуметтік көмек көрсету
  ru: Оказание социальной помощи к памятным датам и праздничным дням
  en: Social assistance on memorial days and holidays
provider:
  code: sozak-social
  number_prefix: SZK
  paragraph: "§3.8"
  title: {kk: "Созақ ауданының уәкілетті органы (аудандық бөлім)", ru: "Уполномоченный орган Созакского района (районный отдел)", en: "Authorised body of Sozak district (district department)"}
channels: [paper]
applicants: [legal-entity] # the organisation that proposes the list
people: {paragraph: "§12"}
form:
  assumed: true
  project:
    type: object
    additionalProperties: false
    required: [title]
    properties:
      title: {type: string, minLength: 1, maxLength: 300, examples: ["2016 жылғы Жеңіс күніне арналған тізім"]}
documents:
  - {code: list, paragraph: "§12", title: {kk: "Ұсынылған тізім", ru: "Предложенный список", en: "The proposed list"}}
refusal_grounds:
  - {code: not-entitled, assumed: true, title: {kk: "Тізімдегілер бұл санатқа жатпайды", ru: "Люди в списке не относятся к этой категории", en: "The people on it aren't of this category"}}
gives:
  once_a_year: {paragraph: "§7"} # one sum a person and day, whichever list it is on
  budget: {paragraph: "§25"}
  recovery: {paragraph: "§27"}
  stops:
    - {code: death, for_good: true, paragraph: "§26.1", title: {kk: "Алушының қайтыс болуы", ru: "Смерть получателя", en: "Death"}}
    - {code: moved-away, paragraph: "§26.2", title: {kk: "Тиісті әкімшілік-аумақтық бірліктен тыс тұрақты тұруға кету", ru: "Выезд на постоянное жительство за пределы административно-территориальной единицы", en: "Moved away for good"}}
    - {code: institution, paragraph: "§26.3", title: {kk: "Мемлекеттік медициналық-әлеуметтік мекемеге тұруға жіберілу", ru: "Направление на проживание в государственное медико-социальное учреждение", en: "Placed in a state institution"}}
    - {code: unreliable-data, paragraph: "§26.4", title: {kk: "Ұсынылған мәліметтердің дәйексіздігі", ru: "Недостоверность представленных сведений", en: "Unreliable data"}}
  what:
    - {code: new-year, day: "01-01", mci: "3", paragraph: "§7.12", title: {kk: "6 жастан 14 жасқа дейінгі мүгедек балалар", ru: "Дети-инвалиды от 6 до 14 лет", en: "Disabled children of 6 to 14"}}
    - {code: afghan-war, day: "02-15", mci: "5", paragraph: "§7.1", title: {kk: "Ауғанстандағы ұрыс қимылдарына қатысқандар", ru: "Участники боевых действий в Афганистане", en: "Those who were sent to the war in Afghanistan"}}
    - {code: mothers, day: "03-08", mci: "2", paragraph: "§7.2", title: {kk: "Көп балалы аналар", ru: "Многодетные матери", en: "Mothers of many children"}}
    - {code: chernobyl, day: "04-26", mci: "5", paragraph: "§7.3", title: {kk: "Радиациялық апаттардың зардабын жойғандар", ru: "Ликвидаторы радиационных аварий", en: "Those who cleared radiation accidents"}}
    - {code: war, day: "05-09", mci: "100", paragraph: "§9.9", title: {kk: "Ұлы Отан соғысының қатысушылары мен мүгедектері", ru: "Участники и инвалиды Великой Отечественной войны", en: "Participants and invalids of the Great Patriotic War"}}
    - {code: war-equated, day: "05-09", mci: "5", paragraph: "§9.9", title: {kk: "Соғыс қатысушылары мен мүгедектеріне теңестірілгендер", ru: "Приравненные к участникам и инвалидам войны", en: "Persons equated to participants and invalids of the war"}}
    - {code: widowed, day: "05-09", mci: "5", paragraph: "§7.5", title: {kk: "Қайтыс болған соғыс мүгедектері мен қатысушыларының жұбайлары", ru: "Супруги умерших инвалидов и участников войны", en: "Widowed spouses of war invalids and participants"}}
    - {code: home-front, day: "05-09", mci: "5", paragraph: "§7.6", title: {kk: "Тыл еңбеккерлері және §7.6 аталған басқа адамдар", ru: "Труженики тыла и другие лица из подпункта 7.6", en: "Home-front workers, and others of §7.6"}}
    - {code: children, day: "06-01", mci: "3", paragraph: "§7.8", title: {kk: "§7.8 санаты", ru: "Категория §7.8", en: "Category of §7.8"}}
    - {code: semey, day: "08-29", mci: "2.7", paragraph: "§7.7", title: {kk: "Семей ядролық полигонынан зардап шеккендер", ru: "Пострадавшие от Семипалатинского полигона", en: "Victims of the Semey test site"}}
    - {code: family-day, day: "09-13", mci: "13.5", paragraph: "§7.11", title: {kk: "Атаулы әлеуметтік көмек алатын отбасылар", ru: "Семьи, получающие адресную социальную помощь", en: "Families on targeted assistance"}}
    - {code: pensioners, day: "10-01", mci: "2", paragraph: "§7.9", title: {kk: "Жалғызілікті зейнеткерлер", ru: "Одинокие пенсионеры", en: "Pensioners living alone"}}
    - {code: disabled, day: "10-10", mci: "2", paragraph: "§7.10", title: {kk: "Мүгедектер", ru: "Инвалиды", en: "Disabled persons"}}

actions:
  - code: register
    paragraph: "§12"
    actor: chancellery
    title: {kk: "Тізімді қабылдау", ru: "Приём списка", en: "Accepting the list"}
    steps:
      - {kind: register, role: chancellery}
  - code: check
    assumed: true
    actor: executor
    title: {kk: "Тізімді тексеру", ru: "Проверка списка", en: "Checking the list"}
    steps:
      - {kind: check, role: executor, after: [register]}
      - {code: tell-refusal, kind: notify, role: system, after: [check.refused], automatic: true}
  - code: approval
    paragraph: "§12"
    actor: head
    title: {kk: "Тізімді бекіту", ru: "Утверждение списка", en: "Approving the list"}
    steps:
      - {kind: determine, role: head, office: akimat, after: [check.admitted]}
      - {code: tell-disapproval, kind: notify, role: system, after: [determine.refused], automatic: true}
  - code: payment
    paragraph: "§7"
    actor: executor
    title: {kk: "Көмекті төлеу", ru: "Выплата помощи", en: "Paying the assistance"}
    until: {moment: day}
    steps:
      - {kind: pay, role: executor, after: [determine.granted]}

result: assistance
ends:
  - {after: [tell-refusal.refused], outcome: refused, assumed: true}
  - {after: [tell-disapproval.refused], outcome: refused, assumed: true}
  - {after: [pay], outcome: assistance, paragraph: "§7"}
withdrawal: {until: [check.refused, determine], assumed: true}
contradictions:
  - code: total
    shows: ["no-total:total"]
    about: {kk: "Жалпы мерзім", ru: "Общий срок", en: "The total term"}
    readings:
      - {value: the-day, paragraph: "§7", says: {kk: "Тек төленетін күн аталған", ru: "Назван только день выплаты", en: "Only the day of the payment is named"}}
      - {value: as-on-application, assumed: true, says: {kk: "Өтініш бойынша көмектегідей", ru: "Как в помощи по заявлению", en: "As for assistance on application"}}
    in_use: the-day
    why: {kk: "Басқа мерзім жазылмаған", ru: "Другого срока в тексте нет", en: "The text has no other term"}
  - code: disabled-by-radiation
    about: {kk: "7.4-тармақшадағыларға күн де, мөлшер де басылмаған", ru: "Для лиц из подпункта 7.4 не напечатаны ни день, ни размер", en: "§7.4 has neither a day nor an amount"}
    readings:
      - {value: nothing, paragraph: "§7.4", says: {kk: "Ештеңе төленбейді", ru: "Не выплачивается ничего", en: "Nothing is paid"}}
      - {value: as-before, assumed: true, says: {kk: "7.3-тармақшадағыдай", ru: "Как в подпункте 7.3", en: "As in §7.3"}}
    in_use: nothing
    why: {kk: "Басылмаған соманы төлеуге болмайды", ru: "Ненапечатанную сумму выплатить нельзя", en: "What isn't printed can't be paid"}
  - code: equated
    about: {kk: "7.5 және 7.6-тармақшадағыларға қай күні төленеді", ru: "В какой день платят лицам из подпунктов 7.5 и 7.6", en: "On which day those of §7.5 and §7.6 are paid"}
    readings:
      - {value: victory-day, paragraph: "§9.9", says: {kk: "9 мамырда, теңестірілгендер ретінде", ru: "9 мая, как приравненным", en: "On 9 May, as equated persons"}}
      - {value: by-place, paragraph: "§7.3", says: {kk: "26 сәуірде, мәтіндегі орны бойынша", ru: "26 апреля, по месту в тексте", en: "On 26 April, by their place in the text"}}
    in_use: victory-day
    why: {kk: "9.9-тармақша теңестірілгендерге сол күні төлейді", ru: "Подпункт 9.9 платит приравненным в этот день", en: "§9.9 pays equated persons on that day"}
  - code: family-day
    about: {kk: "«Отбасы күні» қай күні", ru: "Когда «День семьи»", en: "When Family Day is"}
    readings:
      - {value: fixed, assumed: true, says: {kk: "13 қыркүйек, 2015 жылғыдай", ru: "13 сентября, как в 2015 году", en: "13 September, as in 2015"}}
      - {value: no-date, paragraph: "§7.11", says: {kk: "Күні аталмаған", ru: "Дата не названа", en: "No date is named"}}
    in_use: fixed
    why: {kk: "Күнсіз төлем мерзімі де болмайды", ru: "Без даты у выплаты нет срока", en: "Without a date the payment has no term"}
demonstration: {starts_on: 2016-04-11}
