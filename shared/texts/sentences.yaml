# Translations of the error messages about a regulation's files, keyed by the English sentence. Format keywords are not translated.

# -- any value
add it here: {kk: "осы жерге қосыңыз", ru: "добавьте сюда"}
"unknown key; correct its spelling or remove it": {kk: "пішімде мұндай сөз жоқ; жазылуын түзетіңіз не алып тастаңыз", ru: "такого слова в формате нет; исправьте написание или уберите его"}
"write one of: {expected}": {kk: "мыналардың бірін жазыңыз: {expected}", ru: "напишите одно из: {expected}"}
"write a text here, in quotes if it begins with a digit": {kk: "мұнда мәтін жазыңыз, цифрдан басталса – тырнақшада", ru: "напишите здесь текст, в кавычках, если он начинается с цифры"}
"write a date, such as 2031-02-01": {kk: "күнді былай жазыңыз: 2031-02-01", ru: "напишите день так: 2031-02-01"}
"write a date and time, such as 2031-02-01 09:00:00": {kk: "күн мен сағатты былай жазыңыз: 2031-02-01 09:00:00", ru: "напишите день и час так: 2031-02-01 09:00:00"}
"write a mapping with its own fields here": {kk: "мұнда өз өрістері бар жазба керек", ru: "здесь нужна запись со своими полями"}
write a list here: {kk: "мұнда тізім керек", ru: "здесь нужен список"}
write a whole number here: {kk: "мұнда бүтін сан керек", ru: "здесь нужно целое число"}
"'{written}' is ambiguous: put no point or comma between the thousands, as in 150000 or 150000.50": {kk: "«{written}» екіұшты: мыңдықтардың арасына нүкте де, үтір де қоймаңыз, мысалы 150000 не 150000.50", ru: "«{written}» можно понять двояко: не ставьте между тысячами ни точку, ни запятую, например 150000 или 150000.50"}
"'{written}' is ambiguous: write {whole} or {fraction}": {kk: "«{written}» екіұшты: {whole} не {fraction} деп жазыңыз", ru: "«{written}» можно понять двояко: напишите {whole} или {fraction}"}
"write a sum in tenge, with at most two digits after the point, such as 150000 or 150000.50": {kk: "соманы теңгемен жазыңыз, нүктеден кейін ең көбі екі цифр тұрады, мысалы 150000 не 150000.50", ru: "напишите сумму в тенге, не больше двух цифр после точки, например 150000 или 150000.50"}
"a comma inside braces starts a new key; write a number without commas, and put a text in quotes": {kk: "фигуралы жақша ішіндегі үтір жаңа кілтті бастайды; санды үтірсіз жазыңыз, ал мәтінді тырнақшаға алыңыз", ru: "запятая в фигурных скобках начинает новый ключ; число пишите без запятых, а текст возьмите в кавычки"}
"write a number here, a fraction with a point: 21.5": {kk: "мұнда сан керек, бөлшегі нүктемен жазылады: 21.5", ru: "здесь нужно число, дробь пишут через точку: 21.5"}
"'{written}' has the wrong format: write the month, then the day, such as 02-15": {kk: "«{written}» былай жазылмайды: алдымен айды, сосын күнді жазыңыз, мысалы 02-15", ru: "«{written}» так не пишется: сначала месяц, затем день, например 02-15"}
"{name} is required and isn't among the properties, so no application could be filed; correct its spelling": {kk: "{name} міндетті, бірақ properties ішінде жоқ, сондықтан өтініш беру мүмкін емес; жазылуын түзетіңіз", ru: "{name} обязательно, но его нет среди properties, так что подать заявление было бы нельзя; исправьте написание"}
"{file} also defines the procedure {code}; remove one of the two files, or give it another code": {kk: "{code} рәсімі {file} файлында да бар; екі файлдың бірін алып тастаңыз не басқа код беріңіз", ru: "процедура {code} есть и в файле {file}; уберите один из двух файлов или дайте другой код"}
"the value is too short, too long or out of range": {kk: "мән тым қысқа не ұзын, немесе мүмкін шектен тыс", ru: "значение слишком короткое или длинное либо выходит за пределы возможного"}
"this value has the wrong format": {kk: "пішімде мұнда басқа нәрсе тұрады", ru: "в формате здесь стоит другое"}
"'{written}' has the wrong format: a code is small Latin letters, digits and hyphens, such as new-business-ideas": {kk: "«{written}» былай жазылмайды: код – кіші латын әріптері, цифрлар мен дефис, мысалы new-business-ideas", ru: "«{written}» так не пишется: код состоит из строчных латинских букв, цифр и дефисов, например new-business-ideas"}
"'{written}' has the wrong format: write a paragraph as §5.3, or as annex 2 §8.2 if it is in another part": {kk: "«{written}» былай жазылмайды: тармақты §5.3 деп, басқа бөлікте тұрса annex 2 §8.2 деп жазыңыз", ru: "«{written}» так не пишется: пишите пункт как §5.3, а в другой части – как annex 2 §8.2"}
"'{written}' has the wrong format: write two to six capital Latin letters, such as KRG": {kk: "«{written}» былай жазылмайды: екіден алтыға дейін бас латын әрпін жазыңыз, мысалы KRG", ru: "«{written}» так не пишется: напишите от двух до шести заглавных латинских букв, например KRG"}
"no built-in figure has this code, so it counts only for an act that names it; if you meant one of {known}, correct it": {kk: "мұндай коды бар дайын көрсеткіш жоқ, сондықтан ол өзін атаған актіде ғана қолданылады; мыналардың бірін меңзесеңіз, кодты түзетіңіз: {known}", ru: "встроенного показателя с таким кодом нет, поэтому он действует только для акта, который его называет; если имелся в виду один из этих, исправьте код: {known}"}
"unknown party {name}; available: {known}": {kk: "мұнда {name} деген ешкім жоқ; барлары: {known}", ru: "здесь никто не называется {name}; есть: {known}"}
"name the paragraph, or mark it assumed: true": {kk: "тармағын (paragraph) көрсетіңіз не assumed: true деп белгілеңіз", ru: "назовите пункт (paragraph) или отметьте assumed: true"}
"{code} is used twice; give each its own code": {kk: "{code} екі рет бар; әрқайсысына өз кодын беріңіз", ru: "{code} встречается дважды; дайте каждому свой код"}

