commands:
  set-contract-account:
    section: contract-money
    title: {kk: "Грант шотын көрсету немесе растау", ru: "Указать или подтвердить счёт для гранта", en: "Set or confirm the grant's account"}
    effect:
      kk: "Алушыға хабарланады. Қайтарылған ақшаға жаңа тапсырма беріледі. Нәтижесі белгісіз тапсырма бұрынғы шотын сақтайды және төленгені не қайтарылғаны жазылғанша тоқтатылады."
      ru: "Получателю сообщат. На вернувшиеся деньги будет выдано новое поручение. Поручение без результата сохраняет прежний счёт и приостанавливается, пока не записана его оплата или возврат."
      en: "The payee is told. Money that came back gets a new order. An order without an outcome keeps its old account, and is withheld until it is recorded as paid or returned."
    done: {kk: "Шот енгізілді", ru: "Счёт внесён", en: "The account is entered"}
  record-contract-payment:
    section: contract-money
    title: {kk: "Грант төлемін жазу", ru: "Записать выплату гранта", en: "Record the grant's payment"}
    effect:
      kk: "Банк құжаты бойынша жазыңыз. Алушыға хабарланады, ал қазынашылық бұл тапсырманы төлемеу керегін көреді."
      ru: "Запишите по документу банка. Получателю сообщат, а казначейство увидит, что платить по этому поручению не нужно."
      en: "Record it from the bank's document. The payee is told, and the treasury sees that it must not pay this order."
    done: {kk: "Төлем енгізілді", ru: "Выплата внесена", en: "The payment is entered"}
    fields:
      order: {title: {kk: "Төлем тапсырмасының нөмірі", ru: "Номер платёжного поручения", en: "Number of the payment order"}}
      "on": {title: {kk: "Төлем күні", ru: "День выплаты", en: "Day of the payment"}}
      reference: {title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}}
  record-contract-return:
    section: contract-money
    title: {kk: "Грант сомасының қайтарылғанын жазу", ru: "Записать возврат гранта банком", en: "Record that the grant came back"}
    effect:
      kk: "Банк ақшаны қайтарғанын немесе оның жіберілмегенін құжат растаса ғана жазыңыз. Тиесілі ақша шот қайта енгізілгеннен кейін жіберіледі; шот бұрын ауыстырылса, бірден жіберіледі."
      ru: "Записывайте, только если документ подтверждает, что банк вернул деньги или они не отправлялись. Причитающееся отправят после нового ввода счёта, а если счёт уже заменён, то сразу."
      en: "Record this only if a document shows that the bank returned the money or that it was not sent. What is due is ordered again when the account is entered, or at once if it was already replaced."
    done: {kk: "Қайтару енгізілді", ru: "Возврат внесён", en: "The return is entered"}
    fields:
      order: {title: {kk: "Төлем тапсырмасының нөмірі", ru: "Номер платёжного поручения", en: "Number of the payment order"}}
      "on": {title: {kk: "Қайтарылған күн", ru: "День возврата", en: "Day of the return"}}
      reference: {title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}}
  record-contract-repayment:
    section: contract-money
    title: {kk: "Алушы қайтарған ақшаны жазу", ru: "Записать возврат от получателя", en: "Record a repayment of the grant"}
    effect:
      kk: "Берешек осы сомаға азаяды. Алушыға хабарланады."
      ru: "Долг уменьшится на эту сумму. Получателю сообщат."
      en: "The debt falls by this sum. The payee is told."
    done: {kk: "Қайтарылған сома енгізілді", ru: "Возвращённая сумма внесена", en: "The repayment is entered"}
    fields: &repayment
      sum: {title: {kk: "Қайтарылған сома, теңге", ru: "Возвращено, тенге", en: "Repaid, tenge"}, format: money}
      "on": {title: {kk: "Ақша түскен күн", ru: "День поступления", en: "Day of the repayment"}}
      reference: {title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}}
  record-contract-surplus:
    section: contract-money
    title: {kk: "Борыштан артық түскен ақшаны жазу", ru: "Записать поступление сверх долга", en: "Record money that was not owed"}
    effect:
      kk: "Грант азаймайды. Артығы шотты қайта енгізгеннен кейін кері төленеді. Алушыға хабарланады."
      ru: "Грант не уменьшится. Излишек выплатят обратно, когда вы внесёте счёт заново. Получателю сообщат."
      en: "The grant does not fall. The surplus is paid back once you enter the account again. The payee is told."
    done: {kk: "Түскен ақша жазылды", ru: "Поступление записано", en: "The money is recorded"}
    fields: *repayment
  write-off-contract-debt:
    section: contract-money
    title: {kk: "Грант бойынша борышты есептен шығару", ru: "Списать долг по гранту", en: "Write off the grant's debt"}
    effect:
      kk: "Мекеме бұл соманы енді талап етпейді. Ақша бюджетке қайтпайды. Алушыға хабарланады."
      ru: "Учреждение больше не требует эту сумму. Деньги не вернутся в бюджет. Получателю сообщат."
      en: "The office no longer claims this sum, and it does not return to the budget. The payee is told."
    done: {kk: "Есептен шығару енгізілді", ru: "Списание внесено", en: "The write-off is entered"}
    fields:
      total: {title: {kk: "Борыш, теңге", ru: "Долг, тенге", en: "Debt, tenge"}, format: money}
      sum:
        title: {kk: "Сома, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
        hint: {kk: "Бүкіл борыш үшін бос қалдырыңыз", ru: "Оставьте пустым, чтобы списать весь долг", en: "Leave it empty to write off the whole debt"}
      reason:
        title: {kk: "Себебі", ru: "Причина", en: "Why"}
        hint: {kk: "Мысалы, сот актісінің нөмірі мен күні", ru: "Например, номер и дата судебного акта", en: "For example, the number and date of a court's ruling"}
  reverse-contract-entry:
    section: contract-money
    title: {kk: "Қате жазбаның күшін жою", ru: "Отменить ошибочную запись", en: "Reverse a mistaken entry"}
    effect:
      kk: "Жазба себебімен бірге тарихта қалады, бірақ енді есепке алынбайды. Нәтижесіз қалған тапсырма оның төлемі немесе қайтарылуы жазылғанша тоқтатылады. Алушыға хабарланады."
      ru: "Запись останется в истории вместе с причиной, но учитываться не будет. Поручение, оставшееся без результата, приостанавливается до записи выплаты или возврата. Получателю сообщат."
      en: "The entry stays in the history with your reason, but no longer counts. An order left without an outcome is withheld until its payment or return is recorded. The payee is told."
    done: {kk: "Жазбаның күшін жою енгізілді", ru: "Отмена записи внесена", en: "The reversal is entered"}
    fields:
      entry: {title: {kk: "Жазбаның нөмірі", ru: "Номер записи", en: "Number of the entry"}}
  restore-grant:
    section: contract-money
    title: {kk: "Грантты қалпына келтіру", ru: "Восстановить грант", en: "Restore the grant"}
    effect:
      kk: "Грант қайтадан бюджетке есептеледі, ал берешек жойылады. Алушыға хабарланады."
      ru: "Грант снова учитывается в бюджете, а долг снимается. Получателю сообщат."
      en: "The grant counts against the budget again, and the debt goes. The payee is told."
    done: {kk: "Қалпына келтіру енгізілді", ru: "Восстановление внесено", en: "The restoration is entered"}

fields:
  order_number: {title: {kk: "Төлем тапсырмасы", ru: "Платёжное поручение", en: "Payment order"}}
  moved_on: {title: {kk: "Ақша аударылған күн", ru: "День движения денег", en: "Day on which the money moved"}}
  bank_document: {title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's document"}}
  reversed: {title: {kk: "Күші жойылатын жазба", ru: "Отменяемая запись", en: "Entry to reverse"}}

problems:
  unknown-contract-order:
    title: {kk: "Шартта мұндай тапсырма жоқ", ru: "У договора нет такого поручения", en: "The contract has no such order"}
    fix: {kk: "Тапсырманың нөмірін іс бетінен тексеріңіз.", ru: "Проверьте номер поручения на странице дела.", en: "Check the order's number on the case's page."}
  unknown-contract-entry:
    title: {kk: "Мұндай жазба жоқ немесе оның күші жойылған", ru: "Такой записи нет, или она уже отменена", en: "There is no such entry, or it is already reversed"}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  contract-entry-repeated:
    title: {kk: "Бұл бұрын жазылған", ru: "Это уже записано", en: "This is already recorded"}
    fix: {kk: "Іс бетіндегі жазбаларды банк құжатымен салыстырыңыз.", ru: "Сверьте записи на странице дела с документом банка.", en: "Compare the entries on the case's page with the bank's document."}
  contract-order-replaced:
    title: {kk: "Бұл тапсырма қайтарылған және енді қолданылмайды", ru: "Это поручение возвращено и больше не действует", en: "This order was returned and no longer applies"}
    fix: {kk: "Төлемді жаңа тапсырма бойынша жазыңыз немесе қате жазылған қайтарудың күшін жойыңыз.", ru: "Запишите выплату по новому поручению или отмените ошибочную запись о возврате.", en: "Record the payment on the newer order, or reverse a mistaken return."}
  contract-entry-date-impossible:
    title: {kk: "Бұл күн болуы мүмкін емес", ru: "Такой даты быть не может", en: "This day is impossible"}
    detail: {kk: "Ең ерте күн – {earliest}, ең кеші – бүгін.", ru: "Самая ранняя дата – {earliest}, самая поздняя – сегодня.", en: "It must lie between {earliest} and today."}
    fix: {kk: "Күнді банк құжатынан тексеріңіз.", ru: "Проверьте дату по документу банка.", en: "Check the day in the bank's document."}
  contract-repayment-exceeds-debt:
    title: {kk: "Сома берешектен көп", ru: "Сумма больше долга", en: "The sum is more than the debt"}
    detail: {kk: "Берешек: {owed:money} теңге. Алушыға кері төленетіні: {surplus:money} теңге.", ru: "Долг: {owed:money} тенге. Получателю выплатят обратно {surplus:money} тенге.", en: "The debt is {owed:money} tenge. {surplus:money} tenge would be paid back."}
    fix: {kk: "Соманы банк құжатымен салыстырыңыз. Дұрыс болса, растаңыз.", ru: "Сверьте сумму с документом банка. Если она верна, подтвердите её.", en: "Compare the sum with the bank's document. If it is right, confirm it."}
  contract-pays-nothing-more:
    title: {kk: "Шарт бойынша төленетін ештеңе қалмады", ru: "По договору больше нечего выплачивать", en: "The contract has nothing more to pay"}
    fix: {kk: "Ақша қайтып келсе, алдымен соны жазыңыз.", ru: "Если деньги вернулись, сначала запишите возврат.", en: "If the money came back, record that first."}
  contract-not-awaiting-restoration:
    title: {kk: "Грант қалпына келтіруді күтіп тұрған жоқ", ru: "Грант не ожидает восстановления", en: "The grant does not await restoration"}
    fix: {kk: "Күші жойылған грантты тек қанағаттандырылған шағым қалпына келтіреді.", ru: "Отменённый грант восстанавливается только по удовлетворённой жалобе.", en: "Only a satisfied complaint restores a cancelled grant."}
