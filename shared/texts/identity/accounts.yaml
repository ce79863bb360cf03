commands:
  give-first-code:
    title: {kk: "Үйден беру үшін код беру", ru: "Выдать код для подачи из дома", en: "Give a code to file from home"}
    effect:
      kk: ЭЦҚ-сы да, бұрын берген өтініші де жоқ адамға. Осы кодпен ол құпиясөз таңдап, өтінішті өзі толтырады. Код жеті күн жарамды.
      ru: Тому, у кого нет ЭЦП и кто ещё не подавал заявлений. С этим кодом он выберет пароль и сам заполнит заявление. Код действует семь дней.
      en: For a person who has no EDS and has never applied. With the code they choose a password and fill in the application themselves. It is valid for seven days.
    done: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
    fields:
      identity_seen:
        title:
          kk: Жеке басын куәландыратын құжатты, ал ұйым үшін өкілеттігін де көрдім
          ru: Документ, удостоверяющий личность, проверен, а для организации – и полномочия
          en: I have seen the identity document and, for an organisation, proof of authority
  confirm-code:
    title: {kk: "Кабинет кодын растау", ru: "Подтвердить код для кабинета", en: "Confirm the code for the cabinet"}
    effect:
      kk: Бұл кабинет басқа жерде де қолданылады. Адамның жеке басына өзіңіз көз жеткізсеңіз ғана растаңыз. Қолхаттағы кодпен қазіргі құпиясөзді ауыстыруға болады; кабинет иесіне хабарланады.
      ru: Этим кабинетом пользуются и в других местах. Подтверждайте, только если сами убедились в личности человека. Код из расписки позволит заменить нынешний пароль; владельцу кабинета сообщат.
      en: This account is in use elsewhere too. Confirm only if you have checked the person's identity yourself. The code on the receipt can then replace the current password. The holder is told.
    done: {kk: "Кабинет коды расталды", ru: "Код для кабинета подтверждён", en: "The code for the cabinet is confirmed"}
    fields:
      holder: &holder {title: {kk: "Өтініштегі аты-жөні", ru: "Имя в заявлении", en: "Name in the application"}}
      clerk: &clerk {title: {kk: "Кім сұрады", ru: "Кто запросил", en: "Requested by"}}
  confirm-account-name:
    title: {kk: "Кабинеттегі жаңа аты-жөнді растау", ru: "Подтвердить новое имя в кабинете", en: "Confirm the account's new name"}
    effect:
      kk: Өтініштегі аты-жөн түзетілді. Бұл кабинет басқа жерде де қолданылады, сондықтан ондағы аты-жөн сіз растағаннан кейін ғана өзгереді. Кабинет иесіне хабарланады.
      ru: Имя в заявлении уже исправлено. Этим кабинетом пользуются и в других местах, поэтому имя в нём изменится только после вашего подтверждения. Владельцу кабинета сообщат.
      en: The name in the application is already corrected. This account is in use elsewhere too, so its name changes only when you confirm. The holder is told.
    done: {kk: "Жаңа аты-жөн расталды", ru: "Новое имя подтверждено", en: "The new name is confirmed"}
    fields:
      holder: {title: {kk: "Жаңа аты-жөні", ru: "Новое имя", en: "New name"}}
      clerk: *clerk
  decline-counter-request:
    title: {kk: "Кабинетті өзгертуден бас тарту", ru: "Отклонить изменение кабинета", en: "Decline the change to the account"}
    effect:
      kk: Сұрау жабылады, кабинет өзгеріссіз қалады.
      ru: Запрос будет закрыт, кабинет останется без изменений.
      en: The request is closed and the account stays as it is.
    done: {kk: "Кабинетті өзгертуден бас тартылды", ru: "Изменение кабинета отклонено", en: "The change to the account is declined"}
    fields: {holder: *holder, clerk: *clerk}
  open-account:
    title: {kk: "Адам қосу", ru: "Добавить человека", en: "Add a person"}
    effect:
      kk: Ол есептік жазба алады. Кіру үшін оған бір реттік код беріңіз, құпиясөзді өзі таңдайды.
      ru: У человека появится учётная запись. Выдайте ему одноразовый код, и он сам выберет пароль.
      en: The person gets an account. Give them a one-time code, and they choose the password themselves.
    done: {kk: "Адам қосылды", ru: "Человек добавлен", en: "The person is added"}
    fields:
      number:
        title: {kk: "ЖСН", ru: "ИИН", en: "IIN"}
        hint: {kk: "12 цифр, онымен адам жүйеге кіреді", ru: "12 цифр, с ним человек входит в систему", en: "12 digits, used to log in"}
        format: digits
      name:
        title: {kk: "Аты-жөні", ru: "Фамилия и имя", en: "Name"}
        hint: {kk: "Құжаттар мен хаттамаларда осылай тұрады", ru: "Так он будет назван в документах и протоколах", en: "This name appears in documents and protocols"}
      email:
        title: {kk: "Электрондық пошта", ru: "Электронная почта", en: "E-mail"}
        hint: {kk: "Жұмысы туралы хаттар осында келеді", ru: "Сюда придут письма о работе", en: "Where e-mails about their work are sent"}
        format: email
      language: {title: {kk: "Хаттардың тілі", ru: "Язык писем", en: "Language of e-mails"}}
  name-reporter:
    title: {kk: "Ұйым бойынша мәлімет беруді тапсыру", ru: "Поручить сведения об организации", en: "Make them the reporter for an organisation"}
    effect:
      kk: Адам бағалауға осы ұйымның мәліметтерін енгізе алады.
      ru: Человек сможет вносить сведения этой организации в оценку.
      en: They can report this organisation's facts in evaluations.
    done: {kk: "Мәлімет беру тапсырылды", ru: "Внесение сведений поручено", en: "The reporter is named"}
    fields:
      provider:
        title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}
        hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}
        format: digits
      body: {title: {kk: "Ұйымды қай орган басқарады", ru: "Какой орган управляет организацией", en: "Which body manages it"}}
  give-contact:
    button: save
    title: {kk: "Хаттар мекенжайын өзгерту", ru: "Изменить адрес для писем", en: "Change the e-mail address"}
    effect:
      kk: Жұмысы туралы хаттар осы мекенжайға, осы тілде барады.
      ru: Письма о работе будут приходить сюда и на этом языке.
      en: E-mails about their work are sent to this address, in this language.
    done: {kk: "Хаттар мекенжайы өзгертілді", ru: "Адрес для писем изменён", en: "The e-mail address is changed"}
    fields:
      language: {title: {kk: "Хаттардың тілі", ru: "Язык писем", en: "Language of e-mails"}}

