procedures:
  targeted-assistance: {kk: "Атаулы әлеуметтік көмек", ru: "Адресная социальная помощь", en: "Targeted social assistance"}
summaries:
  targeted-assistance:
    kk: "Табысы кедейлік шегінен аспайтын отбасына тоқсанның соңына дейін ай сайын төленетін ақша."
    ru: "Деньги каждый месяц до конца квартала для семьи, доход которой не выше черты бедности."
    en: "Money every month until the end of the quarter, for a family whose income is not above the poverty line."
eligibility:
  targeted-assistance:
    kk: "Жан басына шаққандағы табысы өңірдің кедейлік шегінен аспайтын азаматтар, қандастар, босқындар, сондай-ақ Қазақстанда тұрақты тұратын шетелдіктер мен азаматтығы жоқ адамдар."
    ru: "Граждане, кандасы, беженцы, а также постоянно живущие в Казахстане иностранцы и лица без гражданства, у которых доход на человека не выше черты бедности региона."
    en: "Citizens, kandas, refugees, and foreigners and stateless people who live in Kazakhstan permanently, if their income per person is not above the region's poverty line."
totals:
  income: previous-quarter
compared_with_iin:
  born: date-of-birth
