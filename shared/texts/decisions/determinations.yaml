commands:
  grant-service:
    evidence: [merits, current-calculation, agency-answers]
    rare: [in_kind]
    title: {kk: "Қызмет көрсету туралы шешім қабылдау", ru: "Принять положительное решение", en: "Grant the service"}
    effect:
      kk: Шешім құжаты жасалады, оған сіздің қолыңыз қойылады. Іс келесі әрекетке өтеді.
      ru: Будет составлено решение с вашей подписью. Дело перейдёт к следующему действию.
      en: The decision is issued with your signature. The case continues with its next action.
    done: {kk: "Оң шешім қабылданды", ru: "Положительное решение принято", en: "The service is granted"}
    fields: &difference
      voted_total:
        title: {kk: "Комиссия басқа сомаға дауыс берді, теңге", ru: "Комиссия голосовала за другую сумму, тенге", en: "The commission voted for another sum, tenge"}
        format: money
      difference_confirmed:
        title: {kk: "Сома комиссия дауыс берген сомадан өзгеше екенін растаймын", ru: "Подтверждаю сумму, хотя комиссия голосовала за другую", en: "I confirm the sum, although the commission voted for another"}
        hint: {kk: "Сома шешім қабылданған күнгі АЕК бойынша, басқа шешіммен тағайындалған айларсыз есептеледі", ru: "Сумма считается по МРП на день решения, без месяцев, назначенных другим решением", en: "The sum uses the MCI of the day of the decision, and leaves out the months of another grant"}
      replies: {title: {kk: "Қарсылықтарға жауаптар (сома есептен аз болса)", ru: "Ответы на возражения (если сумма меньше расчётной)", en: "Answers to the objections (if the sum is below the calculation)"}}
  grant-instead:
    evidence: [merits, current-calculation]
    rare: [in_kind]
    title: {kk: "Шешімді түзету: қызмет көрсету", ru: "Исправить решение: оказать услугу", en: "Correct the decision: grant"}
    effect: &instead
      kk: Бұрынғы шешім мен оның құжаты күшін жояды. Өтініш берушіге жаңасы хабарланады.
      ru: Прежнее решение и его документ утратят силу. Заявителю сообщат новое.
      en: The earlier decision and its document are no longer valid. The applicant will be notified of the new decision.
    done: {kk: "Шешім түзетілді, қызмет көрсетіледі", ru: "Решение исправлено на положительное", en: "The decision is corrected to a grant"}
    fields: *difference
  refuse-instead:
    evidence: [current-calculation]
    title: {kk: "Шешімді түзету: бас тарту", ru: "Исправить решение: отказать", en: "Correct the decision: refuse"}
    effect: *instead
    done: {kk: "Шешім бас тартуға өзгертілді", ru: "Решение исправлено на отказ", en: "The decision is corrected to a refusal"}
  refuse-service:
    evidence: [merits, current-calculation, agency-answers]
    title: {kk: "Қызмет көрсетуден бас тарту", ru: "Отказать в оказании услуги", en: "Refuse the service"}
    effect:
      kk: Негізі мен сіздің түсіндірмеңіз жазылған дәлелді жауап жасалады. Енді өтініш берушіге хабарлау қалады.
      ru: Будет составлен мотивированный ответ с основанием и вашим объяснением. Останется сообщить о нём заявителю.
      en: The refusal is issued with its ground and your explanation. The applicant must then be notified.
    done: {kk: "Бас тарту туралы шешім қабылданды", ru: "Решение об отказе принято", en: "The service is refused"}
  grant-departing:
    evidence: [merits, current-calculation]
    rare: [in_kind]
    title: {kk: "Есептен ауытқып тағайындау", ru: "Назначить, отступив от расчёта", en: "Grant, departing from the calculation"}
    effect:
      kk: Шешімде есеп те, одан ауытқу себептері де жазылады. Ауытқу төлемдерді тексеру тізіміне кіреді. Екінші қызметкердің растауы қосылған болса, төлем соны күтеді.
      ru: В решении будут и расчёт, и причины отступления от него. Оно попадёт в проверку выплат. Если включено подтверждение вторым сотрудником, выплата будет ждать его.
      en: The decision states both the calculation and your reasons, and appears in the review of payments. Where a second official must confirm, the payment waits for that.
    done: {kk: "Есептен ауытқып, оң шешім қабылданды", ru: "Положительное решение принято с отступлением от расчёта", en: "The service is granted, departing from the calculation"}
    fields: *difference
  refuse-departing:
    evidence: [current-calculation]
    title: {kk: "Есептен ауытқып бас тарту", ru: "Отказать, отступив от расчёта", en: "Refuse, departing from the calculation"}
    effect:
      kk: Сіз есеп растамаған негіз бойынша бас тартасыз. Өтініш беруші есепті де, сіздің себептеріңізді де оқиды.
      ru: Вы откажете по основанию, которое расчёт не подтверждает. Заявитель прочитает и расчёт, и ваши причины.
      en: You refuse on a ground that the calculation rules out. The applicant reads both the calculation and your reasons.
    done: {kk: "Есептен ауытқып, бас тартылды", ru: "Отказано с отступлением от расчёта", en: "The service is refused, departing from the calculation"}
  send-back:
    title: {kk: "Комиссияға қайтару", ru: "Вернуть в комиссию", en: "Send back to the commission"}
    effect:
      kk: Өтініш жаңа отырыста қайта қаралады. Хаттама мен басқа өтініштер бойынша қорытындылар күшінде қалады. Шешім қабылдау мерзімі өзгермейді.
      ru: Заявление рассмотрят заново на другом заседании. Протокол и заключения по остальным заявлениям останутся в силе. Срок принятия решения не изменится.
      en: The application is heard again at another sitting. The protocol and the conclusions on other applications stand. The deadline for the decision does not move.
    done: {kk: "Іс комиссияға қайтарылды", ru: "Дело возвращено в комиссию", en: "The case is sent back to the commission"}
    fields:
      reason:
        title: {kk: "Комиссия нені қайта қарауы керек", ru: "Что комиссии нужно пересмотреть", en: "What the commission should reconsider"}
        hint: {kk: "Мұны хатшы мен комиссия мүшелері оқиды", ru: "Это прочтут секретарь и члены комиссии", en: "The secretary and the members read this"}

