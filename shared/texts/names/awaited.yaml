# What an evaluation is waiting for, in the order of its stages.
facts: {kk: "Мәлімет жоқ", ru: "Сведений нет", en: "Nothing reported"}
missing-facts: {kk: "Мәлімет толық емес", ru: "Не хватает сведений", en: "Facts are missing"}
closing: {kk: "Мәлімет толық", ru: "Сведения полные", en: "Facts are complete"}
computation: {kk: "Есептеу керек", ru: "Нужно рассчитать", en: "To be computed"}
sending: {kk: "Органға жіберу керек", ru: "Нужно направить органу", en: "To be sent"}
delivery: {kk: "Тапсырылмаған", ru: "Не вручён", en: "Not delivered"}
body: {kk: "Орган қарап жатыр", ru: "Лист у органа", en: "With the body"}
answer: {kk: "Қарсылық жауап күтуде", ru: "Возражение ждёт ответа", en: "An objection to answer"}
correction: {kk: "Мәліметті түзету керек", ru: "Нужно исправить сведения", en: "Facts to correct"}
approval: {kk: "Бекітуге болады", ru: "Можно утвердить", en: "To be approved"}
nothing: {kk: "Бекітілді", ru: "Утверждено", en: "Approved"}
