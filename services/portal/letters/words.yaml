# A member's letters about sittings.
sitting-letters: {kk: "Отырыстар туралы хаттар", ru: "Письма о заседаниях", en: "Letters about sittings"}
sitting-letters-none: {kk: "Әзірге хат жоқ.", ru: "Писем пока нет.", en: "There are no letters yet."}
sitting-letters-open: {kk: "Отырыс бетін ашу", ru: "Открыть страницу заседания", en: "Open the sitting's page"}
sitting-letters-about: {kk: "Әр хатта жіберілген кездегі күн тәртібі көрсетілген. Қазіргі күн тәртібі отырыс бетінде.", ru: "В каждом письме повестка на момент отправки. Действующая повестка – на странице заседания.", en: "Each letter has the agenda as it was then. The current agenda is on the sitting's page."}
