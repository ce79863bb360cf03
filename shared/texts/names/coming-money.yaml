# The sentences that tell an applicant how and when granted money comes.
grant:
  kk: "Келесі қадам – төлем: {sum} теңге банктік шотыңызға аударылады."
  ru: "Следующий шаг – выплата: {sum} тенге перечислят на ваш банковский счёт."
  en: "The next step is the payment: {sum} tenge will be transferred to your bank account."
account:
  kk: Ақша сіз көрсеткен банктік шотқа аударылады.
  ru: Деньги перечислят на банковский счёт, который вы указали.
  en: The money will be transferred to the bank account that you gave.
cash: {kk: Ақша қолма-қол төленеді., ru: Деньги выплатят наличными., en: The money will be paid in cash.}
goods: {kk: Көмек заттай түрде беріледі., ru: Помощь выдадут в натуральной форме., en: The benefit will be handed over in goods.}
no-account:
  kk: Ақшаны алу үшін банк шотыңызды хабарлаңыз немесе қолма-қол төлеуді сұраңыз. Оған дейін ақшаңыз сақталады.
  ru: Чтобы получить деньги, сообщите свой счёт в банке или попросите выплату наличными. До тех пор деньги за вами сохраняются.
  en: To get the money, give your bank account or ask to be paid in cash. Until then it stays due to you.
payer: {kk: "Жауапты орган: {payer}.", ru: "За это отвечает: {payer}.", en: "Responsible for this: {payer}."}
by: {kk: "Соңғы мерзімі: {day}.", ru: "Срок – не позднее {day}.", en: "The deadline is {day}."}
first-by:
  kk: "Алғашқы төлемнің соңғы мерзімі: {day}."
  ru: "Первая выплата – не позднее {day}."
  en: "The first payment is due by {day}."
no-date:
  kk: Нақты күнін сол органнан сұрауға болады.
  ru: Точный день можно узнать там.
  en: You can ask there for the exact day.
will-tell:
  kk: Төлем расталғанда, оның күні мен сомасы кабинетіңізде көрінеді.
  ru: Когда выплату подтвердят, её день и сумма появятся в вашем кабинете.
  en: Once the payment is confirmed, your cabinet will show its day and sum.
withholding:
  kk: Осы көмек бойынша бұрыннан борышыңыз болса, ол алдымен төлемдерден ұсталады.
  ru: Если у вас остался долг по этой помощи, его сначала удержат из выплат.
  en: If you still owe an overpayment of this benefit, it is first withheld from the payments.