fields:
  calculated: {title: {kk: "Есеп", ru: "Расчёт", en: "Calculation"}}
  departure:
    title: {kk: "Есептен ауытқу себептері", ru: "Причины отступления от расчёта", en: "Reasons for departing from the calculation"}
    hint: {kk: "Оларды өтініш беруші мен аудитор оқиды", ru: "Их прочитают заявитель и аудитор", en: "The applicant and the auditor read them"}
  departure_sum:
    title: {kk: "Әр төлемнің сомасы, теңге", ru: "Сумма каждой выплаты, тенге", en: "Sum of each payment, tenge"}
    hint: {kk: "Формула бойынша соманың орнына. Индекстелмейді", ru: "Вместо суммы по формуле. Она не индексируется", en: "It replaces the formula's sum, and is not indexed"}
    format: money

problems:
  ground-applies:
    title: {kk: Есеп бойынша бас тартуға негіз бар, ru: По расчёту есть основание для отказа, en: A ground of refusal applies}
    detail: {kk: "{number} ісі: {grounds}.", ru: "Дело {number}: {grounds}.", en: "Case {number}: {grounds}."}
    fix:
      kk: Жауаптарды тексеріңіз немесе бас тартыңыз. Қағида қате болса, шешім қабылдайтын басшы есептен ауытқи алады.
      ru: Проверьте ответы или откажите. Если ошибочно правило, руководитель, принимающий решение, может отступить от расчёта.
      en: Check the answers, or refuse. If the rule is wrong, a head who decides the case may depart from the calculation.
  ground-does-not-apply:
    title: {kk: Есеп бұл негізді растамайды, ru: Расчёт не подтверждает это основание, en: The calculation rules this ground out}
    detail: {kk: "Жауаптар бойынша орындалмайды: {ground}.", ru: "По ответам не выполняется: {ground}.", en: "By the answers, this is not so: {ground}."}
    fix: {kk: Жауаптарды тексеріңіз немесе басқа негізді таңдаңыз., ru: Проверьте ответы или выберите другое основание., en: "Check the answers, or choose another ground."}
  benefit-does-not-apply:
    title: {kk: Көмектің шарты орындалмайды, ru: Условие этой помощи не выполнено, en: The condition of this benefit is not met}
    detail: {kk: "Жауаптар бойынша берілмейді: {what}.", ru: "По ответам не положено: {what}.", en: "The answers rule out: {what}."}
    fix: {kk: Жауаптарды тексеріңіз немесе көмектің басқа түрін таңдаңыз., ru: Проверьте ответы или выберите другой вид помощи., en: "Check the answers, or choose another benefit."}
  nothing-to-depart-from:
    title: {kk: Бұл шешім есептен ауытқымайды, ru: Это решение не отступает от расчёта, en: This decision does not depart from a calculation}
    fix: {kk: Әдеттегі шешімді қабылдаңыз., ru: Примите обычное решение., en: Make an ordinary decision.}
  departure-needs-reasons:
    title: {kk: Басқа сомаға себеп керек, ru: Для другой суммы нужны причины, en: Another sum needs reasons}
    fix: {kk: Есептен неге ауытқитыныңызды жазыңыз., ru: "Напишите, почему вы отступаете от расчёта.", en: Write why you depart from the calculation.}
  lower-sum-not-announced:
    title: {kk: "Сома есептен аз, сондықтан алдымен өтініш берушіні тыңдау керек", ru: "Сумма меньше расчётной, поэтому сначала нужно заслушать заявителя", en: "The sum is below the calculation, so the applicant must be heard first"}
    fix:
      kk: Бұл ішінара бас тарту. Бас тарту ниеті туралы хабарлап, себептерінде осы соманы көрсетіңіз. Тыңдаудан кейін осы нысанды қайта жіберіңіз.
      ru: Это частичный отказ. Объявите о намерении отказать и назовите эту сумму в причинах. После заслушивания отправьте эту форму ещё раз.
      en: That refuses a part. Announce a refusal, and name this sum in its reasons. Send this form again after the hearing.
  sum-not-calculated:
    title: {kk: Бұл сома формуламен есептелмейді, ru: Эту сумму не рассчитывают по формуле, en: No formula calculates this sum}
    fix: {kk: Соманы бос қалдырыңыз., ru: Оставьте сумму пустой., en: Leave the sum empty.}
  departure-not-confirmed:
    title: {kk: Есептен ауытқу әлі расталмаған, ru: Отступление от расчёта ещё не подтверждено, en: The departure from the calculation is not confirmed yet}
    detail: {kk: "Ауытқу {number} ісінде. Төлем, қайта есептеу және шартқа қол қою күтіп тұр.", ru: "Отступление есть в деле {number}. Выплата, перерасчёт и подписание договора ждут.", en: "The departure is in case {number}. Payments, recalculations and the signing of a contract wait."}
    fix: {kk: Оны екінші қызметкер істің бетінде растауы керек., ru: Его должен подтвердить второй сотрудник на странице дела., en: A second official must confirm it on the case's page.}
  departure-still-grants:
    title: {kk: Ауытқуы бар шешім әлі күшінде, ru: Решение с отступлением ещё действует, en: The decision that departs still stands}
    fix:
      kk: Келіспесеңіз, растамаңыз, сонда ештеңе төленбейді. Басшыдан шешімді түзетуді не оның күшін жоюды сұраңыз.
      ru: Если вы не согласны, не подтверждайте, и выплаты не будет. Попросите руководителя исправить или отменить решение.
      en: If you disagree, do not confirm it, and nothing is paid. Ask the head to correct or revoke the decision.
  nothing-determined:
    title: {kk: Шешім әлі қабылданбаған, ru: Решение ещё не принято, en: Nothing was decided yet}
    fix: {kk: Алдымен шешім қабылдаңыз., ru: Сначала примите решение., en: Decide first.}
  determination-stands:
    title: {kk: Шешім хабарланып не орындалып жатыр, ru: Решение уже сообщено или исполняется, en: The decision was already announced or is being carried out}
    fix:
      kk: Оны енді түзетуге болмайды. Берілгенді қағидадағы негіз бойынша тоқтатуға болады; бас тартылған адам қайта өтініш береді.
      ru: Исправить его уже нельзя. Назначенное можно прекратить по основанию из правил; после отказа подают новое заявление.
      en: It can't be corrected any more. A benefit can be stopped on a ground in the rules. After a refusal, the applicant can apply again.
  which-right-is-renewed:
    title: {kk: Ненің мерзімі ұзартылатыны белгісіз, ru: "Неясно, что продлевается", en: It isn't clear which entitlement is renewed}
    detail: {kk: "Ұзартуға болатыны: {numbers}.", ru: "Можно продлить: {numbers}.", en: "What can be renewed: {numbers}."}
    fix:
      kk: Біреуін таңдаңыз не бұл бөлек құқық екенін көрсетіңіз.
      ru: Выберите одно из них или укажите, что это отдельное право.
      en: Choose one, or state that this is a separate entitlement.
  sum-changed:
    title: {kk: "Сома сіз көргеннен бері өзгерді", ru: "Сумма изменилась с тех пор, как вы её видели", en: "The sum has changed since you read it"}
    detail: {kk: "Қазір: {total:money} теңге.", ru: "Теперь это {total:money} тенге.", en: "It is {total:money} tenge now."}
    fix: {kk: "Іс бетінен шешімді қайта ашып, соманы тексеріңіз.", ru: "Откройте решение заново со страницы дела и проверьте сумму.", en: "Open the decision again from the case's page, and check the sum."}
  sum-differs-from-vote:
    title: {kk: "Сома комиссия дауыс берген сомадан өзгеше", ru: "Сумма отличается от той, за которую голосовала комиссия", en: "The sum differs from the one that the commission voted for"}
    detail:
      kk: "Комиссия {voted:money} теңгеге дауыс берді, ал шешімде {total:money} теңге."
      ru: "Комиссия голосовала за {voted:money} тенге, а в решении {total:money} тенге."
      en: "The commission voted for {voted:money} tenge, and the decision grants {total:money} tenge."
    fix:
      kk: Айырманы растаңыз немесе істі комиссияға қайтарыңыз.
      ru: Подтвердите разницу или верните дело в комиссию.
      en: Confirm the difference, or send the case back to the commission.
  no-conclusion-to-send-back:
    title: {kk: Бұл өтінішті комиссия қараған жоқ, ru: Это заявление комиссия не рассматривала, en: No commission has heard this application}
    fix:
      kk: Өтініш бойынша шешімді өзіңіз қабылдаңыз.
      ru: Примите решение по заявлению сами.
      en: Decide on the application yourself.
