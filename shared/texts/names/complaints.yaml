# The words for a complaint: what it is about, how it ended, who decided, what follows, and its files.
# Documents print them, and their word for an application depends on the service. So those texts speak of the case.
about-decision: {kk: Іс бойынша шешім, ru: Решение по делу, en: The decision in the case}
about-stop: {kk: Көмектің тоқтатылуы, ru: Прекращение помощи, en: The stop of the benefit}
about-reduction: {kk: Көмектің азайтылуы, ru: Уменьшение помощи, en: The reduction of the benefit}
reduction:
  kk: "{day} шешімі; бірінші айы – {month}; жаңа жалпы сома – {total:money} теңге"
  ru: "решение от {day}; первый месяц – {month}; новая общая сумма – {total:money} тенге"
  en: "decided on {day}, from {month}, with a new total of {total:money} tenge"
about-revocation: {kk: "Берілгеннің күшін жою", ru: "Отмена назначенного", en: "The cancellation of the grant"}
about-demand: {kk: "Алушыға қойылған талап", ru: "Требование к получателю", en: "The demand on the recipient"}
demand: {kk: "{day} талабы, {total:money} теңге", ru: "требование от {day} на {total:money} тенге", en: "the demand of {day} for {total:money} tenge"}
demand-without-sum: {kk: "{day} талабы", ru: "требование от {day}", en: "the demand of {day}"}
about-silence: {kk: Жауаптың мерзімінде берілмеуі, ru: Отсутствие ответа в срок, en: No answer within the time limit}
cancelled: {kk: Шағым қанағаттандырылды, ru: Жалоба удовлетворена, en: The complaint was satisfied}
dismissed: {kk: Шағым қанағаттандырылмады, ru: Жалоба не удовлетворена, en: The complaint was dismissed}
unconsidered: {kk: Шағым қараусыз қалдырылды, ru: Жалоба оставлена без рассмотрения, en: The complaint was left unconsidered}
withdrawn: {kk: Шағым кері қайтарып алынды, ru: Жалоба отозвана, en: The complaint was taken back}
by-provider: {kk: Мекеме басшысы, ru: Руководитель учреждения, en: The head of the office}
by-higher-body: {kk: Жоғары тұрған орган, ru: Вышестоящий орган, en: The higher body}
by-court: {kk: Сот, ru: Суд, en: A court}
by-applicant: {kk: Өтініш беруші, ru: Заявитель, en: The applicant}
after-cancelled-decision:
  kk: Шешімнің күші жойылды, іс жаңадан қаралады. Құжаттарды қайта тапсырудың қажеті жоқ.
  ru: Решение отменено, дело рассмотрят заново. Подавать документы ещё раз не нужно.
  en: The decision is cancelled, and the application is considered anew. You do not have to hand in the documents again.
successor: {kk: "Жаңа істің нөмірі – {number}.", ru: "Номер нового дела – {number}.", en: "The new case has the number {number}."}
after-cancelled-stop:
  kk: Тоқтатудың күші жойылды. Көмек қайта жалғасады, осы тоқтату бойынша ештеңе қайтарудың қажеті жоқ.
  ru: Прекращение отменено. Помощь возобновляется, возвращать из-за этого прекращения ничего не нужно.
  en: The stop is cancelled. The benefit is resumed, and you do not have to repay anything because of this stop.
after-cancelled-reduction:
  kk: Азайтудың күші жойылды. Мекеме көмекті онсыз қайта есептеуге міндетті, осы азайту бойынша ештеңе қайтарудың қажеті жоқ.
  ru: Уменьшение отменено. Учреждение обязано пересчитать помощь без него, возвращать из-за этого уменьшения ничего не нужно.
  en: The reduction is cancelled. The office must recalculate the benefit without it, and you do not have to repay anything because of this reduction.
after-cancelled-revocation:
  kk: "Күшін жою туралы шешім алынып тасталды. Мекеме берілгенді қалпына келтіруге міндетті, осы шешім бойынша ештеңе қайтарудың қажеті жоқ. Қол қойылмаған шарт жабылған болса, өтініш жаңа істе қаралады және сома азаймайды."
  ru: "Решение об отмене снято. Учреждение обязано восстановить назначенное, возвращать из-за этой отмены ничего не нужно. Если неподписанный договор был закрыт, заявление рассмотрят в новом деле, и сумма не уменьшится."
  en: "The cancellation is undone. The office must restore the grant, and you do not have to repay anything because of the cancellation. If an unsigned contract was closed, a new case grants at least the same sum."
after-cancelled-demand:
  kk: "Талаптың күші жойылды. Ол бойынша ештеңе қайтарудың қажеті жоқ, ал артық қайтарылғанды мекеме қайта төлеуге міндетті."
  ru: "Требование отменено. Возвращать по нему ничего не нужно, а излишне возвращённое учреждение обязано выплатить обратно."
  en: "The demand is cancelled. You do not have to repay anything because of it, and the office must refund what you repaid in excess."
