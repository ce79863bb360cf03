# A member's letters about sittings.
sitting-letters: {kk: "Отырыстар туралы хаттар", ru: "Письма о заседаниях", en: "Letters about sittings"}
sitting-letters-none: {kk: "Әзірге хат жоқ.", ru: "Писем пока нет.", en: "There are no letters yet."}
sitting-letters-open: {kk: "Отырыс бетін ашу", ru: "Открыть страницу заседания", en: "Open the sitting's page"}
