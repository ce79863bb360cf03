commands:
  stop-right:
    routine: true
    title: {kk: "Құқықты тоқтату", ru: "Прекратить действие", en: "End the entitlement"}
    effect:
      kk: Негіз туындаған күннен бастап берілген құқық жарамсыз. Алушыға хабарланады.
      ru: Выданное не действует со дня, в который возникло основание. Получатель об этом узнает.
      en: The entitlement is no longer valid from the day on which the ground arose, and the recipient is notified.
    done: {kk: "Құқық тоқтатылды", ru: "Действие прекращено", en: "The entitlement is ended"}
    fields:
      ground: {title: {kk: "Тоқтату негізі", ru: "Основание прекращения", en: "Ground"}}
      since: {title: {kk: "Қай күні туындады", ru: "Когда оно возникло", en: "Day on which the ground arose"}}
      claims_paid_sum: &claims-paid-sum
        verdict: [claim-paid-sum, spare-paid-sum]
        title: {kk: "Мәліметтер жалған болғандықтан төленген соманы қайтару талап етіле ме?", ru: "Потребовать вернуть выплаченную сумму из-за недостоверных сведений?", en: "Claim the paid sum back, because the data were false?"}
        hint:
          kk: Әйтпесе негіз туындаған күнге дейін жіберілген біржолғы сома алушыда қалады.
          ru: Иначе разовая сумма, отправленная по день возникновения основания, остаётся у получателя.
          en: Otherwise the recipient keeps a one-time sum that was sent by the day on which the ground arose.
  stop-payments:
    routine: true
    title: {kk: "Төлеуді тоқтату", ru: "Прекратить выплаты", en: "Stop the payments"}
    effect:
      kk: Негіз туындаған айдан бастап, ал қағидалар сол айды сақтаса, келесі айдан бастап төленбейді. Артық төленгені есептеліп, алушыға хабарланады. Қайтыс болу сияқты түпкілікті негіз оның барлық төлемін тоқтатады. Мекемеде тыңдау міндетті болса, жалған мәліметтер бойынша тек төленбегені тоқтатылады, ал төленгенін басшы талап етеді.
      ru: Выплаты прекращаются с месяца, в котором возникло основание, или со следующего, если правила сохраняют этот месяц. Излишне выплаченное посчитают и сообщат получателю. Окончательное основание, такое как смерть, прекращает все его выплаты. Если в учреждении обязательно заслушивание, за ложные сведения прекращается только невыплаченное, а выплаченное требует руководитель.
      en: Payments stop from the month in which the ground arose, or from the next if the rules keep that month due. Any overpayment is calculated, and the recipient is notified. A permanent ground, such as death, stops all of this person's payments. If the office requires hearings, false data stops only what is unpaid, and the head claims the rest.
    done: {kk: "Төлемдер тоқтатылды", ru: "Выплаты прекращены", en: "The payments are stopped"}
    fields:
      ground: {title: {kk: "Тоқтату негізі", ru: "Основание прекращения", en: "Ground"}}
      since: {title: {kk: "Қай күні туындады", ru: "Когда оно возникло", en: "Day on which the ground arose"}}
      claims_paid_sum: *claims-paid-sum
      own_month_due:
        title:
          kk: Өтініштен кейін туындаса, келесі айдан бастап тоқтататын негіздер
          ru: Основания, которые прекращают выплаты со следующего месяца, если возникли после обращения
          en: Grounds that stop payments from the next month, if they arose after the application
  tell-circumstance:
    title: {kk: "Бір адамның барлық төлемін тоқтату", ru: "Прекратить все выплаты человеку", en: "Stop all payments to a person"}
    effect:
      kk: Негіз туындаған айдан бастап, ал қағидалар сол айды сақтаса, келесі айдан бастап оған өтініштері бойынша да, тізімдер бойынша да, кейінгілерін қоса, төленбейді. Бұл қағидасында осы негіз бар көмекке қатысты. Артық төленгені есептеледі.
      ru: С месяца, в котором возникло основание, или со следующего, если правила сохраняют этот месяц, ему не платят ни по заявлениям, ни по спискам, в том числе будущим, если их правила знают это основание. Излишне выплаченное посчитают.
      en: From the month in which the ground arose, or from the next if the rules keep that month due, this person is not paid under any application or list whose rules include this ground, including later ones. Any overpayment is calculated.
    done: {kk: "Тоқтату негізі жазылды", ru: "Основание прекращения записано", en: "The ground for stopping payments is recorded"}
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
    done: {kk: "Тізілім кестесі өңделді", ru: "Таблица из реестра обработана", en: "The registry's table is processed"}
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
    done: {kk: "Тоқтату негізі алып тасталды", ru: "Основание прекращения снято", en: "The ground for stopping payments is lifted"}
    fields:
      ground: *ground
      why: {title: {kk: "Не болды", ru: "Что произошло", en: "What happened"}}
  take-stop-back:
    title: {kk: "Қате тоқтатудың күшін жою", ru: "Отменить ошибочное прекращение", en: "Undo a mistaken stop"}
    effect:
      kk: Басқа тоқтату болмаса, осы іс бойынша тағайындалғанның бәрі, өткізіп алған айларды қоса, қайта күшіне енеді.
      ru: Всё назначенное по этому делу снова в силе, включая пропущенные месяцы, если нет другого прекращения.
      en: Everything granted in this case is valid again, including the missed months, unless another stop applies.
    done: {kk: "Тоқтатудың күші жойылды", ru: "Прекращение отменено", en: "The stop is undone"}
    fields:
      stop: {title: {kk: "Тоқтату", ru: "Прекращение", en: "The stop"}}
      ground: *ground

