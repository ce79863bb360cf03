# The commands that undo a sitting's slips, and that record signatures on paper.
commands:
  announce-vote:
    title: {kk: "Алдын ала шешімді жіберу", ru: "Направить предварительное решение", en: "Announce the vote"}
    effect:
      kk: Өтініш беруші бас тартудың негізі мен себептерін біледі және қарсылық білдіре алады. Хаттама оның мерзімі өткен соң күшіне енеді. Қойылған қолдар сақталады.
      ru: Заявитель узнает основание и причины отказа и сможет возразить. Протокол вступит в силу, когда пройдёт его срок. Поставленные подписи сохранятся.
      en: The applicant learns the ground and the reasons, and can object. The protocol can become final once their time is over. The signatures stay valid.
  answer-objections:
    title: {kk: "Қарсылыққа жауап беру", ru: "Ответить на возражение", en: "Answer the objection"}
    effect:
      kk: Жауап бас тарту хатына басылады. Хаттама күшіне енгенше оны өзгертуге болады. Қарсылық негізді болса, жауап бермей, мәселені қайта қараңыз.
      ru: Ответ будет напечатан в отказе. Его можно изменить, пока протокол не вступил в силу. Если возражение убедительно, не отвечайте, а рассмотрите вопрос заново.
      en: The refusal will print the answer. It can be changed until the protocol is final. If the objection convinces, decide the item again instead.
    fields:
      answers: {title: {kk: "Шешім неге өзгермейді", ru: "Почему решение остаётся прежним", en: "Why the decision stands"}}
  defer-item:
    title: {kk: "Келесі отырысқа қалдыру", ru: "Перенести на другое заседание", en: "Leave it to another sitting"}
    effect:
      kk: Осы мәселе бойынша дауыстар мен шешім жойылып, өтінім жаңа отырысты күтеді. Қалған шешімдер өзгермейді және оны күтпейді. Хаттама ресімделген болса, ол қайта ресімделіп, оған қайта қол қойылады.
      ru: Голоса и решение по этому вопросу будут отменены, заявка будет ждать нового заседания. Остальные решения не изменятся и не будут её ждать. Если протокол уже оформлен, его оформят и подпишут заново.
      en: The votes and the decision on this item are cleared, and the application waits for a new sitting. The other decisions stay and no longer wait for it. If the protocol is already drawn up, it must be drawn up and signed again.
    fields:
      reason: {title: {kk: "Неліктен қалдырылады", ru: "Почему вопрос переносят", en: "Why it is deferred"}}
  vote-again:
    title: {kk: "Қайта дауыс беру", ru: "Переголосовать", en: "Vote again"}
    effect:
      kk: Осы мәселе бойынша дауыстар мен шешім жойылады, ұсынысты өзгертуге болады. Хаттама ресімделген болса, ол қайта ресімделіп, оған қайта қол қойылады.
      ru: Голоса и решение по этому вопросу будут отменены, предложение можно будет изменить. Если протокол уже оформлен, его оформят и подпишут заново.
      en: The votes and the decision on this item are cleared, and the proposal can be changed. If the protocol is already drawn up, it must be drawn up and signed again.
    fields:
      reason: {title: {kk: "Неліктен қайта дауыс беріледі", ru: "Почему голосуют заново", en: "Why the vote is repeated"}}
  send-back:
    title: {kk: "Комиссияға қайтару", ru: "Вернуть в комиссию", en: "Send back to the commission"}
    effect:
      kk: Өтінім жаңа отырыста қайта қаралады. Хаттама мен басқа өтінімдер бойынша қорытындылар күшінде қалады. Шешім қабылдау мерзімі өзгермейді.
      ru: Заявку рассмотрят заново на другом заседании. Протокол и заключения по остальным заявкам останутся в силе. Срок принятия решения не изменится.
      en: The application is heard again at another sitting. The protocol and the conclusions on other applications stand. The deadline for the decision does not move.
    fields:
      reason:
        title: {kk: "Комиссия нені қайта қарауы керек", ru: "Что комиссии нужно пересмотреть", en: "What the commission should reconsider"}
        hint: {kk: "Мұны хатшы мен комиссия мүшелері оқиды", ru: "Это прочтут секретарь и члены комиссии", en: "The secretary and the members read this"}
  record-paper-signatures:
    title: {kk: "Қағаздағы қолдарды енгізу", ru: "Внести подписи с бумаги", en: "Record the signatures on paper"}
    effect:
      kk: Хаттаманы басып шығарып, қол қойғызыңыз да, сканын тіркеңіз. Барлығы қол қойған соң іс әрі қарай жүреді.
      ru: Распечатайте протокол, соберите подписи и приложите скан. Когда подпишут все, дела пойдут дальше.
      en: Print the protocol, have it signed and attach its scan. Once everybody has signed, the cases move on.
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
        hint: {kk: "Қосымшаларсыз: оларда өтініш берушілердің жеке деректері бар", ru: "Без приложений: в них личные данные заявителей", en: "Without the annexes, which hold the applicants' personal data"}
  record-paper-approval:
    title: {kk: "Қағаздағы бекітуді енгізу", ru: "Внести утверждение с бумаги", en: "Record the approval on paper"}
    effect:
      kk: Хаттама түпкілікті болады, оны енді түзетуге болмайды. Бекітуді сіз енгізгеніңіз жазылады.
      ru: Протокол станет окончательным, исправить его будет нельзя. Будет записано, что утверждение внесли вы.
      en: The protocol becomes final and can no longer be corrected. The record says that you entered the approval.
    fields: *paper-signatures
  add-dissent:
    title: {kk: "Ерекше пікір қосу", ru: "Добавить особое мнение", en: "Add a dissenting opinion"}
    effect:
      kk: Қағазға қойған қолыңызды хатшы енгізді. Енді хаттамаға ерекше пікірмен қайта қол қоясыз, пікірді кейін өзгертуге болмайды.
      ru: Секретарь внёс вашу подпись с бумаги. Теперь вы подпишете протокол заново, с особым мнением. Изменить его будет нельзя.
      en: The secretary has recorded your paper signature. You now sign the protocol again, with an opinion that cannot be changed later.
  add-protocol-scan:
    title: {kk: "Сканға файл қосу", ru: "Добавить файл к скану", en: "Add a file to the scan"}
    effect:
      kk: Бет қалып қойса немесе басқа файл тіркелсе, керегін қосыңыз. Бұрынғы файлдар сақталады, ал жаңасының жанында оны кім және қашан қосқаны көрсетіледі.
      ru: Если пропущена страница или приложен не тот файл, добавьте нужный. Прежние файлы останутся, а у нового будет указано, кто и когда его добавил.
      en: If a page is missing or the wrong file was attached, add the right one. The earlier files stay, and the new one shows who added it and when.
    fields: *paper-signatures
