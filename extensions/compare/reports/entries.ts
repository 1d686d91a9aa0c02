import { join } from 'node:path';
import { allowsHandover, type Stack } from '../../../adapters/adapter.ts';
import type { FailureKind } from '../../../engine/search/finding.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import type { DiskSpec, Topology } from '../../../model/scenario.ts';
import { grouped } from '../../../model/util/lists.ts';
import { bytesText } from '../../../model/util/words.ts';
import { allProperties } from '../../../properties/catalog.ts';
import { isCycle } from '../../../properties/incidents.ts';
import type { ShellCommand } from '../../../reports/findings.ts';
import { kitCommand, namedByAdapter, replayCommand } from '../../../reports/namedTarget.ts';
import { narrate } from '../../../reports/narrate.ts';
import { counted } from '../../../reports/text.ts';
import {
  type Both,
  type Change,
  type ComparisonResult,
  comparedPromises,
  type Difference,
  EXISTS,
  type Example,
  type Incompatibility,
  opposite,
  type Side,
  type State,
  type StepFailure,
  type Symptom,
} from '../index.ts';
import { regressionRows } from './outcomes.ts';
import { briefOf, outcomeText, valueTexts } from './sentences.ts';
import { labels, named, partedStates, summaryOf, titleOf } from './titles.ts';

const ROWS_SHOWN = 8;

/** A message often has its reason at the end, so only a runaway one is cut. */
export const LONGEST_MESSAGE = 4_000;

/** A symptom as every format shows it. All texts may hold what a build has said. */
export interface SymptomText {
  readonly symptom: Symptom;
  /** `2` for the second change, `2.3` for its third symptom. */
  readonly number: string;
  readonly sentence: string;
  /** How it begins, the changed code, and how it ends. */
  readonly summary: readonly string[];
  readonly promises: readonly string[];
  /** What the builds say in the rows that differ, uncut. */
  readonly messages: readonly string[];
  /** Of the incident, and of exceptions that only the target has. */
  readonly stacks: readonly Stack[];
  readonly steps: readonly string[];
  /** What differs, side by side. The first row has the heads. Empty for a law, and for an incident that no view shows. */
  readonly table: readonly (readonly [what: string, base: string, target: string])[];
  /** What replays it, within the report. A law of a recorded base has none. */
  readonly file: string | undefined;
  readonly commands: readonly ShellCommand[];
}

/** A change, described by its clearest symptom. */
export interface Entry extends SymptomText {
  readonly severity: Change['severity'];
  readonly heading: string;
  readonly others: readonly SymptomText[];
}

/** @param out the report's folder, as commands name it; without one there are no commands */
export function entriesOf(result: ComparisonResult, out: string | undefined): Entry[] {
  const describe = (symptom: Symptom, number: string): SymptomText => {
    const name = symptom.example === undefined ? symptom.law && 'law.json' : 'fixture.json';
    const file = name && `changes/${number}/${name}`;
    return {
      symptom,
      number,
      file,
      ...wordsFor(symptom),
      commands: file && out ? commandsFor(join(out, file), result, symptom) : [],
    };
  };
  return result.changes.map(({ severity, symptoms: [first, ...others] }, nth) => {
    const clearest = describe(first, `${nth + 1}`);
    const heading = `${labels[severity]} ${clearest.number}: ${clearest.sentence}`;
    return {
      ...clearest,
      severity,
      heading,
      others: others.map((each, place) => describe(each, `${nth + 1}.${place + 2}`)),
    };
  });
}

function wordsFor(symptom: Symptom): Omit<SymptomText, 'symptom' | 'number' | 'file' | 'commands'> {
  const { example, breaks, fixes, incident } = symptom;
  const promises = [
    ...breaks.map((each) => promiseText('target', each, symptom)),
    ...fixes.map((each) => promiseText('base', each, symptom)),
    ...doubtfulIncident(symptom),
  ];
  const words = { sentence: titleOf(symptom), summary: summaryOf(symptom), promises, stacks: stacksOf(symptom) };
  if (symptom.incompatibility !== undefined)
    return { ...words, messages: [], table: [], ...upgradeWords(symptom.incompatibility, breaks.length > 0) };
  if (example === undefined) return { ...words, messages: [], steps: [], table: [] };
  if (symptom.regression !== undefined)
    return { ...words, messages: [], steps: stepsOf(example), table: regressionRows(symptom.regression) };
  const states = partedStates(example);
  const isSeen =
    incident === undefined ||
    example.differences.length > 0 ||
    example.base.ending.join() !== example.target.ending.join();
  return {
    ...words,
    messages: messagesOf(example, states),
    steps: stepsOf(example),
    table: isSeen ? tableOf(example, states) : [],
  };
}

function upgradeWords(
  { direction, reader, scenario, failure }: Incompatibility,
  isViolation: boolean,
): Pick<SymptomText, 'steps' | 'promises' | 'stacks'> {
  const handover = scenario.commands.findIndex(allowsHandover);
  const claim = isViolation
    ? `The ${direction} breaks ${failure.property} ("${titleOfPromise(failure)}")`
    : 'This may be intended';
  return {
    steps: stepsOf({ scenario }).map((step, nth) =>
      nth === handover ? `${step}, and the ${reader} takes the place of the ${opposite[reader]}` : step,
    ),
    promises: [`${claim}: ${failure.message}`],
    stacks: failure.stacks ?? [],
  };
}

function titleOfPromise({ property, kind }: FailureKind): string {
  return [...allProperties, ...Object.values(comparedPromises)].find(({ id }) => id === property)?.title ?? kind;
}

