import type { TabletView, TableView } from '../../../adapters/adapter.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import { tabletText } from '../../../model/commands/words.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { countOf } from '../../../model/util/lists.ts';
import { Cluster, Tablets } from '../../questions/index.ts';
import type { Client, Played } from './client.ts';
import { unrepairedTablets } from './unrecovered.ts';

/** Something that is wrong for a client or an operator. It needs no model, and no look inside any node. */
export interface ClientSymptom {
  readonly kind: 'rows' | 'query' | 'replica' | 'load' | 'alter' | 'health' | 'decommission';
  /** A table, or for a decommission a backend. */
  readonly subject: string;
  readonly text: string;
  /** For `rows`: a load that a query lacks, and how many rows it has had. */
  readonly owed?: Owed;
  /** For `query`: some tablet has no replica left that gives its rows. */
  readonly isUnreadable?: boolean;
  /** For `load`: it was committed. */
  readonly isCommitted?: true;
}

/** A load that was acknowledged. */
interface Owed {
  readonly load: string;
  readonly rows: number;
}

/** After these a table may rightly lack the rows that it had. */
const erasing: readonly string[] = [
  ...['createTable', 'truncate', 'overwrite', 'replacePartition', 'addPartition'],
  ...['recreateAutomatic', 'recreateRandom'],
];

/**
 * What is wrong with the answers of a table and of its replicas.
 * @param counted the steps whose acknowledged loads must be there
 */
export async function ofReads(
  client: Client,
  table: TableView,
  counted: readonly Played[],
): Promise<readonly ClientSymptom[]> {
  const subject = table.name;
  const outcome = await client.play({ do: 'query', table: subject });
  const tablets = outcome.kind === 'listed' ? [] : tabletsOf(client, subject);
  const replicas: ClientSymptom[] = [];
  let isUnreadable = false;
  for (const tablet of tablets) {
    const { sound, symptoms } = await readReplicas(client, tablet, loadsOf(tablet, outcome));
    replicas.push(...symptoms);
    isUnreadable ||= sound === 0;
  }
  if ('message' in outcome) {
    const text = `a query of ${subject} fails: ${outcome.message}`;
    return [{ kind: 'query', subject, text, isUnreadable }, ...replicas];
  }
  const found = loadsIn(outcome);
  const owed = owedBy(table, counted).find(({ load, rows }) => countOf(found, (each) => each === load) < rows);
  if (owed === undefined) return replicas;
  return [{ kind: 'rows', subject, owed, text: `a query of ${subject} lacks the rows of ${owed.load}` }, ...replicas];
}

/** @param queried the loads of the tablet's rows in the query before. Since then, further loads may have become visible */
async function readReplicas(client: Client, tablet: TabletView, queried: readonly string[]) {
  const { table, partition, bucket } = tablet;
  const trusted = tablet.replicas.filter((row) => row.Status === 'OK' && row.State === 'NORMAL' && !Tablets.isBad(row));
  const symptoms: ClientSymptom[] = [];
  for (const { BackendId, ReplicaId } of trusted) {
    const backend = Cluster.backendName(client.seen, BackendId);
    const outcome = await client.play({ do: 'readReplica', table, partition, bucket, backend });
    const isStill = Tablets.rowWithId(Cluster.tabletWithId(client.seen, tablet.tabletId), ReplicaId)?.Status === 'OK';
    const flaw = flawIn(outcome, queried);
    if (flaw === undefined || !isStill) continue;
    const text = `the replica of ${tabletText(tablet)} on ${backend} is shown as OK, but ${flaw}`;
    symptoms.push({ kind: 'replica', subject: table, text });
  }
  return { sound: trusted.length - symptoms.length, symptoms };
}

function flawIn(outcome: Outcome, queried: readonly string[]): string | undefined {
  if (outcome.kind === 'refused') return `cannot be read: ${outcome.message}`;
  if (outcome.kind !== 'answered') return undefined;
  const rowsOf = (load: string, among: readonly string[]): number => countOf(among, (each) => each === load);
  const odd = queried.find((load) => rowsOf(load, loadsIn(outcome)) !== rowsOf(load, queried));
  return odd && `has other rows of ${odd} than a query of the table`;
}

