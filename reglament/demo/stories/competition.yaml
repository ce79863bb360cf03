# The grant competition: three calls of one year. The keys and the experts' texts are those of `grant_office.yaml`.
ends_at: 2026-10-08T11:10:00+05:00
calls:
  - {code: winter, opens: "2026-02-02T09:00:00+05:00", closes: "2026-02-20T18:00:00+05:00", tenge: "9000000"}
  - {code: september, opens: "2026-09-01T09:00:00+05:00", closes: "2026-09-18T18:00:00+05:00", tenge: "9000000"}
  - {code: autumn, opens: "2026-10-01T09:00:00+05:00", closes: "2026-11-30T18:00:00+05:00", tenge: "9000000"}

# `own` is the applicant's contribution, and `months` the project's period.
rounds:
  # Both are paid. The first report is due in a few days, and the second is overdue.
  - days: {register: 2026-02-16, check: 2026-02-16, send: 2026-02-16, name-experts: 2026-02-16, first-opinion: 2026-02-25,
           second-opinion: 2026-02-25, conclude: 2026-02-25, convene: 2026-02-25, sit: 2026-03-04, score: 2026-03-04,
           decide: 2026-03-04, approve: 2026-03-04, notify: 2026-03-04, offer-contract: 2026-03-12, accept-contract: 2026-03-12,
           pay: 2026-03-12}
    projects:
      - {applicant: call-applicant, title: Қой жүнінен жылу оқшаулағыш, activity: Құрылыс материалдары, amount: 4000000, own: 1500000, months: 6, points: [9, 8, 9]}
      - {applicant: Павел Штерн, title: Датчики для зернохранилищ, activity: Приборостроение, amount: 3500000, own: 900000, months: 5, points: [8, 7, 8]}
  # The sitting waits for one member. The best project lacks co-financing, and the institute advises against the third.
  - days: {register: 2026-09-14, check: 2026-09-14, send: 2026-09-14, name-experts: 2026-09-14, first-opinion: 2026-09-24,
           second-opinion: 2026-09-24, conclude: 2026-09-24, convene: 2026-09-24, sit: 2026-10-08, score: 2026-10-08}
    projects:
      - {applicant: Ерасыл Мұратов, title: Жайылымды бақылайтын дрон, activity: Ауыл шаруашылығы, amount: 5000000, own: 300000, months: 12, points: [9, 9, 8]}
      - {applicant: Алина Гафурова, title: Сушка кумыса при низкой температуре, activity: Пищевая промышленность, amount: 4500000, own: 2000000, months: 9, points: [8, 8, 7]}
      - {applicant: Санжар Әлібеков, title: Шаштаразға жазылу қосымшасы, activity: Ақпараттық технологиялар, amount: 2000000, own: 500000, months: 6, points: [3, 8, 5]}
  # The open call's first application is with the experts.
  - days: {register: 2026-10-05, check: 2026-10-05, send: 2026-10-05, name-experts: 2026-10-05}
    projects:
      - {applicant: Камила Исмаилова, title: Фильтры для воды из рисовой шелухи, activity: Очистка воды, amount: 3000000, own: 1000000, months: 12}
