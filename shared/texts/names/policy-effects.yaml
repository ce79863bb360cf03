# What changes for the officials of a service provider while a policy is on.
four-eyes:
  kk: Шотты өзгерту, банктің төлемді қайтаруы, төлем тізімі және кестеден көшіру екінші қызметкер растағаннан кейін ғана күшіне енеді. Есептен ауытқығаннан немесе сома артқаннан кейін төлемдер де соны күтеді.
  ru: Смена счёта, возврат выплаты банком, платёжный список и перенос из таблицы действуют только после подтверждения вторым сотрудником. Его ждут и выплаты после отступления от расчёта или увеличения суммы.
  en: A changed bank account, a payment returned by the bank, a pay list and an import count only after a second official confirms them. So do the payments after a departure from a calculation or a raise.
separate-duties:
  kk: Өтінішті тіркеген немесе тексерген адам шешім қабылдамайды, шешім қабылдаған адам төлемейді. Ешкім өзіне рөл немесе комиссиядағы орын бермейді, ал комиссия тым шағын бола алмайды.
  ru: Кто регистрировал или проверял заявление, тот не решает, а кто решал, тот не платит. Никто не даёт роль или место в комиссии самому себе, и комиссия не может быть слишком малой.
  en: An official who registered or checked an application does not decide it, and one who decided does not pay. Nobody grants themselves a role or a seat, and a commission has a minimum size.
strong-login:
  kk: Қызметкерлер ЭЦҚ арқылы немесе құпиясөзбен және телефондағы қолданбаның кодымен кіреді. Бұл операторлар мен аудиторларға да қатысты. Кең тараған құпиясөздер қабылданбайды. Ереже қосылған сәтте тек құпиясөзбен кіргендер, соның ішінде оператор да, қайта кіріп, қолданбаны қосуы керек болады.
  ru: Сотрудники входят по ЭЦП либо по паролю и коду из приложения на телефоне. Это касается и операторов с аудиторами. Распространённые пароли не принимаются. При включении правила всем, кто вошёл только по паролю, в том числе оператору, придётся войти заново и подключить приложение.
  en: Officials log in by certificate, or by password and a code from an app on their phone. This includes operators and auditors. Common passwords are refused. When the policy is switched on, anyone who logged in by password alone, including the operator, must log in again and set up the app.
complete-contracts:
  kk: Деректемелері толтырылмаған шартқа порталда да, басқа бағдарлама арқылы да қол қоюға болмайды.
  ru: Договор с незаполненными реквизитами нельзя подписать ни на портале, ни через другую программу.
  en: A contract with blank requisites cannot be signed, neither in the portal nor through another program.
hearing:
  kk: Бас тарту алдында өтініш берушіге алдын ала шешім жіберіледі, ол қарсылық білдіре алады. Мерзім өткенше немесе ол тыңдаудан бас тартқанша бас тартуға болмайды. Заң мұны 2021 жылғы 1 шілдеден бастап талап етеді.
  ru: Перед отказом заявителю направляют предварительное решение, и он может возразить. Отказать нельзя, пока не пройдёт срок или он не откажется от заслушивания. Закон требует этого с 1 июля 2021 года.
  en: A refusal is announced first, and the applicant may object. It cannot be made until that time has passed or the applicant waives it. The law has required this since 1 July 2021.
delivery:
  kk: Қарсылық білдіру, құжат тапсыру, шартқа қол қою және шағымдану мерзімі хабарлама жеткен күннен есептеледі. Портал мұны әрдайым сақтайды, ал ереже басқа бағдарламаларды да міндеттейді.
  ru: Срок для возражения, документов, подписания договора и жалобы считают со дня, когда уведомление дошло. Портал соблюдает это всегда, а правило обязывает и другие программы.
  en: The time to object, to hand in documents, to sign and to complain is counted from the notice's delivery. The portal always keeps to this, and the policy also binds other programs.
budget-by-payment-year:
  kk: Келесі жылдың айлары үшін төлемдер сол жылдың бюджетінен алынады, сондықтан басшы оны алдын ала енгізуі керек. Ереже қосылып тұрған кезде тағайындалған көмекке ғана қатысты. Бұрын тағайындалған сомалар өз бюджетінде қалады.
  ru: Выплаты за месяцы следующего года берутся из бюджета того года, поэтому руководитель должен внести его заранее. Это касается только помощи, назначенной при включённом правиле. Назначенные раньше суммы остаются в своём бюджете.
  en: Payments for next year's months are charged to that year's budget, so the head must enter it in advance. This applies only to benefits granted while the policy is on. Sums granted earlier stay in their budget.
