commands:
  set-budget:
    title: {kk: "Жылдық бюджетті белгілеу", ru: "Установить бюджет года", en: "Set the year's budget"}
    effect:
      kk: Осы жылы көмек осы сомадан артық тағайындалмайды.
      ru: В этом году помощь назначат только в пределах этой суммы.
      en: Grants in that year cannot exceed this amount.
    done: {kk: "Жылдық бюджет белгіленді", ru: "Бюджет года установлен", en: "The year's budget is set"}
    fields:
      amount:
        title: {kk: "Жылға бекітілген сома, теңге", ru: "Утверждено на год, тенге", en: "Approved for the year, tenge"}
        format: money
  record-payment:
    routine: true
    title: {kk: "Төлем тізімінен тыс төленді деп белгілеу", ru: "Отметить выплату вне платёжного списка", en: "Record a payment outside the pay lists"}
    effect:
      kk: Бүгінге дейін төленуге тиістінің бәрін мекеме өзі жіберіп қойған болса ғана белгілеңіз. Алушыға хабарланады.
      ru: Отмечайте, только если учреждение уже само отправило всё, что причиталось по сегодняшний день. Получателю сообщат.
      en: Use this only if the office has already sent everything due by today in another way. The recipient is notified.
    done: {kk: "Төлем белгіленді", ru: "Выплата отмечена", en: "The payment is recorded"}
    fields:
      reference: &reference {title: {kk: "Банк құжатының нөмірі", ru: "Номер документа банка", en: "Number of the bank's paper"}}
  record-sent-back:
    routine: true
    title: {kk: "Банк ақшаны қайтарды", ru: "Банк вернул выплату", en: "Record a payment returned by the bank"}
    effect:
      kk: Бұл айдың ақшасы, алушыға әлі тиесілі болса, қайтадан төленуге тиіс болады. Ол шот қайта енгізілгеннен кейін жіберіледі. Шот бұрын ауыстырылса немесе мекеме бұл төлемді жүргізбеуді өзі сұраса, қайта енгізудің қажеті жоқ.
      ru: Этот месяц снова подлежит выплате, если он ещё положен получателю. Деньги отправят, когда счёт введут заново. Вводить его не нужно, если счёт уже заменён или учреждение само просило не проводить эту выплату.
      en: The payment for that month becomes due again, if it is still granted. It is sent once the account has been entered again. That is not needed if the account was already replaced, or if the office had asked not to make this payment.
    done: {kk: "Банктің ақшаны қайтарғаны жазылды", ru: "Возврат из банка записан", en: "The bank's return is recorded"}
    fields:
      month: {title: {kk: "Қай айдікі", ru: "За какой месяц", en: "For which month"}}
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Why"}}
      payment: &payment {title: {kk: "Төлем: нөмірі, жіберілген күні, теңге", ru: "Выплата: номер, день отправки, тенге", en: "Payment: number, day of sending, tenge"}}
      reference: *reference
      "on": &on {title: {kk: "Ақша қай күні түсті", ru: "Когда поступили деньги", en: "When the money came"}, hint: {kk: "Бос қалса, бүгін.", ru: "Если не указать, сегодня.", en: "Today, if left empty."}}
  undo-sent-back:
    routine: true
    title: {kk: "Банк қайтарды деген қате жазбаның күшін жою", ru: "Отменить ошибочную запись о возврате банком", en: "Undo a wrongly recorded return by the bank"}
    effect:
      kk: Төлем қайтадан төленген болып саналады. Ақша осы аралықта қайта жіберілген болса, алушы екінші төлемді қайтаруға тиіс. Алушыға хабарланады.
      ru: Выплата снова считается сделанной. Если деньги уже отправили повторно, получатель должен вернуть вторую выплату. Получателю сообщат.
      en: The payment counts as made again. If the money was sent again meanwhile, the recipient owes that second payment. The recipient is notified.
    done: {kk: "Банк қайтарды деген жазбаның күші жойылды", ru: "Запись о возврате банком отменена", en: "The record of the return is undone"}
    fields:
      payment: *payment
      month: {title: {kk: "Тек осы ай үшін", ru: "Только за этот месяц", en: "Only for this month"}}
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Why"}}
  confirm-sent-back:
    title: {kk: "Ақшаның шынымен қайтқанын растау", ru: "Подтвердить, что деньги действительно вернулись", en: "Confirm that the payment did come back"}
    effect:
      kk: Қазынашылық төленді деп хабарласа да, қайтару күшінде қалады. Ақшаны қайта жіберуге болады.
      ru: Возврат остаётся в силе, хотя казначейство сообщило о выплате. Деньги можно отправить снова.
      en: The return stands, although the treasury reported the payment as paid. The money can be sent again.
    done: {kk: "Қайтару расталды", ru: "Возврат подтверждён", en: "The return is confirmed"}
    fields:
      payment: *payment
      reference: *reference
  confirm-arrival:
    title: {kk: "Бұрынғы шотқа төленгенін растау", ru: "Подтвердить выплату на прежний счёт", en: "Confirm payment to the previous account"}
    effect:
      kk: Осы төлемдердің бәрі орындалғанын банк құжаты бойынша тексеріңіз. Олар тексерілетін төлемдер тізімінен шығады және қайта жіберілмейді. Біреуі орындалмаса, алдымен оның қайтарылғанын жазыңыз.
      ru: Проверьте по документу банка, что все эти выплаты сделаны. Они уйдут из списка на проверку и повторно отправлены не будут. Если какая-то не сделана, сначала запишите её возврат.
      en: Check in the bank's document that all these payments were made. They leave the list of payments to check, and are not sent again. If one was not made, record its return first.
    done: {kk: "Төлем расталды", ru: "Выплата подтверждена", en: "The payment is confirmed"}
    fields:
      lines: {title: {kk: "Төлемдер", ru: "Выплаты", en: "Payments"}}
  record-return:
    routine: true
    title: {kk: "Артық төленген ақша қайтарылды", ru: "Излишне выплаченное вернули", en: "Record a repayment"}
    effect:
      kk: Қалған қарыз азаяды.
      ru: Остаток долга уменьшится.
      en: The amount still owed is reduced.
    done: {kk: "Ақшаның қайтарылғаны жазылды", ru: "Возврат денег записан", en: "The repayment is recorded"}
    fields: &repayment
      sum:
        title: {kk: "Қайтарылған сома, теңге", ru: "Сколько вернули, тенге", en: "Amount repaid, tenge"}
        format: money
      reference: *reference
      "on": *on
  record-surplus:
    routine: true
    title: {kk: "Борыштан артық түскен ақшаны жазу", ru: "Записать поступление сверх долга", en: "Record money that was not owed"}
    effect:
      kk: "Мысалы, борыш ұсталып қойған, ал алушы оны өзі де төлеген. Артығы кері төленеді, алушыға хабарланады."
      ru: "Например, долг уже удержан, а получатель вернул его и сам. Излишек выплатят обратно, получателю сообщат."
      en: "For example, a debt was withheld and the recipient has also repaid it. The surplus is paid back, and the recipient is told."
    done: {kk: "Түскен ақша жазылды", ru: "Поступление записано", en: "The money is recorded"}
    fields: *repayment
  choose-cash:
    routine: true
    title: {kk: "Қолма-қол ақшамен төлеу", ru: "Платить наличными", en: "Pay in cash from now on"}
    effect:
      kk: Келесі төлем тізімдерінде шоттың орнына қолма-қол ақша көрсетіледі. Алушыға хабарланады.
      ru: В следующих платёжных списках вместо счёта будет указана выдача наличными. Получателю сообщат.
      en: Pay lists from now on say cash instead of an account. The recipient is notified.
    done: {kk: "Қолма-қол ақшамен төлеу таңдалды", ru: "Выбрана выплата наличными", en: "Payment in cash is chosen"}
  draw-pay-list:
    rare: [most]
    title: {kk: "Төлем тізімін жасау", ru: "Составить платёжный список", en: "Draw up the pay list"}
    effect:
      kk: Бүгінге дейін төленуге тиістінің бәрі тізімге кіреді, алушыларға ақшаның банкке жіберілгені хабарланады. Деректемесі жарамсыз адамдар тізімге кірмейді, олардың ақшасы сақталады. Содан кейін кестені жүктеп алып, банкке беріңіз. Төлем саны мен жалпы сома оның екінші парағында. Бір тізімге мың алушыға дейін кіреді. Ұсталған борыштар мен расталмаған үстемелер қорытындыны азайтады.
      ru: Всё, что причитается по сегодняшний день, войдёт в список; получателям сообщат, что деньги отправлены в банк. Люди без годных реквизитов в список не войдут, их деньги сохранятся. Удержания и неподтверждённые прибавки уменьшат итог. Затем скачайте таблицу и передайте её в банк. Число платежей и итог указаны на её втором листе. В один список входит до тысячи получателей.
      en: Everything due by today goes on the list, and the recipients are told that it was sent to the bank. People without usable payment details are left off and stay due. Withheld debts and unconfirmed raises lower the total. Then download the table and give it to the bank. Its count and total are on its second sheet. One list holds up to a thousand recipients.
    done: {kk: "Төлем тізімі жасалды", ru: "Платёжный список составлен", en: "The pay list is drawn up"}
    fields:
      most: {title: {kk: "Ең көп дегенде", ru: "Не больше", en: "At most"}}
      recipients: {title: {kk: "Алушылар саны", ru: "Получателей", en: "Recipients"}}
      total: {title: {kk: "Ұстап қалуға дейін төленуге тиіс, теңге", ru: "Причитается до удержаний, тенге", en: "Due before any withholding, tenge"}, format: money}
      unbanked: {title: {kk: "Кірмейді: шоты көрсетілмеген", ru: "Не войдут: счёт не указан", en: "Left off: no bank account"}}
      returned: {title: {kk: "Кірмейді: банк ақшаны қайтарған", ru: "Не войдут: банк вернул выплату", en: "Left off: the bank returned a payment"}}
      returned_cases:
        title: {kk: "Алдымен шотты тексеріңіз: банк одан басқа төлемді қайтарған", ru: "Сначала проверьте счёт: с него банк вернул другую выплату", en: "Check the account first: the bank has returned another payment from it"}
  take-return-back:
    routine: true
    title: {kk: "Қате жазылған қайтарудың күшін жою", ru: "Отменить ошибочную запись о возврате", en: "Undo a wrongly entered repayment"}
    effect:
      kk: Бұл қайтару есептелмейді. Ол жапқан борыш қайта пайда болады. Ерікті қайтару борыш туғызбайды, ол азайтқан көмек қалпына келеді. Содан кейін дұрыс соманы жазыңыз.
      ru: Этот возврат не считается. Долг, который он погасил, возникнет снова. Если возврат был добровольным, долга не будет, а уменьшенная им помощь восстановится. Затем запишите верную сумму.
      en: The repayment no longer counts, and a debt that it settled is owed again. A voluntary return leaves no debt, and the benefit that it lowered is restored. Then enter the correct amount.
    done: {kk: "Қайтару туралы жазбаның күші жойылды", ru: "Запись о возврате отменена", en: "The repayment entry is undone"}
    fields:
      repayment: {title: {kk: "Қайтару: нөмірі, күні, теңге", ru: "Возврат: номер, день, тенге", en: "Repayment: number, day, tenge"}}
  name-account:
    routine: true
    title: {kk: "Банк шотын көрсету", ru: "Указать счёт в банке", en: "Enter the bank account"}
    effect:
      kk: Келесі төлем тізімдерінде осы шот тұрады, алушыға оның соңғы таңбалары хабарланады. Банк ақшаны қайтарған шот дұрыс болса, оны қайта енгізіп растаңыз.
      ru: Этот счёт будет в следующих платёжных списках, получателю сообщат его последние знаки. Если банк вернул выплату, а счёт верен, подтвердите его, введя ещё раз.
      en: This account is used on pay lists from now on, and the recipient is told its last digits. To confirm an account from which a payment came back, enter it again.
    done: {kk: "Банк шоты жазылды", ru: "Счёт в банке записан", en: "The bank account is recorded"}
    fields:
      iban:
        title: {kk: "Алушының шоты", ru: "Счёт получателя", en: "The recipient's account"}
        hint: {kk: "Банк анықтамасындағыдай 20 таңба", ru: "20 знаков, как в справке банка", en: "20 characters, as in the bank's letter"}
  hand-over:
    title: {kk: "Заттай берілді деп белгілеу", ru: "Отметить выдачу в натуральной форме", en: "Record that the goods were handed over"}
    effect:
      kk: Шешімде аталған зат берілді деп саналады. Ол үшін ақша төленбейді.
      ru: Названное в решении считается выданным. Деньги за него не выплачивают.
      en: The goods named in the decision count as handed over. No money is paid for them.
    done: {kk: "Заттай берілгені белгіленді", ru: "Выдача отмечена", en: "The handover is recorded"}
    fields:
      reference: {title: {kk: "Беру туралы құжаттың нөмірі", ru: "Номер документа о выдаче", en: "Number of the receipt"}}

