commands:
  intend-refusal:
    evidence: [current-calculation]
    title: {kk: "Бас тарту туралы алдын ала хабарлау", ru: "Предупредить об отказе", en: "Announce a refusal"}
    effect:
      kk: Заң бойынша бас тарту алдында өтініш берушіні тыңдау керек. Ол алдын ала шешімді алып, қарсылық білдіре алады. Содан кейін ғана бас тартуға болады. Шешім қабылдау мерзімі өзгермейді.
      ru: По закону перед отказом заявителя нужно заслушать. Он получит предварительное решение и сможет возразить. Только после этого можно отказать. Срок принятия решения не меняется.
      en: The law requires a hearing before a refusal. The applicant receives the preliminary decision and may object. Only then can you refuse. The deadline for the decision does not move.
    done: {kk: "Алдын ала шешім жасалды", ru: "Предварительное решение составлено", en: "The refusal is announced"}
    rare: [told_at]
    fields: &announcement
      told_at:
        title: {kk: "Хат кейінірек табыс етілсе", ru: "Если письмо вручат позже", en: "If the letter is delivered later"}
        hint:
          kk: Өтініш берушінің мерзімі осы күннен есептеледі. Оны кейін де жазуға болады
          ru: Срок заявителя пойдёт с этого дня. Его можно записать и потом
          en: The applicant's time runs from this day. You can also record it afterwards
  intend-refusal-departing:
    evidence: [current-calculation]
    title: {kk: "Есептен ауытқып бас тарту туралы алдын ала хабарлау", ru: "Предупредить об отказе вопреки расчёту", en: "Announce a refusal that departs from the calculation"}
    effect:
      kk: Өтініш беруші алдын ала шешімді есеппен және сіздің себептеріңізбен бірге алады, қарсылық білдіре алады. Содан кейін ғана бас тартуға болады.
      ru: Заявитель получит предварительное решение с расчётом и вашими причинами и сможет возразить. Только после этого можно отказать.
      en: The applicant receives the preliminary decision with the calculation and your reasons, and may object. Only then can you refuse.
    done: {kk: "Алдын ала шешім жасалды", ru: "Предварительное решение составлено", en: "The refusal is announced"}
    fields: *announcement
  intend-refusal-again:
    section: hearing
    evidence: [current-calculation]
    title: {kk: "Жаңа алдын ала шешім жіберу", ru: "Направить новое предварительное решение", en: "Announce the refusal anew"}
    effect:
      kk: Басқа негіз бойынша бас тарту үшін қажет. Мерзімдер қайта басталады, ал тыңдаудан бұрынғы бас тарту есептелмейді.
      ru: Это нужно, чтобы отказать по другому основанию. Сроки начнутся заново, а прежний отказ от заслушивания не будет действовать.
      en: This is needed to refuse on another ground. The periods start again, and an earlier waiver no longer counts.
    done: {kk: "Жаңа алдын ала шешім жасалды", ru: "Составлено новое предварительное решение", en: "The refusal is announced anew"}
    rare: [told_at]
    fields: *announcement
  record-delivery:
    section: hearing
    title: {kk: "Табыс етілген күнді жазу", ru: "Записать день вручения", en: "Record the day of delivery"}
    effect:
      kk: Қарсылық білдіру мерзімі өтініш беруші алдын ала шешімді алған күннен есептеледі. Мерзім тек ұзаруы мүмкін.
      ru: Срок для возражений пойдёт со дня, когда заявитель получил предварительное решение. Он может только удлиниться.
      en: The time to object is counted from the day on which the preliminary decision reached the applicant. It can only become longer.
    done: {kk: "Табыс етілген күн жазылды", ru: "День вручения записан", en: "The day of delivery is recorded"}
    fields:
      told_at: {title: {kk: "Өтініш беруші қашан алды", ru: "Когда заявитель его получил", en: "When the applicant received it"}}
  object:
    section: hearing
    evidence: [calculation]
    title: {kk: "Қарсылық білдіру", ru: "Возразить", en: "Object"}
    effect:
      kk: Неге келіспейтініңізді өз сөзіңізбен жазыңыз. Шешім қабылдайтын қызметкер оны оқып, жауап беруге міндетті. Бұл тегін.
      ru: Напишите своими словами, почему вы не согласны. Сотрудник, который принимает решение, обязан прочитать это и ответить. Это бесплатно.
      en: Say in your own words why you disagree. The official who decides must read it and answer. It costs nothing.
    done: {kk: "Қарсылығыңыз тіркелді", ru: "Ваше возражение получено", en: "Your objection is received"}
    fields:
      text:
        title: {kk: "Неге келіспейсіз?", ru: "Почему вы не согласны?", en: "Why do you disagree?"}
        hint:
          kk: Қағазға жазып, суретін төменде тіркесеңіз де болады
          ru: Можно написать на бумаге и приложить ниже фотографию
          en: You may also write on paper and attach a photo below
      scans: {title: {kk: "Сөзіңізді растайтын құжаттар", ru: "Документы, которые это подтверждают", en: "Documents that support it"}}
  waive-hearing:
    section: hearing
    evidence: [calculation]
    title: {kk: "Қарсылығым жоқ", ru: "Возражений нет", en: "I have no objections"}
    effect:
      kk: Мекеме жаңа қарсылық күтпейді және бүгін-ақ сіздің пайдаңызға емес шешім қабылдай алады. Мұны қайтарып алуға болмайды. Күмәніңіз болса, батырманы баспаңыз. Түпкілікті шешімге шағым беру құқығыңыз сақталады.
      ru: Учреждение не станет ждать новых возражений и сможет принять решение не в вашу пользу уже сегодня. Отменить это нельзя. Если сомневаетесь, не нажимайте кнопку. Право обжаловать окончательное решение у вас остаётся.
      en: The office will not wait for new objections, and may decide against you today. This cannot be undone. If in doubt, do not press the button. You keep the right to complain of the final decision.
    done: {kk: "Шешімді мерзімді күтпей қабылдауға болатыны жазылды", ru: "Записано, что решение можно принять, не дожидаясь срока", en: "It is recorded that the decision need not wait"}
  record-objection:
    section: hearing
    title: {kk: "Қарсылықты тіркеу", ru: "Зарегистрировать возражение", en: "Record an objection"}
    effect:
      kk: Жазбаша қарсылықтың немесе ауызша тыңдау хаттамасының сканын тіркеңіз. Оған жауап бермей өтініш берушіге қарсы шешім қабылдауға болмайды.
      ru: Приложите скан письменного возражения или протокола устного заслушивания. Решить не в пользу заявителя без ответа на него будет нельзя.
      en: Attach a scan of the written objection, or of the protocol of a spoken hearing. A decision against the applicant will have to answer it.
    done: {kk: "Қарсылық тіркелді", ru: "Возражение зарегистрировано", en: "The objection is recorded"}
    fields:
      text: {title: {kk: "Қарсылықтың мәні, қысқаша", ru: "Суть возражения, кратко", en: "The objection in short"}}
      scans: {title: {kk: "Қарсылық немесе тыңдау хаттамасы", ru: "Возражение или протокол заслушивания", en: "The objection or the protocol of the hearing"}}
  record-waiver:
    section: hearing
    title: {kk: "Тыңдаудан бас тартуды тіркеу", ru: "Зарегистрировать отказ от заслушивания", en: "Record a waiver of the hearing"}
    effect:
      kk: Өтініш беруші күтпей шешуді жазбаша сұрады. Осыдан кейін шешімді бірден қабылдауға болады.
      ru: Заявитель письменно попросил решить, не дожидаясь срока. После этого решение можно принять сразу.
      en: The applicant has asked in writing for a decision without waiting. The decision is then possible at once.
    done: {kk: "Тыңдаудан бас тарту тіркелді", ru: "Отказ от заслушивания зарегистрирован", en: "The waiver is recorded"}
    fields:
      scans: {title: {kk: "Тыңдаудан бас тарту туралы өтініш", ru: "Заявление об отказе от заслушивания", en: "The applicant's request"}}

