problems:
  invalid-number:
    title:
      kk: ЖСН немесе БСН қате
      ru: ИИН или БИН указан неверно
      en: The IIN or BIN is wrong
    fix:
      kk: Нөмірді құжатпен салыстырыңыз.
      ru: Сверьте номер с документом.
      en: Compare the number with the document.
  not-twelve-digits:
    title:
      kk: ЖСН немесе БСН он екі цифрдан тұрады
      ru: ИИН или БИН состоит из двенадцати цифр
      en: An IIN or BIN has twelve digits
    fix:
      kk: Нөмірді құжаттағыдай, бос орынсыз және тек цифрлармен енгізіңіз.
      ru: Введите номер как в документе, только цифрами и без пробелов.
      en: Enter the number as in the document, digits only, without spaces.
  wrong-check-digit:
    title:
      kk: ЖСН немесе БСН бақылау цифры сәйкес келмейді
      ru: Контрольная цифра ИИН или БИН не сходится
      en: The check digit of the IIN or BIN is wrong
    fix:
      kk: Нөмірді құжатпен салыстырыңыз; кемінде бір цифр қате терілген.
      ru: Сверьте номер с документом; по меньшей мере одна цифра набрана неверно.
      en: Compare the number with the document; at least one digit is mistyped.
  never-issued:
    title:
      kk: Мұндай ЖСН немесе БСН берілмейді
      ru: Такой ИИН или БИН не выдаётся
      en: No such IIN or BIN is ever issued
    fix:
      kk: Нөмірді құжатпен салыстырыңыз; алғашқы он бір цифрға бақылау цифры сәйкес келмейді.
      ru: Сверьте номер с документом; для первых одиннадцати цифр контрольной цифры не существует.
      en: Compare the number with the document; no check digit exists for the first eleven digits.
  token-expired:
    title:
      kk: Сеанс уақыты аяқталды
      ru: Время сеанса истекло
      en: The session has expired
    fix:
      kk: Жүйеге қайта кіріңіз.
      ru: Войдите в систему заново.
      en: Log in again.
  token-revoked:
    title: {kk: Сеанс аяқталды, ru: Сеанс завершён, en: The session has ended}
    fix: {kk: Жүйеге қайта кіріңіз., ru: Войдите в систему заново., en: Log in again.}
  token-invalid:
    title:
      kk: Сеансыңыз танылмады
      ru: Ваш сеанс не распознан
      en: Your session isn't recognised
    fix:
      kk: Жүйеге қайта кіріңіз.
      ru: Войдите в систему заново.
      en: Log in again.
  wrong-role:
    title:
      kk: Бұл әрекет басқа рөлге арналған
      ru: Это действие для другой роли
      en: This action needs another role
    detail:
      kk: "Қажетті рөлдер: {roles:roles}."
      ru: "Нужные роли: {roles:roles}."
      en: "Roles that may do it: {roles:roles}."
    fix:
      kk: Осындай рөлі бар есептік жазбамен кіріңіз немесе операторға хабарласыңыз.
      ru: Войдите под учётной записью с такой ролью или обратитесь к оператору.
      en: Log in with an account that has such a role, or ask the operator.
  not-your-provider:
    title: {kk: "Іс басқа көрсетілетін қызметті берушіде", ru: "Дело находится у другого услугодателя", en: "The case belongs to another provider"}
    detail: {kk: "Ол жерде қажет рөл: {role:roles}.", ru: "Нужная там роль: {role:roles}.", en: "Role needed there: {role:roles}."}
    fix:
      kk: "Осы көрсетілетін қызметті берушінің қызметкеріне жүгініңіз."
      ru: "Обратитесь к сотруднику этого услугодателя."
      en: "Ask an official of that provider."
  not-your-body:
    title:
      kk: Іс сіз кірмейтін алқалы органда қаралады
      ru: Дело рассматривает орган, в который вы не входите
      en: The case is before a body that you don't belong to
    detail:
      kk: "Қажетті рөл: {role:roles}."
      ru: "Нужная роль: {role:roles}."
      en: "Role needed there: {role:roles}."
    fix:
      kk: Осы органның құрамындағы адамға жүгініңіз.
      ru: Обратитесь к тому, кто входит в состав этого органа.
      en: Ask somebody who belongs to that body.
  unknown-provider:
    title: {kk: "Мұндай көрсетілетін қызметті беруші жоқ", ru: "Такого услугодателя нет", en: "There is no such provider"}
    detail: {kk: "Бар көрсетілетін қызметті берушілер: {known}.", ru: "Есть услугодатели: {known}.", en: "Available: {known}."}
    fix:
      kk: Осылардың бірін таңдаңыз. Жаңа көрсетілетін қызметті беруші оның қызметтерімен бірге пайда болады.
      ru: Выберите одного из них. Новый услугодатель появляется вместе со своими услугами.
      en: Choose one of them. A new provider is added by publishing an act with its services.
  unknown-kind-of-body:
    title:
      kk: Бұл көрсетілетін қызметті берушіде мұндай орган шешім қабылдамайды
      ru: У этого услугодателя такой орган решений не принимает
      en: No such body decides for this provider
    detail: {kk: "Шешім қабылдайтындар: {known}.", ru: "Решения принимают: {known}.", en: "Its deciding bodies: {known}."}
    fix: {kk: "Осылардың бірін таңдаңыз.", ru: "Выберите один из них.", en: "Choose one of them."}
  password-guessable:
    title: {kk: Бұл құпиясөзді табу оңай, ru: Такой пароль легко угадать, en: That password is easy to guess}
    detail:
      kk: Кең тараған құпиясөздер, ЖСН, телефон нөмірі, өз атыңыз, қатар тұрған пернелер мен қайталаулар оңай табылады.
      ru: Легко подобрать распространённые пароли, ИИН, номер телефона, ваше имя, клавиши подряд и повторы.
      en: Common passwords, an IIN, a phone number, your own name, keyboard sequences and repetitions are guessed first.
    fix: {kk: Өзара байланыссыз бірнеше сөз алыңыз., ru: Возьмите несколько не связанных между собой слов., en: Use a few unrelated words.}
