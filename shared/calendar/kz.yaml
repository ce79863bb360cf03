# Working calendars of Kazakhstan, by name. No act states working hours or counting rules, so assumptions are marked as such.
# Raise `revision` whenever the counting changes: every deadline explanation names the calendar version that it used.
# An operator's own calendar file overrides this one.
kz-2015:
  revision: 1
  working_time:
    assumed: true
    week: [mon, tue, wed, thu, fri]
    hours: ["09:00", "18:30"]      # the start is included, the end is not
    break: ["13:00", "14:30"]      # working time stops at the first instant and resumes at the second
  rules:
    outside-working-time: {assumed: true, says: a moment outside working time counts as the next instant of working time}
    minutes-and-hours: {assumed: true, says: run in working time only; ending with an interval of it is due at that instant}
    working-days: {assumed: true, says: the day of the moment is not counted; due when the last working day closes}
    days: {assumed: true, says: "the day of the moment is not counted, days off are; moved to a working day; due when it closes"}
    months: {assumed: true, says: "the same day of a later month, or its last day, moved to a working day; due when it closes"}
    pause-in-minutes-and-hours: {assumed: true, says: working time within a pause is not counted}
    pause-in-working-days: {assumed: true, says: a working day is not counted if any of its working time is within a pause}
    pause-in-days: {assumed: true, says: the last day moves on by each calendar day that a pause touches}
    pause-in-months: {assumed: true, says: the last day moves on by each calendar day that a pause touches}
  # For each year, the last day that was verified and the source. Later deadlines are provisional. A year that is confirmed
  # later states its `revision`, which is then named in the explanation of every deadline that it changes.
  confirmed:
    2015: {until: 2015-12-31, source: the official calendar of 2015}
    2016: {until: 2016-12-31, source: the official calendar of 2016}
    2017: {until: 2017-12-31, source: the official calendar of 2017}
    2018: {until: 2018-12-31, source: the official calendar of 2018}
    2019: {until: 2019-12-31, source: the official calendar of 2019}
    2020: {until: 2020-12-31, source: the official calendar of 2020}
    2021: {until: 2021-12-31, source: the official calendar of 2021}
    2022: {until: 2022-12-31, source: the official calendar of 2022}
    2023: {until: 2023-12-31, source: the official calendar of 2023}
    2024: {until: 2024-12-31, source: the official calendar of 2024}
    2025: {until: 2025-12-31, source: the official calendar of 2025}
    # The Constitution of 2026 moved Constitution Day from 30 August to 15 March. It is observed on that day from 2027.
    2026: {until: 2026-12-31, source: the official calendar of 2026 and the Constitution of that year}
  # Corrections to the `holidays` library: {day: 2019-01-01, working: true, source: number and date of the act}
  corrections: []
  # Maps the library's Kazakh holiday names to our codes. The display names are in reasons.yaml.
  holidays:
    Жаңа жыл: new-year
    Православиелік Рождество: christmas
    Халықаралық әйелдер күні: womens-day
    Наурыз мейрамы: nauryz
    Қазақстан халқының бірлігі мерекесі: unity-day
    Отан Қорғаушы күні: defenders-day
    Жеңіс күні: victory-day
    Астана күні: capital-day
    Қазақстан Республикасының Конституциясы күні: constitution-day
    Республика күні: republic-day
    Қазақстан Республикасы күні: kazakhstan-day
    Қазақстан Республикасының Тұңғыш Президенті күні: first-president-day
    Тәуелсіздік күні: independence-day
    Құрбан айт: kurban-ait
