import { join } from 'node:path';
import {
  type Both,
  type Broken,
  type Change,
  type ComparisonResult,
  type Difference,
  EXISTS,
  type Example,
  type State,
  type Symptom,
  statesOf,
} from '../../engine/comparing/index.ts';
import { allProperties } from '../../properties/catalog.ts';
import type { ShellCommand } from '../findings.ts';
import { namedByAdapter, replayCommand } from '../namedTarget.ts';
import { narrate } from '../narrate.ts';
import { shellWord } from '../shellWord.ts';
import { counted } from '../text.ts';
import { briefOf, sentenceOf, valueText } from './sentences.ts';

const ROWS_SHOWN = 5;

/** A symptom as every format tells it. All texts may hold what a build has said. */
export interface Told {
  readonly symptom: Symptom;
  /** `2` for the second change, `2.3` for its third symptom. */
  readonly number: string;
  readonly sentence: string;
  readonly promises: readonly string[];
  readonly steps: readonly string[];
  /** What differs, side by side. The first row has the heads. Empty for a law, and for an incident that no view shows. */
  readonly table: readonly (readonly [what: string, base: string, target: string])[];
  /** What replays it, within the report. A law of a recorded base has none. */
  readonly file: string | undefined;
  readonly commands: readonly ShellCommand[];
}

/** A change, told by its clearest symptom. */
export interface Entry extends Told {
  readonly severity: Change['severity'];
  readonly heading: string;
  readonly others: readonly Told[];
}

const labels = { violation: 'Violation', change: 'Change', fix: 'Fixed' } as const;

/** @param out the report's folder, as commands name it; without one there are no commands */
export function entriesOf(result: ComparisonResult, out: string | undefined): Entry[] {
  const told = (symptom: Symptom, number: string): Told => {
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
    const clearest = told(first, `${nth + 1}`);
    const heading = `${labels[severity]} ${clearest.number}: ${clearest.sentence}`;
    return {
      ...clearest,
      severity,
      heading,
      others: others.map((each, place) => told(each, `${nth + 1}.${place + 2}`)),
    };
  });
}

function wordsFor(symptom: Symptom): Pick<Told, 'sentence' | 'promises' | 'steps' | 'table'> {
  const { example, breaks, fixes, incident } = symptom;
  const promises = [
    ...breaks.map((each) => promiseText('target', each)),
    ...fixes.map((each) => promiseText('base', each)),
    ...doubtfulIncident(symptom),
  ];
  const [promise] = [...breaks, ...fixes];
  const byPromise = `only the ${breaks.length > 0 ? 'target' : 'base'} breaks ${promise?.property} (${promise?.kind})`;
  if (example === undefined) return { sentence: byPromise, promises, steps: [], table: [] };
  const {
    scenario,
    step,
    differences: [first],
  } = example;
  const at = (side: 'base' | 'target'): State => statesOf(example[side].timeline)[step] ?? new Map();
  const states = { base: at('base'), target: at('target') };
  if (incident !== undefined) {
    const isSeen = first !== undefined || example.base.ending.join() !== example.target.ending.join();
    const sentence = `${incident.kind} (${incident.property}), only on the ${fixes.length > 0 ? 'base' : 'target'}`;
    return { sentence, promises, steps: stepsOf(example), table: isSeen ? tableOf(example, states) : [] };
  }
  const sentence = first === undefined ? byPromise : sentenceOf(first, states, scenario.commands[step - 1]);
  return { sentence, promises, steps: stepsOf(example), table: tableOf(example, states) };
}

/** An incident that is no violation, and why. */
function doubtfulIncident({ incident, breaks, fixes, baseLacksPoint }: Symptom): string[] {
  if (incident === undefined || breaks.length + fixes.length > 0) return [];
  return [
    `Only the target shows this at step ${incident.index + 1}: ${incident.message}`,
    baseLacksPoint
      ? 'The base has no such point to hold a thread at, so it may have the same bug in another place.'
      : 'Sound builds show this kind in other scenarios, so it need not be a bug.',
  ];
}

function stepsOf({ scenario: { commands, topology } }: Example): string[] {
  const place =
    topology.sharedData === undefined ? `on ${counted(topology.backends.length, 'backend')}` : 'with shared data';
  return commands.map((command, nth) => (nth === 0 ? `${place}, ${narrate(command)}` : narrate(command)));
}

function promiseText(side: string, { property, kind, message, index }: Broken): string {
  const title = allProperties.find(({ id }) => id === property)?.title ?? kind;
  return `Only the ${side} breaks ${property}${index < 0 ? '' : ` at step ${index + 1}`} ("${title}"): ${message}`;
}

function tableOf({ step, differences, base, target }: Example, states: Both<State>): Told['table'] {
  const row = ({ name, column, ...values }: Difference): Told['table'][number] =>
    column === EXISTS
      ? [name, briefOf(states.base.get(name)), briefOf(states.target.get(name))]
      : [`${name}: ${column}`, valueText(values.base), valueText(values.target)];
  const [ofBase, ofTarget] = [base.ending.join('; '), target.ending.join('; ')];
  return [
    [step === 0 ? 'from the start' : `after step ${step}`, 'base', 'target'],
    ...differences.slice(0, ROWS_SHOWN).map(row),
    ['in the end', ofBase, ofTarget === ofBase ? 'the same' : ofTarget],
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
    { purpose: 'Keep it as a regression test', line: `npx tabletproof promote ${shellWord(path)}` },
  ];
}

/** Another symptom of a change in one line. */
export function otherLine({ number, sentence, steps, symptom }: Told): string {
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
