// Searches SECTIONS (see offline.py). MkDocs' own search needs a web server, and knows no Kazakh.
// A word matches by its beginning, because Kazakh and Russian inflect with endings.
const MAX_RESULTS = 50;
const EXCERPT_LENGTH = 240;
// Common endings are cut from the query: the English and Kazakh plurals, and Russian cases.
const ENDING_PATTERN = /(?<=\p{L}{4})(?:ies|s|y|[лдт][ае]р\p{L}*|[ая]ми|[ая]х|[ое]в|[аеиоуыьэюяй]{1,2})$/u;
// Not every keyboard has these letters.
const PLAIN_LETTERS = { ә: "а", ғ: "г", қ: "к", ң: "н", ө: "о", ұ: "у", ү: "у", һ: "х", і: "и", ё: "е" };

const normalise = (text) => text.toLowerCase().replace(/[әғқңөұүһіё]/g, (letter) => PLAIN_LETTERS[letter]);
const index = SECTIONS.map((section) => ({ section, title: normalise(section.title), text: normalise(section.text) }));

function compilePatterns(query) {
  const words = normalise(query).match(/[\p{L}\d_]+(?:-[\p{L}\d_]+)*/gu) ?? [];
  return words.map((word) => new RegExp(`(?<![\\p{L}\\d])${word.replace(ENDING_PATTERN, "")}\\p{L}*`, "gu"));
}

// Every word must occur. A heading counts most, and the reference comes after the pages that explain.
function scoreSection({ section, title, text }, patterns, phrase) {
  const scores = patterns.map((pattern) => (title.match(pattern) ? 4 : 0) + Math.log1p(text.match(pattern)?.length ?? 0));
  if (!scores.length || scores.includes(0)) return 0;
  const score = scores.reduce((sum, part) => sum + part) + (title === phrase ? 8 : 0) + (text.includes(phrase) ? 1 : 0);
  return section.location.startsWith("reference/") ? score / 2 : score;
}

function createElement(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

function renderExcerpt({ section, text }, patterns) {
  const anyWord = new RegExp(patterns.map((pattern) => pattern.source).join("|"), "gu");
  const start = text.lastIndexOf(" ", text.search(anyWord) - EXCERPT_LENGTH / 3) + 1;
  const excerpt = section.text.slice(start, start + EXCERPT_LENGTH);
  const paragraph = createElement("p", start ? "… " : "");
  let shown = 0;
  for (const match of normalise(excerpt).matchAll(anyWord)) {
    const end = match.index + match[0].length;
    paragraph.append(excerpt.slice(shown, match.index), createElement("mark", excerpt.slice(match.index, end)));
    shown = end;
  }
  paragraph.append(excerpt.slice(shown), start + EXCERPT_LENGTH < text.length ? "…" : "");
  return paragraph;
}

function renderResult(entry, patterns) {
  const { page, title, location } = entry.section;
  const link = createElement("a", page === title ? title : `${page} › ${title}`);
  link.href = location;
  return createElement("li", link, renderExcerpt(entry, patterns));
}

function describeCount(count) {
  if (count > MAX_RESULTS) return `${count} sections match. These are the best ${MAX_RESULTS}.`;
  return ["Nothing matches. Try fewer words, or only their beginnings.", "One section matches."][count] ?? `${count} sections match.`;
}

function showResults(query) {
  const patterns = compilePatterns(query);
  const phrase = normalise(query.trim());
  const found = index
    .map((entry) => ({ ...entry, score: scoreSection(entry, patterns, phrase) }))
    .filter((entry) => entry.score)
    .sort((first, second) => second.score - first.score);
  document.querySelector("[role=status]").textContent = phrase ? describeCount(found.length) : "Type a word to search for.";
  document.querySelector("#results").replaceChildren(...found.slice(0, MAX_RESULTS).map((entry) => renderResult(entry, patterns)));
}

const input = document.querySelector("[name=q]");
input.value = new URLSearchParams(location.search).get("q") ?? "";
input.addEventListener("input", () => {
  showResults(input.value);
  history.replaceState(null, "", `?${new URLSearchParams({ q: input.value })}`);
});
input.focus();
showResults(input.value);
