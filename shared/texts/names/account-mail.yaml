# The parts of the e-mail that tells an account's holder about a change. account-changes.yaml has the change itself.
title: {kk: Кабинетіңіздегі өзгеріс, ru: Изменение в вашем кабинете, en: A change to your account}
official: {kk: "Қызметкер: {name}", ru: "Сотрудник: {name}", en: "Official: {name}"}
if-not-you:
  kk: Мұны сіз жасамаған және сұрамаған болсаңыз, ЭЦҚ-мен кіріп, жаңа құпиясөз таңдаңыз немесе мекеме басшысына хабарласыңыз.
  ru: Если вы этого не делали и не просили, войдите с ЭЦП и выберите новый пароль или обратитесь к руководителю учреждения.
  en: If you neither did this nor asked for it, log in with your EDS and choose a new password, or contact the head of the office.
