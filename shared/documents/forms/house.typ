// Before you change how a built-in template looks, read "Template versions" in docs/regulations/documents.md.
// The built-in layout functions that every document uses. A region overrides a document's text, not this file.
#let said = json(bytes(sys.inputs.said))
#let faint = luma(85)
#let ru(body) = text(lang: "ru", body)
#let small(body) = text(size: 7.5pt, fill: faint, body)

// Text in both languages: Kazakh, with Russian of the same size and colour below it.
#let both(kk, russian) = [#kk #linebreak() #ru(russian)]
#let pair(value) = both(value.kk, value.ru)
#let caption(kk, russian) = block(sticky: true, above: 0.9em, strong[#kk · #ru(russian)])

#let capital(words) = upper(words.clusters().first()) + words.clusters().slice(1).join()

// The word for an application, in the forms that documents need.
#let claim = (
  kk: "өтініш", your-kk: "өтінішіңіз", of-kk: "өтініштің", object-kk: "өтінішті", with-kk: "өтінішпен",
  ru: "заявление", your-ru: "Ваше заявление", on-your-ru: "По вашему заявлению", of-ru: "заявления", with-ru: "заявлением",
  considered-ru: "рассмотрено",
)
#let claim-label = both(capital(claim.kk), capital(claim.ru))
#let subject-label = both([#capital(claim.kk) мәні], [Предмет #claim.of-ru])

// The post that stands beside a signature, for a role as the act names it.
#let post(role) = said.posts.at(role.ru, default: (kk: capital(role.kk), ru: capital(role.ru)))

// The number of a document's files, if there are several.
#let files-of(d) = if d.at("files", default: 1) > 1 { (kk: ", " + str(d.files) + " файл", ru: ", файлов: " + str(d.files)) } else { (kk: "", ru: "") }

// A name in quotation marks. Quotation marks inside the name are replaced.
#let named(name) = [«#name.replace("«", "„").replace("»", "“")»]

// Text that an official typed is printed once, untranslated.
#let quoted(words) = block(inset: (left: 4mm, y: 1pt), stroke: (left: 1.5pt + luma(170)), above: 0.6em, below: 0.9em, par(justify: false, words))

// Seats in a body.
#let seats = (
  chair: (kk: "төраға", ru: "председатель"),
  deputy: (kk: "төрағаның орынбасары", ru: "заместитель председателя"),
  member: if said.by_council { (kk: "кеңес мүшесі", ru: "член совета") } else { (kk: "комиссия мүшесі", ru: "член комиссии") },
  secretary: (kk: "хатшы", ru: "секретарь"),
)

