procedures:
  competition: {kk: "Шағын кәсіпке грант", ru: "Грант малому бизнесу", en: "Grant for a small business"}
  hardship: {kk: "Қиын жағдайдағы көмек", ru: "Помощь в трудной ситуации", en: "Help in hardship"}
documents:
  incomes: {title: {kk: "Отбасының табысы", ru: "Доходы семьи", en: "What the family earns"}, hint: {kk: "Соңғы үш айдағы", ru: "За последние три месяца", en: "In the last three months"}}
  proof: {title: {kk: "Қиын жағдайды растайтын құжат", ru: "Документ о трудной ситуации", en: "Proof of the hardship"}, hint: {kk: "Мысалы, өрт туралы акт немесе мектептің анықтамасы", ru: "Например, акт о пожаре или справка из школы", en: "Such as a report on the fire, or a letter from the school"}}
fields:
  title:
    title: {kk: "Ақша не үшін керек", ru: "На что нужны деньги", en: "What the money is for"}
    hint: {kk: "Бірер сөзбен жазыңыз", ru: "Напишите в нескольких словах", en: "In a few words"}
  happened_on:
    title: {kk: "Қай күні болды", ru: "Когда это случилось", en: "On which day it happened"}
    hint: {kk: "Тек өрт немесе табиғи апат болса, мысалы 20.02.2026", ru: "Только после пожара или стихийного бедствия, например 20.02.2026", en: "Only after a fire or natural disaster, such as 20.02.2026"}
  amount:
    title: {kk: "Сұралатын сома, теңге", ru: "Запрашиваемая сумма, тенге", en: "Sum that you ask for, in tenge"}
summaries:
  competition:
    kk: "Ауданға қажет жобаға берілетін қайтарымсыз ақша. Конкурстың қаражаты жеткенше, ең көп балл жинаған жобалар жеңеді."
    ru: "Безвозвратные деньги на проект, нужный району. Побеждают проекты с высшими баллами, пока хватает денег конкурса."
    en: "Money for a project that the district needs. The projects with the most points win, while the call's money lasts."
  hardship:
    kk: "Табысы аз отбасына, жалғыз тұратын зейнеткерге немесе өрттен зардап шеккендерге берілетін ақша."
    ru: "Деньги семье с низким доходом, одинокому пенсионеру или пострадавшим от пожара."
    en: "Money for a family on a low income, for a pensioner who lives alone, or after a fire."
eligibility:
  competition:
    kk: "Ауданда тіркелген жеке кәсіпкерлер мен заңды тұлғалар."
    ru: "Индивидуальные предприниматели и юридические лица, зарегистрированные в районе."
    en: "Entrepreneurs and companies that are registered in the district."
  hardship:
    kk: "Ауданда тұрақты тұратын, бір адамға шаққандағы табысы ең төмен күнкөріс деңгейінен аспайтын азаматтар."
    ru: "Постоянные жители района, у которых доход на человека не выше прожиточного минимума."
    en: "Permanent residents of the district whose income per person is not above the subsistence minimum."
