# Sentences that explain a deadline. Values stand apart in the sentence, so they never need a grammatical case ending.
sentences:
  counted-from:
    kk: "Есептеу басталатын сәт: {moment:instant}"
    ru: "Начало отсчёта: {moment:instant}"
    en: "Counted from {moment:instant}"
  before-hours:
    kk: "{moment:instant}: жұмыс уақыты әлі басталмаған; есептеу басталатын сәт: {to:instant}"
    ru: "{moment:instant}: рабочее время ещё не началось; начало отсчёта: {to:instant}"
    en: "{moment:instant} is before working hours; counted from {to:instant}"
  in-break:
    kk: "{moment:instant}: үзіліс уақыты; есептеу басталатын сәт: {to:instant}"
    ru: "{moment:instant}: время перерыва; начало отсчёта: {to:instant}"
    en: "{moment:instant} is within the break; counted from {to:instant}"
  after-hours:
    kk: "{moment:instant}: жұмыс уақыты аяқталған; есептеу басталатын сәт: {to:instant}"
    ru: "{moment:instant}: рабочее время закончилось; начало отсчёта: {to:instant}"
    en: "{moment:instant} is after working hours; counted from {to:instant}"
  on-day-off:
    kk: "{moment:instant}: жұмыс күні емес; есептеу басталатын сәт: {to:instant}"
    ru: "{moment:instant}: нерабочий день; начало отсчёта: {to:instant}"
    en: "{moment:instant} is on a non-working day; counted from {to:instant}"
  term-minutes:
    kk: "Мерзімі: {count:minutes}"
    ru: "Срок: {count:minutes}"
    en: "Term: {count:minutes}"
  term-hours:
    kk: "Мерзімі: {count:hours-count}"
    ru: "Срок: {count:hours-count}"
    en: "Term: {count:hours-count}"
  term-working-days:
    kk: "Мерзімі: {count:working-days}"
    ru: "Срок: {count:working-days}"
    en: "Term: {count:working-days}"
  term-days:
    kk: "Мерзімі: {count:days-count}, демалыс күндері де есептеледі"
    ru: "Срок: {count:days-count}, выходные тоже считаются"
    en: "Term: {count:days-count}, days off count too"
  term-months:
    kk: "Мерзімі: {count:months}"
    ru: "Срок: {count:months}"
    en: "Term: {count:months}"
  until-day:
    kk: "Мына күнге дейін: {days:days}"
    ru: "Не позднее дня: {days:days}"
    en: "Not later than the day: {days:days}"
  working-time-only:
    kk: "Тек жұмыс уақыты есептеледі: {hours:hours}, үзіліс: {break:hours}"
    ru: "Считается только рабочее время: {hours:hours}, перерыв: {break:hours}"
    en: "Only working time counts: {hours:hours}, break {break:hours}"
  first-day-not-counted:
    kk: "Басталған күн есептелмейді: {days:days}"
    ru: "День начала не считается: {days:days}"
    en: "The day it starts on is not counted: {days:days}"
  month-too-short:
    kk: "Айда мұндай күн жоқ, айдың соңғы күні алынады: {days:days}"
    ru: "В месяце нет такого числа, взят его последний день: {days:days}"
    en: "The month has no such day, its last day is taken: {days:days}"
  weekend:
    kk: "Апталық демалыс күндері есептелмейді: {count:days-count} ({days:days})"
    ru: "Выходные дни недели не считаются: {count:days-count} ({days:days})"
    en: "Weekly days off are not counted: {count:days-count} ({days:days})"
  holiday:
    kk: "Мереке күні есептелмейді: {days:days}, {holiday:holiday}"
    ru: "Праздник не считается: {days:days}, {holiday:holiday}"
    en: "Holiday, not counted: {days:days}, {holiday:holiday}"
  holiday-moved:
    kk: "Мереке демалыс күніне тура келген, ауыстырылған демалыс есептелмейді: {days:days}, {holiday:holiday}"
    ru: "Праздник выпал на выходной, перенесённый выходной не считается: {days:days}, {holiday:holiday}"
    en: "Day off for a holiday that fell on a weekend, not counted: {days:days}, {holiday:holiday}"
  day-off-transferred:
    kk: "Ауыстырылған демалыс күні есептелмейді: {days:days}; оның орнына жұмыс күні: {worked:days}"
    ru: "Перенесённый выходной не считается: {days:days}; вместо него рабочий день: {worked:days}"
    en: "Transferred day off, not counted: {days:days}; worked instead: {worked:days}"
  worked-instead:
    kk: "Ауыстыру бойынша жұмыс күні: {days:days}"
    ru: "Рабочий день по переносу: {days:days}"
    en: "Working day by transfer: {days:days}"
  corrected-day-off:
    kk: "Күнтізбеге түзету бойынша демалыс күні есептелмейді: {days:days} ({source})"
    ru: "Выходной по поправке к календарю не считается: {days:days} ({source})"
    en: "Day off by a correction of the calendar, not counted: {days:days} ({source})"
  corrected-working-day:
    kk: "Күнтізбеге түзету бойынша жұмыс күні: {days:days} ({source})"
    ru: "Рабочий день по поправке к календарю: {days:days} ({source})"
    en: "Working day by a correction of the calendar: {days:days} ({source})"
  paused:
    kk: "Мерзім тоқтатыла тұрған уақыт есептелмейді: {start:instant} – {end:instant}"
    ru: "Приостановление не считается: {start:instant} – {end:instant}"
    en: "Time stopped, not counted: {start:instant} – {end:instant}"
  extended:
    kk: "Мерзім ұзартылды, ұзартылған сәті: {at:instant}; бұрынғы мерзімнің соңы: {was:instant}"
    ru: "Срок продлён, момент продления: {at:instant}; прежний срок истекал: {was:instant}"
    en: "Extended at {at:instant}; before that it was due {was:instant}"
  due:
    kk: "Мерзімнің соңы: {at:instant}"
    ru: "Срок истекает: {at:instant}"
    en: "Due {at:instant}"
  provider-hours:
    kk: "Мекеменің жұмыс уақыты: {hours:hours}, үзіліс: {break:hours}"
    ru: "Рабочее время учреждения: {hours:hours}, перерыв: {break:hours}"
    en: "Working time of the office: {hours:hours}, break {break:hours}"
  provider-hours-stated:
    kk: "Мекеменің жұмыс уақыты ({paragraph:paragraph}): {hours:hours}, үзіліс: {break:hours}"
    ru: "Рабочее время учреждения ({paragraph:paragraph}): {hours:hours}, перерыв: {break:hours}"
    en: "Working time of the office ({paragraph:paragraph}): {hours:hours}, break {break:hours}"
  calendar-confirmed:
    kk: "Күнтізбе кейін расталған кезең: {days:days} ({source})"
    ru: "Календарь за этот период подтверждён позднее: {days:days} ({source})"
    en: "The calendar for this period was confirmed later: {days:days} ({source})"
  calendar:
    kk: "Күнтізбе: {version}; жұмыс уақыты мен есептеу тәртібі актілерде айтылмаған, болжам ретінде алынды"
    ru: "Календарь: {version}; рабочее время и порядок отсчёта в актах не указаны, приняты как допущение"
    en: "Calendar: {version}; the acts state no working hours and no rules of counting, these are assumed"
  calendar-hours-stated:
    kk: "Күнтізбе: {version}; есептеу тәртібі актілерде айтылмаған, болжам ретінде алынды"
    ru: "Календарь: {version}; порядок отсчёта в актах не указан, принят как допущение"
    en: "Calendar: {version}; the acts state no rules of counting, these are assumed"
  provisional:
    kk: "Алдын ала есептелген мерзім: күнтізбе тек мына кезеңге расталған: {confirmed:days}"
    ru: "Срок предварительный: календарь подтверждён только за период {confirmed:days}"
    en: "Provisional: the calendar is confirmed for {confirmed:days} only"
  recomputed:
    kk: "Мерзім қайта есептелді: бұрын {was:instant} деп есептелген, күнтізбе: {version}"
    ru: "Срок пересчитан: прежде выходило {was:instant}, календарь: {version}"
    en: "Worked out anew: before it was {was:instant}, by the calendar {version}"
  # Shorter forms of the sentences above, for people.
  days-off:
    kk: "Есептелмейтін демалыс күндері: {count:days-count}"
    ru: "Выходные за это время не считаются: {count:days-count}"
    en: "Days off within it, not counted: {count:days-count}"
  days-off-and-holidays:
    kk: "Есептелмейтін демалыс және мереке күндері: {count:days-count} ({holidays:holidays})"
    ru: "Выходные и праздники за это время не считаются: {count:days-count} ({holidays:holidays})"
    en: "Days off and holidays within it, not counted: {count:days-count} ({holidays:holidays})"
  by-paragraph:
    kk: "Негізі: {paragraph:paragraph}"
    ru: "Основание: {paragraph:paragraph}"
    en: "Ground: {paragraph:paragraph}"

