commands:
  hand-in-report:
    section: obligation
    title: {kk: "Есеп тапсыру", ru: "Сдать отчёт", en: "Hand in the report"}
    effect:
      kk: "Орындаушы есепті тексереді. Нәтижесін сізге хабарлаймыз."
      ru: "Исполнитель проверит отчёт. О результате вам сообщат."
      en: "An executor checks the report. You are told the result."
    done: {kk: "Есеп тапсырылды", ru: "Отчёт сдан", en: "The report is handed in"}
    fields:
      text:
        title: {kk: "Түсініктеме", ru: "Пояснение", en: "Comment"}
      scans:
        title: {kk: "Файлдар", ru: "Файлы", en: "Files"}
  enter-report:
    section: obligation
    title: {kk: "Қағаздан немесе тексеруден кейін есеп енгізу", ru: "Внести отчёт с бумаги или после проверки", en: "Enter a report from paper or after a visit"}
    effect:
      kk: "Осы жауаптар бұрынғыларының орнына қолданылады, ал бұрынғылары тарихта қалады. Алушыға хабарланады."
      ru: "Эти ответы заменят прежние, а прежние останутся в истории. Получателю сообщат."
      en: "These answers replace any earlier ones, which stay in the history. The recipient is told."
    done: {kk: "Есеп енгізілді", ru: "Отчёт внесён", en: "The report is entered"}
    fields:
      text:
        title: {kk: "Мәліметтер қайдан алынды (алушы оқиды)", ru: "Откуда взяты сведения (это прочтёт получатель)", en: "Where the answers come from (the recipient reads this)"}
      scans:
        title: {kk: "Файлдар", ru: "Файлы", en: "Files"}
  accept-report:
    section: obligation
    title: {kk: "Есепті қабылдау", ru: "Принять отчёт", en: "Accept the report"}
    effect:
      kk: "Міндеттеме осы кезең үшін орындалды деп есептеледі. Алушыға хабарланады."
      ru: "Обязательство за этот период будет считаться исполненным. Получателю сообщат."
      en: "The obligation counts as met for this period. The recipient is told."
    done: {kk: "Есеп қабылданды", ru: "Отчёт принят", en: "The report is accepted"}
  record-breach:
    section: obligation
    title: {kk: "Бұзушылықты тіркеу", ru: "Зафиксировать нарушение", en: "Record a breach"}
    effect:
      kk: "Әрі қарай не істеу керегін басшы шешеді. Әзірге берешек туындамайды. Алушыға хабарланады."
      ru: "Что делать дальше, решит руководитель. Долг пока не возникает. Получателю сообщат."
      en: "The head decides what follows. No debt arises yet. The recipient is told."
    done: {kk: "Бұзушылық тіркелді", ru: "Нарушение зафиксировано", en: "The breach is recorded"}
    fields:
      reason:
        title: {kk: "Бұзушылықтың мәні (алушы оқиды)", ru: "В чём нарушение (это прочтёт получатель)", en: "What the breach is (the recipient reads this)"}
      beyond_calculation:
        verdict: [breach-beyond-calculation, breach-as-calculated]
        title: {kk: "Бұзушылық есептелген сомамен шектеле ме?", ru: "Сводится ли нарушение к рассчитанной сумме?", en: "Is the calculated sum the whole breach?"}
        hint:
          kk: "Басқа бұзушылық болса, мысалы, жұмыс орындары ашылмаса, есептелген соманы қайтару тексеруді жаппайды."
          ru: "Если нарушено и другое, например не созданы рабочие места, возврат рассчитанной суммы не закроет проверку."
          en: "If more is broken, for example jobs are missing, a return of the calculated sum does not close the review."
      to_repay:
        title: {kk: "Есеп бойынша қайтарылатын барлық сома, теңге", ru: "Всего к возврату по расчёту, тенге", en: "Total to return by the calculation, tenge"}
        format: money
  return-report:
    section: obligation
    title: {kk: "Есепті пысықтауға қайтару", ru: "Вернуть отчёт на доработку", en: "Return the report"}
    effect:
      kk: "Алушыға хабарланады, оған есепті қайта тапсыруға уақыт беріледі."
      ru: "Получателю сообщат и дадут время сдать отчёт заново."
      en: "The recipient is told, and gets time to hand it in again."
    done: {kk: "Есеп қайтарылды", ru: "Отчёт возвращён", en: "The report is returned"}
    fields:
      reason:
        title: {kk: "Нені түзету керек (алушы оқиды)", ru: "Что исправить (это прочтёт получатель)", en: "What to correct (the recipient reads this)"}
  extend-obligation:
    section: obligation
    title: {kk: "Есеп мерзімін ұзарту", ru: "Продлить срок отчёта", en: "Extend the time for the report"}
    effect:
      kk: "Алушыға хабарланады. Мерзімді кейін қысқартуға болмайды."
      ru: "Получателю сообщат. Сократить срок потом нельзя."
      en: "The recipient is told. The time cannot be shortened again."
    done: {kk: "Мерзім ұзартылды", ru: "Срок продлён", en: "The time is extended"}
    fields:
      until:
        title: {kk: "Жаңа соңғы күн", ru: "Новый последний день", en: "New last day"}
      present_last_day:
        title: {kk: "Қазіргі соңғы күн", ru: "Нынешний последний день", en: "Present last day"}
      reason:
        title: {kk: "Себебі (алушы оқиды)", ru: "Причина (это прочтёт получатель)", en: "Reason (the recipient reads it)"}
  excuse-obligation:
    section: obligation
    title: {kk: "Талап қоймай жабу", ru: "Закрыть без требования", en: "Close without a demand"}
    effect:
      kk: "Осы кезең үшін есеп те, ақша да талап етілмейді. Алушыға хабарланады."
      ru: "За этот период не потребуют ни отчёта, ни денег. Получателю сообщат."
      en: "Neither a report nor money is asked for this period. The recipient is told."
    done: {kk: "Талапсыз жабылды", ru: "Закрыто без требования", en: "It is closed without a demand"}
    fields:
      reason:
        title: {kk: "Себебі (алушы оқиды)", ru: "Причина (это прочтёт получатель)", en: "Reason (the recipient reads it)"}
  reopen-obligation:
    section: obligation
    title: {kk: "Қате жабылған тексеруді қайта ашу", ru: "Возобновить ошибочно закрытую проверку", en: "Reopen a review that was closed by mistake"}
    effect:
      kk: "Есеп қайта тексеріледі, ал тапсырылмаған болса, қайта күтіледі. Алушыға хабарланады."
      ru: "Отчёт проверят заново, а если его не было, снова будут ждать. Получателю сообщат."
      en: "The report is checked again or, if there was none, is awaited again. The recipient is told."
    done: {kk: "Тексеру қайта ашылды", ru: "Проверка возобновлена", en: "The review is reopened"}
    fields:
      reason:
        title: {kk: "Себебі (алушы оқиды)", ru: "Причина (это прочтёт получатель)", en: "Reason (the recipient reads it)"}

