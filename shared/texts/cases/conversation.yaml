commands:
  write-to-office:
    section: conversation
    title: {kk: "Хабарлама жіберу", ru: "Отправить сообщение", en: "Send the message"}
    effect:
      kk: Оны өтінішіңізді қарайтын қызметкерлер оқиды. Жауап өтініш бетінде шығады.
      ru: Его прочитают сотрудники, которые ведут ваше заявление. Ответ появится на странице заявления.
      en: The officials who handle your application will read it. The answer appears on the application's page.
    done: {kk: "Хабарламаңыз жіберілді", ru: "Ваше сообщение отправлено", en: "Your message is sent"}
    fields:
      scans: {title: {kk: "Файлдар тіркеу", ru: "Приложить файлы", en: "Attach files"}}
      text: {title: {kk: "Сұрағыңыз немесе хабарламаңыз", ru: "Ваш вопрос или сообщение", en: "Your question or message"}}
      document: &document {title: {kk: "Қай құжат керек", ru: "Какой документ нужен", en: "Which document is needed"}}
  write-to-applicant:
    section: conversation
    title: {kk: "Өтініш берушіге жіберу", ru: "Отправить заявителю", en: "Send to the applicant"}
    effect:
      kk: Өтініш беруші хабарламаны өз кабинетінен оқиды. Мәтіні электрондық поштаға жіберілмейді.
      ru: Заявитель прочитает сообщение в своём кабинете. По электронной почте его текст не отправляется.
      en: The applicant reads the message in their cabinet. Its text is never sent by e-mail.
    done: {kk: "Хабарлама жіберілді", ru: "Сообщение отправлено", en: "The message is sent"}
    fields:
      scans: {title: {kk: "Файлдар тіркеу", ru: "Приложить файлы", en: "Attach files"}}
      text: {title: {kk: "Хабарлама", ru: "Сообщение", en: "Message"}}
      document: *document
  ask-applicant:
    section: conversation
    title: {kk: "Өтініш берушіге сұрақ қою", ru: "Задать вопрос заявителю", en: "Ask the applicant"}
    effect:
      kk: Сұрақ өтініш берушінің кабинетінде аты-жөніңізсіз көрінеді. Оған қол қоймаңыз. Өтініш беруші кабинетті пайдаланбаса, сұрақты жеткізуді орындаушыдан сұраңыз. Мерзімдер тоқтамайды.
      ru: Вопрос появится в кабинете заявителя без вашего имени. Не подписывайте его. Если заявитель не пользуется кабинетом, попросите исполнителя передать вопрос. Сроки не останавливаются.
      en: The question appears in the applicant's cabinet, without your name. Do not sign it. If they do not use the cabinet, ask the executor to pass it on. Time limits keep running.
    done: {kk: "Сұрақ хат алмасуға қосылды", ru: "Вопрос добавлен в переписку", en: "The question is added to the messages"}
    fields:
      scans:
        title: {kk: "Файлдар тіркеу", ru: "Приложить файлы", en: "Attach files"}
        hint: {kk: "Файлда және оның сипаттарында аты-жөніңіз болмасын.", ru: "Вашего имени не должно быть ни в файле, ни в его свойствах.", en: "Your name must be neither in the file nor in its properties."}
      text: {title: {kk: "Сұрағыңыз", ru: "Ваш вопрос", en: "Your question"}}
      document: *document
  answer-expert:
    section: conversation
    title: {kk: "Сарапшыға жауап беру", ru: "Ответить эксперту", en: "Answer the expert"}
    effect:
      kk: Жауапты сарапшылар мен өтінішіңізді қарайтын қызметкерлер оқиды.
      ru: Ответ прочитают эксперты и сотрудники, которые ведут ваше заявление.
      en: The experts and the officials who handle your application will read it.
    done: {kk: "Жауабыңыз жіберілді", ru: "Ваш ответ отправлен", en: "Your answer is sent"}
    fields:
      scans: {title: {kk: "Файлдар тіркеу", ru: "Приложить файлы", en: "Attach files"}}
      text: {title: {kk: "Сарапшыға жауабыңыз", ru: "Ваш ответ эксперту", en: "Your answer to the expert"}}
      document: *document
  request-document:
    section: conversation
    routine: true
    title: {kk: "Құжатты қайта сұрату", ru: "Запросить документ заново", en: "Ask for a document again"}
    effect:
      kk: Өтініш беруші жаңа файлды кабинетте тіркей алады немесе құжатты кеңсеге әкеледі. Мерзімдер тоқтамайды.
      ru: Заявитель сможет приложить новый файл в кабинете или принести документ в канцелярию. Сроки не останавливаются.
      en: The applicant can attach a new file in their cabinet, or bring the document to the office. Time limits keep running.
    done: {kk: "Құжат қайта сұратылды", ru: "Документ запрошен заново", en: "The document is requested again"}
    fields:
      scans: {title: {kk: "Файлдар тіркеу", ru: "Приложить файлы", en: "Attach files"}}
      text: {title: {kk: "Құжатта не дұрыс емес", ru: "Что не так с документом", en: "What is wrong with it"}}
      document: *document
  replace-documents:
    section: conversation
    title: {kk: "Жаңа құжатты тапсыру", ru: "Передать новый документ", en: "Hand in the new document"}
    effect:
      kk: Жаңа құжат бұрынғысының орнын басады. Мерзімдер өзгермейді.
      ru: Новый документ займёт место прежнего. Сроки не изменятся.
      en: The new document takes the place of the earlier one. No deadline moves.
    done: {kk: "Жаңа құжат қабылданды", ru: "Новый документ принят", en: "The new document is received"}
  add-note:
    section: conversation
    routine: true
    title: {kk: "Жазбаны сақтау", ru: "Сохранить заметку", en: "Save the note"}
    effect:
      kk: Жазбаны осы іспен жұмыс істейтін қызметкерлер оқиды. Өтініш берушінің кабинетінде ол көрінбейді.
      ru: Заметку прочитают сотрудники, которые работают с этим делом. В кабинете заявителя её не видно.
      en: The officials who work on this case can read the note. It does not appear in the applicant's cabinet.
    done: {kk: "Жазба сақталды", ru: "Заметка сохранена", en: "The note is saved"}
    fields:
      text: {title: {kk: "Жазба", ru: "Заметка", en: "Note"}}