function stacksOf({ incident, example }: Symptom): Stack[] {
  const own = incident?.stacks ?? [];
  return [...own, ...(example?.exceptions ?? []).filter(({ title }) => !own.some((each) => each.title === title))];
}

function messagesOf({ differences }: Example, states: Both<State>): string[] {
  return (['base', 'target'] as const).flatMap((side) => {
    const row = differences.map(({ name }) => states[side].get(name)).find((each) => each?.cells.Error);
    return row === undefined ? [] : `The ${side} says in ${row.name}: ${row.cells.Error}`;
  });
}

/** An incident that is no violation, and why. */
function doubtfulIncident({ incident, breaks, fixes, baseLacksPoint, isRare }: Symptom): string[] {
  if (incident === undefined || breaks.length + fixes.length > 0) return [];
  if (isCycle(incident)) return ['The cycle has not hung in these steps. If its threads can meet, it is a deadlock.'];
  const shown = `Only the target shows this at step ${incident.index + 1}.`;
  if (baseLacksPoint)
    return [shown, 'The base has no such point to hold a thread at, so it may have the same bug in another place.'];
  if (isRare)
    return [shown, 'The builds had parted before, and it seldom recurs, so chance may have kept the base from it.'];
  return [shown, 'Sound builds show this kind in other scenarios, so it need not be a bug.'];
}

/** The commands of a scenario in words. */
export function stepsOf({ scenario: { commands, topology } }: Pick<Example, 'scenario'>): string[] {
  const place =
    topology.sharedData === undefined
      ? `on ${counted(topology.backends.length, 'backend')}${disksText(topology)}`
      : 'with shared data';
  return commands.map((command, nth) => (nth === 0 ? `${place}, ${narrate(command)}` : narrate(command)));
}

/** Nothing if each backend has the plain disk. */
function disksText({ backends }: Topology): string {
  const textOf = (disks: readonly DiskSpec[]): string =>
    disks.map(({ medium, totalBytes }) => `${bytesText(totalBytes)} ${medium}`).join(' + ');
  const groups = [...grouped(backends, ({ disks }) => textOf(disks))];
  if (groups.every(([text]) => text === textOf([plainDisk]))) return '';
  const owners = (same: Topology['backends']): string =>
    groups.length === 1 ? 'each' : same.map(({ name }) => name).join(', ');
  return ` (${groups.map(([text, same]) => `${owners(same)}: ${text}`).join('; ')})`;
}

/** The summary has the message of an incident. */
function promiseText(
  side: Side,
  { property, kind, message, index }: StepFailure,
  { example, incident }: Symptom,
): string {
  const claim = `Only the ${side} breaks ${property}${index < 0 ? '' : ` at step ${index + 1}`} ("${titleOfPromise({ property, kind })}")`;
  return message === incident?.message ? `${claim}.` : `${claim}: ${named(message, example, side)}`;
}

function tableOf({ scenario, step, differences, base, target }: Example, states: Both<State>): SymptomText['table'] {
  const told = (column: string, value: string): string =>
    column === 'Outcome' ? outcomeText(value, scenario.commands[step - 1]) : value;
  const row = ({ name, column, ...values }: Difference): SymptomText['table'][number] =>
    column === EXISTS
      ? [name, briefOf(states.base.get(name)), briefOf(states.target.get(name))]
      : [`${name}: ${column}`, ...valueTexts({ base: told(column, values.base), target: told(column, values.target) })];
  const [ofBase, ofTarget] = [base.ending.join('; '), target.ending.join('; ')];
  const ending: SymptomText['table'] = [['in the end', ofBase, ofTarget === ofBase ? 'the same' : ofTarget]];
  return [
    [step === 0 ? 'from the start' : `after step ${step}`, 'base', 'target'],
    ...differences.slice(0, ROWS_SHOWN).map(row),
    ...(ofBase === '' && ofTarget === '' ? [] : ending),
  ];
}

function commandsFor(
  path: string,
  { target, profile }: ComparisonResult,
  { incident, breaks }: Symptom,
): ShellCommand[] {
  const isNamed = target === 'memory' || namedByAdapter({ target, profile }) !== undefined;
  const line = replayCommand(path, { target: isNamed ? target : 'module:FILE', profile });
  return [
    { purpose: 'See it again', line },
    ...(incident === undefined || breaks.length === 0
      ? []
      : [{ purpose: 'Measure its harm, and write a bug report', line: `${line} --save ${incident.property}` }]),
    { purpose: 'Keep it as a regression test', line: kitCommand(['promote', path]) },
  ];
}

/** Another symptom of a change in one line. */
export function otherLine({ number, sentence, steps, symptom }: SymptomText): string {
  const broken = [...new Set(symptom.breaks.map(({ property }) => `breaks ${property}`))];
  return steps.length === 0
    ? `${number}: ${sentence}`
    : `${number}: ${sentence} (${[counted(steps.length, 'step'), ...broken].join(', ')})`;
}

/** The other symptoms in a few lines, one for each kind. */
export function otherLines({ symptom, others }: Entry): string[] {
  const kinds = [symptom.kind, ...others.map((other) => other.symptom.kind)];
  const distinct = others.filter((other, nth) => kinds.indexOf(other.symptom.kind) === nth + 1);
  const rest = others.length - distinct.length;
  return [...distinct.map(otherLine), ...(rest > 0 ? [`${counted(rest, 'more example')} in comparison.html`] : [])];
}

/** What stands above the other symptoms. */
export const OTHERS = 'Probably of the same cause';
