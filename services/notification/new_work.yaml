# No text says that officials are written to about what newly waits for them.
assumed: true
# Each is written to once a day at most: from this hour in Almaty on, for so many hours. What comes at night is told in the morning.
day_begins: 8
day_hours: 14
# So many things are named; of others only how many there are.
named: 10
# Work that was here before this isn't new (an installation that is given a mail server later begins with what is new).
newest_days: 7
title:
  kk: "Сізді жаңа жұмыс күтіп тұр: {count}"
  ru: "Вас ждёт новая работа: {count}"
  en: "New tasks are waiting for you: {count}"
line:
  kk: "{title}. Өтінім: {number}."
  ru: "{title}. Заявка: {number}."
  en: "{title}. Application: {number}."
due: {kk: "Мерзімі: {due}.", ru: "Срок: {due}.", en: "Due: {due}."}
overdue: {kk: Мерзімі өтті., ru: Просрочено., en: Overdue.}
others: {kk: "Тағы: {count}.", ru: "И ещё: {count}.", en: "Others: {count}."}
all_work: {kk: "Барлық жұмысыңыз: {at}", ru: "Вся ваша работа: {at}", en: "All your tasks: {at}"}
