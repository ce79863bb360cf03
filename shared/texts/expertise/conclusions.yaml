commands:
  name-experts:
    title: {kk: "Сарапшыларды тағайындау", ru: "Назначить экспертов", en: "Assign the experts"}
    effect:
      kk: Сарапшылар істі жұмыс тізімінен көріп, пікірін жаза алады.
      ru: Эксперты увидят дело в списке своей работы и смогут дать заключения.
      en: The experts find the case in their lists and can give their opinions.
    done: {kk: "Сарапшылар тағайындалды", ru: "Эксперты назначены", en: "The experts are assigned"}
  replace-expert:
    title: {kk: "Сарапшыны ауыстыру", ru: "Заменить эксперта", en: "Replace an expert"}
    effect:
      kk: Бұрынғы сарапшының пікірі есепке алынбайды, жаңа сарапшы өз пікірін береді.
      ru: Заключение прежнего эксперта не будет учтено, новый даст своё.
      en: The former expert's opinion no longer counts, and the new one gives theirs.
    done: {kk: "Сарапшы ауыстырылды", ru: "Эксперт заменён", en: "The expert is replaced"}
    fields:
      by: {title: {kk: "Жаңа сарапшы", ru: "Новый эксперт", en: "New expert"}}
  opine:
    title: {kk: "Сарапшы пікірін беру", ru: "Дать заключение эксперта", en: "Give your expert opinion"}
    effect:
      kk: Жетекші сарапшы пікіріңізді көреді. Жалпы қорытынды ұсынылғанша оны өзгертуге болады.
      ru: Ваше заключение увидит ведущий эксперт. Пока общее заключение не представлено, его можно изменить.
      en: The leading expert reads it. You may change it until the conclusion is filed.
    done: {kk: "Пікіріңіз жазылды", ru: "Ваше заключение записано", en: "Your opinion is recorded"}
    fields:
      report: &report {title: {kk: "Қосымшалар", ru: "Приложения", en: "Attachments"}}
  keep-draft:
    section: inside-form
    title: {kk: "Нобайды сақтау", ru: "Сохранить черновик", en: "Save the draft"}
    effect:
      kk: Нобайды тек өзіңіз көресіз. Ол пікір болып саналмайды.
      ru: Черновик видите только вы. Заключением он не считается.
      en: Only you see the draft. It does not count as an opinion.
    done: {kk: "Нобай сақталды", ru: "Черновик сохранён", en: "The draft is saved"}
    fields:
      recommended:
        title: {kk: "Ұсыным", ru: "Рекомендация", en: "Recommendation"}
      report: *report
  conclude:
    title: {kk: "Жалпы қорытындыны ұсыну", ru: "Представить общее заключение", en: "File the conclusion"}
    effect:
      kk: Қорытынды мен іс комиссияға өтеді. Мәтінді кейін өтініш беруші де оқиды, сондықтан онда сарапшыларды атамаңыз.
      ru: Заключение и дело уйдут в комиссию. Позже текст прочитает и заявитель, поэтому не называйте в нём экспертов.
      en: The conclusion and the case go to the commission. The applicant reads the text later, so name no expert in it.
    done: {kk: "Жалпы қорытынды ұсынылды", ru: "Общее заключение представлено", en: "The conclusion is filed"}
  correct-conclusion:
    routine: true
    title: {kk: "Ұсынылған қорытындыны түзету", ru: "Исправить представленное заключение", en: "Correct the filed conclusion"}
    effect:
      kk: Қорытындының жаңа нұсқасы шығады, бұрынғысы істе қалады. Мәтінде сарапшыларды атамаңыз.
      ru: Появится новая редакция заключения, прежняя останется в деле. Не называйте в тексте экспертов.
      en: A new version is filed, and the earlier one stays in the case. Name no expert in the text.
    done: {kk: "Қорытынды түзетілді", ru: "Заключение исправлено", en: "The conclusion is corrected"}
    fields:
      reason:
        title: {kk: "Түзету себебі", ru: "Причина исправления", en: "Reason for the correction"}
        hint: {kk: "Адамдардың атын жазбаңыз", ru: "Не называйте имён", en: "Do not name any person"}
  declare-conflict:
    title: {kk: "Мүдделер қақтығысы туралы хабарлау", ru: "Сообщить о конфликте интересов", en: "Declare a conflict of interest"}
    effect:
      kk: Сіздің пікіріңіз есепке алынбайды, орныңызға басқа сарапшы тағайындалады.
      ru: Ваше заключение не будет учтено, вместо вас назначат другого эксперта.
      en: Your opinion no longer counts, and another expert takes your place.
    done: {kk: "Мүдделер қақтығысы туралы хабарыңыз жазылды", ru: "Ваше сообщение о конфликте интересов записано", en: "Your conflict of interest is recorded"}

