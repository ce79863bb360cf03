# Order 47 defines no procedure for objections: no act states who may object, on which grounds or for how long.
# The working days count from the day on which the body got its sheet.
assumed: true
working_days: 10
grounds:
  fact-wrong:
    kk: Мәлімет дұрыс көрсетілмеген
    ru: Сведения отражены неверно
    en: A fact is wrong
  fact-left-out:
    kk: Мәлімет ескерілмеген
    ru: Сведения не учтены
    en: A fact was left out
  not-managed:
    kk: Ұйымды бұл орган басқармайды
    ru: Организация не управляется этим органом
    en: The body doesn't manage this organisation
  criterion-misapplied:
    kk: Өлшемшарт дұрыс қолданылмаған
    ru: Критерий применён неверно
    en: A criterion was misapplied
