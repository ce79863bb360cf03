missing:
  types: [missing, missing_argument, missing_keyword_only_argument, none_required]
  what:
    kk: "Бұл жер толтырылмаған"
    ru: "Здесь ничего не заполнено"
    en: "This field is required"
  how:
    kk: "Толтырыңыз."
    ru: "Заполните."
    en: "Fill it in."
unknown:
  types: [extra_forbidden, unexpected_keyword_argument]
  what:
    kk: Мұндай өріс жоқ
    ru: Такого поля нет
    en: There is no such field
  how:
    kk: Өрісті алып тастаңыз немесе атауын түзетіңіз.
    ru: Уберите поле или исправьте его название.
    en: Remove the field or correct its name.
json:
  types: [json_invalid, json_type]
  what:
    kk: Мазмұны дұрыс JSON емес
    ru: Содержание не является правильным JSON
    en: The body isn't valid JSON
  how:
    kk: Жақшаларды, үтірлерді және тырнақшаларды тексеріңіз.
    ru: "Проверьте скобки, запятые и кавычки."
    en: "Check brackets, commas and quotes."
object:
  types: [model_type, model_attributes_type, dict_type, mapping_type, dataclass_type]
  what:
    kk: Мұнда JSON нысаны күтіледі
    ru: Здесь ожидается объект JSON
    en: A JSON object is expected here
  how:
    kk: "Content-Type: application/json көрсетіп, {{ }} ішінде жіберіңіз."
    ru: "Передайте объект в {{ }} с Content-Type: application/json."
    en: "Send an object in {{ }} with Content-Type: application/json."
list:
  types: [list_type, tuple_type, set_type, frozen_set_type, iterable_type]
  what:
    kk: Мұнда тізім күтіледі
    ru: Здесь ожидается список
    en: A list is expected here
  how:
    kk: "Мәндерді [ ] ішінде жіберіңіз."
    ru: "Передайте значения в [ ]."
    en: "Send the values in [ ]."
text:
  types: [string_type, string_unicode, string_not_ascii]
  what:
    kk: Мұнда мәтін күтіледі
    ru: Здесь ожидается текст
    en: Text is expected here
  how:
    kk: Мәтінді тырнақшаға алып жіберіңіз.
    ru: Передайте текст в кавычках.
    en: Send text in quotes.
short-text:
  types: [string_too_short]
  what:
    kk: "Мәтін тым қысқа, ең азы {min_length} таңба"
    ru: "Текст слишком короткий, минимум знаков: {min_length}"
    en: "The text is too short, at least {min_length} characters"
  how:
    kk: Толығырақ жазыңыз.
    ru: Напишите подробнее.
    en: Write more.
long-text:
  types: [string_too_long]
  what:
    kk: "Мәтін тым ұзын, ең көбі {max_length} таңба"
    ru: "Текст слишком длинный, максимум знаков: {max_length}"
    en: "The text is too long, at most {max_length} characters"
  how:
    kk: Қысқартыңыз.
    ru: Сократите его.
    en: Shorten it.
pattern:
  types: [string_pattern_mismatch]
  what:
    kk: "Бұл жер басқаша толтырылады"
    ru: "Это заполняется иначе"
    en: "The format is wrong"
  how:
    kk: "Артық таңба не бос орын жоқ па, тексеріңіз."
    ru: "Проверьте, нет ли лишних знаков или пробелов."
    en: "Check for characters or spaces that don't belong there."
invisible-character:
  types: [string_with_nul]
  what:
    kk: Мәтінде сақтауға болмайтын көрінбейтін таңба бар
    ru: В тексте есть невидимый знак, который нельзя сохранить
    en: The text has an invisible character that cannot be stored
  how:
    kk: Мәтінді көшірмей, қайта теріңіз.
    ru: Наберите текст заново, не копируя его.
    en: Type the text again instead of pasting it.
choice:
  types: [enum, literal_error]
  what:
    kk: "Тізімде мұндай нәрсе жоқ"
    ru: "Такого нет в списке"
    en: "This value is not in the list"
  how:
    kk: "Тізімнен таңдаңыз."
    ru: "Выберите из списка."
    en: "Choose from the list."
