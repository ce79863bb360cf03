# The sentences of `ranking-reasons.yaml` as stored decisions may word them. They are recognised, and never written.
result:
  kk: "Өтінім {points} балл жинап, {place}-орын алды."
  ru: "Заявка набрала {points} балла и заняла {place}-е место."
  en: "The application scored {points} points and took place {place}."
won:
  kk: "Ол конкурс жеңімпазы деп танылды."
  ru: "Она признана победителем конкурса."
  en: "It has won the competition."
lot-won-by-another:
  kk: "Өту балы жиналды, бірақ әр лот бойынша бір ғана жеңімпаз болады, бұл лот бойынша басқа өтінім жеңді."
  ru: "Проходной балл набран, но по каждому лоту только один победитель, и по этому лоту победила другая заявка."
  en: "It reached the pass mark, but each lot has only one winner, and another application won this lot."
too-few-competitors:
  kk: "Бұл лот бойынша конкурс өтпеді деп танылды: оған кемінде {among} өтінім қатысуға тиіс."
  ru: "Конкурс по этому лоту не состоялся: число заявок должно быть не меньше {among}."
  en: "Nobody wins this lot, because at least {among} applications must compete for it."
