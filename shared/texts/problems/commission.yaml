# -- bodies
relieved-before-appointed:
  title: {kk: "Босату күні тағайындалған күннен бұрын", ru: "Освобождение раньше назначения", en: "The seat would end before it began"}
  detail: {kk: "Тағайындалған күні: {since}.", ru: "Назначение действует с: {since}.", en: "Appointed from {since}."}
  fix:
    kk: Тағайындалған күнді немесе одан кейінгі күнді көрсетіңіз.
    ru: Укажите день назначения или более поздний.
    en: Give the day of the appointment or a later one.
seat-taken:
  title: {kk: "Бұл орын бос емес", ru: "Это место занято", en: "The seat is taken"}
  fix:
    kk: Алдымен қазір сол орындағы адамды босатыңыз немесе кейінгі күнді көрсетіңіз.
    ru: Сначала освободите того, кто его занимает, или укажите более поздний день.
    en: Relieve its current holder first, or give a later day.
appointed-already:
  title: {kk: "Бұл адам осы орынға тағайындалып қойған", ru: "Этот человек уже назначен на это место", en: "The person is appointed to this seat already"}
  detail: {kk: "Тағайындалған күні: {since}.", ru: "Назначение действует с: {since}.", en: "Appointed from {since}."}
  fix:
    kk: Басқа күн қажет болса, алдымен қазіргі тағайындауды аяқтаңыз.
    ru: Если нужен другой день, сначала завершите действующее назначение.
    en: If another day is needed, end the current appointment first.
not-seated:
  title: {kk: "Бұл адам бұл орында емес", ru: "Этот человек не занимает этого места", en: "The person doesn't hold this seat"}
  fix:
    kk: Органның құрамын қарап, сол орындағы адамды таңдаңыз.
    ru: Посмотрите состав органа и выберите того, кто занимает это место.
    en: Check the members of the body and choose the person who holds the seat.
unknown-person:
  title: {kk: "Бұл адамның есептік жазбасы жоқ", ru: "У этого человека нет учётной записи", en: "The person has no account"}
  fix:
    kk: Алдымен оған есептік жазба ашыңыз, содан кейін тағайындаңыз.
    ru: Сначала откройте ему учётную запись, потом назначайте.
    en: Open an account first, then appoint the person.
other-body:
  title:
    kk: Бұл өтінімді басқа орган қарайды
    ru: Эту заявку рассматривает другой орган
    en: Another body decides on this application
  fix:
    kk: Өтінімді өзін қарайтын органның отырысына енгізіңіз.
    ru: Внесите её в повестку того органа, который её рассматривает.
    en: Put it on the agenda of the body that decides on it.

# -- before the sitting
sitting-not-ahead:
  title: {kk: "Отырыс уақыты өтіп кеткен", ru: "Время заседания уже прошло", en: "The time of the sitting has passed"}
  detail: {kk: "Көрсетілген уақыт: {starts_at}.", ru: "Указано время: {starts_at}.", en: "Given: {starts_at}."}
  fix:
    kk: Мүшелер алдын ала білуі үшін алдағы күн мен уақытты таңдаңыз.
    ru: Выберите день и час впереди, чтобы члены узнали о нём заранее.
    en: Choose a day and time in the future, so that the members can be notified.
body-without-chair:
  title: {kk: "Бұл күні органның төрағасы жоқ", ru: "В этот день у органа нет председателя", en: "The body has no chair on that day"}
  fix:
    kk: Оператордан төраға тағайындауды сұраңыз немесе басқа күнді таңдаңыз.
    ru: Попросите оператора назначить председателя или выберите другой день.
    en: Ask the operator to appoint a chair, or choose another day.
rules-differ:
  title:
    kk: Бұл өтінімдер әртүрлі қағидалар бойынша қаралады
    ru: Эти заявки рассматриваются по разным правилам
    en: These applications are decided by different rules
  fix:
    kk: Оларды бөлек отырыстарға енгізіңіз.
    ru: Разнесите их по отдельным заседаниям.
    en: Put them on the agendas of separate sittings.
not-on-agenda:
  title: {kk: "Өтінім бұл отырыстың күн тәртібінде жоқ", ru: "Заявки нет в повестке этого заседания", en: "The application isn't on this agenda"}
  fix:
    kk: Өтінімнің бетін ашып, оның қай отырысқа ауысқанын қараңыз.
    ru: Откройте заявку и посмотрите, на каком она теперь заседании.
    en: Open the application to see at which sitting it is now.
