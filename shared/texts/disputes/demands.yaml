commands:
  intend-demand:
    title: {kk: "Ақшаның бір бөлігін қайтару талабы туралы хабарлау", ru: "Объявить о требовании вернуть часть денег", en: "Announce a demand for a part of the money"}
    effect:
      kk: "Алушыға хабарланады, ол қарсылық білдіре алады. Түпкілікті шешімге дейін берешек туындамайды."
      ru: "Получателю сообщат, и он сможет возразить. До окончательного решения долг не возникает."
      en: "The recipient is told and may object. No debt arises until the final decision."
    done: {kk: "Талап туралы хабарланды", ru: "О требовании объявлено", en: "The demand is announced"}
    fields:
      sum:
        title: {kk: "Қайтарылатын сома, теңге", ru: "Сумма к возврату, тенге", en: "Sum to return, tenge"}
        format: money
      reasons:
        title:
          kk: "Себептері және шарттың не қағидалардың тармағы (алушы оқиды)"
          ru: "Причины и пункт договора или правил (это прочтёт получатель)"
          en: "Reasons, and the clause of the contract or the rules (the recipient reads them)"
  intend-demand-for-breach:
    section: obligation
    title: {kk: "Талап туралы хабарлау", ru: "Объявить о требовании", en: "Announce a demand"}
    effect:
      kk: "Алушыға хабарланады, ол қарсылық білдіре алады. Түпкілікті шешімге дейін берешек туындамайды."
      ru: "Получателю сообщат, и он сможет возразить. До окончательного решения долг не возникает."
      en: "The recipient is told and may object. No debt arises until the final decision."
    done: {kk: "Талап туралы хабарланды", ru: "О требовании объявлено", en: "The demand is announced"}
    fields:
      sum:
        title: {kk: "Қайтарылатын сома, теңге", ru: "Сумма к возврату, тенге", en: "Sum to return, tenge"}
        format: money
      reasons:
        title:
          kk: "Себептері және шарттың не қағидалардың тармағы (алушы оқиды)"
          ru: "Причины и пункт договора или правил (это прочтёт получатель)"
          en: "Reasons, and the clause of the contract or the rules (the recipient reads them)"
  demand-repayment:
    section: hearing
    title: {kk: "Талап қою", ru: "Предъявить требование", en: "Make the demand"}
    effect:
      kk: "Шешім күшіне енеді, сома берешекке айналады. Алушыға хабарланады, ол шағым бере алады."
      ru: "Решение вступит в силу, а сумма станет долгом. Получателю сообщат, и он сможет подать жалобу."
      en: "The decision takes effect, and its sum becomes a debt. The recipient is told and can complain."
    done: {kk: "Талап қойылды", ru: "Требование предъявлено", en: "The demand is made"}
    fields:
      sum:
        title: {kk: "Қайтарылатын сома, теңге", ru: "Сумма к возврату, тенге", en: "Sum to return, tenge"}
        format: money
      reasons:
        title:
          kk: "Себептері және шарттың не қағидалардың тармағы (алушы оқиды)"
          ru: "Причины и пункт договора или правил (это прочтёт получатель)"
          en: "Reasons, and the clause of the contract or the rules (the recipient reads them)"
      stopped_from:
        title: {kk: "Көмек тоқтатылатын күн", ru: "Помощь прекращается с", en: "The benefit stops from"}
  withdraw-demand:
    section: obligation
    title: {kk: "Қате талапты кері қайтарып алу", ru: "Отозвать ошибочное требование", en: "Withdraw a mistaken demand"}
    effect:
      kk: "Талап бойынша берешек жойылады, қайтарылғаны алушыға қайта төленеді. Алушыға хабарланады."
      ru: "Долг по требованию снимут, а возвращённое выплатят получателю обратно. Ему сообщат."
      en: "Its debt goes, and what was repaid is due to the recipient again. They are told."
    done: {kk: "Талап кері қайтарып алынды", ru: "Требование отозвано", en: "The demand is withdrawn"}
    fields:
      reason:
        title: {kk: "Себебі (алушы оқиды)", ru: "Причина (это прочтёт получатель)", en: "Reason (the recipient reads it)"}
  lift-demand:
    section: obligation
    title: {kk: "Күші жойылған талапты есептен алу", ru: "Снять отменённое требование с учёта", en: "Lift the cancelled demand"}
    effect:
      kk: "Талап бойынша берешек жойылады. Қайтарылған ақша қайтадан бюджеттен алынады."
      ru: "Долг по требованию снимается. Возвращённые деньги снова берутся из бюджета."
      en: "Its debt goes. What was repaid is taken from the budget again."
    done: {kk: "Талапты есептен алу енгізілді", ru: "Снятие требования внесено", en: "The lifting is entered"}
  record-voluntary-contract-return:
    section: contract-money
    title: {kk: "Ерікті қайтаруды жазу", ru: "Записать добровольный возврат", en: "Record a voluntary return"}
    effect:
      kk: "Тағайындалған сома осыншаға азаяды, ақша бюджетке оралады. Алушыға хабарланады."
      ru: "Назначенное уменьшится на эту сумму, а деньги вернутся в бюджет. Получателю сообщат."
      en: "The grant falls by this sum, and the money returns to the budget. The recipient is told."
    done: {kk: "Ерікті қайтару енгізілді", ru: "Добровольный возврат внесён", en: "The voluntary return is entered"}
    fields:
      sum:
        title: {kk: "Қайтарылған сома, теңге", ru: "Возвращено, тенге", en: "Returned, tenge"}
        format: money
      "on":
        title: {kk: "Ақша түскен күн", ru: "День поступления", en: "Day on which the money came"}
      reference:
        title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}
  record-voluntary-return:
    routine: true
    title: {kk: "Ерікті қайтаруды жазу", ru: "Записать добровольный возврат", en: "Record a voluntary return"}
    effect:
      kk: "Тағайындалған сома осыншаға азаяды, ақша бюджетке оралады. Алушыға хабарланады. Борыш үшін төленген ақшаны мұнда жазбаңыз: ол кері төленбейді."
      ru: "Назначенное уменьшится на эту сумму, а деньги вернутся в бюджет. Получателю сообщат. Не записывайте здесь деньги в счёт долга: их не выплатят обратно."
      en: "The grant falls by this sum, and the money returns to the budget. The recipient is told. Do not record money for a debt here, because it would not be paid back."
    done: {kk: "Ерікті қайтару енгізілді", ru: "Добровольный возврат внесён", en: "The voluntary return is entered"}
    fields:
      sum:
        title: {kk: "Қайтарылған сома, теңге", ru: "Возвращено, тенге", en: "Returned, tenge"}
        format: money
      "on":
        title: {kk: "Ақша түскен күн", ru: "День поступления", en: "Day on which the money came"}
      reference:
        title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}

