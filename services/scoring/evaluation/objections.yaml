# Order 47 defines no procedure for objections: no act states who may object, on which grounds or for how long.
# The working days count from the day on which the body got its sheet.
assumed: true
working_days: 10
grounds:
  fact-wrong:
    kk: Факт дұрыс көрсетілмеген
    ru: Факт отражён неверно
    en: A fact is wrong
  fact-left-out:
    kk: Факт ескерілмеген
    ru: Факт не учтён
    en: A fact was left out
  not-managed:
    kk: Ұйымды бұл орган басқармайды
    ru: Организация не управляется этим органом
    en: The body doesn't manage this organisation
  criterion-misapplied:
    kk: Өлшемшарт дұрыс қолданылмаған
    ru: Критерий применён неверно
    en: A criterion was misapplied
