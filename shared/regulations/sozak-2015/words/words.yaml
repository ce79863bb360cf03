procedures:
  hardship: {kk: "Қиын жағдайдағы әлеуметтік көмек", ru: "Социальная помощь в трудной ситуации", en: "Social assistance in hardship"}
  memorial-days: {kk: "Мереке күндеріне арналған көмек", ru: "Помощь к праздничным дням", en: "Assistance on memorial days"}
providers:
  sozak-social: {kk: "Созақ ауданының әлеуметтік бөлімі", ru: "Отдел соцзащиты Созакского района", en: "Social department of Sozak district"}
documents:
  household: {title: {kk: "Отбасы құрамы туралы мәлімет", ru: "Сведения о составе семьи", en: "Who belongs to the family"}}
  incomes: {title: {kk: "Отбасы мүшелерінің табыстары", ru: "Доходы членов семьи", en: "What its members earn"}, hint: {kk: "Соңғы үш ай үшін", ru: "За последние три месяца", en: "Over the last three months"}}
  residence: {title: {kk: "Тұрақты тұрғылықты жерге тіркелу", ru: "Регистрация по месту жительства", en: "Proof of where you live"}}
  proof: {title: {kk: "Қиын жағдайды растайтын құжат", ru: "Документ о трудной ситуации", en: "Proof of the hardship"}, hint: {kk: "Мысалы, өрт туралы акт немесе дәрігердің анықтамасы", ru: "Например, акт о пожаре или справка врача", en: "Such as a report on the fire, or a doctor's certificate"}}
fields:
  title:
    title: {kk: "Көмек не үшін керек", ru: "Для чего нужна помощь", en: "What help is needed for"}
    hint: {kk: "Қысқаша: «өрттен кейін», «Жеңіс күніне». Ауруды атамаңыз", ru: "Коротко: «после пожара», «ко Дню Победы». Болезнь не называйте", en: "In a few words: “after a fire”, “for Victory Day”. Don't name an illness"}
  happened_on:
    title: {kk: "Қай күні болды", ru: "Когда это случилось", en: "On which day it happened"}
    hint: {kk: "Өрт немесе табиғи апат болса, мысалы 15.11.2015", ru: "При пожаре или стихийном бедствии, например 15.11.2015", en: "After a fire or natural disaster, such as 15.11.2015"}
summaries:
  hardship:
    kk: "Өрт шыққанда, ем қажет болғанда немесе отбасының табысы аз болғанда аудан беретін ақша."
    ru: "Деньги от района, если случился пожар, нужно лечение или у семьи низкий доход."
    en: "Money from the district after a fire, for treatment, or for a family on a low income."
  memorial-days:
    kk: "Ардагерлерге, көп балалы аналарға және басқа азаматтарға атаулы күндерге орай берілетін төлем."
    ru: "Выплаты ветеранам, многодетным матерям и другим гражданам к памятным датам."
    en: "Payments to veterans, mothers of many children and others on memorial days."
members: # §3.10 and §16
  household:
    title: {kk: "Учаскелік комиссияның мүшелері", ru: "Члены участковой комиссии", en: "Members of the site commission"}
    hint:
      kk: "Тексеруге қатысқандар: әр жолға бір адам, аты-жөні мен лауазымы. Олар актіде жазылады"
      ru: "Кто участвовал в обследовании: по одному в строке, имя и должность. Они будут названы в акте"
      en: "Who took part in the visit: one per line, with name and post. The act names them"
eligibility: # §2, §5 and §9; §12
  hardship:
    kk: "Ауданда тұрақты тұратын мұқтаж азаматтар. Мұқтаждық негіздері: табиғи апаттан не өрттен келген зиян, әлеуметтік мәні бар ауру, табыстың аздығы немесе заңда көзделген басқа негіз.\n\nОсы тәртіппен көмек «Ұлы Отан соғысының қатысушылары мен мүгедектеріне және соларға теңестірілген адамдарға берілетін жеңілдіктер мен оларды әлеуметтік қорғау туралы» 1995 жылғы 28 сәуірдегі Заңның 20-бабында және «Қазақстан Республикасында мүгедектерді әлеуметтік қорғау туралы» 2005 жылғы 13 сәуірдегі Заңның 16-бабында аталған адамдарға да көрсетіледі (5-тармақ)."
    ru: "Нуждающиеся, которые постоянно живут в районе. Основанием может быть ущерб от стихийного бедствия или пожара, социально значимое заболевание, низкий доход или другое основание, указанное в законе.\n\nВ том же порядке помощь получают люди, названные в статье 20 Закона от 28 апреля 1995 года «О льготах и социальной защите участников, инвалидов Великой Отечественной войны и лиц, приравненных к ним» и в статье 16 Закона от 13 апреля 2005 года «О социальной защите инвалидов в Республике Казахстан» (пункт 5)."
    en: "People in need who live in the district permanently. The ground can be damage from a natural disaster or fire, a socially significant disease, a low income, or another ground that the law gives.\n\nThe same rules apply to the people named in article 20 of the Law of 28 April 1995 on the benefits and social protection of participants and invalids of the Great Patriotic War and persons equated to them, and in article 16 of the Law of 13 April 2005 on the social protection of disabled people (§5)."
  memorial-days:
    kk: "Ауданда тұрақты тұратын, төменде аталған азаматтар.\n\nОсы тәртіппен көмек «Ұлы Отан соғысының қатысушылары мен мүгедектеріне және соларға теңестірілген адамдарға берілетін жеңілдіктер мен оларды әлеуметтік қорғау туралы» 1995 жылғы 28 сәуірдегі Заңның 20-бабында және «Қазақстан Республикасында мүгедектерді әлеуметтік қорғау туралы» 2005 жылғы 13 сәуірдегі Заңның 16-бабында аталған адамдарға да көрсетіледі (5-тармақ)."
    ru: "Постоянные жители района из групп, перечисленных ниже.\n\nВ том же порядке помощь получают люди, названные в статье 20 Закона от 28 апреля 1995 года «О льготах и социальной защите участников, инвалидов Великой Отечественной войны и лиц, приравненных к ним» и в статье 16 Закона от 13 апреля 2005 года «О социальной защите инвалидов в Республике Казахстан» (пункт 5)."
    en: "Permanent residents of the district who belong to the groups below.\n\nThe same rules apply to the people named in article 20 of the Law of 28 April 1995 on the benefits and social protection of participants and invalids of the Great Patriotic War and persons equated to them, and in article 16 of the Law of 13 April 2005 on the social protection of disabled people (§5)."
