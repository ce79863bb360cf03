# Headings in a report, where the act has no word of its own.
members: {kk: Қатысқандар, ru: Участвовали, en: Who took part}