after-cancelled-silence:
  kk: Жауаптың кешіккені танылды. Шешім әлі шықпаса, мекеме оны шығаруға міндетті. Қайта жүгінудің қажеті жоқ.
  ru: Задержка ответа признана. Если решения ещё нет, учреждение обязано его принять. Обращаться заново не нужно.
  en: The delay is admitted. If there is no decision yet, the office must make one. You do not have to apply again.
after-dismissed-higher-body:
  kk: Келіспесеңіз, әкімшілік сотқа жүгіне аласыз. Оның мерзімі шектеулі, сондықтан кешіктірмеңіз. Іс материалдарының көшірмесін кеңседен ала аласыз.
  ru: Если вы не согласны, можно обратиться в административный суд. Срок для этого ограничен, поэтому не откладывайте. Копию дела можно получить в канцелярии.
  en: If you disagree, you can go to an administrative court. The time for that is limited, so do not wait. The office's counter gives you a copy of the file.
after-dismissed-court: &appeal
  kk: Сот шешіміне қалай және қашанға дейін шағымдануға болатыны сол шешімде жазылған.
  ru: Как и до какого дня можно обжаловать решение суда, сказано в самом решении.
  en: The court's decision says how and by when you can appeal against it.
after-unconsidered-higher-body:
  kk: Шағымның мәні бойынша шешім шықпады. Көрсетілген себепті жойып, қайта шағымдана аласыз немесе әкімшілік сотқа жүгіне аласыз.
  ru: По существу жалобу не разбирали. Можно устранить названную причину и пожаловаться снова или обратиться в административный суд.
  en: Nobody has decided whether you are right. You can remove the stated cause and complain again, or go to an administrative court.
after-unconsidered-court: *appeal
after-withdrawn-applicant:
  kk: Шағым қаралмайды. Ойыңыз өзгерсе, кабинеттен немесе кеңседе қайта шағымдана аласыз.
  ru: Жалобу рассматривать не будут. Если передумаете, можно пожаловаться снова в кабинете или в канцелярии.
  en: The complaint will not be considered. If you change your mind, you can complain again in your cabinet or at the counter.
effect-on-decision:
  kk: Шешімнің күші жойылады, өтініш жаңа нөмірмен қайта қаралады. Жаңа шешім бойынша бұрынғыдан аз беруге болмайды.
  ru: Решение будет отменено, заявление рассмотрят заново под новым номером. Дать по новому решению меньше прежнего нельзя.
  en: The decision is cancelled, and the application is considered anew under a new number. The new decision cannot give less.
effect-on-stop:
  kk: Көмек қайта жалғасады, осы тоқтатудан туған берешек жойылады.
  ru: Помощь возобновится, а долг, возникший из-за этого прекращения, будет снят.
  en: The benefit is resumed, and the debt that came from this stop goes.
effect-on-reduction:
  kk: Шешім қабылдайтын қызметкерге азайтудың күшін жою тапсырылады. Оған дейін берешек талап етілмейді.
  ru: Сотрудник, принимающий решение, получит задачу отменить уменьшение. До тех пор долг не требуют.
  en: The deciding official gets the task to undo the reduction. Until then, the debt is not collected.
effect-on-revocation:
  kk: "Берілгені қалпына келтіріледі, берешек жойылады. Шарт жабылған болса, жаңа іс тіркеледі."
  ru: "Назначенное восстановится, а долг будет снят. Если договор был закрыт, будет зарегистрировано новое дело."
  en: "The grant is restored, and the debt goes. If its contract was closed, a new case is registered."
effect-on-demand:
  kk: "Талап бойынша берешек жойылады, ол бойынша қайтарылғаны алушыға қайта төленеді."
  ru: "Долг по требованию будет снят, а возвращённое по нему выплатят получателю обратно."
  en: "The debt from the demand goes, and what was repaid for it is due to the recipient again."
effect-on-silence:
  kk: Мекеме кешіккенін мойындайды. Іс жалғаса береді, ол бойынша шешім бөлек шығарылады.
  ru: Учреждение признаёт задержку. Дело продолжается, решение по нему принимается отдельно.
  en: The office admits the delay. The case goes on, and is decided separately.
scans-of-applicant: {kk: Құжаттардың фотосуреті, ru: Фотографии документов, en: Photos of documents}
scans-of-complaint: {kk: Шағым және оған қоса берілгендер, ru: Жалоба и приложения к ней, en: The complaint and its enclosures}
scans-of-decision: {kk: Шағым бойынша шешім, ru: Решение по жалобе, en: The decision on the complaint}
scans-of-withdrawal: {kk: Шағымды қайтарып алу туралы өтініш, ru: Заявление об отзыве жалобы, en: The request to take the complaint back}
