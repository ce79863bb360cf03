# Texts of the operator's commands for people and for the bodies in which they sit.
commands:
  take-over-act:
    rare: [zone]
    title: {kk: "Өз өңіріңізге енгізу", ru: "Ввести в своём регионе", en: "Introduce it in your region"}
    effect:
      kk: Осы қызмет сіздің актіңіз бойынша жарияланады. Алдымен актіні атаңыз; сомаларды, мерзімдерді және деректемелерді келесі бетте растайсыз.
      ru: Эта услуга будет опубликована по вашему акту. Сначала назовите акт; суммы, сроки и реквизиты вы подтвердите на следующей странице.
      en: This service will be published under your own act. Name the act first; you confirm its amounts, time limits and requisites on the next page.
    fields:
      code:
        title: {kk: "Актінің қысқа аты, латынша", ru: "Короткое имя акта латиницей", en: "A short name of the act"}
        hint: {kk: "Өңір мен жыл: кіші латын әріптері, цифрлар және дефис, мысалы abai-2027", ru: "Регион и год: строчные латинские буквы, цифры и дефис, например abai-2027", en: "Region and year in small Latin letters, digits and hyphens, for example abai-2027"}
      name: {title: {kk: "Қызметті кім көрсетеді", ru: "Кто оказывает услугу", en: "Who provides the service"}}
      number: {title: {kk: "Актінің нөмірі", ru: "Номер акта", en: "Number of the act"}}
      since: {title: {kk: "Қай күннен бастап қолданылады", ru: "С какого дня действует", en: "First day in force"}}
      also: {title: {kk: "Актіңізде тағы қандай қызметтер бар", ru: "Какие ещё услуги есть в вашем акте", en: "Which other services your act has"}}
      units:
        title: {kk: "Кенттеріңіз бен ауылдық округтеріңіз", ru: "Ваши посёлки и сельские округа", en: "Your settlements"}
        hint:
          kk: "Әрқайсысы жеке жолда. Атауы тілге қарай өзгерсе: қазақша / орысша / ағылшынша"
          ru: "По одному в строке. Если название зависит от языка: на казахском / на русском / на английском"
          en: "One on each line. Where the name differs by language: Kazakh / Russian / English"
      offices: {title: {kk: "Мына органның орнында сізде кім", ru: "Кто у вас вместо этого органа", en: "The corresponding office in your region"}}
      policies:
        title: {kk: "Бақылау ережелері", ru: "Правила контроля", en: "Policies"}
        hint:
          kk: Олар бір қызметкердің жалғыз өзі ақшаға немесе шешімге билік етуіне жол бермейді. Кейін оларды «Бақылау ережелері» бетінде өзгертуге болады.
          ru: Они не дают одному сотруднику в одиночку распорядиться деньгами или решением. Позже их можно изменить на странице «Правила контроля».
          en: They keep one official from controlling money or a decision alone. You can change them later on the Policies page.
  set-figure:
    title: {kk: "Көрсеткішті енгізу", ru: "Внести показатель", en: "Enter the figure"}
    effect:
      kk: Осы күннен бастап сомалар мен табыс шегі осы бойынша есептеледі, қаралып жатқан істерде де. Бұрын есептелгені өзгермейді.
      ru: С этого дня по нему считают суммы и порог дохода, в том числе в идущих делах. Уже посчитанное не изменится.
      en: From that day, amounts and income limits are calculated with this figure, including in open cases. Earlier calculations do not change.
    fields:
      figure: {title: {kk: "Көрсеткіш", ru: "Показатель", en: "Figure"}}
      tenge: {title: {kk: "Мөлшері, теңге", ru: "Размер, тенге", en: "How much, in tenge"}, format: money}
      since:
        title: {kk: "Қай күннен бастап", ru: "С какого дня", en: "From which day"}
        hint: {kk: "Қатені түзету үшін сол күнді қайта көрсетіңіз", ru: "Чтобы исправить ошибку, укажите тот же день", en: "To correct a mistake, enter the same day again"}
      source:
        title: {kk: "Немен белгіленген", ru: "Чем установлен", en: "Source"}
        hint: {kk: "Заң немесе статистика дерегі", ru: "Закон или данные статистики", en: "The law or the official statistics"}
  open-account:
    title: {kk: "Адам қосу", ru: "Добавить человека", en: "Add a person"}
    effect:
      kk: Ол есептік жазба алады. Кіру үшін оған бір реттік код беріңіз, құпиясөзді өзі таңдайды.
      ru: У человека появится учётная запись. Выдайте ему одноразовый код, и он сам выберет пароль.
      en: The person gets an account. Give them a one-time code, and they choose the password themselves.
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
  hold-roles:
    title: {kk: "Рөлдерін өзгерту", ru: "Изменить роли", en: "Change the roles"}
    effect:
      kk: Белгіленген рөлдер ғана қалады. Алынған рөл бес секунд ішінде тоқтайды, жаңа рөл он бес минут ішінде көрінеді.
      ru: Останутся только отмеченные роли. Снятая роль перестанет действовать в течение пяти секунд, а новая появится в течение пятнадцати минут.
      en: Only the ticked roles are kept. A removed role stops working within five seconds, and a new one appears within fifteen minutes.
  name-reporter:
    title: {kk: "Ұйым бойынша мәлімет беруді тапсыру", ru: "Поручить сведения об организации", en: "Make them the reporter for an organisation"}
    effect:
      kk: Адам бағалауға осы ұйымның мәліметтерін енгізе алады.
      ru: Человек сможет вносить сведения этой организации в оценку.
      en: They can report this organisation's facts in evaluations.
    fields:
      provider:
        title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}
        hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}
        format: digits
      body: {title: {kk: "Ұйымды қай орган басқарады", ru: "Какой орган управляет организацией", en: "Which body manages it"}}
  give-password-code:
    title: {kk: "Бір реттік код беру", ru: "Выдать одноразовый код", en: "Give a one-time code"}
    effect:
      kk: Код осында бір рет көрсетіледі. Онымен адам жаңа құпиясөз таңдайды, бұрынғы код жарамсыз болады.
      ru: Код появится здесь один раз. С ним человек выберет новый пароль, прежний код перестанет действовать.
      en: The code is shown here once. The person uses it to choose a new password. Any earlier code stops working.
    fields:
      name: {title: {kk: "Кімге", ru: "Кому", en: "To whom"}}
  call-otherwise:
    title: {kk: "Аты-жөнін түзету", ru: "Исправить имя", en: "Correct the name"}
    effect:
      kk: Жаңа құжаттарда адам осылай аталады. Бұрын берілгендері өзгермейді.
      ru: В новых документах человек будет назван так. Выданные раньше не изменятся.
      en: New documents use this name. Documents issued earlier do not change.
    fields:
      name: {title: {kk: "Аты-жөні", ru: "Фамилия и имя", en: "Name"}}
  give-contact:
    title: {kk: "Хаттар мекенжайын өзгерту", ru: "Изменить адрес для писем", en: "Change the e-mail address"}
    effect:
      kk: Жұмысы туралы хаттар осы мекенжайға, осы тілде барады.
      ru: Письма о работе будут приходить сюда и на этом языке.
      en: E-mails about their work are sent to this address, in this language.
    fields:
      language: {title: {kk: "Хаттардың тілі", ru: "Язык писем", en: "Language of e-mails"}}
  form-body:
    title: {kk: "Орган құру", ru: "Создать орган", en: "Form the body"}
    effect:
      kk: Содан кейін оның мүшелерін тағайындауға болады, ал өтінімдер оның қарауына түседі.
      ru: После этого можно назначить его членов, и заявки попадут к нему на рассмотрение.
      en: Its members can then be appointed, and it can hear applications.
    fields:
      kind: {title: {kk: "Не шешеді", ru: "Кто решает", en: "Who decides"}}
      provider: {title: {kk: "Кімнің жанында", ru: "При ком", en: "For whom"}}
  appoint:
    title: {kk: "Тағайындау", ru: "Назначить", en: "Appoint"}
    effect:
      kk: Осы күннен бастап болатын отырыстарға адам шақырылады.
      ru: С этого дня человека приглашают на заседания.
      en: From that day they are invited to sittings.
    fields:
      seat: {title: {kk: "Лауазымы", ru: "Кем", en: "As"}}
      account:
        title: {kk: "Кімді", ru: "Кого", en: "Whom"}
        hint: {kk: "Тізімде осы рөлі бар адамдар. Адам жоқ болса, алдымен оған «Адамдар» бетінде рөл беріңіз", ru: "В списке те, у кого есть такая роль. Если человека нет, сначала дайте ему роль на странице «Люди»", en: "People who hold this role. If somebody is missing, first give them the role on the page “People”"}
      since: {title: {kk: "Бірінші күні", ru: "Первый день", en: "First day"}}
  appoint-by-name:
    title: {kk: "Есептік жазбасыз тағайындау", ru: "Назначить без учётной записи", en: "Appoint without an account"}
    effect:
      kk: Бұл адам жүйеге кірмейді және шақыру алмайды. Оның қатысуын, дауысын және қағаздағы қолын хатшы енгізеді.
      ru: Этот человек не входит в систему и не получает приглашений. Его присутствие, голос и подпись на бумаге вносит секретарь.
      en: This person does not log in and gets no invitations. The secretary records their attendance, vote and signature on paper.
    fields:
      seat: {title: {kk: "Лауазымы", ru: "Кем", en: "As"}}
      name:
        title: {kk: "Аты-жөні", ru: "Фамилия и имя", en: "Name"}
        hint: {kk: "Хаттамада осылай жазылады", ru: "Так будет напечатано в протоколе", en: "As the protocol will print it"}
      since: {title: {kk: "Бірінші күні", ru: "Первый день", en: "First day"}}
      iin:
        title: {kk: "ЖСН", ru: "ИИН", en: "IIN"}
        hint: {kk: "ЖСН болса, жүйе оны өз ісін қараудан өзі шеттетеді. Болмаса, мұны хатшы қадағалайды", ru: "По ИИН система сама отведёт его от собственного дела. Без ИИН за этим следит секретарь", en: "With an IIN, the system recuses them from their own case. Without one, the secretary must see to that"}
  relieve:
    title: {kk: "Босату", ru: "Освободить", en: "Relieve"}
    effect:
      kk: Осы күннен бастап адам отырыстарға шақырылмайды. Бұрынғы дауыстары сақталады.
      ru: С этого дня человека не приглашают на заседания. Прежние голоса остаются.
      en: From that day they are no longer invited to sittings. Their earlier votes are kept.
    fields:
      seat: {title: {kk: "Лауазымы", ru: "Кто он там", en: "Their seat"}}
      account: {title: {kk: "Кімді", ru: "Кого", en: "Whom"}}
      until: {title: {kk: "Лауазымсыз бірінші күні", ru: "Первый день без этой должности", en: "First day without the seat"}}

fields:
  grants: {title: {kk: "Рөлдері", ru: "Роли", en: "Roles"}}

values:
  everywhere: {kk: "Бүкіл жүйе", ru: "Вся система", en: "The whole system"}
