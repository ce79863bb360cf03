# The invented people of the grant offices. `main_roles` are offered on the start page, in this order.
grant:
  procedure: karaganda-2019/innovation-projects
  details:
    address: {kk: "Қарағанды, Орталық көшесі, 1", ru: "Караганда, ул. Орталык, 1", en: "1 Ortalyk Street, Karaganda"}
    hours: {kk: "Дүйсенбі – жұма, 9:00–18:30", ru: "Понедельник – пятница, 9:00–18:30", en: "Monday to Friday, 9:00–18:30"}
    telephone: "+77015555503"
  people:
    grant-applicant: {name: Айдана Мұқанова, number: "91041740301", role: applicant}
    grant-clerk: {name: Жанна Әлімова, number: "93100240302", role: chancellery}
    grant-executor: {name: Тимур Байжанов, number: "88012630303", role: executor}
    grant-head: {name: Сәуле Қасенова, number: "72060840304", role: head}
    grant-institute-head: {name: Мұрат Әбішев, number: "67031930305", role: institute-head}
    grant-expert-1: {name: Ольга Вагнер, number: "79112140306", role: institute-expert}
    grant-expert-2: {name: Арман Тілеуов, number: "83070430307", role: institute-expert}
    grant-secretary: {name: Меруерт Сапарова, number: "90022840308", role: secretary}
    grant-chair: {name: Қайрат Жақыпов, number: "69091230309", role: chair}
    grant-deputy: {name: Елена Шмидт, number: "75050640310", role: chair}
    grant-member-1: {name: Дәурен Ысқақов, number: "81121530311", role: member}
  main_roles: {}
  commission: {chair: grant-chair, deputy: grant-deputy, member-1: grant-member-1, secretary: grant-secretary}

sitting:
  procedure: shymkent-2019/innovation-projects
  details:
    address: {kk: "Шымкент, Орталық көшесі, 1", ru: "Шымкент, ул. Орталык, 1", en: "1 Ortalyk Street, Shymkent"}
    hours: {kk: "Дүйсенбі – жұма, 9:00–18:30", ru: "Понедельник – пятница, 9:00–18:30", en: "Monday to Friday, 9:00–18:30"}
    telephone: "+77015555504"
  people:
    sitting-applicant: {name: Нұрсұлтан Ермеков, number: "89081130401", role: applicant}
    sitting-clerk: {name: Ақерке Дүйсенова, number: "94032240402", role: chancellery}
    sitting-executor: {name: Бекзат Орынбаев, number: "87111730403", role: executor}
    sitting-head: {name: Раушан Тәжібаева, number: "73042940404", role: head}
    sitting-agency: {name: Индира Мәлікова, number: "85010940405", role: financial-agency}
    sitting-institute-head: {name: Ғалым Сейітқалиев, number: "65072330406", role: institute-head}
    sitting-expert-1: {name: Анна Пак, number: "82100540407", role: institute-expert}
    sitting-expert-2: {name: Ерболат Нұрмағамбетов, number: "77061330408", role: institute-expert}
    sitting-expert-3: {name: Фарида Юсупова, number: "86120140409", role: institute-expert}
    sitting-secretary: {name: Балжан Қуанышева, number: "92051940410", role: secretary}
    sitting-chair: {name: Сәкен Момынов, number: "70020730411", role: chair}
    sitting-deputy: {name: Марина Ковалёва, number: "76082640412", role: chair}
    sitting-member: {name: Рустам Абдуллаев, number: "80031430413", role: member}
  main_roles:
    secretary: sitting-secretary
    member: sitting-member
    chair: sitting-chair
    deputy: sitting-deputy
    expert: sitting-expert-1
    institute-head: sitting-institute-head
    head: sitting-head
    executor: sitting-executor
    entrepreneur: sitting-applicant
  commission: {chair: sitting-chair, deputy: sitting-deputy, member-1: sitting-member, secretary: sitting-secretary}

call:
  procedure: example-grants-2026/innovation
  details:
    address: {kk: "Үлгі қаласы, Орталық алаң, 2", ru: "г. Улги, Центральная площадь, 2", en: "2 Central Square, Ulgi"}
    hours: {kk: "Дүйсенбі – жұма, 9:00–18:30", ru: "Понедельник – пятница, 9:00–18:30", en: "Monday to Friday, 9:00–18:30"}
    telephone: "+77015555505"
  people:
    call-applicant: {name: Мөлдір Сағындықова, number: "90061440601", role: applicant}
    call-clerk: {name: Аружан Кенжебаева, number: "96012540602", role: chancellery}
    call-executor: {name: Денис Мельник, number: "88100330603", role: executor}
    call-head: {name: Гүлнар Омарова, number: "74031740604", role: head}
    call-institute-head: {name: Болат Есенғалиев, number: "66112830605", role: institute-head}
    call-expert-1: {name: Ирина Цой, number: "81052140606", role: institute-expert}
    call-expert-2: {name: Нұржан Бектұров, number: "79080930607", role: institute-expert}
    call-expert-3: {name: Ләззат Әмірова, number: "85021640608", role: institute-expert}
    call-secretary: {name: Томирис Жанәбілова, number: "93090440609", role: secretary}
    call-chair: {name: Ермек Сұлтанов, number: "71071230610", role: chair}
    call-deputy: {name: Татьяна Руденко, number: "77042340611", role: chair}
    call-member: {name: Азамат Қожахметов, number: "83120730612", role: member}
  main_roles:
    member: call-member
    secretary: call-secretary
    chair: call-chair
    deputy: call-deputy
    expert: call-expert-1
    institute-head: call-institute-head
    head: call-head
    executor: call-executor
    clerk: call-clerk
    entrepreneur: call-applicant
  commission: {chair: call-chair, deputy: call-deputy, member-1: call-member, secretary: call-secretary}
