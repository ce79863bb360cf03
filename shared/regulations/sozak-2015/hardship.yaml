code: hardship
title:
  kk: Өмірлік қиын жағдай туындаған кезде әлеуметтік көмек көрсету
  ru: Оказание социальной помощи при наступлении трудной жизненной ситуации
  en: Social assistance in hardship
provider:
  code: sozak-social
  number_prefix: SZK
  paragraph: "§3.8"
  title: {kk: "Созақ ауданының уәкілетті органы (аудандық бөлім)", ru: "Уполномоченный орган Созакского района (районный отдел)", en: "Authorised body of Sozak district (district department)"}
channels: [paper]
applicants: [citizen]
form:
  paragraph: "§13"
  project:
    type: object
    additionalProperties: false
    required: [title]
    properties:
      title: {type: string, minLength: 1, maxLength: 300, examples: ["Үйдегі өрттің зардабы"]}
      happened_on: {type: string, pattern: '^(0[1-9]|[12][0-9]|3[01])\.(0[1-9]|1[0-2])\.20[0-9]{2}$'}
documents: # what is missing, damaged or lost keeps nobody from applying (§17-18)
  - {code: identity, paragraph: "§13.1", title: {kk: "Жеке басын куәландыратын құжат", ru: "Документ, удостоверяющий личность", en: "Identity document"}}
  - {code: residence, required: false, paragraph: "§13.2", title: {kk: "Тұрақты тұрғылықты жері бойынша тіркелгенін растайтын құжат", ru: "Документ о регистрации по постоянному месту жительства", en: "Proof of registration at the permanent place of residence"}}
  - {code: household, required: false, paragraph: "§13.3", title: {kk: "Адамның (отбасының) құрамы туралы мәліметтер", ru: "Сведения о составе семьи", en: "Composition of the household"}}
  - {code: incomes, required: false, paragraph: "§13.4", title: {kk: "Адамның (отбасы мүшелерінің) табыстары туралы мәліметтер", ru: "Сведения о доходах членов семьи", en: "Incomes of the family's members"}}
  - {code: proof, required: false, paragraph: "§13.5", title: {kk: "Өмірлік қиын жағдайдың туындағанын растайтын акт және/немесе құжат", ru: "Акт и (или) документ, подтверждающий трудную жизненную ситуацию", en: "Act or document that proves the hardship"}}
originals: {paragraph: "§14"}
refusal_grounds:
  - {code: unreliable-data, paragraph: "§24.1", title: {kk: "Өтініш беруші ұсынған мәліметтердің дәйексіздігі", ru: "Недостоверность представленных сведений", en: "Unreliable data"}}
  - {code: examination-evaded, paragraph: "§24.2", title: {kk: "Материалдық жағдайды тексеруден бас тарту немесе жалтару", ru: "Отказ или уклонение от обследования материального положения", en: "The examination was refused or evaded"}, shown_by: household.negative}
  - {code: income-above-threshold, paragraph: "§24.3", title: {kk: "Жан басына шаққандағы орташа табыс белгіленген шектен артық", ru: "Среднедушевой доход выше установленного порога", en: "Income per head above the threshold"}, shown_by: income.negative}
  - {code: no-need, paragraph: "§21", title: {kk: "Арнайы комиссияның көмек қажет еместігі туралы қорытындысы", ru: "Заключение специальной комиссии об отсутствии необходимости в помощи", en: "The special commission concluded that there is no need"}, shown_by: decide.refused}
  - {code: given-this-year, paragraph: "§23", title: {kk: "Осы негіз бойынша көмек биыл көрсетілген", ru: "Помощь по этому основанию в этом году уже оказана", en: "Given on the same ground this year already"}}
  - {code: not-resident, paragraph: "§2", title: {kk: "Ауданда тұрақты тұрмайды", ru: "Не проживает постоянно в районе", en: "Doesn't live in the district permanently"}}
