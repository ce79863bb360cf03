# Which organisations count in the sheet. This file makes the second edition of the scale. Without it, the folder gives the
# first edition, under which earlier evaluations were opened and are still scored.

questions:                   # asked about each organisation of these kinds; while one is unanswered, the organisation counts
  state-control:
    paragraph: "§1"          # it rewords §5 of the Rules, whose item 5 defines "organisations"
    kinds: [joint-stock-company, llp]
    what: {kk: "Ұйымды мемлекет бақылай ма", ru: "Контролирует ли организацию государство", en: "Whether the state controls the company"}
    whom: {kk: "ұйым: акционерлер тізілімі немесе жарғы", ru: "организация: реестр акционеров или устав", en: "the organisation: its register of shareholders or its charter"}
  departure:
    paragraph: "annex 1 §1"
    kinds: [state-institution, state-enterprise, joint-stock-company, llp]
    what: {kk: "Ұйым есепті жылы жабылды ма немесе сатылды ма", ru: "Закрыта или продана ли организация в отчётном году", en: "Whether the organisation was closed or sold in the reporting year"}
    whom: {kk: "ұйымды басқарған мемлекеттік орган", ru: "государственный орган, управлявший организацией", en: "the state body that managed the organisation"}

not_counted:                 # follows a row's reason, with the number of such organisations
  kk: "есепті жылы саналмайтындар (жабылған, сатылған немесе мемлекет бақыламайтын)"
  ru: "не учтено в отчётном году (закрыты, проданы или не контролируются государством)"
  en: "not counted in the reporting year (closed, sold or not controlled by the state)"

# Each replaces the contradiction with the same code in scale.yaml, and the criteria follow its reading.
contradictions:
  - code: count-of-last-year
    about: {kk: "Өткен жылғы теріс нәтижелердің саны қайдан алынады (1)", ru: "Откуда берётся число отрицательных результатов прошлого года (1)", en: "Where the count of last year's negative results comes from (1)"}
    readings:
      - value: with-departed
        assumed: true
        says:
          kk: "Осы кезең үшін ұсынылған өткен жылғы нәтижелерден. Есепті жылы жабылған немесе сатылған ұйым өткен жылдың санына кіреді, ал есепті жылдың бірде-бір жолында саналмайды"
          ru: "Из результатов прошлого года, представленных за этот период. Организация, закрытая или проданная в отчётном году, входит в число прошлого года и не учитывается ни в одной строке отчётного"
          en: "From last year's results as they are reported for this period. An organisation that was closed or sold within the year counts in last year's number, and in no row of the reporting year"
      - {value: as-reported-now, assumed: true, says: {kk: "Тек жыл соңында қалған ұйымдар бойынша", ru: "Только по организациям, оставшимся на конец года", en: "Only from the organisations that remain at the year's end"}}
      - {value: as-approved-then, assumed: true, says: {kk: "Өткен жылғы бекітілген парақтан", ru: "Из утверждённого листа прошлого года", en: "From the sheet that was approved for the year before"}}
    in_use: with-departed
    why:
      kk: "Өлшемшарт шығынды ұйымдардың санын салыстырады, ал олардың бірін жабу немесе сату бұл санды азайтады"
      ru: "Критерий сравнивает число убыточных организаций, а закрытие или продажа одной из них это число уменьшает"
      en: "The criterion compares the number of loss-makers, and closing or selling one of them lowers that number"
