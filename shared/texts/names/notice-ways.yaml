# How a notice reached the applicant, or why it did not.
cabinet: {kk: Жеке кабинетте, ru: В личном кабинете, en: In the cabinet}
email: {kk: Электрондық поштамен, ru: По электронной почте, en: By e-mail}
sms: {kk: SMS арқылы, ru: По SMS, en: By SMS}
paper: {kk: Қағазда, ru: На бумаге, en: On paper}
reply: {kk: Өтініш беруші жауап берді, ru: Заявитель ответил, en: The applicant replied}
in-person: {kk: Қолына берілді, ru: Вручено лично, en: Handed over in person}
post: {kk: Поштамен алды, ru: Получено по почте, en: Received by post}
telephone: {kk: Телефонмен оқылды, ru: Зачитано по телефону, en: Read out by telephone}
refused: {kk: Алудан бас тартты, ru: Отказ от получения, en: Refused to take it}
not-found: {kk: Адам табылмады, ru: Адресат не найден, en: Person not found}
retracted: {kk: "Тапсырылмаған, жазба қате", ru: "Не вручено, запись ошибочна", en: Not delivered; the record was wrong}
