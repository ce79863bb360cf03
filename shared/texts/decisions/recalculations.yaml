commands:
  recalculate-benefit:
    title: {kk: "Көмекті қайта есептеу", ru: "Пересчитать помощь", en: "Recalculate the benefit"}
    effect:
      kk: "Таңдалған айдан бастап төлемдер жаңа деректер бойынша есептеледі. Алдымен жаңа соманы көресіз. Төлем азайса, өтініш беруші алдын ала қарсылық білдіре алады. Төлем артса және екінші қызметкердің растауы қосылған болса, тек үстеме соны күтеді."
      ru: "С выбранного месяца выплаты рассчитают по новым данным. Сначала вы увидите новую сумму. Если выплата уменьшается, заявитель сможет заранее возразить. Если она растёт и включено подтверждение вторым сотрудником, ждать его будет только прибавка."
      en: "From the chosen month, the payments follow the new answers and figures. You see the new total first. If a payment falls, the applicant may object beforehand. If one rises and a second official must confirm, only the raise waits for that."
    done: {kk: "Жазылды. Өтініш берушіге хабарланады", ru: "Записано. Заявителю сообщат", en: "Recorded. The applicant is told"}
    fields:
      since:
        title: {kk: "Қай айдан бастап", ru: "С какого месяца", en: "From the month"}
        hint:
          kk: "Нысанда осы кезеңнің жауаптары тұр. Бұрын қайта есептелген болса, әр кезеңнің істің бетінде өз нысаны бар."
          ru: "В форме стоят ответы этого периода. Если перерасчёт уже был, у каждого периода своя форма на странице дела."
          en: "The form holds this period's answers. After a recalculation, each period has its own form on the case's page."
      recalculated: {title: {kk: "Мына айлардан бастап қайта есептелген", ru: "Уже пересчитано с этих месяцев", en: "Already recalculated from these months"}}
      answers: {title: {kk: "Осы айдан бастап қолданылатын жауаптар", ru: "Ответы, действующие с этого месяца", en: "The answers from that month on"}}
      reasons: {title: {kk: "Не өзгерді (өтініш беруші оқиды)", ru: "Что изменилось (это прочтёт заявитель)", en: "What has changed (the applicant reads it)"}}
      replies: {title: {kk: "Қарсылықтарға жауаптар", ru: "Ответы на возражения", en: "Answers to the objections"}}
      announced: {title: {kk: "Өтініш берушіге хабарланғаны", ru: "Объявлено заявителю", en: "Announced to the applicant"}}
      replace_stated:
        title: {kk: "Шешімде көрсетілген соманы формуламен ауыстыру", ru: "Заменить указанную в решении сумму расчётной", en: "Replace the stated sum with the formula's"}
        hint: {kk: "Бұл сома мұнда есептелмеген. Формулаға тек басшы қайта орала алады.", ru: "Эта сумма здесь не рассчитывалась. Вернуться к формуле может только руководитель.", en: "That sum was not calculated here. Only the head can return to the formula."}
      announce:
        title: {kk: "Азайту туралы өтініш берушіге хабарлау", ru: "Объявить заявителю об уменьшении", en: "Announce the reduction to the applicant"}
        hint: {kk: "Төлемдер әзірге өзгермейді. Тыңдаудан кейін осы нысанды қайта жіберіңіз.", ru: "Выплаты пока не изменятся. После заслушивания отправьте эту форму ещё раз.", en: "The payments do not change yet. Send this form again after the hearing."}
      total_confirmed: {title: {kk: "Жаңа соманы растаймын", ru: "Подтверждаю новую сумму", en: "I confirm the new total"}}

