# The words of a calculation's explanation.
outcome-grant: {kk: "Есеп бойынша тағайындауға болады.", ru: "По расчёту можно назначить.", en: "By the calculation, it can be granted."}
outcome-refuse: {kk: "Есеп бойынша бас тартуға негіз бар:", ru: "По расчёту есть основание для отказа:", en: "By the calculation, a ground of refusal applies:"}
outcome-no-benefit: {kk: "Есеп бойынша көмектің шарттары орындалмайды.", ru: "По расчёту условия помощи не выполнены.", en: "By the calculation, the conditions of the benefit are not met."}
outcome-incomplete: {kk: "Есеп үшін мына жауаптар жетіспейді:", ru: "Для расчёта не хватает ответов:", en: "The calculation lacks these answers:"}
outcome-failed: {kk: "Қағидалар бойынша есеп нәтиже бермейді.", ru: "Расчёт по правилам не даёт результата.", en: "The rules give no result."}
outcome-no-ground: {kk: "Есеп бас тартуға негіз көрсетпейді.", ru: "Расчёт не показывает оснований для отказа.", en: "The calculation shows no ground of refusal."}
outcome-payments: {kk: "Есеп бойынша төлемдер:", ru: "Выплаты по расчёту:", en: "The payments by the calculation:"}
outcome-ceiling: {kk: "Есеп бойынша ең көп төлемдер:", ru: "Наибольшие выплаты по расчёту:", en: "The highest payments by the calculation:"}
total: {kk: Барлығы, ru: Всего, en: Total}
ground: {kk: "Бас тарту негізі: {title}", ru: "Основание отказа: {title}", en: "Ground of refusal: {title}"}
applies: {kk: қолданылады, ru: применяется, en: applies}
does-not-apply: {kk: қолданылмайды, ru: не применяется, en: does not apply}
provisional: {kk: "алдын ала: көрсеткіш әлі белгісіз", ru: "предварительно: показатель ещё не известен", en: "provisional: the figure is not known yet"}
omitted: {kk: Сақталмаған жолдар, ru: Строк не сохранено, en: Lines that were not kept}
row: {kk: "{numbers}-жол", ru: "строка {numbers}", en: "row {numbers}"}
rows: {kk: "{numbers}-жолдар", ru: "строки {numbers}", en: "rows {numbers}"}
person: {kk: "{numbers}-адам", ru: "член семьи {numbers}", en: "person {numbers}"}
persons: {kk: "{numbers}-адамдар", ru: "члены семьи {numbers}", en: "persons {numbers}"}
name-received: {kk: Өтініш берілген күн, ru: День подачи заявления, en: Day of the application}
name-granted: {kk: тағайындалған сома, ru: назначенная сумма, en: the granted sum}
name-signed: {kk: шарт немесе шешім күні, ru: день договора или решения, en: the day of the contract or decision}
name-paid: {kk: алғашқы төлем күні, ru: день первой выплаты, en: the day of the first payment}
obligation: {kk: "Міндеттеме: {title}", ru: "Обязательство: {title}", en: "Obligation: {title}"}
obligation-until: {kk: Соңғы күні, ru: Последний день, en: Last day}
obligation-breached: {kk: Міндеттеме бұзылған, ru: Обязательство нарушено, en: Breached}
obligation-repay: {kk: Қайтарылады, ru: К возврату, en: To return}
name-month: {kk: Айдың бірінші күні, ru: Первый день месяца, en: First day of the month}

# Values and functions, by their names in expressions.
"true": {kk: иә, ru: да, en: "yes"}
"false": {kk: жоқ, ru: нет, en: "no"}
month: {kk: ай, ru: месяц, en: month}
quarter: {kk: тоқсан, ru: квартал, en: quarter}
year: {kk: жыл, ru: год, en: year}
sum: {kk: қосындысы, ru: сумма, en: sum}
count: {kk: саны, ru: количество, en: number}
any: {kk: кемінде біреуі, ru: хотя бы один, en: at least one}
all: {kk: барлығы, ru: все, en: all}
min: {kk: ең кішісі, ru: наименьшее, en: least}
max: {kk: ең үлкені, ru: наибольшее, en: greatest}
ceil: {kk: жоғары дөңгелектеу, ru: округление вверх, en: rounded up}
floor: {kk: төмен дөңгелектеу, ru: округление вниз, en: rounded down}
year_of: {kk: жылы, ru: год даты, en: year of}
add_months: {kk: күнге ай қосу, ru: дата плюс месяцы, en: date plus months}
end_of: {kk: кезеңнің соңы, ru: конец периода, en: end of the period}
working_day_from: {kk: ең жақын жұмыс күні, ru: ближайший рабочий день, en: working day from}
years_between: {kk: толық жыл саны, ru: полных лет, en: full years}
months_between: {kk: толық ай саны, ru: полных месяцев, en: full months}
days_between: {kk: күн саны, ru: число дней, en: days}
