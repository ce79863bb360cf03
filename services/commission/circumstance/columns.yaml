# What a registry's table has beside the columns of all tables of people, of which the IIN alone is read. All of it is assumed.

- {code: since, reads: day, required: true,
   heading: {kk: Күні, ru: Дата, en: Date},
   also: [Қайтыс болған күні, Кеткен күні, Есептен шыққан күні, Дата смерти, Дата выезда, Дата выбытия, Дата снятия с учёта,
          Дата события, Date of death, Date of leaving],
   hint: {kk: "Қай күні болды: 17.04.2016", ru: "Когда это произошло: 17.04.2016", en: "When it happened: 17.04.2016"}}
