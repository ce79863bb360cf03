# The names of the policies in the security log's entries of release 1.3 and earlier.
four-eyes: {kk: Ақшаны екінші қызметкер растайды, ru: Деньги подтверждает второй сотрудник, en: A second official confirms payments}
separate-duties: {kk: Міндеттер бөлінген, ru: Обязанности разделены, en: Duties are separated}
strong-login: {kk: Күшейтілген кіру, ru: Усиленный вход, en: Strong login}
complete-contracts: {kk: Шарт деректемелері толық, ru: Договоры с полными реквизитами, en: Contracts have all requisites}
hearing: {kk: Бас тарту алдында тыңдау, ru: Заслушивание перед отказом, en: A hearing before a refusal}
delivery: {kk: Мерзім тапсырылған күннен басталады, ru: Срок идёт со дня вручения, en: Time limits run from delivery}
budget-by-payment-year: {kk: Әр төлем өз жылының бюджетінен, ru: Каждая выплата из бюджета своего года, en: Each payment is charged to its own year}
