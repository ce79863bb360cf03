# Reference amounts, such as the MCI, that the state sets for a year or from a given day. An operator's own figures override
# these. They are entered on an act's page, or in a file of the same format named by REGLAMENT_FIGURES.
mci:
  title: {kk: "Айлық есептік көрсеткіш", ru: "Месячный расчётный показатель", en: "Monthly calculation index"}
  yearly: true
  since:
    2015-01-01: {tenge: "1982", source: &law-2015 {kk: "«2015–2017 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2015–2017 годы»", en: "Law on the republican budget for 2015-2017"}}
    2016-01-01: {tenge: "2121", source: &law-2016 {kk: "«2016–2018 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2016–2018 годы»", en: "Law on the republican budget for 2016-2018"}}
    2017-01-01: {tenge: "2269", source: &law-2017 {kk: "«2017–2019 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2017–2019 годы»", en: "Law on the republican budget for 2017-2019"}}
    2018-01-01: {tenge: "2405", source: &law-2018 {kk: "«2018–2020 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2018–2020 годы»", en: "Law on the republican budget for 2018-2020"}}
    2019-01-01: {tenge: "2525", source: &law-2019 {kk: "«2019–2021 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2019–2021 годы»", en: "Law on the republican budget for 2019-2021"}}
    2020-01-01: {tenge: "2651", source: &law-2020 {kk: "«2020–2022 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2020–2022 годы»", en: "Law on the republican budget for 2020-2022"}}
    2020-04-01: {tenge: "2778", source: &law-2020-april {kk: "«2020 жылға арналған республикалық бюджет туралы» Заң, сәуірдегі өзгерісімен", ru: "Закон «О республиканском бюджете на 2020 год» с апрельским изменением", en: "Law on the republican budget for 2020, as changed in April"}}
    2021-01-01: {tenge: "2917", source: &law-2021 {kk: "«2021–2023 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2021–2023 годы»", en: "Law on the republican budget for 2021-2023"}}
    2022-01-01: {tenge: "3063", source: &law-2022 {kk: "«2022–2024 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2022–2024 годы»", en: "Law on the republican budget for 2022-2024"}}
    2022-04-01: {tenge: "3180", source: &law-2022-april {kk: "«2022–2024 жылдарға арналған республикалық бюджет туралы» Заң, сәуірдегі өзгерісімен, жәрдемақылар үшін", ru: "Закон «О республиканском бюджете на 2022–2024 годы» с апрельским изменением, для пособий", en: "Law on the republican budget for 2022-2024, as changed in April, for benefits"}}
    2023-01-01: {tenge: "3450", source: &law-2023 {kk: "«2023–2025 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2023–2025 годы»", en: "Law on the republican budget for 2023-2025"}}
    2024-01-01: {tenge: "3692", source: &law-2024 {kk: "«2024–2026 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2024–2026 годы»", en: "Law on the republican budget for 2024-2026"}}
    2025-01-01: {tenge: "3932", source: &law-2025 {kk: "«2025–2027 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2025–2027 годы»", en: "Law on the republican budget for 2025-2027"}}
    2026-01-01: {tenge: "4325", source: &law-2026 {kk: "«2026–2028 жылдарға арналған республикалық бюджет туралы» Заң", ru: "Закон «О республиканском бюджете на 2026–2028 годы»", en: "Law on the republican budget for 2026-2028"}}
subsistence-minimum:
  title: {kk: "Ең төмен күнкөріс деңгейі", ru: "Прожиточный минимум", en: "National subsistence minimum"}
  yearly: true
  # The values marked as assumed were not compared with a published source.
  since:
    2015-01-01: {tenge: "21364", source: *law-2015}
    2016-01-01: {tenge: "22859", source: *law-2016}
    2017-01-01: {tenge: "24459", source: *law-2017}
    2018-01-01: {tenge: "28284", source: *law-2018}
    2019-01-01: {tenge: "29698", assumed: true, source: *law-2019}
    2020-01-01: {tenge: "31183", source: *law-2020}
    2020-04-01: {tenge: "32668", assumed: true, source: *law-2020-april}
    2021-01-01: {tenge: "34302", source: *law-2021}
    2022-01-01: {tenge: "36018", source: *law-2022}
    2022-04-01: {tenge: "37389", source: *law-2022-april}
    2023-01-01: {tenge: "40567", source: *law-2023}
    2024-01-01: {tenge: "43407", assumed: true, source: *law-2024}
    2025-01-01: {tenge: "46228", assumed: true, source: *law-2025}
    2026-01-01: {tenge: "50851", source: *law-2026}
minimum-south-kazakhstan:
  title: {kk: "Оңтүстік Қазақстан облысының ең төмен күнкөріс деңгейі", ru: "Прожиточный минимум Южно-Казахстанской области", en: "Subsistence minimum of South Kazakhstan region"}
  yearly: true
  elsewhere: regional-minimum
  # The statistics bodies set each region's figure quarterly. We have no source for those, so the national figure is the default.
  since:
    2015-01-01: {tenge: "21364", assumed: true, source: *law-2015}
    2016-01-01: {tenge: "22859", assumed: true, source: *law-2016}
    2017-01-01: {tenge: "24459", assumed: true, source: *law-2017}
    2018-01-01: {tenge: "28284", assumed: true, source: *law-2018}
regional-minimum:
  title: {kk: "Өңірдің ең төмен күнкөріс деңгейі", ru: "Прожиточный минимум региона", en: "Subsistence minimum of the region"}
  yearly: true
poverty-line:
  title: {kk: "Кедейлік шегі", ru: "Черта бедности", en: "Poverty line"}
  # Each region sets its own for every quarter (Social Code, article 120, paragraph 4).
  quarterly: true