// The signatures made in the system: who, when and how. This block ends every signed document.
#let ways = (
  account: (kk: "жүйеде, өз есептік жазбасымен, ЭЦҚ-сыз", ru: "в системе, под своей учётной записью, без ЭЦП"),
  eds: (kk: "ЭЦҚ-мен", ru: "ЭЦП"),
  eds-dissent: (kk: "ЭЦҚ-мен; ерекше пікірімен", ru: "ЭЦП; с особым мнением"),
  dissent: (kk: "жүйеде, ЭЦҚ-сыз; ерекше пікірімен", ru: "в системе, без ЭЦП; с особым мнением"),
  scan: (kk: "қағазда; сканы жүйеде сақталған", ru: "на бумаге; скан хранится в системе"),
  refused: (kk: "қол қоймады; себебі тіркелген", ru: "не подписал(а); причина записана"),
)
#let signatures() = {
  set par(justify: false)
  set text(size: 9pt)
  heading(level: 2)[Қолтаңбалар · #ru[Подписи]]
  table(columns: (1fr, 52mm, 66mm), align: left,
    table.header(..(([Кім], [Кто]), ([Қашан], [Когда]), ([Қалай], [Как])).map(c => strong(both(..c)))),
    ..said.signed.map(s => {
      let role = post(if type(s.role) == str { seats.at(s.role) } else { s.role })
      let proof = s.at("proof", default: none)
      let how = [#pair(ways.at(s.way))
        #if "entered_by" in s [#linebreak() Енгізген · #ru[Внёс(ла)]: #s.entered_by]
        #if proof != none { text(size: 7pt, fill: faint)[#linebreak() #proof.holder #linebreak()
          #if proof.at("organisation", default: "") != "" [#proof.organisation #linebreak()] № #proof.certificate #linebreak() #proof.issuer] }
        #if s.at("dissent", default: none) != none { quoted(s.dissent) }]
      ([#s.name #linebreak() #role.kk · #ru(role.ru)], pair(s.at), how)
    }).flatten())
}

// The objections that a refusal saw, each with its answer. A template that leaves them out gets them after its text.
#let objections(in-template: true) = {
  if in-template [#metadata(none) <objections>]
  for one in said.at("objections", default: ()) {
    block(sticky: true, above: 0.9em, both([*Сіздің қарсылығыңыз* (#one.received.kk)], [*Ваше возражение* (#one.received.ru)]))
    quoted({
      one.text
      if one.text != none and one.files > 0 { linebreak() }
      if one.files > 0 { emph[Тіркелген файлдар · #ru[Приложено файлов]: #one.files] }
    })
    if one.answer != none {
      caption([Біздің жауабымыз], [Наш ответ])
      quoted(one.answer)
    }
  }
}

// The page layout. The footer names the document and numbers the pages, unless each page goes to a different person.
#let paper(title, size: 11pt, counted: true, body) = {
  set document(title: title, date: datetime(..said.drawn), author: said.provider.kk)
  set text(font: ("PT Serif", "Noto Sans", "DejaVu Sans"), size: size, lang: "kk", hyphenate: false)
  set par(justify: true, leading: 0.6em, spacing: 0.8em)
  set page(paper: "a4", margin: (left: 25mm, right: 15mm, top: 15mm, bottom: if said.qr == none { 22mm } else { 28mm }), footer-descent: 3mm, header-ascent: 2mm, header: if said.specimen {
    align(center, text(size: 8pt, weight: "bold", fill: rgb("#a02020"))[ҮЛГІ · ОБРАЗЕЦ])
  }, footer: context {
    set text(size: 7.5pt, fill: faint)
    let checked = [Түпнұсқалығын тексеру · #ru[Проверить подлинность]]
    let foot = if said.link != none [#title #linebreak() #checked: #said.link] else if said.code != none [
      #title #linebreak() Құжат коды · #ru[Код документа]: #said.code
    ] else { title }
    let qr = if said.qr != none { pad(top: 1.6mm, image(bytes(said.qr), format: "svg", width: 14mm, alt: "QR")) }
    line(length: 100%, stroke: 0.4pt + faint)
    v(-0.1em)
    grid(columns: (1fr, auto, auto), column-gutter: 4mm, align: (left, right), foot, if counted { counter(page).display("1 / 1", both: true) }, qr)
  })
  set table(stroke: 0.5pt + luma(120), inset: (x: 5pt, y: 4pt))
  set grid(align: left)
  show table: set par(justify: false)
  show "№ ": "№\u{00A0}"
  show regex("\S{65,}"): it => it.text.clusters().join(sym.zws)
  show heading: set par(justify: false)
  show heading.where(level: 1): it => align(center, text(size: 12pt, it.body))
  show heading.where(level: 2): it => block(width: 100%, above: 1.2em, below: 0.7em, sticky: true, text(size: size, it.body))
  for (name, content) in said.at("embedded", default: (:)) {
    pdf.attach(name, bytes(json.encode(content)), relationship: "supplement", mime-type: "application/json", description: title)
  }
  body
  if "objections" in said { context if query(<objections>).len() == 0 { objections(in-template: false) } }
  if said.signed.len() > 0 { context if query(<signed>).len() == 0 { signatures() } }
}

// The document's title, in Kazakh with Russian below it.
#let titled(kk, russian) = heading(level: 1)[#kk #linebreak() #ru(russian)]
#let part(kk, russian) = heading(level: 2)[#kk · #ru(russian)]

// Two columns for letterheads: Kazakh on the left, Russian on the right.
#let sides(kk, russian) = grid(columns: (1fr, 1fr), column-gutter: 8mm, align: center, par(justify: false, kk), ru(par(justify: false, russian)))
#let letterhead() = block(below: 1em, {
  text(size: 10.5pt, weight: "bold", sides(upper(said.provider.kk), upper(said.provider.ru)))
  if said.office != none {
    let contacts(language) = [#said.office.address.at(language) \ #said.office.hours.at(language) \ тел. #said.office.telephone]
    text(size: 8.5pt, sides(contacts("kk"), contacts("ru")))
  }
  v(-0.2em)
  line(length: 100%, stroke: 1.2pt)
  v(-0.95em)
  line(length: 100%, stroke: 0.4pt)
})

// The date and the number on the left, and the applicant on the right. A detail that was not given takes no line.
#let addressed() = {
  let to = said.applicant
  let lines = (strong(to.name), to.number.kk.split(" ").first() + " / " + to.number.ru, to.at("address", default: none), to.contact)
  set par(justify: false)
  grid(columns: (1fr, 78mm), [#pair(said.day) #if said.number != none [\ № #said.number]],
    lines.filter(one => one not in (none, "–")).join(linebreak()))
  v(0.5em)
}

// What the applicant can do, in two columns: complain in time and, after a refusal, apply again.
#let remedies() = {
  let found = said.at("remedies", default: none)
  if found == none { return }
  set text(size: 9.5pt)
  set par(justify: false)
  let row(..names) = ("kk", "ru").map(language =>
    text(lang: language, names.pos().filter(name => name in found).map(name => found.at(name).at(language)).join(" ")))
  block(breakable: false, above: 1.2em, below: 0.6em, grid(columns: (1fr, 1fr), column-gutter: 4mm, row-gutter: 0.8em,
    ..if "basis" in found { row("basis") },
    strong[Қалай шағымдануға болады], strong(ru[Как обжаловать]),
    ..if "last_day" in found { row("last_day").map(strong) },
    ..if "how" in found { row("complaint") + row("how", "higher_body", "term") } else { row("complaint", "term") },
    ..if "again" in found { (strong[Қайта жүгінуге бола ма], strong(ru[Можно ли обратиться снова]), ..row("again")) }))
}

// A table with captions in both languages; a list of names and values.
#let columns-of(..captions) = table.header(..captions.pos().map(c => strong(both(..c))))
#let values(..rows, width: 52mm) = table(columns: (width, 1fr), align: left, ..rows.pos().map(r => (r.at(0), strong(r.at(1)))).flatten())
#let numbered(rows) = rows.enumerate(start: 1).map(((n, row)) => (str(n), ..row)).flatten()
// What a demand takes, and how its sum arose. `due` is its row for the deadline, once the demand is made.
#let demanded(terms, ..due) = {
  set par(justify: false)
  values(
    ..(if "obligation" in terms { ((both([Міндеттеме], [Обязательство]), pair(terms.obligation)),) }),
    ..(if "paragraph" in terms { ((both([Негізі], [Основание]), pair(terms.paragraph)),) }),
    ..(if "sum" in terms { ((both([Қайтарылатын сома, теңге], [Сумма к возврату, тенге]), terms.sum), ..due.pos()) }),
    ..(if "stop_since" in terms { ((both([Көмек тоқтатылатын күн], [Помощь прекращается с]), terms.stop_since),) }))
  if "stop_since" in terms {
    block(both([Тоқтатылған айлар үшін төленгені де қайтарылуға тиіс.], [Выплаченное за прекращённые месяцы также подлежит возврату.]))
  }
  let basis = said.at("demand_basis", default: (kk: (), ru: (), finding: none))
  if basis.kk.len() > 0 {
    caption([Сома қалай анықталды], [Как определена сумма])
    set text(size: 9pt)
    table(columns: (1fr, 1fr), align: left + top, inset: 3.5pt,
      ..basis.kk.zip(basis.ru).map(((k, r)) => (capital(k), ru(capital(r)))).flatten())
  }
  if basis.finding != none {
    caption([Есепті тексеру нәтижесі], [Что показала проверка отчёта])
    quoted(basis.finding)
  }
}

// Where to return money, if the document claims any.
#let how-to-repay() = if "how_to_repay" in said {
  caption([Ақшаны қайда қайтару керек], [Куда вернуть деньги])
  quoted(pair(said.how_to_repay))
}

// Answers to typed fields: single answers as a list, and rows as tables. `typed` has the same answers in each language.
#let typed-answers(typed) = {
  set par(justify: false)
  let cell(kk, russian) = if kk == russian { kk } else { both(kk, russian) }
  if typed.kk.lines.len() > 0 {
    values(width: 1.6fr, ..typed.kk.lines.zip(typed.ru.lines).map(((k, r)) => (both(k.title, r.title), cell(k.value, r.value))))
  }
  for (kk, russian) in typed.kk.tables.zip(typed.ru.tables) {
    caption(kk.title, russian.title)
    // A wide table is divided, and each part repeats the rows' titles.
    for places in range(kk.columns.len()).chunks(6) {
      set text(size: if places.len() > 3 { 7.5pt } else { 9pt }, hyphenate: true)
      table(columns: (if kk.code == "household" { 40mm } else { auto }, ..places.map(_ => 1fr)),
        align: (left, ..places.map(i => if kk.columns.at(i).is_number { right } else { left })),
        table.header([], ..places.map(i => strong(both(kk.columns.at(i).title, russian.columns.at(i).title)))),
        ..kk.rows.zip(russian.rows).map(((k, r)) => (k.title, ..places.map(i => cell(k.cells.at(i), r.cells.at(i))))).flatten())
    }
  }
}

// The head's reasons for deciding otherwise than the calculation advises.
#let departure() = if said.at("departure", default: none) != none {
  caption([Басшының есептен ауытқу себептері], [Почему руководитель отступает от расчёта])
  quoted(said.departure)
}

// The calculation on which a decision rests, as an annex. Both languages have the same lines.
#let calculation() = if "calculation" in said {
  let (kk, russian) = (said.calculation.kk, said.calculation.ru)
  let explained(line) = [#line.title: *#line.value*#if line.working != "" [ \ #line.working]#if line.source != "" { text(size: 7pt, fill: faint)[ · #line.source] }]
  let lines(part) = if kk.at(part).len() > 0 {
    set text(size: 8pt)
    set table.cell(breakable: false)
    table(columns: (1fr, 1fr), align: left + top, inset: 3.5pt,
      ..kk.at(part).zip(russian.at(part)).map(((k, r)) => (explained(k), ru(explained(r)))).flatten())
  }
  pagebreak(weak: true)
  set par(justify: false)
  set text(size: 10pt)
  caption([Қосымша. Есеп], [Приложение. Расчёт, № #said.application])
  both(kk.headline, russian.headline)
  list(..kk.causes.zip(russian.causes).map(((k, r)) => both(k, r)))
  if kk.payments.len() > 0 {
    values(width: 90mm,
      ..kk.payments.zip(russian.payments).map(((k, r)) => ([#k.month · #ru(r.month)], [#k.sum ₸#if k.provisional [ (алдын ала · #ru[предварительно])]])),
      ..(if kk.payments.len() > 1 { (([Барлығы · #ru[Всего]], [#kk.total ₸]),) }))
  }
  lines("lines")
  if kk.row_lines.len() > 0 { caption([Әрқайсысы бойынша], [По каждому в отдельности]) }
  lines("row_lines")
}

// A block for a handwritten signature: the signer's capacity, a line and the name.
#let signers(rows) = {
  v(0.8em)
  set par(justify: false)
  for row in rows {
    block(breakable: false, below: 1.4em, grid(columns: (1fr, 45mm, 52mm), column-gutter: 4mm, align: (left + bottom, bottom, left + bottom),
      pair(post(row.role)), line(length: 100%, stroke: 0.5pt), if row.name != none { strong(row.name) } else { line(length: 100%, stroke: 0.5pt) }))
  }
}

// The end of a decision that one official signs: the remedies, the signer's line, and when and how it was signed in the system.
// They stay together, so that no page holds a signature alone. A certificate's details need the table of `signatures`.
#let closing() = block(breakable: false, width: 100%, {
  remedies()
  signers(said.signers)
  if said.signed.len() == 1 and said.signed.first().at("proof", default: none) == none {
    let (at, way, ..) = said.signed.first()
    block(above: -0.6em, text(size: 8.5pt, both([Қол қойылды: #at.kk, #ways.at(way).kk], [Подписано: #at.ru, #ways.at(way).ru])))
    [#metadata(none) <signed>]
  }
})

// The printed names of codes.
#let decisions = (
  granted: (kk: "Берілсін", ru: "Предоставить"),
  refused: (kk: "Бас тартылсын", ru: "Отказать"),
)
#let choices = (
  "for": (kk: "жақтап", ru: "за"),
  against: (kk: "қарсы", ru: "против"),
  abstain: (kk: "қалыс қалды", ru: "воздержался(-ась)"),
  recused: (kk: "қатысқан жоқ (мүдделер қақтығысы)", ru: "не участвовал(а) (конфликт интересов)"),
)
