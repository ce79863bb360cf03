not-stopped:
  title: {kk: "Бұл негіз жазылмаған", ru: "Такое основание не записано", en: "No such ground is recorded"}
  fix: {kk: "Адамды және негізді тексеріңіз.", ru: "Проверьте, тот ли это человек и то ли основание.", en: "Check the person and the ground."}
given-back-already:
  title: {kk: "Осы тоқтату бойынша ақша қайтарылып қойған", ru: "По этому прекращению уже вернули деньги", en: "Money was already repaid because of this stop"}
  fix: {kk: "Оның күшін жою мүмкін емес: жаңа шешім қажет.", ru: "Отменить его нельзя: нужно новое решение.", en: "The stop can't be undone. A new decision is needed."}
no-bank-account:
  title: {kk: "Қазақстанда мұндай банк шоты болмайды", ru: "Такого счёта в банке Казахстана быть не может", en: "No bank account in Kazakhstan can have this number"}
  fix: {kk: "KZ әріптерінен басталатын 20 таңбаны банк анықтамасымен салыстырыңыз.", ru: "Сверьте все 20 знаков, начиная с KZ, со справкой банка.", en: "Compare all 20 characters, starting with KZ, with the bank's letter."}
bank-accounts-withheld:
  title: {kk: "Банк шоттары сіздің рөліңізге көрсетілмейді", ru: "Банковские счета вашей роли не показываются", en: "Bank accounts are not shown to your role"}
  detail: {kk: "Оларды төлем жасайтын қызметкер, басшы және аудитор көреді.", ru: "Их видят сотрудник, который проводит выплаты, руководитель и аудитор.", en: "They are for the official who pays, the head and the auditor."}
  fix: {kk: "Жауапты орындаушыға немесе басшыға жүгініңіз.", ru: "Обратитесь к ответственному исполнителю или руководителю.", en: "Ask the executor or the head."}
not-paid-yet:
  title: {kk: "Тізім әлі төлеуге берілген жоқ", ru: "Список ещё не передан к выплате", en: "The list isn't paid yet"}
  fix: {kk: "Алдымен оны төлеуге беріңіз: банк кестесіне кім кіретіні сонда анықталады.", ru: "Сначала передайте его к выплате: тогда определится, кто войдёт в таблицу для банка.", en: "Pay it first. The payment determines who is included in the bank's table."}
not-paid-by-list:
  title: {kk: "Бұл адамда осы тізім бойынша төленген ақша жоқ", ru: "За этим человеком нет выплаты по этому списку", en: "This person has no payment from this list"}
  fix: {kk: "ЖСН-ді төлем тізімімен салыстырыңыз; қайтару бұрын жазылған болуы мүмкін.", ru: "Сверьте ИИН с платёжным списком; возможно, возврат уже записан.", en: "Compare the IIN with the pay list; it may have been recorded before."}
not-arisen-yet:
  title: {kk: "Бұл күн әлі келген жоқ", ru: "Этот день ещё не наступил", en: "This day is in the future"}
  fix: {kk: "Күнін құжатпен салыстырыңыз.", ru: "Сверьте дату с документом.", en: "Compare the date with the document."}
too-long-ago:
  title: {kk: "Күні тым ерте", ru: "Дата слишком ранняя", en: "The date is too early"}
  fix: {kk: "Жылын тексеріңіз: бұл туған күні емес пе?", ru: "Проверьте год: не дата ли это рождения?", en: "Check the year: could it be the date of birth?"}
