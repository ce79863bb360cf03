commands:
  call-roll:
    title: {kk: "Қатысушыларды белгілеу", ru: "Отметить присутствующих", en: "Call the roll"}
    effect:
      kk: Кворум болмаса, отырыс өтпейді және күн тәртібі босатылады.
      ru: Без кворума заседание не состоится, повестка освободится.
      en: Without a quorum the sitting does not take place, and its agenda is cleared.
    done: {kk: "Қатысушылар белгіленді", ru: "Присутствующие отмечены", en: "The attendance is recorded"}
  discuss:
    title: {kk: "Талқылауды жазу", ru: "Записать обсуждение", en: "Record the discussion"}
    effect:
      kk: Жазғаныңыз отырыс хаттамасына енеді.
      ru: Запись войдёт в протокол заседания.
      en: What you write goes into the protocol of the sitting.
    done: {kk: "Талқылау жазылды", ru: "Обсуждение записано", en: "The discussion is recorded"}
  propose-help:
    title: {kk: "Көмекті ұсыну", ru: "Предложить помощь", en: "Propose the benefit"}
    effect:
      kk: Мүшелер осы ұсынысқа дауыс береді. Дауыс берілгеннен кейін оны өзгертуге болмайды.
      ru: За это предложение проголосуют члены комиссии. После первого голоса его не изменить.
      en: The members vote on this. It can't be changed once somebody has voted.
    done: {kk: "Ұсыныс жазылды", ru: "Предложение записано", en: "The proposal is recorded"}
  vote:
    evidence: [merits]
    title: {kk: "Дауыс беру", ru: "Проголосовать", en: "Vote"}
    effect:
      kk: Дауыс беру ашық, дауысты кейін өзгертуге болмайды.
      ru: Голосование открытое, изменить голос потом нельзя.
      en: The vote is open and can't be changed later.
    done: {kk: "Дауысыңыз жазылды", ru: "Ваш голос записан", en: "Your vote is recorded"}
  recuse:
    title: {kk: "Осы мәселе бойынша дауыс бермеу", ru: "Взять самоотвод", en: "Recuse yourself"}
    effect:
      kk: Сіз бұл мәселе бойынша дауыс бермейсіз, себебі хаттамаға жазылады.
      ru: Вы не голосуете по этому вопросу, причина войдёт в протокол.
      en: You don't vote on this item, and the reason goes into the protocol.
    done: {kk: "Бұл мәселе бойынша дауыс бермейсіз", ru: "Самоотвод записан", en: "Your recusal is recorded"}
  close-vote:
    evidence: [merits]
    title: {kk: "Дауыс беру қорытындысын шығару", ru: "Подвести итог голосования", en: "Close the vote"}
    effect:
      kk: Дауыстар саналып, шешім жазылады.
      ru: Голоса будут подсчитаны, решение записано.
      en: The votes are counted and the decision is recorded.
    done: {kk: "Дауыс беру қорытындысы шығарылды", ru: "Итог голосования подведён", en: "The vote is closed"}
    fields:
      for: &for {title: {kk: "Қолдады", ru: "За", en: "In favour"}}
      against: &against {title: {kk: "Қарсы", ru: "Против", en: "Against"}}
      abstain: &abstain {title: {kk: "Қалыс қалды", ru: "Воздержался", en: "Abstained"}}
  correct-vote:
    title: {kk: "Жазылған дауысты түзету", ru: "Исправить записанный голос", en: "Correct a recorded vote"}
    effect:
      kk: Хаттама ресімделген болса, ол қайта ресімделеді және оған қайта қол қойылады.
      ru: Если протокол уже оформлен, его оформят и подпишут заново.
      en: If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Дауыс түзетілді", ru: "Голос исправлен", en: "The vote is corrected"}
    fields:
      for: *for
      against: *against
      abstain: *abstain
      choice: {title: {kk: "Мүшенің дауысы", ru: "Как он проголосовал", en: "How the member voted"}}
      reasons:
        title: {kk: "Шешім өзгерсе, жаңа түсіндірме", ru: "Новое объяснение, если решение изменится", en: "New explanation, if the decision changes"}
  propose-sum:
    evidence: [merits]
    title: {kk: "Азырақ сома ұсыну", ru: "Предложить меньшую сумму", en: "Propose a lower sum"}
    effect:
      kk: Мүшелер осы сомаға дауыс береді, шартта да осы сома көрсетіледі. Басқа сома ұсынылмаса, сұралған сома толық беріледі.
      ru: За эту сумму проголосуют члены комиссии, и она же войдёт в договор. Если другую сумму не предложить, голосуют за всю запрошенную.
      en: The members vote on this sum, and the contract states it. Without a proposal, they vote on the whole sum requested.
    done: {kk: "Ұсынылған сома жазылды", ru: "Предложенная сумма записана", en: "The proposed sum is recorded"}
    fields:
      reason:
        title: {kk: "Сома неге азайтылды", ru: "Почему сумма уменьшена", en: "Why the sum is lower"}
        hint: {kk: "Мұны өтініш беруші хаттаманың қосымшасынан оқиды.", ru: "Заявитель прочтёт это в приложении к протоколу.", en: "The applicant reads this in the protocol's annex."}
      requested: {title: {kk: "Сұралғаны", ru: "Запрошено", en: "Requested"}, format: money}
      available: {title: {kk: "Жылдық бюджетте бос қалғаны", ru: "Свободно в бюджете года", en: "Free in the year's budget"}, format: money}

