# What a refused applicant is told. Time limits and sources come from regulations/general.yaml and from the act.
basis:
  kk: "Шешім мына акт бойынша қабылданды: {title} ({adopted} № {number}), {paragraph}."
  ru: "Решение принято по акту: {title} (от {adopted} № {number}), {paragraph}."
  en: "The decision was taken under this act: {title} (no. {number} of {adopted}), {paragraph}."
basis-without-paragraph:
  kk: "Шешім мына акт бойынша қабылданды: {title} ({adopted} № {number})."
  ru: "Решение принято по акту: {title} (от {adopted} № {number})."
  en: "The decision was taken under this act: {title} (no. {number} of {adopted})."
preliminary-basis:
  kk: "Құқықтық негізі: {title} ({adopted} № {number}), {paragraph}."
  ru: "Правовое основание: {title} (от {adopted} № {number}), {paragraph}."
  en: "Legal basis: {title} (no. {number} of {adopted}), {paragraph}."
preliminary-basis-without-paragraph:
  kk: "Құқықтық негізі: {title} ({adopted} № {number})."
  ru: "Правовое основание: {title} (от {adopted} № {number})."
  en: "Legal basis: {title} (no. {number} of {adopted})."
basis-in-general-law:
  kk: "Бұл негіз заңда белгіленген: {source}."
  ru: "Это основание установлено законом: {source}."
  en: "This ground is set by law: {source}."
# A notice that nobody signed is rendered on each download. Do not reword `complaint`, `term` or `again`, which issued notices have.
complaint:
  kk: >-
    Шешіммен келіспесеңіз, шағым бере аласыз. Шағымды шешім қабылдаған мекемеге тапсырыңыз. Ол шағымды {pass_on} ішінде
    қанағаттандыруға немесе іспен бірге жоғары тұрған органға жіберуге міндетті (Әкімшілік рәсімдік-процестік кодекстің 91 және
    92-баптары).
  ru: >-
    Если вы не согласны с решением, подайте жалобу в учреждение, которое его приняло. У него будет {pass_on}, чтобы удовлетворить
    жалобу или передать её вместе с делом в вышестоящий орган (статьи 91 и 92 Административного процедурно-процессуального
    кодекса).
  en: >-
    If you disagree, hand in a complaint at the office that took the decision. It has {pass_on} to satisfy the complaint or to
    pass it to the higher body with your file (articles 91 and 92 of the Administrative Procedural and Process-Related Code).
complaint-under-unknown-law:
  kk: Шешіммен келіспесеңіз, оған заңнамада белгіленген тәртіппен шағым бере аласыз. Қайда және қашанға дейін беру керегін шешім қабылдаған мекемеден сұраңыз.
  ru: Если вы не согласны с решением, его можно обжаловать в порядке, установленном законодательством. Куда и в какой срок подать жалобу, спросите в учреждении, которое приняло решение.
  en: If you disagree, you may appeal as the law provides. Ask the office that took the decision where and by when to complain.
term:
  kk: Шағым беру мерзімі – шешім туралы білген күннен бастап {within}. Мерзімі өтіп кеткен шағым да қабылданады.
  ru: Срок для жалобы – {within} со дня, когда вы узнали о решении. Жалобу примут и после этого срока.
  en: You have {within} to complain, from the day on which you learned of the decision. A late complaint is still accepted.
how:
  kk: Шағымды мекеме кеңсесіне әкелуге немесе жеке кабинеттегі іс бетінен жіберуге болады. Немен келіспейтініңізді өз сөзіңізбен жазыңыз.
  ru: Жалобу можно принести в канцелярию или отправить со страницы дела в личном кабинете. Напишите своими словами, с чем вы не согласны.
  en: You can bring the complaint to the office's counter, or send it from your case's page. Say in your own words what you disagree with.
higher-body:
  kk: "Шағымды қарайтын жоғары тұрған орган: {name}."
  ru: "Вышестоящий орган, который рассматривает жалобы: {name}."
  en: "The higher body that hears complaints: {name}."
higher-body-address:
  kk: "Жоғары тұрған органның мекенжайы: {address}."
  ru: "Адрес вышестоящего органа: {address}."
  en: "The higher body's address: {address}."
last-day:
  kk: "Шешім туралы {day} күні білсеңіз, шағым берудің соңғы күні – {last_day}. Кейінірек білсеңіз, мерзім де кейін бітеді."
  ru: "Если вы узнали о решении {day}, последний день для жалобы – {last_day}. Если позже, то и срок закончится позже."
  en: "If you learned of the decision on {day}, the last day to complain is {last_day}. If you learned of it later, so is that day."
again:
  kk: Бас тарту қайта жүгінуге кедергі емес. Бас тарту себебі жойылса немесе жағдайыңыз өзгерсе, құжаттарды қайта тапсырыңыз.
  ru: Отказ не мешает обратиться снова. Подайте документы заново, если причина отказа устранена или ваши обстоятельства изменились.
  en: A refusal does not stop you from applying again. Do so if its reason no longer holds or your circumstances have changed.
again-next-year:
  kk: Бір негіз бойынша көмек жылына бір рет көрсетіледі. Осы негіз бойынша {year} жылы, ал басқа негіз бойынша қазір де жүгіне аласыз.
  ru: По одному основанию помощь оказывают раз в год. По этому основанию обратитесь в {year} году, а по другому можно и сейчас.
  en: Help is given once a year on each ground. Apply on this ground in {year}, or on another one now.
