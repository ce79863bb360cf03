commands:
  pay-list:
    title: {kk: "Тізімді төлеуге беру", ru: "Передать список к выплате", en: "Pay the list"}
    effect:
      kk: Сызылмағандардың ақшасы банкке жіберілді деп жазылады. Содан кейін іс бетінен төлем тізімін жүктеп алып, банкке беріңіз. Төлем саны мен жалпы сома оның екінші парағында.
      ru: Деньги всех, кто не вычеркнут, будут записаны как отправленные в банк. Затем скачайте платёжный список на странице дела и передайте его в банк. Число платежей и итог указаны на его втором листе.
      en: The money of everybody who remains on the list is recorded as sent to the bank. Then download the pay list from the case's page and give it to the bank. Its count and total are on its second sheet.
    done: {kk: "Тізім төлеуге берілді", ru: "Список передан к выплате", en: "The list is sent for payment"}
    fields:
      recipients: {title: {kk: "Алушылар саны", ru: "Получателей", en: "Recipients"}}
      returned_accounts:
        title: {kk: "Кірмейді: банк олардың шотынан бұрын төлемді қайтарған", ru: "Не войдут: с их счёта банк уже возвращал выплату", en: "Left off: the bank has returned a payment from their account"}
      without_account: {title: {kk: "Оның ішінде шоты көрсетілмегені", ru: "Из них без счёта", en: "Of these, without a bank account"}}
      unbanked:
        title: {kk: "Шоты жоқ адамдарға қалай төленеді", ru: "Как платить людям без счёта", en: "How to pay the people without an account"}
        hint: {kk: "Олардың кім екені тізім бетінде көрсетілген. Күтетіндердің сомасы жалпы сомадан шегеріледі.", ru: "Кто они, видно на странице списка. Суммы тех, кто ждёт, вычтут из итога.", en: "The page of the list shows who they are. Sums that stay due are taken off the total."}
  record-share-sent-back:
    title: {kk: "Банк біреудің ақшасын қайтарды", ru: "Банк вернул чью-то выплату", en: "Record a person's payment returned by the bank"}
    effect:
      kk: Ақша қайтадан төленуге тиіс болады. Бұл адам шоты қайта енгізілгеннен кейін төлем тізіміне кіреді; шот бұрын ауыстырылса, бірден кіреді.
      ru: Сумма снова подлежит выплате. Человек войдёт в платёжный список, когда его счёт введут заново, а если счёт уже заменён, то сразу.
      en: The sum becomes due again. This person goes on a pay list once their account has been entered again, or at once if it was already replaced.
    done: {kk: "Банктің ақшаны қайтарғаны жазылды", ru: "Возврат из банка записан", en: "The bank's return is recorded"}

problems:
  still-giving:
    title: {kk: Тізім әлі өңделіп жатыр, ru: Список ещё обрабатывается, en: The list is still being processed}
    fix: {kk: Бір минуттан кейін қайталаңыз., ru: Повторите через минуту., en: Try again in a minute.}
  nobody-left:
    title: {kk: Тізімде ешкім қалмаған, ru: В списке никого не осталось, en: Nobody is left on the list}
    fix: {kk: Бас тартыңыз., ru: Откажите., en: Refuse it.}
  unbanked-rule-required:
    title: {kk: Тізімде банк шоты жоқ адамдар бар, ru: В списке есть люди без банковского счёта, en: Some people on the list have no bank account}
    detail: {kk: "Олардың саны: {people}.", ru: "Их число: {people}.", en: "Their number is {people}."}
    fix: {kk: Олардың ақшасын не істеу керегін таңдаңыз., ru: "Выберите, что делать с их деньгами.", en: Choose what happens to their money.}
  not-paid-yet:
    title: {kk: "Тізім әлі төлеуге берілген жоқ", ru: "Список ещё не передан к выплате", en: "The list isn't paid yet"}
    fix: {kk: "Алдымен оны төлеуге беріңіз: банк кестесіне кім кіретіні сонда анықталады.", ru: "Сначала передайте его к выплате: тогда определится, кто войдёт в таблицу для банка.", en: "Pay it first. The payment determines who is included in the bank's table."}
  not-paid-by-list:
    title: {kk: "Бұл адамда осы тізім бойынша төленген ақша жоқ", ru: "За этим человеком нет выплаты по этому списку", en: "This person has no payment from this list"}
    fix: {kk: "ЖСН-ді төлем тізімімен салыстырыңыз; қайтару бұрын жазылған болуы мүмкін.", ru: "Сверьте ИИН с платёжным списком; возможно, возврат уже записан.", en: "Compare the IIN with the pay list; it may have been recorded before."}
