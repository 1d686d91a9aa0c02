import type {
  BackendLoad,
  ClusterLoad,
  MediumLoad,
  PathLoad,
} from '../../../../model/replication/decisions/clusterLoad.ts';
import type { SlotPool } from '../../../../model/replication/decisions/slots.ts';
import type * as Model from '../../../../model/replication/state.ts';
import { endOfKey } from '../../../../model/slots/slots.ts';
import { countOf } from '../../../../model/util/lists.ts';
import { memoizedByValue } from '../../../../model/util/memo.ts';
import type { HintGiven, Ledger, LoadInFlight } from '../../../../properties/questions/index.ts';
import type { Digest, Resolve } from '../../keys/digest.ts';
import {
  byOwner,
  digestOf,
  type Encoder,
  type Exceptions,
  exact,
  list,
  listed,
  normalized,
  type Omitted,
  optional,
  record,
  relative,
  vector,
} from '../../keys/encoders.ts';
import { mix, wordOf } from '../../keys/fingerprint.ts';
import { type Frame, type LoadNumbers, replicaOwner } from './frame.ts';

// Every field of the state and of the ledger is part of the key. This file declares the exceptions, each with its reason.

type Of<T> = Encoder<T, Frame>;
const allBut = <T extends object>(exceptions: Exceptions<T, Frame>): Of<T> => record(exceptions);

const ownId = { omit: 'its position identifies it' };
const owner = { omit: 'backends of one class are interchangeable; the record goes into the sum of its backend' };
const compared = { omit: 'it is only compared with the present state, and the key has the result' };
const counted = { omit: 'counted from the tablets' };

/** Decisions depend on how long ago something was, never on the date. */
const age: Of<number> = relative((ms, frame) => frame.read('nowMs') - ms);

/** Disks get their ids right after their backend, so the difference numbers them. */
const pathHash: Of<string> = (hash, out) => mix(out, Number(hash) - Number(out.owner));

/** Labels are interchangeable: a load is identified by the order of commits, or of beginnings while it is in flight. */
const label: Of<string> = (text, out) => out.defer(loadNumber, wordOf(text));
const loadNumber: Resolve<Frame> = (word, { loadNumbers }) => loadNumbers.get(word) ?? 0;

const replicaList: Of<readonly (number | string)[]> = byOwner(replicaOwner);
const replicaIds = listed(replicaList);
const backendNames: Of<Iterable<string>> = listed(byOwner((name) => name));
const onBackends = <T extends { readonly backendId: number }>(encode: Of<T>): Of<readonly T[]> =>
  byOwner(({ backendId }) => backendId, encode);
const placements = onBackends(allBut<Model.Placement>({ backendId: owner }));
const tableId: Of<number> = relative((id, frame) => frame.read('tables').findIndex((table) => table.id === id));

/** Once a backend counts as dead, it no longer matters for how long. */
const downtime: Of<number> = relative((ms, frame) =>
  Math.min(frame.read('nowMs') - ms, frame.horizon.longest.backendDownToleranceMs + 1),
);

const backend = allBut<Model.Backend>({
  id: owner,
  name: owner,
  host: owner,
  location: exact,
  startedMs: { omit: 'only SHOW BACKENDS reads it' },
  // A crash sets it anew, so it means nothing while all is well.
  lastHeartbeatMs: (ms, out, { alive, running }) => (alive ? age(running ? -1 : ms, out) : downtime(ms, out)),
  disks: list(allBut<Model.Disk>({ pathHash: ownId })),
  faults: allBut<Model.BackendFaults>({}),
});

const replicas = onBackends(
  allBut<Model.Replica>({
    id: ownId,
    backendId: owner,
    pathHash,
    furtherRepairUntilMs: age,
    // It only says which loads in flight are waited for.
    watermark: relative((mark, frame) => frame.read('loads').filter(({ id }) => id < mark).length),
  }),
);

const order: Of<readonly Model.Replica[]> = (all, out) => {
  for (const [nth, { backendId }] of all.entries()) out.addTo(backendId, exact, nth);
};
/** The order of all replicas, by which releases break ties. */
export const orderOfAll = vector<Model.Tablet, Frame>((each, out) => order(each.replicas, out));