fields:
  answers:
    title: {kk: "Қарсылықтарға жауаптар", ru: "Ответы на возражения", en: "Answers to the objections"}
    hint:
      kk: Қарсылық шешімді неге өзгертпейтінін түсіндіріңіз. Өтініш беруші жауапты шешіммен бірге алады
      ru: Объясните, почему возражение не меняет решения. Заявитель получит ответ вместе с решением
      en: Explain why the objection does not change the decision. The applicant gets the answer with the decision

problems:
  not-heard-yet:
    title: {kk: Өтініш беруші әлі тыңдалған жоқ, ru: Заявитель ещё не заслушан, en: The applicant has not been heard yet}
    detail:
      kk: "Бас тартуға болатын ең ерте уақыт: {refuse_from}."
      ru: "Отказать можно не раньше, чем {refuse_from}."
      en: "The refusal is possible from {refuse_from}."
    fix:
      kk: Осы уақытты немесе өтініш берушінің тыңдаудан бас тартуын күтіңіз. Оң шешімді қазір де қабылдауға болады.
      ru: Дождитесь этого времени или отказа заявителя от заслушивания. Положительное решение можно принять и сейчас.
      en: Wait until then, or until the applicant waives the hearing. A favourable decision is possible at once.
  refusal-not-announced:
    title: {kk: Өтініш беруші әлі тыңдалған жоқ, ru: Заявитель ещё не заслушан, en: The applicant has not been heard yet}
    detail:
      kk: Оған бас тарту туралы алдын ала шешім жіберілмеген.
      ru: Ему не направлено предварительное решение об отказе.
      en: The applicant has not been told of the intended refusal.
    fix:
      kk: Алдымен алдын ала шешімді жіберіңіз. Қарсылық білдіру мерзімі өткен соң бас тартуға болады.
      ru: Сначала направьте предварительное решение. Отказать можно будет, когда пройдёт срок для возражений.
      en: Announce the refusal first. It becomes possible when the time to object has passed.
  ground-not-announced:
    title: {kk: Өтініш беруші бұл негіз бойынша тыңдалған жоқ, ru: По этому основанию заявитель не заслушан, en: The applicant has not been heard on this ground}
    fix:
      kk: Алдын ала шешімдегі негізді таңдаңыз немесе жаңа алдын ала шешім жіберіңіз. Онда мерзімдер қайта басталады.
      ru: Выберите основание из предварительного решения или направьте новое. Тогда сроки начнутся заново.
      en: Choose the announced ground, or announce the refusal again. The periods then start again.
  objection-not-answered:
    title: {kk: Қарсылыққа жауап берілмеген, ru: Нет ответа на возражение, en: An objection has no answer}
    detail: {kk: "Қарсылық түскен уақыт: {received}.", ru: "Возражение поступило: {received}.", en: "It was received at {received}."}
    fix:
      kk: Істі қайта ашып, әр қарсылықты оқыңыз да, оның неге қабылданбағанын жазыңыз.
      ru: Откройте дело заново, прочитайте каждое возражение и напишите, почему оно не принято.
      en: Open the case again, read each objection and write why it does not change the decision.
  unknown-objection:
    title: {kk: Бұл істе мұндай қарсылық жоқ, ru: Такого возражения в деле нет, en: The case has no such objection}
    fix:
      kk: Істі қайта ашып, онда көрсетілген қарсылықтарға жауап беріңіз.
      ru: Откройте дело заново и ответьте на возражения, которые в нём показаны.
      en: Open the case again and answer the objections that it shows.
  hearing-not-required:
    title: {kk: Бұл істе тыңдау өткізілмейді, ru: В этом деле заслушивание не проводится, en: This case has no hearing}
    detail:
      kk: Заң бұл іс үшін тыңдауды көздемейді.
      ru: Закон не требует заслушивания для этого дела.
      en: The law requires none in this case.
    fix: {kk: Шешімді бірден қабылдаңыз., ru: Примите решение сразу., en: Decide at once.}
  no-refusal-announced:
    title: {kk: Бас тарту туралы алдын ала шешім жоқ, ru: Предварительного решения об отказе нет, en: No refusal has been announced}
    fix:
      kk: Әзірге ештеңе істеудің қажеті жоқ. Алдын ала шешім жаңа ғана жіберілсе, бір минуттан кейін қайталаңыз.
      ru: Пока ничего делать не нужно. Если предварительное решение только что направлено, повторите через минуту.
      en: Nothing needs to be done yet. If the refusal was announced a moment ago, try again in a minute.
  hearing-over:
    title: {kk: Тыңдау аяқталды, ru: Заслушивание закончено, en: The hearing is over}
    detail:
      kk: Шешім қабылданып қойды немесе алдын ала шешім күшін жойды.
      ru: Решение уже принято, или предварительное решение больше не действует.
      en: The decision has been made, or the announcement no longer holds.
    fix:
      kk: Іс бетін ашыңыз. Шешіммен келіспесеңіз, оған шағым беруге болады.
      ru: Откройте страницу дела. Если вы не согласны с решением, его можно обжаловать.
      en: Open the case's page. If you disagree with the decision, you can complain of it.
  announcement-replaced:
    title: {kk: Жаңа алдын ала шешім бар, ru: Есть новое предварительное решение, en: There is a new preliminary decision}
    fix:
      kk: Іс бетін ашып, алдымен жаңа шешімді оқыңыз.
      ru: Откройте страницу дела и сначала прочитайте новое решение.
      en: Open the case's page and read the new one first.
  delivery-too-early:
    title: {kk: Табыс ету күні тым ерте, ru: День вручения слишком ранний, en: The day of delivery is too early}
    detail:
      kk: "Ең ерте уақыт: {earliest}. Өтініш берушінің мерзімдерін қысқартуға болмайды."
      ru: "Самое раннее время: {earliest}. Сроки заявителя сокращать нельзя."
      en: "The earliest time is {earliest}. The applicant's periods cannot be shortened."
    fix: {kk: Сол күнді немесе одан кейінгі күнді көрсетіңіз., ru: Укажите этот день или более поздний., en: Give that day or a later one.}
  delivery-too-late:
    title: {kk: Табыс ету күні тым кеш, ru: День вручения слишком поздний, en: The day of delivery is too late}
    detail:
      kk: "Ол алдын ала шешімнен кейін {days} күннен аспауы керек."
      ru: "Он должен быть не позже чем через {days} дней после предварительного решения."
      en: "It must be at most {days} days after the announcement."
    fix:
      kk: Күнді тексеріңіз. Ол дұрыс болса, алдын ала шешімді қайта жіберіңіз.
      ru: Проверьте дату. Если она верна, направьте предварительное решение заново.
      en: Check the date. If it is right, announce the refusal again.
  objection-empty:
    title: {kk: Қарсылық бос, ru: Возражение пустое, en: The objection is empty}
    fix:
      kk: Неге келіспейтініңізді жазыңыз немесе жазғаныңыздың суретін тіркеңіз.
      ru: Напишите, почему вы не согласны, или приложите фотографию написанного.
      en: Write why you disagree, or attach a photo of what you have written.
  hearing-scan-needed:
    title: {kk: Скан тіркелмеген, ru: Не приложен скан, en: No scan is attached}
    fix:
      kk: Өтініш беруші қол қойған қағаздың немесе тыңдау хаттамасының сканын тіркеңіз.
      ru: Приложите скан бумаги, которую подписал заявитель, или протокола заслушивания.
      en: Attach a scan of the paper that the applicant signed, or of the protocol of the hearing.
  hearing-scan-not-uploaded:
    title: {kk: Файл табылмады, ru: Файл не найден, en: The file was not found}
    fix: {kk: Файлды осы іске қайта жүктеңіз., ru: Загрузите файл в это дело ещё раз., en: Upload the file to this case again.}
  too-many-objections:
    title: {kk: Қарсылықтар тым көп, ru: Возражений слишком много, en: There are too many objections}
    fix:
      kk: Жіберілген қарсылықтардың бәріне жауап беріледі. Қосарыңыз болса, іс бетінде хабарлама жазыңыз.
      ru: На все отправленные возражения ответят. Если хотите что-то добавить, напишите сообщение на странице дела.
      en: Every objection that was sent will be answered. To add something, write a message on the case's page.
  correction-being-heard:
    title: {kk: Шешім қайта қаралып жатыр, ru: Решение пересматривается, en: The decision is being reconsidered}
    detail:
      kk: Шешімді бас тартуға түзету ниеті хабарланған, тыңдау әлі аяқталған жоқ.
      ru: Объявлено, что решение намерены исправить на отказ, и заслушивание ещё не закончено.
      en: A correction of the decision to a refusal was announced, and the hearing has not ended.
    fix:
      kk: Шешім қабылдаған лауазымды адам оны түзеткенше күтіңіз. Ол бас тартады немесе қызмет көрсетуді растайды.
      ru: Дождитесь, пока должностное лицо исправит решение. Оно откажет или подтвердит оказание услуги.
      en: Wait until the official who decided has corrected the decision, to a refusal or to a grant again.
