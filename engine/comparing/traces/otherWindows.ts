import { changedMethods, type Passage } from '../../../adapters/adapter.ts';
import type { Pause } from '../../../model/commands/pause.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { holding, withCommands } from '../../scenarios/pauses/aiming.ts';
import { type Focus, focusOn, isEditIn, pointKey, type Window, windowsIn } from '../../scenarios/pauses/windows.ts';
import type { Build } from './build.ts';

const MOST_WINDOWS = 48;
const MOST_METHODS = 200;
/** A window weighs so much more in a method in which the first build was held, or has failed. */
const ON_THE_WAY = 4;

/**
 * The scenario with its second actor at other windows of the same step, which the other build really passes. A change that adds or
 * moves a lock or a line gives an old race a new point, at which the other build never arrives, or arrives at another moment.
 * @param onTheWay the methods on the stacks of what the first build has shown
 */
export async function otherWindows(
  scenario: Scenario,
  onTheWay: readonly string[],
  own: Build,
  other: Build,
): Promise<readonly Scenario[]> {
  const at = scenario.commands.findIndex((each) => each.do === 'pause' && each.meanwhile !== undefined);
  const pause = scenario.commands[at];
  if (pause?.do !== 'pause') return [];
  const near = new Set([pause.method, ...onTheWay]);
  const focus = await focusOf(pause, near, own, other);
  const unheld = withCommands(scenario, scenario.commands.with(at, { do: 'advance', seconds: pause.wait ?? 0 }));
  // Work that is recorded before the pause would hide the same work after it.
  const { trails = [] } = await other.measure(unheld, () => {}, { methods: [...focus.keys()], from: at });
  const isAnchor = (each: Passage): boolean => isEditIn(focus)(each) || pointKey(each.point) === pointKey(pause);
  const windows = trails.flatMap((trail) => windowsIn(trail, isAnchor));
  const first = Math.min(...windows.map(({ step }) => step));
  const rank = ({ weight, point, step }: Window): number =>
    (weight * (near.has(point.method) ? ON_THE_WAY : 1)) / (step === first ? 1 : 20);
  return windows
    .sort((one, next) => rank(next) - rank(one))
    .slice(0, MOST_WINDOWS)
    .map((window) => heldAt(window, pause, unheld));
}

async function focusOf({ method }: Pause, near: ReadonlySet<string>, own: Build, other: Build): Promise<Focus> {
  const [ofOwn, ofOther] = [await own.adapter.stepping?.code?.(), await other.adapter.stepping?.code?.()];
  const changed = [...focusOn(ofOwn && ofOther ? changedMethods(ofOther, ofOwn) : [])];
  return new Map([
    [method, new Set<number>()],
    ...changed.filter(([name], nth) => nth < MOST_METHODS || near.has(name)),
  ]);
}

function heldAt({ point, skip, step }: Window, { seconds, meanwhile = 'proceed' }: Pause, unheld: Scenario): Scenario {
  const held = holding({ do: 'pause', ...point, skip, seconds, meanwhile }, unheld.commands[step - 1]);
  return withCommands(unheld, unheld.commands.toSpliced(step - 1, 1, ...held));
}