const tablet = allBut<Model.Tablet>({
  id: ownId,
  tableId: { omit: 'partitions list their tablets' },
  // By the documents, choices between replicas are tried in every way. Only of those about to go is the first kept first.
  replicas: (all, out) => {
    replicas(all, out);
    order(
      all.filter(({ state }) => state === 'DECOMMISSION'),
      out,
    );
  },
  copies: onBackends(
    allBut<Model.Copy>({ backendId: owner, rowsets: list(allBut<Model.Rowset>({ loads: list(label) })) }),
  ),
  unhealthySinceMs: (ms, out) => out.defer(startDelayPassed, ms),
});

/** Only start delays ask since when a tablet has been unhealthy, and the longest is three times the configured factor. */
function startDelayPassed(sinceMs: number, frame: Frame): number {
  const { repairDelayMs } = frame.horizon.longest;
  if (sinceMs < 0 || repairDelayMs === 0) return -1;
  return Math.min(frame.read('nowMs') - sinceMs, 3 * repairDelayMs + 1);
}

const cloneEnds = onBackends(allBut<Model.CloneEnd>({ backendId: owner, pathHash }));
const cloneEnd: Of<Model.CloneEnd | undefined> = optional((end, out) => cloneEnds([end], out));

const task = allBut<Model.Task>({
  // Ids only break ties in the queue.
  id: relative((id, frame) => countBelow(frame.read('pending'), id) + countBelow(frame.read('running'), id)),
  tabletId: { omit: 'the ordinal identifies the tablet' },
  source: cloneEnd,
  destination: cloneEnd,
  held: { omit: 'the scopes have the design of StarRocks' },
  replicaId: (id, out) => {
    exact(id < 0, out);
    if (id >= 0) replicaList([id], out);
  },
  createdMs: age,
  lastScheduledMs: age,
  lastVisitedMs: age,
  lastAdjustedMs: age,
  finishedMs: age,
  // Numbers in messages are ids.
  message: normalized(memoizedByValue((text: string) => text.replaceAll(/\d+/g, '#'))),
  copiedBytes: exact,
  stuckOn: compared,
});

function countBelow(tasks: readonly Model.Task[], id: number): number {
  return tasks.reduce((count, other) => count + Number(other.id < id), 0);
}

const slots: Of<SlotPool> = listed(
  byOwner(
    ([key]) => endOfKey(key).backendId,
    ([key, slot], out) => {
      pathHash(endOfKey(key).pathHash, out);
      exact(slot, out);
    },
  ),
);

const derived = { omit: 'computed from the bytes and replicas of the backends' };
const backendLoad = allBut<BackendLoad>({
  id: owner,
  usedShare: derived,
  paths: list(allBut<PathLoad>({ usedShare: derived, pathHash })),
});
const mediumLoad = optional(
  allBut<MediumLoad>({ averages: derived, averageScore: derived, backends: byOwner(({ id }) => id, backendLoad) }),
);

const statistics = allBut<Model.Statistics>({
  // Once they are stale, it no longer matters for how long.
  madeMs: relative((ms, frame) => Math.min(frame.read('nowMs') - ms, frame.horizon.longest.statisticsIntervalMs)),
  load: allBut<ClusterLoad>({ HDD: mediumLoad, SSD: mediumLoad }),
  backends: { omit: '`load` tells which were available, and their disks' },
  usedBytes: { omit: '`load` has the bytes of each path' },
  seen: compared,
});

const load = allBut<Model.LoadTransaction>({
  id: ownId,
  label,
  tableId,
  preparedMs: optional(age),
  writes: list(allBut<Model.TabletWrite>({ written: replicaList })),
});

const hint = allBut<Model.RepairHint>({
  tableId,
  partitionId: relative((id, frame) =>
    Math.max(...frame.read('tables').map(({ partitions }) => partitions.findIndex((each) => each.id === id))),
  ),
  untilMs: age,
});

