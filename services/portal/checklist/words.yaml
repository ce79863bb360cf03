# The answers to the checklist of the document check.
checklist-heading: {kk: "Тексеру нәтижесі", ru: "Что показала проверка", en: "What the check found"}
checklist-yes: {kk: "Иә", ru: "Да", en: "Yes"}
checklist-no: {kk: "Жоқ", ru: "Нет", en: "No"}
checklist-open: {kk: "Жауап жоқ", ru: "Нет ответа", en: "Not answered"}
