# Texts of the commands of the hearing before a refusal.
commands:
  intend-refusal:
    title: {kk: "Бас тарту туралы алдын ала хабарлау", ru: "Предупредить об отказе", en: "Announce a refusal"}
    effect:
      kk: Заң бойынша бас тарту алдында өтініш берушіні тыңдау керек. Ол алдын ала шешімді алып, қарсылық білдіре алады. Содан кейін ғана бас тартуға болады. Шешім қабылдау мерзімі өзгермейді.
      ru: По закону перед отказом заявителя нужно заслушать. Он получит предварительное решение и сможет возразить. Только после этого можно отказать. Срок принятия решения не меняется.
      en: The law requires a hearing before a refusal. The applicant receives the preliminary decision and may object. Only then can you refuse. The deadline for the decision does not move.
    rare: [told_at]
    fields: &announcement
      told_at:
        title: {kk: "Хат кейінірек табыс етілсе", ru: "Если письмо вручат позже", en: "If the letter is delivered later"}
        hint:
          kk: Өтініш берушінің мерзімі осы күннен есептеледі. Оны кейін де жазуға болады
          ru: Срок заявителя пойдёт с этого дня. Его можно записать и потом
          en: The applicant's time runs from this day. You can also record it afterwards
  intend-refusal-again:
    title: {kk: "Жаңа алдын ала шешім жіберу", ru: "Направить новое предварительное решение", en: "Announce the refusal anew"}
    effect:
      kk: Басқа негіз бойынша бас тарту үшін қажет. Мерзімдер қайта басталады, ал тыңдаудан бұрынғы бас тарту есептелмейді.
      ru: Это нужно, чтобы отказать по другому основанию. Сроки начнутся заново, а прежний отказ от заслушивания не будет действовать.
      en: This is needed to refuse on another ground. The periods start again, and an earlier waiver no longer counts.
    rare: [told_at]
    fields: *announcement
  record-delivery:
    title: {kk: "Табыс етілген күнді жазу", ru: "Записать день вручения", en: "Record the day of delivery"}
    effect:
      kk: Қарсылық білдіру мерзімі өтініш беруші алдын ала шешімді алған күннен есептеледі. Мерзім тек ұзаруы мүмкін.
      ru: Срок для возражений пойдёт со дня, когда заявитель получил предварительное решение. Он может только удлиниться.
      en: The time to object is counted from the day on which the preliminary decision reached the applicant. It can only become longer.
    fields:
      told_at: {title: {kk: "Өтініш беруші қашан алды", ru: "Когда заявитель его получил", en: "When the applicant received it"}}
  object:
    title: {kk: "Қарсылық білдіру", ru: "Возразить", en: "Object"}
    effect:
      kk: Неге келіспейтініңізді өз сөзіңізбен жазыңыз. Шешім қабылдайтын қызметкер оны оқып, жауап беруге міндетті. Бұл тегін.
      ru: Напишите своими словами, почему Вы не согласны. Сотрудник, который принимает решение, обязан прочитать это и ответить. Это бесплатно.
      en: Say in your own words why you disagree. The official who decides must read it and answer. It costs nothing.
    fields:
      text:
        title: {kk: "Неге келіспейсіз?", ru: "Почему Вы не согласны?", en: "Why do you disagree?"}
        hint:
          kk: Қағазға жазып, суретін төменде тіркесеңіз де болады
          ru: Можно написать на бумаге и приложить ниже фотографию
          en: You may also write on paper and attach a photo below
      scans: {title: {kk: "Сөзіңізді растайтын құжаттар", ru: "Документы, которые это подтверждают", en: "Documents that support it"}}
  waive-hearing:
    title: {kk: "Қарсылығым жоқ", ru: "Возражений нет", en: "I have no objections"}
    effect:
      kk: Мекеме қарсылығыңызды күтпейді және Сізге бүгін-ақ бас тарта алады. Мұны қайтарып алуға болмайды. Күмәніңіз болса, түймені баспаңыз. Түпкілікті шешімге шағым беру құқығыңыз сақталады.
      ru: Учреждение не станет ждать Ваших возражений и сможет отказать Вам уже сегодня. Отменить это нельзя. Если сомневаетесь, не нажимайте кнопку. Право обжаловать окончательное решение у Вас остаётся.
      en: The office will not wait for your objections, and may refuse today. This cannot be undone. If in doubt, do not press the button. You keep the right to complain of the final decision.
  record-objection:
    title: {kk: "Қарсылықты тіркеу", ru: "Зарегистрировать возражение", en: "Record an objection"}
    effect:
      kk: Жазбаша қарсылықтың немесе ауызша тыңдау хаттамасының сканын тіркеңіз. Оған жауап бермей бас тартуға болмайды.
      ru: Приложите скан письменного возражения или протокола устного заслушивания. Отказать без ответа на него будет нельзя.
      en: Attach a scan of the written objection, or of the protocol of a spoken hearing. A refusal will have to answer it.
    fields:
      text: {title: {kk: "Қарсылықтың мәні, қысқаша", ru: "Суть возражения, кратко", en: "The objection in short"}}
      scans: {title: {kk: "Қарсылық немесе тыңдау хаттамасы", ru: "Возражение или протокол заслушивания", en: "The objection or the protocol of the hearing"}}
  record-waiver:
    title: {kk: "Тыңдаудан бас тартуды тіркеу", ru: "Зарегистрировать отказ от заслушивания", en: "Record a waiver of the hearing"}
    effect:
      kk: Өтініш беруші күтпей шешуді жазбаша сұрады. Осыдан кейін бірден бас тартуға болады.
      ru: Заявитель письменно попросил решить, не дожидаясь срока. После этого отказать можно сразу.
      en: The applicant has asked in writing for a decision without waiting. The refusal is then possible at once.
    fields:
      scans: {title: {kk: "Тыңдаудан бас тарту туралы өтініш", ru: "Заявление об отказе от заслушивания", en: "The applicant's request"}}
fields:
  answers:
    title: {kk: "Қарсылықтарға жауаптар", ru: "Ответы на возражения", en: "Answers to the objections"}
    hint:
      kk: Қарсылық шешімді неге өзгертпейтінін түсіндіріңіз. Жауап бас тарту құжатында басылады
      ru: Объясните, почему возражение не меняет решения. Ответ будет напечатан в отказе
      en: Explain why the objection does not change the decision. The refusal prints the answer