same-sitting:
  title: {kk: "Өтінім осы отырыстың күн тәртібінде тұр", ru: "Заявка и так стоит на этом заседании", en: "The application is at this sitting already"}
  fix: {kk: "Басқа отырысты таңдаңыз.", ru: "Выберите другое заседание.", en: "Choose another sitting."}
sitting-over:
  title: {kk: "Бұл отырыс болмайды немесе кворумсыз аяқталды", ru: "Заседание не состоится или завершилось без кворума", en: "The sitting was called off or ended without a quorum"}
  fix: {kk: "Жаңа отырыс тағайындаңыз.", ru: "Назначьте новое заседание.", en: "Convene a new sitting."}
roll-call-held:
  title: {kk: "Отырыс басталып кетті", ru: "Заседание уже началось", en: "The sitting has begun"}
  fix:
    kk: Қатысушылар қате белгіленсе, хатшы түзетеді; қаралмаған мәселені басқа отырысқа ауыстыруға болады.
    ru: Если присутствующие отмечены неверно, секретарь это исправит; нерассмотренный вопрос можно перенести на другое заседание.
    en: The secretary can correct the attendance. An undecided item can be moved to another sitting.

# -- at the sitting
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

# -- protocol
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

# -- contract
not-party:
  title: {kk: "Мұндай тарап шартта жоқ", ru: "Такой стороны в договоре нет", en: "The contract has no such party"}
  fix:
    kk: Шартты ашып, оған кім қол қоятынын қараңыз.
    ru: Откройте договор и посмотрите, кто его подписывает.
    en: Open the contract to see who signs it.
signs-for-another:
  title: {kk: "Басқа тарап үшін қол қойылмайды", ru: "За другую сторону не подписывают", en: "You cannot sign for another party"}
  fix:
    kk: Бұл тараптың өкілі өз есептік жазбасымен кіріп, өзі қол қояды.
    ru: Пусть представитель этой стороны войдёт под своей учётной записью и подпишет сам.
    en: That party must log in with their own account and sign.
not-on-paper:
  title:
    kk: Өтінім қағаз түрінде берілмеген
    ru: Заявка подана не на бумаге
    en: The application wasn't filed on paper
  fix:
    kk: Өтініш беруші жеке кабинетінде өзі қол қояды немесе бас тартады.
    ru: Заявитель сам подписывает или отклоняет договор в личном кабинете.
    en: The applicant signs or declines in the personal cabinet.
contract-text-changed:
  title: {kk: "Бұл осы шарттың мәтіні емес", ru: "Это не текст этого договора", en: "This isn't the contract's text"}
  fix:
    kk: Шартты қайта ашып, оқып шығып қол қойыңыз.
    ru: Откройте договор заново, прочтите и подпишите.
    en: Open the contract again, read it and sign.
contract-in-force:
  title: {kk: "Шарт күшіне енген", ru: "Договор вступил в силу", en: "The contract is in force"}
  fix:
    kk: Барлық тарап қол қойған шарттан мұнда бас тартуға немесе оны жабуға болмайды.
    ru: Подписанный всеми сторонами договор здесь нельзя отклонить или закрыть.
    en: All parties have signed it, so it can't be declined or closed here.
contract-over:
  title: {kk: "Шарттан бас тартылған немесе іс жабылған", ru: "От договора отказались, или дело закрыто", en: "The contract was declined or the case closed"}
  fix: {kk: "Істің немен аяқталғанын оның бетінен қараңыз.", ru: "Чем кончилось дело, видно на его странице.", en: "The page of the case says how it ended."}
term-not-over:
  title: {kk: "Қол қою мерзімі әлі аяқталған жоқ", ru: "Срок подписания ещё не истёк", en: "The deadline for signing has not passed"}
  detail: {kk: "Мерзімі: {due}.", ru: "Срок: {due}.", en: "Due: {due}."}
  fix:
    kk: Істі осы мерзім өткеннен кейін ғана жабуға болады.
    ru: Закрыть дело можно только после этого срока.
    en: The case can be closed only after that.

# -- results
no-result-yet:
  title: {kk: "Шешім құжаттары әлі дайын емес", ru: "Документы о решении ещё не готовы", en: "The decision documents are not ready yet"}
  fix:
    kk: Құжаттар дайындалып, берілгенше күтіңіз.
    ru: Дождитесь, пока документы будут подготовлены и выданы.
    en: Wait until they have been prepared and issued.
papers-changed:
  title: {kk: "Құжаттар содан бері өзгерген", ru: "Документы с тех пор изменились", en: "The documents have changed"}
  fix:
    kk: Құжаттарды қайта оқып, жаңа мәтініне қол қойыңыз.
    ru: Прочитайте документы заново и подпишите их новый текст.
    en: Read the documents again and sign the new text.
