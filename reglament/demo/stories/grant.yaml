# The first story: one grant with the institute's expertise, from filing to payment. Times are Karaganda's.
amount: "12000000.00"
project:
  title: {kk: Шахта суын тазарту қондырғысы, ru: Установка для очистки шахтной воды, en: A plant that purifies mine water}
  kind_of_activity: {kk: Су тазарту жабдығын шығару, ru: Производство оборудования для очистки воды, en: Making water treatment equipment}
texts:
  opinion: {kk: "Жоба жаңа, орындалуға жарамды.", ru: Проект новый и осуществимый., en: The project is new and feasible.}
  sitting_place: {kk: 3-кабинет, ru: кабинет 3, en: Room 3}
  discussion:
    kk: Жоба таныстырылды, сұрақтарға жауап берілді.
    ru: Проект представлен, на вопросы даны ответы.
    en: The project was presented, and the questions were answered.
  reasons: {kk: Жоба шарттарға сәйкес келеді., ru: Проект отвечает условиям., en: The project meets the conditions.}
script:
  title: {kk: "Грант: өтініштен төлемге дейін", ru: "Грант: от заявления до выплаты", en: "A grant, from filing to payment"}
  channel: portal
  members: 3
  acts:
    - {do: register, at: "2019-09-02 10:10"}
    - {do: check, at: "2019-09-02 16:00", outcome: admitted}
    - {do: send, at: "2019-09-04 11:00"}
    - {do: name-experts, at: "2019-09-05 10:00"}
    - {do: give-opinions, at: "2019-10-15 15:00"}
    - {do: conclude, at: "2019-10-17 12:00"}
    - {do: convene, at: "2019-10-18 11:00", sitting: "2019-10-24 10:00"}
    - {do: sit, at: "2019-10-24 10:05"}
    - {do: decide, at: "2019-10-24 11:00", in_favour: 3}
    - {do: draw-protocol, at: "2019-10-25 10:00"}
    - {do: sign-protocol, at: "2019-10-25 15:00"}
    - {do: approve-protocol, at: "2019-10-28 10:00"}
    - {do: notify, at: "2019-10-28 16:00"}
    - {do: sign-contract, at: "2019-10-30 12:00", party: national-institute}
    - {do: sign-contract, at: "2019-10-31 12:00", party: applicant}
    - {do: sign-contract, at: "2019-11-01 12:00", party: provider}
    - {do: pay-contract, at: "2019-11-06 11:00"}
  expect: {outcome: contract}