fields:
  stop_since:
    title: {kk: "Көмек тоқтатылса, бұзушылық күні", ru: "День нарушения, если помощь прекращается", en: "The day of the breach, if the benefit is to stop"}
    hint:
      kk: "Төлемдер сол айдан бастап, ал қағидалар сол айды сақтаса, келесі айдан бастап тоқтайды. Тоқтатылған айлар үшін төленгені де қайтарылады."
      ru: "Выплаты прекратятся с этого месяца или со следующего, если правила сохраняют этот месяц. Выплаченное за прекращённые месяцы тоже подлежит возврату."
      en: "Payments stop from that month, or from the next if the rules keep that month due. What was paid for the stopped months is owed as well."
  which_demand:
    title: {kk: "Талап", ru: "Требование", en: "Demand"}
  kept_sum:
    title: {kk: "Төленіп, алушыда қалғаны, теңге", ru: "Выплачено и остаётся у получателя, тенге", en: "Paid and kept, tenge"}
    format: money
  most_to_demand:
    title: {kk: "Талап етуге болатын ең көп сома, теңге", ru: "Можно потребовать не более, тенге", en: "The most that can be demanded, tenge"}
    format: money

problems:
  nothing-to-demand:
    title: {kk: "Талап ететін ештеңе жоқ", ru: "Требовать нечего", en: "There is nothing to demand"}
    fix:
      kk: "Соманы көрсетіңіз. Төленгені жазылған және әлі қайтарылмаған ақшаны ғана талап етуге болады."
      ru: "Укажите сумму. Потребовать можно только деньги, выплата которых записана и которые ещё не вернули."
      en: "State a sum. Only money that is recorded as paid, and has not come back, can be demanded."
  demand-too-large:
    title: {kk: "Сома тым көп", ru: "Сумма слишком велика", en: "The sum is too large"}
    detail: {kk: "Ең көбі: {most:money} теңге.", ru: "Не более {most:money} тенге.", en: "The most is {most:money} tenge."}
    fix:
      kk: "Алушыда қалғаннан, есептелгеннен және хабарланғаннан артық талап етуге болмайды."
      ru: "Нельзя требовать больше, чем осталось у получателя, чем рассчитано и чем объявлено."
      en: "Demand no more than the recipient keeps, than was calculated and than was announced."
  obligation-not-breached:
    title:
      kk: "Реттелмеген бұзушылық та, мерзімі өткен есеп те жоқ"
      ru: "Нет ни неурегулированного нарушения, ни просроченного отчёта"
      en: "There is neither an unsettled breach nor an overdue report"
    fix:
      kk: "Тапсырылған есепті алдымен орындаушы тексереді. Негіз қалмаса, берілгенді күшінде қалдырыңыз."
      ru: "Сданный отчёт сначала проверяет исполнитель. Если основание отпало, оставьте назначенное в силе."
      en: "An executor first checks a report that was handed in. If the ground has gone, leave the grant in force."
  stop-not-possible:
    title: {kk: "Көмекті бұл күннен тоқтатуға болмайды", ru: "С этого дня помощь прекратить нельзя", en: "The benefit cannot be stopped from this day"}
    fix:
      kk: "Міндеттемеде тоқтату көзделуге тиіс. Көмек кезеңіндегі, бүгіннен кеш емес күнді көрсетіңіз."
      ru: "Прекращение должно быть предусмотрено обязательством. Укажите день в периоде помощи, не позже сегодняшнего."
      en: "The obligation must provide for a stop. Give a day within the period of the benefit, no later than today."
  demand-not-announced:
    title: {kk: "Талап туралы хабарланбаған", ru: "О требовании не объявлено", en: "No demand is announced"}
    fix:
      kk: "Алушы қарсылық білдіре алуы үшін алдымен хабарлаңыз."
      ru: "Сначала объявите о нём, чтобы получатель мог возразить."
      en: "Announce it first, so that the recipient can object."
  demand-not-standing:
    title: {kk: "Істе күшіндегі мұндай талап жоқ", ru: "В деле нет такого действующего требования", en: "The case has no such demand in force"}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  another-hearing-open:
    title: {kk: "Осы іс бойынша басқа тыңдау жүріп жатыр", ru: "По делу уже идёт другое заслушивание", en: "Another hearing is open in this case"}
    fix: {kk: "Алдымен сол тыңдауды аяқтаңыз.", ru: "Сначала завершите его.", en: "End that one first."}
  demand-not-in-balance-yet:
    title: {kk: "Алдыңғы талап әлі есепке алынған жоқ", ru: "Предыдущее требование ещё не учтено", en: "The last demand is not in the balance yet"}
    fix: {kk: "Сәл кейінірек қайталаңыз.", ru: "Повторите чуть позже.", en: "Try again in a moment."}
  demand-not-awaiting-lifting:
    title: {kk: "Талап күшінде немесе есептен алынып қойған", ru: "Требование действует или уже снято с учёта", en: "The demand still stands, or is lifted already"}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  debt-comes-first:
    title: {kk: "Алушының берешегі бар", ru: "У получателя есть долг", en: "The recipient has a debt"}
    detail: {kk: "Берешек: {owed:money} теңге.", ru: "Долг: {owed:money} тенге.", en: "The debt is {owed:money} tenge."}
    fix:
      kk: "Түскен ақшаны алдымен берешекті өтеу ретінде жазыңыз."
      ru: "Сначала запишите поступившие деньги как погашение долга."
      en: "First record the money as a repayment of that debt."
  return-exceeds-kept-sum:
    title: {kk: "Сома алушыда қалған ақшадан көп", ru: "Сумма больше, чем осталось у получателя", en: "The sum is more than the recipient keeps"}
    detail: {kk: "Осы істе ең көбі: {kept:money} теңге.", ru: "В этом деле – не более {kept:money} тенге.", en: "The most in this case is {kept:money} tenge."}
    fix:
      kk: "Соманы және төлемнің осы істе жазылғанын тексеріңіз."
      ru: "Проверьте сумму и записана ли выплата в этом деле."
      en: "Check the sum, and that the payment is recorded in this case."