function loadsOf({ partition, bucket }: TabletView, outcome: Outcome): readonly string[] {
  const contents = outcome.kind === 'answered' ? outcome.contents : [];
  return contents.find((each) => each.partition === partition && each.bucket === bucket)?.loads ?? [];
}

/** What is wrong with a new load into a table. */
export async function ofLoad(
  client: Client,
  { name: table, partitions }: TableView,
): Promise<readonly ClientSymptom[]> {
  if (partitions.length === 0) return [];
  const load = `probe${client.steps.length}`;
  const outcome = await client.play({ do: 'load', load, table, partitions: partitions.map(({ name }) => name) });
  if (outcome.kind === 'loaded' && outcome.status === 'VISIBLE') return [];
  const how = 'message' in outcome ? `fails: ${outcome.message}` : 'does not become visible';
  return [
    {
      kind: 'load',
      subject: table,
      text: `a new load into ${table} ${how}`,
      ...(outcome.kind === 'loaded' && { isCommitted: true }),
    },
  ];
}

/** What the views show as unfinished or unhealthy. */
export function ofViews({ seen, steps }: Client): readonly ClientSymptom[] {
  const staying = countOf(seen.backends, ({ decommissioned }) => !decommissioned);
  const hasRoom = Cluster.allTablets(seen).every(({ replicationNum }) => replicationNum <= staying);
  const ill = unrepairedTablets(seen).filter(({ replicationNum }) => replicationNum <= staying);
  // With this setting a backend stays in the list, so its decommission has ended when it is empty.
  const mayStay = steps.some(
    ({ command }) =>
      command.do === 'setConfig' && command.name === 'drop_backend_after_decommission' && command.value === 'false',
  );
  const holders = Cluster.allTablets(seen).flatMap(({ replicas }) => replicas.map(({ BackendId }) => BackendId));
  const symptom = (kind: ClientSymptom['kind'], subject: string, text: string): ClientSymptom => ({
    kind,
    subject,
    text,
  });
  return [
    ...seen.tables
      .filter(({ altering }) => altering)
      .map(({ name }) => symptom('alter', name, `the alter of ${name} does not end`)),
    ...ill.map((tablet) => symptom('health', tablet.table, `${tabletText(tablet)} is not healthy`)),
    ...seen.backends
      .filter(({ id, decommissioned }) => decommissioned && hasRoom && (!mayStay || holders.includes(id)))
      .map(({ name }) => symptom('decommission', name, `the decommission of ${name} does not end`)),
  ];
}

function tabletsOf({ seen }: Client, table: string): readonly TabletView[] {
  return Cluster.allTablets(seen).filter((tablet) => tablet.table === table);
}

/** The load of each row. */
function loadsIn(outcome: Outcome): readonly string[] {
  if (outcome.kind === 'answered') return outcome.contents.flatMap(({ loads }) => loads);
  return outcome.kind === 'listed' ? outcome.results.flatMap(({ rows }) => rows.map(String)) : [];
}

/** A load has a row for each bucket of each of its partitions. Those of partitions that were dropped are not owed. */
function owedBy({ name, partitions }: TableView, steps: readonly Played[]): readonly Owed[] {
  const own = steps.filter(
    ({ command, outcome }) => 'table' in command && command.table === name && outcome.kind !== 'refused',
  );
  const buckets = own.flatMap(({ command }) => (command.do === 'createTable' ? [command.buckets] : [])).at(-1) ?? 0;
  const isAcknowledged = (load: string): boolean =>
    steps.some(({ command, outcome }) => 'load' in command && command.load === load && outcome.kind === 'loaded');
  return own.slice(own.findLastIndex(({ command }) => erasing.includes(eventOf(command)))).flatMap(({ command }) => {
    if ((command.do !== 'load' && command.do !== 'beginLoad') || !isAcknowledged(command.load)) return [];
    return [
      { load: command.load, rows: buckets * countOf(partitions, (each) => command.partitions.includes(each.name)) },
    ];
  });
}