# -- files
"there is no act.yaml in this folder or below it": {kk: "мұнда да, ішкі қалталарда да act.yaml жоқ", ru: "ни здесь, ни в папках ниже нет act.yaml"}
"there are YAML files here but no act.yaml: add it, or correct its name": {kk: "мұнда YAML файлдары бар, бірақ act.yaml жоқ: оны қосыңыз не атауын түзетіңіз", ru: "здесь есть файлы YAML, но нет act.yaml: добавьте его или исправьте его имя"}
"the procedure {code} isn't in this archive, so its published edition stays in use": {kk: "{code} рәсімі бұл мұрағатта жоқ, бұрын жарияланған күйінде қолданыла береді", ru: "процедуры {code} в этом архиве нет, она продолжает действовать в прежнем виде"}
"the file name must end in .yaml; rename it": {kk: "файлдар .yaml деп аяқталады; атауын өзгертіңіз", ru: "имена файлов кончаются на .yaml; переименуйте его"}
"this file is not a procedure; move it to {place}": {kk: "бұл рәсім емес; {place} деген орынға көшіріңіз", ru: "это не процедура; перенесите в {place}"}
there is no procedure beside act.yaml; add its file: {kk: "act.yaml қасында рәсім жоқ; оның файлын қосыңыз", ru: "рядом с act.yaml нет процедуры; добавьте её файл"}
"files here are not read; wording belongs in {words}, requisites in {requisites}, templates in papers/": {kk: "мұндағы файлды ешкім оқымайды; сөздер {words}, деректемелер {requisites} файлында, үлгілер papers/ қалтасында тұрады", ru: "здесь файл никто не ищет; слова лежат в {words}, реквизиты в {requisites}, шаблоны в papers/"}
"the text isn't in UTF-8; save it again as UTF-8": {kk: "мәтін UTF-8 кодтауында емес; солай қайта сақтаңыз", ru: "текст не в кодировке UTF-8; сохраните его заново в ней"}
"this key appears twice; keep one": {kk: "бұл кілт екі рет бар; біреуін қалдырыңыз", ru: "этот ключ встречается дважды; оставьте один"}
"this line contains a control character; type the line again": {kk: "мұнда мәтінде болмайтын таңба тұр; жолды қайта жазыңыз", ru: "здесь стоит знак, которого в тексте не бывает; напишите строку заново"}
"this isn't YAML: {problem}; check the indentation, quotes and brackets here and just above": {kk: "бұл YAML емес: {problem}; осы және жоғарғы жолдардағы шегіністерді, тырнақшалар мен жақшаларды тексеріңіз", ru: "это не YAML: {problem}; проверьте отступы, кавычки и скобки здесь и чуть выше"}
"this isn't YAML: the line is indented with a tab; use spaces instead": {kk: "бұл YAML емес: жолдың шегінісі табуляциямен жасалған; оны бос орындармен ауыстырыңыз", ru: "это не YAML: отступ в строке сделан табуляцией; замените её пробелами"}
"this line has a no-break space; type ordinary spaces instead": {kk: "бұл жолда үзілмейтін бос орын бар; кәдімгі бос орындарды теріңіз", ru: "в этой строке есть неразрывный пробел; наберите обычные пробелы"}
"this file can't be read ({problem}); check its path and its permissions": {kk: "бұл файл оқылмайды ({problem}); оның жолы мен рұқсаттарын тексеріңіз", ru: "этот файл не читается ({problem}); проверьте путь и права доступа"}
"this folder can't be read ({problem}); check its permissions": {kk: "бұл қалта оқылмайды ({problem}); оның рұқсаттарын тексеріңіз", ru: "эта папка не читается ({problem}); проверьте права доступа"}
"the file is empty; restore its content, or write [] for an empty list": {kk: "файл бос; мазмұнын қалпына келтіріңіз, ал бос тізім үшін [] деп жазыңыз", ru: "файл пуст; восстановите его содержимое, а для пустого списка напишите []"}
"'{written}' has the wrong format: a BIC is eight capital Latin letters or digits, such as HSBKKZKX": {kk: "«{written}» былай жазылмайды: БСК сегіз латын бас әрпінен не цифрдан тұрады, мысалы HSBKKZKX", ru: "«{written}» так не пишется: БИК состоит из восьми заглавных латинских букв или цифр, например HSBKKZKX"}
"this is nested more than {levels} levels deep; remove the extra levels": {kk: "мұнда {levels} деңгейден терең салынған; артық деңгейлерді алып тастаңыз", ru: "здесь вложенность глубже {levels} уровней; уберите лишние уровни"}
"{code} already exists; give the act or the procedure another code": {kk: "{code} бұрыннан бар; актіге не рәсімге басқа код беріңіз", ru: "{code} уже есть; дайте акту или процедуре другой код"}
"the act {act} already exists in {folder}; give this one another code": {kk: "{act} актісі бұрыннан бар: {folder}; мұнысына басқа код беріңіз", ru: "акт {act} уже есть: {folder}; дайте этому другой код"}
"the prefix {prefix} is already used by {provider}; choose another": {kk: "{prefix} қазірдің өзінде {provider} нөмірлерінің басында тұр; басқасын таңдаңыз", ru: "с {prefix} уже начинаются номера {provider}; выберите другое начало"}


# -- the act
"Act no. {number}, {day}": {kk: "№ {number} акт, {day}", ru: "Акт № {number}, {day}"}
"unknown time zone '{name}'; use a name of the tz database such as Asia/Almaty": {kk: "«{name}» деген уақыт белдеуі жоқ; tz базасындағы атауды жазыңыз, мысалы Asia/Almaty", ru: "часового пояса «{name}» нет; возьмите имя из базы tz, например Asia/Almaty"}
"unknown calendar '{name}'; known: {known}": {kk: "«{name}» деген күнтізбе жоқ; барлары: {known}", ru: "календаря «{name}» нет; есть: {known}"}
"until is the first day on which the act is no longer in force; it must be after since": {kk: "until – акт қолданылмайтын алғашқы күн; ол since күнінен кейін келеді", ru: "until – первый день, когда акт уже не действует; он позже, чем since"}
write the hour in quotes, such as "09:00": {kk: "сағатты тырнақшада жазыңыз, мысалы \"09:00\"", ru: "пишите час в кавычках, например \"09:00\""}
write the local time of the calendar's zone, without an offset: {kk: "күнтізбе белдеуінің жергілікті уақытын ығысусыз жазыңыз", ru: "пишите местное время пояса календаря, без смещения"}
"the break must be within the working hours, and each must begin before it ends": {kk: "үзіліс жұмыс сағаттарының ішінде басталып, аяқталады; алдымен басы жазылады", ru: "перерыв начинается и кончается внутри рабочих часов; сначала пишется начало"}
"no procedure of the act has this provider; there are: {known}": {kk: "актінің ешбір рәсімінде мұндай көрсетілетін қызметті беруші жоқ; барлары: {known}", ru: "ни у одной процедуры акта нет такого услугодателя; есть: {known}"}
"this code belongs to a provider; give the office a code of its own": {kk: "бұл – көрсетілетін қызметті берушінің коды; мекемеге өз кодын беріңіз", ru: "это код услугодателя; дайте учреждению свой"}
"the act has no office {office}; there are: {known}": {kk: "актіде {office} мекемесі жоқ; барлары: {known}", ru: "в акте нет учреждения {office}; есть: {known}"}
"no office is marked as one per unit; mark one, or leave the units out": {kk: "ешбір мекеме әр елді мекенде болмайды; біреуін per_unit деп белгілеңіз не units тізімін алып тастаңыз", ru: "ни одно учреждение не есть в каждом населённом пункте; отметьте одно как per_unit или уберите units"}
the act has no units; list them: {kk: "актіде елді мекендер (units) жоқ; тізімін жазыңыз", ru: "в акте нет населённых пунктов (units); перечислите их"}
"the act has no procedure {procedure}; there are: {known}": {kk: "актіде {procedure} рәсімі жоқ; барлары: {known}", ru: "в акте нет процедуры {procedure}; есть: {known}"}
"the act has no {code} here; available: {known}": {kk: "актіде мұнда {code} жоқ; барлары: {known}", ru: "в акте здесь нет {code}; есть: {known}"}

