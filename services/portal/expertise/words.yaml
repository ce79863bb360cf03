examinations: {kk: "Сараптамалар журналы", ru: "Журнал экспертиз", en: "Register of examinations"}
examinations-menu: {kk: "Сараптамалар", ru: "Экспертизы", en: "Examinations"}
examinations-all: {kk: "Барлығы", ru: "Все", en: "All"}
examinations-to-name: {kk: "Сарапшысыз", ru: "Без экспертов", en: "No experts yet"}
examinations-under-way: {kk: "Жұмыста", ru: "В работе", en: "In progress"}
examinations-overdue: {kk: "Мерзімі өтті", ru: "Просрочено", en: "Overdue"}
examinations-concluded: {kk: "Аяқталды", ru: "Завершено", en: "Concluded"}
examinations-closed: {kk: "Қорытындысыз жабылды", ru: "Закрыто без заключения", en: "Closed without a conclusion"}
examination-name-experts: {kk: "Сарапшыларды тағайындау", ru: "Назначить экспертов", en: "Assign the experts"}
examination-needs-replacement: {kk: "Сарапшыны ауыстыру керек", ru: "Нужно заменить эксперта", en: "An expert must be replaced"}
examination-answers: {kk: "Жауап бергендер: {0} / {1}", ru: "Ответили {0} из {1}", en: "{0} of {1} have answered"}
examination-awaits-conclusion: {kk: "Жалпы қорытынды күтілуде", ru: "Ждёт общего заключения", en: "Awaits the conclusion"}
examination-question-asked: {kk: "Сұрақ қойылды", ru: "Задан вопрос", en: "Question asked"}
examination-question-answered: {kk: "Өтініш беруші жауап берді", ru: "Заявитель ответил", en: "The applicant has answered"}
examination-recommended: {kk: "Қолдау ұсынылды", ru: "Рекомендовано", en: "Recommended"}
examination-not-recommended: {kk: "Қолдау ұсынылмады", ru: "Не рекомендовано", en: "Not recommended"}
experts-title: {kk: "Сарапшылар", ru: "Эксперты", en: "Experts"}
expert: {kk: "Сарапшы", ru: "Эксперт", en: "Expert"}
expert-lead: {kk: "жетекші", ru: "ведущий", en: "lead"}
expert-answer-awaited: {kk: "пікірі күтілуде", ru: "ждём ответа", en: "awaited"}
expert-answer-given: {kk: "пікір берді", ru: "ответ дан", en: "answered"}
expert-answer-recused: {kk: "мүдделер қақтығысы", ru: "конфликт интересов", en: "conflict of interest"}
expert-workloads: {kk: "Сарапшылардың жүктемесі", ru: "Нагрузка экспертов", en: "The experts' load"}
expert-awaited: {kk: "Сарапшыны күтуде", ru: "Ждут эксперта", en: "Waiting for the expert"}
expert-next-due: {kk: "Ең жақын мерзім", ru: "Ближайший срок", en: "Next deadline"}
expert-opinions: {kk: "Сарапшылардың пікірлері", ru: "Заключения экспертов", en: "The experts' opinions"}
expert-criterion: {kk: "Өлшемшарт", ru: "Критерий", en: "Criterion"}
expert-mean: {kk: "орташа: {0}", ru: "в среднем {0}", en: "mean: {0}"}
expert-total: {kk: "Барлығы", ru: "Всего", en: "Total"}
expert-recommendation: {kk: "Ұсыным", ru: "Рекомендация", en: "Recommendation"}
expert-report: {kk: "Сарапшының есебі", ru: "Отчёт эксперта", en: "Expert's report"}
expert-points: {kk: "Балл", ru: "Балл", en: "Points"}
expert-comment: {kk: "Түсіндірме", ru: "Комментарий", en: "Comment"}
expert-comment-optional: {kk: "Түсіндірме (міндетті емес)", ru: "Комментарий (необязательно)", en: "Comment (optional)"}
expert-questions: {kk: "Өтініш берушіге сұрақтар", ru: "Вопросы заявителю", en: "Questions to the applicant"}
expert-read-question: {kk: "Оқып, жауап беру", ru: "Прочитать и ответить", en: "Read and answer"}
expert-draft-keep: {kk: "Нобайды сақтау", ru: "Сохранить черновик", en: "Save the draft"}
expert-draft-kept: {kk: "Нобай сақталды", ru: "Черновик сохранён", en: "The draft is saved"}
expert-draft-private: {kk: "Нобайды тек өзіңіз көресіз.", ru: "Черновик видите только вы.", en: "Only you see a draft."}
expert-draft-autosaved:
  kk: "Нобай сақталды. Жаңа файлдар тек батырманы басқанда сақталады."
  ru: "Черновик сохранён. Новые файлы сохраняются только кнопкой."
  en: "The draft is saved. New files are saved only with the button."
