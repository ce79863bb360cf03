# The extra columns of a registry's table. Of the columns of all tables of people, the IIN and the name are read. All assumed.

day: {code: since, reads: day, required: true,
   heading: {kk: Күні, ru: Дата, en: Date},
   also: [Есептен шыққан күні, Дата выбытия, Дата снятия с учёта, Дата события],
   hint: {kk: "Қай күні болды: 17.04.2016", ru: "Когда это произошло: 17.04.2016", en: "When it happened: 17.04.2016"}}

# Other headings of this column, which reveal the table's subject: a permanent ground (such as death) or a temporary one.
for_good: [Қайтыс болған күні, Дата смерти, Date of death]
passing: [Кеткен күні, Дата выезда, Date of leaving]

# Further headings of the shared columns, by code.
also:
  iin: [ИИН умершего, ИИН умершего (ей), ИИН выбывшего, Қайтыс болған адамның ЖСН-і, Қайтыс болғанның ЖСН-і]
  name: [ФИО умершего, Ф.И.О. умершего, ФИО умершего (ей), Умерший, ФИО выбывшего, Ф.И.О. выбывшего,
         Қайтыс болған адамның аты-жөні, Қайтыс болғанның аты-жөні]
