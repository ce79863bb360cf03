# The questions of the check in bundled procedures whose released editions have no `checklist`. They only record what the
# executor found, and move no step or deadline. So they stand beside the editions, whose digests stay, and apply to running cases.
karaganda-2019/infrastructure:
  - code: conditions
    paragraph: "annex 2 §5.2"
    title:
      kk: Жоба мемлекеттік қызмет көрсету шарттарына сәйкес келе ме?
      ru: Соответствует ли проект условиям оказания государственной услуги?
      en: Does the project meet the conditions of the service?
  - code: other-support
    paragraph: "annex 2 §5.2"
    title:
      kk: Өтініш беруші басқа мемлекеттік бағдарламаларға қатыса ма немесе даму институттары арқылы мемлекеттік қолдау ала ма?
      ru: Участвует ли заявитель в других госпрограммах или получает господдержку через институты развития?
      en: Does the applicant take part in other state programmes, or get state support through development institutes?
  - code: priority-sector
    paragraph: "annex 2 §5.2"
    title:
      kk: Жоба өңір үшін басым экономика секторында іске асырыла ма?
      ru: Реализуется ли проект в приоритетном для региона секторе экономики?
      en: Is the project in a sector of the economy that is a priority for the region?
  - code: list-of-projects
    paragraph: "annex 2 §5.2"
    title:
      kk: Жоба ӨҮК қарайтын жобалар тізіміне енгізілді ме?
      ru: Включён ли проект в перечень проектов на рассмотрение РКС?
      en: Is the project on the list of projects for the regional coordination council?
