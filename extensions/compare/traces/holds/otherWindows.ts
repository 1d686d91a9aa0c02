import { changedMethods, type Passage, type Trail } from '../../../../adapters/adapter.ts';
import { holding, withCommands } from '../../../../engine/scenarios/pauses/aiming.ts';
import {
  type Focus,
  focusOn,
  isEditIn,
  pointKey,
  type Window,
  windowsIn,
} from '../../../../engine/scenarios/pauses/windows.ts';
import type { Pause } from '../../../../model/commands/pause.ts';
import type { Scenario } from '../../../../model/scenario.ts';
import { grouped } from '../../../../model/util/lists.ts';
import type { Build } from '../build.ts';

const MOST_WINDOWS = 48;
const MOST_METHODS = 200;
/** A window weighs so much more in a method in which the first build was held, or has failed. */
const ON_THE_WAY = 4;

/** The index of the pause that lets a second actor in; -1 if there is none. */
export function raceIn({ commands }: Scenario): number {
  return commands.findIndex((each) => each.do === 'pause' && each.meanwhile !== undefined);
}

/** The scenario with its actors one after the other. */
export function withoutRace(scenario: Scenario): Scenario {
  const commands = scenario.commands.map((each) =>
    each.do === 'pause' ? ({ do: 'advance', seconds: each.wait ?? 0 } as const) : each,
  );
  return withCommands(scenario, commands);
}

/**
 * The scenario with its second actor at windows that the other build really passes in the same work. A change that adds or moves a
 * lock or a line gives an old race a new point, at which the other build never arrives, or arrives at another moment.
 * @param onTheWay the methods on the stacks of what the first build has shown
 */
export async function otherWindows(
  scenario: Scenario,
  onTheWay: readonly string[],
  own: Build,
  other: Build,
): Promise<readonly Scenario[]> {
  const [from, unheld] = [raceIn(scenario), withoutRace(scenario)];
  const pause = scenario.commands[from];
  if (pause?.do !== 'pause') return [];
  const near = new Set([pause.method, ...onTheWay]);
  const focus = await focusOf(pause, near, own, other);
  const survey = { methods: [...focus.keys()], from, keepsRepeats: true };
  const { trails: ownTrails = [] } = await own.screen(unheld, survey);
  const { trails = [] } = await other.screen(unheld, survey);
  const same = samePlace(pause, ownTrails, trails);
  const works = trails.filter(({ passages }) => same.length === 0 || same.some((each) => passages.includes(each)));
  const rank = ({ weight, point, step }: Window): number =>
    (weight * (near.has(point.method) ? ON_THE_WAY : 1)) / (step - from);
  const around = works
    .flatMap((trail) => windowsIn(trail, (each) => isEditIn(focus)(each) || same.includes(each)))
    .sort((one, next) => rank(next) - rank(one));
  const distinct = [...grouped([...same, ...around], arrivalKey).values()];
  return distinct.slice(0, MOST_WINDOWS).map(([each]) => heldAt(each, pause, unheld));
}

/** The passages of the other build from the last that both builds share before the pause, to the first after it. */
export function samePlace(pause: Pause, own: readonly Trail[], others: readonly Trail[]): readonly Passage[] {
  const held = own
    .flatMap(({ passages }) => passages.filter(({ point }) => pointKey(point) === pointKey(pause)))
    .sort((one, next) => one.step - next.step || one.skip - next.skip)[pause.skip ?? 0];
  if (held === undefined) return [];
  const way = own.find(({ passages }) => passages.includes(held))?.passages ?? [];
  const [twins, at] = [way.map(twinAmong(own, others)), way.indexOf(held)];
  const [before, after] = [twins.slice(0, at).findLast(Boolean), twins.slice(at + 1).find(Boolean)];
  const all = others.find(({ passages }) => passages.some((each) => each === (before ?? after)))?.passages ?? [];
  const [first, last] = [before ? all.indexOf(before) : 0, after ? all.indexOf(after) : all.length];
  const between = all.slice(Math.max(0, Math.min(first, last)), Math.max(first, last) + 1);
  const firsts = [...grouped(between, ({ point }) => pointKey(point)).values()].map(([each]) => each);
  return firsts.filter((_, nth) => Math.min(nth, firsts.length - 1 - nth) < MOST_WINDOWS / 3);
}

/** Finds the same passage in the other build. A point is the same if both pass it equally often, and no number names it. */
function twinAmong(own: readonly Trail[], others: readonly Trail[]): (passage: Passage) => Passage | undefined {
  const [ofOwn, ofOthers] = [own, others].map((trails) =>
    grouped(
      trails.flatMap(({ passages }) => passages),
      placeKey,
    ),
  );
  return (passage) => {
    const arrivals = ofOthers?.get(placeKey(passage));
    const isSame = arrivals?.length === ofOwn?.get(placeKey(passage))?.length && !passage.point.before?.includes('#');
    return isSame ? arrivals?.find(({ skip }) => skip === passage.skip) : undefined;
  };
}

function placeKey({ point, step }: Passage): string {
  return `${pointKey(point)} ${step}`;
}

function arrivalKey(passage: Passage): string {
  return `${placeKey(passage)} ${passage.skip}`;
}

async function focusOf({ method }: Pause, near: ReadonlySet<string>, own: Build, other: Build): Promise<Focus> {
  const [ofOwn, ofOther] = [await own.adapter.stepping?.code?.(), await other.adapter.stepping?.code?.()];
  const changed = [...focusOn(ofOwn && ofOther ? changedMethods(ofOther, ofOwn) : [])];
  return new Map([
    [method, new Set<number>()],
    ...changed.filter(([name], nth) => nth < MOST_METHODS || near.has(name)),
  ]);
}

function heldAt({ point, skip, step }: Passage, { seconds, meanwhile = 'proceed' }: Pause, unheld: Scenario): Scenario {
  const held = holding({ do: 'pause', ...point, skip, seconds, meanwhile }, unheld.commands[step - 1]);
  return withCommands(unheld, unheld.commands.toSpliced(step - 1, 1, ...held));
}