fields:
  sent_on:
    title: {kk: "Қайтқан төлем жіберілген күн", ru: "Когда была отправлена вернувшаяся выплата", en: "When the returned payment was sent"}
    hint: {kk: "Күнді банктің құжатынан алыңыз: бір айдың ақшасы бірнеше рет жіберілген.", ru: "Возьмите дату из документа банка: за один месяц деньги отправляли не один раз.", en: "Take the date from the bank's paper, because a month was sent more than once."}
  takes_effect: {title: {kk: "Қашан күшіне енеді", ru: "Когда вступит в силу", en: "Takes effect"}, format: pending}
  payment:
    title: {kk: "Ақшаны қалай алады", ru: "Как получить деньги", en: "How the money is to be paid"}
    hint: {kk: "Көмек тағайындалса. Шотты көрсетіңіз немесе қолма-қол ақшаны таңдаңыз.", ru: "Если помощь назначат. Укажите счёт или выберите наличные.", en: "If money is granted. Enter an account or choose cash."}
  iban:
    title: {kk: "Өтініш берушінің банк шоты", ru: "Счёт заявителя в банке", en: "The applicant's bank account"}
    hint: {kk: "Банк анықтамасындағыдай 20 таңба. Карта нөмірі емес.", ru: "20 знаков, как в справке банка. Не номер карты.", en: "20 characters, as in the bank's letter. Not the card number."}
  cash: {title: {kk: "Шотсыз, қолма-қол ақшамен", ru: "Наличными, без счёта", en: "In cash, without an account"}}
  each: {title: {kk: "Алушыға", ru: "Получателю", en: "To the recipient"}}
  for_months: {title: {kk: "Қай айлар үшін", ru: "За какие месяцы", en: "For the months"}}
  for_day: {title: {kk: "Қай күнге", ru: "К какому дню", en: "For the day"}}
  recorded: {title: {kk: "Өтініш беруші туралы тоқтату негізі жазылған", ru: "О заявителе записано основание прекращения", en: "A ground for stopping payments is recorded for the applicant"}}
  household_stops: {title: {kk: "Соңғы алты айда осы отбасындағы адамдарға көмек тоқтатылған", ru: "За последние шесть месяцев людям из этой семьи прекращали помощь", en: "Help for people of this household was stopped in the last six months"}}
  household_debts: {title: {kk: "Осы отбасындағы адамдарға берілген көмек бойынша берешек, теңге", ru: "Долг по помощи людям из этой семьи, тенге", en: "Owed for help to people of this household, in tenge"}}
  corrected_later: {title: {kk: "Комиссия талқылағаннан кейін түзетілген", ru: "Исправлено после обсуждения в комиссии", en: "Corrected after the commission's discussion"}}
  other_family: {title: {kk: "Табыс есептелгеннен кейін отбасы құрамы өзгерді", ru: "Состав семьи изменился после расчёта дохода", en: "The family changed after the income was calculated"}}
  unfavourable: {title: {kk: "Қорытындысы теріс", ru: "Заключение отрицательное", en: "Unfavourable report"}}
  other_birth_date: {title: {kk: "Туған күнін тексеріңіз", ru: "Проверьте дату рождения", en: "Check the date of birth"}}
  other_name:
    title:
      kk: "Тізілімде осы ЖСН басқа аты-жөнімен көрсетілген. Тізілімді берген органнан нақтылаңыз. Қате болса, орындаушы төлемдер бетінде тоқтату негізін «Қате жазылған» деп алып тастайды"
      ru: "В реестре этот ИИН указан с другим именем. Уточните у органа, приславшего реестр. Если это ошибка, исполнитель на странице выплат снимает основание прекращения как записанное по ошибке"
      en: "A registry gave this IIN with another name. Ask the registry's office. If it was a mistake, the executor lifts the ground as a mistake on the payments page"
  budget_year: {title: {kk: "Қай жылға", ru: "На какой год", en: "For the year"}}