# -- steps
"unknown kind {kind}; known: {known}": {kk: "{kind} деген қадам түрі жоқ; барлары: {known}", ru: "вида шагов {kind} нет; есть: {known}"}
"{role} can't do {kind}; name one of: {able}": {kk: "{role} {kind} қадамын жасай алмайды; мыналардың бірін жазыңыз: {able}", ru: "{role} не может выполнить {kind}; назовите одно из: {able}"}
"{kind} is never automatic; leave that out": {kk: "{kind} ешқашан өздігінен болмайды; automatic дегенді алып тастаңыз", ru: "{kind} никогда не делается само; уберите automatic"}
"{kind} is always done by the provider; leave the office out": {kk: "{kind} – көрсетілетін қызметті берушінің өз ісі; office дегенді алып тастаңыз", ru: "{kind} делает сам услугодатель; уберите office"}
"only the register step can have several offices: list them there": {kk: "бірнеше мекеме тек өтінішті тіркей алады: оларды сол қадамда тізіңіз", ru: "несколько учреждений могут только зарегистрировать заявление: перечислите их там"}
"two steps have the same code, {code}; give one of them a code of its own": {kk: "екі қадамның коды бірдей: {code}; біреуіне өз кодын беріңіз", ru: "у двух шагов один код, {code}; дайте одному из них свой"}
"there is no step {step}; available: {known}": {kk: "{step} деген қадам жоқ; барлары: {known}", ru: "шага {step} нет; есть: {known}"}
"{written}: there is no step {step}; available: {known}": {kk: "{written}: {step} деген қадам жоқ; барлары: {known}", ru: "{written}: шага {step} нет; есть: {known}"}
"{written}: a step of this kind never ends {outcome}; write one of: {known}": {kk: "{written}: мұндай қадам {outcome} деп аяқталмайды; мыналардың бірін жазыңыз: {known}", ru: "{written}: такой шаг никогда не кончается {outcome}; напишите одно из: {known}"}
"{step} can never begin: it waits for {awaited}; name what really comes before": {kk: "{step} ешқашан басталмайды: ол мынаны күтеді: {awaited}; бұрын шынымен болатынды жазыңыз", ru: "{step} никогда не начнётся: он ждёт {awaited}; назовите то, что действительно бывает раньше"}
"nothing follows {step}: let a step or an end come after it": {kk: "{step} болғаннан кейін ештеңе жоқ: одан кейін қадам не аяқталу (ends) келсін", ru: "после {step} ничего нет: пусть за ним идёт шаг или окончание (ends)"}
"{step} does not come earlier; name a step that does": {kk: "{step} бұрын болмайды; бұрын болатынын жазыңыз", ru: "{step} не бывает раньше; назовите тот, что бывает"}
"{step}: name an earlier step and its required outcome": {kk: "{step}: бұрынғы қадамды қалай аяқталуы керегімен бірге жазыңыз", ru: "{step}: назовите более ранний шаг и то, как он должен был кончиться"}
"{steps} are open at the same time but belong to different services; let one follow the other": {kk: "{steps} қатар ашылады, бірақ оларды әртүрлі сервистер атқарады; бірі екіншісінен кейін келсін", ru: "{steps} открываются рядом, но их ведут разные сервисы; пусть один идёт за другим"}
no step registers the application; let the first be of kind register: {kk: "ешбір қадам өтінішті тіркемейді; алғашқысы register түрінде болсын", ru: "ни один шаг не регистрирует заявление; пусть первый будет вида register"}
"{step} is a second register step; a procedure has exactly one, and begins with it": {kk: "{step} тағы бір рет тіркейді; рәсімде оны бастайтын бір ғана register қадамы болады", ru: "{step} регистрирует ещё раз; в процедуре один шаг вида register, с него она начинается"}
"nothing is prepared before {step}; let a step of kind prepare-result come before it": {kk: "{step} алдында ештеңе дайындалмайды; оның алдында prepare-result қадамы келсін", ru: "до {step} ничего не подготовлено; пусть перед ним будет шаг вида prepare-result"}
"no body decides before {step}; add a decide step, or a notify step for an official's decision": {kk: "{step} алдында ешкім шешпейді; decide қосыңыз не лауазымды тұлға шешкенін notify хабарласын", ru: "до {step} никто не решает; добавьте decide или пусть notify сообщает решение должностного лица"}
no step decides; one of them must grant or refuse: {kk: "ешбір қадам шешім қабылдамайды; біреуі беруі не бас тартуы керек", ru: "ни один шаг не решает; один из них должен дать или отказать"}
"nobody can do {step}: the procedure has no body; add it, or let an official determine": {kk: "{step} қадамын жасайтын ешкім жоқ: рәсімде алқалы орган (body) жоқ; оны қосыңыз не шешімді лауазымды тұлғаға беріңіз (determine)", ru: "{step} выполнить некому: у процедуры нет органа (body); добавьте его или пусть решает должностное лицо (determine)"}
"a body decides here: let an official decide on its protocol, or leave the body out": {kk: "мұнда алқалы орган шешеді: лауазымды тұлға оның хаттамасы бойынша шешсін не body дегенді алып тастаңыз", ru: "здесь решает орган: пусть должностное лицо решает по его протоколу, или уберите body"}
"a notice reports a check, an approval or a determination; let it follow one": {kk: "хабарлама тексеру, бекіту не шешім туралы айтады; солардың бірінен кейін келсін", ru: "уведомление говорит о проверке, утверждении или решении; пусть оно идёт за одним из них"}
"a contract is signed by the provider, the applicant and others; add the missing party": {kk: "шартқа көрсетілетін қызметті беруші, өтініш беруші және басқалар қол қояды; жетпейтінін қосыңыз", ru: "договор подписывают услугодатель, заявитель и другие; добавьте, кого не хватает"}
"unknown party {unknown}; known: {known}": {kk: "{unknown} деген тарап жоқ; барлары: {known}", ru: "стороны {unknown} нет; есть: {known}"}

# -- time limits and moments
"a time limit has exactly one of {units}; given: {given}": {kk: "мерзім мыналардың біреуімен ғана жазылады: {units}; жазылғаны: {given}", ru: "срок пишется ровно в одной из единиц: {units}; написано: {given}"}
give exactly one of moment, first, latest: {kk: "moment, first, latest дегендердің біреуін ғана жазыңыз", ru: "напишите ровно одно из: moment, first, latest"}
"a time limit and the moment that it runs from must be given together": {kk: "мерзімге (term) ол есептелетін сәт (from) керек, сәтке – мерзім", ru: "сроку (term) нужен момент, от которого он идёт (from), а моменту – срок"}
"until names the day of a list instead of a time limit; write {example}": {kk: "until мерзімнің орнына тізімнің күнін атайды; {example} деп жазыңыз", ru: "until называет день списка вместо срока; напишите {example}"}
"a total time limit cannot run from ready; name receipt, call-close or a step": {kk: "жалпы мерзім ештеңе күтпейді; receipt, call-close не қадамды жазыңыз", ru: "общий срок ничего не ждёт; назовите receipt, call-close или шаг"}
"the procedure has no calls, so none can close; add calls, or name another moment": {kk: "жабылатын өтініш қабылдау кезеңі жоқ; calls қосыңыз не басқа сәтті жазыңыз", ru: "нет приёма заявлений, который мог бы закрыться; добавьте calls или назовите другой момент"}
"some cases go without {step}; name another moment, such as ready": {kk: "кейбір істерде {step} болмайды; басқа сәтті жазыңыз, мысалы ready", ru: "в некоторых делах {step} не бывает; назовите другой момент, например ready"}
"this action waits for no step, so it cannot run from ready; name another moment": {kk: "бұл іс-қимыл дайын болатын ештеңе күтпейді; басқа сәтті жазыңыз", ru: "это действие не ждёт ничего, что могло бы быть готово; назовите другой момент"}
"{step} never comes before this action; name a step that its steps wait for": {kk: "{step} бұл іс-қимылдан бұрын болмайды; оның қадамдары күтетін қадамды жазыңыз", ru: "{step} никогда не бывает раньше этого действия; назовите шаг, которого ждут его шаги"}
"{step} is not a step of kind check; name the step that is": {kk: "{step} – check түріндегі қадам емес; сондай қадамды жазыңыз", ru: "{step} – не шаг вида check; назовите такой"}
"there is no timed action {action}; name one that has a time limit": {kk: "мерзімі бар {action} іс-қимылы жоқ; мерзімі барын жазыңыз", ru: "действия {action} со сроком нет; назовите то, у которого есть срок"}
"{action} has {count} {unit}; name a longer time limit in the same unit": {kk: "{action} мерзімі: {count} {unit}; сол өлшеммен ұзағырақ мерзім жазыңыз", ru: "срок {action}: {count} {unit}; назовите более долгий в той же единице"}
write the local time of the act's zone, without an offset: {kk: "акт белдеуінің жергілікті уақытын ығысусыз жазыңыз", ru: "пишите местное время пояса акта, без смещения"}
"a call must close after it opens": {kk: "өтініш қабылдау ашылғаннан кейін жабылады", ru: "приём заявлений закрывается позже, чем открывается"}
"calls must be in chronological order and must not overlap": {kk: "өтініш қабылдау кезеңдері уақыт ретімен жазылады және қабаттаспайды", ru: "приёмы заявлений идут по порядку времени и не пересекаются"}
"{day}: the act isn't in force; name a working day when it is in force and any call is open": {kk: "{day}: акт қолданылмайды; акт қолданылатын, өтініш қабылдау кезеңі болса – ол ашық тұрған жұмыс күнін жазыңыз", ru: "{day}: акт не действует; назовите рабочий день, когда он действует и, если заявления берут лишь в срок, приём открыт"}
"{day} is not a working day; name a working day when the act is in force and any call is open": {kk: "{day} – жұмыс күні емес; акт қолданылатын, өтініш қабылдау кезеңі болса – ол ашық тұрған жұмыс күнін жазыңыз", ru: "{day} – нерабочий день; назовите рабочий день, когда акт действует и, если заявления берут лишь в срок, приём открыт"}
"{day}: no call is open; name a working day when the act is in force and a call is open": {kk: "{day}: өтініш қабылдау жабық; акт қолданылатын, өтініш қабылдау ашық тұрған жұмыс күнін жазыңыз", ru: "{day}: приём заявлений закрыт; назовите рабочий день, когда акт действует и приём открыт"}
"{day}: the calendar doesn't know this year; name a working day when the act is in force": {kk: "{day}: күнтізбеде бұл жыл жоқ; акт қолданылатын жұмыс күнін жазыңыз", ru: "{day}: этого года нет в календаре; назовите рабочий день, когда акт действует"}

