import * as fc from 'fast-check';
import { profiles } from '../../../../model/profile.ts';
import { suffers } from '../../../../model/replication/backendFaults.ts';
import { type Backend, type Disk, isAvailable, type State } from '../../../../model/replication/state.ts';
import { initialState } from '../../../../model/replication/step.ts';
import { roomOf, usedShareOf } from '../../../../model/replication/usage.ts';
import type { Command } from '../../../../model/scenario.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import type { Explanation } from '../explain.ts';
import type { Cause, Problem, Remedy } from '../problem.ts';
import { commandsOf, minutes, played } from './reference.ts';
import { settling, tabletsOf } from './stuck.ts';
import { type Trial, trialBy } from './trial.ts';

const totalBytes = 2 ** 40;
const set = (name: string, value: number | boolean): Command => ({ do: 'setConfig', name, value: String(value) });

const hindrances = fc.constantFrom<readonly Command[]>(
  [],
  [],
  [set('tablet_sched_disable_balance', true)],
  [set('tablet_sched_max_balancing_tablets', 0)],
  [set('tablet_sched_balance_load_score_threshold', 0.9)],
  [set('tablet_sched_balance_load_disk_safe_threshold', 0.95)],
  [{ do: 'failClones', backend: 'b1', on: true }],
  [{ do: 'beginSchemaChange', table: 't1' }],
);

const layouts = fc.record({
  profile: fc.constantFrom('documented-3.4', 'starrocks-3.4', 'starrocks-main'),
  backends: fc.integer({ min: 4, max: 5 }),
  replicationNum: fc.integer({ min: 1, max: 3 }),
  partitions: fc.constantFrom(1, 2, 24),
  seed: fc.nat(),
  /** What replicas take of the fullest disk at first. */
  share: fc.constantFrom(0.02, 0.2, 0.4, 0.6, 0.8),
  hindrances: fc.array(hindrances, { minLength: 1, maxLength: 2 }),
});
type Layout = typeof layouts extends fc.Arbitrary<infer T> ? T : never;

/** How the first backend differs from the others. */
interface Oddity {
  readonly disks: number;
  readonly isSsd?: true;
  /** What happens before and after the table is filled. */
  readonly before?: readonly Command[];
  readonly after?: readonly Command[];
  /** How full other files make its first disk, given what replicas take of it. */
  readonly filledTo?: (share: number) => number;
}

const TABLETS = 24;
const first = { backend: 'b1', disk: 0 };

function stateOf(layout: Layout, { disks, isSsd, before = [], after = [], filledTo }: Oddity): State {
  const { profile, backends, replicationNum, share, seed } = layout;
  const specs = Array.from({ length: backends }, (_, nth) => ({
    name: `b${nth + 1}`,
    disks: Array.from({ length: disks }, () => ({ medium: isSsd && nth === 0 ? 'SSD' : 'HDD', totalBytes }) as const),
  }));
  const start = played(initialState(profiles[profile], { backends: specs }), [...before, minutes(1)]);
  const partitions = Array.from({ length: layout.partitions }, (_, nth) => `p${nth}`);
  const filled = (rowBytes: number): State => {
    const choices = sample(fc.noBias(fc.nat()), { seed, numRuns: 200 });
    const table = { table: 't1', replicationNum, partitions, buckets: TABLETS / partitions.length, rowBytes };
    const loading: readonly Command[] = [
      { do: 'createTable', ...table },
      { do: 'load', load: 'l1', table: 't1', partitions },
    ];
    return played(start, loading, (count) => (choices.pop() ?? 0) % count);
  };
  const state = filled(Math.round((share * totalBytes) / Math.max(...filled(1).usedBytes.values())));
  const taken = shareOf(state, state.backends[0]?.disks.slice(0, 1) ?? []);
  const usedBytes = Math.round(((filledTo?.(taken) ?? taken) - taken) * totalBytes);
  return played(state, [...layout.hindrances.flat(), ...after, { do: 'fillDisk', ...first, usedBytes }, settling]);
}

function statesWith(...oddities: readonly Oddity[]): fc.Arbitrary<State> {
  return fc.tuple(layouts, fc.constantFrom(...oddities)).map(([layout, oddity]) => stateOf(layout, oddity));
}

const late = {
  before: [{ do: 'crashBackend', backend: 'b1' }],
  after: [{ do: 'restartBackend', backend: 'b1' }],
} as const;
const cluttered = { filledTo: (share: number) => share + 0.18 };

export const withUnevenBackends = statesWith(
  { disks: 1, ...late },
  { disks: 1, ...late },
  { disks: 1, isSsd: true, ...late },
  { disks: 1, ...cluttered },
);
export const withUnevenDisks = statesWith(
  { disks: 2, before: [{ do: 'failDisk', ...first }], after: [{ do: 'replaceDisk', ...first }] },
  { disks: 2, ...cluttered },
);
export const withFullDisks = statesWith(
  ...[1, 2].flatMap((disks) => [0.92, 0.96, 1].map((share) => ({ disks, filledTo: () => share }))),
);

