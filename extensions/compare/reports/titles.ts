import { properties } from '../../../properties/catalog.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import { losesRows } from '../../../properties/questions/index.ts';
import { narrate } from '../../../reports/narrate.ts';
import { mentions, naming } from '../../../reports/story/names.ts';
import {
  ANSWER,
  type Both,
  type Change,
  EXISTS,
  type Example,
  type Side,
  type State,
  type StepFailure,
  type Symptom,
  statesOf,
} from '../index.ts';
import { regressionTitle } from './outcomes.ts';
import { removalOf, sentenceOf } from './sentences.ts';

/** So many changed methods and further consequences are named. */
const MOST_NAMED = 3;

const builtIn = [...properties, ...incidentProperties];

/** What stands before a title. */
export const labels: Record<Change['severity'], string> = { violation: 'Violation', change: 'Change', fix: 'Fixed' };

/** The worst that is known of a symptom: what the target does not recover from, an incident, a promise, or else the first difference. */
export function titleOf(symptom: Symptom): string {
  const { example, incident, breaks, fixes, regression, incompatibility } = symptom;
  if (incompatibility !== undefined) return `in the ${incompatibility.direction}, ${incompatibility.failure.kind}`;
  if (regression !== undefined) return regressionTitle(regression);
  const side = breaks.length === 0 && fixes.length > 0 ? 'base' : 'target';
  const promise = worstOf(side === 'base' ? fixes : breaks);
  const [worst] = example?.consequences ?? [];
  const isLossHidden = promise !== undefined && losesRows(builtIn, promise) && worst?.harm !== 'rows';
  if (worst !== undefined && !isLossHidden)
    return `only on the target, ${worst.text}${incident === undefined ? '' : `, after ${incident.kind}`}`;
  if (incident !== undefined) return `${incident.kind} (${incident.property}), only on the ${side}`;
  if (promise === undefined) return (example && (differingOrder(example) ?? firstDifference(example))) ?? symptom.kind;
  const title = `only the ${side} breaks ${promise.property} (${promise.kind})`;
  return example === undefined ? title : `${title}: ${named(promise.message, example, side)}`;
}

function worstOf(promises: readonly StepFailure[]): StepFailure | undefined {
  return promises.find((promise) => losesRows(builtIn, promise)) ?? promises[0];
}

/** What a reader needs right after the title, one sentence each. */
export function summaryOf(symptom: Symptom): string[] {
  const { example, isConfirmed, incident, fixes } = symptom;
  const confirmation =
    isConfirmed === undefined ? [] : [isConfirmed ? 'Confirmed on a fresh JVM.' : 'Not tried on a fresh JVM.'];
  if (example === undefined) return confirmation;
  const { methods = [], step } = example;
  const [title, first] = [titleOf(symptom), firstDifference(example)];
  return [
    incident !== undefined &&
      named(withoutStackTitle(incident), example, fixes.length > 0 ? 'base' : 'target').replace(
        /^\w+ in \S+ (?=ends |is caught )/,
        'It ',
      ),
    symptom.regression === undefined &&
      first !== undefined &&
      first !== title &&
      `${step === 0 ? 'From the start' : `At step ${step}`} ${first}.`,
    methods.length > 0 && `Changed code that ran: ${some(methods, ', ')}.`,
    recoveryOf(example, title),
    ...confirmation,
  ].filter((line) => line !== false);
}

/** The message of an exception ends with the first line of its stack, which is shown too. */
function withoutStackTitle({ message, stacks = [] }: StepFailure): string {
  const end = `: ${stacks[0]?.title}`;
  return message.endsWith(end) ? `${message.slice(0, -end.length)}.` : message;
}

function differingOrder(example: Example): string | undefined {
  return example.order && sentenceOf(example.order, partedStates(example), undefined);
}

function recoveryOf({ consequences = [], recoverySeconds, base, target }: Example, title: string): string | false {
  if (consequences.length === 0)
    return (
      recoverySeconds !== undefined &&
      base.ending.length > 0 &&
      base.ending.join() === target.ending.join() &&
      `${recoverySeconds} s after the faults ended, queries and the health of tables are as on the base.`
    );
  const others = consequences.map(({ text }) => text).filter((text) => !title.includes(text));
  return `The target has not recovered ${recoverySeconds} s after the faults ended${others.length === 0 ? '' : `: ${some(others, '; ')}`}.`;
}

function some(texts: readonly string[], separator: string): string {
  return [...texts.slice(0, MOST_NAMED), ...(texts.length > MOST_NAMED ? ['and more'] : [])].join(separator);
}

/** That a command takes longer is mostly the effect of what else differs, and a further task that of one which has failed. */
function firstDifference(example: Example): string | undefined {
  const { differences, scenario, step } = example;
  const first = differences.find(({ column }) => column !== 'Duration') ?? differences[0];
  const state = differences.find(({ subject, column }) => subject === 'task' && column === 'State');
  if (first === undefined) return undefined;
  const [leading, states] = [first.subject === 'task' ? (state ?? first) : first, partedStates(example)];
  const wasThere = statesOf(example.base.timeline)[step - 1]?.has(leading.name) === true;
  const sentence =
    leading.column === EXISTS && wasThere && leading.subject !== 'listing' && leading.subject !== 'answer'
      ? removalOf(leading, states)
      : sentenceOf(leading, states, scenario.commands[step - 1]);
  const occasion = occasionOf(
    example,
    (states.base.get(leading.name) ?? states.target.get(leading.name))?.owners ?? [],
  );
  return occasion === undefined ? sentence : `${sentence}, following the step: ${occasion}`;
}

/** The last step that was carried out and names all that a row belongs to, such as the tablet and the backend of a replica. */
function occasionOf({ scenario, step, target }: Example, owners: readonly string[]): string | undefined {
  const states = statesOf(target.timeline);
  return scenario.commands
    .filter((_, nth) => nth < step && states[nth + 1]?.get(ANSWER)?.cells.Outcome !== 'refused')
    .map((command) => narrate(command))
    .findLast((words) => owners.length > 0 && owners.every((owner) => mentions(words, owner)));
}

/** The states in which the builds first differ, with names for the ids in their messages. */
export function partedStates(example: Example): Both<State> {
  const at = (side: Side): State =>
    new Map(
      [...(statesOf(example[side].timeline)[example.step] ?? [])].map(([name, row]) => [
        name,
        row.cells.Error ? { ...row, cells: { ...row.cells, Error: named(row.cells.Error, example, side) } } : row,
      ]),
    );
  return { base: at('base'), target: at('target') };
}

/** A message about one build, with the scenario's names for its ids. */
export function named(message: string, example: Example | undefined, side: Side): string {
  return naming(example?.[side].aliases ?? [])(message);
}
