# What a payment in tenge needs besides the account. An operator adds to this, or overrides it, in a file of the same format
# named by REGLAMENT_BANKS.

# The beneficiary's code (КБе) of a private person: 1 for a resident, 9 for the sector of households. Reglament does not know
# who is a resident; a non-resident has 29.
kbe: {code: "19", assumed: true}
# The code of the payment's purpose (КНП): "other gratuitous transfers". No bundled act names one.
knp: {code: "119", assumed: true}

# The banks by their code, which is the fifth to seventh character of an IBAN. Source: the National Bank's directory of BICs
# (nationalbank.kz/ru/page/spravochnik-bik-rk-ps), from a published copy of October 2026. Exchanges, depositories and foreign
# banks are left out, and so are banks that have closed or merged.
banks:
  "009": {bic: GCVPKZ2A, name: Правительство для граждан}
  "070": {bic: KKMFKZ2A, name: Комитет государственного казначейства}
  "125": {bic: NBRKKZKX, name: Национальный Банк}
  "246": {bic: HLALKZKZ, name: Исламский Банк ADCB}
  "432": {bic: VTBAKZKZ, name: Банк ВТБ (Казахстан)}
  "435": {bic: SHBKKZKA, name: Шинхан Банк Казахстан}
  "551": {bic: KSNVKZKA, name: Фридом Банк Казахстан}
  "563": {bic: KPSTKZKA, name: Казпочта}
  "601": {bic: HSBKKZKX, name: Народный Банк Казахстана}
  "719": {bic: KMFBKZKK, name: KMF Банк}
  "722": {bic: CASPKZKA, name: Kaspi Bank}
  "724": {bic: MOKFKZKA, name: Коммерческий Банк БиЭнКей}
  "821": {bic: KINCKZKA, name: Bank RBK}
  "832": {bic: CITIKZKA, name: Ситибанк Казахстан}
  "849": {bic: NURSKZKX, name: Нурбанк}
  "856": {bic: KCJBKZKX, name: Банк ЦентрКредит}
  "885": {bic: KZIBKZKA, name: Казахстан-Зираат Интернешнл Банк}
  "886": {bic: INLMKZKA, name: Home Credit Bank}
  "896": {bic: ZAJSKZ22, name: Заман-Банк}
  "907": {bic: DVKAKZKA, name: Банк Развития Казахстана}
  "913": {bic: BKCHKZKA, name: Банк Китая в Казахстане}
  "914": {bic: BRKEKZKA, name: Bereke Bank}
  "930": {bic: ICBKKZKX, name: Торгово-промышленный Банк Китая в г. Алматы}
  "948": {bic: EURIKZKA, name: Евразийский Банк}
  "949": {bic: ATYNKZKA, name: Altyn Bank}
  "965": {bic: IRTYKZKA, name: ForteBank}
  "972": {bic: HCSKKZKA, name: Отбасы банк}
  "998": {bic: TSESKZKA, name: Alatau City Bank}
