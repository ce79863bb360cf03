# Writing a debt off, and claiming one.
commands:
  write-off-debt:
    title: {kk: "Борышты есептен шығару", ru: "Списать долг", en: "Write off the debt"}
    effect:
      kk: "Мекеме бұл соманы енді талап етпейді және ұстамайды. Ақша бюджетке қайтпайды. Алушыға хабарланады."
      ru: "Учреждение больше не требует и не удерживает эту сумму. Деньги не вернутся в бюджет. Получателю сообщат."
      en: "The office no longer claims or withholds this sum, and it does not return to the budget. The recipient is notified."
    done: {kk: "Борыш есептен шығарылды", ru: "Долг списан", en: "The debt is written off"}
    fields:
      total: {title: {kk: "Борыш, теңге", ru: "Долг, тенге", en: "Debt, tenge"}, format: money}
      sum:
        title: {kk: "Сома, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
        hint: {kk: "Бүкіл борыш үшін бос қалдырыңыз", ru: "Оставьте пустым, чтобы списать весь долг", en: "Leave it empty to write off the whole debt"}
      reason:
        title: {kk: "Себебі", ru: "Причина", en: "Why"}
        hint: {kk: "Мысалы, сот актісінің нөмірі мен күні", ru: "Например, номер и дата судебного акта", en: "For example, the number and date of a court's ruling"}
  undo-write-off:
    title: {kk: "Қате есептен шығарудың күшін жою", ru: "Отменить ошибочное списание", en: "Undo a mistaken write-off"}
    effect:
      kk: "Бұл сома қайтадан борыш болады. Алушыға себебі хабарланады."
      ru: "Эта сумма снова станет долгом. Получателю сообщат причину."
      en: "The sum is owed again. The recipient is told why."
    done: {kk: "Есептен шығарудың күші жойылды", ru: "Списание отменено", en: "The write-off is undone"}
    fields:
      write_off: {title: {kk: "Есептен шығару: нөмірі, күні, теңге", ru: "Списание: номер, день, тенге", en: "Write-off: number, day, tenge"}}
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Why"}}
  correct-balance:
    title: {kk: "Бұрынғы нұсқаның есебін түзету", ru: "Исправить расчёт прежней версии", en: "Correct an earlier release's balance"}
    effect:
      kk: "Жетпеген ақша төленуге тиіс болады. Ескерілмеген борыш талап етіледі, алушыға себебі хабарланады. Оны кейін есептен шығаруға болады. Артық төленген ақша оны төлеген жылдың бюджетіне жатқызылады."
      ru: "Недоплата станет суммой к выплате. Неучтённый долг будет предъявлен, получателю сообщат причину. Затем его можно списать. Излишне выплаченное будет отнесено к бюджету, из которого оно взято."
      en: "An underpayment becomes due. An overlooked debt is claimed, and the recipient is told why. It can then be written off. An overpayment is charged to the budget that paid it."
    done: {kk: "Есеп түзетілді", ru: "Расчёт исправлен", en: "The balance is corrected"}
    fields:
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Why"}}

problems:
  no-debt-to-write-off:
    title: {kk: "Бұл істе борыш жоқ", ru: "В этом деле нет долга", en: "Nothing is owed in this case"}
    fix: {kk: "Борыш ақша жіберілген істе есептен шығарылады.", ru: "Долг списывают в том деле, по которому отправлены деньги.", en: "A debt is written off in the case that sent the money."}
  write-off-exceeds-debt:
    title: {kk: "Сома борыштан артық", ru: "Сумма больше долга", en: "The sum is larger than the debt"}
    detail: {kk: "Қайтарылуға тиісі: {owed:money} теңге.", ru: "Осталось вернуть: {owed:money} тенге.", en: "Still owed: {owed:money} tenge."}
    fix: {kk: "Соманы тексеріңіз.", ru: "Проверьте сумму.", en: "Check the sum."}
  unknown-write-off:
    title: {kk: "Мұндай есептен шығару жоқ немесе күші жойылған", ru: "Такого списания нет, или оно уже отменено", en: "There is no such write-off, or it is already undone"}
    fix: {kk: "Нөмірін тексеріңіз.", ru: "Проверьте номер.", en: "Check its number."}
  balance-already-correct:
    title: {kk: "Есепті түзетудің қажеті жоқ", ru: "Расчёт не нужно исправлять", en: "The balance needs no correction"}
    fix: {kk: "Бетті жаңартыңыз.", ru: "Обновите страницу.", en: "Reload the page."}
  payment-sum-changed:
    title: {kk: "Жіберілетін сома басқа", ru: "Сумма к отправке другая", en: "The sum to send is different"}
    detail: {kk: "Қазір {total:money} теңге жіберілуі тиіс.", ru: "Сейчас нужно отправить {total:money} тенге.", en: "{total:money} tenge is to be sent now."}
    fix: {kk: "Айлар бойынша есепті тексеріңіз.", ru: "Проверьте расчёт по месяцам.", en: "Check the benefit month by month."}
