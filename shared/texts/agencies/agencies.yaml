problems:
  unknown-agency:
    title: {kk: Мұндай сыртқы ұйым жоқ, ru: Такой внешней организации нет, en: There is no such agency}
    fix:
      kk: Атауын сыртқы ұйымдар тізімінен тексеріңіз.
      ru: Сверьте имя со списком внешних организаций.
      en: Check the name in the list of agencies.
  agency-name-taken:
    title: {kk: "«{name}» атауы бос емес", ru: "Имя «{name}» уже занято", en: "The name “{name}” is taken"}
    fix:
      kk: Басқа атау таңдаңыз. Ажыратылған ұйымның атауы қайта берілмейді, әйтпесе оның ескі құпия кілттері қайта іске қосылар еді.
      ru: Выберите другое имя. Имя отключённой организации повторно не выдаётся, иначе снова заработали бы её старые секреты.
      en: Choose another name. An ended agency's name is never reused, because its old secrets would work again.
  agency-ended:
    title: {kk: "«{name}» ұйымы ажыратылған", ru: "Организация «{name}» отключена", en: "The agency “{name}” was ended"}
    fix:
      kk: Оны қайта қосу үшін басқа атаумен жаңадан қосыңыз.
      ru: Чтобы снова дать ей доступ, добавьте её под другим именем.
      en: To give it access again, add it under another name.
  agency-secrets-already-issued:
    title: {kk: Құпия кілттер бұрын берілген, ru: Секреты уже выданы, en: The secrets were already issued}
    fix:
      kk: Олар қайта көрсетілмейді. Жоғалып қалса, оларды жаңартыңыз.
      ru: Повторно они не показываются. Если они потеряны, обновите их.
      en: They aren't shown again. If they are lost, renew them.
  agency-lacks-right:
    title: {kk: Ұйымның бұған құқығы жоқ, ru: У организации нет такого права, en: The agency lacks the right to do this}
    fix:
      kk: "Оператордан мына құқықтардың бірін сұраңыз: {rights}."
      ru: "Запросите у оператора одно из этих прав: {rights}."
      en: "Ask the operator for one of these rights: {rights}."
  invalid-agency-name:
    title: {kk: Бұл атау жарамайды, ru: Это имя не подходит, en: This name can't be used}
    fix:
      kk: "Әріптен бастап, 63-ке дейін кіші латын әрпін, цифр және дефис жазыңыз. Мына атауларды жүйе өзі қолданады: {reserved}."
      ru: "Введите до 63 строчных латинских букв, цифр и дефисов, начиная с буквы. Эти имена заняты самой системой: {reserved}."
      en: "Use up to 63 lowercase Latin letters, digits and hyphens, starting with a letter. These names are reserved: {reserved}."
  invalid-agency-url:
    title: {kk: Бұл мекенжай жарамайды, ru: Этот адрес не подходит, en: This address can't be used}
    fix:
      kk: Сервер атауын тексеріп, толық HTTPS мекенжайын бос орынсыз, логинсіз, құпиясөзсіз және «#» белгісінсіз жазыңыз. HTTP тек осы компьютер (127.0.0.1) үшін жарайды.
      ru: Проверьте имя сервера и укажите полный адрес HTTPS без пробелов, логина, пароля и знака «#». HTTP допустим только для этого же компьютера (127.0.0.1).
      en: Check the host name, and give a full https:// address without spaces, a user name, password or “#”. Plain http:// is allowed only for this machine (127.0.0.1).
  invalid-portal-keys:
    title: {kk: Бұл кілттер жарамайды, ru: Эти ключи не подходят, en: These keys can't be used}
    fix:
      kk: Порталдың қолтаңбаны тексеретін ашық кілттерін JWKS пішімінде беріңіз, 20-дан аспасын. Жабық кілттер мен 2048 биттен қысқа RSA кілттері қабылданбайды.
      ru: Передайте открытые ключи подписи портала в формате JWKS, не больше 20. Закрытые ключи и ключи RSA короче 2048 бит не принимаются.
      en: Give the portal's public signing keys as a JWKS, at most 20. Private keys and RSA keys shorter than 2048 bits are refused.
  unknown-agency-procedure:
    title: {kk: "«{procedure}» деген рәсім жоқ", ru: "Процедуры «{procedure}» нет", en: "There is no procedure “{procedure}”"}
    fix:
      kk: "Мыналардың бірін көрсетіңіз: {known}."
      ru: "Укажите одну из этих: {known}."
      en: "Name one of these: {known}."
  agency-needs-procedure:
    title: {kk: Бірде-бір рәсім көрсетілмеген, ru: Не указана ни одна процедура, en: No procedure is named}
    fix:
      kk: Бұл құқықтар тек көрсетілген рәсімдердің істеріне қолданылады. Кемінде біреуін көрсетіңіз.
      ru: Эти права действуют только для дел указанных процедур. Укажите хотя бы одну.
      en: These rights apply only to the cases of named procedures. Name at least one.
  answers-right-and-questions-go-together:
    title:
      kk: Жауап беру құқығы мен сұрақтар бірге беріледі
      ru: Право отвечать и вопросы указываются вместе
      en: The right “answers” and its questions go together
    fix:
      kk: Құқықты да, кемінде бір сұрақты да көрсетіңіз немесе екеуін де алып тастаңыз.
      ru: Укажите и право, и хотя бы один вопрос либо уберите и то и другое.
      en: Give both the right and at least one question, or neither.
  portal-right-and-settings-go-together:
    title:
      kk: Портал құқығы мен оның баптаулары бірге беріледі
      ru: Право портала и его настройки указываются вместе
      en: The right “portal” and its settings go together
    fix:
      kk: Құқықты, токен шығарушыны, алушыны және кілттерді түгел көрсетіңіз немесе бәрін, ЖСН өрісін де, алып тастаңыз.
      ru: Укажите право, издателя токенов, получателя и ключи либо уберите всё это, как и поле с ИИН.
      en: Give the right, the issuer, the audience and the keys, or none of them and no claim for the IIN.
  list-still-being-granted:
    title:
      kk: Тізім бекітілді, бірақ ондағы адамдарға көмек әлі тағайындалып жатыр
      ru: Список утверждён, но помощь людям из него ещё назначается
      en: The list is approved, but its people are still being granted the benefit
    fix:
      kk: Сұрауды бірнеше секундтан кейін қайталаңыз.
      ru: Повторите запрос через несколько секунд.
      en: Repeat the request in a few seconds.
  unknown-feed-cursor:
    title: {kk: Оқиғалар таспасының курсоры белгісіз, ru: Курсор ленты событий неизвестен, en: The feed doesn't know this cursor}
    fix:
      kk: Таспаны `after` параметрінсіз басынан оқып, `id` мәні сізде бар оқиғаларды өткізіп жіберіңіз.
      ru: Прочитайте ленту с начала, без параметра `after`, и пропустите события, чей `id` у вас уже есть.
      en: Read the feed from the start, without `after`, and skip the events whose `id` you already have.
  account-closed-to-portals:
    title:
      kk: Басқа портал арқылы есептік жазбаны басқаруға болмайды
      ru: Через другой портал нельзя управлять учётной записью
      en: An account can't be managed through another portal
    fix:
      kk: Reglament жүйесіне ЭЦҚ немесе құпиясөз арқылы тікелей кіріңіз.
      ru: Войдите в Reglament напрямую, по ЭЦП или паролю.
      en: Log in to Reglament directly, with a certificate or a password.
  procedure-closed-to-portal:
    title:
      kk: Бұл қызмет осы портал арқылы көрсетілмейді
      ru: Эта услуга не оказывается через этот портал
      en: This service isn't offered through this portal
    fix:
      kk: Reglament жүйесіне тікелей кіріңіз немесе көрсетілетін қызметті берушінің кеңсесіне хабарласыңыз.
      ru: Войдите в Reglament напрямую или обратитесь в канцелярию услугодателя.
      en: Log in to Reglament directly, or go to the provider's counter.
