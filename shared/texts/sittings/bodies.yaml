commands:
  form-body:
    title: {kk: "Орган құру", ru: "Создать орган", en: "Form the body"}
    effect:
      kk: Содан кейін оның мүшелерін тағайындауға болады, ал өтініштер оның қарауына түседі.
      ru: После этого можно назначить его членов, и заявления попадут к нему на рассмотрение.
      en: Its members can then be appointed, and it can hear applications.
    done: {kk: "Орган құрылды", ru: "Орган создан", en: "The body is formed"}
    fields:
      kind: {title: {kk: "Не шешеді", ru: "Кто решает", en: "Who decides"}}
      provider: {title: {kk: "Кімнің жанында", ru: "При ком", en: "For whom"}}
  appoint:
    title: {kk: "Тағайындау", ru: "Назначить", en: "Appoint"}
    effect:
      kk: Осы күннен бастап болатын отырыстарға адам шақырылады.
      ru: С этого дня человека приглашают на заседания.
      en: From that day they are invited to sittings.
    done: {kk: "Тағайындау жазылды", ru: "Назначение записано", en: "The appointment is recorded"}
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
    done: {kk: "Тағайындау жазылды", ru: "Назначение записано", en: "The appointment is recorded"}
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
    done: {kk: "Міндетінен босату жазылды", ru: "Освобождение от обязанностей записано", en: "The person is relieved"}
    fields:
      seat: {title: {kk: "Лауазымы", ru: "Кто он там", en: "Their seat"}}
      account: {title: {kk: "Кімді", ru: "Кого", en: "Whom"}}
      until: {title: {kk: "Лауазымсыз бірінші күні", ru: "Первый день без этой должности", en: "First day without the seat"}}

fields:
  grants: {title: {kk: "Рөлдері", ru: "Роли", en: "Roles"}}

values:
  everywhere: {kk: "Бүкіл жүйе", ru: "Вся система", en: "The whole system"}

problems:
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
  appointment-ends-earlier:
    title: {kk: "Тағайындаудың аяқталуын тек ертерек күнге ауыстыруға болады", ru: "Окончание назначения можно перенести только на более ранний день", en: "An appointment's end can only be brought forward"}
    detail: {kk: "Жазылған аяқталу күні: {until}.", ru: "Записанный день окончания: {until}.", en: "Its recorded end is {until}."}
    fix:
      kk: Ұзарту үшін адамды сол күннен бастап қайта тағайындаңыз.
      ru: Чтобы продлить назначение, назначьте человека заново с этого дня.
      en: To extend it, appoint the person again from that day.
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
      kk: Бұл өтінішті басқа орган қарайды
      ru: Это заявление рассматривает другой орган
      en: Another body decides on this application
    fix:
      kk: Өтінішті өзін қарайтын органның отырысына енгізіңіз.
      ru: Внесите его в повестку того органа, который его рассматривает.
      en: Put it on the agenda of the body that decides on it.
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
      kk: Істі тексерген адам ол бойынша дауыс бермеуі үшін ЖСН керек.
      ru: ИИН нужен, чтобы тот, кто проверял дело, не голосовал по нему.
      en: The IIN is needed so that nobody votes on a case that they have checked.