unknown-help:
  title: {kk: Бұл қызмет ондай көмек бермейді, ru: Эта услуга такой помощи не даёт, en: This service does not provide that benefit}
  fix: {kk: Тізімнен таңдаңыз., ru: Выберите из списка., en: Choose one from the list.}
amount-missing:
  title: {kk: Мөлшері көрсетілмеген, ru: Не указан размер, en: The amount is missing}
  detail: {kk: "Ең көбі: {most}.", ru: "Не больше: {most}.", en: "At most {most}."}
  fix: {kk: Мөлшерін жазыңыз., ru: Укажите размер., en: Enter the amount.}
more-than-allowed:
  title: {kk: Рұқсат етілгеннен көп, ru: "Больше, чем допускают правила", en: More than the rules allow}
  detail: {kk: "Ең көбі: {most}.", ru: "Не больше: {most}.", en: "At most {most}."}
  fix: {kk: Мөлшерін азайтыңыз., ru: Уменьшите размер., en: Lower the amount.}
amount-printed:
  title: {kk: Мөлшері қағиданың өзінде жазылған, ru: Размер напечатан в самих правилах, en: The amount is fixed by the rules}
  detail: {kk: "Мөлшері: {count}.", ru: "Размер: {count}.", en: "It is {count}."}
  fix: {kk: Өрісті бос қалдырыңыз., ru: Оставьте поле пустым., en: Leave the field empty.}
nothing-proposed:
  title: {kk: Не берілетіні әлі ұсынылмаған, ru: "Ещё не предложено, что дать", en: Nothing is proposed yet}
  fix:
    kk: Алдымен хатшы көмектің түрі мен мөлшерін жазады, содан кейін дауыс беріледі.
    ru: Сначала секретарь записывает вид и размер помощи, потом голосуют.
    en: The secretary first proposes the benefit. Then the members vote.
proposed-before:
  title: {kk: Ұсынысқа дауыс беріліп қойған, ru: За предложение уже голосуют, en: Members have voted on the proposal}
  fix:
    kk: Дауыс беруді аяқтаңыз.
    ru: Завершите голосование.
    en: Close the vote.
found-unneeded:
  title: {kk: Комиссия көмек қажет емес деп қорытындылады, ru: "Комиссия сочла, что помощь не нужна", en: The commission found no need}
  fix:
    kk: Комиссияның қорытындысын негіз етіп, бас тартыңыз.
    ru: Откажите на основании заключения комиссии.
    en: Refuse it on the commission's conclusion.
given-already:
  title: {kk: Бұл көмек осы жылы берілген, ru: Такая помощь в этом году уже оказана, en: The same benefit was already granted this year}
  detail: {kk: "Көмек: {what}. Өтінім нөмірі: {number}.", ru: "Помощь: {what}. Номер заявки: {number}.", en: "Benefit: {what}. In application {number}."}
  fix:
    kk: Осы негізбен бас тартыңыз; көмекті келесі жылы қайта сұрауға болады.
    ru: Откажите на этом основании; в следующем году помощь можно попросить снова.
    en: Refuse it on that ground. The applicant can apply again next year.
no-budget:
  title: {kk: Бұл жылдың бюджеті енгізілмеген, ru: Бюджет этого года не внесён, en: There is no budget for this year yet}
  detail: {kk: "Жылы: {year}.", ru: "Год: {year}.", en: "The year: {year}."}
  fix:
    kk: Алдымен жылға бекітілген соманы енгізіңіз.
    ru: Сначала внесите сумму, утверждённую на год.
    en: First enter the sum approved for the year.
budget-spent:
  title: {kk: Бюджетте мұндай қаражат қалмаған, ru: В бюджете столько не осталось, en: Not enough of the budget is left}
  detail: {kk: "{year} ж. қалғаны: {left:money} теңге. Керегі: {needed:money} теңге.", ru: "Остаток {year} г.: {left:money} тенге. Нужно: {needed:money} тенге.", en: "Left for {year}: {left:money} tenge. Needed: {needed:money} tenge."}
  fix:
    kk: Бюджет толықтырылғанша күтіңіз; іс ашық қалады. Комиссия одан аз сомаға қайта дауыс бере де алады.
    ru: Дождитесь пополнения бюджета; дело остаётся открытым. Комиссия может также переголосовать за меньшую сумму.
    en: Wait until the budget is raised; the case stays open. A commission can also vote again on a lower sum.
