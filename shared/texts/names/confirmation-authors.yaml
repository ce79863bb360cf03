# Who sent a command that waits, if it was no official.
counter-password: {kk: "Өтініш беруші, кеңседе алынған құпиясөзбен", ru: "Заявитель, с паролем, полученным в канцелярии", en: "The applicant, with a password from the counter"}
