import type { RunResult, SituationResult } from '../engine/index.ts';
import { type Block, foldedBlocks, section, tableBlock } from './document/blocks.ts';
import { counted } from './text.ts';

/** How many situations of the plan and how many combinations a run has reached; nothing for a target that has neither. */
export function reachedText({ situations = [], reach }: Pick<RunResult, 'situations' | 'reach'>): readonly string[] {
  if (situations.length === 0) return reach === undefined ? [] : [`covered ${shareText(reach)}`];
  const reached = situations.filter(({ reason }) => reason === undefined).length;
  const part = reached === situations.length ? 'all' : `only ${reached} of`;
  return [
    `covered ${part} ${counted(situations.length, 'scripted goal')}${reach === undefined ? '' : ` and ${shareText(reach)}`}`,
  ];
}

/** Which core promises were put to the test on a running cluster and why the others were not, and which combinations were met. */
export function situationLines({ situations = [], reach }: Pick<RunResult, 'situations' | 'reach'>): readonly string[] {
  const combinations = reach === undefined ? [] : [reachLine(reach)];
  if (situations.length === 0) return combinations;
  const reached = situations.filter(({ reason }) => reason === undefined);
  const tested = groups(reached, ({ subject }) => subject).map(([subject, each]) => `${subject} (${each.length})`);
  const missed = situations.filter(({ reason }) => reason !== undefined);
  return [
    `covered ${reached.length} of ${situations.length} scripted goals${tested.length === 0 ? '' : ': '}${tested.join(', ')}`,
    ...groups(missed, ({ reason = '' }) => reason).map(([reason, each]) => `not covered, as ${reason}: ${named(each)}`),
    ...combinations,
  ];
}

type Reach = NonNullable<RunResult['reach']>;

/** So many of the combinations that were not met are named. The file `report.json` has all. */
const MOST_NAMED = 12;

function shareText({ known, missed }: Reach): string {
  return `${Math.floor((100 * (known - missed.length)) / known)} % of ${known} combinations`;
}

function reachLine(reach: Reach): string {
  const { missed } = reach;
  const some = missed.filter((_, nth) => nth % Math.ceil(missed.length / MOST_NAMED) === 0);
  const met = `met ${shareText(reach)} of commands, conditions and faults that the reference has shown`;
  return some.length === 0 ? met : `${met}; among the others: ${some.join('; ')}`;
}

/** The same, with a row for each situation. */
export function situationSection(result: Pick<RunResult, 'situations' | 'reach'>): Block {
  const rows = (result.situations ?? []).map(({ subject, situation, properties, reason }) => [
    subject,
    situation,
    properties.join(', '),
    reason === undefined ? 'yes' : `no: ${reason}`,
  ]);
  const table = tableBlock('Coverage goals', ['promise', 'coverage goal', 'checked by', 'covered'], rows);
  return section('Coverage goals', { is: 'list', items: situationLines(result) }, foldedBlocks('Each goal', table));
}

function named(situations: readonly SituationResult[]): string {
  return groups(situations, ({ subject }) => subject)
    .map(([subject, each]) => `${subject} (${each.map(({ situation }) => situation).join('; ')})`)
    .join(', ');
}

function groups(
  situations: readonly SituationResult[],
  keyOf: (situation: SituationResult) => string,
): readonly (readonly [string, readonly SituationResult[]])[] {
  return [...new Set(situations.map(keyOf))].map((key) => [key, situations.filter((each) => keyOf(each) === key)]);
}