fields:
  which_obligation:
    title: {kk: "Міндеттеме", ru: "Обязательство", en: "Obligation"}

problems:
  unknown-obligation-review:
    title: {kk: "Бұл істе қазір мұндай есеп жоқ", ru: "В этом деле сейчас нет такого отчёта", en: "The case has no such review at present"}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  obligation-in-other-state:
    title: {kk: "Есептің қазіргі күйінде бұл мүмкін емес", ru: "В нынешнем состоянии отчёта это невозможно", en: "The state of the review does not allow this"}
    detail: {kk: "Күйі: {state}.", ru: "Состояние: {state}.", en: "Its state: {state}."}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  report-period-not-begun:
    title: {kk: "Есепті кезең әлі басталған жоқ", ru: "Отчётный период ещё не начался", en: "The period of this report has not begun"}
    detail: {kk: "Алғашқы күні – {since}.", ru: "Его первый день – {since}.", en: "Its first day is {since}."}
    fix: {kk: "Есепті кезең басталғаннан кейін тапсырыңыз.", ru: "Сдайте отчёт после начала периода.", en: "Hand the report in once it has."}
  obligation-report-empty:
    title: {kk: "Есеп бос", ru: "Отчёт пуст", en: "The report is empty"}
    fix: {kk: "Түсініктеме жазыңыз немесе файл тіркеңіз.", ru: "Напишите пояснение или приложите файл.", en: "Write a comment or attach a file."}
  obligation-report-changed:
    title: {kk: "Нысанды ашқаннан кейін есеп өзгерді", ru: "Отчёт изменился после открытия формы", en: "The report has changed since the form was opened"}
    fix: {kk: "Жаңа есепті істің бетінен оқыңыз.", ru: "Прочитайте новый отчёт на странице дела.", en: "Read the new report on the case's page."}
  report-shows-breach:
    title: {kk: "Есептегі жауаптар бойынша міндеттеме бұзылған", ru: "По ответам в отчёте обязательство нарушено", en: "The answers in the report show a breach"}
    fix: {kk: "Бұзушылықты тіркеңіз немесе есепті қайтарыңыз.", ru: "Зафиксируйте нарушение или верните отчёт.", en: "Record the breach, or return the report."}
  report-shows-no-breach:
    title: {kk: "Есептегі жауаптар бойынша бұзушылық жоқ", ru: "По ответам в отчёте нарушения нет", en: "The answers in the report show no breach"}
    fix:
      kk: "Бұзушылықты өзіңіз анықтасаңыз, оны есептеуден тыс бұзушылық ретінде тіркеңіз."
      ru: "Если вы установили нарушение сами, зафиксируйте его как не учтённое расчётом."
      en: "If you have found a breach yourself, record it as one beyond the calculation."
  nothing-left-to-return:
    title: {kk: "Бұл есеп бойынша талап ететін сома қалмады", ru: "По этому отчёту требовать больше нечего", en: "This report leaves nothing more to demand"}
    fix: {kk: "Есепті қабылдаңыз немесе қайтарыңыз.", ru: "Примите отчёт или верните его.", en: "Accept the report, or return it."}
  extension-not-later:
    title: {kk: "Мерзімді бұл күнге ауыстыруға болмайды", ru: "На этот день срок перенести нельзя", en: "The time cannot be extended to this day"}
    detail: {kk: "Ең ерте күн – {earliest}, ең кеші – {latest}.", ru: "Самая ранняя дата – {earliest}, самая поздняя – {latest}.", en: "It must lie between {earliest} and {latest}."}
    fix: {kk: "Күні мен жылын тексеріңіз.", ru: "Проверьте день и год.", en: "Check the day and the year."}
