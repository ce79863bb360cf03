commands:
  draw-protocol:
    title: {kk: "Хаттаманы ресімдеу", ru: "Оформить протокол", en: "Draw up the protocol"}
    effect:
      kk: Хаттама отырыста жазылғандардан құралып, мүшелерге қол қоюға жіберіледі.
      ru: Протокол составится из записанного на заседании и уйдёт членам на подпись.
      en: It is compiled from the records of the sitting and sent to the members to sign.
    done: {kk: "Хаттама ресімделді", ru: "Протокол оформлен", en: "The protocol is drawn up"}
  sign-protocol:
    rare: [dissent]
    title: {kk: "Хаттамаға қол қою", ru: "Подписать протокол", en: "Sign the protocol"}
    effect:
      kk: Хаттамада сіздің қолыңыз тұрады. Барлығы қол қойған соң іс әрі қарай жүреді.
      ru: В протоколе будет ваша подпись. Когда подпишут все, дело пойдёт дальше.
      en: Your signature is added to the protocol. When all members have signed, the case continues.
    done: {kk: "Хаттамаға қол қойдыңыз", ru: "Вы подписали протокол", en: "You have signed the protocol"}
  record-not-signed:
    title: {kk: "Мүшенің қол қоймағанын белгілеу", ru: "Отметить, что подписи не будет", en: "Record a missing signature"}
    effect:
      kk: Хаттама бұл мүшенің қолынсыз бекітіледі, себебі хаттамада көрсетіледі.
      ru: Протокол утвердят без подписи этого члена комиссии, причина будет в нём указана.
      en: The protocol is approved without this member's signature, and says why.
    done: {kk: "Қол қойылмайтыны белгіленді", ru: "Отмечено, что подписи не будет", en: "The missing signature is recorded"}
  approve-protocol:
    title: {kk: "Хаттаманы бекіту", ru: "Утвердить протокол", en: "Approve the protocol"}
    effect:
      kk: Шешімдер күшіне енеді, хаттаманы енді өзгертуге болмайды.
      ru: Решения вступят в силу, изменить протокол будет нельзя.
      en: The decisions take effect, and the protocol can't be changed any more.
    done: {kk: "Хаттама бекітілді", ru: "Протокол утверждён", en: "The protocol is approved"}
  correct-roll-call:
    title: {kk: "Қатысушылар тізімін түзету", ru: "Исправить, кто присутствовал", en: "Correct the attendance"}
    effect:
      kk: Хаттама ресімделген болса, ол қайта ресімделеді және оған қайта қол қойылады.
      ru: Если протокол уже оформлен, его оформят и подпишут заново.
      en: If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Қатысушылар тізімі түзетілді", ru: "Список присутствующих исправлен", en: "The attendance is corrected"}
    fields:
      reasons:
        title: {kk: "Шешім өзгерсе, жаңа түсіндірме", ru: "Новое объяснение, если решение изменится", en: "New explanation, if a decision changes"}
  correct-note:
    title: {kk: "Талқылау жазбасын түзету", ru: "Исправить запись обсуждения", en: "Correct the record of the discussion"}
    effect:
      kk: Хаттама ресімделген болса, ол қайта ресімделеді және оған қайта қол қойылады.
      ru: Если протокол уже оформлен, его оформят и подпишут заново.
      en: If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Талқылау жазбасы түзетілді", ru: "Запись обсуждения исправлена", en: "The record of the discussion is corrected"}
  correct-reasons:
    title: {kk: "Шешімнің негіздемесін түзету", ru: "Исправить обоснование решения", en: "Correct the reasons for the decision"}
    effect:
      kk: Хаттама ресімделген болса, ол қайта ресімделеді және оған қайта қол қойылады.
      ru: Если протокол уже оформлен, его оформят и подпишут заново.
      en: If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Шешімнің негіздемесі түзетілді", ru: "Обоснование решения исправлено", en: "The reasons are corrected"}
  vote-again:
    title: {kk: "Қайта дауыс беру", ru: "Переголосовать", en: "Vote again"}
    effect:
      kk: Осы мәселе бойынша дауыстар мен шешім жойылады, ұсынысты өзгертуге болады. Хаттама ресімделген болса, ол қайта ресімделіп, оған қайта қол қойылады.
      ru: Голоса и решение по этому вопросу будут отменены, предложение можно будет изменить. Если протокол уже оформлен, его оформят и подпишут заново.
      en: The votes and the decision on this item are cleared, and the proposal can be changed. If the protocol is already drawn up, it must be drawn up and signed again.
    done: {kk: "Бұрынғы дауыстар өшірілді, қайта дауыс беруге болады", ru: "Прежние голоса сняты, можно голосовать заново", en: "The earlier votes are cleared, and the item is open again"}
    fields:
      reason: {title: {kk: "Неліктен қайта дауыс беріледі", ru: "Почему голосуют заново", en: "Why the vote is repeated"}}
  record-paper-signatures:
    title: {kk: "Қағаздағы қолдарды енгізу", ru: "Внести подписи с бумаги", en: "Record the signatures on paper"}
    effect:
      kk: Хаттаманы басып шығарып, қол қойғызыңыз да, сканын тіркеңіз. Барлығы қол қойған соң іс әрі қарай жүреді.
      ru: Распечатайте протокол, соберите подписи и приложите скан. Когда подпишут все, дела пойдут дальше.
      en: Print the protocol, have it signed and attach its scan. Once everybody has signed, the cases move on.
    done: {kk: "Қолдар енгізілді, скан сақталды", ru: "Подписи внесены, скан сохранён", en: "The signatures are recorded, and the scan is stored"}
    fields: &paper-signatures
      members: {title: {kk: "Кім қол қойды", ru: "Кто подписал", en: "Who has signed"}}
      dissenting:
        title: {kk: "Кім ерекше пікірмен қол қойды", ru: "Кто подписал с особым мнением", en: "Who has signed with a dissenting opinion"}
        hint: {kk: "Ерекше пікірді сканға қоса беріңіз", ru: "Приложите особое мнение к скану", en: "Include the opinion in the scan"}
      approver: {title: {kk: "Хаттаманы бекітетін адам", ru: "Протокол утверждает", en: "The protocol's approver"}}
      approved:
        title: {kk: "Хаттама қағазда бекітілді", ru: "Протокол утверждён на бумаге", en: "The protocol is approved on paper"}
        hint: {kk: "«Бекітемін» деген жерде қол тұрса, белгілеңіз. Одан кейін хаттаманы түзетуге болмайды", ru: "Отметьте, если под грифом «Утверждаю» стоит подпись. После этого протокол нельзя исправить", en: "Tick this if the approval block is signed. The protocol can then no longer be corrected"}
      scan:
        title: {kk: "Қол қойылған хаттаманың сканы не фотосуреті", ru: "Скан или фото подписанного протокола", en: "Scan or photograph of the signed protocol"}
        hint: {kk: "Шешімдер тізімі мен қосымшаларсыз: оларда өтініш берушілердің дербес деректері бар", ru: "Без списка решений и приложений: в них персональные данные заявителей", en: "Without the list of decisions and the annexes, which hold the applicants' personal data"}
  record-paper-approval:
    title: {kk: "Қағаздағы бекітуді енгізу", ru: "Внести утверждение с бумаги", en: "Record the approval on paper"}
    effect:
      kk: Хаттама түпкілікті болады, оны енді түзетуге болмайды. Бекітуді сіз енгізгеніңіз жазылады.
      ru: Протокол станет окончательным, исправить его будет нельзя. Будет записано, что утверждение внесли вы.
      en: The protocol becomes final and can no longer be corrected. The record says that you entered the approval.
    done: {kk: "Бекіту енгізілді, скан сақталды", ru: "Утверждение внесено, скан сохранён", en: "The approval is recorded, and the scan is stored"}
    fields: *paper-signatures
  add-dissent:
    title: {kk: "Ерекше пікір қосу", ru: "Добавить особое мнение", en: "Add a dissenting opinion"}
    effect:
      kk: Қағазға қойған қолыңызды хатшы енгізді. Енді хаттамаға ерекше пікірмен қайта қол қоясыз, пікірді кейін өзгертуге болмайды.
      ru: Секретарь внёс вашу подпись с бумаги. Теперь вы подпишете протокол заново, с особым мнением. Изменить его будет нельзя.
      en: The secretary has recorded your paper signature. You now sign the protocol again, with an opinion that cannot be changed later.
    done: {kk: "Ерекше пікіріңіз қосылды", ru: "Ваше особое мнение добавлено", en: "Your dissenting opinion is added"}
  add-protocol-scan:
    title: {kk: "Сканға файл қосу", ru: "Добавить файл к скану", en: "Add a file to the scan"}
    effect:
      kk: Бет қалып қойса немесе басқа файл тіркелсе, керегін қосыңыз. Бұрынғы файлдар сақталады, ал жаңасының жанында оны кім және қашан қосқаны көрсетіледі.
      ru: Если пропущена страница или приложен не тот файл, добавьте нужный. Прежние файлы останутся, а у нового будет указано, кто и когда его добавил.
      en: If a page is missing or the wrong file was attached, add the right one. The earlier files stay, and the new one shows who added it and when.
    done: {kk: "Скан сақталды", ru: "Скан сохранён", en: "The scan is stored"}
    fields: *paper-signatures

