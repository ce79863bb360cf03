commands:
  confirm-request:
    title: {kk: "Екінші қызметкер ретінде растау", ru: "Подтвердить как второй сотрудник", en: "Confirm as the second official"}
    effect:
      kk: Төмендегіні құжаттармен салыстырыңыз. Растағаннан кейін ол күшіне енеді, ал сіздің растағаныңыз жазылады.
      ru: Сверьте указанное ниже с документами. После подтверждения это вступит в силу; будет записано, что подтвердили вы.
      en: Check what is shown below against the documents. It takes effect when you confirm it, and your confirmation is recorded.
    done: {kk: "Сіз сұрауды растадыңыз", ru: "Вы подтвердили запрос", en: "You have confirmed the request"}
    fields: &request-fields
      change: {title: {kk: "Не расталады", ru: "Что подтверждается", en: "What is to be confirmed"}}
      author: {title: {kk: "Кім енгізді", ru: "Кто внёс", en: "Entered by"}}
      case: {title: {kk: "Іс", ru: "Дело", en: "Case"}}
      recipient: {title: {kk: "Алушы", ru: "Получатель", en: "Recipient"}}
      recipients: {title: {kk: "Алушылар саны", ru: "Получателей", en: "Recipients"}}
      changed_since: {title: {kk: "Кірмейді: тізім жасалғаннан кейін өзгерген", ru: "Не войдут: изменились после составления", en: "Left off: changed since the list was drawn"}}
      returned_accounts:
        title: {kk: "Кірмейді: банк олардың шотынан бұрын төлемді қайтарған", ru: "Не войдут: с их счёта банк уже возвращал выплату", en: "Left off: the bank has returned a payment from their account"}
      returned_cases:
        title: {kk: "Алдымен шотты тексеріңіз: банк одан басқа төлемді қайтарған", ru: "Сначала проверьте счёт: с него банк вернул другую выплату", en: "Check the account first: the bank has returned another payment from it"}
      without_account: {title: {kk: "Шоты жоқ адамдар", ru: "Людей без счёта", en: "People without an account"}}
      unbanked: {title: {kk: "Оларға қалай төленеді", ru: "Как им платят", en: "How they are paid"}}
      dated: {title: {kk: "Қай күнмен жазылады", ru: "Какой датой будет записано", en: "Recorded as of"}}
      account: {title: {kk: "Қазіргі деректемелер", ru: "Нынешние реквизиты", en: "Current payment details"}}
      new_account: {title: {kk: "Жаңа деректемелер", ru: "Новые реквизиты", en: "New payment details"}}
      sent_to: {title: {kk: "Қайда жіберілген", ru: "Куда отправляли", en: "Sent to"}}
      came_on: {title: {kk: "Ақша қай күні түсті", ru: "Когда поступили деньги", en: "When the money came"}}
      bank_paper: {title: {kk: "Құжаттың нөмірі", ru: "Номер документа", en: "Number of the paper"}}
      month: {title: {kk: "Қай айдікі", ru: "За какой месяц", en: "For which month"}}
      ground: {title: {kk: "Тоқтату негізі", ru: "Основание прекращения", en: "Ground for stopping"}}
      arose_on: {title: {kk: "Мән-жай қай күні туындады", ru: "Когда возникло обстоятельство", en: "When the circumstance arose"}}
      why: {title: {kk: "Не болды", ru: "Что произошло", en: "What happened"}}
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Reason"}}
      decided_total:
        title: {kk: "Шешім бойынша барлығы, теңге", ru: "Всего по решению, тенге", en: "Total of the decision, tenge"}
        format: money
      raised_by:
        title: {kk: "Оның ішінде расталмаған үстеме, теңге", ru: "В том числе неподтверждённая прибавка, тенге", en: "Of that, the unconfirmed raise, tenge"}
        format: money
      debt_lowered_by:
        title: {kk: "Үстеме қарызды азайтқан сома, теңге", ru: "Прибавка уменьшила долг на, тенге", en: "The raise has lowered the debt by, tenge"}
        format: money
      new_payments: {title: {kk: "Қайта есептеуден кейінгі төлемдер", ru: "Выплаты после перерасчёта", en: "The payments after the recalculation"}}
      reference:
        title: {kk: "Банк құжатының нөмірі мен күні", ru: "Номер и дата документа банка", en: "Number and date of the bank's paper"}
        hint: {kk: "Ақшаның қайтарылғанын көрсететін құжаттың өзінен көшіріңіз.", ru: "Перепишите с самого документа о возврате.", en: "Copy them from the paper that shows the return."}
  reject-request:
    title: {kk: "Растамау немесе кері қайтарып алу", ru: "Отклонить или отозвать", en: "Reject or withdraw"}
    effect:
      kk: Төмендегі күшіне енбейді. Себебін оны енгізген қызметкер көреді.
      ru: Указанное ниже не вступит в силу. Причину увидит тот, кто это внёс.
      en: What is shown below does not take effect. The official who entered it sees your reason.
    done: {kk: "Сұрау орындалмайды", ru: "Запрос не будет выполнен", en: "The request will not be carried out"}
    fields: *request-fields

problems:
  second-official-needed:
    title: {kk: "Мұны басқа қызметкер растауы керек", ru: "Это должен подтвердить другой сотрудник", en: "Another official must confirm this"}
    fix: {kk: "Басқа орындаушыдан немесе басшыдан «Төлемдер» бетін ашуды сұраңыз.", ru: "Попросите другого исполнителя или руководителя открыть страницу «Выплаты».", en: "Ask another executor or the head to open the page “Payments”."}
  confirmation-already-closed:
    title: {kk: "Бұл енді растауды күтпейді", ru: "Это больше не ждёт подтверждения", en: "This no longer waits for confirmation"}
    fix: {kk: "Ол расталған, қабылданбаған немесе жаңасымен ауыстырылған. «Төлемдер» бетін қайта ашыңыз.", ru: "Запись уже подтвердили, отклонили или заменили новой. Откройте страницу «Выплаты» заново.", en: "It was confirmed, rejected or replaced by a newer entry. Open the page “Payments” again."}
  confirmation-outdated:
    title: {kk: "Енгізілгеннен бері төлемдер өзгерді", ru: "После внесения записи выплаты изменились", en: "The payments have changed since this was entered"}
    fix: {kk: "Оны растамаңыз. Әлі қажет болса, орындаушы қайта енгізеді.", ru: "Отклоните запись. Если она ещё нужна, исполнитель внесёт её заново.", en: "Reject it. If it is still needed, the executor enters it again."}
  bank-reference-missing:
    title: {kk: "Банк құжаты көрсетілмеген", ru: "Не указан документ банка", en: "The bank's paper is not named"}
    fix: {kk: "Ақшаның қайтарылғанын көрсететін құжаттың нөмірі мен күнін жазыңыз.", ru: "Укажите номер и дату документа о возврате.", en: "Enter the number and date of the paper that shows the return."}
