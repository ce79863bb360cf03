waiting-working: {kk: "Орындалып жатыр, күте тұрыңыз", ru: "Выполняется, подождите", en: "Working, please wait"}
waiting-uploading: {kk: "Файлдар жіберіліп жатыр", ru: "Файлы отправляются", en: "Sending the files"}
waiting-hide: {kk: "Жасыру", ru: "Скрыть", en: "Hide"}
done-of-total: {kk: "{0} / {1}", ru: "{0} из {1}", en: "{0} of {1}"}
list-being-granted:
  kk: "Тізімдегі адамдарға көмек тағайындалып жатыр"
  ru: "Людям из списка назначается помощь"
  en: "The people on the list are being granted the benefit"
