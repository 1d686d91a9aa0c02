import type { Command } from '../../../model/scenario.ts';
import { clip, counted } from '../../../reports/text.ts';
import { type Both, type CanonicalRow, type Difference, EXISTS, type State } from '../index.ts';

const LONGEST_VALUE = 100;

const nouns: Partial<Record<Command['do'], string>> = {
  ...{ load: 'the load', beginLoad: 'the start of the load', commitLoad: 'the commit', createTable: 'the new table' },
  ...{ query: 'the query', readTable: 'the query', readReplica: 'the read', restore: 'the restore' },
};

const verbs = new Map<string, (noun: string) => string>([
  ['refused', (noun) => `refuses ${noun}`],
  ['done', (noun) => `accepts ${noun}`],
  ['VISIBLE', (noun) => `publishes ${noun}`],
  ['COMMITTED', (noun) => `accepts ${noun} without publishing`],
  ['listed', (noun) => `returns rows for ${noun}`],
  ['indefinite', (noun) => `gives ${noun} no definite answer`],
]);

/** The step `settle` ends all faults and waits. It answers with a list only if something is still wrong then. */
const recoveries = new Map([
  ['done', 'recovers'],
  ['listed', 'does not recover'],
]);

/** How a command ended, in a reader's words. */
export function outcomeText(outcome: string, command: Command | undefined): string {
  if (isSettling(command)) return recoveries.get(outcome) ?? outcome;
  return outcome === 'listed' ? 'returns rows' : outcome;
}

function isSettling(command: Command | undefined): boolean {
  return command?.do === 'unmodelled' && command.action === 'settle';
}

/** A difference in words: what the base does, and what the target does. */
export function sentenceOf(difference: Difference, states: Both<State>, command: Command | undefined): string {
  const [base, target] = predicates(difference, states, command);
  return `the base ${base}; the target ${target}`;
}

/** The same for a row that both builds had, and only one still has. */
export function removalOf({ name }: Difference, { base, target }: Both<State>): string {
  return target.has(name)
    ? `the target keeps ${name}${aside(target.get(name))}, which the base removes`
    : `the target removes ${name}, which the base keeps${aside(base.get(name))}`;
}

function predicates(difference: Difference, states: Both<State>, command: Command | undefined): [string, string] {
  const { subject, name, column } = difference;
  const [base, target] = [states.base.get(name), states.target.get(name)];
  const [was, is] = valueTexts(difference);
  const noun = (command && nouns[command.do]) ?? (command?.do === 'unmodelled' ? 'the step' : 'the statement');
  if (subject === 'answer' && column === 'Content') return [`returns ${was}`, `returns ${is}`];
  if (subject === 'answer' && column === 'Duration') return [`takes ${was} for ${noun}`, `takes ${is}`];
  if (column === 'UnhealthyReads') return [reading(difference.base), reading(difference.target)];
  if (subject === 'answer' && command?.do === 'unmodelled' && command.action === 'await')
    return [awaiting(base, `the awaited ${command.activity}`), awaiting(target, 'it')];
  if (
    subject === 'answer' &&
    isSettling(command) &&
    [base, target].every((row) => recoveries.has(row?.cells.Outcome ?? ''))
  )
    return [
      `${outcomeText(difference.base, command)} once all faults have ended`,
      outcomeText(difference.target, command),
    ];
  if (subject === 'answer') return [answering(base, noun), answering(target, 'it')];
  if (subject === 'listing') return [`lists ${column} ${was}`, `lists ${is}`];
  if (subject === 'order') return ordering(difference);
  if (column === EXISTS)
    return base === undefined
      ? [`has no ${name}`, `has it${aside(target)}`]
      : [`has ${name}${aside(base)}`, 'does not'];
  if (column === 'State') return [`has ${name} ${was}${reason(base)}`, `has it ${is}${reason(target)}`];
  return [`shows ${column} ${was} for ${name}`, `shows ${is}`];
}

function ordering({ name, column, base, target }: Difference): [string, string] {
  const [verb, order] = [name.startsWith('call of ') ? 'call' : 'tell', name.replace(/^(order for|call of) /, '')];
  if (column === EXISTS)
    return base === 'yes' ? [`${verb}s ${order}`, 'does not'] : [`does not ${verb} ${order}`, 'does'];
  if (column === 'Sent') return [`tells ${order} ${counted(Number(base), 'time')}`, counted(Number(target), 'time')];
  return [`${verb}s ${order} with ${column} ${valueText(base)}`, `with ${valueText(target)}`];
}

function reading(flaws: string): string {
  return flaws === '' ? 'reads only healthy replicas' : `reads a replica that is ${valueText(flaws)}`;
}

/** Such a wait is refused by the kit when it runs out, and not by the build. */
function awaiting(row: CanonicalRow | undefined, activity: string): string {
  return row?.cells.Outcome === 'done' ? `begins ${activity}` : `does not begin ${activity} in time`;
}

function answering(row: CanonicalRow | undefined, noun: string): string {
  return `${verbs.get(row?.cells.Outcome ?? 'indefinite')?.(noun) ?? `answers ${noun}`}${reason(row)}`;
}

/** A longer message is quoted whole, below the steps. */
function reason(row: CanonicalRow | undefined): string {
  return row?.cells.Error && row.cells.Error.length <= LONGEST_VALUE ? ` ("${row.cells.Error}")` : '';
}

function aside(row: CanonicalRow | undefined): string {
  return ` (${briefOf(row)})`;
}

/** The first cells of a row. */
export function briefOf(row: CanonicalRow | undefined): string {
  if (row === undefined) return 'not there';
  const cells = Object.entries(row.cells).slice(0, 3);
  if (cells.length === 0) return 'there';
  return cells
    .map(([column, value]) => (/^(State|Type|Status)$/.test(column) ? value : `${column} ${valueText(value)}`))
    .join(', ');
}

/** The value of a cell, cut to fit a line. */
export function valueText(value: string): string {
  return clip(value || 'none', LONGEST_VALUE);
}

/** Two values that differ. Long ones lose their common start, so that the difference is not cut off. */
export function valueTexts({ base, target }: Both<string>): [base: string, target: string] {
  let common = 0;
  while (common < base.length && base[common] === target[common]) common += 1;
  const from =
    Math.max(base.length, target.length) > LONGEST_VALUE ? base.lastIndexOf(' ', common - LONGEST_VALUE / 4) : 0;
  const text = (value: string): string => valueText(from > 0 ? `...${value.slice(from)}` : value);
  return [text(base), text(target)];
}
