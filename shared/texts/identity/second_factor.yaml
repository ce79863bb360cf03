commands:
  reset-second-factor:
    title: {kk: "Екінші факторды өшіру", ru: "Сбросить второй фактор", en: "Reset the second factor"}
    effect:
      kk: Алдымен сұрап тұрған адамның өзі екеніне көз жеткізіңіз. Қолданбадағы кодтары мен резервтік кодтары жарамсыз болады, барлық сеанстары аяқталады. Жаңа қолданбаны оның құпиясөзін білетін адам 7 күн ішінде қоса алады.
      ru: Сначала убедитесь, что просит сам человек. Коды из его приложения и резервные коды перестанут действовать, все сеансы завершатся. Подключить новое приложение в течение 7 дней сможет тот, кто знает его пароль.
      en: First make sure that the request comes from this person. Their app's codes and their recovery codes stop working, and all their sessions end. Whoever knows their password can then set up a new app within 7 days.
    done: {kk: "Екінші фактор өшірілді", ru: "Второй фактор сброшен", en: "The second factor is reset"}
    fields:
      name: {title: {kk: "Кімнің", ru: "Чей", en: "Whose"}}

problems:
  second-factor-needed:
    title: {kk: Растау коды қажет, ru: Нужен код подтверждения, en: A verification code is needed}
    fix:
      kk: Аутентификатор қолданбасындағы алты таңбалы кодты немесе резервтік кодтардың бірін енгізіңіз.
      ru: Введите шестизначный код из приложения-аутентификатора или один из резервных кодов.
      en: Enter the six-digit code from your authenticator app, or one of your recovery codes.
  second-factor-not-set-up:
    title: {kk: Құпиясөздің өзі жеткіліксіз, ru: Одного пароля недостаточно, en: A password alone is not enough}
    detail:
      kk: Сіздің рөліңізге екінші фактор қажет, ал ол әлі қосылмаған.
      ru: Для вашей роли нужен второй фактор, а он ещё не подключён.
      en: Your role needs a second factor, and you have none yet.
    fix:
      kk: Порталға құпиясөзбен кіріп, аутентификатор қолданбасын қосыңыз немесе ЭЦҚ арқылы кіріңіз.
      ru: Войдите на портал с паролем и подключите приложение-аутентификатор либо войдите с ЭЦП.
      en: Log in to the portal with your password to set up an authenticator app, or log in by certificate.
  second-factor-needs-operator-code:
    title: {kk: Оператордың коды қажет, ru: Нужен код оператора, en: The operator's code is needed}
    detail:
      kk: Сіздің рөліңізге екінші фактор қажет. Оны тек құпиясөзбен қосу мерзімі өтіп кетті.
      ru: Для вашей роли нужен второй фактор. Срок, в который его можно подключить по одному паролю, истёк.
      en: Your role needs a second factor, and the time to set it up with the password alone is over.
    fix:
      kk: Оператордан бір реттік код алып, сол арқылы құпиясөз таңдаңыз немесе ЭЦҚ арқылы кіріңіз. Жалғыз оператор кодты сервердің пәрмен жолынан алады.
      ru: Получите у оператора одноразовый код и выберите с ним пароль либо войдите с ЭЦП. Единственный оператор получает код в командной строке сервера.
      en: Get a one-time code from the operator and choose a password with it, or log in by certificate. A sole operator gets the code on the server, with `reglament account code`.
  login-ticket-no-longer-valid:
    title: {kk: Бұл қадам енді жарамсыз, ru: Этот шаг больше не действителен, en: This step is no longer valid}
    detail:
      kk: Ол бұрын орындалған немесе құпиясөз енгізілгеннен бері 15 минуттан астам уақыт өтті.
      ru: Он уже выполнен, или после ввода пароля прошло больше 15 минут.
      en: It was already completed, or the password was entered more than 15 minutes ago.
    fix: {kk: Құпиясөзді қайта енгізіңіз., ru: Введите пароль ещё раз., en: Enter your password again.}
  second-factor-wrong:
    title: {kk: Код қате немесе бұрын пайдаланылған, ru: Код неверен или уже использован, en: The code is wrong or was already used}
    fix:
      kk: Қолданбада келесі код шыққанда, соны енгізіңіз. Телефондағы уақыттың дұрыс екенін тексеріңіз.
      ru: Дождитесь следующего кода в приложении и введите его. Проверьте, верное ли время на телефоне.
      en: Wait for the next code in the app and enter it. Check that the phone's clock is right.
  no-second-factor:
    title: {kk: Екінші фактор қосылмаған, ru: Второй фактор не подключён, en: No second factor is set up}
    fix:
      kk: Оны есептік жазбаның иесі өз бетінде қосады.
      ru: Его подключает владелец учётной записи на своей странице.
      en: The account's holder sets one up on their account page.
  second-factor-required-by-policy:
    title: {kk: Екінші факторды өшіруге болмайды, ru: Второй фактор нельзя отключить, en: The second factor cannot be removed}
    detail:
      kk: Сіздің рөліңізге екінші фактор қажет.
      ru: Для вашей роли нужен второй фактор.
      en: Your role needs a second factor.
    fix:
      kk: Телефоныңызды ауыстырсаңыз, екінші факторды жаңа телефонға көшіріңіз.
      ru: Если вы меняете телефон, перенесите второй фактор на новый.
      en: If you are changing your phone, move the second factor to the new one.
  second-factor-only-for-officials:
    title: {kk: Екінші фактор тек қызметкерлерге арналған, ru: Второй фактор доступен только сотрудникам, en: Only officials can have a second factor}
    fix: {kk: Құпиясөзбен немесе ЭЦҚ арқылы кіріңіз., ru: Входите с паролем или с ЭЦП., en: Log in by password or by certificate.}
  cannot-reset-own-second-factor:
    title: {kk: Өз екінші факторыңызды бұлай өшіре алмайсыз, ru: Свой второй фактор сбросить нельзя, en: You cannot reset your own second factor}
    fix:
      kk: Резервтік кодты пайдаланыңыз немесе басқа оператордан сұраңыз.
      ru: Воспользуйтесь резервным кодом или попросите другого оператора.
      en: Use a recovery code, or ask another operator.
