# The grant competition: three calls of one year. The keys and the experts' texts are those of `grant_office.yaml`.
ends_at: 2026-10-08T11:10:00+05:00
calls:
  - {code: winter, opens: "2026-02-02T09:00:00+05:00", closes: "2026-02-20T18:00:00+05:00", tenge: "9000000"}
  - {code: september, opens: "2026-09-01T09:00:00+05:00", closes: "2026-09-18T18:00:00+05:00", tenge: "9000000"}
  - {code: autumn, opens: "2026-10-01T09:00:00+05:00", closes: "2026-11-30T18:00:00+05:00", tenge: "9000000"}
budget_items:
  equipment: {kk: Жабдық, ru: Оборудование, en: Equipment}
  materials: {kk: Материалдар мен сынақ, ru: Материалы и испытания, en: Materials and testing}

# `own` is the applicant's contribution, and `months` the project's period.
rounds:
  # Both are paid. The first report is due in a few days, and the second is overdue.
  - days: {register: 2026-02-16, check: 2026-02-16, send: 2026-02-16, name-experts: 2026-02-16, first-opinion: 2026-02-25,
           second-opinion: 2026-02-25, conclude: 2026-02-25, convene: 2026-02-25, sit: 2026-03-04, score: 2026-03-04,
           decide: 2026-03-04, approve: 2026-03-04, notify: 2026-03-04, offer-contract: 2026-03-12, accept-contract: 2026-03-12,
           pay: 2026-03-12}
    projects:
      - {applicant: call-applicant, activity: building, amount: 4000000, own: 1500000, months: 6, points: [9, 8, 9],
         title: {kk: Қой жүнінен жылу оқшаулағыш, ru: Утеплитель из овечьей шерсти, en: Insulation from sheep's wool}}
      - {applicant: Павел Штерн, activity: instruments, amount: 3500000, own: 900000, months: 5, points: [8, 7, 8],
         title: {kk: Астық қоймаларына арналған датчиктер, ru: Датчики для зернохранилищ, en: Sensors for grain stores}}
  # The sitting waits for one member. The best project lacks co-financing, and the institute advises against the third.
  - days: {register: 2026-09-14, check: 2026-09-14, send: 2026-09-14, name-experts: 2026-09-14, first-opinion: 2026-09-24,
           second-opinion: 2026-09-24, conclude: 2026-09-24, convene: 2026-09-24, sit: 2026-10-08, score: 2026-10-08}
    projects:
      - {applicant: Ерасыл Мұратов, activity: farming, amount: 5000000, own: 300000, months: 12, points: [9, 9, 8],
         title: {kk: Жайылымды бақылайтын дрон, ru: Дрон для наблюдения за пастбищами, en: A drone that monitors pastures}}
      - {applicant: Алина Гафурова, activity: food, amount: 4500000, own: 2000000, months: 9, points: [8, 8, 7],
         title: {kk: Қымызды төмен температурада кептіру, ru: Сушка кумыса при низкой температуре, en: Drying mare's milk at a low temperature}}
      - {applicant: Санжар Әлібеков, activity: software, amount: 2000000, own: 500000, months: 6, points: [3, 8, 5],
         title: {kk: Шаштаразға жазылу қосымшасы, ru: Приложение для записи в парикмахерскую, en: An app for booking a hairdresser}}
  # The open call's first application is with the experts.
  - days: {register: 2026-10-05, check: 2026-10-05, send: 2026-10-05, name-experts: 2026-10-05}
    projects:
      - {applicant: Камила Исмаилова, activity: water, amount: 3000000, own: 1000000, months: 12,
         title: {kk: Күріш қауызынан су сүзгілері, ru: Фильтры для воды из рисовой шелухи, en: Water filters from rice husks}}
