commands:
  remove-scan:
    section: mistake
    routine: true
    title: {kk: "Файлды істен алып тастау", ru: "Убрать файл из дела", en: "Remove the file from the case"}
    effect:
      kk: Бұл істе файлды енді ешкім аша алмайды, оны қалпына келтіру мүмкін емес. Істе оны кім және не үшін алып тастағаны сақталады.
      ru: В этом деле файл больше никто не откроет, восстановить его нельзя. В деле останется, кто и почему его убрал.
      en: Nobody can open the file in this case again, and it cannot be restored. The case records who removed it and why.
    done: {kk: "Файл істен алып тасталды", ru: "Файл убран из дела", en: "The file is removed from the case"}
    fields:
      document: {title: {kk: "Құжат", ru: "Документ", en: "Document"}}
      reason: {title: {kk: "Файл неге артық", ru: "Почему файл лишний", en: "Why the file does not belong here"}}
  annul-registration:
    section: mistake
    routine: true
    title: {kk: "Тіркеудің күшін жою", ru: "Аннулировать регистрацию", en: "Annul the registration"}
    effect:
      kk: ЖСН-ді түзетуге болмайды. Бұл іс аяқталып, бөтен адамның кабинетінен, журналдан және есептерден алынады. Содан кейін кеңсе өтінішті дұрыс ЖСН-мен, бұрынғы қабылдау уақытымен қайта тіркейді.
      ru: ИИН исправить нельзя. Это дело завершится и исчезнет из чужого кабинета, журнала и отчётов. Затем канцелярия зарегистрирует заявление заново, с верным ИИН и прежним временем приёма.
      en: An IIN cannot be edited. This case ends and leaves the other person's cabinet, the register and the reports. A clerk then registers the application again, with the right IIN and the original time of receipt.
    done: {kk: "Тіркеудің күші жойылды", ru: "Регистрация аннулирована", en: "The registration is annulled"}
    fields:
      reason: {title: {kk: "Қате қалай анықталды", ru: "Как обнаружилась ошибка", en: "How the mistake was found"}}

problems:
  signed-form-not-removable:
    title: {kk: "Қол қойылған өтінішті алып тастауға болмайды", ru: "Подписанное заявление убрать нельзя", en: "The signed application form cannot be removed"}
    fix: {kk: "Өтініш беруші өтінішті кері қайтарып, жаңасын бере алады.", ru: "Заявитель может отозвать заявление и подать новое.", en: "The applicant can withdraw the application and file a new one."}
  online-application-not-annullable:
    title: {kk: "Бұл өтінішті өтініш беруші өз кабинетінен берген", ru: "Заявитель подал это заявление из своего кабинета", en: "The applicant filed this application in their own cabinet"}
    detail: {kk: "ЖСН қолмен терілмеген, сондықтан онда қате болмайды.", ru: "ИИН не вводили вручную, поэтому ошибки в нём нет.", en: "Nobody typed its IIN, so it cannot be wrong."}
    fix: {kk: "Өтініш керек болмаса, өтініш беруші оны кері қайтара алады.", ru: "Если заявление не нужно, заявитель может его отозвать.", en: "If the application is not wanted, the applicant can withdraw it."}
  successor-not-annullable:
    title: {kk: "Бұл істе күші жойылған шешім қайта қабылданады", ru: "В этом деле заново принимается отменённое решение", en: "This case makes a cancelled decision again"}
    detail: {kk: "ЖСН қолмен терілмеген, ол {number} ісінен көшірілген.", ru: "ИИН не вводили вручную: он перенесён из дела {number}.", en: "Nobody typed its IIN: it was copied from case {number}."}
    fix: {kk: "Іс бойынша шешім қабылдау керек. Қате туралы басшыға хабарлаңыз.", ru: "По делу нужно принять решение. Об ошибке сообщите руководителю.", en: "The case must be decided. Tell the head about any mistake."}
  annulment-too-late:
    title: {kk: "Тіркеудің күшін енді жоюға болмайды", ru: "Аннулировать регистрацию уже нельзя", en: "It is too late to annul the registration"}
    detail: {kk: "Іс бойынша шешім қабылданған: {decided_at}.", ru: "По делу принято решение: {decided_at}.", en: "The case was decided: {decided_at}."}
    fix: {kk: "Қате туралы басшыға хабарлап, қызметтік жазба қалдырыңыз.", ru: "Сообщите об ошибке руководителю и оставьте служебную заметку.", en: "Tell the head about the mistake, and leave a note in the case."}
