# The types of values in expressions.
number: {kk: сан, ru: число, en: a number}
date: {kk: күн, ru: дата, en: a date}
yes-no: {kk: иә немесе жоқ, ru: да или нет, en: a yes or no}
choice: {kk: нұсқа, ru: вариант, en: an option}
text: {kk: мәтін, ru: текст, en: a text}
