# No act requires that officials are e-mailed about their new tasks.
assumed: true
# At most one e-mail a day, in a window that starts at this hour in Almaty. Tasks that arrive at night wait for the morning.
day_begins: 8
day_hours: 14
# The e-mail lists this many tasks and gives only a count of the rest.
named: 10
# Older tasks do not count as new, so an installation that gets a mail server later reports only recent ones.
newest_days: 7
title:
  kk: "Сізді жаңа жұмыс күтіп тұр: {count}"
  ru: "Вас ждёт новая работа: {count}"
  en: "New tasks are waiting for you: {count}"
line:
  kk: "{title}. Өтініш: {number}."
  ru: "{title}. Заявление: {number}."
  en: "{title}. Application: {number}."
due: {kk: "Мерзімі: {due}.", ru: "Срок: {due}.", en: "Due: {due}."}
overdue: {kk: Мерзімі өтті., ru: Просрочено., en: Overdue.}
objected: {kk: Өтініш берушіден қарсылық түсті., ru: От заявителя поступило возражение., en: The applicant has objected.}
waived: {kk: Өтініш беруші тыңдаусыз шешуді сұрады., ru: Заявитель попросил решить без заслушивания., en: The applicant waived the hearing.}
reviews:
  kk: "Қайта қаралатын көмек: {count}. Ең жақын мерзімі: {due}."
  ru: "Помощь на пересмотр: {count}. Ближайший срок: {due}."
  en: "Benefits to review: {count}. Earliest deadline: {due}."
others: {kk: "Тағы: {count}.", ru: "И ещё: {count}.", en: "Others: {count}."}
all_work: {kk: "Барлық жұмысыңыз: {at}", ru: "Вся ваша работа: {at}", en: "All your tasks: {at}"}