kind:
  types: [union_tag_invalid, union_tag_not_found]
  what:
    kk: Нысанның түрі көрсетілмеген немесе белгісіз
    ru: Вид объекта не указан или неизвестен
    en: The kind of this object is missing or unknown
  how:
    kk: "Түрін мына өрісте көрсетіңіз: {discriminator}"
    ru: "Укажите вид в поле: {discriminator}"
    en: "State the kind in the field {discriminator}"
greater:
  types: [greater_than]
  what:
    kk: Сан тым кіші
    ru: Число слишком мало
    en: The number is too small
  how:
    kk: "{gt} санынан үлкен сан енгізіңіз."
    ru: "Введите число больше {gt}."
    en: "Enter a number greater than {gt}."
sum-not-positive:
  types: [sum_not_positive]
  what:
    kk: Сома нөлден көп болуы керек
    ru: Сумма должна быть больше нуля
    en: The sum must be above zero
  how:
    kk: Соманы түзетіңіз.
    ru: Исправьте сумму.
    en: Correct the sum.
no-default-sum:
  types: [no_default_sum]
  what:
    kk: Сома басқа жауаптардан, мысалы сметадан есептеледі, бірақ олардағы сомалар нөлге тең немесе қате толтырылған
    ru: Сумма считается по другим ответам, например по смете, но суммы в них равны нулю или заполнены неверно
    en: The sum follows from other answers, such as the budget, but their sums are zero or not filled in correctly
  how:
    kk: Сол жауаптарды түзетіңіз.
    ru: Исправьте эти ответы.
    en: Correct those answers.
at-least:
  types: [greater_than_equal]
  what:
    kk: Сан тым кіші
    ru: Число слишком мало
    en: The number is too small
  how:
    kk: "Ең кіші мән: {ge}."
    ru: "Наименьшее значение: {ge}."
    en: "The smallest value is {ge}."
less:
  types: [less_than]
  what:
    kk: Сан тым үлкен
    ru: Число слишком велико
    en: The number is too large
  how:
    kk: "{lt} санынан кіші сан енгізіңіз."
    ru: "Введите число меньше {lt}."
    en: "Enter a number less than {lt}."
at-most:
  types: [less_than_equal]
  what:
    kk: Сан тым үлкен
    ru: Число слишком велико
    en: The number is too large
  how:
    kk: "Ең үлкен мән: {le}."
    ru: "Наибольшее значение: {le}."
    en: "The largest value is {le}."
early:
  types: [date_greater_than, date_greater_than_equal]
  what:
    kk: Күні тым ерте
    ru: Дата слишком ранняя
    en: The date is too early
  how:
    kk: Жылын тексеріңіз.
    ru: Проверьте год.
    en: Check the year.
late:
  types: [date_less_than, date_less_than_equal]
  what:
    kk: Күні тым кеш
    ru: Дата слишком поздняя
    en: The date is too late
  how:
    kk: Жылын тексеріңіз.
    ru: Проверьте год.
    en: Check the year.
future:
  types: [date_past]
  what:
    kk: Бұл күн әлі келген жоқ
    ru: Этот день ещё не наступил
    en: This day has not come yet
  how:
    kk: Жылын тексеріңіз.
    ru: Проверьте год.
    en: Check the year.
short-list:
  types: [too_short]
  what:
    kk: "Кемінде {min_length} болуы керек"
    ru: "Нужно хотя бы {min_length}"
    en: "The list is too short, the minimum is {min_length}"
  how:
    kk: "Ең аз саны: {min_length}."
    ru: "Наименьшее количество: {min_length}."
    en: "Add items until there are at least {min_length}."
long-list:
  types: [too_long]
  what:
    kk: Тізім тым ұзын
    ru: Список слишком длинный
    en: The list is too long
  how:
    kk: "Ең көп саны: {max_length}."
    ru: "Наибольшее количество: {max_length}."
    en: "The maximum is {max_length}."
whole-number:
  types: [int_type, int_parsing, int_parsing_size, int_from_float]
  what:
    kk: Мұнда бүтін сан күтіледі
    ru: Здесь ожидается целое число
    en: A whole number is expected here
  how:
    kk: "Цифрлармен жазыңыз, мысалы 12."
    ru: "Напишите цифрами, например 12."
    en: "Write it in digits, such as 12."