problems:
  sitting-not-begun:
    title: {kk: "Отырыс әлі басталған жоқ", ru: "Заседание ещё не началось", en: "The sitting hasn't begun"}
    detail: {kk: "Басталуы: {starts_at}.", ru: "Начало: {starts_at}.", en: "It begins on {starts_at}."}
    fix:
      kk: Қатысушыларды сол уақытта белгілеңіз немесе отырысты басқа күнге ауыстырыңыз.
      ru: Отметьте присутствующих в это время или перенесите заседание.
      en: Call the roll at that time, or postpone the sitting.
  before-roll-call:
    title: {kk: "Көрсетілген уақытта отырыс әлі басталмаған", ru: "В указанное время заседание ещё не началось", en: "At the time given the sitting hadn't begun"}
    detail: {kk: "Қатысушылар белгіленген уақыт: {at}.", ru: "Присутствующие отмечены: {at}.", en: "The roll was called on {at}."}
    fix: {kk: "Одан кейінгі уақытты көрсетіңіз.", ru: "Укажите время после этого.", en: "Give a later time."}
  not-member:
    title:
      kk: Аталғандардың бірі сол күні орган мүшесі емес
      ru: Кто-то из названных не был в этот день членом органа
      en: Somebody named wasn't a member of the body on that day
    fix: {kk: "Тек сол күнгі мүшелерді таңдаңыз.", ru: "Выберите только тех, кто был членом в этот день.", en: "Choose only those who were members on that day."}
  no-roll-call:
    title: {kk: "Отырыс әлі басталған жоқ", ru: "Заседание ещё не открыто", en: "The sitting hasn't been opened"}
    fix:
      kk: Хатшы қатысушыларды белгілегенше күтіңіз.
      ru: Дождитесь, пока секретарь отметит присутствующих.
      en: Wait until the secretary has called the roll.
  no-quorum:
    title: {kk: "Кворум жоқ", ru: "Нет кворума", en: "There is no quorum"}
    detail:
      kk: "Мүшелер саны: {members}, осы мәселеге қатысатыны: {present}."
      ru: "Членов: {members}, участвуют в этом вопросе: {present}."
      en: "Members: {members}, taking part in this item: {present}."
    fix:
      kk: Кворумсыз шешім қабылданбайды; мәселені басқа отырысқа ауыстырыңыз.
      ru: Без кворума решение не принимается; перенесите вопрос на другое заседание.
      en: Nothing is decided without a quorum; move the item to another sitting.
  not-discussed:
    title: {kk: "Мәселе әлі талқыланбаған", ru: "Вопрос ещё не обсуждён", en: "The item hasn't been discussed"}
    fix:
      kk: Дауыс беру хатшы талқылауды жазғаннан кейін басталады.
      ru: Голосование начнётся, когда секретарь запишет обсуждение.
      en: Voting begins when the secretary has recorded the discussion.
  not-present:
    title: {kk: "Бұл мүше отырысқа қатысып отырған жоқ", ru: "Этот член отсутствует на заседании", en: "The member is not recorded as present"}
    fix:
      kk: Қатысып отырса, хатшыдан оны белгілеуді сұраңыз.
      ru: Если он здесь, попросите секретаря отметить его.
      en: If the member is present, ask the secretary to record it.
  recused-from-item:
    title:
      kk: Бұл мүше осы мәселе бойынша дауыс бермейді
      ru: По этому вопросу член взял самоотвод
      en: The member is recused from this item
    fix: {kk: "Басқа мәселелер бойынша дауыс беруге болады.", ru: "По другим вопросам голосовать можно.", en: "The member may vote on other items."}
  voted-already:
    title: {kk: "Дауыс беріліп қойған", ru: "Голос уже отдан", en: "This member has already voted"}
    fix:
      kk: Қате болса, хатшыға айтыңыз, ол хаттама бекітілгенше түзете алады.
      ru: Если это ошибка, скажите секретарю, до утверждения протокола он может её исправить.
      en: If it was a mistake, tell the secretary, who can correct it until the protocol is approved.
  abstention-not-allowed:
    title: {kk: "Бұл органда қалыс қалуға болмайды", ru: "В этом органе нельзя воздержаться", en: "Abstaining is not allowed in this body"}
    fix: {kk: "Жақтап немесе қарсы дауыс беріңіз.", ru: "Голосуйте за или против.", en: "Vote for or against."}
  item-decided:
    title: {kk: "Бұл мәселе шешіліп қойған", ru: "Этот вопрос уже решён", en: "This item is decided"}
    fix:
      kk: Жазбада қате болса, хатшы оны хаттама бекітілгенше түзете алады.
      ru: Ошибку в записи секретарь может исправить до утверждения протокола.
      en: Until the protocol is approved the secretary can correct what was recorded.
  votes-missing:
    title: {kk: "Қатысушылардың бәрі дауыс берген жоқ", ru: "Проголосовали не все присутствующие", en: "Not all of those present have voted"}
    detail: {kk: "Күтілетін дауыстар: {missing}.", ru: "Ждём голосов: {missing}.", en: "Votes awaited: {missing}."}
    fix:
      kk: Дауыстарды күтіңіз немесе кімнің дауыс бермейтінін белгілеңіз, олар қалыс қалған болып саналады.
      ru: Дождитесь их или отметьте, кто не голосует; они считаются воздержавшимися.
      en: Wait for them, or mark the members who do not vote. They count as abstaining.
  conclusion-changed:
    title: {kk: "Талқылаудан кейін сарапшылар қорытындысын түзетті", ru: "После обсуждения эксперты исправили заключение", en: "The experts corrected their conclusion after the discussion"}
    fix:
      kk: Талқыланған қорытынды бойынша шешетініңізді растаңыз немесе жаңасын қарау үшін мәселені басқа отырысқа ауыстырыңыз.
      ru: Подтвердите, что решаете по обсуждённому заключению, или перенесите вопрос на другое заседание, чтобы рассмотреть новое.
      en: Confirm that you decide on the one that was discussed, or move the item to another sitting to hear the new one.
  nobody-may-vote:
    title:
      kk: Бұл мәселе бойынша дауыс бере алатын ешкім жоқ
      ru: По этому вопросу некому голосовать
      en: Nobody may vote on this item
    fix: {kk: "Мәселені басқа отырысқа ауыстырыңыз.", ru: "Перенесите вопрос на другое заседание.", en: "Move the item to another sitting."}
  later-step-relies-on-sitting:
    title: {kk: Отырыс жазбасын енді өзгертуге болмайды, ru: Запись о заседании уже нельзя изменить, en: The record of the sitting can no longer be changed}
    detail:
      kk: "{number} өтініші осы жазба негізінде келесі қадамға өтті."
      ru: "Заявление {number} на её основании уже передано на следующий шаг."
      en: "Application {number} has already gone on to its next step on the basis of this record."
    fix: {kk: Қате туралы басшыға хабарлаңыз., ru: Сообщите об ошибке руководителю., en: Tell the head of the office about the mistake.}
  decision-reasons-required:
    title: {kk: Негіздеме жазылмаған, ru: Нет обоснования, en: The reasons are missing}
    fix:
      kk: Бас тартуды және бірауыздан қабылданбаған шешімді негіздеу керек. Комиссияның неліктен осылай шешкенін жазыңыз.
      ru: Отказ и неединогласное решение нужно обосновать. Напишите, почему комиссия так решила.
      en: A refusal or a decision that is not unanimous needs reasons. Write why the commission decided so.
  item-listed-twice:
    title: {kk: Бұл мәселе тізімде екі рет тұр, ru: Этот вопрос указан дважды, en: This item is listed twice}
    fix: {kk: Әр мәселеге бір жол қалдырыңыз., ru: Оставьте по одной строке на вопрос., en: Keep one row for each item.}
  deferred-item-has-votes:
    title: {kk: Кейінге қалдырылған мәселеде дауыстар бар, ru: У отложенного вопроса есть голоса, en: A deferred item has votes}
    fix:
      kk: Не дауыстарды алып тастаңыз, не мәселені кейінге қалдырмаңыз.
      ru: Уберите голоса или не откладывайте вопрос.
      en: Remove the votes, or do not defer the item.
  protocol-not-final:
    title: {kk: Хаттама әлі күшіне енген жоқ, ru: Протокол ещё не вступил в силу, en: The protocol is not final yet}
    fix:
      kk: Хатшыдан осы отырыста қайта дауыс беруді өткізуді сұраңыз.
      ru: Попросите секретаря провести повторное голосование на этом же заседании.
      en: Ask the secretary to hold the vote again at the same sitting.
  paper-signatures-not-accepted:
    title: {kk: Хаттамаға тек ЭЦҚ-мен қол қойылады, ru: Протокол подписывают только ЭЦП, en: The protocol needs electronic signatures}
    fix:
      kk: Комиссияның әр мүшесі жүйеге кіріп, өз кілтімен қол қоюы керек.
      ru: Каждому члену комиссии нужно войти в систему и подписать его своим ключом.
      en: Each member must log in and sign with their own key.
  no-paper-signature-named:
    title: {kk: Кім қол қойғаны көрсетілмеген, ru: "Не указано, кто подписал", en: No signer is named}
    fix: {kk: Қол қойғандарды немесе хаттаманың бекітілгенін белгілеңіз., ru: Отметьте подписавших или утверждение протокола., en: Name the signers or tick the approval.}
  protocol-needs-no-approval:
    title: {kk: Бұл хаттама бекітілмейді, ru: Этот протокол не утверждают, en: This protocol needs no approval}
    fix: {kk: Төрағаны қол қойғандардың қатарында белгілеңіз., ru: Отметьте председателя среди подписавших., en: Name the chair among the signers.}
  protocol-not-signed-on-paper:
    title: {kk: Бұл хаттаманың сканы жоқ, ru: У этого протокола нет скана, en: This protocol has no scan}
    fix: {kk: Алғашқы скан қағаздағы қолдармен бірге енгізіледі., ru: Первый скан вносят вместе с подписями с бумаги., en: The first scan is entered together with the signatures on paper.}
  approver-is-barred:
    title:
      kk: Төрағалық етуші бұл хаттаманы бекіте алмайды
      ru: Председательствующий не может утвердить этот протокол
      en: The presiding member may not approve this protocol
    fix:
      kk: Ол істердің біріне тарап немесе оны тексерген. Сол мәселе бойынша қайта дауыс беріп, хаттаманы қайта ресімдеңіз.
      ru: Он участник одного из дел или проверял его. Переголосуйте по этому вопросу и оформите протокол заново.
      en: They are a party to one of the cases, or have checked it. Vote on that item again, and draw up the protocol anew.