# -- forms and benefits
"this isn't JSON Schema: {problem}": {kk: "бұл JSON Schema емес: {problem}", ru: "это не JSON Schema: {problem}"}
"every application has its {name}; list it under required": {kk: "әр өтініште {name} болады; оны required тізіміне қосыңыз", ru: "у каждого заявления есть {name}; назовите его среди required"}
"{name} arrives as text, like all form input; write type: string, and a pattern for digits": {kk: "{name} мәтін болып келеді, адамдар толтыратынның бәрі сондай; type: string деп, цифрлар үшін pattern жазыңыз", ru: "{name} приходит текстом, как всё, что заполняют люди; напишите type: string, а для цифр pattern"}
"there is no document {document}; name those of the package: {known}": {kk: "{document} деген құжат жоқ; топтамадағыларды жазыңыз: {known}", ru: "документа {document} нет; назовите те, что в пакете: {known}"}
the applicant brings documents by a step of kind bring, which names them: {kk: "өтініш беруші құжаттарды bring қадамымен әкеледі, сол қадам оларды атайды", ru: "заявитель приносит документы шагом вида bring, который их называет"}
"without a time limit nothing can be missed; state by when it must be brought": {kk: "мерзімсіз ештеңе кешікпейді; қашанға дейін әкелу керегін жазыңыз", ru: "без срока ничего не пропустить; напишите, до какого времени принести"}
there is no action {action}; name one by its code: {kk: "{action} деген іс-қимыл жоқ; кодымен атаңыз", ru: "действия {action} нет; назовите его по коду"}
"no end gives {result}; add an end with this outcome": {kk: "ешбір аяқталу {result} бермейді; осындай нәтижелі ends қосыңыз", ru: "ни одно окончание не даёт {result}; добавьте в ends такое"}
"a case ends refused or with {result}, not {outcome}": {kk: "іс refused не {result} деп аяқталады, {outcome} деп емес", ru: "дело кончается refused или {result}, а не {outcome}"}
"this end can never be reached; name step outcomes that can occur": {kk: "бұл аяқталу ешқашан болмайды; мүмкін болатынын жазыңыз", ru: "такого окончания не бывает; назовите возможные завершения"}
"there is no portal step {step}; name one by its code": {kk: "порталда {step} қадамы жоқ; кодымен атаңыз", ru: "шага портала {step} нет; назовите его по коду"}
"{way}: a condition is followed by .yes or .no, a process by neither": {kk: "{way}: шарттан кейін .yes не .no жазылады, процестен кейін ешқайсысы жазылмайды", ru: "{way}: после условия пишется .yes или .no, после процесса – ничего"}
"a condition needs answers and cannot end the path": {kk: "шарттың жауаптары болады, ол жолды аяқтамайды", ru: "у условия есть ответы, оно не кончает путь"}
"{in_use} is not one of the readings; name one of: {known}": {kk: "{in_use} – оқылымдардың ешқайсысы емес; мыналардың бірін жазыңыз: {known}", ru: "{in_use} – ни одно из прочтений; назовите одно из: {known}"}
"state the amount, in mci, in tenge or as a formula in amount; or, for a right, how long it is valid": {kk: "қанша екенін mci, tenge не amount арқылы жазыңыз; құқық болса, қанша уақыт жарамды екенін (valid)", ru: "напишите, сколько: в mci, в tenge или формулой в amount; а если это право – сколько оно действует (valid)"}
"a right has no amount: leave out up_to, every and day": {kk: "құқық – ақша емес: up_to, every, day дегендерді алып тастаңыз", ru: "право – не деньги: уберите up_to, every и day"}
"state in months or days how long it is valid": {kk: "қанша уақыт жарамды екенін ай не күн арқылы жазыңыз", ru: "напишите в месяцах или днях, сколько оно действует"}
"renew is for a right that is valid for a time, and counts in days": {kk: "renew мерзімді құқыққа ғана арналған және күнмен есептеледі", ru: "renew бывает только у права, которое действует определённый срок, и считается в днях"}
"also state how often: every month, quarter or half-year": {kk: "қаншалықты жиі екенін де жазыңыз: every month, quarter не half-year", ru: "напишите и как часто: every month, quarter или half-year"}
an income is computed, but nothing says how it is judged; add means: {kk: "табыс есептеледі, бірақ немен салыстырылатыны айтылмаған; means қосыңыз", ru: "доход считается, но не сказано, с чем его сравнивать; добавьте means"}
nobody computes the income; add a step of kind compute-income: {kk: "табысты ешкім есептемейді; compute-income қадамын қосыңыз", ru: "доход никто не считает; добавьте шаг вида compute-income"}
"there is no figure {figure}; known: {known}; REGLAMENT_FIGURES names a file of your own": {kk: "{figure} деген көрсеткіш жоқ; барлары: {known}; өз файлыңызды REGLAMENT_FIGURES атайды", ru: "показателя {figure} нет; есть: {known}; свой файл называет REGLAMENT_FIGURES"}
"the procedure names no benefit; add gives": {kk: "не берілетіні айтылмаған; gives қосыңыз", ru: "не сказано, что дают; добавьте gives"}
"nobody decides on the benefit: add a step of kind determine": {kk: "бұл туралы ешкім шешпейді: оны лауазымды тұлға determine қадамында шешеді", ru: "этого никто не решает: решает должностное лицо шагом вида determine"}
"a benefit for a list is given on a fixed day; state the day of each": {kk: "тізімдегілерге белгілі бір күнге беріледі; әрқайсысының күнін айтыңыз", ru: "по списку дают ко дню; скажите, к какому, о каждой выплате"}
"a step of kind pay and a list of people must be used together: add the step, or leave it out": {kk: "pay қадамында тізім ғана төленеді: қадамды қосыңыз не алып тастаңыз", ru: "шагом вида pay платят по списку и только по нему: добавьте шаг или уберите"}