amount:
  types: [decimal_type, decimal_parsing, float_type, float_parsing, finite_number]
  what:
    kk: Мұнда сан күтіледі
    ru: Здесь ожидается число
    en: A number is expected here
  how:
    kk: "Цифрмен жазыңыз, тиынды нүктеден кейін: 1500000.00."
    ru: "Напишите цифрами, тиыны после точки: 1500000.00."
    en: "Write it in digits, with a point before the tiyn: 1500000.00."
unit:
  types: [wrong_unit]
  what:
    kk: Өлшем бірлігі бұл өріске сәйкес келмейді
    ru: Единица измерения не подходит к этому полю
    en: The unit does not fit this field
  how:
    kk: Санды өрістің өз бірлігімен жазыңыз. Теңге, АЕК және басқа бірліктер бір-біріне қайта есептелмейді.
    ru: Напишите число в единицах самого поля. Тенге, МРП и другие единицы друг в друга не пересчитываются.
    en: Write the number in the field's own unit. Tenge, MCI and other units are not converted into each other.
thousands-in-words:
  types: [thousands_in_words]
  what:
    kk: Мыңдар мен миллиондар сөзбен жазылмайды
    ru: Тысячи и миллионы не пишут словами
    en: Do not write thousands or millions as words
  how:
    kk: Санды толық цифрмен жазыңыз, мысалы 3 000 000.
    ru: Напишите число полностью цифрами, например 3 000 000.
    en: Write the number in full, in digits, such as 3 000 000.
thousands:
  types: [thousands_marked]
  what:
    kk: Мыңдықтардың арасына нүкте де, үтір де қойылмайды
    ru: Между тысячами не ставят ни точку, ни запятую
    en: Do not put a point or comma between the thousands
  how:
    kk: "Бөлмей жазыңыз, мысалы 500000. Нүктеден кейін тек тиын тұрады."
    ru: "Напишите слитно, например 500000. После точки стоят только тиыны."
    en: "Write it without separators, such as 500000. Only tiyn may follow a point."
amount-as-text:
  types: [no_decimal_text]
  what:
    kk: Мұнда тырнақшадағы ондық сан күтіледі
    ru: Здесь ожидается десятичное число в кавычках
    en: A decimal number in quotes is expected here
  how:
    kk: "Нүктемен, бос орынсыз жазыңыз, мысалы \"-1250000.50\"."
    ru: "Напишите через точку и без пробелов, например \"-1250000.50\"."
    en: "Write it with a point and no spaces, such as \"-1250000.50\"."
source:
  types: [no_source]
  what:
    kk: Мәлімет дереккөзінсіз берілген
    ru: Сведения даны без источника
    en: The fact has no source
  how:
    kk: "Дереккөзін көрсетіңіз: құжат, тізілім не тексеру және оның нөмірі."
    ru: "Назовите источник: документ, реестр или проверку, с номером."
    en: "Name the source: a document, register or audit, with its number."
last-day:
  types: [no_last_day]
  what:
    kk: Төленуге тиіс сома бар, ал мерзімі жоқ
    ru: Есть сумма к уплате, но нет срока
    en: An amount was due, but no last day is given
  how:
    kk: "Төлеудің соңғы күнін көрсетіңіз."
    ru: "Укажите последний день уплаты."
    en: "Give the last day for paying it."
precision:
  types: [decimal_max_places]
  what:
    kk: Нүктеден кейінгі цифрлар тым көп
    ru: Слишком много знаков после точки
    en: There are too many digits after the point
  how:
    kk: "Ең көп саны: {decimal_places}."
    ru: "Наибольшее количество: {decimal_places}."
    en: "The maximum is {decimal_places}."
long-number:
  types: [decimal_max_digits, decimal_whole_digits]
  what:
    kk: Санның цифрлары тым көп
    ru: В числе слишком много цифр
    en: The number has too many digits
  how:
    kk: Кішірек сан енгізіңіз.
    ru: Введите меньшее число.
    en: Enter a smaller number.
