not-under-expertise:
  title: {kk: "Өтінім сараптамада емес", ru: "Заявка не находится на экспертизе", en: "The application isn't being examined by experts"}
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
  title: {kk: "Бұл адам осы өтінімнің сарапшысы емес", ru: "Это лицо не является экспертом по этой заявке", en: "This person isn't an expert of this application"}
  fix: {kk: "Институт басшысына хабарласыңыз.", ru: "Обратитесь к руководителю института.", en: "Ask the institute's head."}
not-its-lead:
  title: {kk: "Қорытындыны жетекші сарапшы береді", ru: "Заключение подаёт ведущий эксперт", en: "Only the leading expert can file the conclusion"}
  fix: {kk: "Пікіріңізді беріңіз, қорытындыны жетекші жасайды.", ru: "Дайте своё мнение; заключение подаст ведущий эксперт.", en: "Give your opinion; the lead files the conclusion."}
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
opinions-missing:
  title: {kk: "Барлық сарапшылар пікір берген жоқ", ru: "Не все эксперты дали мнение", en: "Opinions are missing"}
  detail: {kk: "Күтілетін пікірлер саны: {experts:count}.", ru: "Осталось мнений: {experts:count}.", en: "Opinions still to come: {experts:count}."}
  fix: {kk: "Қалған пікірлерді күтіңіз.", ru: "Дождитесь остальных мнений.", en: "Wait for the others."}
points-not-in-scale:
  title: {kk: "Балдар критерийлерге сай емес", ru: "Баллы не соответствуют критериям", en: "The points don't fit the criteria"}
  fix:
    kk: "Әр критерийге оның шегінен аспайтын балл қойыңыз."
    ru: "Поставьте баллы по каждому критерию, не больше его предела."
    en: "Give points for every criterion, no more than its limit."
conclusion-filed:
  title: {kk: "Қорытынды берілген, ол өзгермейді", ru: "Заключение подано и не меняется", en: "The conclusion is already filed"}
  fix:
    kk: "Түзету үшін себебін көрсетіп жаңа нұсқа беріңіз."
    ru: "Чтобы исправить, подайте новую версию с причиной."
    en: "To correct it, file a later version with a reason."
nothing-filed:
  title: {kk: "Қорытынды әлі берілмеген", ru: "Заключение ещё не подано", en: "No conclusion is filed yet"}
  fix: {kk: "Алдымен қорытынды беріңіз.", ru: "Сначала подайте заключение.", en: "File the conclusion first."}
incomes-missing:
  title: {kk: Табыс толық көрсетілмеген, ru: Доходы указаны не полностью, en: Somebody's income is missing}
  detail: {kk: "Отбасында: {members} адам.", ru: "Человек в семье: {members}.", en: "Members of the household: {members}."}
  fix:
    kk: Отбасының әр мүшесінің табысын жазыңыз; табысы жоқ болса – 0.
    ru: Укажите доход каждого члена семьи; если его нет – 0.
    en: Enter the income of each member, or 0 for a member without income.
nothing-reported:
  title: {kk: Қорытынды әлі берілмеген, ru: Заключение ещё не дано, en: No report was filed yet}
  fix: {kk: Алдымен қорытынды беріңіз., ru: Сначала дайте заключение., en: File it first.}
decided-on-it:
  title: {kk: Өтініш бойынша шешім қабылданып қойған, ru: По заявлению уже принято решение, en: The application was decided already}
  fix:
    kk: Қорытынды енді өзгермейді. Қате туралы шешім қабылдаған адамға хабарлаңыз.
    ru: Заключение больше не меняется. Сообщите об ошибке тому, кто принял решение.
    en: The report can no longer be changed. Tell the deciding official about the mistake.
outcome-set-the-way:
  title: {kk: Істің келесі қадамдары осы нәтижеге байланысты, ru: От этого результата зависят следующие шаги дела, en: The next steps of the case depend on this result}
  fix:
    kk: Нәтижені өзгертпей, дұрысын мәтінде жазыңыз. Оны шешім қабылдайтын адам оқиды.
    ru: Оставьте результат прежним и напишите в тексте, как верно. Это прочтёт тот, кто принимает решение.
    en: Keep the result, and describe the correction in the text. The deciding official reads it.
