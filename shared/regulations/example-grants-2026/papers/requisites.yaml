# All of these are invented.
providers:
  ulgi-region:
    provider: {address: "Үлгі қаласы, Орталық алаң, 2", signatory: Гүлнар Омарова}
    national-institute:
      name: {kk: "Үлгі технологиялар институты (ойдан шығарылған)", ru: "Институт технологий Улги (вымышленный)", en: "Ulgi Institute of Technology (invented)"}
    complaints:
      to: {kk: "Үлгі облысының әкімдігі (ойдан шығарылған)", ru: "Акимат области Улги (вымышленный)", en: "Akimat of Ulgi region (invented)"}
      address: "Үлгі қаласы, Орталық алаң, 1"