problems:
  reasons-needed:
    title:
      kk: Түзету шешімді өзгертеді, жаңа негіздеме қажет
      ru: Исправление меняет решение, нужно новое обоснование
      en: The correction reverses the decision and needs new reasons
    fix:
      kk: Шешімнің неге енді басқаша екенін жазыңыз, өтініш беруші осы мәтінді оқиды.
      ru: Напишите, почему решение теперь другое; заявитель прочтёт этот текст.
      en: Explain why the decision has changed. The applicant reads this text.
  items-undecided:
    title: {kk: "Шешілмеген мәселелер бар", ru: "Есть нерешённые вопросы", en: "There are undecided items"}
    detail: {kk: "Қалғаны: {undecided}.", ru: "Осталось: {undecided}.", en: "Left: {undecided}."}
    fix:
      kk: Олар бойынша дауыс беру қорытындысын шығарыңыз немесе күн тәртібінен алыңыз.
      ru: Подведите по ним итог голосования или снимите их с повестки.
      en: Close the vote on them, or take them off the agenda.
  nothing-decided:
    title: {kk: "Бірде-бір мәселе шешілмеген", ru: "Ни один вопрос не решён", en: "Nothing was decided"}
    fix:
      kk: Хаттама кемінде бір шешім болғанда ресімделеді.
      ru: Протокол оформляется, когда есть хотя бы одно решение.
      en: A protocol can be drawn up only after a decision.
  no-protocol:
    title: {kk: "Хаттама әлі ресімделмеген", ru: "Протокол ещё не оформлен", en: "There is no protocol yet"}
    fix:
      kk: Хатшы хаттаманы ресімдегенше күтіңіз; түзетуден кейін ол қайта ресімделеді.
      ru: Дождитесь, пока секретарь его оформит; после исправления он оформляется заново.
      en: Wait until the secretary draws it up. After a correction it is drawn up again.
  protocol-text-changed:
    title: {kk: "Хаттама мәтіні өзгерген", ru: "Текст протокола изменился", en: "The protocol's text has changed"}
    fix:
      kk: Хаттаманы қайта оқып, жаңа мәтініне қол қойыңыз.
      ru: Прочтите протокол заново и подпишите его новый текст.
      en: Read the protocol again and sign its new text.
  not-signer:
    title: {kk: "Бұл адам хаттамаға қол қоймайды", ru: "Этот человек не подписывает протокол", en: "The person doesn't sign this protocol"}
    fix:
      kk: Оған мүшелер қол қояды, соңынан отырысқа төрағалық еткен адам бекітеді.
      ru: Его подписывают члены органа, последним утверждает председательствовавший.
      en: The members sign it, and the presiding member approves it last.
  signed-already:
    title: {kk: "Бұл мүше қол қойып қойған", ru: "Этот член уже подписал протокол", en: "The member has signed"}
    fix: {kk: "Ештеңе белгілеудің қажеті жоқ.", ru: "Ничего отмечать не нужно.", en: "Nothing needs to be recorded."}
  dissent-after-signature:
    title: {kk: "Бұл ерекше пікір сақталмады", ru: "Это особое мнение не сохранено", en: "This dissenting opinion was not saved"}
    fix:
      kk: Сіз хаттамаға қол қойып қойғансыз. Қол қойғаннан кейін ерекше пікірді қосуға немесе өзгертуге болмайды.
      ru: Вы уже подписали протокол. После подписи особое мнение нельзя добавить или изменить.
      en: You have already signed the protocol. A dissenting opinion cannot be added or changed after signing.
  signatures-missing:
    title: {kk: "Хаттамаға бәрі қол қойған жоқ", ru: "Протокол подписали ещё не все", en: "Not everybody has signed the protocol"}
    detail: {kk: "Күтілетін қолдар: {missing}.", ru: "Ждём подписей: {missing}.", en: "Signatures awaited: {missing}."}
    fix:
      kk: Оларды күтіңіз; кім қол қоймайтынын хатшы себебімен белгілейді.
      ru: Дождитесь их; кто не подпишет, того секретарь отметит с причиной.
      en: Wait for them. If a member will not sign, the secretary records that with the reason.
  not-presiding:
    title:
      kk: Хаттаманы отырысқа төрағалық еткен адам бекітеді
      ru: Протокол утверждает председательствовавший на заседании
      en: Only the member who presided can approve the protocol
    fix:
      kk: Оның аты хаттамада жазылған.
      ru: Его имя есть в протоколе.
      en: The protocol names the presiding member.
  protocol-final:
    title: {kk: "Хаттама бекітілген", ru: "Протокол утверждён", en: "The protocol is approved"}
    fix:
      kk: Бекітілген хаттама түзетілмейді; оны тек жаңа хаттама өзгерте алады.
      ru: Утверждённый протокол не исправляется; изменить его может только новый протокол.
      en: It can't be corrected any more; only a new protocol can change what it says.