none: {kk: жоқ, ru: нет, en: none}
units:
  minutes:
    kk: {other: "{n} минут"}
    ru: {one: "{n} минута", few: "{n} минуты", many: "{n} минут", other: "{n} минуты"}
    en: {one: "{n} minute", other: "{n} minutes"}
  hours-count:
    kk: {other: "{n} сағат"}
    ru: {one: "{n} час", few: "{n} часа", many: "{n} часов", other: "{n} часа"}
    en: {one: "{n} hour", other: "{n} hours"}
  working-days:
    kk: {other: "{n} жұмыс күні"}
    ru: {one: "{n} рабочий день", few: "{n} рабочих дня", many: "{n} рабочих дней", other: "{n} рабочего дня"}
    en: {one: "{n} working day", other: "{n} working days"}
  months:
    kk: {other: "{n} ай"}
    ru: {one: "{n} месяц", few: "{n} месяца", many: "{n} месяцев", other: "{n} месяца"}
    en: {one: "{n} month", other: "{n} months"}
  days-count:
    kk: {other: "{n} күн"}
    ru: {one: "{n} день", few: "{n} дня", many: "{n} дней", other: "{n} дня"}
    en: {one: "{n} day", other: "{n} days"}

holidays:
  new-year: {kk: Жаңа жыл, ru: Новый год, en: New Year}
  christmas: {kk: Православиелік Рождество, ru: Православное Рождество, en: Orthodox Christmas}
  womens-day: {kk: Халықаралық әйелдер күні, ru: Международный женский день, en: International Women's Day}
  nauryz: {kk: Наурыз мейрамы, ru: Наурыз мейрамы, en: Nauryz}
  unity-day: {kk: Қазақстан халқының бірлігі мерекесі, ru: Праздник единства народа Казахстана, en: Day of Unity of the People of Kazakhstan}
  defenders-day: {kk: Отан Қорғаушы күні, ru: День защитника Отечества, en: Defender of the Fatherland Day}
  victory-day: {kk: Жеңіс күні, ru: День Победы, en: Victory Day}
  capital-day: {kk: Астана күні, ru: День столицы, en: Capital Day}
  constitution-day: {kk: Қазақстан Республикасының Конституциясы күні, ru: День Конституции Республики Казахстан, en: Constitution Day}
  republic-day: {kk: Республика күні, ru: День Республики, en: Republic Day}
  kazakhstan-day: {kk: Қазақстан Республикасы күні, ru: День Республики Казахстан, en: Day of the Republic of Kazakhstan}
  first-president-day: {kk: Қазақстан Республикасының Тұңғыш Президенті күні, ru: День Первого Президента Республики Казахстан, en: First President Day}
  independence-day: {kk: Тәуелсіздік күні, ru: День Независимости, en: Independence Day}
  kurban-ait: {kk: Құрбан айт, ru: Курбан-айт, en: Kurban Ait}
