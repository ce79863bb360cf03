# The title and column headings of the pay list.
title: {kk: Төлем тізімі, ru: Платёжный список, en: Pay list}
position: {kk: "№", ru: "№", en: No.}
number: {kk: ЖСН, ru: ИИН, en: IIN}
name: {kk: Аты-жөні, ru: ФИО, en: Name}
bank-account: {kk: Банк шоты, ru: Банковский счёт, en: Bank account}
sum: {kk: "Сомасы, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
address: {kk: Мекенжайы, ru: Адрес, en: Address}
cash: {kk: Қолма-қол ақшамен, ru: Наличными, en: In cash}
