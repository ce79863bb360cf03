# What a registry's table has beside the columns of all tables of people, of which the IIN alone is read. All of it is assumed.

day: {code: since, reads: day, required: true,
   heading: {kk: Күні, ru: Дата, en: Date},
   also: [Есептен шыққан күні, Дата выбытия, Дата снятия с учёта, Дата события],
   hint: {kk: "Қай күні болды: 17.04.2016", ru: "Когда это произошло: 17.04.2016", en: "When it happened: 17.04.2016"}}

# Further wordings of its heading, which say what the table is of: a ground that is for good, or one that is not.
for_good: [Қайтыс болған күні, Дата смерти, Date of death]
passing: [Кеткен күні, Дата выезда, Date of leaving]
