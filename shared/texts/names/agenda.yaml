# The agenda in a letter to a member.
heading: {kk: "Күн тәртібі:", ru: "Повестка дня:", en: "Agenda:"}
empty: {kk: "Қазір күн тәртібінде мәселе жоқ.", ru: "Сейчас в повестке дня нет вопросов.", en: "The agenda has no items at present."}