expert-draft-failed:
  kk: "Нобай сақталмады. «Нобайды сақтау» батырмасын басыңыз."
  ru: "Черновик не сохранился. Нажмите «Сохранить черновик»."
  en: "The draft was not saved. Press “Save the draft”."
expert-draft-of-opinion:
  kk: "Пікіріңіздің нобайы сақталған ({0}). Ол әлі жіберілмеген, оны тек өзіңіз көресіз."
  ru: "Черновик вашего заключения сохранён ({0}). Он ещё не отправлен, и видите его только вы."
  en: "You have a draft of your opinion ({0}). It is not filed, and only you see it."
expert-draft-of-conclusion:
  kk: "Жалпы қорытындының нобайы сақталған ({0}). Ол әлі жіберілмеген, оны тек өзіңіз көресіз."
  ru: "Черновик общего заключения сохранён ({0}). Он ещё не отправлен, и видите его только вы."
  en: "You have a draft of the conclusion ({0}). It is not filed, and only you see it."
conclusion-title: {kk: "Сараптама қорытындысы", ru: "Заключение экспертизы", en: "The experts' conclusion"}
conclusion-details: {kk: "Негіздемесі мен балдары", ru: "Обоснование и баллы", en: "Reasons and points"}
conclusion-signed: {kk: "Қол қойылған қорытынды", ru: "Подписанное заключение", en: "The signed conclusion"}
conclusion-copy: {kk: "Қорытындының көшірмесі", ru: "Копия заключения", en: "A copy of the conclusion"}
conclusion-corrected:
  kk: "Бұл – {0}-нұсқа. Түзету себебі:"
  ru: "Это редакция {0}. Причина исправления:"
  en: "This is version {0}. Reason for the correction:"
conclusion-corrected-later:
  kk: "Қорытынды кейін түзетілді. Себебі:"
  ru: "Позже заключение исправлено. Причина:"
  en: "The conclusion was corrected later. Reason:"
conclusion-earlier: {kk: "Бұрынғы {0}-нұсқа", ru: "Прежняя редакция {0}", en: "Earlier version {0}"}
expert-files-covered: {kk: "Сіздің тұжырымыңыз дәл осы файлдарға қатысты.", ru: "Ваше заключение относится именно к этим файлам.", en: "Your findings cover exactly these files."}
expert-file-is-later: {kk: "Сараптама басталған соң түсті", ru: "Поступил после начала экспертизы", en: "Came after the examination began"}
opinion-lacks-files: {kk: "Кейін түскен файлдарды қамтымайды", ru: "Не охватывает файлы, поступившие позже", en: "It does not cover the files that came later"}
opinions-after-own:
  kk: Әріптестеріңіздің пікірлері өз пікіріңізді бергеннен кейін көрінеді.
  ru: Заключения коллег появятся здесь, когда вы дадите своё.
  en: Your colleagues' opinions appear here once you have given your own.
conclusion-copied: {kk: "Нысан сіздің пікіріңізден толтырылды.", ru: "Форма заполнена из вашего заключения.", en: "The form is filled in from your opinion."}
sole-opinion-effect:
  kk: Сіз жалғыз сарапшысыз, сондықтан пікіріңіз жалпы қорытынды болады да, іс комиссияға өтеді. Мәтінді кейін өтініш беруші де оқиды, онда өзіңізді атамаңыз. Қол қоюды тоқтатсаңыз, пікір сақталады, ал іс сізде қалады.
  ru: Вы единственный эксперт, поэтому ваше заключение станет общим, и дело уйдёт в комиссию. Позже текст прочитает и заявитель, не называйте в нём себя. Если прервать подписание, заключение сохранится, а дело останется у вас.
  en: You are the only expert, so your opinion is filed as the conclusion, and the case goes to the commission. The applicant reads the text later, so do not name yourself. If you cancel the signing, the opinion is kept and the case stays with you.
sole-opinion-done:
  kk: Пікіріңіз жалпы қорытынды ретінде ұсынылды
  ru: Ваше заключение представлено как общее
  en: Your opinion is filed as the conclusion
opinion-not-concluded:
  kk: Пікіріңіз жазылды, бірақ жалпы қорытынды ретінде ұсынылмады
  ru: Ваше заключение записано, но не представлено как общее
  en: Your opinion is recorded, but not filed as the conclusion
opinion-not-concluded-how:
  kk: "{0} Іс комиссияға өткен жоқ."
  ru: "{0} Дело не ушло в комиссию."
  en: "{0} The case has not gone to the commission."
