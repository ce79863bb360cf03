problems:
  signature-broken:
    title:
      kk: Қолтаңба бұл мәтінге сәйкес келмейді
      ru: Подпись не подходит к этому тексту
      en: The signature doesn't match this text
    fix:
      kk: Бетті қайта ашып, тағы бір рет қол қойыңыз.
      ru: Откройте страницу заново и подпишите ещё раз.
      en: Open the page again and sign once more.
  several-signers:
    title:
      kk: Бұл қолтаңбада бірнеше қол қоюшы бар
      ru: В этой подписи несколько подписантов
      en: This signature has several signers
    fix:
      kk: Тек өз кілтіңізбен қол қойыңыз. Әр адам өз қолтаңбасын бөлек жібереді.
      ru: Подпишите только своим ключом. Каждый отправляет свою подпись отдельно.
      en: Sign with your own key only. Each person sends their signature separately.
  chain-untrusted:
    title:
      kk: Сертификатты біз танымайтын орталық берген
      ru: Сертификат выдан центром, который здесь не признан
      en: The certificate was issued by an authority that isn't accepted here
    fix:
      kk: Ұлттық куәландырушы орталық берген кілтпен қол қойыңыз.
      ru: Подпишите ключом, который выдал Национальный удостоверяющий центр.
      en: Sign with a key that the National Certification Centre issued.
  certificate-expired:
    title:
      kk: Сертификаттың мерзімі өткен
      ru: Срок сертификата истёк
      en: The certificate has expired
    detail:
      kk: "Соңғы күні: {until}."
      ru: "Последний день: {until}."
      en: "Its last day was {until}."
    fix:
      kk: Жаңа ЭЦҚ кілттерін алып, солармен қол қойыңыз.
      ru: Получите новые ключи ЭЦП и подпишите ими.
      en: Get new keys and sign with them.
  certificate-not-yet-valid:
    title:
      kk: Сертификаттың мерзімі әлі басталған жоқ
      ru: Срок сертификата ещё не начался
      en: The certificate isn't valid yet
    detail:
      kk: "Бірінші күні: {since}."
      ru: "Первый день: {since}."
      en: "Its first day is {since}."
    fix:
      kk: Сол күні қол қойыңыз немесе қазір жарамды кілтті таңдаңыз.
      ru: Подпишите в тот день или выберите ключ, который действует сейчас.
      en: Sign on that day, or choose a key that is valid now.
  certificate-revoked:
    title:
      kk: Сертификат қайтарып алынған
      ru: Сертификат отозван
      en: The certificate was revoked
    fix:
      kk: Жаңа ЭЦҚ кілттерін алып, солармен қол қойыңыз.
      ru: Получите новые ключи ЭЦП и подпишите ими.
      en: Get new keys and sign with them.
  certificate-unknown:
    title:
      kk: Куәландырушы орталық бұл сертификатты білмейді
      ru: Удостоверяющий центр не знает этого сертификата
      en: The certification authority doesn't know this certificate
    fix:
      kk: Кілт жаңа ғана берілсе, кейінірек қайталаңыз. Әйтпесе басқа кілтті таңдаңыз немесе Ұлттық куәландырушы орталыққа хабарласыңыз.
      ru: Если ключ только что выдан, повторите позже. Иначе выберите другой ключ или обратитесь в Национальный удостоверяющий центр.
      en: If the key was only just issued, try again later. Otherwise choose another key, or ask the National Certification Centre.
  revocation-unknown:
    title:
      kk: Куәландырушы орталық жауап бермей тұр
      ru: Удостоверяющий центр не отвечает
      en: The certification authority doesn't answer
    fix:
      kk: "Сіздің кілтіңіз дұрыс болуы мүмкін: он минуттан кейін қайта көріңіз."
      ru: "С вашим ключом, возможно, всё в порядке: попробуйте через десять минут."
      en: "Your key may be valid. Try again in ten minutes."
  certificate-not-for-signing:
    title:
      kk: Бұл сертификат қол қоюға құқық бермейді
      ru: Этот сертификат не даёт права подписи
      en: This certificate doesn't let you sign
    fix:
      kk: Қол қоюға арналған кілтті таңдаңыз; ұйым атынан оның басшысы немесе қол қою құқығы бар қызметкер қол қояды.
      ru: Выберите ключ для подписи; за организацию подписывает руководитель или сотрудник с правом подписи.
      en: Choose a signing key. For an organisation, its head or an employee with the right to sign must sign.
  other-iin:
    title:
      kk: Бұл сертификат басқа адамдікі
      ru: Это сертификат другого человека
      en: The certificate belongs to somebody else
    fix:
      kk: Осында кіретін ЖСН немесе БСН-ге берілген кілтпен қол қойыңыз.
      ru: Подпишите ключом, выданным на тот ИИН или БИН, с которым вы входите.
      en: Sign with the key that was issued for the IIN or BIN with which you log in.
  other-bin:
    title:
      kk: Бұл сертификат басқа ұйымдікі
      ru: Это сертификат другой организации
      en: The certificate belongs to another organisation
    detail:
      kk: "Қажетті БСН: {bin}."
      ru: "Нужен БИН {bin}."
      en: "It has to be for the BIN {bin}."
    fix:
      kk: Атынан қол қойып отырған ұйымыңыз берген кілтті таңдаңыз.
      ru: Выберите ключ той организации, за которую подписываете.
      en: Choose the key of the organisation for which you sign.
  signature-needed:
    title:
      kk: Мұнда ЭЦҚ қажет
      ru: Здесь нужна ЭЦП
      en: An electronic signature is needed here
    fix:
      kk: Беттегі «ЭЦҚ-мен қол қою» батырмасын басыңыз.
      ru: Нажмите на странице «Подписать ЭЦП».
      en: Press “Sign with an EDS” on the page.
  signature-not-taken:
    title:
      kk: Мұнда ЭЦҚ қабылданбайды
      ru: ЭЦП здесь не принимается
      en: Electronic signatures are not accepted here
    fix:
      kk: Тіркелгіңізбен растаңыз.
      ru: Подтвердите своей учётной записью.
      en: Confirm it with your account.