/** The fields of a state that are not hashed as they are. */
export const stateExceptions: { readonly [Field in keyof Model.State]?: Of<Model.State[Field]> | Omitted } = {
  profile: { omit: 'constant; `config` has what can change' },
  // Daemons run at multiples of their periods.
  nowMs: relative((ms, { horizon }) => ms % horizon.roundMs),
  backends: byOwner(({ id }) => id, backend),
  tables: list(
    allBut<Model.Table>({
      id: ownId,
      requiredLocation: exact,
      partitions: list(allBut<Model.Partition>({ id: ownId, indexId: ownId })),
    }),
  ),
  tablets: vector(tablet),
  loads: list(load),
  pending: list(task),
  running: list(task),
  abandoned: list(task),
  // A task is judged in the step in which it ends. Later, only the rule `balancesAfter` asks how many moves have failed.
  history: (ended, out) =>
    mix(
      out,
      countOf(ended, ({ type, state }) => type === 'BALANCE' && state !== 'FINISHED'),
    ),
  // Only membership is asked.
  scheduled: (ordinals, out) => exact([...ordinals].sort(), out),
  holdings: counted,
  usedBytes: counted,
  replicaCounts: counted,
  slots: slots,
  balanceSlots: slots,
  statistics,
  hints: list(hint),
  moved: (moved, out) => replicaIds(moved.values(), out),
  // No decision asks since when.
  avoided: listed(byOwner(([id]) => id)),
  lost: placements,
  garbage: placements,
  nextId: { omit: 'it is larger than every id in use, whatever its value' },
};

const loadsInFlight = list(
  allBut<LoadInFlight>({
    replicas: replicaIds,
    present: replicaIds,
    leaving: replicaIds,
    unreachable: backendNames,
    isPrepared: exact,
    preparedMs: optional(age),
    mayHaveExpired: exact,
    sawLeaderChange: exact,
    mayBeCloned: exact,
  }),
);
const hintsGiven = list(
  allBut<HintGiven>({ firstMs: age, latestMs: age, unlistedFor: { omit: 'the model lists its hints' } }),
);

function loadsInOrder({ committed, inFlight }: Ledger): readonly string[] {
  return [...[...committed.values()].flat(), ...inFlight.keys()];
}

/** Labels as the numbers that `label` gives them. Failed loads are all alike. */
function numbered(labels: Iterable<string>, ledger: Ledger): number[] {
  const order = loadsInOrder(ledger);
  return [...labels].map((each) => order.lastIndexOf(each) + 1);
}

const labelSet = normalized<Set<string>, Ledger, Frame>((labels, ledger) => numbered(labels, ledger).sort());
const labelLists = normalized<Map<string, string[]>, Ledger, Frame>((lists, ledger) =>
  [...lists].map(([partition, labels]) => [partition, numbered(labels, ledger)]),
);

const bookkeeping = allBut<Ledger>({
  crashed: backendNames,
  dropped: backendNames,
  failWrites: backendNames,
  failClones: backendNames,
  stallClones: backendNames,
  stallPublish: backendNames,
  repeatReports: backendNames,
  delayReports: { omit: 'it repeats the faults of the backends of the state' },
  loseAnswers: { omit: 'it repeats the faults of the backends of the state' },
  createdWith: { omit: 'no scope drops a backend without FORCE' },
  skewed: { omit: 'no scope has tablets of unequal sizes' },
  disturbedBackends: backendNames,
  spoiledBytes: { omit: 'it repeats what the disks of the state say' },
  // Each is `table/partition/bucket/backend`.
  lost: listed(
    byOwner(
      (place) => place.slice(place.lastIndexOf('/') + 1),
      (place, out) => exact(place.slice(0, place.lastIndexOf('/')), out),
    ),
  ),
  lostIds: { omit: 'it repeats which replicas of the state have no copy' },
  mergedUpTo: { omit: 'it repeats which versions the copies of the state have merged' },
  dueVersions: { omit: 'it repeats the versions of the committed loads of the state' },
  listedHints: { omit: 'it repeats the hints of the state' },
  residue: { omit: 'only real systems have any' },
  revival: { omit: 'it lasts half a second, and the reference decides at whole seconds' },
  orphans: replicaIds,
  labels: labelSet,
  failed: labelSet,
  acknowledged: labelLists,
  committed: labelLists,
  waiting: normalized((loads, ledger) => [numbered(loads.keys(), ledger), ...loads.values()]),
  inFlight: (loads, out) => loadsInFlight([...loads.values()], out),
  hints: (hints, out) => {
    exact([...hints.keys()], out);
    hintsGiven([...hints.values()], out);
  },
});

/** The share of a ledger in the keys of all states that have it. */
export interface LedgerKey {
  readonly digest: Digest<Frame>;
  readonly loadNumbers: LoadNumbers;
}

/** Hashes a ledger that is not changed any more. */
export function ledgerKey(ledger: Ledger): LedgerKey {
  const loadNumbers = new Map(loadsInOrder(ledger).map((each, nth) => [wordOf(each), nth + 1]));
  return { digest: digestOf(bookkeeping, ledger), loadNumbers };
}
