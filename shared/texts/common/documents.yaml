problems:
  file-not-uploaded:
    title: {kk: "Мұндай файл жүктелмеген", ru: "Такой файл не загружен", en: "No such file has been uploaded"}
    fix: {kk: "Файлды қайта тіркеңіз.", ru: "Приложите файл ещё раз.", en: "Attach the file again."}
  file-not-confirmed:
    title: {kk: "Файлдың жүктелгені әлі расталмады", ru: "Загрузка файла ещё не подтверждена", en: "The file's upload is not confirmed yet"}
    fix: {kk: "Бір минуттан кейін қайта жіберіңіз.", ru: "Отправьте ещё раз через минуту.", en: "Send it again in a minute."}
  not-complete-yet:
    title:
      kk: Құжат әлі толық емес
      ru: Документ ещё не завершён
      en: The document isn't complete yet
    fix:
      kk: Барлығы қол қойып, құжат берілгеннен кейін осы код оны ашады.
      ru: Этот код откроет документ, когда все его подпишут и он будет выдан.
      en: This code opens it once everybody has signed and it was issued.
  replaced:
    title:
      kk: Бұл құжат түзетілді, оның орнына {day} күні жаңасы жасалды
      ru: "Этот документ исправлен: {day} вместо него составлен новый"
      en: This document was corrected, and a new one was issued on {day}
    fix:
      kk: Жаңа құжатты оны бергендерден сұраңыз; оның өз коды бар.
      ru: Попросите новый документ у тех, кто его выдал; у него свой код.
      en: Ask for the new document where you got this one. It has its own code.
  never-completed:
    title:
      kk: Бұл шарт жасалған жоқ
      ru: Этот договор не был заключён
      en: This contract was never concluded
    fix:
      kk: Өтініш беруші одан бас тартты немесе оған мерзімінде қол қойылмады. Мұндай қағазға сенбеңіз.
      ru: Заявитель от него отказался, или его не подписали в срок. Не полагайтесь на такую бумагу.
      en: The applicant declined it, or it wasn't signed in time. Don't rely on this document.
  damaged-file:
    title: {kk: "Файл бүлінген немесе толық емес", ru: "Файл повреждён или неполон", en: "The file is damaged or incomplete"}
    fix:
      kk: "Файлды қайта жүктеп алыңыз немесе құжатты қайта сканерлеңіз. Ашылатынын тексеріп, қайта тіркеңіз."
      ru: "Скачайте файл заново или снова отсканируйте документ. Проверьте, что он открывается, и приложите ещё раз."
      en: "Download the file or scan the document again. Check that it opens, and attach it again."
  file-has-password:
    title: {kk: "Файл құпиясөзбен қорғалған", ru: "Файл защищён паролем", en: "The file is protected by a password"}
    fix:
      kk: "Файлды құпиясөзбен ашып, «Басып шығару», одан кейін «PDF ретінде сақтау» пәрменін таңдаңыз. Жаңа файлды тіркеңіз."
      ru: "Откройте файл с паролем, выберите «Печать», затем «Сохранить как PDF». Приложите новый файл."
      en: "Open the file with its password, choose Print and then Save as PDF. Attach the new file."
  paper-takes-too-much:
    title:
      kk: "Құжатты дайындау тым көп уақыт не жад алады"
      ru: "Подготовка документа требует слишком много времени или памяти"
      en: "Preparing the document takes too much time or memory"
    fix:
      kk: "Жүйе операторына хабарлаңыз: осы құжаттың үлгісін тексеру керек."
      ru: "Сообщите оператору системы: нужно проверить шаблон этого документа."
      en: "Tell the system's operator: the template of this document needs to be checked."
  too-many-files:
    title: {kk: "Бір құжатта файл тым көп", ru: "В одном документе слишком много файлов", en: "One document has too many files"}
    detail: {kk: "Ең көбі {files} файл болуы мүмкін.", ru: "Наибольшее число файлов: {files}.", en: "A document can have at most {files} files."}
    fix:
      kk: "Артық файлдарды алып тастаңыз немесе бірнеше бетті бір PDF файлына сканерлеңіз."
      ru: "Уберите лишние файлы или отсканируйте несколько страниц в один PDF."
      en: "Remove some files, or scan several pages into one PDF."
  file-has-no-pages:
    title: {kk: "Файлда бірде-бір бет жоқ", ru: "В файле нет ни одной страницы", en: "The file has no pages"}
    fix:
      kk: "Құжатты қайта сақтаңыз немесе сканерлеңіз. Беттері көрінетінін тексеріп, қайта тіркеңіз."
      ru: "Сохраните или отсканируйте документ заново. Проверьте, что страницы видны, и приложите ещё раз."
      en: "Save or scan the document again. Check that its pages show, and attach it again."
  unprintable-signs:
    title: {kk: "Мәтінде құжатқа басылмайтын таңбалар бар", ru: "В тексте есть знаки, которые нельзя напечатать в документе", en: "The text has signs that can't be printed in the document"}
    fix:
      kk: "Мына таңбаларды сөзбен жазыңыз немесе өшіріңіз: {signs}."
      ru: "Замените эти знаки словами или удалите их: {signs}."
      en: "Replace these signs with words, or delete them: {signs}."
  unknown-format:
    title: {kk: Файлдың пішімі танылмады, ru: Формат файла не распознан, en: The format of the file isn't known}
    detail: {kk: "{kind:refused_files} Содан кейін қайталап көріңіз.", ru: "{kind:refused_files} Затем попробуйте снова.", en: "{kind:refused_files} Then try again."}
    fix:
      kk: PDF, JPEG немесе PNG файлын жүктеңіз; атауы емес, мазмұны тексеріледі.
      ru: Загрузите файл PDF, JPEG или PNG; проверяется содержимое, а не имя.
      en: Upload a PDF, JPEG or PNG. The format is detected from the content, not from the file name.
