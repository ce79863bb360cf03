# Why a member is recused from an agenda item without having asked for it.
party: {kk: іс өзіне қатысты, ru: личная заинтересованность, en: the case concerns this member}
checker: {kk: істі өзі тіркеген немесе тексерген, ru: участие в регистрации или проверке дела, en: registered or checked the case}
