commands:
  register:
    rare: [representative]
    title: {kk: "Өтінішті қабылдау", ru: "Принять заявление", en: "Register an application"}
    effect:
      kk: Өтінішке нөмір беріледі, өтініш беруші қолхат алады.
      ru: Заявление получит номер, заявитель – расписку.
      en: The application gets a number and the applicant gets a receipt.
    done: {kk: "Өтініш тіркелді", ru: "Заявление зарегистрировано", en: "The application is registered"}
    fields:
      until:
        title: {kk: "Сенімхат қай күнге дейін жарамды", ru: "Последний день доверенности", en: "Last day of the power of attorney"}
        hint: {kk: "Бос болса, өкіл тек кеңседе әрекет етеді", ru: "Если не указан, представитель действует только в канцелярии", en: "If left empty, the representative can act only at the counter"}
  admit:
    evidence: [merits, agency-answers]
    title: {kk: "Қарауға жіберу", ru: "Допустить к рассмотрению", en: "Admit for consideration"}
    effect:
      kk: Құжаттар тексерілді деп саналады, өтініш әрі қарай қаралады. Өтініш беруші мұны кабинетінен көреді.
      ru: Документы считаются проверенными, рассмотрение продолжится. Заявитель увидит это в кабинете.
      en: The documents count as checked and the application continues. The applicant sees this in the cabinet.
    done: {kk: "Өтініш қарауға жіберілді", ru: "Заявление допущено к рассмотрению", en: "The application is admitted"}
  refuse:
    evidence: [current-calculation, agency-answers]
    title: {kk: "Қабылдаудан бас тарту", ru: "Отказать", en: "Refuse"}
    effect:
      kk: Іс осымен аяқталады. Өтініш беруші негізді және сіздің түсіндірмеңізді алады.
      ru: Дело на этом закончится. Заявитель получит основание и ваше объяснение.
      en: This ends the case. The applicant receives the ground and your explanation.
    done: {kk: "Бас тарту жазылды", ru: "Отказ записан", en: "The refusal is recorded"}
  ask-for-corrections:
    title: {kk: "Құжаттарды түзетуді сұрау", ru: "Попросить исправить документы", en: "Ask for corrected documents"}
    effect:
      kk: Өтініш беруші жауап бергенше барлық мерзім тоқтап тұрады.
      ru: Пока заявитель не ответит, все сроки стоят.
      en: All time limits are paused until the applicant answers.
    done: {kk: "Құжаттарды түзету туралы сұрау жазылды", ru: "Запрос на исправление документов записан", en: "The request for corrected documents is recorded"}
  correct-package:
    title: {kk: "Түзетілген құжаттарды тапсыру", ru: "Передать исправленные документы", en: "Hand in the corrected documents"}
    effect:
      kk: Жаңа файлдар сол құжаттың бұрынғы файлдарын толық ауыстырады. Өтінішті қарау әрі қарай жалғасады, тоқтап тұрған мерзімдер қайта есептеле бастайды.
      ru: Новые файлы заменят все прежние файлы того же документа. Рассмотрение продолжится, сроки снова пойдут.
      en: The new files replace all earlier files of the same document. The application continues, and the time limits run again.
    done: {kk: "Түзетілген құжаттар қабылданды", ru: "Исправленные документы приняты", en: "The corrected documents are received"}
  bring-documents:
    title: {kk: "Құжаттарды тапсыру", ru: "Передать документы", en: "Hand in the documents"}
    effect:
      kk: Өтінішті қарау әрі қарай жалғасады.
      ru: Рассмотрение заявления продолжится.
      en: The application continues.
    done: {kk: "Құжаттар қабылданды", ru: "Документы приняты", en: "The documents are received"}
  record-missed:
    title: {kk: "Құжат тапсырылмағанын белгілеу", ru: "Отметить, что документы не поступили", en: "Record that nothing was brought"}
    effect:
      kk: Өтініш бұл құжаттарсыз әрі қарай қаралады.
      ru: Рассмотрение продолжится без этих документов.
      en: The application continues without these documents.
    done: {kk: "Құжаттардың түспегені белгіленді", ru: "Отмечено, что документы не поступили", en: "It is recorded that nothing was brought"}
  correct-registration:
    section: mistake
    routine: true
    title: {kk: "Тіркеудегі қатені түзету", ru: "Исправить ошибку в регистрации", en: "Correct a mistake in the registration"}
    effect:
      kk: Бұрынғы мәтін де, түзету себебі де істе сақталады.
      ru: В деле останется и прежний текст, и причина исправления.
      en: The case keeps the earlier value and the reason for the change.
    done: {kk: "Тіркеудегі қате түзетілді", ru: "Ошибка в регистрации исправлена", en: "The registration is corrected"}
    fields:
      reason: &correction-reason
        title: {kk: "Түзету себебі", ru: "Причина исправления", en: "Reason for the change"}
        hint: {kk: "Адамдардың атын жазбаңыз", ru: "Не называйте имён", en: "Do not name any person"}
      project: {title: {kk: "Жоба туралы деректер", ru: "Сведения о проекте", en: "Project details"}}
      payment:
        title: {kk: "Төлемнің жаңа тәсілі", ru: "Новый способ выплаты", en: "New way of payment"}
        hint: {kk: "Бұрынғысы дұрыс болса, бос қалдырыңыз", ru: "Если прежний верен, оставьте пустым", en: "Leave it empty if the present one is right"}
  correct-phone:
    section: mistake
    routine: true
    title: {kk: "Телефонды өзгерту немесе алып тастау", ru: "Изменить или убрать телефон", en: "Change or remove the telephone"}
    effect:
      kk: Хабарлар жаңа нөмірге жіберіледі. Өріс бос қалса, телефонға ештеңе жіберілмейді.
      ru: Сообщения будут приходить на новый номер. Если поле пусто, на телефон ничего не отправляется.
      en: Text messages will go to the new number. If the field is empty, none is sent.
    done: {kk: "Телефон туралы дерек сақталды", ru: "Сведения о телефоне сохранены", en: "The change of the telephone is saved"}
    fields:
      reason: *correction-reason
  name-representative:
    routine: true
    title: {kk: "Өкілді ауыстыру", ru: "Сменить представителя", en: "Change the representative"}
    effect:
      kk: Өтініш берушінің атынан енді осы адам ғана әрекет етеді; өрістер бос қалса – ешкім. Бұл оған хабарланады.
      ru: От имени заявителя теперь действует только этот человек; если поля пусты – никто. Заявителю об этом сообщат.
      en: From now on only this person acts for the applicant. Leave the fields empty to remove the representative. The applicant is notified.
    done: {kk: "Өкіл туралы мәлімет өзгертілді", ru: "Сведения о представителе изменены", en: "The representative is changed"}
    fields:
      until:
        title: {kk: "Сенімхат қай күнге дейін жарамды", ru: "Последний день доверенности", en: "Last day of the power of attorney"}
        hint: {kk: "Бос болса, өкіл тек кеңседе әрекет етеді", ru: "Если не указан, представитель действует только в канцелярии", en: "If left empty, the representative can act only at the counter"}
  give-code:
    routine: true
    title: {kk: "Кабинетке код беру", ru: "Выдать код для кабинета", en: "Give a code for the cabinet"}
    effect:
      kk: Код қолхатта тұрады және жеті күн жарамды. Онымен жаңа құпиясөз таңдалады; кодты кім және кімге бергені өтініш берушіге хабарланады. Кабинет басқа жерде де қолданылса, кодты екінші қызметкер растайды.
      ru: Код появится на расписке и действует семь дней. С ним выбирают новый пароль; заявителю сообщат, кому и кто выдал код. Если кабинетом пользуются и в других местах, код подтверждает второй сотрудник.
      en: The code is printed on the receipt and is valid for seven days. It is used to choose a new password. The applicant is told who gave it, and to whom. If the account is in use elsewhere too, a second official confirms the code.
    done: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
    fields:
      representative: {title: {kk: "Өтініш берушіге емес, өкіліне", ru: "Представителю, а не заявителю", en: "To the representative, not to the applicant"}}
      identity_seen: {title: {kk: "Жеке басын куәландыратын құжатты көрдім", ru: "Документ, удостоверяющий личность, проверен", en: "I have seen the identity document"}}
  name-executor:
    title: {kk: "Орындаушыны тағайындау", ru: "Назначить исполнителя", en: "Assign the executor"}
    effect:
      kk: Іс оның жұмыс тізімінде бірден пайда болады.
      ru: Дело сразу появится в списке его работы.
      en: The case appears in the executor's list at once.
    done: {kk: "Орындаушы тағайындалды", ru: "Исполнитель назначен", en: "The executor is assigned"}
  send-materials:
    title: {kk: "Материалдарды сараптамаға жіберу", ru: "Направить материалы на экспертизу", en: "Send the materials for expert review"}
    effect:
      kk: Құжаттар сараптама жүргізетін институтқа түседі, іс соған өтеді.
      ru: Документы получит институт, который проводит экспертизу, дело перейдёт к нему.
      en: The documents and the case go to the institute that examines them.
    done: {kk: "Материалдар сараптамаға жіберілді", ru: "Материалы направлены на экспертизу", en: "The materials are sent for expert review"}
  withdraw:
    routine: true
    title: {kk: "Өтінішті кері қайтарып алу", ru: "Отозвать заявление", en: "Withdraw the application"}
    effect:
      kk: Өтінішті қарау тоқтатылады. Кейін жаңа өтініш беруге болады.
      ru: Рассмотрение прекратится. Позже можно подать новое заявление.
      en: The application is no longer considered. You may file a new one later.
    done: {kk: "Кері қайтарып алу туралы өтініш қабылданды", ru: "Просьба об отзыве принята", en: "The request to withdraw is received"}
  register-again:
    section: mistake
    rare: [representative]
    title: {kk: "Дұрыс ЖСН-мен тіркеу", ru: "Зарегистрировать с верным ИИН", en: "Register with the right IIN"}
    effect:
      kk: Деректер, құжаттар және қабылдау уақыты күші жойылған өтініштен алынды. Дұрыс ЖСН-ді енгізіп, қалғанын тексеріңіз. Өтініш берушіге жаңа қолхат беріңіз.
      ru: Данные, документы и время приёма перенесены из аннулированного заявления. Введите верный ИИН и проверьте остальное. Выдайте заявителю новую расписку.
      en: The details, the documents and the time of receipt come from the annulled application. Enter the right IIN and check the rest. Give the applicant the new receipt.
    done: {kk: "Өтініш дұрыс ЖСН-мен тіркелді", ru: "Заявление зарегистрировано с верным ИИН", en: "The application is registered with the right IIN"}
    fields:
      until:
        title: {kk: "Сенімхат қай күнге дейін жарамды", ru: "Последний день доверенности", en: "Last day of the power of attorney"}

