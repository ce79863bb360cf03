# The reasons of a decision in a competition: `result`, and then the sentence for the outcome. They say nothing about others.
result:
  kk: "Өтініш {points} балл жинап, {place}-орын алды."
  ru: "Заявление набрало {points} балла и заняло {place}-е место."
  en: "The application scored {points} points and took place {place}."
won:
  kk: Ол конкурс жеңімпазы деп танылды.
  ru: Оно признано победителем конкурса.
  en: It has won the competition.
below-threshold:
  kk: "Бұл өту балынан ({threshold}) төмен."
  ru: "Это ниже проходного балла ({threshold})."
  en: "That is below the pass mark of {threshold}."
money-ran-out:
  kk: Өту балы жиналды, бірақ конкурс қаражаты орын ретімен бөлінеді және бұл орынға жетпеді.
  ru: Проходной балл набран, но средства конкурса распределяются по порядку мест, и на это место их не хватило.
  en: It reached the pass mark, but the call's money is given out in the order of places and did not reach this one.
lot-won-by-another:
  kk: Өту балы жиналды, бірақ әр лот бойынша бір ғана жеңімпаз болады, бұл лот бойынша басқа өтініш жеңді.
  ru: Проходной балл набран, но по каждому лоту только один победитель, и по этому лоту победило другое заявление.
  en: It reached the pass mark, but each lot has only one winner, and another application won this lot.
too-few-competitors:
  kk: "Бұл лот бойынша конкурс өтпеді деп танылды: оған кемінде {among} өтініш қатысуға тиіс."
  ru: "Конкурс по этому лоту не состоялся: число заявлений должно быть не меньше {among}."
  en: "Nobody wins this lot, because at least {among} applications must compete for it."
