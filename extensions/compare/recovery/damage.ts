import type { Observation } from '../../../adapters/adapter.ts';
import type { CommandKind, TabletContent } from '../../../model/scenario.ts';
import { counted } from '../../../model/util/words.ts';
import type { ReplicaStatusRow } from '../../../model/views/replication.ts';
import { leakedSlots, unrepairedTablets } from '../../../properties/core/index.ts';
import { Cluster, Folders, Tablets, Tasks } from '../../../properties/questions/index.ts';
import type { Look } from '../traces/trace.ts';
import type { Consequence } from '../types.ts';

/**
 * What is wrong at the end of a recovery. It needs no model, so it may be the doing of the scenario.
 * @param others the same steps on the other build, which show the rows that should be there
 */
export function damageIn(looks: readonly Look[], others: readonly Look[]): Consequence[] {
  const [first, last] = looks.flatMap(({ after }, step) => (after?.command.do === 'advance' ? step : [])).slice(-2);
  const end = looks.at(-1)?.seen;
  if (first === undefined || last === undefined || end === undefined) return [];
  return [
    ...looks.slice(first).flatMap(ofAnswer),
    ...ofTables(looks, others),
    ...ofRows(looks, contentsIn(looks.slice(last)), contentsIn(others.slice(last))),
    ...(end.sharedData === undefined
      ? [...ofBackends(end), ...ofTablets(end), ...ofSlots(end)]
      : ofSharedData(end.sharedData)),
  ];
}

/** The loads that were acknowledged, with the status that the client was told. */
export function acknowledgedIn(looks: readonly Look[]): ReadonlyMap<string, string> {
  return new Map(
    looks.flatMap(({ after }) =>
      after?.outcome.kind === 'loaded' && 'load' in after.command
        ? [[after.command.load, after.outcome.status] as const]
        : [],
    ),
  );
}

/** The kinds of the commands that one build has accepted, and the other has not. */
export function acceptedOnlyIn(looks: readonly Look[], others: readonly Look[]): CommandKind[] {
  return looks.flatMap(({ after }, step) =>
    after !== undefined && !('message' in after.outcome) && 'message' in (others[step]?.after?.outcome ?? {})
      ? after.command.do
      : [],
  );
}

function ofAnswer({ after, seen }: Look): Consequence[] {
  if (after === undefined || !('table' in after.command) || !('message' in after.outcome)) return [];
  const { table } = after.command;
  if (!(seen.sharedData?.catalog ?? seen).tables.some(({ name }) => name === table)) return [];
  return 'load' in after.command
    ? [{ harm: 'loads', text: `a new load into ${table} fails` }]
    : [{ harm: 'queries', text: `a query of ${table} fails` }];
}

/** A table is not lost if this build alone has accepted a command, which may have dropped it, or has refused to create one. */
function ofTables(looks: readonly Look[], others: readonly Look[]): Consequence[] {
  const isExcused = acceptedOnlyIn(looks, others).length > 0 || acceptedOnlyIn(others, looks).includes('createTable');
  const tablesIn = (look?: Look): string[] => look?.seen.tables.map(({ name }) => name) ?? [];
  const lost = tablesIn(others.at(-1)).filter((name) => !tablesIn(looks.at(-1)).includes(name));
  return isExcused ? [] : lost.map((name) => ({ harm: 'rows', text: `the table ${name} is lost` }));
}

function contentsIn(looks: readonly Look[]): TabletContent[] {
  return looks.flatMap(({ after }) => (after?.outcome.kind === 'answered' ? after.outcome.contents : []));
}

function ofRows(
  looks: readonly Look[],
  own: readonly TabletContent[],
  others: readonly TabletContent[],
): Consequence[] {
  const statuses = acknowledgedIn(looks);
  const missed = own.flatMap((content) =>
    (others.find((other) => Cluster.placeOf(other) === Cluster.placeOf(content))?.loads ?? [])
      .filter((load) => statuses.has(load) && !content.loads.includes(load))
      .map((load) => [load, content.table] as const),
  );
  return [...new Map(missed)].map(([load, table]) =>
    statuses.get(load) === 'VISIBLE'
      ? { harm: 'rows', text: `a query of ${table} misses rows of the acknowledged load ${load}` }
      : { harm: 'publications', text: `${table} does not show rows of the committed load ${load}` },
  );
}

function ofBackends(seen: Observation): Consequence[] {
  return seen.backends.flatMap(({ id, name, decommissioned }): Consequence[] => {
    const left = Cluster.allTablets(seen).filter((tablet) => Tablets.rowOn(tablet, id) !== undefined).length;
    const text = `the decommission of ${name} is stuck with ${counted(left, 'replica')} left`;
    return decommissioned && left > 0 ? [{ harm: 'decommission', text }] : [];
  });
}

function ofTablets(seen: Observation): Consequence[] {
  return unrepairedTablets(seen).map(({ table, partition, bucket, replicas, replicationNum }) => {
    const flaws = [
      ...replicas.flatMap((row) => flawOf(row, seen)),
      ...(replicas.length === replicationNum
        ? []
        : [`it has ${counted(replicas.length, 'replica')} instead of ${replicationNum}`]),
    ];
    return { harm: 'health', text: `${table}.${partition}[${bucket}] is not repaired (${flaws.join('; ')})` };
  });
}

function flawOf({ BackendId, State, Status, IsBad }: ReplicaStatusRow, seen: Observation): string[] {
  const flaws = [
    State !== 'NORMAL' && `in state ${State}`,
    IsBad === 'true' ? 'bad' : Status !== 'OK' && Status,
    Cluster.backendWithId(seen, BackendId)?.decommissioned === true && 'on a leaving backend',
  ].filter((flaw) => flaw !== false);
  return flaws.length === 0
    ? []
    : [`its replica on ${Cluster.backendName(seen, BackendId)} stays ${flaws.join(' and ')}`];
}

function ofSlots(seen: Observation): Consequence[] {
  return (Tasks.allIn(seen).length > 0 ? [] : leakedSlots(seen)).map((backend) => ({
    harm: 'slots',
    text: `a clone slot of ${backend} stays taken`,
  }));
}

function ofSharedData({ isUp, bucket }: NonNullable<Observation['sharedData']>): Consequence[] {
  if (!isUp) return [{ harm: 'down', text: 'the frontend does not start' }];
  return bucket.folders.some(Folders.isRestorable)
    ? []
    : [{ harm: 'snapshots', text: 'the store has no intact snapshot' }];
}