problems:
  no-conversation-with-expert:
    title: {kk: "Қазір сарапшымен хат алмасу жүріп жатқан жоқ", ru: "Переписка с экспертом сейчас не ведётся", en: "There is no conversation with an expert now"}
    fix:
      kk: "Оны сараптама кезінде сарапшы бастайды. Басқа уақытта өтініш беруші мекемемен хат алмасады."
      ru: "Её начинает эксперт во время экспертизы. В остальное время заявитель переписывается с учреждением."
      en: "An expert begins it during the examination. At other times, the applicant writes to the office."
  only-office-requests-documents:
    title: {kk: "Құжатты тек мекеме сұрата алады", ru: "Запросить документ может только учреждение", en: "Only the office can ask for a document"}
    fix:
      kk: "Қай құжат туралы екенін хабарламаның мәтінінде жазыңыз."
      ru: "Напишите в тексте сообщения, о каком документе идёт речь."
      en: "Say in the text of your message which document you mean."
  message-is-empty:
    title: {kk: "Хабарлама бос", ru: "Сообщение пустое", en: "The message is empty"}
    fix: {kk: "Мәтін жазыңыз немесе файл тіркеңіз.", ru: "Напишите текст или приложите файл.", en: "Write a text or attach a file."}
  document-not-requested:
    title: {kk: "Бұл құжат қайта сұралған жоқ", ru: "Этот документ заново не запрашивали", en: "The office has not asked for this document again"}
    fix:
      kk: "Ол бұрын ауыстырылған болуы мүмкін. Әйтпесе құжатты не үшін ауыстыру керегін хат алмасуда жазыңыз."
      ru: "Возможно, его уже заменили. Если нет, напишите в переписке, почему его нужно заменить."
      en: "It may have been replaced already. If not, write a message that says why it needs replacing."
  too-many-unanswered-messages:
    title: {kk: "Алдыңғы хабарламаларыңызға әлі жауап берілген жоқ", ru: "На ваши прежние сообщения ещё не ответили", en: "Your earlier messages have no answer yet"}
    detail: {kk: "Қатарынан жіберуге болатын хабарлама саны: {messages}.", ru: "Подряд можно отправить сообщений: {messages}.", en: "You can send {messages} messages in a row."}
    fix: {kk: "Жауапты күтіңіз немесе мекемеге қоңырау шалыңыз.", ru: "Дождитесь ответа или позвоните в учреждение.", en: "Wait for the answer, or telephone the office."}