body:
  kind: special-commission
  title: {kk: "Арнайы комиссия", ru: "Специальная комиссия", en: "Special commission"}
  rules: {quorum: {more_than: "0.5"}, recused_count_for_quorum: true, abstention: true, majority: more-for-than-against, tie: chair, acting_chair: deputy, assumed: true}
  signers: {who: present, assumed: true}
means: {months: 3, at_most: {percent: 60, of: minimum-south-kazakhstan}, paragraph: "§9"}
gives:
  in_kind: {paragraph: "§4"}
  once_a_year: {paragraph: "§23"}
  budget: {paragraph: "§25"}
  recovery: {paragraph: "§27"}
  stops:
    - {code: death, for_good: true, paragraph: "§26.1", title: {kk: "Алушының қайтыс болуы", ru: "Смерть получателя", en: "Death"}}
    - {code: moved-away, paragraph: "§26.2", title: {kk: "Тиісті әкімшілік-аумақтық бірліктен тыс тұрақты тұруға кету", ru: "Выезд на постоянное жительство за пределы административно-территориальной единицы", en: "Moved away for good"}}
    - {code: institution, paragraph: "§26.3", title: {kk: "Мемлекеттік медициналық-әлеуметтік мекемеге тұруға жіберілу", ru: "Направление на проживание в государственное медико-социальное учреждение", en: "Placed in a state institution"}}
    - {code: unreliable-data, paragraph: "§26.4", title: {kk: "Ұсынылған мәліметтердің дәйексіздігі", ru: "Недостоверность представленных сведений", en: "Unreliable data"}}
  what:
    - {code: wheelchair-outdoor, mci: "50", paragraph: "§9.1", title: {kk: "Серуендеуге арналған қоларба", ru: "Прогулочная кресло-коляска", en: "Outdoor wheelchair"}}
    - {code: wheelchair-indoor, mci: "21.5", paragraph: "§9.1", title: {kk: "Бөлмеге арналған қоларба", ru: "Комнатная кресло-коляска", en: "Indoor wheelchair"}}
    - {code: taught-at-home, mci: "1", every: month, paragraph: "§9.2", title: {kk: "Үйде оқып, тәрбиеленетін мүгедек бала", ru: "Ребёнок-инвалид, обучающийся на дому", en: "Disabled child taught at home"}}
    - {code: hiv, mci: "21.9", every: month, family: true, paragraph: "§9.3", title: {kk: "§9.3 санаты", ru: "Категория §9.3", en: "Category of §9.3"}}
    - {code: kidney-failure, mci: "72", paragraph: "§9.4", title: {kk: "§9.4 санаты", ru: "Категория §9.4", en: "Category of §9.4"}}
    - {code: currency-fall, mci: "1", every: month, times: 3, family: true, paragraph: "§9.5", title: {kk: "Аз қамтылған отбасы: ұлттық валюта курсының төмендеуі", ru: "Малообеспеченная семья: снижение курса валюты", en: "Low-income family: fall of the currency"}}
    - {code: low-income, mci: "15", family: true, paragraph: "§9.6", title: {kk: "Аз қамтамасыз етілген отбасы", ru: "Малообеспеченная семья", en: "Low-income family"}}
    - {code: cattle, mci: "100", family: true, paragraph: "§9.7", title: {kk: "Ірі қара мал алу", ru: "Покупка крупного рогатого скота", en: "Buying cattle"}}
    - {code: sanatorium, mci: "26", paragraph: "§9.8", title: {kk: "Санаторий-курорттық емделу", ru: "Санаторно-курортное лечение", en: "Sanatorium"}}
    - {code: travel, mci: "1", up_to: true, every: month, paragraph: "§9.10", title: {kk: "Сексеннен асқан қарттардың жол шығыны", ru: "Проезд лиц старше восьмидесяти лет", en: "Travel of the over-eighties"}}
    - {code: hardship, mci: "300", up_to: true, family: true, within: {months: 1}, paragraph: "§9.11", title: {kk: "Өмірлік қиын жағдай", ru: "Трудная жизненная ситуация", en: "Hardship"}}
    - {code: living-alone, mci: "100", up_to: true, paragraph: "§9.12", title: {kk: "Жалғызілікті зейнеткер немесе мүгедек", ru: "Одинокий пенсионер или инвалид", en: "Pensioner or disabled person living alone"}}

