procedures:
  hardship: {kk: "Қиын жағдайдағы әлеуметтік көмек", ru: "Социальная помощь в трудной ситуации", en: "Social assistance in hardship"}
  memorial-days: {kk: "Мереке күндеріне арналған көмек", ru: "Помощь к праздничным дням", en: "Assistance on memorial days"}
providers:
  sozak-social: {kk: "Созақ ауданының әлеуметтік бөлімі", ru: "Отдел соцзащиты Созакского района", en: "Social department of Sozak district"}
documents:
  household: {title: {kk: "Отбасы құрамы туралы мәлімет", ru: "Сведения о составе семьи", en: "Who belongs to the family"}}
  incomes: {title: {kk: "Отбасы мүшелерінің табыстары", ru: "Доходы членов семьи", en: "What its members earn"}, hint: {kk: "Соңғы үш ай үшін", ru: "За последние три месяца", en: "Over the last three months"}}
  residence: {title: {kk: "Тұрақты тұрғылықты жерге тіркелу", ru: "Регистрация по месту жительства", en: "Proof of where you live"}}
  proof: {title: {kk: "Қиын жағдайды растайтын құжат", ru: "Документ о трудной ситуации", en: "Proof of the hardship"}, hint: {kk: "Мысалы, өрт туралы акт немесе дәрігердің анықтамасы", ru: "Например, акт о пожаре или справка врача", en: "Such as a report on the fire, or a doctor's certificate"}}
fields:
  title:
    title: {kk: "Көмек не үшін керек", ru: "Для чего нужна помощь", en: "What help is needed for"}
    hint: {kk: "Қысқаша: «өрттен кейін», «Жеңіс күніне». Ауруды атамаңыз", ru: "Коротко: «после пожара», «ко Дню Победы». Болезнь не называйте", en: "In a few words: “after a fire”, “for Victory Day”. Don't name an illness"}
  happened_on:
    title: {kk: "Қай күні болды", ru: "Когда это случилось", en: "On which day it happened"}
    hint: {kk: "Өрт немесе табиғи апат болса, мысалы 15.11.2015", ru: "При пожаре или стихийном бедствии, например 15.11.2015", en: "After a fire or natural disaster, such as 15.11.2015"}