problems:
  unknown-stop:
    title: {kk: "Мұндай тоқтату жоқ немесе күші жойылған", ru: "Такого прекращения нет, или оно уже отменено", en: "There is no such stop, or it is already undone"}
    fix: {kk: "Бетті жаңартыңыз.", ru: "Обновите страницу.", en: "Reload the page."}
  too-long-ago:
    title: {kk: "Күні тым ерте", ru: "Дата слишком ранняя", en: "The date is too early"}
    fix: {kk: "Жылын тексеріңіз: бұл туған күні емес пе?", ru: "Проверьте год: не дата ли это рождения?", en: "Check the year: could it be the date of birth?"}
  wrong-registry:
    title: {kk: "Кестеде қате бар, ештеңе тоқтатылған жоқ", ru: "В таблице есть ошибки, ничего не прекращено", en: "The table has mistakes, and nothing was stopped"}
    detail: {kk: "Қате саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
    fix: {kk: "Көрсетілген ұяшықтарды түзетіп, кестені қайта жіберіңіз.", ru: "Исправьте названные ячейки и отправьте таблицу снова.", en: "Correct the cells that are named and send the table again."}
  of-another-ground:
    title: {kk: "Күн бағанының тақырыбы таңдалған негізге сай емес", ru: "Заголовок столбца с датой говорит о другом основании", en: "The heading of the date column refers to another ground"}
    fix: {kk: "Файлды және таңдалған негізді тексеріңіз.", ru: "Проверьте, тот ли это файл и то ли выбрано основание.", en: "Check the file, and the ground that you chose."}
  ground-is-permanent:
    title: {kk: "Бұл негіз өздігінен жойылмайды", ru: "Это основание не может отпасть", en: "This ground cannot cease to apply"}
    fix: {kk: "Қайтыс болу сияқты түпкілікті негізді тек қате жазылған болса ғана алып тастауға болады.", ru: "Окончательное основание, такое как смерть, можно снять, только если оно записано по ошибке.", en: "A permanent ground, such as death, can be lifted only if it was recorded by mistake."}