/** What an operator would complain of, as docs/starrocksManual/operators.md#why-is-it-stuck has it. */
const complaints = {
  backends: (state: State): boolean => {
    const backends = state.backends.filter(isAvailable);
    const counts = backends.map(({ id }) => state.holdings.get(id)?.size ?? 0);
    const average = counts.reduce((sum, count) => sum + count, 0) / counts.length;
    const alike = backends.filter((backend) => hasMedium(state, backend));
    return Math.min(...counts) < average / 2 || differ(alike.map(({ disks }) => shareOf(state, disks)));
  },
  disks: (state: State): boolean =>
    state.backends.some(({ disks }) => differ(disks.map((disk) => shareOf(state, [disk])))),
  full: (state: State): boolean => state.backends.some(({ disks }) => disks.some((disk) => roomOf(state, disk) <= 0)),
};
type Complaint = keyof typeof complaints;

function shareOf(state: State, disks: readonly Disk[]): number {
  return disks.reduce((sum, disk) => sum + Math.min(1, usedShareOf(state, disk)), 0) / disks.length;
}

/** A hundredth more than the limit, because views round. */
function differ(shares: readonly number[]): boolean {
  return Math.max(...shares) - Math.min(...shares) > 0.101;
}

function hasMedium({ tables }: State, { disks }: Backend): boolean {
  return disks.some(({ medium }) => medium === tables[0]?.medium);
}

function complaintOf({ cause, what }: Problem): Complaint {
  if (cause === 'disk-full') return 'full';
  return /the disk \S+ is/.test(what) ? 'disks' : 'backends';
}

/** What is said of disks is said of those of some backends. */
function remains(state: State, problem: Problem): boolean {
  const complaint = complaintOf(problem);
  const backends = state.backends.filter(({ id }) => complaint === 'backends' || problem.backends?.includes(id));
  return complaints[complaint]({ ...state, backends });
}

function placesIn(state: State): string {
  return tabletsOf(state)
    .flatMap(({ replicas }) => replicas.map(({ pathHash }) => pathHash))
    .join();
}

/** Whether a cause is true, by what the reference holds and by what it does when that is changed. */
export function isTrueOfLayout(state: State, problem: Problem): boolean {
  const { config, backends } = state;
  const after = (...commands: readonly Command[]): State => played(state, [...commands, settling]);
  const moves = (...commands: readonly Command[]): boolean => placesIn(after(...commands)) !== placesIn(state);
  const on = [set('tablet_sched_disable_balance', false), set('tablet_sched_max_balancing_tablets', 500)];
  const keen = [
    set('tablet_sched_balance_load_score_threshold', 0.01),
    set('tablet_sched_balance_load_disk_safe_threshold', 0),
  ];
  const truths: Partial<Record<Cause, () => boolean>> = {
    'balance-off': () => config.disableBalance || config.maxBalancingTablets === 0,
    'below-threshold': () => !moves() && moves(...on, ...keen, { do: 'heal' }, { do: 'endSchemaChange', table: 't1' }),
    'other-medium': () => backends.some((backend) => !hasMedium(state, backend)),
    'other-files': () => backends.some(({ disks }) => disks.some(({ usedBytes }) => usedBytes > 0)),
    'nothing-can-move': () => !moves(...on) || remains(after(...on), problem),
    'balance-under-way': () => moves(),
    'schema-change': () => state.tables.some(({ altering }) => altering),
    'clones-fail': () => backends.some((backend) => suffers(backend, 'clones fail')),
    'disk-full': () => complaints.full(state),
  };
  return truths[problem.cause]?.() === true;
}

/** A backend that fails at clones shows that only once moves are tried. That is another problem, and is ended too. */
function ends(state: State, problem: Problem, steps: Remedy): boolean | undefined {
  if (steps.some(({ act }) => act === 'other') || problem.outlook.ends === 'by itself') return undefined;
  const mending: readonly Command[] = problem.cause === 'clones-fail' ? [] : [{ do: 'heal' }];
  // Replicas that come to an emptied backend may make its disks differ anew, which is another problem.
  const wait = problem.cause === 'other-files' && complaintOf(problem) === 'disks' ? [] : [settling];
  const cured = played(state, [...steps.flatMap((step) => commandsOf(state, step)), ...mending, ...wait]);
  return problem.cause === 'clones-fail' ? placesIn(cured) !== placesIn(state) : !remains(cured, problem);
}

/** The trial of what is said about balance and full disks. */
export function trialOfLayout(state: State, { problems }: Pick<Explanation, 'problems'>, complaint: Complaint): Trial {
  // A full disk is reason enough for a difference, and failing moves are the reason for any.
  const isAbout = (problem: Problem): boolean =>
    complaintOf(problem) === complaint ||
    (complaint !== 'full' && ['disk-full', 'clones-fail'].includes(problem.cause));
  return trialBy(
    {
      isStuck: [state, played(state, [settling])].every(complaints[complaint]),
      isNamedBy: (decided) => decided.some(isAbout),
      isTrue: (problem) => isTrueOfLayout(state, problem),
      ends: (problem, steps) => ends(state, problem, steps),
    },
    problems,
  );
}
