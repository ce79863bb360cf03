# How far the request for the result by e-mail has come.
result-mail-asked: {kk: "Іс аяқталғанда нәтиже эл. поштаға жіберіледі.", ru: "Когда дело завершится, результат придёт на эл. почту.", en: "The result will be sent by e-mail when the case ends."}
result-mail-sending: {kk: "Нәтиже эл. поштаға жіберіліп жатыр.", ru: "Результат отправляется на эл. почту.", en: "The result is being sent by e-mail."}
result-mail-sent: {kk: "Нәтиже туралы хат эл. поштаға жіберілді.", ru: "Письмо о результате отправлено на эл. почту.", en: "The e-mail about the result has been sent."}
result-mail-failed: {kk: "Нәтижені эл. поштаға жеткізу мүмкін болмады. Мекенжайды тексеріңіз.", ru: "Результат не удалось доставить на эл. почту. Проверьте адрес.", en: "The result could not be delivered by e-mail. Check the address."}
