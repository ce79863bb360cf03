# Why a formula has no result.
division-by-zero: {kk: нөлге бөлу, ru: деление на ноль, en: division by zero}
negative-amount: {kk: сома нөлден аз, ru: сумма меньше нуля, en: the amount is negative}
no-rows: {kk: бірде-бір жол жоқ, ru: нет ни одной строки, en: there are no rows}
no-such-date: {kk: "мұндай күн жоқ немесе ол 1900–2199 жылдардан тыс", ru: "такой даты нет или она вне 1900–2199 годов", en: "the date does not exist, or is outside the years 1900 to 2199"}
not-whole: {kk: "жыл, ай және күн бүтін сан болуы керек", ru: "год, месяц и день должны быть целыми числами", en: "years, months and days must be whole numbers"}
too-many-digits: {kk: санның цифрлары тым көп, ru: в числе слишком много цифр, en: a number has too many digits}
too-many-operations: {kk: миллионнан астам амал қажет, ru: нужно больше миллиона действий, en: it needs more than a million operations}
too-many-payments: {kk: төлем саны 300-ден асады, ru: выплат больше 300, en: there are more than 300 payments}