actions:
  - code: register
    paragraph: "§13"
    actor: chancellery
    title: {kk: "Өтінішті құжаттарымен қабылдау", ru: "Приём заявления с документами", en: "Accepting the application"}
    steps:
      - {kind: register, role: chancellery, office: [provider, akim]}
  - code: send
    paragraph: "§15"
    actor: chancellery
    title: {kk: "Құжаттарды учаскелік комиссияға жіберу", ru: "Направление документов в участковую комиссию", en: "Sending the papers to the site commission"}
    term: {working_days: 1}
    from: {moment: receipt}
    steps:
      - {code: send, kind: pass-on, role: chancellery, office: receiver, after: [register]}
  - code: household
    paragraph: "§16"
    actor: site-commission
    title: {kk: "Материалдық жағдайды тексеру, акті мен қорытынды", ru: "Обследование материального положения, акт и заключение", en: "Examining the household"}
    term: {working_days: 2}
    from: {first: send}
    steps:
      - {code: household, kind: report, role: executor, office: site-commission, after: [send]}
  - code: akim
    paragraph: "§16"
    actor: head
    title: {kk: "Акті мен қорытындыны уәкілетті органға жіберу", ru: "Направление акта и заключения в уполномоченный орган", en: "Passing the conclusion on to the authorised body"}
    term: {working_days: 2}
    from: {first: household}
    steps:
      - {code: akim, kind: pass-on, role: head, office: akim, after: [household], only: [register.akim]}
  - code: income
    paragraph: "§19"
    actor: provider
    title: {kk: "Жан басына шаққандағы орташа табысты есептеу", ru: "Расчёт среднедушевого дохода", en: "Working out the income per head"}
    term: {working_days: 1}
    from: {moment: ready}
    other_terms: [{for: inquire.asked, term: {working_days: 1}, from: {latest: answers}}]
    steps:
      - {kind: inquire, role: executor, after: [akim], paragraph: "§17"}
      - {code: answers, kind: report, role: executor, after: [inquire], only: [inquire.asked], paragraph: "§18"}
      - {code: income, kind: compute-income, role: executor, after: [answers]}
  - code: conclusion
    paragraph: "§20"
    actor: commission
    title: {kk: "Көмек көрсету қажеттілігі туралы қорытынды, мөлшерімен", ru: "Заключение о необходимости помощи, с размером", en: "Conclusion on the need, with the amount"}
    term: {working_days: 2}
    from: {first: income}
    steps:
      - {kind: convene, role: executor, after: [income]}
      - {kind: sit, role: secretary, after: [convene]}
      - {kind: decide, role: secretary, after: [sit]}
      - {kind: draw-protocol, role: secretary, after: [decide]}
      - {kind: sign-protocol, role: member, after: [draw-protocol], parts_from: draw-protocol}
  - code: decision
    paragraph: "§21"
    actor: head
    title: {kk: "Көмек көрсету не бас тарту туралы шешім", ru: "Решение об оказании помощи либо отказе", en: "Decision to grant or refuse"}
    term: {working_days: 8}
    from: {first: register}
    other_terms: [{for: inquire.asked, term: {working_days: 20}, from: {moment: receipt}}]
    steps:
      - {kind: determine, role: head, after: [sign-protocol]}
  - code: notice
    paragraph: "§22"
    actor: chancellery
    title: {kk: "Өтініш берушіге жазбаша хабарлау", ru: "Письменное уведомление заявителя", en: "Telling the applicant in writing"}
    term: {working_days: 3}
    from: {first: determine}
    steps:
      - {kind: notify, role: chancellery, after: [determine]}