fields:
  checklist: {title: {kk: "Тексеру сұрақтары", ru: "Вопросы проверки", en: "Questions of the check"}}
  checklist_note:
    title: {kk: "Жауаптарға түсініктеме", ru: "Пояснение к ответам", en: "Note on the answers"}
    hint:
      kk: Міндетті емес. Жауаптар мен түсініктемені шешім қабылдаушылар да, өтініш беруші де көреді
      ru: Необязательно. Ответы и пояснение увидят и те, кто принимает решение, и заявитель
      en: Optional. Those who decide the case see the answers and the note, and so does the applicant
  address:
    title: {kk: "Мекенжайы", ru: "Адрес", en: "Address"}
    hint: {kk: "Елді мекен, көше, үй және пәтер", ru: "Населённый пункт, улица, дом и квартира", en: "Town or village, street, house and flat"}
  telephone:
    title: {kk: "Телефон", ru: "Телефон", en: "Telephone"}
    wrong:
      kk: "Бір нөмірді қала кодымен, ішкі нөмірсіз жазыңыз, мысалы 8 (72546) 4-12-34"
      ru: "Напишите один номер с кодом города и без добавочного, например 8 (72546) 4-12-34"
      en: "Write one number with its area code and without an extension, such as 8 (72546) 4-12-34"
  attachments:
    title: {kk: "Акт және фотосуреттер", ru: "Акт и фотографии", en: "The act and photographs"}
    hint: {kk: "Қағаз актіні телефонмен суретке түсірсеңіз болады.", ru: "Бумажный акт можно сфотографировать телефоном.", en: "You can photograph the paper act with your phone."}