# -- typed fields and expressions
"'{written}' has the wrong format: a name is small Latin letters, digits and underscores, such as per_head": {kk: "«{written}» бұлай жазылмайды: атау кіші латын әріптерінен, цифрлардан және астын сызудан тұрады, мысалы per_head", ru: "«{written}» так не пишется: имя состоит из строчных латинских букв, цифр и подчёркиваний, например per_head"}
"{name} has its own meaning in expressions; choose another code": {kk: "өрнектерде {name} сөзінің өз мағынасы бар; басқа код таңдаңыз", ru: "у {name} в выражениях своё значение; выберите другой код"}
"{name}: a choice has options, and no other type has": {kk: "{name}: options тек choice түрінде болады және онда міндетті", ru: "{name}: options обязательны для choice и не бывают у других типов"}
"{name}: only numbers and rows have min and max": {kk: "{name}: min мен max тек сандар мен жолдарда болады", ru: "{name}: min и max бывают только у чисел и строк"}
"{name}: only a date has past": {kk: "{name}: past тек күнде болады", ru: "{name}: past бывает только у даты"}
"{name}: min is greater than max": {kk: "{name}: min мәні max мәнінен үлкен", ru: "{name}: min больше, чем max"}
"{name}: rows cannot be nested": {kk: "{name}: жолдардың ішінде жолдар болмайды", ru: "{name}: строки нельзя вкладывать в строки"}
"{name}: rows have fields and no default, and no other type has fields": {kk: "{name}: rows түрінде fields болады, default болмайды; басқа түрлерде fields болмайды", ru: "{name}: у rows есть fields и нет default, а у других типов fields не бывает"}
"{name}: the number of rows is a whole number up to {most}": {kk: "{name}: жол саны – бүтін сан, ең көбі {most}", ru: "{name}: число строк – целое, не больше {most}"}
"{name}: give either value or cases": {kk: "{name}: не value, не cases жазыңыз", ru: "{name}: напишите либо value, либо cases"}
"{name}: every case but the last has when": {kk: "{name}: соңғысынан басқа әр жағдайда when болады", ru: "{name}: when есть у каждого случая, кроме последнего"}
"every application's {name} is of the type {type}, and the applicant gives it; or choose another code": {kk: "кез келген өтініште {name} өрісінің түрі {type}, оны өтініш беруші толтырады; әйтпесе басқа код таңдаңыз", ru: "в любом заявлении у {name} тип {type}, и его заполняет заявитель; иначе выберите другой код"}
"a list of people has no answers for each person: leave out fields": {kk: "адамдар тізімінде әр адамның жауаптары болмайды: fields алып тастаңыз", ru: "в списке людей нет ответов по каждому: уберите fields"}
"a list of people has no answers to calculate from: leave out amount, indexed and when": {kk: "адамдар тізімінде есепке қажет жауаптар жоқ: amount, indexed және when алып тастаңыз", ru: "в списке людей нет ответов для расчёта: уберите amount, indexed и when"}
"{name} is already the name of a field, a rule or a figure; give each its own code": {kk: "{name} атты өріс, ереже не көрсеткіш бар; әрқайсына өз кодын беріңіз", ru: "{name} – уже имя поля, правила или показателя; дайте каждому свой код"}
"{written} is not a possible answer to {name}": {kk: "{written} мәні {name} өрісіне жауап бола алмайды", ru: "{written} не может быть ответом на {name}"}
"{step} is not a step of kind check or report, or an obligation; available: {known}": {kk: "{step} – check не report түріндегі қадам да, міндеттеме де емес; бары: {known}", ru: "{step} – не шаг вида check или report и не обязательство; есть: {known}"}
"{name} is entered in the step {step}, which is too late for {needed_by}": {kk: "{name} өрісі {step} қадамында толтырылады, ал мынаған ол ертерек керек: {needed_by}", ru: "{name} вносят на шаге {step}, а это слишком поздно для {needed_by}"}
"this has no result: {cause:calculation-faults}": {kk: "мұның нәтижесі жоқ: {cause:calculation-faults}", ru: "здесь не будет результата: {cause:calculation-faults}"}
"this needs {name} even when it is not asked; guard it with its condition, or give it a default": {kk: "мұнда {name} өрісі сұралмаған кезде де қажет; оның шартын тексеріңіз немесе оған default беріңіз", ru: "здесь поле {name} нужно, даже когда его не спрашивают; проверяйте его условие или задайте ему default"}
"no case goes without {step}; leave out when": {kk: "{step} қадамынсыз іс болмайды; when алып тастаңыз", ru: "без шага {step} не обходится ни одно дело; уберите when"}
"only a contract or an applicant's own benefit can have obligations": {kk: "міндеттеме тек шартта немесе өтініш берушінің өз көмегінде болады", ru: "обязательства бывают только у договора или у помощи самому заявителю"}
"{name} is already the code of a step; give the obligation its own": {kk: "{name} – қадамның коды; міндеттемеге бөлек код беріңіз", ru: "{name} – уже код шага; дайте обязательству свой"}
"{name} is not a ground in gives.stops without for_good; available: {known}": {kk: "{name} – gives.stops ішіндегі for_good белгісі жоқ негіз емес; бары: {known}", ru: "{name} – не основание из gives.stops без for_good; есть: {known}"}
"{name} is not a yes-no field; available: {known}": {kk: "{name} – yes-no түріндегі өріс емес; бары: {known}", ru: "{name} – не поле типа yes-no; есть: {known}"}
"{name} is known only after the grant, so only an obligation can read it": {kk: "{name} тағайындаудан кейін ғана белгілі болады, сондықтан оны тек міндеттеме оқи алады", ru: "{name} известно лишь после назначения, поэтому доступно только обязательству"}
"the date of an obligation cannot depend on the figure {name}": {kk: "міндеттеменің күні {name} көрсеткішіне тәуелді бола алмайды", ru: "дата обязательства не может зависеть от показателя {name}"}
"write a sum in tenge above zero that does not exceed `asks`": {kk: "нөлден үлкен және `asks` шегінен аспайтын соманы теңгемен жазыңыз", ru: "впишите сумму в тенге больше нуля и не выше `asks`"}
"the payment cannot come before the signing": {kk: "төлем қол қоюдан ерте бола алмайды", ru: "выплата не может быть раньше подписания"}
"repay is calculated only when breach holds, so state that condition too": {kk: "repay тек breach орындалғанда есептеледі, сондықтан бұл шартты да жазыңыз", ru: "repay считается, только когда выполнено breach, поэтому задайте и это условие"}
"this day cannot come before the decision": {kk: "бұл күн шешімнен ерте бола алмайды", ru: "этот день не может быть раньше решения"}
"there are no rows {rows}; available: {known}": {kk: "{rows} атты жолдар жоқ; бары: {known}", ru: "строк {rows} нет; есть: {known}"}
"{column} is not a column of the type text or iin; available: {known}": {kk: "{column} – text не iin түріндегі баған емес; бары: {known}", ru: "{column} – не столбец типа text или iin; есть: {known}"}
"this is a cycle, in which each needs the next: {cycle}": {kk: "бұл тұйық шеңбер, әрқайсына келесісі керек: {cycle}", ru: "это замкнутый круг, где каждому нужен следующий: {cycle}"}
"state either times or until": {kk: "не times, не until жазыңыз", ru: "напишите либо times, либо until"}
"a right has no payments: leave out indexed and once_for": {kk: "құқықта төлем болмайды: indexed және once_for алып тастаңыз", ru: "у права нет выплат: уберите indexed и once_for"}
"the expression is longer than {most} characters; move a part of it into a rule": {kk: "өрнек {most} таңбадан ұзын; бір бөлігін жеке ережеге шығарыңыз", ru: "выражение длиннее {most} знаков; вынесите часть в отдельное правило"}
"the expression has more than {most} levels; move a part of it into a rule": {kk: "өрнекте {most} деңгейден артық; бір бөлігін жеке ережеге шығарыңыз", ru: "в выражении больше {most} уровней; вынесите часть в отдельное правило"}
"a number has more than {most} digits": {kk: "санда {most} цифрдан артық", ru: "в числе больше {most} цифр"}
"'{written}' cannot be read in an expression; check its spelling, operators and brackets": {kk: "өрнектегі «{written}» оқылмайды; жазылуын, амал белгілерін және жақшаларды тексеріңіз", ru: "«{written}» в выражении не читается; проверьте написание, знаки действий и скобки"}
"'{written}' is not a date in an expression; write it as date(year, month, day)": {kk: "өрнекте «{written}» күн болып оқылмайды; былай жазыңыз: date(жыл, ай, күн)", ru: "«{written}» в выражении не читается как дата; напишите так: date(год, месяц, день)"}
"'{written}' is ambiguous: write a number as 1.5 or 150000, and a space after a comma between values": {kk: "«{written}» екіұшты: санды 1.5 не 150000 түрінде жазыңыз, ал мәндерді бөлетін үтірден кейін бос орын қойыңыз", ru: "«{written}» можно понять двояко: пишите число как 1.5 или 150000, а после запятой между значениями ставьте пробел"}
"{column} is a whole column; read it with one of: {known}": {kk: "{column} – тұтас баған; оны мыналардың бірімен оқыңыз: {known}", ru: "{column} – целый столбец; читайте его одной из функций: {known}"}
"{function} reads one column; write it as {function}(rows.column)": {kk: "{function} бір бағанды оқиды; былай жазыңыз: {function}(rows.column)", ru: "{function} читает один столбец; напишите так: {function}(rows.column)"}
"there is no function {function}; available: {known}": {kk: "{function} функциясы жоқ; бары: {known}", ru: "функции {function} нет; есть: {known}"}
"{name} is a column of {rows}; read it as sum({rows}.{name}), or in a rule with for: {rows}": {kk: "{name} – {rows} бағаны; оны sum({rows}.{name}) түрінде немесе for: {rows} бар ережеде оқыңыз", ru: "{name} – столбец {rows}; читайте его как sum({rows}.{name}) или в правиле с for: {rows}"}
"{name} has rows; read one of its columns, as in sum({name}.column)": {kk: "{name} жолдардан тұрады; бір бағанын оқыңыз, мысалы sum({name}.column)", ru: "{name} состоит из строк; читайте один столбец, например sum({name}.column)"}
"{name} may stay unanswered, so no expression can read it; give it a default": {kk: "{name} жауапсыз қалуы мүмкін, сондықтан өрнек оны оқи алмайды; default беріңіз", ru: "{name} может остаться без ответа, поэтому выражение не может его читать; задайте default"}
"there is no field, rule or figure {name}; did you mean {similar}?": {kk: "{name} атты өріс, ереже не көрсеткіш жоқ; мүмкін, {similar} шығар?", ru: "нет поля, правила или показателя {name}; может быть, {similar}?"}
"there is no field, rule or figure {name}; the code of an option stands in quotes": {kk: "{name} атты өріс, ереже не көрсеткіш жоқ; нұсқаның коды тырнақшада жазылады", ru: "нет поля, правила или показателя {name}; код варианта пишут в кавычках"}
"there are no rows {rows} with a column {column}": {kk: "{column} бағаны бар {rows} жолдары жоқ", ru: "нет строк {rows} со столбцом {column}"}
"{function} takes two or more values, or one column": {kk: "{function} кемінде екі мән немесе бір баған алады", ru: "{function} принимает два значения и больше или один столбец"}
"{function} takes these values: {kinds}": {kk: "{function} мына мәндерді алады: {kinds}", ru: "{function} принимает такие значения: {kinds}"}
"{name} is {found}, but here it must be: {expected}": {kk: "{name} – {found}, ал мұнда керегі: {expected}", ru: "{name} – это {found}, а здесь нужно: {expected}"}
"{name} has no option {option}; available: {known}": {kk: "{name} үшін {option} нұсқасы жоқ; бары: {known}", ru: "у {name} нет варианта {option}; есть: {known}"}
"Add {figure} to the file that REGLAMENT_FIGURES names.": {kk: "{figure} көрсеткішін REGLAMENT_FIGURES көрсететін файлға қосыңыз.", ru: "Добавьте {figure} в файл, который указан в REGLAMENT_FIGURES."}
"the decision cannot come before the application": {kk: "шешім өтініштен бұрын бола алмайды", ru: "решение не может быть раньше заявления"}