problems:
  nothing-to-recalculate:
    title: {kk: "Бұл істе қайта есептейтін ештеңе жоқ", ru: "В этом деле нечего пересчитывать", en: "This case has no benefit that can be recalculated"}
    fix:
      kk: "Тек жауаптар немесе кейін түзетілген АЕК бойынша есептелген, күшіндегі көмек қайта есептеледі. Шешім әлі хабарланбаса, оны түзетіңіз."
      ru: "Пересчитать можно только действующую помощь, рассчитанную по ответам или по МРП, который затем исправили. Если о решении ещё не сообщили, исправьте его."
      en: "The benefit must be in force, and calculated from answers or from an MCI that was corrected since. If the applicant has not been told yet, correct the decision."
  month-outside-benefit:
    title: {kk: "Бұл айда көмек төленбейді", ru: "В этом месяце помощь не выплачивается", en: "The benefit has no payment in this month"}
    fix: {kk: "Төлем айларының бірін таңдаңыз.", ru: "Выберите один из месяцев выплаты.", en: "Choose one of its months."}
  household-differs-from-rows:
    title: {kk: "Отбасының әр мүшесіне ЖСН мен аты-жөні керек", ru: "Для каждого члена семьи нужны ИИН и ФИО", en: "Each member of the household needs an IIN and a name"}
    detail: {kk: "Өтініш берушіні қоса жауаптардағы адам саны: {rows}. Аталған басқа мүшелер: {members}.", ru: "Человек в ответах вместе с заявителем: {rows}. Названо других членов семьи: {members}.", en: "People in the answers, with the applicant: {rows}. Other members listed: {members}."}
    fix: {kk: "Өтініш берушіден басқа барлық мүшені жолдардың ретімен атаңыз.", ru: "Назовите всех, кроме заявителя, в порядке строк.", en: "List everyone except the applicant, in the order of the rows."}
  official-lists-own-iin:
    title: {kk: "Бұл – сіздің өз ЖСН-іңіз", ru: "Это ваш собственный ИИН", en: "This is your own IIN"}
    fix: {kk: "ЖСН-ді түзетіңіз. Осы отбасының мүшесі болсаңыз, қайта есептеуді әріптесіңізге қалдырыңыз.", ru: "Исправьте ИИН. Если вы член этой семьи, оставьте перерасчёт коллеге.", en: "Correct it. If you belong to this family, leave the recalculation to a colleague."}
  member-already-paid-for:
    title: {kk: "Бұл адам үшін көмек басқа отбасында тағайындалған", ru: "На этого человека помощь уже назначена в другой семье", en: "This person is already paid for in another family"}
    detail: {kk: "Өтініш нөмірі: {number}.", ru: "Номер заявления: {number}.", en: "Its application is {number}."}
    fix:
      kk: "Бұл адамды осы айдың есебінен алып тастаңыз, кейінгі айды таңдаңыз немесе алдымен сол көмекті бұл адамсыз қайта есептеп, шешімін күтіңіз."
      ru: "Уберите этого человека из расчёта за этот месяц, выберите более поздний месяц или сначала пересчитайте ту помощь без этого человека и дождитесь решения."
      en: "Leave this person out of this month, choose a later month, or first recalculate that benefit without this person, and wait until that is decided."
  recalculation-changes-nothing:
    title: {kk: "Жауаптар да, төлемдер де өзгермейді", ru: "Ни ответы, ни выплаты не меняются", en: "Neither the answers nor the payments change"}
    fix: {kk: "Өзгерген жауаптарды енгізіңіз.", ru: "Внесите изменившиеся ответы.", en: "Enter the answers that have changed."}
  stated-sum-would-be-replaced:
    title: {kk: "Бұл айлардың сомасы шешімде көрсетілген", ru: "Сумма за эти месяцы указана в решении", en: "The decision states the sum of these months"}
    fix:
      kk: "Қайта есептеу оны формула бойынша сомамен ауыстырады. Бұл дұрыс болса, басшы белгі қойып, қайта жібереді."
      ru: "Перерасчёт заменит её суммой по формуле. Если это верно, руководитель ставит отметку и отправляет форму ещё раз."
      en: "A recalculation replaces it with the formula's. If that is right, the head ticks the box and sends the form again."
  raise-not-confirmed:
    title: {kk: "Төлемнің артуы әлі расталмаған", ru: "Увеличение выплаты ещё не подтверждено", en: "The raised payment is not confirmed yet"}
    detail: {kk: "Қайта есептеу {number} ісінде. Үстеме күтіп тұр.", ru: "Перерасчёт сделан в деле {number}. Прибавка ждёт.", en: "The recalculation is in case {number}. The raise waits."}
    fix: {kk: "Оны екінші қызметкер «Төлемдер» бетінде растауы керек.", ru: "Его должен подтвердить второй сотрудник на странице «Выплаты».", en: "A second official must confirm it on the Payments page."}
  raise-still-grants:
    title: {kk: "Қайта есептеу әлі күшінде", ru: "Перерасчёт ещё действует", en: "The recalculation still stands"}
    fix:
      kk: "Келіспесеңіз, растамаңыз, сонда үстеме төленбейді. Көмекті тағы қайта есептеуді сұраңыз да, дұрыс соманы растаңыз."
      ru: "Если вы не согласны, не подтверждайте, и прибавку не выплатят. Попросите пересчитать помощь ещё раз и подтвердите верную сумму."
      en: "If you disagree, do not confirm it, and the raise is not paid. Ask for another recalculation, and then confirm the right sum."
  new-total-not-confirmed:
    title: {kk: "Жаңа соманы растаңыз", ru: "Подтвердите новую сумму", en: "Confirm the new total"}
    detail: &totals {kk: "Барлық айлар үшін қазір: {before:money} теңге. Қайта есептеуден кейін: {total:money} теңге.", ru: "За все месяцы сейчас: {before:money} тенге. После перерасчёта: {total:money} тенге.", en: "For all months now: {before:money} tenge. After the recalculation: {total:money} tenge."}
    fix: {kk: "Сома дұрыс болса, белгі қойып, қайта жіберіңіз.", ru: "Если сумма верна, поставьте отметку и отправьте ещё раз.", en: "If it is right, tick the box and send the form again."}
  reduction-not-announced:
    title: {kk: "Төлем азаяды, сондықтан алдымен өтініш берушіні тыңдау керек", ru: "Выплата уменьшается, поэтому сначала нужно заслушать заявителя", en: "A payment falls, so the applicant must be heard first"}
    detail: *totals
    fix: {kk: "Азайту туралы хабарлау үшін белгі қойып, қайта жіберіңіз.", ru: "Чтобы объявить об уменьшении, поставьте отметку и отправьте ещё раз.", en: "To announce the reduction, tick the box and send the form again."}
  reduction-not-heard-yet:
    title: {kk: "Өтініш беруші әлі қарсылық білдіре алады", ru: "Заявитель ещё может возразить", en: "The applicant can still object"}
    detail: {kk: "Азайтуға болатын уақыт: {reduce_from}.", ru: "Уменьшение возможно с этого времени: {reduce_from}.", en: "The reduction is possible from {reduce_from}."}
    fix: {kk: "Мерзімді не өтініш берушінің тыңдаудан бас тартуын күтіңіз.", ru: "Дождитесь срока или отказа заявителя от заслушивания.", en: "Wait until then, or until the applicant waives the hearing."}