benefits: # §9 and §7.8
  hardship:
    title: {kk: "Өрт, табиғи апат немесе басқа қиын жағдай", ru: "Пожар, стихийное бедствие или другая беда", en: "Fire, natural disaster or other hardship"}
  wheelchair-outdoor:
    title: {kk: "Серуендеуге арналған қоларба", ru: "Прогулочное кресло-коляска", en: "Outdoor wheelchair"}
    hint:
      kk: "Мүгедектігі бар адамға, жеке оңалту бағдарламасы бойынша"
      ru: "Человеку с инвалидностью, по индивидуальной программе реабилитации"
      en: "For a disabled person, under their rehabilitation programme"
  wheelchair-indoor:
    title: {kk: "Бөлмеге арналған қоларба", ru: "Комнатное кресло-коляска", en: "Indoor wheelchair"}
    hint:
      kk: "Мүгедектігі бар адамға, жеке оңалту бағдарламасы бойынша"
      ru: "Человеку с инвалидностью, по индивидуальной программе реабилитации"
      en: "For a disabled person, under their rehabilitation programme"
  hiv:
    title: {kk: "АИТВ жұқтырғанда", ru: "При ВИЧ-инфекции", en: "HIV infection"}
    hint:
      kk: "Баласы АИТВ жұқтырған отбасына және медицина не тұрмыстық қызмет қызметкерлерінің кінәсінен жұқтырғандарға"
      ru: "Семье, где инфицирован ребёнок, и заражённым по вине работников медицины или бытового обслуживания"
      en: "For a family with an infected child, and for people infected through the fault of medical or personal-service staff"
  kidney-failure:
    title: {kk: "Созылмалы бүйрек жетімсіздігі кезінде", ru: "При хронической почечной недостаточности", en: "Chronic kidney failure"}
  cattle:
    title: {kk: "Ірі қара мал сатып алуға", ru: "Покупка крупного рогатого скота", en: "Buying cattle"}
    hint:
      kk: "Жан басына шаққандағы табысы кедейлік шегінен төмен отбасына"
      ru: "Семье с доходом на человека ниже черты бедности"
      en: "For a family whose income per person is below the poverty line"
  sanatorium:
    title: {kk: "Санаторийге жолдама", ru: "Путёвка в санаторий", en: "A stay at a sanatorium"}
    hint:
      kk: "Зейнеткерлерге, мүгедектігі бар адамдарға, соғысқа қатысушылар мен оларға теңестірілгендерге"
      ru: "Пенсионерам, людям с инвалидностью, участникам войны и приравненным к ним"
      en: "For pensioners, disabled people, war veterans and those equated to them"
  travel:
    title: {kk: "Жол шығыны", ru: "Расходы на проезд", en: "Travel costs"}
    hint:
      kk: "Күтімге мұқтаж, сексеннен асқан қарттарға"
      ru: "Людям старше восьмидесяти лет, которым нужен уход"
      en: "For people over eighty who need care"
  children:
    title: {kk: "Ата-ана қамқорлығынсыз қалған балалар мен АИТВ жұқтырғандар", ru: "Дети без попечения родителей и люди с ВИЧ", en: "Children without parental care, and people with HIV"}
  home-front:
    title: {kk: "Тыл еңбеккерлері, 1988–1989 жылдары Чернобыль апатының зардабын жойғандар және қоныс аударылғандар", ru: "Труженики тыла, ликвидаторы чернобыльской аварии 1988–1989 годов и переселённые", en: "Home-front workers, and those who cleared Chernobyl in 1988–1989 or were resettled"}
