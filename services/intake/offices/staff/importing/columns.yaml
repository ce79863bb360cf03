# The columns of a table of staff besides the IIN and the name, which all tables of people share.
columns:
  - {code: role, reads: roles, required: true, fills_down: true,
     heading: {kk: Рөлі, ru: Роль, en: Role},
     also: [Рөл, Рөлдері, Роли, Roles, Жүйедегі рөлі, Роль в системе],
     heading_pattern: '(должность|лауазым|job title|post)',
     hint: {kk: "Төмендегі тізімнен, үш тілдің кез келгенінде немесе кодымен. Бірнешеуі болса, үтір арқылы немесе жеке жолдарда",
            ru: "Из списка ниже, на любом из трёх языков или кодом. Если их несколько – через запятую или отдельными строками",
            en: "From the list below, in any of the three languages or by code. Separate several by commas, or use several rows"}}
  - {code: office, reads: words, fills_down: true,
     heading: {kk: Мекеме, ru: Учреждение, en: Office},
     also: [provider, Мекемесі, Ұйым, Ұйымы, Жұмыс орны, Орган, Организация, Место работы, Подразделение, Услугодатель, Офис,
            Organisation, Organization, Workplace],
     hint: {kk: "Төмендегі тізімнен немесе кодымен. Елді мекенде жұмыс істейтіндерге оның атауы жеткілікті. Аудиторда бос қалады",
            ru: "Из списка ниже или кодом. Для работающих в населённом пункте достаточно его названия. У аудитора остаётся пустым",
            en: "From the list below, or by code. For staff of a settlement, its name is enough. Empty for an auditor"}}

# Further headings of the shared columns, by code.
also:
  iin: [number, ИИН сотрудника, Қызметкердің ЖСН-і]
  name: [Name, Сотрудник, ФИО сотрудника, Қызметкер, Қызметкердің аты-жөні]

# What people call the roles, besides their titles.
roles:
  chancellery: [кеңсе, кеңсе қызметкері, канцелярия, сотрудник канцелярии, chancellery clerk, clerk]
  head: [басшы, басшысы, руководитель]
  executor: [орындаушы, исполнитель]
  secretary: [комиссия хатшысы, секретарь комиссии, secretary of the commission]
  member: [мүше, комиссия мүшесі, член комиссии, кеңес мүшесі, член совета, member of the commission]
  chair: [комиссия төрағасы, председатель комиссии, chair of the commission]
  institute-expert: [сарапшы, институт сарапшысы, жетекші сарапшы, эксперт, эксперт института, ведущий эксперт, expert]
  institute-head: [институт басшысы, институттың басшысы, руководитель института, директор института, head of the institute]
  operator: [оператор]

# Posts whose title also says at which of a settlement's offices the person works.
posts:
  - role: head
    offices: [akim, akimat]
    titles: [аким, әкім, әкімі, akim]
    office_titles: [акимат, аппарат акима, ГУ аппарат акима, әкімдік, әкімдігі, әкімінің аппараты, әкімі аппараты, akimat]
  - role: executor
    offices: [site-commission]
    titles: [участковая комиссия, член участковой комиссии, председатель участковой комиссии, секретарь участковой комиссии,
             учаскелік комиссия, учаскелік комиссиясы, учаскелік комиссия мүшесі, учаскелік комиссияның мүшесі,
             учаскелік комиссия төрағасы, учаскелік комиссияның төрағасы, учаскелік комиссия хатшысы,
             site commission, member of the site commission]
    office_titles: []

# Words that people add to a settlement's name, or leave out.
kinds_of_settlement: [село, села, аул, аула, посёлок, посёлка, пос, сельский, сельского, аульный, аульного, округ, округа,
                      с/о, а/о, п, ауыл, ауылы, ауылының, ауылдық, округі, округінің, кент, кенті, кентінің,
                      village, settlement, rural district, of, the]
