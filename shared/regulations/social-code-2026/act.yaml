# Articles 120 to 130 of the Social Code, as a template for a district. README.md says what was read and what is assumed.
code: social-code-2026
template: true
title:
  kk: Қазақстан Республикасының Әлеуметтік кодексі
  ru: Социальный кодекс Республики Казахстан
  en: Social Code of the Republic of Kazakhstan
caveat:
  kk: "Қағидалар Әлеуметтік кодекстің 2026 жылғы ақпандағы редакциясы бойынша жазылған, оларды заңгер тексермеген. Қадамдар мен мерзімдер болжам бойынша алынған. Бұл қызмет ешбір мемлекеттік ақпараттық жүйені алмастырмайды."
  ru: "Правила записаны по редакции Социального кодекса на февраль 2026 года, и юрист их не проверял. Шаги и сроки приняты как допущение. Эта услуга не заменяет ни одну государственную информационную систему."
  en: "The rules follow the Social Code as it was worded in February 2026, and no lawyer has checked them. The steps and time limits are assumed. This service does not replace any national information system."
number: "224-VII"
adopted: 2023-04-20
# The Code is older. The wording that was read includes an amendment that took effect on this day.
in_force: {since: 2026-01-01, assumed: true}
zone: Asia/Almaty
calendar: kz-2015
offices:
  akim: {per_unit: true, paragraph: "article §123.6", title: {kk: "Кент, ауыл, ауылдық округ әкімі", ru: "Аким посёлка, села, сельского округа", en: "Akim of the settlement"}}
  site-commission: {per_unit: true, paragraph: "article §124.1", title: {kk: "Учаскелік комиссия", ru: "Участковая комиссия", en: "Site commission"}}
units:
  sample-district-village: {kk: "Үлгі ауыл", ru: "село-образец", en: "Sample village"}
paragraphs: {article: 130}
