# Names for the access log: which personal data an official opened, by the last segment of the URL that is listed here.
accounts: {kk: есептік жазба, ru: учётная запись, en: the account}
searches: {kk: іздеу нәтижесіндегі аты-жөні, ru: имя в результатах поиска, en: the name in search results}
work: {kk: тапсырмалар тізіміндегі аты-жөні, ru: имя в списке задач, en: the name in a list of tasks}
register: {kk: өтініштер журналындағы жол, ru: строка в журнале заявлений, en: the line in the register}
export: {kk: файлға шығарылған журналдағы жол, ru: "строка в журнале, выгруженном в файл", en: the line in an exported register}
applications: {kk: өтініш, ru: заявление, en: the application}
incomplete-packages: {kk: қабылданбаған құжаттар туралы жазба, ru: запись о непринятых документах, en: the record of an incomplete package}
documents: {kk: құжаттың сканы, ru: скан документа, en: a scan}
agencies/people: {kk: аты-жөні мен ЖСН (БСН), ru: имя и ИИН (БИН), en: the name and the IIN (BIN)}
agencies/lookups: {kk: көмек алатыны туралы мәлімет, ru: "сведения о том, назначена ли помощь", en: whether any help was granted}
agencies/application: {kk: берілген өтініш, ru: поданное заявление, en: the filed application}
agencies/benefits: {kk: аты-жөні және тағайындалған көмек, ru: имя и назначенная помощь, en: the name and what was granted}
merits: {kk: "сараптама тұжырымы, бас тарту негіздері және сома", ru: "вывод экспертизы, основания для отказа и сумма", en: "the experts' verdict, the grounds of refusal and the sum"}
messages: {kk: хат алмасу, ru: переписка, en: the messages}
notes: {kk: қызметтік жазбалар, ru: служебные заметки, en: the officials' notes}
complaints: {kk: шағымдар, ru: жалобы, en: the complaints}
history: {kk: бұрынғы өтініштер мен көмек, ru: прежние обращения и помощь, en: earlier applications and help}
receipt: {kk: қолхат, ru: расписка, en: the receipt}
facts: {kk: істің барлық оқиғасы, ru: все события дела, en: all events of the case}
expertises: {kk: сарапшылардың пікірлері, ru: заключения экспертов, en: the experts' opinions}
conclusions: {kk: сараптама қорытындысы, ru: заключение экспертизы, en: the experts' conclusion}
sittings: {kk: комиссия отырысы, ru: заседание комиссии, en: the sitting}
protocol: {kk: хаттама, ru: протокол, en: the protocol}
contracts: {kk: шарт, ru: договор, en: the contract}
results: {kk: нәтиже құжаттары, ru: документы о решении, en: the decision documents}
entitlements: {kk: тағайындалған көмек, ru: назначенная помощь, en: what was granted}
pay-lists: &pay-list {kk: төлем тізімі, ru: платёжный список, en: a pay list}
pay-list.xlsx: *pay-list
orders-to-pay: *pay-list
calls: {kk: конкурс өтініштерінің кестесі, ru: таблица заявлений конкурса, en: the table of a call's applications}
lists: *pay-list
outcomes: {kk: төлемнің жағдайы, ru: состояние выплаты, en: the state of a payment}
people: &people {kk: адамдар тізімі, ru: список людей, en: the list of people}
struck: *people
unbanked: *people
confirmations: {kk: растауды күтіп тұрған төлем әрекеті, ru: действие с выплатой на подтверждении, en: a payment command that needs confirmation}
review: {kk: төлемдерді бақылау, ru: контроль выплат, en: the review of payments}
letters: {kk: тізімдегі адамдарға хаттар, ru: письма людям из списка, en: letters to the people on the list}
papers: &paper {kk: басып шығарылатын құжат, ru: документ для печати, en: a printable document}
paper: *paper
codes: {kk: коды бойынша ашылған құжат, ru: "документ, открытый по его коду", en: a document opened by its code}
live: {kk: ашық беттегі өзгерістер, ru: изменения на открытой странице, en: live updates on an open page}
token:
  kk: кабинеттегі деректер, өзіңіз немесе өкіліңіз осы портал арқылы кірген кезде
  ru: данные в кабинете, при входе через этот портал вами или вашим представителем
  en: data in the cabinet, when you or your representative logged in through this portal
other: {kk: басқа деректер, ru: другие данные, en: other data}
