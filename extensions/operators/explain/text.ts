import { counted } from '../../../reports/text.ts';
import { inert, wrapped } from '../../../reports/wrapping.ts';
import type { ExplanationDocument, ShownProblem, ShownQuestion, ShownRow, ShownStep } from './document.ts';
import { listed, sentence } from './words.ts';

const INDENT = 12;

/** An explanation for a terminal. Statements and links stay whole, so that they can be copied. */
export function explanationText(document: ExplanationDocument): string {
  const { problems, doubts, notes, passed = [], unchecked = [] } = document;
  const asked = [...problems, ...doubts].map(({ question }) => question?.statement);
  const next = (question: ShownQuestion | undefined, nth: number) =>
    question === undefined || asked.indexOf(question.statement) < nth
      ? []
      : labelled('next', [
          `${question.statement};`,
          flowing(`It tells ${question.tells}. Add its answer to the text.`),
        ]);
  const blocks = [
    ...problems.map((each, nth) => [
      wrapped(`${nth + 1}. ${each.what}`, 3),
      ...problemLines(each),
      ...next(each.question, nth),
    ]),
    ...doubts.map(({ text, rows = [], question }, nth) => [
      wrapped(text, 0),
      ...labelled('rows', rows.flatMap(rowLines)),
      ...next(question, problems.length + nth),
    ]),
    ...(passed.length === 0 ? [] : [bulleted('Checked:', passed), bulleted('Not checked:', unchecked)]),
    ...notes.map((note) => [wrapped(`note: ${note}`)]),
    [wrapped(verdictText(document))],
  ];
  return inert(blocks.map((lines) => lines.join('\n')).join('\n\n'));
}

function verdictText({ verdict, problems, seen, profile }: ExplanationDocument): string {
  const looked = seen.length === 0 ? '' : ` Looked at ${listed(seen)}, by the rules of ${profile}.`;
  if (verdict === 'healthy') return `These checks found no problem.${looked}`;
  if (verdict === 'unknown') return `unknown: this does not tell whether anything is wrong.${looked}`;
  const passing = problems.filter(({ ends }) => ends === 'by itself').length;
  return `${counted(problems.length, 'problem')}${passing === 0 ? '' : `, ${passing} of which will pass`}.${looked}`;
}

function bulleted(heading: string, items: readonly string[]): readonly string[] {
  return [heading, ...items.map((item) => wrapped(`- ${item}`))];
}

/** Lines under one label. */
function labelled(label: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, nth) => `${(nth === 0 ? `   ${label}` : '').padEnd(INDENT)}${line}`);
}

function flowing(text: string): string {
  return wrapped(text, INDENT);
}

function problemLines(problem: ShownProblem): readonly string[] {
  const { rows, messages, why, links, outlook, ends, remedies, holdsIf, lookAt } = problem;
  const holds = holdsIf.length === 0 ? [] : [flowing(`This holds if ${listed(holdsIf)}.`)];
  const quotations = messages.map((text) => flowing(`"${text}"`));
  const first = ends === 'by itself' ? 'sooner' : 'remedy';
  return [
    ...labelled('rows', rows.flatMap(rowLines)),
    ...labelled('quoted', quotations),
    ...labelled('why', [flowing(why), ...links]),
    ...labelled('outlook', [flowing(outlook), ...holds]),
    ...remedies.flatMap((steps, nth) => labelled(nth === 0 ? first : 'or', steps.flatMap(stepLines))),
    ...labelled('look', lookAt === undefined ? [] : [flowing(lookAt)]),
  ];
}

function rowLines({ line, statement, cells }: ShownRow, nth: number, all: readonly ShownRow[]): readonly string[] {
  const before = all[nth - 1];
  const isFirst = before === undefined || before.line !== line || before.statement !== statement;
  const source = [statement ?? 'the answer', ...(line === undefined ? [] : [`at line ${line}`])].join(' ');
  const text = Object.entries(cells).map(([name, cell]) => `${name}=${cell.replaceAll(' ', '\u00A0')}`);
  return [
    ...(isFirst ? [flowing(`${source}:`)] : []),
    `  ${wrapped(text.join(' '), INDENT + 4).replaceAll('\u00A0', ' ')}`,
  ];
}

function stepLines({ text, statements = [] }: ShownStep, nth: number): readonly string[] {
  return [flowing(sentence(nth === 0 ? text : `and ${text}`)), ...statements.map((statement) => `  ${statement};`)];
}
