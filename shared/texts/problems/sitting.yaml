# Errors in a sitting's table, and in sending an application back.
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
no-conclusion-to-send-back:
  title: {kk: Бұл өтінімді комиссия қараған жоқ, ru: Эту заявку комиссия не рассматривала, en: No commission has heard this application}
  fix:
    kk: Өтінім бойынша шешімді өзіңіз қабылдаңыз.
    ru: Примите решение по заявке сами.
    en: Decide on the application yourself.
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
member-has-account:
  title:
    kk: Бұл адам құрамға өз есептік жазбасымен енгізілген
    ru: Этот человек уже в составе со своей учётной записью
    en: This person already has a seat, with their account
  fix:
    kk: Оны есептік жазбасымен тағайындаңыз. Егер бұл аттас басқа адам болса, оның ЖСН-ін көрсетіңіз.
    ru: Назначьте его по учётной записи. Если это тёзка, укажите его ИИН.
    en: Appoint them by their account. If this is a namesake, give the IIN.
member-seated-by-name:
  title:
    kk: Бұл адам құрамға есептік жазбасыз енгізілген
    ru: Этот человек уже в составе без учётной записи
    en: This person already has a seat, without an account
  fix:
    kk: Алдымен оны босатыңыз, әйтпесе ол кворумда екі рет саналады. Аттас болса, бұрынғы мүшені ЖСН-ін көрсетіп, сол күнмен қайта тағайындаңыз.
    ru: Сначала освободите его, иначе в кворуме он будет учтён дважды. Если это тёзка, назначьте прежнего члена ещё раз с той же даты, указав его ИИН.
    en: Relieve them first, or they would count twice in the quorum. If this is a namesake, appoint the earlier member again from the same day, with their IIN.
member-number-required:
  title: {kk: ЖСН көрсетіңіз, ru: Укажите ИИН, en: Give the IIN}
  fix:
    kk: Міндеттерді бөлу ережесі қосылған. Істі тексерген адам ол бойынша дауыс бермеуі үшін ЖСН керек.
    ru: Включено разделение обязанностей. ИИН нужен, чтобы тот, кто проверял дело, не голосовал по нему.
    en: This office separates duties. The IIN is needed so that nobody votes on a case that they have checked.
