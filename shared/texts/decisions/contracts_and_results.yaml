commands:
  sign-contract:
    evidence: [merits]
    title: {kk: "Шартқа қол қою", ru: "Подписать договор", en: "Sign the contract"}
    effect:
      kk: Барлық тарап қол қойған соң шарт күшіне енеді.
      ru: Договор вступит в силу, когда его подпишут все стороны.
      en: The contract is in force once all parties have signed.
    done: {kk: "Шартқа қол қойдыңыз", ru: "Вы подписали договор", en: "You have signed the contract"}
    fields:
      number: {title: {kk: "Шарт жасалатын өтініш", ru: "Договор по заявлению", en: "Contract on the application"}}
      parties: {title: {kk: "Тараптар", ru: "Стороны", en: "Parties"}}
      amount: {title: {kk: "Сомасы", ru: "Сумма", en: "Amount"}, format: money}
      protocol: {title: {kk: "Негізі: комиссия хаттамасы", ru: "Основание: протокол комиссии", en: "Basis: the commission's protocol"}}
  record-signature:
    title: {kk: "Өтініш берушінің қолын енгізу", ru: "Внести подпись заявителя", en: "Record the applicant's signature"}
    effect:
      kk: Өтініш беруші қағазда қол қойған шарттың сканы іске тіркеледі.
      ru: Скан договора, подписанного заявителем на бумаге, приложится к делу.
      en: The scan of the contract that the applicant signed on paper goes into the case.
    done: {kk: "Өтініш берушінің қолы енгізілді", ru: "Подпись заявителя внесена", en: "The applicant's signature is recorded"}
  replace-contract-scan:
    section: mistake
    routine: true
    title: {kk: "Шарттың сканын ауыстыру", ru: "Заменить скан договора", en: "Replace the contract's scan"}
    effect:
      kk: Қол қойылған шарттың барлық бетін тіркеңіз. Өтініш беруші бұрынғы сканды енді аша алмайды, бірақ ол тексеру үшін сақталады. Қол қойылған күн өзгермейді.
      ru: Приложите все страницы подписанного договора. Заявитель больше не откроет прежний скан, но он сохранится для проверки. Дата подписи не изменится.
      en: Attach all pages of the signed contract. The applicant can no longer open the earlier scan, but it is kept for audits. The date of the signature does not change.
    done: {kk: "Шарттың сканы ауыстырылды", ru: "Скан договора заменён", en: "The contract's scan is replaced"}
  decline-contract:
    title: {kk: "Шарттан бас тарту", ru: "Отказаться от договора", en: "Decline the contract"}
    effect:
      kk: Шарт жасалмайды, іс жабылады.
      ru: Договор заключён не будет, дело закроется.
      en: There will be no contract, and the case is closed.
    done: {kk: "Шарттан бас тарту жазылды", ru: "Отказ от договора записан", en: "The contract is declined"}
  close-case:
    title: {kk: "Істі шартсыз жабу", ru: "Закрыть дело без договора", en: "Close the case without a contract"}
    effect:
      kk: Іс шартсыз аяқталады, өтініш беруші себебін біледі.
      ru: Дело закончится без договора, заявитель узнает причину.
      en: The case ends without a contract, and the applicant is told why.
    done: {kk: "Іс шартсыз жабылды", ru: "Дело закрыто без договора", en: "The case is closed without a contract"}
  sign-result:
    evidence: [merits]
    title: {kk: "Нәтижеге қол қою", ru: "Подписать результат", en: "Sign the result"}
    effect:
      kk: Құжаттарда сіздің қолыңыз тұрады, енді оларды тіркеуге болады.
      ru: На документах будет ваша подпись, после этого их можно зарегистрировать.
      en: Your signature is added to the documents, and they can then be entered in the register.
    done: {kk: "Нәтижеге қол қойдыңыз", ru: "Вы подписали результат", en: "You have signed the result"}
    fields: &entered-account
      entered_account:
        title:
          kk: Өтініш берушінің қолмен енгізілген шоты, оны банк анықтамасымен салыстырыңыз
          ru: Счёт заявителя внесён вручную, сверьте его со справкой банка
          en: The applicant's account was typed in, so check it against the bank's letter
  register-result:
    title: {kk: "Шығыс құжаттарын тіркеу", ru: "Зарегистрировать исходящие документы", en: "Enter the documents in the register"}
    effect:
      kk: Құжаттарға шығыс нөмірлері беріледі.
      ru: Документы получат исходящие номера.
      en: The documents get their outgoing numbers.
    done: {kk: "Шығыс құжаттары тіркелді", ru: "Исходящие документы зарегистрированы", en: "The documents are entered in the register"}
  issue-result:
    title: {kk: "Нәтижені өтініш берушіге беру", ru: "Выдать результат заявителю", en: "Give the result to the applicant"}
    effect:
      kk: Өтініш беруші құжаттарын алды деп жазылады, қызмет көрсету аяқталады.
      ru: Будет записано, что заявитель получил документы. На этом услуга оказана.
      en: This records that the applicant has received the documents, and completes the service.
    done: {kk: "Нәтиженің берілгені жазылды", ru: "Выдача результата записана", en: "The result is issued"}
    fields: *entered-account
  complete-contract:
    title: {kk: "Шартқа деректемелерді енгізу", ru: "Внести реквизиты в договор", en: "Enter the contract's requisites"}
    effect:
      kk: Шарт осы деректемелермен қайта жасалады. Бірінші қол қойылғанға дейін оларды түзетуге болады.
      ru: Договор будет составлен заново с этими реквизитами. До первой подписи их можно исправить.
      en: The contract is drawn up again with these requisites. They can be corrected until the first signature.
    done: {kk: "Деректемелер сақталды", ru: "Реквизиты сохранены", en: "The requisites are saved"}
    fields: &requisites
      requisites: {title: {kk: "Тараптардың деректемелері", ru: "Реквизиты сторон", en: "Requisites of the parties"}}
      name: {title: {kk: "Толық атауы", ru: "Полное наименование", en: "Full name"}}
      bin: {title: {kk: "БСН", ru: "БИН", en: "BIN"}, format: digits}
      address: {title: {kk: "Заңды мекенжайы", ru: "Юридический адрес", en: "Registered address"}}
      account:
        title: {kk: "Банк шоты (ЖСК)", ru: "Банковский счёт (ИИК)", en: "Bank account (IBAN)"}
        hint: {kk: "Банк анықтамасындағыдай, 20 таңба", ru: "20 знаков, как в справке из банка", en: "20 characters, as in the bank's statement"}
      signatory:
        title: {kk: "Ұйым атынан кім қол қояды", ru: "Кто подписывает от организации", en: "Who signs for the company"}
        hint: {kk: "Лауазымы мен аты-жөні, мысалы: директор Асқар Оспанов", ru: "Должность и имя, например: директор Аскар Оспанов", en: "The post and the name, such as: director Askar Ospanov"}
  update-contract-terms:
    title: {kk: "Шарттағы үлгілік талаптарды жаңарту", ru: "Обновить типовые условия в договоре", en: "Update the contract's standard terms"}
    effect:
      kk: Шарт жасалғаннан кейін мекеменің үлгілік талаптары өзгерді. Шарт қайта жасалады, ал бұрын басылған даналары жарамсыз болады.
      ru: Типовые условия учреждения изменились после составления договора. Он будет составлен заново, а напечатанные раньше экземпляры устареют.
      en: The office's standard terms have changed since the contract was drawn up. It is drawn up again, and copies printed earlier become outdated.
    done: {kk: "Шарт қайта жасалды", ru: "Договор составлен заново", en: "The contract is drawn up again"}
    fields: *requisites
  prepare-result:
    title: {kk: "Нәтиже құжаттарын дайындау", ru: "Подготовить документы о решении", en: "Prepare the decision documents"}
    effect:
      kk: Құжаттар шешім бойынша құрастырылып, қол қоюға жіберіледі.
      ru: Документы составятся по принятому решению и уйдут на подпись.
      en: The documents are generated from the decision and sent for signing.
    done: {kk: "Нәтиже құжаттары дайындалды", ru: "Документы о решении подготовлены", en: "The decision documents are prepared"}
    fields: *requisites

