problems:
  official-barred-from-case:
    title: {kk: Бұл істе мұны жасай алмайсыз, ru: В этом деле вы не можете этого сделать, en: You cannot do this in this case}
    fix: {kk: Әріптесіңізден сұраңыз., ru: Попросите коллегу., en: Ask a colleague.}
  own-case:
    title:
      kk: Бұл іс өзіңізге қатысты, сондықтан онда лауазымды тұлға ретінде әрекет ете алмайсыз
      ru: Это дело касается вас, поэтому вы не можете действовать в нём как должностное лицо
      en: This case concerns you, so you cannot act in it as an official
    detail:
      kk: Сіз — өтініш беруші, оның отбасы мүшесі, қазіргі не бұрынғы өкілі немесе алушылар тізіміндегі адамсыз.
      ru: Вы — заявитель, член его семьи, его нынешний или бывший представитель либо указаны в списке получателей.
      en: You are the applicant, a member of the household, a current or former representative, or on the list of recipients.
    fix:
      kk: Оны дәл осындай рөлі бар әріптестеріңізге қалдырыңыз. Іс сізге тапсырылса немесе сізді алмастыратын адам болмаса, басшыға не операторға хабарлаңыз.
      ru: Оставьте его коллегам с той же ролью. Если дело поручено вам или заменить вас некому, сообщите руководителю или оператору.
      en: Leave it to colleagues with the same role. If it is assigned to you, or nobody can replace you, tell the head or the operator.
  list-names-uploader:
    title:
      kk: Бұл тізімде өзіңіз барсыз, сондықтан оны жүктей алмайсыз
      ru: В этом списке указаны вы, поэтому загрузить его вы не можете
      en: This list names you, so you cannot upload it
    fix:
      kk: Тізімді онда жоқ әріптесіңіз жүктеп, тексерсін.
      ru: Попросите коллегу, которого нет в списке, загрузить и проверить его.
      en: Ask a colleague who is not on the list to upload and check it.
  own-benefit:
    title:
      kk: Бұл мәліметтер өзіңізге немесе сіз тарап болып табылатын іске қатысты
      ru: Эти сведения касаются вас или дела, в котором вы сторона
      en: This record concerns you, or a case to which you are a party
    fix:
      kk: Ештеңе жазылған жоқ. Оны басқа орындаушы енгізсін.
      ru: Ничего не записано. Попросите другого исполнителя внести эти сведения.
      en: Nothing was recorded. Ask another executor to enter it.
  assignee-is-party:
    title:
      kk: Бұл іс осы орындаушының өзіне қатысты
      ru: Это дело касается самого исполнителя
      en: This case concerns that executor
    detail:
      kk: Өтініш беруші, оның отбасы мүшесі, өкілі және алушылар тізіміндегі адам істі жүргізе алмайды.
      ru: Заявитель, член его семьи, представитель и человек из списка получателей не могут вести дело.
      en: The applicant, a member of the household, a representative or a person on the list of recipients cannot handle the case.
    fix: {kk: Басқа орындаушыны тағайындаңыз., ru: Назначьте другого исполнителя., en: Assign another executor.}
  secretary-is-party:
    title:
      kk: Күн тәртібіндегі іс хатшының өзіне қатысты
      ru: Дело в повестке касается самого секретаря
      en: A case on the agenda concerns the secretary
    detail: {kk: "Өтініш: {number}.", ru: "Заявление: {number}.", en: "The application is {number}."}
    fix:
      kk: Оператор осы отырысқа басқа хатшыны тағайындайды. Әйтпесе бұл істі күн тәртібінен алып, басқа хатшысы бар отырыста қараңыз.
      ru: Оператор может назначить на это заседание другого секретаря. Либо снимите дело с повестки и рассмотрите его на заседании с другим секретарём.
      en: The operator can appoint another secretary for this sitting. Or leave the case off the agenda, and hear it at a sitting with another secretary.
  nobody-may-preside:
    title:
      kk: Бұл күн тәртібімен хаттаманы бекітетін не оған қол қоятын адам қалмайды
      ru: С такой повесткой протокол некому утвердить или подписать
      en: With this agenda, nobody could approve or sign the protocol
    detail:
      kk: "Төраға мен оның орынбасары немесе барлық мүшелер мына істердің тарабы не оларды өздері тіркеген немесе тексерген: {numbers}."
      ru: "Председатель и его заместитель либо все члены — стороны этих дел или сами их регистрировали или проверяли: {numbers}."
      en: "The chair and the deputy, or all the members, are parties to these cases, or registered or checked them: {numbers}."
    fix:
      kk: Оператор істерге қатысы жоқ төраға орынбасарын немесе мүшені тағайындайды. Әйтпесе бұл істерді басқа отырыста қараңыз.
      ru: Оператор может назначить заместителя председателя или члена, не связанного с этими делами. Либо рассмотрите их на другом заседании.
      en: The operator can appoint a deputy chair or a member who is not involved. Or hear these cases at another sitting.
  checker-may-not-decide:
    title:
      kk: Бұл істі сіз тіркедіңіз немесе тексердіңіз, сондықтан ол бойынша шешім қабылдай алмайсыз
      ru: Вы регистрировали или проверяли это дело, поэтому не можете принимать по нему решение
      en: You registered or checked this case, so you cannot decide it
    fix:
      kk: Шешімді дәл осындай рөлі бар әріптесіңіз қабылдайды; ондай әріптес болмаса, рөлді басқа адамға оператор береді.
      ru: Решение примет коллега с той же ролью; если такого нет, оператор выдаст роль другому человеку.
      en: A colleague with the same role decides; if there is none, the operator gives the role to somebody else.
  decider-may-not-pay:
    title:
      kk: Бұл іс бойынша шешімді сіз қабылдадыңыз, сондықтан төлемді жүргізе алмайсыз
      ru: Вы принимали решение по этому делу, поэтому не можете проводить выплату
      en: You decided this case, so you cannot pay it
    fix:
      kk: Шотты көрсетуді және төлеуді шешімге қатыспаған орындаушы жасайды.
      ru: Указать счёт и выплатить может исполнитель, который не участвовал в решении.
      en: An executor who took no part in the decision can enter the account and pay.
  self-grant:
    title:
      kk: Өзіңізге рөл немесе органдағы орын бере алмайсыз
      ru: Нельзя выдать роль или место в органе самому себе
      en: You cannot give yourself a role or a seat
    fix:
      kk: Басқа оператордан сұраңыз. Жалғыз оператор болсаңыз, алдымен екінші операторды тағайындаңыз.
      ru: Попросите другого оператора. Если вы единственный оператор, сначала назначьте второго.
      en: Ask another operator. If you are the only operator, appoint a second one first.
  body-too-small:
    title:
      kk: Органда дауыс беретін мүшелер жеткіліксіз болады
      ru: В органе будет слишком мало членов с правом голоса
      en: The body would have too few voting members
    detail:
      kk: "Мүшелер саны: {members}; кемінде {minimum} болуы керек."
      ru: "Членов: {members}; нужно не менее {minimum}."
      en: "It would have {members}, and needs at least {minimum}."
    fix:
      kk: Алдымен оператор жаңа мүшелерді тағайындауы керек.
      ru: Сначала оператор должен назначить новых членов.
      en: The operator must appoint more members first.