problems:
  not-under-expertise:
    title: {kk: "Өтініш сараптамада емес", ru: "Заявление не находится на экспертизе", en: "The application isn't being examined by experts"}
    fix: {kk: "Материалдар жіберілгенше күтіңіз.", ru: "Дождитесь, пока материалы будут направлены.", en: "Wait until the materials have been sent."}
  lead-not-among-them:
    title: {kk: "Жетекші сарапшы тізімде жоқ", ru: "Ведущего эксперта нет среди названных", en: "The leading expert isn't among the assigned experts"}
    fix: {kk: "Жетекшіні сарапшылардың бірі ретінде көрсетіңіз.", ru: "Назовите ведущим одного из экспертов.", en: "Choose one of the experts as the lead."}
  no-such-expert:
    title: {kk: "Аталған сарапшы жүйеде тіркелмеген", ru: "Названный эксперт не зарегистрирован в системе", en: "One of the chosen experts isn't registered here"}
    fix:
      kk: "Сарапшыны тізімнен таңдаңыз немесе оператордан оны тіркеуді сұраңыз."
      ru: "Выберите эксперта из списка или попросите оператора зарегистрировать его."
      en: "Choose an expert from the list, or ask the operator to register them."
  party-to-the-case:
    title: {kk: "Өтініш беруші, оның отбасы мүшесі немесе өкілі сарапшы бола алмайды", ru: "Заявитель, член его семьи и его представитель не могут быть экспертами", en: "The applicant, a household member or a representative can't be an expert"}
    fix: {kk: "Басқа сарапшыны көрсетіңіз.", ru: "Назовите другого эксперта.", en: "Choose somebody else."}
  decides-the-case:
    title:
      kk: "Шешім қабылдайтын органның мүшесі сарапшы бола алмайды"
      ru: "Член органа, который будет решать, не может быть экспертом"
      en: "A member of the deciding body can't be an expert"
    detail:
      kk: "Аталғандардың ішіндегі мүшелер саны: {experts:count}."
      ru: "Членов органа среди названных: {experts:count}."
      en: "Members among those chosen: {experts:count}."
    fix: {kk: "Басқа сарапшыны көрсетіңіз.", ru: "Назовите другого эксперта.", en: "Choose somebody else."}
  experts-named-already:
    title: {kk: "Сарапшылар тағайындалып қойған", ru: "Эксперты уже назначены", en: "The experts are already assigned"}
    fix: {kk: "Сарапшыны ауыстыру үшін алмастыру әрекетін қолданыңыз.", ru: "Чтобы сменить эксперта, замените его.", en: "To change one, replace that expert."}
  experts-not-named:
    title: {kk: "Сарапшылар әлі тағайындалмаған", ru: "Эксперты ещё не назначены", en: "The experts aren't assigned yet"}
    fix: {kk: "Алдымен институт басшысы сарапшыларды тағайындайды.", ru: "Сначала руководитель института назначает экспертов.", en: "The institute's head must assign them first."}
  not-its-expert:
    title: {kk: "Бұл адам осы өтініштің сарапшысы емес", ru: "Это лицо не является экспертом по этому заявлению", en: "This person isn't an expert of this application"}
    fix: {kk: "Институт басшысына хабарласыңыз.", ru: "Обратитесь к руководителю института.", en: "Ask the institute's head."}
  experts-withheld:
    title: {kk: "Сарапшылардың кім екені сізге көрсетілмейді", ru: "Сведения об экспертах вам недоступны", en: "You may not see who the experts are"}
    fix:
      kk: "Қорытындының аты-жөнсіз көшірмесі қолжетімді болғанда, ол істің бетінде шығады."
      ru: "Копия заключения без имён появится на странице дела, когда станет доступна."
      en: "A copy of the conclusion without names appears on the case's page once you may read it."
  unknown-criterion:
    title: {kk: "Бұл қызметте мұндай өлшемшарт жоқ", ru: "В этой услуге нет такого критерия", en: "This service has no such criterion"}
    fix: {kk: "Нысандағы өлшемшарттарды ғана көрсетіңіз.", ru: "Укажите только критерии из формы.", en: "Use only the criteria of the form."}
  not-its-lead:
    title: {kk: "Қорытындыны жетекші сарапшы береді", ru: "Общее заключение подаёт ведущий эксперт", en: "Only the leading expert can file the conclusion"}
    fix: {kk: "Пікіріңізді беріңіз, қорытындыны жетекші жасайды.", ru: "Дайте своё заключение; общее заключение подаст ведущий эксперт.", en: "Give your opinion; the lead files the conclusion."}
  in-conflict:
    title: {kk: "Мүдделер қақтығысы мәлімделген", ru: "Заявлен конфликт интересов", en: "A conflict of interest was declared"}
    fix: {kk: "Басшы басқа сарапшыны тағайындайды.", ru: "Руководитель назначит другого эксперта.", en: "The head assigns another expert."}
  conflicts-open:
    title:
      kk: "Мүдделер қақтығысы бар сарапшы ауыстырылмаған"
      ru: "Эксперт с конфликтом интересов не заменён"
      en: "An expert with a conflict of interest hasn't been replaced"
    detail:
      kk: "Ауыстырылатын сарапшылар саны: {experts:count}."
      ru: "Заменить экспертов: {experts:count}."
      en: "Experts to replace: {experts:count}."
    fix: {kk: "Алдымен оларды ауыстырыңыз.", ru: "Сначала замените их.", en: "Replace them first."}
  would-replace-themselves:
    title: {kk: "Бұл сарапшы алмастыра алмайды", ru: "Этот эксперт не может быть заменой", en: "This expert can't be the replacement"}
    fix: {kk: "Қатыспайтын және мүдделер қақтығысын мәлімдемеген сарапшыны көрсетіңіз.", ru: "Назовите того, кто не участвует и не заявлял конфликта интересов.", en: "Choose an expert who is not already assigned and has declared no conflict."}
  materials-changed:
    title: {kk: "Нысан ашылғаннан бері істің файлдары өзгерді", ru: "Пока форма была открыта, файлы дела изменились", en: "The case's files have changed since the form was opened"}
    fix: {kk: "Жаңа тізімді қарап шығып, нысанды қайта жіберіңіз.", ru: "Просмотрите новый список и отправьте форму ещё раз.", en: "Look through the new list, and send the form again."}
  opinions-changed:
    title: {kk: "Сарапшылардың пікірлері өзгерді", ru: "Заключения экспертов изменились", en: "The experts' opinions have changed"}
    fix: {kk: "Пікірлерді қайта оқып, қорытындыны қайта ұсыныңыз.", ru: "Прочтите их ещё раз и снова представьте заключение.", en: "Read them again, and then file the conclusion."}
  expert-draft-changed:
    title: {kk: "Сіз басқа қойындыда басқа мәтін сақтағансыз", ru: "В другой вкладке вы сохранили другой текст", en: "You have saved another text in another tab"}
    fix:
      kk: "Ол мәтінді көру үшін нысанды қайта ашыңыз. Оны осы мәтінмен ауыстыру үшін нобайды тағы бір рет сақтаңыз."
      ru: "Чтобы увидеть его, откройте форму заново. Чтобы заменить его этим, сохраните черновик ещё раз."
      en: "To see it, open the form again. To replace it with this one, save the draft once more."
  conclusion-unchanged:
    title: {kk: "Қорытындыда ештеңе өзгерген жоқ", ru: "В заключении ничего не изменилось", en: "Nothing in the conclusion has changed"}
    fix: {kk: "Балдарды, ұсынымды немесе мәтінді түзетіңіз.", ru: "Исправьте баллы, рекомендацию или текст.", en: "Correct the points, the recommendation or the text."}
  opinions-missing:
    title: {kk: "Барлық сарапшылар пікір берген жоқ", ru: "Не все эксперты дали заключение", en: "Opinions are missing"}
    detail: {kk: "Күтілетін пікірлер саны: {experts:count}.", ru: "Осталось заключений: {experts:count}.", en: "Opinions still to come: {experts:count}."}
    fix: {kk: "Қалған пікірлерді күтіңіз.", ru: "Дождитесь остальных заключений.", en: "Wait for the others."}
  points-not-in-scale:
    title: {kk: "Балдар өлшемшарттарға сай емес", ru: "Баллы не соответствуют критериям", en: "The points don't fit the criteria"}
    fix:
      kk: "Әр өлшемшартқа оның шегінен аспайтын балл қойыңыз."
      ru: "Поставьте баллы по каждому критерию, не больше его предела."
      en: "Give points for every criterion, no more than its limit."
  conclusion-filed:
    title: {kk: "Қорытынды берілген, ол өзгермейді", ru: "Заключение подано и не меняется", en: "The conclusion is already filed"}
    fix:
      kk: "Түзету үшін себебін көрсетіп жаңа нұсқа беріңіз."
      ru: "Чтобы исправить, подайте новую редакцию с причиной."
      en: "To correct it, file a later version with a reason."
  nothing-filed:
    title: {kk: "Қорытынды әлі берілмеген", ru: "Заключение ещё не подано", en: "No conclusion is filed yet"}
    fix: {kk: "Алдымен қорытынды беріңіз.", ru: "Сначала подайте заключение.", en: "File the conclusion first."}
