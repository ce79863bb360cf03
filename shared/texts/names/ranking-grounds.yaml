# The grounds on which a competition's ranking refuses an application.
below-threshold: {kk: Өтініш өту балын жинамады, ru: Заявление не набрало проходной балл, en: The application did not reach the pass mark}
money-ran-out: {kk: Конкурс қаражаты жетпеді, ru: Не хватило средств конкурса, en: The call's money ran out}
lot-won-by-another: {kk: Осы лот бойынша басқа өтініш жеңді, ru: По этому лоту победило другое заявление, en: Another application won this lot}
too-few-competitors: {kk: Осы лот бойынша қатысушылар саны жеткіліксіз, ru: По этому лоту недостаточно участников, en: Too few applications competed for this lot}
