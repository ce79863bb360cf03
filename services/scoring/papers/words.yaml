# Captions of the evaluation documents. The first six come from the official form (annex 2), and the rest are ours.
form: {kk: "Нысан", ru: "Форма", en: "Form"}
sheet: {kk: "Бағалау парағы", ru: "Оценочный лист", en: "Evaluation sheet"}
body:
  kk: "(тиісті саланың уәкілетті органының немесе жергілікті атқарушы органдың не аудандық маңызы бар қала, ауыл, кент, ауылдық округ әкімі аппаратының атауы)"
  ru: "(наименование уполномоченного органа соответствующей отрасли или местного исполнительного органа либо аппарата акима города районного значения, села, посёлка, сельского округа)"
  en: "(name of the sector's authorised body or local executive body, or of the akim's apparatus of a city of district significance, village, settlement or rural district)"
period: {kk: "(есепті кезең)", ru: "(отчётный период)", en: "(reporting period)"}
number: {kk: "Р/с №", ru: "№ п/п", en: "No."}
criterion: {kk: "Өлшемшарттың/көрсеткіштің атауы", ru: "Наименование критерия/показателя", en: "Criterion/indicator"}
points: {kk: "Балл", ru: "Балл", en: "Points"}
total: {kk: "Жиыны:", ru: "Итого:", en: "Total:"}

year: {kk: "{year} жыл", ru: "{year} год", en: "{year}"}
unknown: {kk: "мәлімет жеткіліксіз", ru: "недостаточно сведений", en: "not enough data"}
nobody: {kk: "мұндай ұйым жоқ", ru: "таких организаций нет", en: "no such organisation"}
not-opened: {kk: "бұл бөлім бағаланбайды", ru: "эта часть не оценивается", en: "this part isn't evaluated"}
max: {kk: "Ең көбі", ru: "Максимум", en: "Maximum"}
reasons: {kk: "Балдардың негіздемесі", ru: "Обоснование баллов", en: "Why these points"}
because: {kk: "Негіздеме", ru: "Обоснование", en: "Because"}
paragraph: {kk: "Тармақ", ru: "Пункт", en: "Paragraph"}
organisations: {kk: "Шешкен ұйымдар (БСН)", ru: "Определившие организации (БИН)", en: "Deciding organisations (BIN)"}
others: {kk: "және тағы {count}", ru: "и ещё {count}", en: "and {count} more"}
missing: {kk: "Жетіспейтін мәліметтер", ru: "Недостающие сведения", en: "Missing facts"}
row: {kk: "Жол", ru: "Строка", en: "Row"}
organisation: {kk: "Ұйым (БСН)", ru: "Организация (БИН)", en: "Organisation (BIN)"}
what: {kk: "Не жетіспейді", ru: "Чего не хватает", en: "What is missing"}
whom: {kk: "Кімнен", ru: "От кого", en: "From whom"}
edition: {kk: "Редакция (SHA-256)", ru: "Редакция (SHA-256)", en: "Edition (SHA-256)"}
digest: {kk: "Мәліметтер мен парақтың бақылау сомасы (SHA-256)", ru: "Контрольная сумма сведений и листа (SHA-256)", en: "Digest of facts and sheet (SHA-256)"}
version: {kk: "Нұсқасы", ru: "Версия", en: "Version"}
drawn: {kk: "Есептелген күні", ru: "Рассчитан", en: "Computed on"}
approved: {kk: "Бекітілген күні", ru: "Утверждён", en: "Approved on"}
objections: {kk: "Қарсылықтар қабылданады (мерзімі болжамды)", ru: "Возражения принимаются до (срок принят предположительно)", en: "Objections are accepted until (the time limit is assumed)"}
days-to-object: {kk: "Тапсырылған күннен бастап қарсылық білдіруге жұмыс күндері (мерзімі болжамды)", ru: "Рабочих дней на возражения со дня вручения (срок принят предположительно)", en: "Working days to object, from the day of delivery (the time limit is assumed)"}
behind: {kk: "Жаңа мәліметтері әлі есептелмеген ұйымдар", ru: "Организаций, новые сведения которых ещё не подсчитаны", en: "Organisations whose newest facts aren't counted yet"}
draft: {kk: "Бекітілмеген", ru: "Не утверждён", en: "Not approved"}
by-criterion: {kk: "Өлшемшарттар бойынша балдар", ru: "Баллы по критериям", en: "Points by criterion"}
by-criterion-drawn: {kk: "Әр өлшемшарттың алған балы мен ең көп балы; сандары төмендегі кестеде", ru: "Полученный и максимальный балл каждого критерия; числа в таблице ниже", en: "Points given and maximum of each criterion; the numbers are in the table below"}
by-period: {kk: "Кезеңдер бойынша жиын", ru: "Итог по периодам", en: "Total by period"}
by-period-drawn: {kk: "Әр кезеңнің жиыны мен ең көп балы; сандары төмендегі кестеде", ru: "Итог и максимум каждого периода; числа в таблице ниже", en: "Total and maximum of each period; the numbers are in the table below"}
of-period: {kk: "Кезең", ru: "Период", en: "Period"}
sum: {kk: "Жиыны", ru: "Итог", en: "Total"}
