# What an account's holder is told, by the kind of change in the event AccountChanged.
code-issued:
  kk: Кабинетіңізге құпиясөз таңдауға арналған бір реттік код берілді.
  ru: Выдан одноразовый код для выбора пароля к вашему кабинету.
  en: A one-time code for choosing a password to your account was issued.
code-requested:
  kk: Кеңсе кабинетіңізге код сұрады. Онымен құпиясөзді тек екінші қызметкер растағаннан кейін ауыстыруға болады.
  ru: Канцелярия запросила код к вашему кабинету. Сменить с ним пароль можно только после подтверждения вторым сотрудником.
  en: A counter asked for a code to your account. It can replace your password only after a second official confirms it.
name-requested:
  kk: Кеңсе кабинетіңіздегі аты-жөнді өзгертуді сұрады. Ол екінші қызметкер растағаннан кейін ғана өзгереді.
  ru: Канцелярия запросила смену имени в вашем кабинете. Оно изменится только после подтверждения вторым сотрудником.
  en: A counter asked to change the name in your account. It changes only after a second official confirms it.
password-set:
  kk: Кабинетіңізге жаңа құпиясөз орнатылды.
  ru: Для вашего кабинета установлен новый пароль.
  en: A new password was set for your account.
counter-password-set:
  kk: Кабинетіңізге жаңа құпиясөз таңдалды. Ол тек код берген мекемелердің істерін ашады.
  ru: Для вашего кабинета выбран новый пароль. Он открывает только дела учреждений, выдавших код.
  en: A new password was chosen for your account. It opens only the cases of the offices that gave a code.
password-voided:
  kk: Кеңсенің кодымен таңдалған құпиясөз және онымен көрсетілген пошта мекенжайы жойылды, өйткені ЭЦҚ-мен кіру орындалды немесе сізге лауазым берілді.
  ru: Пароль, выбранный по коду канцелярии, и указанный с ним адрес почты отменены, так как выполнен вход с ЭЦП или вам дана должность.
  en: The password chosen with a counter's code, and any e-mail address entered with it, were cancelled after a login with your EDS or your appointment to an office.
office-added:
  kk: Құпиясөзіңіз енді тағы бір мекеменің істерін ашады.
  ru: Ваш пароль теперь открывает дела ещё одного учреждения.
  en: Your password now opens the cases of one more office.
name-changed:
  kk: Кабинетіңіздегі аты-жөн өзгертілді.
  ru: Имя в вашем кабинете изменено.
  en: The name in your account was changed.
address-changed:
  kk: Кабинетіңізде жаңа пошта мекенжайы көрсетілді.
  ru: В вашем кабинете указан новый адрес почты.
  en: A new e-mail address was entered in your account.
second-factor-set:
  kk: Кабинетіңізге кіру үшін аутентификатор қолданбасы қосылды.
  ru: Для входа в ваш кабинет подключено приложение-аутентификатор.
  en: An authenticator app was set up for logging in to your account.
second-factor-removed:
  kk: Кабинетіңіздің екінші факторы өшірілді. Қолданбадағы кодтар мен резервтік кодтар енді жарамсыз.
  ru: Второй фактор вашего кабинета отключён. Коды из приложения и резервные коды больше не действуют.
  en: Your account's second factor was removed. The app's codes and the recovery codes no longer work.
recovery-codes-replaced:
  kk: Кабинетіңізге жаңа резервтік кодтар берілді. Бұрынғылары енді жарамсыз.
  ru: Для вашего кабинета выданы новые резервные коды. Прежние больше не действуют.
  en: New recovery codes were issued for your account. The earlier ones no longer work.
