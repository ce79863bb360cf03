commands:
  confirm-request:
    title: {kk: "Екінші қызметкер ретінде растау", ru: "Подтвердить как второй сотрудник", en: "Confirm as the second official"}
    effect:
      kk: Төмендегіні құжаттармен салыстырыңыз. Растағаннан кейін ол күшіне енеді, ал сіздің растағаныңыз жазылады.
      ru: Сверьте указанное ниже с документами. После подтверждения это вступит в силу; будет записано, что подтвердили вы.
      en: Check what is shown below against the documents. It takes effect when you confirm it, and your confirmation is recorded.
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
      month: {title: {kk: "Қай айдікі", ru: "За какой месяц", en: "For which month"}}
      ground: {title: {kk: "Тоқтату негізі", ru: "Основание прекращения", en: "Ground for stopping"}}
      why: {title: {kk: "Не болды", ru: "Что произошло", en: "What happened"}}
      reason: {title: {kk: "Себебі", ru: "Причина", en: "Reason"}}
      reference:
        title: {kk: "Банк құжатының нөмірі мен күні", ru: "Номер и дата документа банка", en: "Number and date of the bank's paper"}
        hint: {kk: "Ақшаның қайтарылғанын көрсететін құжаттың өзінен көшіріңіз.", ru: "Перепишите с самого документа о возврате.", en: "Copy them from the paper that shows the return."}
  reject-request:
    title: {kk: "Растамау немесе кері қайтарып алу", ru: "Отклонить или отозвать", en: "Reject or withdraw"}
    effect:
      kk: Төмендегі күшіне енбейді. Себебін оны енгізген қызметкер көреді.
      ru: Указанное ниже не вступит в силу. Причину увидит тот, кто это внёс.
      en: What is shown below does not take effect. The official who entered it sees your reason.
    fields: *request-fields
  choose-cash:
    title: {kk: "Қолма-қол ақшамен төлеу", ru: "Платить наличными", en: "Pay in cash from now on"}
    effect:
      kk: Келесі төлем тізімдерінде шоттың орнына қолма-қол ақша көрсетіледі. Алушыға хабарланады.
      ru: В следующих платёжных списках вместо счёта будет указана выдача наличными. Получателю сообщат.
      en: Pay lists from now on say cash instead of an account. The recipient is notified.
  draw-pay-list:
    rare: [most]
    title: {kk: "Төлем тізімін жасау", ru: "Составить платёжный список", en: "Draw up the pay list"}
    effect:
      kk: Бүгінге дейін төленуге тиістінің бәрі тізімге кіреді, алушыларға ақшаның банкке жіберілгені хабарланады. Деректемесі жарамсыз адамдар тізімге кірмейді, олардың ақшасы сақталады. Содан кейін кестені жүктеп алып, банкке беріңіз. Төлем саны мен жалпы сома оның екінші парағында. Бір тізімге мың алушыға дейін кіреді.
      ru: Всё, что причитается по сегодняшний день, войдёт в список; получателям сообщат, что деньги отправлены в банк. Люди без годных реквизитов в список не войдут, их деньги сохранятся. Затем скачайте таблицу и передайте её в банк. Число платежей и итог указаны на её втором листе. В один список входит до тысячи получателей.
      en: Everything due by today goes on the list, and the recipients are told that it was sent to the bank. People without usable payment details are left off and stay due. Then download the table and give it to the bank. Its count and total are on its second sheet. One list holds up to a thousand recipients.
    fields:
      most: {title: {kk: "Ең көп дегенде", ru: "Не больше", en: "At most"}}
      recipients: {title: {kk: "Алушылар саны", ru: "Получателей", en: "Recipients"}}
      unbanked: {title: {kk: "Кірмейді: шоты көрсетілмеген", ru: "Не войдут: счёт не указан", en: "Left off: no bank account"}}
      returned: {title: {kk: "Кірмейді: банк ақшаны қайтарған", ru: "Не войдут: банк вернул выплату", en: "Left off: the bank returned a payment"}}
      returned_cases:
        title: {kk: "Алдымен шотты тексеріңіз: банк одан басқа төлемді қайтарған", ru: "Сначала проверьте счёт: с него банк вернул другую выплату", en: "Check the account first: the bank has returned another payment from it"}
  tell-circumstance:
    title: {kk: "Бір адамның барлық төлемін тоқтату", ru: "Прекратить все выплаты человеку", en: "Stop all payments to a person"}
    effect:
      kk: Негіз туындаған айдан бастап оған өтініштері бойынша да, тізімдер бойынша да, кейінгілерін қоса, төленбейді. Бұл қағидасында осы негіз бар көмекке қатысты. Артық төленгені есептеледі.
      ru: С месяца, в котором возникло основание, ему не платят ни по заявлениям, ни по спискам, в том числе будущим, если их правила знают это основание. Излишне выплаченное посчитают.
      en: From the month in which the ground arose, this person is not paid under any application or list whose rules include this ground, including later ones. Any overpayment is calculated.
    fields:
      ground: &ground {title: {kk: "Тоқтату негізі", ru: "Основание прекращения", en: "Ground for stopping"}}
      since: {title: {kk: "Қай күні туындады", ru: "Когда оно возникло", en: "Day on which the ground arose"}}
  send-registry:
    rare: [same_people]
    title: {kk: "Тізілім кестесі бойынша тоқтату", ru: "Прекратить по таблице из реестра", en: "Stop payments from a registry's table"}
    effect:
      kk: Кестедегі әр адамның барлық төлемі тоқтатылады; бекітілген тізімдерден, кейінгілерінен де, олар сызылады. Бір қате болса да ештеңе өзгермейді.
      ru: Каждому в таблице прекратят все выплаты; из утверждённых списков, в том числе будущих, их вычеркнут. Если есть хоть одна ошибка, ничего не изменится.
      en: All payments to everybody in the table stop, and they are removed from approved lists, including later ones. If the table has a mistake, nothing changes.
    fields:
      ground: *ground
      table:
        title: {kk: "Кесте (XLSX немесе CSV)", ru: "Таблица (XLSX или CSV)", en: "Table (XLSX or CSV)"}
        hint: {kk: "Бағандары: ЖСН, күні, аты-жөні (бар болса, алушының аты-жөнімен салыстырылады)", ru: "Столбцы: ИИН, дата, ФИО (если есть, сверяется с именем получателя)", en: "Columns: IIN, date, name (if given, it is compared with the recipient's)"}
  lift-circumstance:
    title: {kk: "Адамнан тоқтату негізін алып тастау", ru: "Снять с человека основание прекращения", en: "Lift a ground for stopping payments"}
    effect:
      kk: Ол бұдан былай тізімдерден сызылмайды.
      ru: Его больше не будут вычёркивать из списков.
      en: This person is no longer removed from lists.
    fields:
      ground: *ground
      why: {title: {kk: "Не болды", ru: "Что произошло", en: "What happened"}}
  take-stop-back:
    title: {kk: "Қате тоқтатудың күшін жою", ru: "Отменить ошибочное прекращение", en: "Undo a mistaken stop"}
    effect:
      kk: Осы іс бойынша тағайындалғанның бәрі, өткізіп алған айларды қоса, қайта күшіне енеді.
      ru: Всё назначенное по этому делу снова в силе, включая пропущенные месяцы.
      en: Everything granted in this case is valid again, including the missed months.
    fields:
      ground: *ground
  take-return-back:
    title: {kk: "Қате жазылған қайтарудың күшін жою", ru: "Отменить ошибочную запись о возврате", en: "Undo a wrongly entered repayment"}
    effect:
      kk: Соңғы жазылған қайтару есептелмейді, қарыз сонша өседі. Содан кейін дұрыс соманы жазыңыз.
      ru: Последний записанный возврат не считается, долг вырастет на эту сумму. Затем запишите верную.
      en: The last repayment entered no longer counts, and that amount is owed again. Then enter the correct amount.
  name-account:
    title: {kk: "Банк шотын көрсету", ru: "Указать счёт в банке", en: "Enter the bank account"}
    effect:
      kk: Келесі төлем тізімдерінде осы шот тұрады, алушыға оның соңғы таңбалары хабарланады. Банк ақшаны қайтарған шот дұрыс болса, оны қайта енгізіп растаңыз.
      ru: Этот счёт будет в следующих платёжных списках, получателю сообщат его последние знаки. Если банк вернул выплату, а счёт верен, подтвердите его, введя ещё раз.
      en: This account is used on pay lists from now on, and the recipient is told its last digits. To confirm an account from which a payment came back, enter it again.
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
  record-share-sent-back:
    title: {kk: "Банк біреудің ақшасын қайтарды", ru: "Банк вернул чью-то выплату", en: "Record a person's payment returned by the bank"}
    effect:
      kk: Ақша қайтадан төленуге тиіс болады. Бұл адам шоты қайта енгізілгеннен кейін төлем тізіміне кіреді.
      ru: Сумма снова подлежит выплате. Человек войдёт в платёжный список, когда его счёт введут заново.
      en: The sum becomes due again. This person goes on a pay list once their account has been entered again.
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
