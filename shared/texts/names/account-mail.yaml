# The parts of the e-mail that tells an account's holder about a change. account-changes.yaml has the change itself.
title: {kk: Кабинетіңіздегі өзгеріс, ru: Изменение в вашем кабинете, en: A change to your account}
official: {kk: "Қызметкер: {name}", ru: "Сотрудник: {name}", en: "Official: {name}"}
if-not-you:
  kk: Мұны сіз жасамаған және сұрамаған болсаңыз, дереу мекеме басшысына хабарласыңыз. ЭЦҚ-ңыз болса, онымен кіріп, жаңа құпиясөз таңдаңыз.
  ru: Если вы этого не делали и не просили, сразу обратитесь к руководителю учреждения. Если у вас есть ЭЦП, войдите с ней и выберите новый пароль.
  en: If you neither did this nor asked for it, contact the head of the office at once. If you have an EDS, log in with it and choose a new password.
