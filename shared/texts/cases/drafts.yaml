commands:
  begin-application:
    title: {kk: "Өтінішті толтыруды бастау", ru: "Начать заполнять заявление", en: "Start an application"}
    fields:
      previous: {title: {kk: Алдыңғы өтініш, ru: Прежнее заявление, en: Previous application}}
    effect:
      kk: Өтінішті бірнеше күн бойы, кез келген құрылғыдан толтыра аласыз. Қол қойғанша оны сізден басқа ешкім көрмейді.
      ru: Заполнять можно несколько дней и с любого устройства. Пока вы не подпишете, заявление видите только вы.
      en: You can fill it in over several days, on any device. Nobody else sees it until you sign.
    done: {kk: "Өтінішті толтыра бастауға болады", ru: "Заявление начато, его можно заполнять", en: "Your application is started"}
  give-own-data:
    button: save-and-go-on
    title: {kk: "Өз мәліметтерімді жазу", ru: "Указать свои данные", en: "Enter the applicant's details"}
    effect:
      kk: Бұл мәліметтер өтінішке жазылады, көрсетілетін қызметті беруші сізбен осылар арқылы байланыса алады. Өтініштің барысын осы кабинеттен көресіз.
      ru: Эти данные войдут в заявление, по ним услугодатель сможет с вами связаться. Ход рассмотрения вы увидите в этом кабинете.
      en: These details go into the application, so that the provider can contact you. You follow its progress in this cabinet.
    done: {kk: "Мәліметтеріңіз сақталды", ru: "Ваши данные сохранены", en: "Your details are saved"}
    fields:
      name: {title: {kk: "Аты-жөніңіз немесе атауы", ru: "Ваше имя или название организации", en: "Your name, or the organisation's"}}
      unit: {title: {kk: "Қай елді мекенде тұрасыз", ru: "Где вы живёте", en: "Where you live"}}
  give-project:
    button: save-and-go-on
    title: {kk: "Не сұрайтыныңызды сипаттау", ru: "Описать, о чём вы просите", en: "Describe what you ask for"}
    effect:
      kk: Өтінішіңіз осы мәліметтер бойынша қаралады.
      ru: По этим сведениям будут рассматривать ваше заявление.
      en: Your application will be judged on this description.
    done: {kk: "Сипаттама сақталды", ru: "Описание сохранено", en: "The description is saved"}
  give-documents:
    button: save-and-go-on
    rare: [removed]
    title: {kk: "Құжаттарды қосу", ru: "Приложить документы", en: "Attach the documents"}
    effect:
      kk: Бірнешеуін қазір, қалғанын кейін қоса аласыз. Сканер немесе телефонмен түсірілген анық сурет жарайды.
      ru: Часть можно приложить сейчас, остальное потом. Подойдёт скан или чёткий снимок на телефон.
      en: Attach some now and the others later. A scan will do, or a clear photo taken with a phone.
    done: {kk: "Құжаттар сақталды", ru: "Документы сохранены", en: "The documents are saved"}
    fields:
      removed: {title: {kk: "Құжатты толық алып тастау", ru: "Убрать документ целиком", en: "Remove a whole document"}}
      removed_files: {title: {kk: "Алып тасталатын файлдар", ru: "Какие файлы убрать", en: "Files to remove"}}
  give-draft-representative:
    button: save-and-go-on
    title: {kk: "Өкілді көрсету", ru: "Указать представителя", en: "Name a representative"}
    effect:
      kk: Сіздің атыңыздан басқа адам әрекет етсе ғана толтырыңыз. Сенімхатты құжаттарға қосыңыз.
      ru: Заполните, только если за вас будет действовать другой человек. Доверенность приложите к документам.
      en: Fill this in only if somebody else is to act for you. Attach the power of attorney to the documents.
    done: {kk: "Өкіл туралы мәлімет сақталды", ru: "Сведения о представителе сохранены", en: "The representative's details are saved"}
    fields:
      until: {title: {kk: "Сенімхат қай күнге дейін жарамды", ru: "Последний день доверенности", en: "Last day of the power of attorney"}}
  file-application:
    title: {kk: "Қол қойып, тапсыру", ru: "Подписать и подать", en: "Sign and file"}
    effect:
      kk: Өтініш бірден тіркеліп, нөмір алады.
      ru: Заявление сразу регистрируется и получает номер.
      en: The application is registered at once and gets a number.
    done: {kk: "Өтінішке қол қойылып, тапсырылды", ru: "Заявление подписано и подано", en: "The application is signed and filed"}
    fields:
      consent: {title: {kk: "Дербес деректерімді өңдеуге келісемін", ru: "Согласен(-на) на обработку моих персональных данных", en: "I consent to the processing of my personal data"}}
  discard-draft:
    title: {kk: "Толтырғанымды өшіру", ru: "Удалить заполненное", en: "Discard the draft"}
    effect:
      kk: Осы өтінішке жазғаныңыз бен қосқан құжаттарыңыз қайтарылмайды.
      ru: Всё, что вы написали и приложили к этому заявлению, не вернуть.
      en: What you entered and attached for this application can't be restored.
    done: {kk: "Толтырғаныңыз өшірілді", ru: "Заполненное удалено", en: "The draft is discarded"}

problems:
  draft-changed:
    title:
      kk: Осы уақытта өтініш өзгерді, бәлкім басқа құрылғыда
      ru: Заявление тем временем изменилось, возможно на другом устройстве
      en: The application has changed meanwhile, perhaps on another device
    fix:
      kk: Жазылғанын тексеріп, бәрі дұрыс болса, қайта жіберіңіз.
      ru: Проверьте написанное и, если всё верно, отправьте ещё раз.
      en: Check what it says, and send it again if that is right.
  draft-incomplete:
    title:
      kk: Өтініш әлі толық емес
      ru: Заявление заполнено не до конца
      en: The application isn't complete yet
    fix:
      kk: Бос тұрған бөлімдерді толтырыңыз.
      ru: Заполните пустые разделы.
      en: Fill in the parts that are still empty.
  draft-handed-in:
    title:
      kk: Өтініш тапсырылып қойған
      ru: Заявление уже подано
      en: The application is already submitted
    fix:
      kk: "Куәландырушы орталықтың жауабын күтіңіз: нөмір осы бетте шығады."
      ru: "Дождитесь ответа удостоверяющего центра: номер появится на этой странице."
      en: "Wait for the certification authority: the number will show on this page."
