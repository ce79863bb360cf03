commands:
  import-staff:
    title: {kk: "Қызметкерлерді кестеден қосу", ru: "Добавить сотрудников из таблицы", en: "Add staff from a table"}
    effect:
      kk: Кестедегі әркім есептік жазба мен рөлдерін, ал құпиясөзі жоқтар бір реттік код алады. Ешкімнің рөлі алынбайды. Бір қате болса да ештеңе өзгермейді.
      ru: Каждый в таблице получит учётную запись и свои роли, а кто без пароля – одноразовый код. Роли ни у кого не снимаются. Если есть хоть одна ошибка, ничего не изменится.
      en: Everybody in the table gets an account and their roles, and those without a password get a one-time code. Nobody loses a role. If the table has a mistake, nothing changes.
    done: {kk: "Қызметкерлер қосылды", ru: "Сотрудники добавлены", en: "The staff have been added"}
    fields:
      file:
        title: {kk: "Кесте (XLSX немесе CSV)", ru: "Таблица (XLSX или CSV)", en: "Table (XLSX or CSV)"}
        hint: {kk: "Бағандары: ЖСН, аты-жөні, рөлі, мекеме", ru: "Столбцы: ИИН, ФИО, роль, учреждение", en: "Columns: IIN, full name, role, office"}
      first_day:
        title: {kk: "Алғашқы жұмыс күні", ru: "Первый рабочий день", en: "First working day"}
        hint:
          kk: "Кодтарды алдын ала басып шығарсаңыз, көрсетіңіз: олар осы күннен кейін тағы жеті күн жарамды болады"
          ru: "Укажите, если печатаете коды заранее: они будут действовать ещё семь дней после этого дня"
          en: "Name it if you print the codes in advance: they then last for seven days after that day"
      new_codes:
        title:
          kk: "Кодтар жазылған парақ жоғалды: пайдаланылмаған кодтарды жаңасына ауыстыру"
          ru: "Лист с кодами потерян: заменить неиспользованные коды новыми"
          en: "The page of codes was lost: replace the unused codes with new ones"
  hold-roles:
    button: save
    title: {kk: "Рөлдерін өзгерту", ru: "Изменить роли", en: "Change the roles"}
    effect:
      kk: Белгіленген рөлдер ғана қалады. Алынған рөл бес секунд ішінде тоқтайды, жаңа рөл он бес минут ішінде көрінеді.
      ru: Останутся только отмеченные роли. Снятая роль перестанет действовать в течение пяти секунд, а новая появится в течение пятнадцати минут.
      en: Only the ticked roles are kept. A removed role stops working within five seconds, and a new one appears within fifteen minutes.
    done: {kk: "Рөлдер өзгертілді", ru: "Роли изменены", en: "The roles are changed"}
  give-password-code:
    title: {kk: "Бір реттік код беру", ru: "Выдать одноразовый код", en: "Give a one-time code"}
    effect:
      kk: Код осында бір рет көрсетіледі. Онымен адам жаңа құпиясөз таңдайды, бұрынғы код жарамсыз болады.
      ru: Код появится здесь один раз. С ним человек выберет новый пароль, прежний код перестанет действовать.
      en: The code is shown here once. The person uses it to choose a new password. Any earlier code stops working.
    done: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
    fields:
      name: {title: {kk: "Кімге", ru: "Кому", en: "To whom"}}
  call-otherwise:
    button: save
    title: {kk: "Аты-жөнін түзету", ru: "Исправить имя", en: "Correct the name"}
    effect:
      kk: Жаңа құжаттарда адам осылай аталады. Бұрын берілгендері өзгермейді.
      ru: В новых документах человек будет назван так. Выданные раньше не изменятся.
      en: New documents use this name. Documents issued earlier do not change.
    done: {kk: "Аты-жөні түзетілді", ru: "Имя исправлено", en: "The name is corrected"}
    fields:
      name: {title: {kk: "Аты-жөні", ru: "Фамилия и имя", en: "Name"}}

