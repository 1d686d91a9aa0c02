import { type Stack, TargetError } from '../../../adapters/adapter.ts';
import { findingKey } from '../../../engine/index.ts';
import { blocksForGood, failureOf } from '../../../engine/running/checker/incidents.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Sides } from '../bases.ts';
import { isAmong } from '../examining/promises.ts';
import { excessOver, sampled } from '../outcomes/sampling.ts';
import { consequencesFor } from '../recovery/consequences.ts';
import { brokenBy } from '../recovery/harm.ts';
import { type Recovery, withRecovery } from '../recovery/recovery.ts';
import { wordsOf } from '../traces/divergence.ts';
import { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { comparedPromises, type StepFailure, type Symptom } from '../types.ts';

/** So many exceptions stay with an example. */
const MOST_EXCEPTIONS = 3;

/** Fresh processes do not show a violation that the search has found. */
export class UnconfirmedError extends TargetError {
  constructor({ breaks }: Symptom) {
    super(
      'nonsense',
      `'${breaks.map(findingKey).join(', ')}' does not show on fresh processes, so the reset between scenarios cannot be trusted`,
    );
  }
}

/**
 * Runs the example of a symptom on fresh processes, so that a faulty reset cannot accuse the target, and adds what only that has logged.
 * @throws UnconfirmedError if the target then keeps the promises, or the base breaks them too
 */
export async function triedAfresh(symptom: Symptom, sides: Sides): Promise<Symptom> {
  const { example } = symptom;
  if (symptom.incompatibility !== undefined && symptom.breaks.length > 0) {
    if (await sides.upgrades?.showsAfresh(symptom)) return { ...symptom, isConfirmed: true };
    throw new UnconfirmedError(symptom);
  }
  if (example === undefined) return symptom;
  const pair = sides.base && new Pair(sides.base, sides.target);
  const scenario = pair === undefined ? example.scenario : showing(symptom, example.scenario, pair);
  const { base, target } =
    pair === undefined
      ? { base: undefined, target: await sides.target.judgeAfresh(scenario) }
      : await pair.both((build) => build.judgeAfresh(scenario));
  const shown = [
    ...failuresIn(target),
    ...(base === undefined ? [] : comparedFailuresIn(symptom, { scenario, base, target })),
  ];
  const breaks = symptom.breaks.filter((each) => isAmong(shown, each) && !isAmong(failuresIn(base), each));
  if (symptom.breaks.length > 0 && breaks.length === 0) throw new UnconfirmedError(symptom);
  const thrown = example.exceptions ?? [];
  const exceptions = [...thrown, ...(base === undefined ? [] : loggedOnlyBy(target, [...thrown, ...loggedBy(base)]))];
  return {
    ...symptom,
    breaks,
    ...(breaks.length > 0 && { isConfirmed: true }),
    example: { ...example, exceptions: exceptions.slice(0, MOST_EXCEPTIONS) },
  };
}

/** The example of a symptom, with what it takes to see its promise broken. */
function showing({ regression, breaks }: Symptom, scenario: Scenario, pair: Pair): Scenario {
  if (regression !== undefined) return sampled(scenario);
  return breaks.some(({ property }) => property === comparedPromises.harm.id)
    ? withRecovery(pair, scenario).scenario
    : scenario;
}

function comparedFailuresIn({ regression, breaks }: Symptom, run: Omit<Recovery, 'seconds'>): readonly StepFailure[] {
  if (regression === undefined) return consequencesFor('target', run).map((each) => brokenBy(each, run.scenario));
  const exceeds = (trace: Trace): boolean => excessOver(regression, run.scenario, trace) !== undefined;
  return exceeds(run.target) && !exceeds(run.base) ? breaks : [];
}

function failuresIn(trace: Trace | undefined): StepFailure[] {
  return trace === undefined
    ? []
    : [...trace.broken, ...trace.incidents.filter(({ isHarmless }) => !isHarmless).map(failureOf)];
}

/** What is logged once the kit has freed a lock is the kit's doing. */
function loggedOnlyBy(trace: Trace, known: readonly Stack[]): Stack[] {
  const types = new Set(known.map(typeOf));
  const isNew = (stack: Stack): boolean => types.size < types.add(typeOf(stack)).size;
  return trace.incidents.some(blocksForGood) ? [] : loggedBy(trace).filter(isNew);
}

function loggedBy({ logged = [] }: Trace): Stack[] {
  return logged.map((entry) => {
    const [head = '', ...frames] = entry.split(/\n\s+at /);
    return { title: head.replace(/^\d{4}-.*\n/, ''), frames: frames.map((frame) => frame.replace(/ ~?\[.*/s, '')) };
  });
}

/** The class and the message without its numbers. A method may have been renamed. */
function typeOf({ title }: Stack): string {
  return wordsOf(title);
}