wrong-registry:
  title: {kk: "Кестеде қате бар, ештеңе тоқтатылған жоқ", ru: "В таблице есть ошибки, ничего не прекращено", en: "The table has mistakes, and nothing was stopped"}
  detail: {kk: "Қате саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
  fix: {kk: "Көрсетілген ұяшықтарды түзетіп, кестені қайта жіберіңіз.", ru: "Исправьте названные ячейки и отправьте таблицу снова.", en: "Correct the cells that are named and send the table again."}
grant-runs:
  title: {kk: "Тағайындалғаны әлі күшінде немесе есеп айырысу аяқталмаған", ru: "Назначенное ещё действует или расчёты не закончены", en: "A benefit is still active, or money is still owed"}
  detail: {kk: "Істер: {numbers}.", ru: "Дела: {numbers}.", en: "Cases: {numbers}."}
  fix: {kk: "Бәрі төленгеннен немесе тоқтатылғаннан және артық төленгені қайтарылғаннан кейін қайталаңыз.", ru: "Повторите, когда всё будет выплачено или прекращено, а излишне выплаченное возвращено.", en: "Try again when everything is paid or stopped, and any overpayment is repaid."}
months-given-anew:
  title: {kk: "Бұл айлар жаңа өтініш бойынша тағайындалып қойған", ru: "Эти месяцы уже назначены по новому заявлению", en: "These months were granted on a later application"}
  detail: {kk: "Өтінім нөмірі: {number}.", ru: "Номер заявки: {number}.", en: "In application {number}."}
  fix: {kk: "Бір ай екі рет төленбейді: тоқтатуды сол күйі қалдырыңыз немесе алдымен жаңасын тоқтатыңыз.", ru: "Один месяц дважды не платят: оставьте прекращение в силе или сначала прекратите новые выплаты.", en: "No month is paid twice: leave the stop as it is, or stop the later payments first."}
not-in-kind:
  title: {kk: "Мұны заттай беруге болмайды", ru: "Это нельзя выдать в натуральной форме", en: "This benefit can't be given as goods"}
  fix: {kk: "Бұл жерді бос қалдырыңыз.", ru: "Оставьте это поле пустым.", en: "Leave this field empty."}
sum-changed:
  title: {kk: "Сома сіз көргеннен бері өзгерді", ru: "Сумма изменилась с тех пор, как вы её видели", en: "The sum has changed since you read it"}
  detail: {kk: "Қазір: {total:money} теңге.", ru: "Теперь это {total:money} тенге.", en: "It is {total:money} tenge now."}
  fix: {kk: "Іс бетінен шешімді қайта ашып, соманы тексеріңіз.", ru: "Откройте решение заново со страницы дела и проверьте сумму.", en: "Open the decision again from the case's page, and check the sum."}
before-applying:
  title: {kk: "Бұл күн өтініш берілген күннен бір жылдан астам ерте", ru: "Этот день раньше обращения больше чем на год", en: "This day is more than a year before the application"}
  fix: {kk: "Жылын тексеріңіз. Негіз одан бұрын туындаса, өтініш берілген күнді жазыңыз.", ru: "Проверьте год. Если основание возникло ещё раньше, укажите день обращения.", en: "Check the year. If the ground arose earlier still, enter the day of the application."}
nothing-returned:
  title: {kk: "Қайтару жазылмаған", ru: "Возврат не записан", en: "No repayment is recorded"}
  fix: {kk: "Істі тексеріңіз.", ru: "Проверьте, то ли это дело.", en: "Check that this is the right case."}
no-such-day:
  title: {kk: "Мұндай күн жоқ немесе ол әлі келген жоқ", ru: "Такого дня нет или он ещё не наступил", en: "This date does not exist or is in the future"}
  fix: {kk: "Күнін құжатпен салыстырыңыз.", ru: "Сверьте дату с документом.", en: "Compare the date with the document."}
of-another-ground:
  title: {kk: "Күн бағанының тақырыбы таңдалған негізге сай емес", ru: "Заголовок столбца с датой говорит о другом основании", en: "The heading of the date column refers to another ground"}
  fix: {kk: "Файлды және таңдалған негізді тексеріңіз.", ru: "Проверьте, тот ли это файл и то ли выбрано основание.", en: "Check the file, and the ground that you chose."}
either-account-or-cash-required:
  title: {kk: "Ақшаны алудың бір тәсілі қажет", ru: "Нужен один способ получения денег", en: "Exactly one way of payment is needed"}
  fix: {kk: "Банк шотын көрсетіңіз немесе қолма-қол ақшаны таңдаңыз, екеуін бірге емес.", ru: "Укажите счёт в банке или выберите наличные, но не то и другое сразу.", en: "Enter a bank account or choose cash, but not both."}
payment-came-back-from-account:
  title: {kk: "Банк осы шотқа жіберілген ақшаны қайтарған", ru: "Банк вернул выплату с этого счёта", en: "The bank returned a payment from this account"}
  fix: {kk: "Шотты алушыдан нақтылап, қайта енгізіңіз.", ru: "Уточните счёт у получателя и введите его заново.", en: "Check the account with the recipient, and enter it again."}
nobody-can-be-paid:
  title: {kk: "Алушылардың ешқайсысында жарамды деректеме жоқ", ru: "Ни у кого из получателей нет годных реквизитов", en: "None of the recipients has usable payment details"}
  detail: {kk: "Күтіп тұрған алушылар саны: {people}.", ru: "Ждут выплаты: {people}.", en: "Recipients who stay due: {people}."}
  fix: {kk: "Әрқайсысының шотын енгізіңіз немесе қолма-қол ақшаны таңдаңыз.", ru: "Укажите каждому счёт или выберите наличные.", en: "Enter an account or choose cash for each of them."}
ground-is-permanent:
  title: {kk: "Бұл негіз өздігінен жойылмайды", ru: "Это основание не может отпасть", en: "This ground cannot cease to apply"}
  fix: {kk: "Қайтыс болу сияқты түпкілікті негізді тек қате жазылған болса ғана алып тастауға болады.", ru: "Окончательное основание, такое как смерть, можно снять, только если оно записано по ошибке.", en: "A permanent ground, such as death, can be lifted only if it was recorded by mistake."}
second-official-needed:
  title: {kk: "Мұны басқа қызметкер растауы керек", ru: "Это должен подтвердить другой сотрудник", en: "Another official must confirm this"}
  fix: {kk: "Басқа орындаушыдан немесе басшыдан «Төлемдер» бетін ашуды сұраңыз.", ru: "Попросите другого исполнителя или руководителя открыть страницу «Выплаты».", en: "Ask another executor or the head to open the page “Payments”."}
confirmation-already-closed:
  title: {kk: "Бұл енді растауды күтпейді", ru: "Это больше не ждёт подтверждения", en: "This no longer waits for confirmation"}
  fix: {kk: "Ол расталған, қабылданбаған немесе жаңасымен ауыстырылған. «Төлемдер» бетін қайта ашыңыз.", ru: "Запись уже подтвердили, отклонили или заменили новой. Откройте страницу «Выплаты» заново.", en: "It was confirmed, rejected or replaced by a newer entry. Open the page “Payments” again."}
confirmation-outdated:
  title: {kk: "Енгізілгеннен бері төлемдер өзгерді", ru: "После внесения записи выплаты изменились", en: "The payments have changed since this was entered"}
  fix: {kk: "Оны растамаңыз. Әлі қажет болса, орындаушы қайта енгізеді.", ru: "Отклоните запись. Если она ещё нужна, исполнитель внесёт её заново.", en: "Reject it. If it is still needed, the executor enters it again."}
bank-reference-missing:
  title: {kk: "Банк құжаты көрсетілмеген", ru: "Не указан документ банка", en: "The bank's paper is not named"}
  fix: {kk: "Ақшаның қайтарылғанын көрсететін құжаттың нөмірі мен күнін жазыңыз.", ru: "Укажите номер и дату документа о возврате.", en: "Enter the number and date of the paper that shows the return."}
