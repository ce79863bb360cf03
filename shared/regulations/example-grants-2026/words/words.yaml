participants:
  national-institute: {kk: "Сараптама институты", ru: "Экспертный институт", en: "Expert institute"}
fields:
  amount:
    title: {kk: "Сұралатын сома, теңге", ru: "Запрашиваемая сумма, тенге", en: "Sum that you ask for, in tenge"}
    hint: {kk: "Сметадағы «Грант есебінен» бағанының жиыны", ru: "Итог столбца сметы «За счёт гранта»", en: "The total of the budget's column \"From the grant\""}
summaries:
  innovation:
    kk: "Жобаға берілетін ақша. Жобаны сарапшылар қарайды, комиссия балл қояды. Конкурстың қаражаты жеткенше, үздік жобалар жеңеді."
    ru: "Деньги на ваш проект. Его изучают эксперты, комиссия ставит баллы. Побеждают лучшие, пока хватает денег конкурса."
    en: "Money for your project. Experts examine it, and a commission gives points. The best win, while the call's money lasts."
eligibility:
  innovation:
    kk: "Өңірде тіркелген жеке кәсіпкерлер мен заңды тұлғалар."
    ru: "Индивидуальные предприниматели и юридические лица, зарегистрированные в регионе."
    en: "Entrepreneurs and companies that are registered in the region."
promised:
  spent: granted
  own_spent: own_total
  jobs_created: jobs