# -- messages and documents
"there is no message {code}; available: {known}": {kk: "{code} деген хабарлама жоқ; барлары: {known}", ru: "сообщения {code} нет; есть: {known}"}
"{value} is not available in this message; write one of {known}": {kk: "мұнда {value} айтылмайды; мыналардың бірін жазыңыз: {known}", ru: "{value} здесь не сообщается; напишите одно из {known}"}
"a placeholder is written between two braces; write a literal brace as {{{{ or }}}}": {kk: "мән екі жақшаның арасында тұрады; жақшаның өзін {{{{ не }}}} деп жазыңыз", ru: "значение стоит между двумя скобками; саму скобку пишите как {{{{ или }}}}"}
"{values} appears here or in kk, but not in both; use the same placeholders in each language": {kk: "{values} не осында, не kk-да ғана тұр; әр тілде бірдей айтыңыз", ru: "{values} стоит только здесь или только в kk; говорите на каждом языке одно и то же"}
"there is no document {kind}; available: {known}": {kk: "{kind} деген құжат үлгісі жоқ; барлары: {known}", ru: "документа {kind} нет; есть: {known}"}
"a document can't print {signs}; use words or other signs": {kk: "мына таңбалар құжатқа басылмайды: {signs}; сөзбен не басқа таңбамен жазыңыз", ru: "эти знаки нельзя напечатать в документе: {signs}; замените их словами или другими знаками"}
"a template may import only house.typ: remove the package": {kk: "үлгі тек house.typ файлын қосады: пакетті алып тастаңыз", ru: "шаблон подключает только house.typ: уберите пакет"}

# -- where a text contradicts itself
"the result of {action} is said to start {action} itself": {kk: "{action} нәтижесі {action} дегеннің өзін бастайды деп жазылған", ru: "сказано, что результат {action} начинает само {action}"}
"no result is said to start {action}": {kk: "{action} қай нәтижеден басталатыны айтылмаған", ru: "не сказано, какой результат начинает {action}"}
"{action} is started by {grounds}, but its time limit runs from {step}": {kk: "{action} мынадан басталады: {grounds}, ал мерзімі {step} қадамынан есептеледі", ru: "{action} начинается с {grounds}, а срок его идёт от {step}"}
"{action} runs from {step}, which no action performs; other assumed steps: {others}": {kk: "{action} мерзімі {step} қадамынан есептеледі, бірақ оны ешбір іс-қимыл жасамайды; қатар жорамалданғаны: {others}", ru: "срок {action} идёт от {step}, которого ни одно действие не делает; вместе с ним предположено: {others}"}
"the end {outcome} is promised in {paragraph}, but no action has {step}": {kk: "{paragraph} тармағында {outcome} деп аяқталу айтылған, бірақ {step} ешбір іс-қимылда жоқ", ru: "в {paragraph} обещано окончание {outcome}, но {step} нет ни в одном действии"}
"{actor} takes part in {action}, but isn't listed in {paragraph}": {kk: "{actor} {action} іс-қимылына қатысады, бірақ {paragraph} тізімінде жоқ", ru: "{actor} участвует в {action}, но в перечне {paragraph} его нет"}
"the time limit of {action} applies only to {outcome}; other outcomes have none": {kk: "{action} мерзімі {outcome} үшін ғана; басқа нәтижелерде мерзім жоқ", ru: "срок {action} дан только для {outcome}; для других исходов его нет"}
"the total runs from the receipt, but {action} from the close of the call: a long call exceeds it": {kk: "жалпы мерзім қабылдаудан, {action} өтініш қабылдау жабылғаннан есептеледі: ұзақ қабылдау оны бұзады", ru: "общий срок идёт от приёма документов, {action} – от закрытия приёма заявлений: долгий приём его нарушит"}
the result is a contract, but no action has its parties sign it: {kk: "нәтиже – шарт, бірақ ешбір іс-қимылда тараптар оған қол қоймайды", ru: "результат – договор, но ни в одном действии стороны его не подписывают"}
"the result is issued without the head's signature, which {sister} has": {kk: "нәтиже басшының қолынсыз беріледі, ал {sister} рәсімінде қол қойылады", ru: "результат выдаётся без подписи руководителя, а в {sister} она есть"}
"condition {step} has no branch for {answers}": {kk: "{step} шартында {answers} жауабының тармағы жоқ", ru: "у условия {step} нет ветви для {answers}"}
"{subject} has several time limits: {terms}": {kk: "{subject}: бірнеше мерзім бар: {terms}", ru: "{subject}: сроков несколько: {terms}"}
"an assumption": {kk: "«assumed» (болжам)", ru: "«assumed» (допущение)"}
"{term} in {paragraph}": {kk: "{paragraph}: {term}", ru: "{paragraph}: {term}"}
"{action} is of {actor} in {paragraph} but of {other} in {place}": {kk: "{action}: {paragraph} бойынша {actor}, ал {place} бойынша {other} орындайды", ru: "{action}: по {paragraph} исполняет {actor}, а по {place} – {other}"}
"{action} runs from {moment} in {paragraph} but from {other} in {place}": {kk: "{action} мерзімі қашаннан есептеледі: {paragraph} – {moment}, {place} – {other}", ru: "срок {action} идёт по-разному: {paragraph} – {moment}, {place} – {other}"}
"{section} has {number} actions, {fullest} has {most}": {kk: "іс-қимыл саны: {section} – {number}, {fullest} – {most}", ru: "действий: в {section} {number}, в {fullest} {most}"}
"no total time limit is stated; the actions add up to {sum}": {kk: "жалпы мерзім айтылмаған; іс-қимылдардың қосындысы: {sum}", ru: "общий срок не назван; действия в сумме дают: {sum}"}
"the total is said to be {stated}; it is {others}": {kk: "жалпы мерзім {stated} деп жазылған; есептегенде: {others}", ru: "общий срок назван: {stated}; выходит: {others}"}
"{count} {way}": {kk: "{way} {count}", ru: "{way} {count}"}
"the total, {total}: the actions use other units, {sum}": {kk: "жалпы мерзім {total}: іс-қимылдар басқаша есептеледі: {sum}", ru: "общий срок, {total}: действия считаются иначе, {sum}"}
when all actions are added: {kk: "барлық іс-қимылды қосқанда", ru: "если сложить все действия"}
on the path: {kk: "жол бойынша", ru: "по пути"}
"with the refusal's time limit added": {kk: "бас тарту мерзімін қосқанда", ru: "вместе со сроком отказа"}
"with the time limit of {place}": {kk: "{place} мерзімімен", ru: "со сроком из {place}"}
no term: {kk: "мерзімсіз", ru: "без срока"}
no moment: {kk: "сәті айтылмаған", ru: "момент не назван"}
receipt: {kk: "құжаттар қабылданғаннан", ru: "от приёма документов"}
the close of the call: {kk: "өтініш қабылдау жабылғаннан", ru: "от закрытия приёма заявлений"}
the last step that it waits for: {kk: "күтетін қадамдарының соңғысынан", ru: "от последнего из шагов, которых оно ждёт"}
"the benefit's fixed day": {kk: "көмек берілетін атаулы күннен", ru: "от дня, к которому назначена помощь"}
"the first {step}": {kk: "алғашқы {step} қадамынан", ru: "от первого {step}"}
"the latest {step}": {kk: "соңғы {step} қадамынан", ru: "от последнего {step}"}