problems:
  own-role:
    title:
      kk: Оператор рөлін өзіңізден ала алмайсыз
      ru: Нельзя забрать роль оператора у самого себя
      en: You can't remove your own operator role
    fix:
      kk: Мұны басқа оператор жасайды.
      ru: Это может сделать другой оператор.
      en: Another operator can do it.
  first-day-too-far:
    title: {kk: "Алғашқы жұмыс күні тым алыс", ru: "До первого рабочего дня слишком далеко", en: "The first working day is too far ahead"}
    detail: {kk: "Оған дейінгі күн саны ең көбі: {days}.", ru: "Наибольшее число дней до него: {days}.", en: "It may be at most {days} days ahead."}
    fix: {kk: "Күнді тексеріңіз немесе кестені кейінірек жүктеңіз.", ru: "Проверьте дату или загрузите таблицу позже.", en: "Check the date, or upload the table later."}
  wrong-staff-table:
    title: {kk: "Кестеде қате бар, ешкім қосылған жоқ", ru: "В таблице есть ошибки, никто не добавлен", en: "The table has mistakes, and nobody was added"}
    detail: {kk: "Қате саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
    fix: {kk: "Көрсетілген ұяшықтарды түзетіп, кестені қайта жіберіңіз.", ru: "Исправьте названные ячейки и отправьте таблицу снова.", en: "Correct the cells that are named and send the table again."}
  unknown-staff-role:
    title: {kk: "Мұндай рөл жоқ", ru: "Такой роли нет", en: "There is no such role"}
    fix: {kk: "Үлгідегі тізімнен таңдаңыз, мысалы: кеңсе, орындаушы, басшы, хатшы, комиссия мүшесі.", ru: "Выберите из списка в шаблоне, например: канцелярия, исполнитель, руководитель, секретарь, член комиссии.", en: "Choose from the template's list, for example: chancellery, executor, head, secretary, member."}
  role-not-importable:
    title: {kk: "«{role:roles}» рөлі кесте арқылы берілмейді", ru: "Роль «{role:roles}» из таблицы не выдаётся", en: "A table does not grant the role “{role:roles}”"}
    fix: {kk: "Оны кестеден алып тастаңыз. Қызметкерге мұндай рөл оның өз бетінде беріледі.", ru: "Уберите её из таблицы. Сотруднику такую роль выдают на его странице.", en: "Remove it from the table. An official gets such a role on their own page."}
  unknown-staff-office:
    title: {kk: "Жарияланған актілерде мұндай мекеме жоқ", ru: "В опубликованных актах нет такого учреждения", en: "No published act has this office"}
    fix: {kk: "Үлгідегі тізімнен таңдаңыз. Актіңіз әлі енгізілмесе, алдымен соны енгізіңіз.", ru: "Выберите из списка в шаблоне. Если ваш акт ещё не введён, сначала введите его.", en: "Choose from the template's list. If your act is not introduced yet, do that first."}
  ambiguous-staff-office:
    title: {kk: "Бірнеше мекеме осылай аталады", ru: "Так называются несколько учреждений", en: "Several offices have this title"}
    fix: {kk: "Керегінің кодын жазыңыз: {codes}.", ru: "Впишите код нужного: {codes}.", en: "Write the code of the right one: {codes}."}
  staff-office-missing:
    title: {kk: "«{role:roles}» рөліне мекеме қажет", ru: "Для роли «{role:roles}» нужно учреждение", en: "The role “{role:roles}” needs an office"}
    fix: {kk: "Оны «Мекеме» бағанына жазыңыз.", ru: "Впишите его в столбец «Учреждение».", en: "Write it in the column “Office”."}
  role-has-no-office:
    title: {kk: "«{role:roles}» рөлі бір мекемеде емес, бүкіл жүйеде қолданылады", ru: "Роль «{role:roles}» действует во всей системе, а не в одном учреждении", en: "The role “{role:roles}” reaches the whole installation, not one office"}
    fix: {kk: "Сол керек болса, оны жеке жолға жазып, мекемені бос қалдырыңыз.", ru: "Если это и нужно, запишите её отдельной строкой без учреждения.", en: "If you mean that, give it a row of its own without an office."}
  role-unused-at-office:
    title: {kk: "Бұл мекемеде «{role:roles}» рөліне жұмыс жоқ", ru: "В этом учреждении у роли «{role:roles}» нет работы", en: "The role “{role:roles}” has no work at this office"}
    fix: {kk: "Мұнда керек рөлдер: {roles:roles}.", ru: "Здесь нужны роли: {roles:roles}.", en: "The roles needed here: {roles:roles}."}
  post-needs-its-settlement:
    title: {kk: "Бұл лауазым қай елді мекенге қатысты екені түсініксіз", ru: "Непонятно, к какому населённому пункту относится эта должность", en: "It isn't clear to which settlement this post belongs"}
    fix: {kk: "«Мекеме» бағанына елді мекеннің атауын жазыңыз немесе рөлді үлгідегі тізімнен таңдаңыз.", ru: "Укажите название населённого пункта в столбце «Учреждение» или выберите роль из списка в шаблоне.", en: "Write the settlement's name in the column “Office”, or choose a role from the list in the template."}
  iin-repeated-with-other-name:
    title: {kk: "Осы ЖСН {other} ұяшығында басқа аты-жөнімен тұр", ru: "Этот же ИИН стоит в ячейке {other} с другим именем", en: "The same IIN is in {other} with another name"}
    fix: {kk: "ЖСН-ді түзетіңіз. Бір адам болса, аты-жөнін бірдей жазыңыз.", ru: "Исправьте ИИН. Если человек один, запишите имя одинаково.", en: "Correct the IIN. If it is one person, write the name in the same way."}
