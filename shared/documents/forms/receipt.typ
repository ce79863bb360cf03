// assumed: the texts ask for a receipt and say what it names; no act prints its form.
#import "house.typ": *
#show: paper.with("Қолхат · Расписка № " + said.number, size: 9.5pt)
#set table(inset: (x: 5pt, y: 3pt))
#set par(leading: 0.45em)

#letterhead()
#let old = said.at("takeover", default: none)
#let anew = said.at("anew", default: none)
#if anew != none { titled([Өтініштің қайта тіркелгені туралы қолхат № #said.number], [Расписка о повторной регистрации заявления]) } else if old == none { titled([Құжаттардың қабылданғаны туралы қолхат № #said.number], [Расписка о приёме документов]) } else {
  titled([Істің көшірілгені туралы қолхат № #said.number], [Расписка о переносе дела])
}
#values(width: 46mm,
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name, #said.applicant.number.kk]),
  ..if "requested" in said { ((both([Сұралатын сома], [Запрашиваемая сумма]), pair(said.requested)),) },
  ..if anew != none {(
    (both([Өтініш берілді], [Заявление подано]), pair(anew.applied)),
    (both([Бұрынғы іс], [Прежнее дело]), [№ #anew.earlier]),
    (both([Қайта тіркелді], [Зарегистрировано заново]), pair(said.registered)),
  )} else if old == none {(
    (both([Құжаттар қабылданды], [Документы приняты]), pair(said.received)),
    (both([Тіркелді], [Зарегистрировано]), pair(said.registered)),
  )} else {(
    (both([Іс көшірілді], [Дело перенесено]), pair(old.at)),
    (both([Файл], [Файл]), old.file),
    (both([Бұрынғы нөмірі], [Прежний номер]), old.number),
  )},
)

#if anew != none { part([Бұрынғы істегі құжаттар], [Документы из прежнего дела]) } else if old == none { part([Қабылданған құжаттар], [Принятые документы]) }
#if old == none { table(columns: (8mm, 1fr, 42mm), align: (center, left, left),
  columns-of(([№], []), ([Құжат], [Документ]), ([Түрі], [Вид])),
  ..numbered(said.documents.map(d => (pair(d.title),
    if d.sheets == none { both("электрондық көшірме" + files-of(d).kk, "электронная копия" + files-of(d).ru) } else { both([#d.sheets парақ], [#d.sheets л.]) })))) }

#if anew == none and said.documents.len() > 0 and said.documents.all(d => d.compared) {
  both([Әр құжат түпнұсқасымен салыстырылды, түпнұсқалар қайтарылды.], [Каждый документ сверен с оригиналом, оригиналы возвращены.])
}

#if "typed" in said {
  part([Өтініштегі мәліметтер], [Сведения из заявления])
  typed-answers(said.typed)
}

#if said.terms.len() > 0 {
  part([Мерзімдер], [Сроки])
  table(columns: (1fr, 64mm, if said.terms.any(t => "\n" in t.paragraph) { 38mm } else { 24mm }), align: left,
    columns-of(([Не істеледі], [Что делается]), ([Мерзімі], [Срок]), ([Тармақ], [Пункт])),
    ..said.terms.map(t => (if t.what == none { both([Мемлекеттік қызметті көрсету], [Оказание государственной услуги]) } else { pair(t.what) },
      strong(pair(t.due)), t.paragraph)).flatten())
}

#if said.cabinet != none {
  block(breakable: false, stroke: 0.8pt, inset: 4mm, width: 100%, above: 1.4em)[
    #strong(both([#capital(claim.of-kk) барысын жеке кабинеттен көріңіз.], [Следите за #claim.with-ru в личном кабинете.]))
    #if said.cabinet_for != none [#linebreak() #strong(said.cabinet_for)]
    #v(2mm)
    #grid(columns: (1fr, auto), column-gutter: 6mm, align: horizon + left,
      both([Бір реттік код. Оны ешкімге айтпаңыз.], [Одноразовый код. Никому его не сообщайте.]), text(size: 14pt, strong(said.cabinet)))
    #both([Порталдағы «Кіру» бетінде «Кабинетті ашу» сілтемесін басып, ЖСН, осы қолхаттың нөмірін және кодты енгізіңіз.],
      [На странице «Войти» нажмите «Открыть кабинет» и введите ИИН, номер этой расписки и код.])
    #if said.address != none [#v(2mm) #strong[#said.address/cabinet]]
  ]
}

#if anew != none {
  both([Құжаттарды қайта тапсырудың қажеті жоқ.], [Подавать документы заново не нужно.])
} else if said.clerk != none { signers((said.clerk,)) } else if old == none {
  both([Құжаттар портал арқылы берілді, оларды жүйе тіркеді.], [Документы поданы через портал и зарегистрированы системой.])
}
