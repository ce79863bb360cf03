# Phrases for an organisation's history and reported facts in an evaluation.
organisation.enrolled: {kk: Ұйым енгізілді, ru: Организация внесена, en: The organisation was entered}
organisation.described: {kk: Атауы не өңірі өзгерді, ru: Изменены название или регион, en: Its name or region was changed}
organisation.facts-reported: {kk: Мәлімет берілді, ru: Представлены сведения, en: Facts were reported}
organisation.fact-settled: {kk: Уәкілетті орган шешті, ru: Решил уполномоченный орган, en: The authority chose the correct fact}
organisation.left-out: {kk: Есептен шығарылды, ru: Исключена из подсчёта, en: Excluded from the count}
organisation.counted-again: {kk: Есепке қайта алынды, ru: Снова учитывается, en: Included again}
known: {kk: "Қазір: {said}", ru: "Сейчас: {said}", en: "Now: {said}"}
assumed: {kk: "болжам: {reason}", ru: "допущение: {reason}", en: "assumed: {reason}"}
"yes": {kk: иә, ru: да, en: "yes"}
"no": {kk: жоқ, ru: нет, en: "no"}
payment: {kk: "{on}: {amount}", ru: "{on}: {amount}", en: "{on}: {amount}"}
audit: {kk: "{on}, бұзушылық: {violations}", ru: "{on}, нарушений: {violations}", en: "{on}, violations: {violations}"}
given: {kk: "мерзімі {due_by}, берілді {given_on}", ru: "срок {due_by}, представлен {given_on}", en: "due by {due_by}, given on {given_on}"}
not-given: {kk: "мерзімі {due_by}, берілмеді", ru: "срок {due_by}, не представлен", en: "due by {due_by}, not given"}
more: {kk: "{name}: жоспар {planned}, нақты {reached} (көбі жақсы)", ru: "{name}: план {planned}, факт {reached} (больше лучше)", en: "{name}: planned {planned}, reached {reached} (more is better)"}
less: {kk: "{name}: жоспар {planned}, нақты {reached} (азы жақсы)", ru: "{name}: план {planned}, факт {reached} (меньше лучше)", en: "{name}: planned {planned}, reached {reached} (less is better)"}
no-amount: {kk: ұйым ол жылы болмаған, ru: организации в том году не было, en: the organisation didn't exist in that year}
no-payments: {kk: төлем болмаған, ru: платежей не было, en: nothing was paid}
no-audits: {kk: тексеру болмаған, ru: проверок не было, en: there were no audits}
no-submissions: {kk: беруге тиіс болмаған, ru: представлять не требовалось, en: none was due}
no-indicators: {kk: көрсеткіш белгіленбеген, ru: показателей в плане нет, en: the plan sets none}