values:
  answer-yes: {kk: "Иә", ru: "Да", en: "Yes"}
  answer-no: {kk: "Жоқ", ru: "Нет", en: "No"}

problems:
  checklist-not-answered:
    title: {kk: Тексерудің кейбір сұрақтарына жауап жоқ, ru: Не на все вопросы проверки есть ответ, en: Some questions of the check have no answer}
    detail: {kk: "Жауабы жоқ сұрақтар: {missing}.", ru: "Вопросы без ответа: {missing}.", en: "These have no answer: {missing}."}
    fix: {kk: Барлық сұраққа жауап беріңіз., ru: Ответьте на все вопросы., en: Answer every question.}
  unknown-checklist-question:
    title: {kk: Тексеруде мұндай сұрақ жоқ, ru: В проверке нет такого вопроса, en: The check has no such question}
    detail: {kk: "Осы қызметтің сұрақтары: {known}.", ru: "Вопросы этой услуги: {known}.", en: "The questions of this service are: {known}."}
    fix: {kk: Тек осы сұрақтарға жауап беріңіз., ru: Отвечайте только на эти вопросы., en: Answer only these questions.}
  power-of-attorney-over:
    title:
      kk: Сенімхаттың мерзімі {until} күні аяқталды
      ru: "Доверенность действовала по {until}"
      en: The power of attorney ended on {until}
    fix:
      kk: Жаңа сенімхатты кеңсеге тапсырыңыз, немесе өтініш берушінің өзі әрекет етсін.
      ru: Передайте в канцелярию новую доверенность, или пусть заявитель действует сам.
      en: Hand in a new one at the counter, or let the applicant act.
  not-to-be-signed:
    title:
      kk: Сенімхат шартқа қол қоюға құқық бермейді
      ru: Доверенность не даёт права подписать договор
      en: The power of attorney doesn't let you sign the contract
    fix:
      kk: Өтініш берушінің өзі қол қояды, немесе кеңсеге жаңа сенімхат тапсырыңыз.
      ru: Подпишет сам заявитель, или передайте в канцелярию новую доверенность.
      en: The applicant signs, or you hand in another power of attorney at the counter.
  scan-removed:
    title: {kk: "Бұл файл істен алынып тасталды", ru: "Этот файл убран из дела", en: "This file was removed from the case"}
    detail: {kk: "Ол қателесіп тіркелген еді.", ru: "Он был приложен по ошибке.", en: "It had been attached by mistake."}
    fix: {kk: "Қазіргі құжаттар өтініш бетінде тұр.", ru: "Действующие документы есть на странице заявления.", en: "The application's page lists the current documents."}
  number-of-other-applicant-kind:
    title:
      kk: "Нөмір өтініш берушінің түріне сәйкес келмейді"
      ru: "Номер не соответствует виду заявителя"
      en: "The number doesn't fit the kind of applicant"
    detail:
      kk: "Көрсетілгені: {kind:filing}. Ал бұл нөмір – {holder:number-holders}."
      ru: "Указано: {kind:filing}. Но этот номер – {holder:number-holders}."
      en: "Stated: {kind:filing}. But this number is {holder:number-holders}."
    fix:
      kk: "Өтініш берушінің түрін және нөмірін құжатпен салыстырыңыз. Порталда заңды тұлға ұйымның ЭЦҚ-сымен, ал жеке тұлға өз атынан кіреді."
      ru: "Сверьте вид заявителя и номер с документом. На портал юридическое лицо входит с ЭЦП организации, а человек – от своего имени."
      en: "Compare the kind of applicant and the number with the document. On the portal, a legal entity logs in with the organisation's certificate, and a person logs in as themselves."
  applicant-not-eligible:
    title:
      kk: "Қызмет мұндай өтініш берушіге көрсетілмейді"
      ru: "Услуга не предназначена для такого заявителя"
      en: "The service isn't for this kind of applicant"
    detail:
      kk: "Көрсетілгені: {kind:filing}. Өтініш бере алатындар: {allowed:filing}."
      ru: "Указано: {kind:filing}. Подать могут: {allowed:filing}."
      en: "Stated: {kind:filing}. Who may apply: {allowed:filing}."
    fix:
      kk: "Өтініш берушінің кім екенін тексеріңіз немесе басқа қызметті таңдаңыз."
      ru: "Проверьте, кто подаёт заявление, или выберите другую услугу."
      en: "Check who applies, or choose another service."
  channel-not-offered:
    title: {kk: "Өтініш бұл жолмен қабылданбайды", ru: "Заявление не принимается этим способом", en: "Applications aren't accepted this way"}
    detail:
      kk: "Көрсетілгені: {channel:filing}. Мүмкін жолдары: {offered:filing}."
      ru: "Указано: {channel:filing}. Возможно: {offered:filing}."
      en: "Stated: {channel:filing}. Possible: {offered:filing}."
    fix:
      kk: "Өтінішті мүмкін жолдардың бірімен тапсырыңыз."
      ru: "Подайте заявление одним из возможных способов."
      en: "File the application in one of the possible ways."
  represents-themselves:
    title: {kk: Бұл – өтініш берушінің өз нөмірі, ru: Это номер самого заявителя, en: This is the applicant's own number}
    fix:
      kk: Өкілдің ЖСН-ін жазыңыз немесе өрісті бос қалдырыңыз.
      ru: Укажите ИИН представителя или оставьте поле пустым.
      en: Enter the representative's IIN, or leave the field empty.
  power-of-attorney-ended:
    title: {kk: "Сенімхаттың мерзімі {until} күні аяқталған", ru: "Доверенность действовала по {until}", en: "The power of attorney ended on {until}"}
    fix:
      kk: Күнін тексеріңіз немесе жаңа сенімхат сұраңыз.
      ru: Проверьте дату или попросите новую доверенность.
      en: Check the day, or ask for a new power of attorney.
  nobody-named:
    title: {kk: Өкіл көрсетілмеген, ru: Представитель не указан, en: No representative is named}
    fix:
      kk: Өтініш берушінің қазір де өкілі жоқ; жаңасының атын жазыңыз.
      ru: У заявителя и сейчас нет представителя; укажите нового.
      en: The applicant has none now either; name the new one.
  consent-needed:
    title:
      kk: "Дербес деректерді өңдеуге келісім жоқ"
      ru: "Нет согласия на обработку персональных данных"
      en: "There is no consent to the processing of personal data"
    fix:
      kk: "Өтініш берушінің келісімін алып, оны белгілеңіз."
      ru: "Получите согласие заявителя и отметьте это."
      en: "Get the applicant's consent and tick it."
  form-not-met:
    title:
      kk: "Жоба туралы мәлімет толық емес немесе қате"
      ru: "Сведения о проекте неполны или неверны"
      en: "The project details are incomplete or wrong"
    fix: {kk: "Белгіленген жерлерді түзетіңіз.", ru: "Исправьте отмеченные места.", en: "Correct the marked fields."}
  answers-not-valid:
    title: {kk: "Жауаптар толық емес немесе қате", ru: "Ответы неполны или неверны", en: "The answers are incomplete or wrong"}
    fix: {kk: "Белгіленген жерлерді түзетіңіз.", ru: "Исправьте отмеченные места.", en: "Correct the marked fields."}
  estimate-lacks-figure:
    title: {kk: "Әзірге есептеу мүмкін емес", ru: "Рассчитать пока нельзя", en: "No estimate can be made yet"}
    detail:
      kk: "Мекеме бүгінгі күнге мына көрсеткішті әлі енгізбеген: {figure}."
      ru: "Учреждение ещё не внесло показатель на сегодня: {figure}."
      en: "The office has not entered this figure for today: {figure}."
    fix:
      kk: "Кейінірек қайталаңыз немесе мекемеден сұраңыз. Өтінішті қазір де беруге болады."
      ru: "Попробуйте позже или спросите в учреждении. Подать заявление можно и сейчас."
      en: "Try later, or ask the office. You can apply all the same."
  answers-too-large:
    title: {kk: "Жауаптар тым көп", ru: "Ответов слишком много", en: "The answers are too long"}
    detail:
      kk: "Бір істің барлық жауабы {kilobytes} КБ-тан аспауы керек."
      ru: "Все ответы по одному делу должны уместиться в {kilobytes} КБ."
      en: "All answers of one case must fit into {kilobytes} KB."
    fix:
      kk: "Мәтіндерді қысқартыңыз немесе жолдарды бірнеше өтінішке бөліңіз."
      ru: "Сократите тексты или разделите строки на несколько заявлений."
      en: "Shorten the texts, or divide the rows among several applications."
  answers-locked-after-decision:
    title: {kk: "Жауаптарды енді түзетуге болмайды", ru: "Ответы уже нельзя исправить", en: "The answers can no longer be corrected"}
    detail: {kk: "Олар бойынша шешім қабылданды.", ru: "По ним уже принято решение.", en: "The decision has been made on them."}
    fix: {kk: "Қате туралы басшыға хабарлаңыз.", ru: "Сообщите об ошибке руководителю.", en: "Tell the head about the mistake."}
  rows-already-examined:
    title: {kk: "Жолдарды алып тастауға не ауыстыруға болмайды", ru: "Строки нельзя убрать или переставить", en: "The rows cannot be removed or moved"}
    detail:
      kk: "Тексеру кезінде оларға жауаптар енгізілген, олар басқа жолға өтіп кетер еді."
      ru: "При проверке в них внесены ответы, которые перешли бы к другой строке."
      en: "An official has entered answers in them, which would pass to another row."
    fix:
      kk: "Жолдағы мәндерді түзетіңіз немесе соңына жол қосыңыз. Жолды алып тастау үшін алдымен қорытындыны теріс деп түзетіп, ондағы осы жауаптарды өшіру керек."
      ru: "Исправьте значения в строке или добавьте строку в конец. Чтобы убрать строку, сначала нужно исправить заключение на отрицательное и стереть в нём эти ответы."
      en: "Correct the row's values, or add a row at the end. To remove a row, the report must first be corrected to a negative one without these answers."
  correction-changes-steps:
    title: {kk: "Бұл түзету істің қадамдарын өзгертер еді", ru: "Это исправление изменило бы шаги по делу", en: "This correction would change the case's steps"}
    detail:
      kk: "Қадамдар тіркеу кезінде анықталған. Жауапқа тәуелді қадамдар: {steps}."
      ru: "Шаги определены при регистрации. От ответа зависят: {steps}."
      en: "The steps were fixed at registration. These depend on the answer: {steps}."
    fix:
      kk: "Өтінішті кері қайтарып, дұрыс жауаптармен қайта тіркеу керек."
      ru: "Заявление нужно отозвать и зарегистрировать заново с верными ответами."
      en: "The application must be withdrawn and registered again with the right answers."
  unknown-documents:
    title: {kk: "Бұл қызметке ондай құжаттар керек емес", ru: "Таких документов для этой услуги не нужно", en: "The service asks for no such documents"}
    detail: {kk: "Керек құжаттар: {known}.", ru: "Нужны: {known}.", en: "Documents of the service: {known}."}
    fix: {kk: "Құжаттарды осы тізімнен таңдаңыз.", ru: "Выберите документы из этого перечня.", en: "Choose the documents from this list."}
  missing-documents:
    title: {kk: Құжаттар топтамасы толық емес, ru: Пакет документов неполон, en: The package isn't complete}
    detail: {kk: "Жетіспейді: {codes}.", ru: "Не хватает: {codes}.", en: "Missing: {codes}."}
    fix:
      kk: Жетіспейтін құжаттарды қосыңыз.
      ru: Приложите недостающие документы.
      en: Add the documents that are missing.
  originals-not-compared:
    title: {kk: Құжаттар түпнұсқамен салыстырылмаған, ru: Документы не сверены с оригиналами, en: Some documents weren't compared with their originals}
    detail: {kk: "Мынаны салыстырыңыз: {codes}.", ru: "Сверьте: {codes}.", en: "To be compared: {codes}."}
    fix:
      kk: Түпнұсқасымен салыстырып, оны өтініш берушіге қайтарыңыз және әр құжатта белгілеңіз.
      ru: Сверьте с оригиналом, верните его заявителю и отметьте это у каждого документа.
      en: Compare each with its original, return the original to the applicant, and tick the box beside the document.
  unit-missing:
    title: {kk: Елді мекен көрсетілмеген, ru: Не указан населённый пункт, en: The settlement is missing}
    detail: {kk: "Таңдаңыз: {units}.", ru: "Выберите: {units}.", en: "Choose one of: {units}."}
    fix:
      kk: Өтініш беруші тұратын елді мекенді таңдаңыз.
      ru: Выберите, где живёт заявитель.
      en: Choose where the applicant lives.
  household-not-asked:
    title: {kk: Бұл қызметте отбасы құрамы сұралмайды, ru: В этой услуге состав семьи не спрашивают, en: This service doesn't ask who lives with the applicant}
    fix: {kk: Отбасы мүшелерін алып тастаңыз., ru: Уберите членов семьи., en: Leave them out.}
  not-of-the-household:
    title: {kk: Бұл – ұйымның нөмірі, ru: Это номер организации, en: This is an organisation's number}
    fix:
      kk: Отбасы мүшесінің ЖСН-ін жазыңыз.
      ru: Укажите ИИН члена семьи.
      en: Enter the IIN of the member of the household.
  named-twice:
    title: {kk: Бір адам екі рет аталған, ru: Один человек назван дважды, en: The same person is named twice}
    fix:
      kk: ЖСН-ді тексеріңіз. Өтініш берушінің өзін бұл тізімге қоспаңыз.
      ru: Проверьте ИИН. Самого заявителя в этот список не вносят.
      en: Check the IIN. The applicant isn't entered in this list.
  documents-not-uploaded:
    title: {kk: "Құжаттың сканы сақталмаған", ru: "Скан документа не сохранился", en: "The scan was not saved"}
    detail: {kk: "Құжаттар: {codes}.", ru: "Документы: {codes}.", en: "Documents: {codes}."}
    fix:
      kk: "Файлды осы өтініш берушінің ЖСН немесе БСН нөмірімен қайта жүктеңіз."
      ru: "Загрузите файл ещё раз с ИИН или БИН этого заявителя."
      en: "Upload the file again with this applicant's IIN or BIN."
  scan-or-sheets:
    title:
      kk: "Құжаттың не сканы, не парақ саны керек"
      ru: "Для документа нужен или скан, или число листов"
      en: "A document needs either its scan or the number of its sheets"
    fix:
      kk: "Екеуінің біреуін ғана көрсетіңіз."
      ru: "Укажите что-то одно из двух."
      en: "Give exactly one of the two."
  power-of-attorney-missing:
    title: {kk: "Өкілдің сенімхаты жоқ", ru: "Нет доверенности представителя", en: "The representative's power of attorney is missing"}
    fix:
      kk: "Сенімхатты құжаттар топтамасына қосыңыз."
      ru: "Приложите доверенность к пакету документов."
      en: "Add the power of attorney to the package."
  same-package:
    title: {kk: Дәл осы топтама қаралып жатыр, ru: Такой же пакет уже рассматривается, en: The same package is being handled already}
    detail: {kk: "Өтініш: {number}.", ru: "Заявление: {number}.", en: "Its application is {number}."}
    fix:
      kk: Бұрынғы өтініштің аяқталуын күтіңіз немесе оны кері қайтарып алыңыз.
      ru: Дождитесь завершения прежнего заявления или отзовите его.
      en: Wait until the earlier application has ended, or withdraw it.
  nothing-to-correct:
    title: {kk: "Тіркеуде мұндай мәлімет жоқ", ru: "В регистрации нет таких сведений", en: "The registration has no such field"}
    fix:
      kk: "Не түзетілетінін өтініштің өзінен таңдаңыз."
      ru: "Выберите, что исправить, из самого заявления."
      en: "Choose what to correct from the application itself."
  documents-without-scan:
    title: {kk: "Қағаз құжаттардың көшірмесі жоқ", ru: "У бумажных документов нет скана", en: "Paper documents have no scan"}
    detail: {kk: "Құжаттар: {codes}.", ru: "Документы: {codes}.", en: "Documents: {codes}."}
    fix: {kk: "Оларды сканерлеп жүктеңіз, содан кейін материалдарды жіберіңіз.", ru: "Отсканируйте и загрузите их, затем направьте материалы.", en: "Scan and upload them, then send the materials."}
  no-call-open:
    title: {kk: "Өтініш қабылдау қазір жарияланбаған", ru: "Приём заявлений сейчас не объявлен", en: "No call for applications is open"}
    detail: {kk: "Келесісі ашылады: {opens}, жабылады: {closes}.", ru: "Следующий открывается: {opens}, закрывается: {closes}.", en: "The next one opens {opens} and closes {closes}."}
    fix: {kk: "Өтінішті келесі қабылдау кезінде беріңіз.", ru: "Подайте заявление во время следующего приёма.", en: "File during the next call."}
  asked-too-often:
    title: {kk: Түзетулер енді сұралмайды, ru: Исправлений больше не запрашивают, en: Corrections can't be requested again}
    detail: {kk: "Рұқсат етілген рет саны: {times}.", ru: "Разрешено раз: {times}.", en: "Requests allowed: {times}."}
    fix:
      kk: Құжаттарды сол күйінде тексеріп, шешім қабылдаңыз.
      ru: Проверьте документы такими, какие они есть, и примите решение.
      en: Check the documents as they are and decide.
  still-their-turn:
    title: {kk: Өтініш берушінің мерзімі әлі өткен жоқ, ru: Срок заявителя ещё не истёк, en: The applicant's deadline has not passed}
    detail:
      kk: "Құжат тапсыру мерзімі: {until}."
      ru: "Документы можно принести до: {until}."
      en: "Documents may be brought until: {until}."
    fix:
      kk: Мерзім өткенше күтіңіз.
      ru: Подождите, пока срок истечёт.
      en: Wait until the deadline has passed.
  nothing-asked:
    title: {kk: Жауап күтетін сұрау жоқ, ru: Ни один запрос не ожидает ответа, en: No request is waiting for an answer}
    fix:
      kk: Істің барысын жеке кабинеттен қараңыз.
      ru: Посмотрите ход дела в личном кабинете.
      en: Look at the case in the personal cabinet.
  too-late-to-withdraw:
    title: {kk: Өтінішті енді кері қайтарып алуға болмайды, ru: Отозвать заявление уже нельзя, en: It is too late to withdraw the application}
    fix: {kk: Істің нәтижесін күтіңіз., ru: Дождитесь результата по делу., en: Wait for the result of the case.}
  answer-too-late:
    title: {kk: Түзету мерзімі өтіп кетті, ru: Срок для исправлений истёк, en: The deadline for corrections has passed}
    detail: {kk: "Мерзімнің соңы: {until}.", ru: "Срок истёк: {until}.", en: "It ended at {until}."}
    fix:
      kk: Тексерудің нәтижесін күтіңіз; бас тартылса, жаңа өтініш тапсыруға болады.
      ru: Дождитесь результата проверки; при отказе можно подать новое заявление.
      en: Wait for the result of the check; after a refusal a new application can be filed.
  what-missing:
    title: {kk: Тізімнің неге арналғаны көрсетілмеген, ru: "Не указано, для чего список", en: The list doesn't say what it is for}
    fix: {kk: Не берілетінін таңдаңыз., ru: "Выберите, что получат люди.", en: Choose what the people on it are to be given.}
  no-such-day:
    title: {kk: "Мұндай күн жоқ немесе ол әлі келген жоқ", ru: "Такого дня нет или он ещё не наступил", en: "This date does not exist or is in the future"}
    fix: {kk: "Күнін құжатпен салыстырыңыз.", ru: "Сверьте дату с документом.", en: "Compare the date with the document."}
  either-account-or-cash-required:
    title: {kk: "Ақшаны алудың бір тәсілі қажет", ru: "Нужен один способ получения денег", en: "Exactly one way of payment is needed"}
    fix: {kk: "Банк шотын көрсетіңіз немесе қолма-қол ақшаны таңдаңыз, екеуін бірге емес.", ru: "Укажите счёт в банке или выберите наличные, но не то и другое сразу.", en: "Enter a bank account or choose cash, but not both."}