result: assistance
given: {papers: [notice], form: [paper], paragraph: "§22"}
ends:
  - {after: [notify.refused], outcome: refused, paragraph: "§22"}
  - {after: [notify.granted], outcome: assistance, paragraph: "§21"}
withdrawal: {until: [determine], assumed: true}
contradictions:
  - code: eight-days
    shows: ["no-total:total=19-working-days"]
    about:
      kk: Әкім арқылы берілген өтініште 1+2+2+1+2 күн сегіз күнді түгел алады
      ru: При подаче через акима действия занимают 1+2+2+1+2 дня, и на решение не остаётся ни дня из восьми
      en: By way of an akim the actions take 1+2+2+1+2 days, which leaves none of the eight for the decision
    readings:
      - {value: first, paragraph: "§21", says: {kk: "Мерзім өтініш алғаш тіркелген күннен басталады", ru: "Срок идёт со дня первой регистрации", en: "The term runs from the first registration"}}
      - {value: department, paragraph: "§21", says: {kk: "Мерзім аудандық бөлім тіркеген күннен басталады", ru: "Срок идёт со дня регистрации районным отделом", en: "The term runs from the department's own registration"}}
    in_use: first
    why: {kk: "Өтініш берушіге тиімдірек", ru: "Это выгоднее заявителю", en: "It is better for the applicant"}
  - code: income-test
    about: {kk: "Залал немесе ауру кезінде табыс ескеріле ме", ru: "Учитывается ли доход при ущербе или болезни", en: "Whether the income counts after damage or in disease"}
    readings:
      - {value: by-need, paragraph: "§9", says: {kk: "Ескерілмейді: бұл бөлек негіз", ru: "Не учитывается: это отдельное основание", en: "It doesn't: that is a ground of its own"}}
      - {value: always, paragraph: "§24.3", says: {kk: "Шектен асса, әрқашан бас тартылады", ru: "При превышении порога отказывают всегда", en: "Above the threshold it is always refused"}}
    in_use: by-need
    why: {kk: "Кім мұқтаж екенін 9-тармақ анықтайды", ru: "Кто нуждается, определяет пункт 9", en: "§9 says who is in need"}
  - code: amount
    about: {kk: "Мөлшерді кім белгілейді", ru: "Кто устанавливает размер", en: "Who sets the amount"}
    readings:
      - {value: printed, paragraph: "§9", says: {kk: "Мәтінде жазылған; «дейін» болса, арнайы комиссия", ru: "Он напечатан; где сказано «до» – специальная комиссия", en: "It is printed; where it says “up to”, the special commission"}}
      - {value: commission, paragraph: "§11", says: {kk: "Әр жағдайда арнайы комиссия", ru: "В каждом случае специальная комиссия", en: "The special commission in each case"}}
    in_use: printed
    why: {kk: "Басылған мөлшерді комиссия өзгерте алмайды", ru: "Напечатанный размер комиссия изменить не может", en: "The commission can't change what is printed"}
  - code: three-months
    about: {kk: "Үш ай қай айдан басталады", ru: "С какого месяца идут три месяца", en: "From which month the three months run"}
    readings:
      - {value: application, paragraph: "§9.5", says: {kk: "Өтініш берілген айдан", ru: "С месяца обращения", en: "From that of the application"}}
      - {value: fall, paragraph: "§9.5", says: {kk: "Ұлттық валюта курсы төмендеген айдан", ru: "С месяца снижения курса валюты", en: "From that in which the currency fell"}}
    in_use: application
    why: {kk: "Тағайындау туралы сөйлемде солай жазылған", ru: "Так сказано в предложении о назначении", en: "So says the sentence on granting"}
  - code: given-already
    about: {kk: "«Жылына бір рет» – бас тарту негізі ме", ru: "Основание ли отказа правило «один раз в год»", en: "Whether “once a year” is a ground to refuse"}
    readings:
      - {value: refuses, paragraph: "§23", says: {kk: "Иә: көмек қайта көрсетілмейді", ru: "Да: повторно помощь не оказывается", en: "Yes: it isn't given again"}}
      - {value: not-listed, paragraph: "§24", says: {kk: "Жоқ: бас тарту негіздерінің ішінде аталмаған", ru: "Нет: среди оснований отказа его нет", en: "No: it isn't among the grounds of refusal"}}
    in_use: refuses
    why: {kk: "23-тармақ қайта көрсетуге тыйым салады", ru: "Пункт 23 запрещает оказывать её повторно", en: "§23 forbids to give it again"}
  - code: residence
    about: {kk: "Басқа жерде тұру бас тартуға негіз бе", ru: "Основание ли для отказа проживание в другом месте", en: "Whether living elsewhere is a ground to refuse"}
    readings:
      - {value: refuses, paragraph: "§2", says: {kk: "Иә: көмек тұрақты тұратындарға көрсетіледі", ru: "Да: помощь оказывают постоянно проживающим", en: "Yes: assistance is for permanent residents"}}
      - {value: not-listed, paragraph: "§24", says: {kk: "Жоқ: бас тарту негіздерінің ішінде жоқ", ru: "Нет: среди оснований отказа его нет", en: "No: it isn't among the grounds of refusal"}}
    in_use: refuses
    why: {kk: "Көшіп кеткенде көмек те тоқтатылады", ru: "При выезде помощь тоже прекращают", en: "Assistance also ends when somebody moves away"}
  - code: missing-papers
    about: {kk: "Құжаттары толық емес өтініш қабылдана ма", ru: "Принимают ли заявление без части документов", en: "Whether an application is taken without all its documents"}
    readings:
      - {value: taken, paragraph: "§18", says: {kk: "Иә: жетпейтіні басқа органдардан сұратылады", ru: "Да: недостающее запрашивают у других органов", en: "Yes: other bodies are asked for what is missing"}}
      - {value: all-five, paragraph: "§13", says: {kk: "Жоқ: бесеуі де қоса беріледі", ru: "Нет: прилагаются все пять", en: "No: all five are enclosed"}}
    in_use: taken
    why: {kk: "Өртте құжаттар да жанады. Тек жеке басын растау қажет", ru: "При пожаре горят и документы. Нужно лишь подтвердить личность", en: "Papers burn in a fire too. Only who the applicant is has to be shown"}
  - code: undefined-words
    about: {kk: "«Кедейлік шегі» мен «аз қамтамасыз етілген отбасы» деген не", ru: "Что такое «черта бедности» и «малообеспеченная семья»", en: "What the poverty line and a low-income family are"}
    readings:
      - {value: commission, assumed: true, says: {kk: "Арнайы комиссия әр істе бағалайды", ru: "В каждом деле оценивает специальная комиссия", en: "The special commission judges it in each case"}}
      - {value: threshold, paragraph: "§9", says: {kk: "Ең төмен күнкөріс деңгейінің 60 %-ы", ru: "60 % прожиточного минимума", en: "60 % of the subsistence minimum"}}
    in_use: commission
    why: {kk: "Екі ұғым да мәтінде анықталмаған", ru: "Ни одно из двух понятий в тексте не определено", en: "The text uses both words and defines neither"}
  - code: district-department
    about: {kk: "«Аудандық бөлім» деген кім", ru: "Что такое «районный отдел»", en: "What the “district department” is"}
    readings:
      - {value: provider, paragraph: "§22", says: {kk: "Уәкілетті органның өзі: өтініш берушіге ол хабарлайды", ru: "Сам уполномоченный орган: заявителя извещает он", en: "The authorised body itself, which tells the applicant"}}
      - {value: another-office, paragraph: "§19", says: {kk: "Бөлек мекеме: ол 3-тармақта анықталмаған", ru: "Отдельное учреждение, которое в пункте 3 не определено", en: "An office of its own, which §3 doesn't define"}}
    in_use: provider
    why: {kk: "3-тармақ көмек көрсететін бір ғана органды біледі", ru: "Пункт 3 знает только один орган, оказывающий помощь", en: "§3 knows one body only that gives assistance"}
  - code: village-akim
    about: {kk: "Ауыл әкімі өтініш қабылдай ма", ru: "Принимает ли заявления аким села", en: "Whether the akim of a village takes applications"}
    readings:
      - {value: accepts, paragraph: "§15", says: {kk: "Иә: құжаттарды кент, ауыл, ауылдық округ әкімі жібереді", ru: "Да: документы направляет аким посёлка, села, сельского округа", en: "Yes: the akim of a settlement, village or rural district sends the papers on"}}
      - {value: not-named, paragraph: "§13", says: {kk: "Жоқ: кент пен ауылдық округ әкімі ғана аталған", ru: "Нет: названы только акимы посёлка и сельского округа", en: "No: only the akims of settlements and rural districts are named"}}
    in_use: accepts
    why: {kk: "Өтініш берушіге тиімдірек", ru: "Это выгоднее заявителю", en: "It is better for the applicant"}
  - code: forms-not-printed
    about: {kk: "Учаскелік комиссияның актісі мен қорытындысы қандай нысанда", ru: "По какой форме акт и заключение участковой комиссии", en: "Which form the site commission's act and conclusion have"}
    readings:
      - {value: own, assumed: true, says: {kk: "Тармақтар айтқан мәліметтермен, еркін нысанда", ru: "В свободной форме, со сведениями, которые называют пункты", en: "A free one, with what the paragraphs ask for"}}
      - {value: annexes, paragraph: "§16", says: {kk: "2, 3-қосымшалардағы нысан; олар мәтінде жоқ", ru: "По приложениям 2 и 3, которых в тексте нет", en: "Those of annexes 2 and 3, which the text doesn't have"}}
    in_use: own
    why: {kk: "Қосымшалар жарияланбаған", ru: "Приложения не опубликованы", en: "The annexes weren't published"}
  - code: income-months
    about: {kk: "Табыс неше ай үшін есептеледі", ru: "За сколько месяцев считают доход", en: "Over how many months the income is counted"}
    readings:
      - {value: three, assumed: true, says: {kk: "Үш ай үшін", ru: "За три месяца", en: "Over three"}}
      - {value: by-law, paragraph: "§19", says: {kk: "Заңнамаға сәйкес; кезеңі аталмаған", ru: "По законодательству; период не назван", en: "As the law says; no period is named"}}
    in_use: three
    why: {kk: "Мәтінде кезең жоқ, сондықтан бір тоқсан алынды", ru: "В тексте периода нет, поэтому взят квартал", en: "The text has no period, so a quarter is taken"}
  - code: monthly-until
    about: {kk: "Ай сайынғы көмек қашанға дейін төленеді", ru: "До какого времени платят ежемесячную помощь", en: "Until when monthly assistance is paid"}
    readings:
      - {value: year, paragraph: "§25", says: {kk: "Қаржы жылының соңына дейін", ru: "До конца финансового года", en: "To the end of the budget's year"}}
      - {value: until-stopped, paragraph: "§26", says: {kk: "Тоқтату негізі туындағанша", ru: "Пока не возникнет основание прекращения", en: "Until a ground to stop arises"}}
    in_use: year
    why: {kk: "Қаражат бір жылға ғана көзделеді; келесі жылы қайта өтініш беріледі", ru: "Средства выделяют только на год; в следующем обращаются снова", en: "Money is set aside for one year alone; in the next one applies again"}
demonstration: {starts_on: 2015-11-23}