yes-or-no:
  types: [bool_type, bool_parsing]
  what:
    kk: Мұнда иә немесе жоқ күтіледі
    ru: Здесь ожидается да или нет
    en: Yes or no is expected here
  how:
    kk: "Иә немесе жоқ деп белгілеңіз."
    ru: "Отметьте да или нет."
    en: "Answer yes or no."
date:
  types: [date_type, date_parsing, date_from_datetime_parsing, date_from_datetime_inexact]
  what:
    kk: Мұнда күн күтіледі
    ru: Здесь ожидается дата
    en: A date is expected here
  how:
    kk: "Күнді жыл-ай-күн түрінде жазыңыз, мысалы 2019-08-12."
    ru: "Напишите год-месяц-день, например 2019-08-12."
    en: "Write year-month-day, such as 2019-08-12."
instant:
  types: [datetime_type, datetime_parsing, datetime_object_invalid, datetime_from_date_parsing, timezone_naive, timezone_aware, timezone_offset, time_type, time_parsing]
  what:
    kk: Мұнда күн мен уақыт күтіледі
    ru: Здесь ожидаются день и время
    en: A day and a time are expected here
  how:
    kk: "Мысалы былай жазыңыз: 2019-08-12T10:30:00+06:00."
    ru: "Напишите, например, так: 2019-08-12T10:30:00+06:00."
    en: "Write it like 2019-08-12T10:30:00+06:00."
identifier:
  types: [uuid_type, uuid_parsing, uuid_version]
  what:
    kk: Идентификатор дұрыс емес
    ru: Идентификатор неверен
    en: The identifier is wrong
  how:
    kk: Жүйе берген UUID мәнін өзгертпей жіберіңіз.
    ru: Передайте UUID от системы без изменений.
    en: Send the UUID that the system gave you unchanged.
number:
  types: [number_parsing]
  what:
    kk: "Мұнда сан күтіледі"
    ru: "Здесь ожидается число"
    en: "A number is expected here"
  how:
    kk: "Цифрлармен жазыңыз, мысалы 12 немесе 12,5."
    ru: "Напишите цифрами, например 12 или 12,5."
    en: "Write it in digits, such as 12 or 12.5."
iin:
  types: [iin_parsing]
  what:
    kk: "Бұл жарамды ЖСН емес"
    ru: "Это не действительный ИИН"
    en: "This is not a valid IIN"
  how:
    kk: "Он екі цифрды құжатпен салыстырыңыз."
    ru: "Сверьте двенадцать цифр с документом."
    en: "Compare its twelve digits with the document."
not-asked:
  types: [not_asked]
  what:
    kk: "Басқа жауаптар осындай болса, бұл сұрақ қойылмайды"
    ru: "При таких ответах этот вопрос не задаётся"
    en: "With the other answers as they are, this question is not asked"
  how:
    kk: "Бос қалдырыңыз немесе басқа жауаптарды түзетіңіз."
    ru: "Оставьте его пустым или исправьте другие ответы."
    en: "Leave it empty, or correct the other answers."
entered-elsewhere:
  types: [entered_elsewhere]
  what:
    kk: "Бұл сұраққа басқа қадамда жауап беріледі"
    ru: "На этот вопрос отвечают на другом шаге"
    en: "This question is answered in another step"
  how:
    kk: "Мұнда бос қалдырыңыз."
    ru: "Здесь оставьте его пустым."
    en: "Leave it empty here."
repeated-in-rows:
  types: [repeated_in_rows]
  what:
    kk: "Бұл мән {row}-жолда бар"
    ru: "Это значение уже есть в строке {row}"
    en: "Row {row} already has this value"
  how:
    kk: "Мәнді түзетіңіз немесе қайталанған жолды алып тастаңыз."
    ru: "Исправьте значение или уберите повторную строку."
    en: "Correct the value, or remove the repeated row."
other:
  types: [value_error, assertion_error]
  what:
    kk: "Бұл жерде қате бар"
    ru: "Здесь ошибка"
    en: "Something is wrong here"
  how:
    kk: "Жазғаныңызды тексеріп, түзетіңіз."
    ru: "Проверьте написанное и исправьте."
    en: "Check what you wrote and correct it."