values:
  once-confirmed: {kk: "Екінші қызметкер растағаннан кейін ғана", ru: "Только после подтверждения вторым сотрудником", en: "Only when a second official confirms it"}
  cash: {kk: "Қолма-қол ақшамен", ru: "Наличными", en: "In cash"}
  stay-due: {kk: "Шоты көрсетілгенше күтеді", ru: "Ждут, пока не укажут счёт", en: "They stay due until an account is entered"}
  mistaken: {kk: "Қате жазылған: тоқтатылғаны қайта төленеді", ru: "Записано по ошибке: прекращённое выплатят", en: "It was a mistake: the stopped payments are made"}
  no-longer-so: {kk: "Жағдай өзгерді: тоқтатылғаны сол күйі қалады", ru: "Больше не так: прекращённое не возобновляется", en: "It no longer applies: the stopped payments stay stopped"}

problems:
  unknown-help:
    title: {kk: Бұл қызмет ондай көмек бермейді, ru: Эта услуга такой помощи не даёт, en: This service does not provide that benefit}
    fix: {kk: Тізімнен таңдаңыз., ru: Выберите из списка., en: Choose one from the list.}
  amount-missing:
    title: {kk: Мөлшері көрсетілмеген, ru: Не указан размер, en: The amount is missing}
    detail: {kk: "Ең көбі: {most}.", ru: "Не больше: {most}.", en: "At most {most}."}
    fix: {kk: Мөлшерін жазыңыз., ru: Укажите размер., en: Enter the amount.}
  more-than-allowed:
    title: {kk: Рұқсат етілгеннен көп, ru: "Больше, чем допускают правила", en: More than the rules allow}
    detail: {kk: "Ең көбі: {most}.", ru: "Не больше: {most}.", en: "At most {most}."}
    fix: {kk: Мөлшерін азайтыңыз., ru: Уменьшите размер., en: Lower the amount.}
  amount-printed:
    title: {kk: Мөлшері қағиданың өзінде жазылған, ru: Размер напечатан в самих правилах, en: The amount is fixed by the rules}
    detail: {kk: "Мөлшері: {count}.", ru: "Размер: {count}.", en: "It is {count}."}
    fix: {kk: Өрісті бос қалдырыңыз., ru: Оставьте поле пустым., en: Leave the field empty.}
  answers-missing:
    title: {kk: Есептеуге жауаптар жетіспейді, ru: Для расчёта не хватает ответов, en: The calculation needs more answers}
    detail: {kk: "{number} ісінде жетіспейтіні: {fields}.", ru: "В деле {number} не хватает: {fields}.", en: "Missing in case {number}: {fields}."}
    fix:
      kk: Оларды өтінішке не тиісті қорытындыға енгізіңіз.
      ru: Внесите их в заявление или в соответствующее заключение.
      en: Enter them in the application or in the report that asks for them.
  nothing-to-pay:
    title: {kk: Есеп бойынша төлем шықпайды, ru: По расчёту выплачивать нечего, en: The calculation gives no payment}
    fix:
      kk: Жауаптарды тексеріңіз. Олар дұрыс болса, тиісті негізбен бас тартыңыз.
      ru: Проверьте ответы. Если они верны, откажите на подходящем основании.
      en: Check the answers. If they are right, refuse on the ground that applies.
  value-already-paid-for:
    title: {kk: Бұл үшін көмек бұрын тағайындалған, ru: За это помощь уже назначена, en: The benefit was already granted for this}
    detail: {kk: "{answer}. Өтініш нөмірі: {number}.", ru: "{answer}. Номер заявления: {number}.", en: "{answer}. In application {number}."}
    fix:
      kk: Жауапты түзетіңіз, жолды алып тастаңыз не бас тартыңыз.
      ru: Исправьте ответ, уберите строку или откажите.
      en: Correct the answer, remove the row or refuse the application.
  nothing-proposed:
    title: {kk: Не берілетіні әлі ұсынылмаған, ru: "Ещё не предложено, что дать", en: Nothing is proposed yet}
    fix:
      kk: Алдымен хатшы көмектің түрі мен мөлшерін жазады, содан кейін дауыс беріледі.
      ru: Сначала секретарь записывает вид и размер помощи, потом голосуют.
      en: The secretary first proposes the benefit. Then the members vote.
  proposed-before:
    title: {kk: Ұсынысқа дауыс беріліп қойған, ru: За предложение уже голосуют, en: Members have voted on the proposal}
    fix:
      kk: Дауыс беруді аяқтаңыз.
      ru: Завершите голосование.
      en: Close the vote.
  found-unneeded:
    title: {kk: Комиссия көмек қажет емес деп қорытындылады, ru: "Комиссия сочла, что помощь не нужна", en: The commission found no need}
    fix:
      kk: Комиссияның қорытындысын негіз етіп, бас тартыңыз.
      ru: Откажите на основании заключения комиссии.
      en: Refuse it on the commission's conclusion.
  given-already:
    title: &given-already {kk: Бұл көмек осы кезеңге тағайындалып қойған, ru: Такая помощь за этот период уже назначена, en: The same benefit was already granted for this period}
    detail: &given-in {kk: "Көмек: {what}. Өтініш нөмірі: {number}.", ru: "Помощь: {what}. Номер заявления: {number}.", en: "Benefit: {what}. In application {number}."}
    fix:
      kk: Көмек тек отбасының бір мүшесіне берілсе, қалғандары оны ала алады. Отбасы құрамын түзетіңіз немесе алдымен бұрынғы отбасының ай сайынғы көмегін сол адамсыз қайта есептеңіз. Әйтпесе осы негізбен бас тартыңыз; көмекті келесі кезеңге қайта сұрауға болады.
      ru: Если помощь назначена только на одного из членов семьи, остальные могут её получить. Исправьте состав семьи или сначала пересчитайте ежемесячную помощь прежней семьи без этого человека. Иначе откажите на этом основании; на следующий период помощь можно попросить снова.
      en: If only a member is covered, the others can get the benefit. Correct the household, or first recalculate the former family's monthly benefit without that person. Otherwise refuse it on that ground. The applicant can apply again for the next period.
  successor-benefit-already-granted:
    title: *given-already
    detail: *given-in
    fix:
      kk: Шағымнан кейін бұл істе бас тартуға болмайды. Көмекті комиссия ұсынған болса, істі комиссияға қайтарыңыз. Әйтпесе басқа көмекті, мысалы, күші жойылған шешімдегіні таңдаңыз.
      ru: После жалобы отказать в этом деле нельзя. Если помощь предложила комиссия, верните дело в комиссию. Иначе выберите другую помощь, например ту, что была в отменённом решении.
      en: After the complaint, this case cannot be refused. If a commission proposed the benefit, send the case back to it. Otherwise choose another benefit, such as that of the cancelled decision.
  no-budget:
    title: {kk: Бұл жылдың бюджеті енгізілмеген, ru: Бюджет этого года не внесён, en: There is no budget for this year yet}
    detail: {kk: "Жылы: {year}.", ru: "Год: {year}.", en: "The year: {year}."}
    fix:
      kk: Алдымен жылға бекітілген соманы енгізіңіз.
      ru: Сначала внесите сумму, утверждённую на год.
      en: First enter the sum approved for the year.
  budget-spent:
    title: {kk: Бюджетте мұндай қаражат қалмаған, ru: В бюджете столько не осталось, en: Not enough of the budget is left}
    detail: {kk: "{year} ж. қалғаны: {left:money} теңге. Керегі: {needed:money} теңге.", ru: "Остаток {year} г.: {left:money} тенге. Нужно: {needed:money} тенге.", en: "Left for {year}: {left:money} tenge. Needed: {needed:money} tenge."}
    fix:
      kk: Бюджет толықтырылғанша күтіңіз; іс ашық қалады. Комиссия одан аз сомаға қайта дауыс бере де алады.
      ru: Дождитесь пополнения бюджета; дело остаётся открытым. Комиссия может также переголосовать за меньшую сумму.
      en: Wait until the budget is raised; the case stays open. A commission can also vote again on a lower sum.
  less-than-reserved:
    title: {kk: Бұдан көп сома тағайындалып қойған, ru: Уже назначено больше, en: More than that is granted already}
    detail: {kk: "Тағайындалғаны: {reserved:money} теңге.", ru: "Назначено: {reserved:money} тенге.", en: "Granted: {reserved:money} tenge."}
    fix: {kk: Үлкенірек сома енгізіңіз., ru: Внесите сумму не меньше этой., en: Enter at least that much.}
  nothing-due:
    title: {kk: Қазір төлейтін ештеңе жоқ, ru: Сейчас нечего выплачивать, en: Nothing is due now}
    fix: {kk: Келесі айды күтіңіз., ru: Дождитесь следующего месяца., en: Wait for the next month.}
  not-told-yet:
    title: {kk: Өтініш берушіге шешім әлі хабарланған жоқ, ru: Заявителю ещё не сообщили о решении, en: The applicant has not been notified of the decision yet}
    fix: {kk: "Алдымен оған хабарлау керек. Жаңа ғана хабарланса, сәлден соң қайталаңыз.", ru: "Сначала его нужно уведомить. Если это только что сделано, повторите чуть позже.", en: "Notify the applicant first. If that was done just now, try again in a moment."}
  return-already-recorded:
    title: {kk: Бұл қайтару бұрын жазылған, ru: Этот возврат уже записан, en: This return is already recorded}
    detail:
      kk: "Бұл төлемнің қайтқаны бұрын жазылған. Ол жіберілген күн: {sent}."
      ru: "Возврат этой выплаты уже записан. День её отправки: {sent}."
      en: "The return of the payment that was sent on {sent} is already recorded."
    fix:
      kk: Банк кейінгі төлемді де қайтарса, оны алушының бетінде сол төлемнің күнімен жазыңыз. Екеуі бір күні жіберілсе, төлемді нөмірі бойынша таңдаңыз.
      ru: Если банк вернул и повторную выплату, запишите это на странице получателя с её датой. Если обе отправлены в один день, выберите выплату по номеру.
      en: If the bank has returned the later payment too, record that on the recipient's page with its date. If both were sent on one day, choose the payment by its number.
  returned-payment-unclear:
    title: {kk: "Қай төлемнің қайтқаны белгісіз", ru: "Неясно, какая выплата вернулась", en: "It is unclear which payment came back"}
    fix: {kk: "Қайтқан төлем жіберілген күнді көрсетіңіз. Ол күні екі төлем жіберілсе немесе бұл күн бұрынғы қайтаруда көрсетілсе, алушының бетінде төлемді таңдаңыз.", ru: "Укажите день отправки вернувшейся выплаты. Если в тот день отправили две или он уже указан в другом возврате, выберите выплату на странице получателя.", en: "Add the day on which it was sent. If two were sent on that day, or an earlier return gave that day, choose the payment on the recipient's page."}
  no-return-to-cancel:
    title: {kk: "Бұл төлем қайтты деп жазылмаған", ru: "Возврат этой выплаты не записан", en: "No return is recorded for this payment"}
    fix: {kk: "Төлемді және айды тексеріңіз.", ru: "Проверьте выплату и месяц.", en: "Check the payment and the month."}
  return-not-contradicted:
    title: {kk: "Бұл қайтаруды растаудың қажеті жоқ", ru: "Этот возврат не нужно подтверждать", en: "This return needs no confirmation"}
    fix: {kk: "Қазынашылық төленді деп хабарлаған төлемді таңдаңыз.", ru: "Выберите выплату, которую казначейство считает выплаченной.", en: "Choose a payment that the treasury reports as paid."}
  no-line-to-check:
    title: {kk: "Растайтын төлем жоқ", ru: "Нет выплаты, которую нужно подтвердить", en: "No payment needs this confirmation"}
    fix: {kk: "Бетті жаңартыңыз: төлемнің нәтижесі белгілі болған шығар.", ru: "Обновите страницу: возможно, результат выплаты уже известен.", en: "Reload the page: the payment may have got its outcome."}
  payment-awaits-check-of-return:
    title: {kk: "Қайтты деп жазылған төлемді қазынашылық төленді деп хабарлады", ru: "Казначейство считает выплаченной сумму, записанную как возврат", en: "The treasury reports a returned payment as paid"}
    detail: {kk: "Өтініш нөмірі: {number}.", ru: "Номер заявления: {number}.", en: "In application {number}."}
    fix: {kk: "Банктен нақтылаңыз, содан кейін алушының бетінде қайтарудың күшін жойыңыз немесе оны растаңыз.", ru: "Уточните в банке, затем на странице получателя отмените или подтвердите возврат.", en: "Ask the bank, and then undo or confirm the return on the recipient's page."}
  repayment-already-recorded:
    title: {kk: "Бұл ақшаның қайтарылғаны бұрын жазылған", ru: "Этот возврат денег уже записан", en: "This repayment is already recorded"}
    fix: {kk: "Бұл басқа төлем болса, оның өз күні мен құжатын көрсетіңіз.", ru: "Если это другой платёж, укажите его день и документ.", en: "If this is another one, enter its own day and reference."}
  bank-date-in-future:
    title: {kk: "Бұл күн әлі келген жоқ", ru: "Этот день ещё не наступил", en: "This day is in the future"}
    fix: {kk: "Күнін банк құжатымен салыстырыңыз.", ru: "Сверьте дату с документом банка.", en: "Compare the date with the bank's paper."}
  bank-date-before-payment:
    title: {kk: "Бұл күні ақша әлі жіберілмеген еді", ru: "В этот день деньги ещё не были отправлены", en: "The money had not been sent by this day"}
    detail: {kk: "Ең ерте күн: {earliest}.", ru: "Самая ранняя дата: {earliest}.", en: "The earliest day is {earliest}."}
    fix: {kk: "Күнін банк құжатымен салыстырыңыз.", ru: "Сверьте дату с документом банка.", en: "Compare the date with the bank's document."}
  sending-date-too-late:
    title: {kk: "Жіберілген күн тым кеш", ru: "Дата отправки слишком поздняя", en: "The day of sending is too late"}
    detail:
      kk: "Төлем қайтқан күнінен кейін жіберілуі мүмкін емес. Ең кеш күн: {latest}."
      ru: "Выплата не могла быть отправлена позже, чем вернулась. Самая поздняя дата: {latest}."
      en: "A payment cannot be sent after it came back. The latest day is {latest}."
    fix: {kk: "Күнін банк құжатымен салыстырыңыз.", ru: "Сверьте дату с документом банка.", en: "Compare the date with the bank's document."}
  sending-date-of-other-payment:
    title: {kk: "Бұл күн басқа төлемге қатысты", ru: "Эта дата относится к другой выплате", en: "This day belongs to another payment"}
    detail: {kk: "Осы нөмірлі төлем жіберілген күн: {sent}.", ru: "День отправки выплаты с этим номером: {sent}.", en: "The payment with this number was sent on {sent}."}
    fix: {kk: "Нөмірі мен күнін банк құжатымен салыстырыңыз.", ru: "Сверьте номер и дату с документом банка.", en: "Compare the number and the day with the bank's document."}
  unknown-payment-of-month:
    title: {kk: "Бұл айда мұндай нөмірлі төлем жоқ", ru: "За этот месяц нет выплаты с таким номером", en: "This month has no payment with this number"}
    fix: {kk: "Нөмірін алушының бетінен қараңыз.", ru: "Посмотрите номер на странице получателя.", en: "Look up the number on the recipient's page."}
  unknown-repayment:
    title: {kk: "Мұндай нөмірлі қайтару жоқ немесе оның күші жойылған", ru: "Возврата с таким номером нет, или он уже отменён", en: "No repayment has this number, or it is already cancelled"}
    fix: {kk: "Нөмірін алушының бетінен қараңыз.", ru: "Посмотрите номер на странице получателя.", en: "Look up the number on the recipient's page."}
  never-paid:
    title: {kk: Бұл ай үшін төлем жасалмаған, ru: За этот месяц не платили, en: Nothing was paid for this month}
    fix: {kk: Басқа айды таңдаңыз., ru: Выберите другой месяц., en: Choose another month.}
  month-already-returned:
    title: {kk: "Бұл айдың қайтаруы бұрын жазылған", ru: "Возврат за этот месяц уже записан", en: "This month's return is already recorded"}
    fix:
      kk: Алушының бетіндегі төлемдерді банк құжатымен салыстырыңыз. Бір қайтаруды екінші рет жазбаңыз.
      ru: Сверьте выплаты на странице получателя с документом банка. Не записывайте один возврат дважды.
      en: Compare the payments on the recipient's page with the bank's document. Do not record one return twice.
  stopped-already:
    title: {kk: Бұл тоқтатылған, ru: Это уже прекращено, en: It is stopped already}
    detail: {kk: "Тоқтатылған күні: {since}.", ru: "Прекращено с этого дня: {since}.", en: "Since: {since}."}
    fix: {kk: Ертерек күнді ғана көрсетуге болады., ru: Указать можно только более ранний день., en: Only an earlier day can be given.}
  stop-was-quashed:
    title: {kk: "Бұл тоқтатудың күші шағым бойынша жойылған", ru: "Это прекращение отменено по жалобе", en: "A complaint has cancelled this stop"}
    fix: {kk: "Сол негіз бен сол күн бойынша қайта тоқтатуға болмайды. Жаңа негіз туындаса, оның күнін көрсетіңіз.", ru: "По тому же основанию и с того же дня прекратить снова нельзя. Если возникло новое основание, укажите его день.", en: "The same ground and day cannot be used again. If a new ground has arisen, enter its day."}
  paid-sum-not-claimable:
    title: {kk: "Бұл негіз бойынша төленген сома талап етілмейді", ru: "По этому основанию выплаченную сумму не требуют", en: "This ground does not claim a paid sum back"}
    fix: {kk: "Басқа негізді таңдаңыз немесе қайтару талабын алып тастаңыз.", ru: "Выберите другое основание или уберите требование о возврате.", en: "Choose another ground, or leave the claim out."}
  claim-needs-hearing:
    title: {kk: "Бәрі төленген, ал төленген ақша тыңдаусыз талап етілмейді", ru: "Всё уже выплачено, а потребовать деньги без заслушивания нельзя", en: "Everything is paid, and cannot be claimed without a hearing"}
    fix:
      kk: "Басшы осы істе тағайындаудың күшін жою немесе ақшаны қайтару талабы туралы хабарлайды."
      ru: "Руководитель объявляет в этом деле об отмене назначения или о требовании вернуть деньги."
      en: "The head announces a revocation or a demand in this case."
  nothing-to-stop:
    title: {kk: Ол күні тоқтататын ештеңе қалмайды, ru: К этому дню прекращать уже нечего, en: By that day nothing is left to stop}
    fix:
      kk: Күнді тексеріңіз. Қағидалар негіз туындаған айды сақтаса, соңғы айдағы негіз ештеңені тоқтатпайды.
      ru: Проверьте день. Если правила сохраняют месяц основания, то основание в последнем месяце ничего не прекращает.
      en: Check the day. If the rules keep a ground's own month due, a ground in the last month stops nothing.
  returned-too-much:
    title: {kk: Сома борыштан көп, ru: Сумма больше долга, en: The repayment is larger than the amount owed}
    detail: {kk: "Борыш: {owed:money} теңге. Алушыға кері төленетіні: {surplus:money} теңге.", ru: "Долг: {owed:money} тенге. Получателю выплатят обратно {surplus:money} тенге.", en: "Still owed: {owed:money} tenge. {surplus:money} tenge would be paid back."}
    fix: {kk: "Соманы банк құжатымен салыстырыңыз. Дұрыс болса, растаңыз.", ru: "Сверьте сумму с документом банка. Если она верна, подтвердите её.", en: "Compare the sum with the bank's document. If it is right, confirm it."}
  debt-is-in-another-case:
    title: {kk: "Алушының борышы басқа істе", ru: "Долг получателя числится в другом деле", en: "The recipient's debt is in another case"}
    detail: {kk: "Өтініш нөмірі: {number}.", ru: "Номер заявления: {number}.", en: "In application {number}."}
    fix: {kk: "Ақшаны сол істе жазыңыз. Артығы кері төленеді.", ru: "Запишите деньги там. Излишек выплатят обратно.", en: "Record the money there. Any surplus is paid back."}
  nothing-granted-to-repay:
    title: {kk: "Бұл істе тағайындау жойылған", ru: "В этом деле назначение отменено", en: "The grant in this case was annulled"}
    fix: {kk: "Қайтаруды ақша төленген істе жазыңыз.", ru: "Запишите возврат в деле, по которому выплатили деньги.", en: "Record the repayment in the case that paid the money."}
  debt-was-open:
    title: {kk: "Ол күні алушының борышы болған, кейін ол ұсталды", ru: "В этот день у получателя был долг, который потом удержали", en: "On that day the recipient had a debt, which was withheld later"}
    detail: {kk: "Борыш: {owed:money} теңге.", ru: "Долг составлял {owed:money} тенге.", en: "The debt was {owed:money} tenge."}
    fix: {kk: "Ақшаны ерікті қайтару ретінде емес, борышқа түскен ақша ретінде жазыңыз: артығы кері төленеді.", ru: "Запишите деньги не как добровольный возврат, а как поступление в счёт долга или сверх него: излишек выплатят обратно.", en: "Record the money as a repayment, or as money that was not owed, so that the surplus is paid back."}
  surplus-needs-reference:
    title: {kk: "Артық сома банк құжатынсыз жазылмайды", ru: "Излишек нельзя записать без документа банка", en: "A surplus needs the bank's document"}
    fix: {kk: "Оның нөмірін көрсетіңіз.", ru: "Укажите его номер.", en: "Enter its number."}
  not-stopped:
    title: {kk: "Бұл негіз жазылмаған", ru: "Такое основание не записано", en: "No such ground is recorded"}
    fix: {kk: "Адамды және негізді тексеріңіз.", ru: "Проверьте, тот ли это человек и то ли основание.", en: "Check the person and the ground."}
  not-arisen-yet:
    title: {kk: "Бұл күн әлі келген жоқ", ru: "Этот день ещё не наступил", en: "This day is in the future"}
    fix: {kk: "Күнін құжатпен салыстырыңыз.", ru: "Сверьте дату с документом.", en: "Compare the date with the document."}
  months-given-anew:
    title: {kk: "Бұл айлар жаңа өтініш бойынша тағайындалып қойған", ru: "Эти месяцы уже назначены по новому заявлению", en: "These months were granted on a later application"}
    detail: {kk: "Өтініш нөмірі: {number}.", ru: "Номер заявления: {number}.", en: "In application {number}."}
    fix: {kk: "Бір ай екі рет төленбейді: тоқтатуды сол күйі қалдырыңыз немесе алдымен жаңасын тоқтатыңыз.", ru: "Один месяц дважды не платят: оставьте прекращение в силе или сначала прекратите новые выплаты.", en: "No month is paid twice: leave the stop as it is, or stop the later payments first."}
  not-in-kind:
    title: {kk: "Мұны заттай беруге болмайды", ru: "Это нельзя выдать в натуральной форме", en: "This benefit can't be given as goods"}
    fix: {kk: "Бұл жерді бос қалдырыңыз.", ru: "Оставьте это поле пустым.", en: "Leave this field empty."}
  before-applying:
    title: {kk: "Бұл күн өтініш берілген күннен бір жылдан астам ерте", ru: "Этот день раньше обращения больше чем на год", en: "This day is more than a year before the application"}
    fix: {kk: "Жылын тексеріңіз. Негіз одан бұрын туындаса, өтініш берілген күнді жазыңыз.", ru: "Проверьте год. Если основание возникло ещё раньше, укажите день обращения.", en: "Check the year. If the ground arose earlier still, enter the day of the application."}
  nothing-returned:
    title: {kk: "Қайтару жазылмаған", ru: "Возврат не записан", en: "No repayment is recorded"}
    fix: {kk: "Істі тексеріңіз.", ru: "Проверьте, то ли это дело.", en: "Check that this is the right case."}
  payment-came-back-from-account:
    title: {kk: "Банк осы шотқа жіберілген ақшаны қайтарған", ru: "Банк вернул выплату с этого счёта", en: "The bank returned a payment from this account"}
    fix: {kk: "Шотты алушыдан нақтылап, қайта енгізіңіз.", ru: "Уточните счёт у получателя и введите его заново.", en: "Check the account with the recipient, and enter it again."}
  nobody-can-be-paid:
    title: {kk: "Алушылардың ешқайсысында жарамды деректеме жоқ", ru: "Ни у кого из получателей нет годных реквизитов", en: "None of the recipients has usable payment details"}
    detail: {kk: "Күтіп тұрған алушылар саны: {people}.", ru: "Ждут выплаты: {people}.", en: "Recipients who stay due: {people}."}
    fix: {kk: "Әрқайсысының шотын енгізіңіз немесе қолма-қол ақшаны таңдаңыз.", ru: "Укажите каждому счёт или выберите наличные.", en: "Enter an account or choose cash for each of them."}