# -- what is still to be decided
"no ground for a stop claims a paid one-time sum back; set claims_paid_sum to true or false on each": {kk: "тоқтату негіздерінің ешқайсысы төленген біржолғы соманы кері талап етпейді; әрқайсысында claims_paid_sum мәнін true не false деп көрсетіңіз", ru: "ни одно основание прекращения не требует вернуть выплаченную разовую сумму; укажите у каждого claims_paid_sum: true или false"}
"{paragraph} isn't in the act; correct it, or correct the number of paragraphs in act.yaml": {kk: "актіде {paragraph} жоқ; оны не act.yaml-дағы тармақ санын түзетіңіз", ru: "в акте нет {paragraph}; исправьте его или число пунктов в act.yaml"}
"the call {call} closes as its last day begins, so nobody can apply on that day; add the time": {kk: "{call} қабылдауы соңғы күні басталғанда жабылады, сондықтан сол күні өтініш беру мүмкін емес; уақытын қосыңыз", ru: "приём {call} закрывается в начале последнего дня, и в этот день подать заявление нельзя; добавьте время"}
"the call {call} closes after working hours, so time limits run from the next working day; close it earlier": {kk: "{call} қабылдауы жұмыс аяқталғанда жабылады, сондықтан мерзімдер келесі жұмыс күнінен есептеледі; ертерек жабыңыз", ru: "приём {call} закрывается, когда рабочий день кончился, и сроки идут со следующего; закройте его раньше"}
"{action} leaves no room to hear the applicant before a refusal: working days needed {needed}, left after the earlier actions {left}; such a refusal can be late": {kk: "{action} мерзімі бас тарту алдында өтініш берушіні тыңдауға уақыт қалдырмайды: қажет жұмыс күні – {needed}, алдыңғы әрекеттерден кейін қалатыны – {left}; мұндай бас тарту кешігуі мүмкін", ru: "срок {action} не оставляет времени заслушать заявителя перед отказом: нужно рабочих дней – {needed}, после предыдущих действий остаётся – {left}; такой отказ может опоздать"}
"the time limit of {action} can end before the call closes, and the ranking cannot; count it from call-close": {kk: "{action} мерзімі қабылдау аяқталмай бітуі мүмкін, ал рейтинг оған дейін шығарылмайды; мерзімді call-close сәтінен санаңыз", ru: "срок {action} может истечь до окончания приёма, а рейтинг раньше не подвести; считайте срок от call-close"}
"the time limit of {action} can end before the call's last application is ready to be ranked; lengthen it": {kk: "{action} мерзімі соңғы өтініш рейтингке дайын болмай бітуі мүмкін; оны ұзартыңыз", ru: "срок {action} может истечь раньше, чем последнее заявление будет готово к рейтингу; увеличьте его"}
"only a rule whose value is a plain number has a range": {kk: "range тек мәні жай сан болатын ережеде болады", ru: "range бывает только у правила, значение которого – просто число"}
"write a number from {least} to {most}": {kk: "мына аралықтағы санды жазыңыз: {least} – {most}", ru: "впишите число от {least} до {most}"}
"write a whole number from {least} to {most}": {kk: "мына аралықтағы бүтін санды жазыңыз: {least} – {most}", ru: "впишите целое число от {least} до {most}"}
"copied from another act: compare it, then delete the note": {kk: "басқа актіден алынған: салыстырып, белгіні өшіріңіз", ru: "взято из другого акта: сверьте и уберите пометку"}
"after {way} the case cannot continue: let a step or an end follow that": {kk: "мынадан кейін іс тоқтап қалады: {way}; одан кейін қадам не аяқталу қосыңыз", ru: "после {way} дело останавливается: добавьте за этим шаг или завершение"}
"after {way} the case ends as {outcome}, which isn't what a check or a determination decided": {kk: "мынадан кейін: {way} іс {outcome} болып аяқталады, ал тексеруде не шешімде олай шешілмеген", ru: "после {way} дело завершается как {outcome}, хотя при проверке или в решении решено не так"}
"after {way} the case ends and the applicant isn't told: let the end follow a step of kind notify": {kk: "мынадан кейін: {way} іс аяқталады, ал өтініш берушіге хабарланбайды; аяқталуды notify қадамынан кейін қойыңыз", ru: "после {way} дело завершается, а заявителю не сообщают: поставьте завершение после шага notify"}
"the application could be withdrawn after the decision: name the step of kind determine here": {kk: "шешім қабылданған өтінішті әлі кері қайтарып алуға болар еді: мұнда determine қадамын атаңыз", ru: "заявление можно было бы отозвать и после решения: назовите здесь шаг determine"}
"name the counters that take applications as a list: [{office}]": {kk: "өтініш қабылдайтын орындарды тізіммен жазыңыз: [{office}]", ru: "места приёма заявлений пишутся списком: [{office}]"}
"online applications are registered at the provider; list it too": {kk: "үйден берілген өтініш көрсетілетін қызметті берушіде тіркеледі; тізімге provider қосыңыз", ru: "поданное из дома регистрируется у услугодателя; добавьте в список provider"}
"{document} is brought later, yet no application is taken without it; mark it required: false": {kk: "{document} кейін әкелінеді, бірақ онсыз өтініш қабылданбайды; required: false деп белгілеңіз", ru: "{document} приносят позже, но без него заявление не примут; отметьте required: false"}
"{day} does not occur in every year; write month and day, as 05-09": {kk: "{day} күні әр жылда бола бермейді; айы мен күнін 05-09 түрінде жазыңыз", ru: "день {day} есть не в каждом году; напишите месяц и день, как 05-09"}
"an application is determined only once; anybody consulted before that files a report": {kk: "өтініш бойынша шешім бір рет қабылданады; оған дейін пікір білдіретін адам қорытынды (report) береді", ru: "решение по заявлению принимают один раз; кто высказывается до него, даёт заключение (report)"}
"no application could be refused: name a ground, even an assumed one": {kk: "ешкімге бас тарту мүмкін болмас еді: болжамды болса да, бір негіз атаңыз", ru: "никому нельзя было бы отказать: назовите основание, хотя бы предполагаемое"}
"a case can take more than {most} paths, too many to check; let fewer steps depend on outcomes": {kk: "істің ықтимал жолдары {most} санынан асады, бәрін тексеру мүмкін емес; нәтижеге тәуелді қадамдарды азайтыңыз", ru: "у дела больше {most} возможных путей, проверить все нельзя; сократите число шагов, зависящих от исходов"}
"the protocol names its signers: write parts_from with the step of kind draw-protocol": {kk: "қол қоюшылар хаттамада аталады: parts_from өрісінде draw-protocol түріндегі қадамды көрсетіңіз", ru: "подписывающих называет протокол: укажите в parts_from шаг вида draw-protocol"}
"name each party to the contract once under parts, and leave parts_from out": {kk: "шарттың әр тарабын parts тізімінде бір рет атаңыз, ал parts_from өрісін алып тастаңыз", ru: "назовите каждую сторону договора в parts один раз и уберите parts_from"}
"{kind} is done by one person at once; leave parts and parts_from out": {kk: "{kind} қадамын бір адам бірден орындайды; parts пен parts_from өрістерін алып тастаңыз", ru: "{kind} выполняет один человек за один раз; уберите parts и parts_from"}
"after {way} the case ends before {kind}, which the other cases of its sitting need; end it later": {kk: "{way} нәтижесінен кейін іс {kind} қадамына дейін аяқталады, ал ол қадам отырыстың басқа істеріне қажет; істі кейінірек аяқтаңыз", ru: "после {way} дело завершается до шага {kind}, который нужен остальным делам заседания; завершите дело позже"}
"a refusal needs a hearing before it is final; let a step of kind draw-protocol follow {step}": {kk: "бас тарту түпкілікті болмас бұрын тыңдау қажет; {step} қадамынан кейін draw-protocol түріндегі қадамды қойыңыз", ru: "до окончательного отказа нужно заслушивание; поставьте после {step} шаг вида draw-protocol"}
"after {way} nobody can do {step}: let a step of kind {kind} come before it": {kk: "{way} нәтижесінен кейін {step} қадамын ешкім орындай алмайды: оның алдына {kind} түріндегі қадамды қойыңыз", ru: "после {way} шаг {step} выполнить нельзя: поставьте перед ним шаг вида {kind}"}
"a case can have only one step of kind {kind}; leave one out": {kk: "бір істе {kind} түріндегі қадам біреу ғана болады; артығын алып тастаңыз", ru: "в деле может быть только один шаг вида {kind}; уберите лишний"}
"after {way} nothing is granted, so nobody can do {step}; let it follow the outcome granted": {kk: "{way} нәтижесінен кейін оң шешім жоқ, сондықтан {step} орындалмайды; оны granted нәтижесінен кейін қойыңыз", ru: "после {way} положительного решения нет, поэтому {step} выполнить нельзя; поставьте его после исхода granted"}
"after {way} {step} would state the body's decision, although an official decided otherwise": {kk: "{way} нәтижесінен кейін {step} комиссияның шешімін жазар еді, ал лауазымды адам басқаша шешті", ru: "после {way} шаг {step} изложил бы решение комиссии, хотя должностное лицо решило иначе"}
"a cancelled sitting could not be convened again after {step}; move it before convene or after decide": {kk: "{step} қадамынан кейін болмай қалған отырысты қайта шақыру мүмкін емес; оны convene алдына немесе decide соңына қойыңыз", ru: "после шага {step} несостоявшееся заседание нельзя созвать заново; поставьте его до convene или после decide"}
"{step} waits for nothing; state after which step it comes": {kk: "{step} ештеңені күтпейді; қай қадамнан кейін келетінін (after) жазыңыз", ru: "{step} ничего не ждёт; укажите, после какого шага он идёт (after)"}
"only a list of people is for a fixed day; name a time limit and its moment": {kk: "белгілі күнге тек адамдар тізімі арналады; мерзімді және оның басталу сәтін атаңыз", ru: "ко дню приурочен только список людей; назовите срок и момент его начала"}
"give exactly one of within and one_for": {kk: "within және one_for өрістерінің тек біреуін көрсетіңіз", ru: "укажите ровно одно из полей within и one_for"}
"among counts the applications for one lot; use it only with one_for": {kk: "among бір лотқа берілген өтініштерді санайды; оны тек one_for өрісімен бірге қолданыңыз", ru: "among считает заявления на один лот; используйте его только вместе с one_for"}
"write a share of the members above 0 and up to 1, such as 2/3 or 0.5": {kk: "мүшелердің 0-ден артық және 1-ден аспайтын үлесін жазыңыз, мысалы 2/3 немесе 0.5", ru: "укажите долю членов больше 0 и не больше 1, например 2/3 или 0.5"}
"give exactly one of more_than and at_least": {kk: "more_than және at_least өрістерінің тек біреуін көрсетіңіз", ru: "укажите ровно одно из полей more_than и at_least"}
"no commission grants a requested sum here, so the call has no money to share; leave tenge out": {kk: "мұнда комиссия сұралған соманы бөлмейді, сондықтан конкурста бөлінетін қаражат жоқ; tenge өрісін алып тастаңыз", ru: "здесь комиссия не выделяет запрошенную сумму, поэтому у конкурса нет средств для распределения; уберите tenge"}
"the winners share the money of the call {call}; state it in tenge": {kk: "жеңімпаздар {call} конкурсының қаражатын бөліседі; оны tenge өрісінде көрсетіңіз", ru: "победители делят средства конкурса {call}; укажите их в tenge"}
"the criteria give at most {most} points together, so nobody could win; lower at_least": {kk: "өлшемшарттар бойынша ең көбі {most} балл жиналады, сондықтан ешкім жеңе алмайды; at_least мәнін азайтыңыз", ru: "наибольшая сумма баллов по критериям – {most}, поэтому никто не сможет победить; уменьшите at_least"}
"an earlier call had the code {call}; choose a new one": {kk: "{call} коды бұрынғы конкурста қолданылған; жаңа код таңдаңыз", ru: "код {call} был у прежнего конкурса; выберите новый"}
"the call {call} has opened; keep its code": {kk: "{call} конкурсы басталып кеткен; оның кодын өзгертпеңіз", ru: "конкурс {call} уже начался; оставьте его код прежним"}
"the applications of one call are ranked together; add calls": {kk: "бір конкурстың өтініштері бірге сараланады; calls бөлімін қосыңыз", ru: "заявления одного конкурса ранжируются вместе; добавьте calls"}
"benefits are not ranked by points; leave out either scores, or gives and people": {kk: "көмек балл бойынша сараланбайды; не scores, не gives пен people бөлімдерін алып тастаңыз", ru: "помощь не распределяется по баллам; уберите либо scores, либо gives и people"}
"a call is ranked once; let the procedure have exactly one step of kind decide": {kk: "конкурс бір рет сараланады; рәсімде decide түріндегі бір ғана қадам болсын", ru: "конкурс ранжируется один раз; оставьте в процедуре ровно один шаг вида decide"}
"every application must name its lot: add {field} to the form, and list it under required": {kk: "әр өтініште лот көрсетілуге тиіс: нысанға {field} өрісін қосып, оны required тізіміне енгізіңіз", ru: "в каждом заявлении должен быть указан лот: добавьте в форму поле {field} и внесите его в required"}
"the winners share the call's money: add {field} to the form, and list it under required": {kk: "жеңімпаздар конкурс қаражатын бөліседі: нысанға {field} өрісін қосып, оны required тізіміне енгізіңіз", ru: "победители делят средства конкурса: добавьте в форму поле {field} и внесите его в required"}
"state the ceiling either in mci or in tenge, or write its formula in amount": {kk: "шекті соманы mci, tenge не amount арқылы көрсетіңіз", ru: "укажите предел в mci, в tenge или формулой в amount"}
"state the fee either in mci or in tenge, or write its formula in amount": {kk: "қызмет ақысын mci, tenge не amount арқылы көрсетіңіз", ru: "укажите плату в mci, в tenge или формулой в amount"}
"{ground} must be one of the refusal_grounds that have no shown_by; available: {known}": {kk: "{ground} refusal_grounds ішіндегі shown_by жоқ негіздердің бірі болуға тиіс; барлары: {known}", ru: "{ground} должно быть одним из оснований в refusal_grounds без shown_by; есть: {known}"}
"an unpaid application is refused before it is admitted: add a step of the kind check": {kk: "төленбеген өтініштен қарауға жіберілгенге дейін бас тартылады: check түріндегі қадам қосыңыз", ru: "по неоплаченному заявлению отказывают до его допуска: добавьте шаг вида check"}
"a list of people has no fee: leave out fee": {kk: "адамдар тізімі үшін ақы алынбайды: fee кілтін алып тастаңыз", ru: "за список людей плата не взимается: уберите fee"}
"asks limits the sum requested: let the form ask for {field}": {kk: "asks сұралатын соманы шектейді: нысанға {field} өрісін қосыңыз", ru: "asks ограничивает запрашиваемую сумму: добавьте в форму поле {field}"}
"within counts from the day of the event: let the form ask for {field}": {kk: "within оқиға күнінен есептеледі: нысанға {field} өрісін қосыңыз", ru: "within считается со дня события: добавьте в форму поле {field}"}
"the hours must begin before they end": {kk: "жұмыс уақытының басы соңынан бұрын тұрады", ru: "начало рабочего времени стоит раньше его конца"}
"everybody on a list gets one fixed amount, once: leave out every and up_to": {kk: "тізімдегі әркім жазылған бір соманы бір рет алады: every мен up_to сөздерін алып тастаңыз", ru: "каждый в списке получает одну названную сумму один раз: уберите every и up_to"}

# -- the labels of `reglament score`
"Organisations (BIN): {bins}": {kk: "Ұйымдар (БСН): {bins}", ru: "Организации (БИН): {bins}"}
Total: {kk: "Барлығы", ru: "Итого"}
"Facts that are still needed:": {kk: "Жетіспейтін мәліметтер:", ru: "Недостающие сведения:"}
"With the changed fact:": {kk: "Мәлімет өзгерген жағдайда:", ru: "С изменёнными сведениями:"}
Reports contradict each other: {kk: "Мәліметтер бір-біріне қайшы", ru: "Сведения противоречат друг другу"}
Not reported: {kk: "Мәлімет берілмеген", ru: "Не представлено"}
"{problem}. Source: {source}": {kk: "{problem}. Дереккөзі – {source}", ru: "{problem}. Источник – {source}"}
