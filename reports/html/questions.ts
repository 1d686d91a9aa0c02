import type { Question } from '../story/laws.ts';
import { type Content, html, type Markup, table } from './markup.ts';

/** What a pure decision was asked. Of a further question only what differs from the first is shown. */
export function questionTables(questions: readonly Question[]): Markup[] {
  return questions.map(({ law, answers, given }, nth) => {
    const first = nth > 0 && questions[0]?.law === law ? questions[0].given : undefined;
    const rows = Object.keys({ ...first, ...given })
      .filter((name) => given[name] !== first?.[name])
      .map((name) => [name, html`<code>${marked(given[name] ?? '(none)', first?.[name])}</code>`]);
    const heading =
      first === undefined ? `The target was asked: ${answers.name}` : `Question ${nth + 1} is like question 1`;
    return html`<h4>${heading}${first && rows.length > 0 && ', except for'}</h4>${rows.length > 0 && table('Arguments', ['Argument', 'Value'], rows)}`;
  });
}

/** Marks the words between the beginning and the end that two texts share. */
function marked(text: string, before: string | undefined): Content {
  if (before === undefined) return text;
  const [words, others] = [wordsOf(text), wordsOf(before)];
  const start = sharedStart(words, others);
  const end = words.length - sharedStart(words.slice(start).reverse(), others.slice(start).reverse());
  return [
    words.slice(0, start).join(''),
    html`<mark>${words.slice(start, end).join('')}</mark>`,
    words.slice(end).join(''),
  ];
}

function wordsOf(text: string): string[] {
  return text.match(/\w+|./gsu) ?? [];
}

function sharedStart(words: readonly string[], others: readonly string[]): number {
  const parting = words.findIndex((word, nth) => word !== others[nth]);
  return parting < 0 ? words.length : parting;
}
