import { changedMethods, type Incident, type Method } from '../../../../adapters/adapter.ts';
import type { Pause } from '../../../../model/commands/pause.ts';
import type { Scenario } from '../../../../model/scenario.ts';
import type { Build } from '../build.ts';
import { isPaused } from '../divergence.ts';
import type { Trace } from '../trace.ts';
import { otherWindows } from './otherWindows.ts';

/** So many changed methods, and so many callers in each stack, are tried in the place of one that a build lacks. */
const MOST_METHODS = 12;
const MOST_CALLERS = 4;
/** So many lines of each of those callers are tried, evenly spread. */
const MOST_LINES = 6;
/** The most that a pause allows. */
const MOST_ARRIVALS = 20;

/** The indices of the pauses whose points a build lacks. */
export function refusedPauses({ looks }: Trace): readonly number[] {
  return looks.flatMap(({ after }, step) =>
    after?.command.do === 'pause' && after.outcome.kind === 'refused' ? [step - 1] : [],
  );
}

/**
 * The scenario with other pauses, which may bring another build into the race that one has shown. None if it has no pause.
 * @param refused the indices of the pauses whose points the other build lacks
 */
export async function otherHolds(
  scenario: Scenario,
  refused: readonly number[],
  shown: Pick<Incident, 'stacks'>,
  own: Build,
  other: Build,
): Promise<readonly Scenario[]> {
  const onTheWay = (shown.stacks ?? []).flatMap(({ frames }) => frames.flatMap(methodIn));
  const windows = await otherWindows(scenario, onTheWay, own, other);
  if (windows.length > 0) return windows;
  if (refused.length === 0) return isPaused(scenario) ? [holdingEach(scenario)] : [];
  return [
    holdingEach(scenario),
    ...movedPauses(scenario, refused, await likelyMethods(shown, own, other)),
    ...pausesOnTheWay(scenario, refused, shown, (await other.adapter.stepping?.code?.())?.methods),
  ];
}

/** The scenario with pauses that hold each thread that comes, since another build may come to a point more or less often. */
export function holdingEach(scenario: Scenario): Scenario {
  return withPauses(scenario, ({ skip: _, ...pause }) => ({ ...pause, times: MOST_ARRIVALS }));
}

/** The scenario with those pauses in one of these methods instead, or before a call of one. */
export function movedPauses(scenario: Scenario, refused: readonly number[], methods: readonly string[]): Scenario[] {
  const moved = (move: (pause: Pause) => Pause): Scenario =>
    withPauses(scenario, (pause, index) => (refused.includes(index) ? move(pause) : pause));
  const hasCall = scenario.commands.some((command) => command.do === 'pause' && command.before !== undefined);
  return methods.flatMap((method) => [
    moved((pause) => ({ ...pause, method })),
    ...(hasCall ? [moved((pause) => (pause.before === undefined ? pause : { ...pause, before: method }))] : []),
  ]);
}

/** Where the code of an incident may stand in the other build: in a method that differs, or in a caller. */
async function likelyMethods(
  { stacks = [] }: Pick<Incident, 'stacks'>,
  own: Build,
  other: Build,
): Promise<readonly string[]> {
  const [ofOwn, ofOther] = [await own.adapter.stepping?.code?.(), await other.adapter.stepping?.code?.()];
  const changed = ofOwn && ofOther ? changedMethods(ofOther, ofOwn).map(({ method }) => method.name) : [];
  const callers = stacks.flatMap(({ frames }) =>
    frames.filter((frame) => !/^(java|jdk)\./.test(frame)).slice(0, MOST_CALLERS),
  );
  return [...new Set([...changed.slice(0, MOST_METHODS), ...callers].flatMap(methodIn))];
}

/** The scenario with those pauses at lines of these methods of the other build: in the one where the thread was held, and in its callers. */
export function pausesOnTheWay(
  scenario: Scenario,
  refused: readonly number[],
  { stacks = [] }: Pick<Incident, 'stacks'>,
  methods: readonly Method[] = [],
): Scenario[] {
  const lacking = scenario.commands.flatMap((each, index) =>
    each.do === 'pause' && each.before !== undefined && refused.includes(index) ? each.method : [],
  );
  const ways = stacks.map(({ frames }) => frames.flatMap(methodIn).slice(0, MOST_CALLERS));
  const onTheWay = new Set([...lacking, ...ways.filter(([top = '']) => lacking.includes(top)).flat()]);
  return methods
    .filter(({ name }) => onTheWay.has(name))
    .flatMap(({ name: method, lines }) =>
      lines
        .flatMap(({ call }) => call ?? [])
        .filter((_, nth, calls) => nth % Math.ceil(calls.length / MOST_LINES) === 0)
        .map((before) =>
          withPauses(scenario, (pause, index) => (refused.includes(index) ? { ...pause, method, before } : pause)),
        ),
    );
}

function methodIn(frame: string): readonly string[] {
  const [, name] = /([\w$]+\.[\w$<>]+)(?:\(|$)/.exec(frame) ?? [];
  return name === undefined ? [] : [name.replace(/lambda\$(\w+)[\w$]*/, '$1')];
}

function withPauses(scenario: Scenario, change: (pause: Pause, index: number) => Pause): Scenario {
  const commands = scenario.commands.map((command, index) =>
    command.do === 'pause' ? change(command, index) : command,
  );
  return { ...scenario, commands };
}
