import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Both, Difference, State } from '../types.ts';
import { aspectOf, differencesOf, kindOf } from './differences.ts';
import { identicalLooks, type Trace } from './trace.ts';

/** The first step after which two builds differ, with their states then. */
export interface Divergence extends Both<State> {
  /** It ends with that step, or with the first if they differ from the start. */
  readonly scenario: Scenario;
  readonly step: number;
  readonly differences: readonly [Difference, ...Difference[]];
  readonly kind: string;
  /** The state of the base one step earlier. */
  readonly before: State;
  /** The aspects that were not looked at, and those of them that have differed. */
  readonly ignored: readonly string[];
  readonly passed: readonly string[];
}

/** Where two traces of a scenario first differ in anything but the ignored aspects. */
export function divergenceOf(
  scenario: Scenario,
  traces: Both<Trace>,
  ignored: readonly string[] = [],
): Divergence | undefined {
  const passed = new Set<string>();
  const steps = Math.min(stepsBeforePause(scenario), Math.max(traces.base.steps, traces.target.steps));
  for (let step = identicalLooks(traces); step <= steps; step += 1) {
    const states = statesAt(traces, step);
    const all = differencesOf(states);
    for (const aspect of all.map(aspectOf)) if (ignored.includes(aspect)) passed.add(aspect);
    const [first, ...others] = all.filter((each) => !passed.has(aspectOf(each)));
    if (first === undefined) continue;
    return {
      ...{ ...states, step, ignored, passed: [...passed], before: traces.base.at(step - 1) },
      scenario: cutAfter(scenario, Math.max(0, step - 1)),
      differences: [first, ...others],
      kind: kindOf(first, scenario.commands[step - 1]),
    };
  }
  return undefined;
}

/** The states of both builds after so many commands. */
export function statesAt({ base, target }: Both<Trace>, step: number): Both<State> {
  return { base: base.at(step), target: target.at(step) };
}

/** From a pause on, the threads of two builds may interleave differently, so only their incidents and promises are compared. */
export function stepsBeforePause({ commands }: Scenario): number {
  const index = commands.findIndex((command) => command.do === 'pause');
  return index < 0 ? commands.length : index;
}

/** Whether a scenario holds a thread. */
export function isPaused(scenario: Scenario): boolean {
  return stepsBeforePause(scenario) < scenario.commands.length;
}

/** Whether a message differs, and nothing that is compared. */
export function differsOnlyInWords(scenario: Scenario, { base, target }: Both<Trace>): boolean {
  if (divergenceOf(scenario, { base, target }) !== undefined) return false;
  const steps = stepsBeforePause(scenario);
  for (let step = identicalLooks({ base, target }); step <= steps; step += 1)
    for (const { name, cells } of base.at(step).values())
      if (wordsOf(cells.Error) !== wordsOf(target.at(step).get(name)?.cells.Error)) return true;
  return false;
}

/** A message without its numbers and UUIDs. */
export function wordsOf(message = ''): string {
  return message.replace(/[\da-f-]+/g, (run) => (/\d/.test(run) ? '#' : run));
}

/**
 * Whether builds that have not parted differ in ids, wording, columns or order. With shared data the store of a frontend differs even
 * between two starts of one build, so only its wording counts.
 */
export function differsCosmetically(scenario: Scenario, traces: Both<Trace>): boolean {
  const { looks } = traces.base;
  if (scenario.topology.sharedData !== undefined && looks[0]?.details !== undefined)
    return differsOnlyInWords(scenario, traces);
  return identicalLooks(traces) < Math.min(looks.length, stepsBeforePause(scenario) + 1);
}