less-than-reserved:
  title: {kk: Бұдан көп сома тағайындалып қойған, ru: Уже назначено больше, en: More than that is granted already}
  detail: {kk: "Тағайындалғаны: {reserved:money} теңге.", ru: "Назначено: {reserved:money} тенге.", en: "Granted: {reserved:money} tenge."}
  fix: {kk: Үлкенірек сома енгізіңіз., ru: Внесите сумму не меньше этой., en: Enter at least that much.}
nothing-due:
  title: {kk: Қазір төлейтін ештеңе жоқ, ru: Сейчас нечего выплачивать, en: Nothing is due now}
  fix: {kk: Келесі айды күтіңіз., ru: Дождитесь следующего месяца., en: Wait for the next month.}
not-told-yet:
  title: {kk: Өтініш берушіге шешім әлі хабарланған жоқ, ru: Заявителю ещё не сообщили о решении, en: The applicant has not been notified of the decision yet}
  fix: {kk: "Алдымен оған хабарлау керек. Жаңа ғана хабарланса, сәлден соң қайталаңыз.", ru: "Сначала его нужно уведомить. Если это только что сделано, повторите чуть позже.", en: "Notify the applicant first. If that was done just now, try again in a moment."}
return-already-recorded:
  title: {kk: Бұл қайтару бұрын жазылған, ru: Этот возврат уже записан, en: This return is already recorded}
  detail:
    kk: "Бұл төлемнің қайтқаны бұрын жазылған. Ол жіберілген күн: {sent}."
    ru: "Возврат этой выплаты уже записан. День её отправки: {sent}."
    en: "The return of the payment that was sent on {sent} is already recorded."
  fix:
    kk: Банк кейінгі төлемді де қайтарса, оны алушының бетінде сол төлемнің күнімен жазыңыз. Екеуі бір күні жіберілсе, келесі күнді көрсетіңіз.
    ru: Если банк вернул и повторную выплату, запишите это на странице получателя с её датой. Если обе отправлены в один день, укажите следующий день.
    en: If the bank has returned the later payment too, record that on the recipient's page with its date. If both were sent on one day, enter the next day.
never-paid:
  title: {kk: Бұл ай үшін төлем жасалмаған, ru: За этот месяц не платили, en: Nothing was paid for this month}
  fix: {kk: Басқа айды таңдаңыз., ru: Выберите другой месяц., en: Choose another month.}
stopped-already:
  title: {kk: Бұл тоқтатылған, ru: Это уже прекращено, en: It is stopped already}
  detail: {kk: "Тоқтатылған күні: {since}.", ru: "Прекращено с этого дня: {since}.", en: "Since: {since}."}
  fix: {kk: Ертерек күнді ғана көрсетуге болады., ru: Указать можно только более ранний день., en: Only an earlier day can be given.}
nothing-to-stop:
  title: {kk: Ол күні тоқтататын ештеңе қалмайды, ru: К этому дню прекращать уже нечего, en: By that day nothing is left to stop}
  fix: {kk: Күнді тексеріңіз., ru: Проверьте день., en: Check the day.}
returned-too-much:
  title: {kk: Артық төленгені бұдан аз, ru: Излишне выплачено меньше, en: The repayment is larger than the amount owed}
  detail: {kk: "Қайтарылуға тиісі: {owed:money} теңге.", ru: "Осталось вернуть: {owed:money} тенге.", en: "Still owed: {owed:money} tenge."}
  fix: {kk: Соманы тексеріңіз., ru: Проверьте сумму., en: Check the sum.}
still-giving:
  title: {kk: Тізім әлі өңделіп жатыр, ru: Список ещё обрабатывается, en: The list is still being processed}
  fix: {kk: Бір минуттан кейін қайталаңыз., ru: Повторите через минуту., en: Try again in a minute.}
nobody-left:
  title: {kk: Тізімде ешкім қалмаған, ru: В списке никого не осталось, en: Nobody is left on the list}
  fix: {kk: Бас тартыңыз., ru: Откажите., en: Refuse it.}
later-step-relies-on-sitting:
  title: {kk: Отырыс жазбасын енді өзгертуге болмайды, ru: Запись о заседании уже нельзя изменить, en: The record of the sitting can no longer be changed}
  detail:
    kk: "{number} өтініші осы жазба негізінде келесі қадамға өтті."
    ru: "Заявление {number} на её основании уже передано на следующий шаг."
    en: "Application {number} has already gone on to its next step on the basis of this record."
  fix: {kk: Қате туралы басшыға хабарлаңыз., ru: Сообщите об ошибке руководителю., en: Tell the head of the office about the mistake.}