fields:
  account_takes_effect:
    title: {kk: "Өтініш берушінің жаңа шоты қашан күшіне енеді", ru: "Когда вступит в силу новый счёт заявителя", en: "The applicant's new account takes effect"}
  sum: {title: {kk: "Берілетін сома, теңге", ru: "Сколько выделить, тенге", en: "Sum to grant, tenge"}, format: money}

problems:
  signatory-not-named:
    title: {kk: "Шартта ұйым атынан кім қол қоятыны көрсетілмеген", ru: "В договоре не сказано, кто подписывает от организации", en: "The contract does not say who signs for the company"}
    fix:
      kk: Өтініш беруші немесе ол үшін кеңсе мұны бірінші қол қойылғанға дейін шарттың деректемелеріне енгізеді.
      ru: Заявитель или канцелярия за него вносит это в реквизиты договора до первой подписи.
      en: The applicant, or the chancellery for them, enters it in the contract's requisites before the first signature.
  annex-is-not-pdf:
    title: {kk: "Бұл PDF файлы емес", ru: "Это не файл PDF", en: "This is not a PDF file"}
    fix: {kk: "Құжатты мәтіндік редактордан PDF етіп сақтаңыз.", ru: "Сохраните документ в PDF из текстового редактора.", en: "Save the document as a PDF from a text editor."}
  annex-too-large:
    title: {kk: "Файл тым үлкен", ru: "Файл слишком большой", en: "The file is too large"}
    fix:
      kk: "Шегі: {megabytes} МБ және {pages} бет. Құжатты сканерлемей, мәтіндік редактордан PDF етіп сақтаңыз."
      ru: "Можно до {megabytes} МБ и до {pages} страниц. Не сканируйте документ, а сохраните его в PDF из текстового редактора."
      en: "The limits are {megabytes} MB and {pages} pages. Save the document as a PDF from a text editor instead of scanning it."
  annex-has-overlays:
    title:
      kk: Файлда нысан өрістері, түсініктемелер, мөртабандар немесе жасырын қабаттар бар
      ru: В файле есть поля формы, примечания, штампы или скрытые слои
      en: The file has form fields, comments, stamps or hidden layers
    fix:
      kk: Шартта ол басқаша көрінер еді. Оны PDF-ке басып шығарып, жаңа файлды жүктеңіз.
      ru: В договоре он выглядел бы иначе. Напечатайте его в PDF и загрузите новый файл.
      en: It would look different in a contract. Print it to PDF, and upload the new file.
  account-needs-second-official:
    title: {kk: Өтініш берушінің шотын өзіңіз енгіздіңіз, ru: Счёт заявителя внесли вы сами, en: You entered the applicant's account yourself}
    fix:
      kk: Шотты басқа қызметкер тексеріп, осы қадамды өзі орындауы керек.
      ru: Сверить счёт и выполнить этот шаг должен другой сотрудник.
      en: Another official must check the account and take this step.
  contract-has-blanks:
    title: {kk: Шартта деректемелер толтырылмаған, ru: В договоре не заполнены реквизиты, en: The contract has blank requisites}
    detail: {kk: "Кімнің деректемелері жетіспейді: {parties}.", ru: "Чьих реквизитов не хватает: {parties}.", en: "Whose requisites are missing: {parties}."}
    fix:
      kk: Өтініш беруші өз шотын өзі не кеңсе арқылы көрсетеді, қалғанын басшы енгізеді.
      ru: Свой счёт заявитель указывает сам или через канцелярию, остальное вносит руководитель.
      en: The applicant enters their own account, or gives it to the chancellery. The head enters the rest.
  contract-account-unconfirmed:
    title: {kk: Өтініш берушінің шоты растауды күтіп тұр, ru: Счёт заявителя ждёт подтверждения, en: The applicant's account waits for confirmation}
    detail: {kk: "Шартта әзірге кімнің деректемелері жоқ: {parties}.", ru: "Чьих реквизитов пока нет в договоре: {parties}.", en: "Whose requisites are not in the contract yet: {parties}."}
    fix:
      kk: Шот екінші қызметкер растағаннан кейін шартқа енеді. Оны қайта енгізудің қажеті жоқ.
      ru: Счёт появится в договоре, когда его подтвердит второй сотрудник. Вносить его заново не нужно.
      en: The account appears in the contract when a second official confirms it. Do not enter it again.
  contract-already-signed:
    title: {kk: Шартқа қол қойылып қойған, ru: Договор уже начали подписывать, en: A party has already signed the contract}
    fix:
      kk: Бірінші қол қойылғаннан кейін шарттың мәтіні өзгертілмейді.
      ru: После первой подписи текст договора не меняется.
      en: The contract's text cannot change after the first signature.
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
      kk: Өтініш қағаз түрінде берілмеген
      ru: Заявление подано не на бумаге
      en: The application wasn't filed on paper
    fix:
      kk: Өтініш беруші жеке кабинетінде өзі қол қояды немесе бас тартады.
      ru: Заявитель сам подписывает или отклоняет договор в личном кабинете.
      en: The applicant signs or declines in the personal cabinet.
  contract-not-signed-on-paper:
    title: {kk: "Шарттың ауыстыратын сканы жоқ", ru: "У договора нет скана, который можно заменить", en: "The contract has no scan to replace"}
    fix:
      kk: Өтініш беруші қағазда қол қойса, алдымен оның қолын енгізіңіз.
      ru: Если заявитель подписал договор на бумаге, сначала внесите его подпись.
      en: If the applicant signed on paper, record their signature first.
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