problems:
  code-not-confirmed:
    title: {kk: Кодты екінші қызметкер әлі растаған жоқ, ru: Код ещё не подтверждён вторым сотрудником, en: A second official hasn't confirmed the code yet}
    fix:
      kk: Қазіргі құпиясөзіңізді білсеңіз, соны енгізіңіз. Жаңасын кеңсе кодты растағаннан кейін таңдай аласыз.
      ru: Если вы помните нынешний пароль, введите его. Новый можно будет выбрать, когда учреждение подтвердит код.
      en: If you know your current password, enter it. You can choose a new one once the office has confirmed the code.
  counter-request-not-open:
    title: {kk: Бұл сұрау ашық емес, ru: Этот запрос не открыт, en: This request isn't open}
    fix:
      kk: Ол шешілген, жаңасымен ауыстырылған немесе мерзімі өткен. Бетті жаңартыңыз.
      ru: По нему уже принято решение, его заменили новым или срок истёк. Обновите страницу.
      en: It has been decided or replaced, or it has lapsed. Reload the page.
  second-official-must-confirm:
    title: {kk: Өз сұрауыңызды растай алмайсыз, ru: Нельзя подтвердить собственный запрос, en: You can't confirm your own request}
    fix:
      kk: Басшыдан немесе кеңсенің басқа қызметкерінен сұраңыз.
      ru: Попросите руководителя или другого сотрудника канцелярии.
      en: Ask the head or another clerk.
  role-only-for-agencies:
    title: {kk: Бұл рөл адамға берілмейді, ru: Эта роль не выдаётся людям, en: An account can't have this role}
    fix:
      kk: Ол тек сыртқы ұйымдардың бағдарламаларына арналған. Ұйымды «Сыртқы ұйымдар» бетінде қосыңыз.
      ru: Она только для программ внешних организаций. Добавьте организацию на странице «Внешние организации».
      en: It is only for the programs of outside agencies. Add the agency on the Agencies page.
  challenge-over:
    title:
      kk: Кіруге рұқсат уақыты өтіп кетті
      ru: Время на вход вышло
      en: This login attempt has expired
    fix:
      kk: "Батырманы қайта басып, бес минут ішінде қол қойыңыз."
      ru: "Нажмите кнопку ещё раз и подпишите в течение пяти минут."
      en: "Press the button again, and sign within five minutes."
  provider-missing:
    title:
      kk: Бұл рөл белгілі бір көрсетілетін қызметті беруші үшін беріледі
      ru: Эту роль дают для определённого услугодателя
      en: This role needs a provider
    detail: {kk: "Рөл: {role:roles}.", ru: "Роль: {role:roles}.", en: "The role: {role:roles}."}
    fix: {kk: "Көрсетілетін қызметті берушіні де атаңыз.", ru: "Назовите и услугодателя.", en: "Name the provider too."}
  login-failed:
    title: {kk: ЖСН/БСН немесе құпиясөз дұрыс емес, ru: Неверный ИИН/БИН или пароль, en: The IIN or BIN or the password is wrong}
    fix:
      kk: Екеуін де тексеріңіз; құпиясөзді ұмытсаңыз, кеңседен код сұраңыз. Қызметкерге кодты оператор береді.
      ru: Проверьте оба значения; если пароль забыт, попросите код в канцелярии. Сотруднику код выдаёт оператор.
      en: Check both. If you forgot the password, ask for a code at the counter. An official asks the operator.
  session-over:
    title: {kk: Сеанс аяқталды, ru: Сеанс завершён, en: The session has ended}
    fix:
      kk: Жүйеге қайта кіріңіз. Құпиясөзіңізді басқа біреу білуі мүмкін деп ойласаңыз, оны ауыстырыңыз.
      ru: Войдите в систему заново. Если ваш пароль мог узнать кто-то другой, смените его.
      en: Log in again. If somebody else may know your password, change it.
  old-password-wrong:
    title: {kk: Қазіргі құпиясөз дұрыс емес, ru: Нынешний пароль указан неверно, en: The current password is wrong}
    fix:
      kk: Қазір жүйеге кіріп жүрген құпиясөзіңізді енгізіңіз; ұмытсаңыз, операторға хабарласыңыз.
      ru: Введите пароль, с которым вы входите сейчас; если он забыт, обратитесь к оператору.
      en: Enter the password that you log in with now; if you have forgotten it, ask the operator.
  password-too-short:
    title: {kk: Құпиясөз тым қысқа, ru: Пароль слишком короткий, en: The password is too short}
    fix:
      kk: "Кемінде {characters} таңба енгізіңіз; бірнеше сөзден тұратын құпиясөзді есте сақтау оңай."
      ru: "Введите не меньше {characters} знаков; пароль из нескольких слов легко запомнить."
      en: "Enter at least {characters} characters; a password of several words is easy to remember."
  code-not-accepted:
    title: {kk: Бір реттік код қабылданбады, ru: Одноразовый код не принят, en: The one-time code isn't accepted}
    fix:
      kk: Өтініштің нөмірін, ЖСН/БСН мен кодты қолхаттағыдай енгізіңіз.
      ru: Введите номер заявления, ИИН/БИН и код так, как они указаны в расписке.
      en: Enter the application number, the IIN or BIN and the code exactly as printed on the receipt.
  password-code-not-accepted:
    title: {kk: Бір реттік код қабылданбады, ru: Одноразовый код не принят, en: The one-time code isn't accepted}
    fix:
      kk: ЖСН/БСН мен кодты сізге берілгендей енгізіңіз. Код бір рет қана және бірнеше күн жарамды; ескірсе, жаңасын сұраңыз.
      ru: Введите ИИН/БИН и код так, как вам их выдали. Код одноразовый и действует несколько дней; если срок вышел, попросите новый.
      en: Enter the IIN or BIN and the code as you were given them. A code works once, within a few days; ask for a new one if it is too old.
  role-cannot-be-limited:
    title: {kk: Бұл рөл бүкіл жүйеге қолданылады, ru: Эта роль действует во всей системе, en: This role applies to the whole installation}
    detail: {kk: "Рөл: {role:roles}.", ru: "Роль: {role:roles}.", en: "The role: {role:roles}."}
    fix:
      kk: Адам барлық мекеменің деректерін көре алатын болса, рөлді мекемені көрсетпей беріңіз.
      ru: Если человеку можно видеть данные всех учреждений, выдайте роль без указания учреждения.
      en: If the person may see the data of all offices, grant the role without naming one.
  body-missing:
    title:
      kk: Бұл рөл бағаланатын белгілі бір орган үшін беріледі
      ru: Эту роль дают для определённого оцениваемого органа
      en: This role needs an evaluated body
    detail: {kk: "Рөл: {role:roles}.", ru: "Роль: {role:roles}.", en: "The role: {role:roles}."}
    fix:
      kk: "Органды да атаңыз; есеп беретін ұйымның қызметкері үшін ұйымның БСН-ін де көрсетіңіз."
      ru: "Назовите и орган; для того, кто отчитывается за организацию, укажите также её БИН."
      en: "Name the body too. For an organisation's reporter, also give the organisation's BIN."
  account-there:
    title:
      kk: Бұл ЖСН/БСН бойынша есептік жазба бар
      ru: Для этого ИИН/БИН уже есть учётная запись
      en: This IIN or BIN has an account already
    fix:
      kk: Нөмірді тексеріңіз. Дұрыс болса, бар жазбаға рөл қосыңыз.
      ru: Проверьте номер. Если он верен, добавьте роль к имеющейся записи.
      en: Check the number. If it is right, add the role to that account.
  installation-code-not-accepted:
    title: {kk: "Код қабылданбады", ru: "Код не принят", en: "The code isn't accepted"}
    fix: {kk: "Оны жүйе іске қосылған терезеде жазылғандай енгізіңіз.", ru: "Введите его так, как он напечатан там, где запустили систему.", en: "Enter it as it was printed where the system was started."}
  operator-there:
    title: {kk: "Жүйенің операторы бар", ru: "Оператор системы уже есть", en: "The system has an operator already"}
    fix: {kk: "Басқа операторды сол тағайындайды.", ru: "Другого оператора назначит он.", en: "The existing operator can appoint other operators."}
  no-account-yet:
    title:
      kk: Бұл ЖСН/БСН бойынша есептік жазба жоқ
      ru: Для этого ИИН/БИН нет учётной записи
      en: This IIN or BIN has no account
    fix:
      kk: Нөмірді тексеріңіз. Жаңа қызметкерге алдымен есептік жазба ашылады.
      ru: Проверьте номер. Новому сотруднику сначала открывают учётную запись.
      en: Check the number. For a new official, open an account first.
  unknown-account:
    title: {kk: "Мұндай адам тіркелмеген", ru: "Такой человек не зарегистрирован", en: "No such person is registered"}
    fix:
      kk: "Тізімнен таңдаңыз немесе операторға хабарласыңыз."
      ru: "Выберите человека из списка или обратитесь к оператору."
      en: "Choose somebody from the list, or ask the operator."
  account-erased:
    title: {kk: Бұл адамның деректері жойылған, ru: Данные этого лица удалены, en: This person's data was erased}
    fix:
      kk: Қажет болса, ЖСН/БСН бойынша жаңа есептік жазба ашыңыз.
      ru: При необходимости откройте новую учётную запись по ИИН/БИН.
      en: Open a new account for the IIN or BIN if one is needed.
  already-claimed:
    title: {kk: Жеке кабинет ашылып қойған, ru: Личный кабинет уже открыт, en: The personal cabinet is open already}
    fix:
      kk: Құпиясөзіңізбен кіріңіз. Осы өтініш кабинетте көрінбесе, кодты қазіргі құпиясөзіңізбен бірге енгізіңіз. Құпиясөзді білмесеңіз, кеңседен код сұраңыз.
      ru: Войдите со своим паролем. Если этого заявления нет в кабинете, введите код вместе с нынешним паролем. Если пароля вы не знаете, попросите код в канцелярии.
      en: Log in with your password. If this application is missing from the cabinet, enter the code together with your current password. If you don't know the password, ask for a code at the counter.
  cases-open:
    title: {kk: Бұл адамның аяқталмаған істері бар, ru: У этого лица есть незавершённые дела, en: This person has cases that haven't ended}
    detail: {kk: "Өтініштер: {numbers}.", ru: "Заявления: {numbers}.", en: "Applications: {numbers}."}
    fix:
      kk: Істер аяқталғаннан кейін және сақтау мерзімі өткен соң қайталаңыз.
      ru: Повторите после завершения дел и истечения срока хранения.
      en: Try again when the cases have ended and their retention period is over.
  retention-runs:
    title: {kk: Сақтау мерзімі әлі өткен жоқ, ru: Срок хранения ещё не истёк, en: The retention period isn't over}
    detail: {kk: "Мерзімнің соңы: {until}.", ru: "Окончание срока: {until}.", en: "It ends on {until}."}
    fix:
      kk: Осы күннен кейін қайталаңыз.
      ru: Повторите после этой даты.
      en: Try again after that day.
  identity-not-seen:
    title:
      kk: Жеке басын куәландыратын құжат көрсетілмеді
      ru: Документ, удостоверяющий личность, не проверен
      en: The identity document wasn't seen
    fix:
      kk: Құжатын көрсетуді сұраңыз, содан кейін белгі қойыңыз.
      ru: Попросите показать документ и поставьте отметку.
      en: Ask for the document, then tick it.
  not-at-the-counter:
    title:
      kk: Лауазымды тұлғаға код кеңседе берілмейді
      ru: Должностному лицу код в канцелярии не выдают
      en: An official cannot get a code at the counter
    fix:
      kk: Кодты жүйе операторы береді.
      ru: Код выдаст оператор системы.
      en: Officials get their codes from the system's operator.
  operator-may-not-set-password:
    title: {kk: Оператор құпиясөз орнатпайды, ru: Оператор не задаёт пароли, en: An operator sets no password}
    fix:
      kk: Бір реттік код беріңіз; құпиясөзді адам өзі таңдайды.
      ru: "Выдайте одноразовый код: пароль человек выберет сам."
      en: Give a one-time code, and the person chooses the password.
  account-of-citizen:
    title: {kk: Бұл адам қызметкер емес немесе оның өз істері бар, ru: Этот человек не сотрудник или у него есть свои дела, en: This person is not an official or has cases of their own}
    fix:
      kk: Азамат кодты кеңседен алады, ал пошта мекенжайын өзі өзгертеді. Бұл мүмкін болмаса, кодты сервердің пәрмен жолынан беріңіз.
      ru: Гражданин получает код в канцелярии, а адрес почты меняет сам. Если это невозможно, выдайте код из командной строки сервера.
      en: A citizen gets a code at the counter, and changes the e-mail address themselves. If that is impossible, give the code on the server, with `reglament account code`.
  fresh-login-needed:
    title: {kk: Бұл сіз екеніңізді растаңыз, ru: "Подтвердите, что это вы", en: Confirm that it is you}
    fix:
      kk: Құпиясөзіңізді енгізіңіз немесе жүйеден шығып, қайта кіріңіз де, өзгерісті 15 минут ішінде енгізіңіз.
      ru: Введите свой пароль либо выйдите, войдите снова и внесите изменение в течение 15 минут.
      en: Enter your password, or log in again and make the change within 15 minutes.
  no-newcomer:
    title: {kk: Бұл адамның мұнда ісі бар, ru: У этого лица здесь уже есть дело, en: This person has a case here already}
    fix:
      kk: Өтінішін тауып, кодты сол бетте беріңіз. Таба алмасаңыз, кодты жүйе операторы береді.
      ru: Найдите его заявление и выдайте код на странице заявления. Если не находите, код выдаст оператор системы.
      en: Find their application and give the code on its page. If you can't find it, the system's operator gives one.
  account-in-use:
    title: {kk: Бұл адамның мұнда кабинеті бар, ru: У этого лица здесь уже есть кабинет, en: This person has a cabinet here already}
    fix:
      kk: Ол өз құпиясөзімен немесе ЭЦҚ-мен кіреді. Құпиясөзін ұмытса, кодты жүйе операторы береді.
      ru: Вход — по своему паролю или с ЭЦП. Если пароль забыт, код выдаст оператор системы.
      en: They log in with their password or their EDS. If the password is forgotten, the system's operator gives a code.
  not-an-executor:
    title: {kk: Бұл қызметкер орындаушы емес, ru: Этот сотрудник не является исполнителем, en: This official isn't an executor}
    fix:
      kk: Осы көрсетілетін қызметті берушінің орындаушысын таңдаңыз.
      ru: Выберите исполнителя этого услугодателя.
      en: Choose an executor of this provider.
  still-in-office:
    title: {kk: Бұл адам әлі қызметте, ru: Это лицо ещё исполняет обязанности, en: This person still holds official roles}
    detail: {kk: "Рөлдері: {roles:roles}.", ru: "Роли: {roles:roles}.", en: "The roles are: {roles:roles}."}
    fix:
      kk: Алдымен барлық рөлін алып тастаңыз, содан кейін қайталаңыз.
      ru: Сначала отзовите все роли, затем повторите.
      en: Remove all roles first, then try again.
  grant-runs:
    title: {kk: "Тағайындалғаны әлі күшінде немесе есеп айырысу аяқталмаған", ru: "Назначенное ещё действует или расчёты не закончены", en: "A benefit is still active, or money is still owed"}
    detail: {kk: "Істер: {numbers}.", ru: "Дела: {numbers}.", en: "Cases: {numbers}."}
    fix: {kk: "Бәрі төленгеннен немесе тоқтатылғаннан және артық төленгені қайтарылғаннан кейін қайталаңыз.", ru: "Повторите, когда всё будет выплачено или прекращено, а излишне выплаченное возвращено.", en: "Try again when everything is paid or stopped, and any overpayment is repaid."}
  name-not-confirmed:
    title: {kk: "Бұл ЖСН жүйеде мүлде басқа аты-жөнімен тіркелген", ru: "Этот ИИН известен системе под совсем другим именем", en: "This IIN is known under a wholly different name"}
    fix: {kk: "ЖСН-ді құжатпен салыстырыңыз. Ол дұрыс болса, нысанды жібергеннен кейін шығатын белгімен растаңыз.", ru: "Сверьте ИИН с документом. Если он верен, подтвердите это отметкой, которая появится после отправки формы.", en: "Compare the IIN with the document. If it is right, confirm that with the checkbox that appears once the form is sent."}
