import type { Scenario } from '../../../model/scenario.ts';
import { schedulesFor } from '../../simulation/virtualTime/schedules.ts';
import { aspectOf, cellOf, differencesOf, EXISTS } from '../traces/differences.ts';
import { type Divergence, statesAt } from '../traces/divergence.ts';
import type { Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { endingWith, followedBy, lastWait } from '../traces/waits.ts';
import type { Both, Difference, Side, State } from '../types.ts';

/** A difference is due to chance unless the target shows it again under this share of the schedules that begin at its step. */
const RECURRING_SHARE = 1 / 3;

/** What a build does under this share of the schedules is not left to chance. */
const USUAL_SHARE = 3 / 4;

/** With fewer schedules on both builds, the scenario is not shrunk yet. Shrinking may still take the chance out of it. */
const ENOUGH_SAMPLES = 8;

/** A cell that differs after so many steps. */
interface Mark {
  readonly cell: Difference;
  readonly at: number;
}

/**
 * Whether the base can do what the target did: from the same state, each cell that differs gets the target's value under one of so many
 * schedules. The same rows are looked at again a little later, or else "never" would pass for "one round later".
 * A frontend has more outcomes than can be tried. So it also counts if the target itself seldom does it again, or if chance decides
 * how many rows have each value and the target often has numbers that the base has too.
 *
 * @param counts after so many schedules it is decided whether the difference is due to chance. The highest ends the search.
 */
export async function isWithinBase(pair: Pair, found: Divergence, ...counts: number[]): Promise<boolean> {
  if (!pair.base.hasSchedulesFor(found.scenario) || found.step === 0) return false;
  const scenario = followedBy(withLastSecond(pair, found.scenario), [{ do: 'advance', seconds: pair.settlingSeconds }]);
  const step = scenario.commands.length - 1;
  const traces = await pair.both((build) => build.run(scenario));
  const later = chief(found, statesAt(traces, step + 1)).filter(({ name }) => name === found.differences[0].name);
  let open = [
    ...chief(found, found).map((cell) => ({ cell, at: step })),
    ...later.map((cell) => ({ cell, at: step + 1 })),
  ];
  const totals = { base: [totalsOf(found.base, found)], target: [totalsOf(found.target, found)] };
  const shownBy = (side: Side, other: Trace): Mark[] => {
    if (differencesOf(statesAt({ base: traces[side], target: other }, step - 1)).length > 0) return [];
    totals[side].push(totalsOf(other.at(step), found));
    if (totalsOf(other.at(step), found) !== totalsOf(found.target, found)) return [];
    return open.filter(({ cell, at }) => cellOf(other.at(at), cell) === cell.target);
  };
  const [marks, repeats]: [number, Mark[][]] = [open.length, []];
  for (const schedule of schedulesFor(step - 1, Math.max(...counts))) {
    const isOnBoth = pair.isStepped && schedule.number % 2 === 1;
    const others = isOnBoth ? await pair.both((build) => build.run(scenario, schedule)) : undefined;
    const shown = shownBy('base', others?.base ?? (await pair.base.run(scenario, schedule)));
    open = open.filter((mark) => !shown.includes(mark));
    if (open.length === 0) return true;
    if (others !== undefined) repeats.push(shownBy('target', others.target));
    if (counts.includes(schedule.number) && isByChance(open, repeats, totals)) return true;
    if (isUnanimous(marks, repeats, totals)) break;
  }
  return false;
}

type Repeats = readonly (readonly Mark[])[];

function isByChance(open: readonly Mark[], repeats: Repeats, totals: Both<readonly string[]>): boolean {
  return (repeats.length >= ENOUGH_SAMPLES && overlap(totals)) || open.every((mark) => isSeldom(mark, repeats));
}

/** No schedule so far has had any effect on either build, and they differ in how many rows have a value, so more would tell little. */
function isUnanimous(marks: number, repeats: Repeats, { base, target }: Both<readonly string[]>): boolean {
  const isSteady = repeats.every(({ length }) => length === marks) && new Set(base).size === 1;
  return repeats.length >= ENOUGH_SAMPLES && isSteady && base[0] !== target[0];
}

/**
 * Whether chance decides these totals, and gives both builds the same ones. A few in common say nothing, on either side: under another
 * order of daemons, a build has not decided yet.
 */
export function overlap({ base, target }: Both<readonly string[]>): boolean {
  const common = target.filter((each) => base.includes(each));
  const usual = usualOf(base);
  const isReplaced = usual !== undefined && !target.includes(usual) && usualOf(target) !== undefined;
  return new Set(base).size > 1 && !isReplaced && common.length >= RECURRING_SHARE * target.length;
}

function usualOf(totals: readonly string[]): string | undefined {
  return totals.find((one) => totals.filter((other) => other === one).length >= USUAL_SHARE * totals.length);
}

function isSeldom(mark: Mark, repeats: Repeats): boolean {
  return repeats.filter((marks) => marks.includes(mark)).length < Math.floor(RECURRING_SHARE * (repeats.length + 1));
}

/** How often each value occurs, in whichever rows. Cell by cell, to move another tablet would pass for moving none. */
function totalsOf(state: State, { differences: [{ subject, column }] }: Divergence): string {
  const counted = ['From', 'To', 'Disk'].includes(column) ? EXISTS : column;
  const rows = [...state.values()].filter((row) => row.subject === subject);
  return rows
    .map(({ name }) => cellOf(state, { name, column: counted }))
    .sort()
    .join();
}

/** Other rows follow from those of the kind that differs first. */
function chief({ differences: [first], ignored }: Divergence, states: Both<State>): Difference[] {
  return differencesOf(states).filter((each) => each.subject === first.subject && !ignored.includes(aspectOf(each)));
}

function withLastSecond({ isStepped }: Pair, scenario: Scenario): Scenario {
  const seconds = lastWait(scenario);
  return isStepped && seconds > 1 ? endingWith(scenario, [seconds - 1, 1]) : scenario;
}
