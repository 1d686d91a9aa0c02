import type { Audited, Check, Incident, Inventory } from '../../../adapters/adapter.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { grouped, surplus } from '../../../model/util/lists.ts';
import { type Placed, tabletsIn } from './catalog.ts';
import { isHopeless, type Symptom, symptomsOf, unfitFor, wasDroppedUnder } from './health.ts';
import type { History, Owed } from './history.ts';
import { isLeakOfCreation } from './leaks.ts';
import { lastingFailures } from './rows.ts';

/** What settling needs of an audit. */
interface Scene {
  readonly target: Audited;
  readonly history: History;
  /** Lets time pass, and audits the cluster. */
  after(seconds: number): Promise<Inventory | undefined>;
  report(checked: readonly Check[], incidents: readonly Incident[]): void;
}

/** The waits between the looks at a cluster, in seconds: first as it is, and then with the help of an operator. */
const waits = { alone: [4, 4, 6, 10], helped: [6, 10, 10, 20, 30, 40, 60, 100], use: [0, 6, 20, 60] };

/** No timer of a publication is so long, so a load is stuck if nothing in the catalog has changed meanwhile. */
const IDLE_SECONDS = 30;

/**
 * Ends every fault and load, and waits until the cluster is well. If it does not get there alone, it gets its usual settings, a spare
 * backend and a load, since only a new version makes some damage show.
 * @returns a row for each thing that is wrong in the end, as `lost` or `stuck`
 */
export async function settle(scene: Scene): Promise<Outcome> {
  await scene.target.endFaults();
  const health = async (cluster: Inventory) => symptomsOf(cluster, scene.history);
  const isStuck = (await lasting(scene, waits.alone, health)).length > 0;
  await scene.target.undoSettings();
  if (isStuck) await help(scene);
  const stuck = isStuck ? await lasting(scene, waits.helped, health) : [];
  const left = stuck.length > 0 ? stuck : await failuresInUse(scene);
  return conclude(scene, left.slice(0, 1));
}

/** A new load that is committed and stays invisible is told as such, with its facts. */
async function failuresInUse(scene: Scene): Promise<readonly Symptom[]> {
  const left = await lasting(scene, waits.use, (cluster) => use(scene, cluster));
  const hasFailedLoad = left.find(({ kind }) => kind !== 'tablet stays unhealthy')?.kind === 'new loads fail';
  const cluster = hasFailedLoad ? await scene.after(IDLE_SECONDS * scene.target.slowness) : undefined;
  const symptoms = cluster === undefined ? [] : symptomsOf(cluster, scene.history);
  return [...symptoms.filter(({ check }) => check === 'visibility'), ...left];
}

async function conclude(scene: Scene, left: readonly Symptom[]): Promise<Outcome> {
  const cluster = await scene.after(0);
  if (cluster === undefined) return { kind: 'refused', message: 'a thread is held, so the cluster cannot be read' };
  const isLeak = left[0]?.kind === 'replica of no table';
  const creationFailed = isLeak && (await isLeakOfCreation(scene.target, cluster.catalog, scene.history));
  const found = left.map(({ subject: _, ...each }) => ({
    ...each,
    ...(isLeak && { facts: { ...each.facts, creationFailed } }),
    message: `long after all faults have ended, ${each.message}`,
  }));
  scene.report(['visibility', 'recovery'], found);
  const wrong = [...lastingFailures(cluster, scene.history).slice(0, 3), ...left];
  const rows = wrong.map(({ kind, message }) => [kind === 'last copy dropped' ? 'lost' : 'stuck', message]);
  return rows.length === 0 ? { kind: 'done' } : { kind: 'listed', results: [{ columns: ['Harm', 'Symptom'], rows }] };
}

/** The symptoms whose subjects are not well after any of these waits. The balancer never rests, so not all need be well at once. */
async function lasting(
  scene: Scene,
  seconds: readonly number[],
  examine: (cluster: Inventory) => Promise<readonly Symptom[]>,
): Promise<readonly Symptom[]> {
  let left: readonly Symptom[] | undefined;
  let last: Inventory['catalog'] | undefined;
  for (const wait of seconds) {
    const cluster = await scene.after(wait * scene.target.slowness);
    const [now, before] = [cluster === undefined ? [] : await examine(cluster), left];
    left = now.filter(({ subject }) => before?.some((each) => each.subject === subject) !== false);
    if (left.length === 0 || (left[0]?.check === 'visibility' && wait >= IDLE_SECONDS && cluster?.catalog === last))
      break;
    last = cluster?.catalog;
  }
  return left ?? [];
}

async function help(scene: Scene): Promise<void> {
  const cluster = await scene.after(0);
  if (cluster === undefined) return;
  const needed = 1 + Math.max(0, ...cluster.catalog.partitions.map(({ replicationNum }) => replicationNum));
  let count = [...cluster.members.values()].filter(({ isDecommissioned }) => !isDecommissioned).length;
  for (let nth = 1; count < needed; nth += 1) {
    if (scene.target.hasBackend(`spare${nth}`)) continue;
    await scene.target.act({ do: 'addBackend', backend: `spare${nth}` });
    count += 1;
  }
  await use(scene, cluster);
}

/** Reads each table whose rows should be whole, and loads into it. */
async function use(scene: Scene, cluster: Inventory): Promise<readonly Symptom[]> {
  const tables = grouped(tabletsIn(cluster.catalog), ({ partition: { table, place } }) =>
    place === 'LIVE' && table.database === SCENARIO_DATABASE ? table.name : undefined,
  );
  const symptoms: Symptom[] = [];
  for (const [table, tablets] of tables) {
    if (tablets.some((each) => isHopeless(cluster, scene.history, each))) continue;
    const wrong = await wrongAnswer(scene, table, tablets);
    if (wrong[0]?.kind === 'query fails') symptoms.push(...unfitFor('query', cluster, scene.history, tablets));
    const failed = await failedLoad(scene, table);
    const unwritable = failed.length > 0 ? unfitFor('load', cluster, scene.history, tablets) : [];
    symptoms.push(...wrong, ...unwritable, ...failed);
  }
  return symptoms;
}

/** What is wrong with the answer to a query of the table that has these tablets. */
export async function wrongAnswer(
  { target, history }: { readonly target: Pick<Audited, 'read' | 'labelOf'>; readonly history: History },
  table: string,
  tablets: readonly Placed[],
): Promise<readonly Symptom[]> {
  const [outcome, subject] = [await target.read(table), `query of ${table}`];
  if (outcome.kind === 'refused')
    return [{ check: 'rows', subject, table, kind: 'query fails', message: `a ${subject} fails: ${outcome.message}` }];
  const found = outcome.kind === 'listed' ? outcome.results.flatMap(({ rows }) => rows.map(String)) : [];
  const visible = tablets
    .filter(({ partition, tablet }) => partition.tablets[tablet.bucket] === tablet)
    .flatMap((placed) => history.owedBy(placed).map((each) => ({ ...each, placed })))
    .filter(({ load }) => load.status === 'VISIBLE');
  const valuesOf = ({ rows }: Owed): readonly string[] => rows.map(target.labelOf);
  const owed = visible.flatMap(valuesOf);
  const skipped = visible.filter((each) => wasDroppedUnder(each, each.placed, history)).flatMap(valuesOf);
  const [lacking, extra] = [surplus(owed, found), surplus(found, owed)];
  if (lacking.length + extra.length === 0) return [];
  const [kind, loads] = lacking.length > 0 ? ['lacks rows', lacking] : ['has surplus rows', extra];
  return [
    {
      check: 'rows',
      subject,
      table,
      kind: `answer ${kind}`,
      message: `a ${subject} ${kind} of ${[...new Set(loads)].join(', ')}`,
      facts: { droppedUnderLoad: extra.length + surplus(lacking, skipped).length === 0 },
    },
  ];
}

async function failedLoad({ target }: Scene, table: string): Promise<readonly Symptom[]> {
  const partitions = target.tables().find(({ name }) => name === table)?.partitions ?? [];
  if (partitions.length === 0) return [];
  const outcome = await target.act({ do: 'load', load: `last${target.nowMs()}_${table}`, table, partitions });
  if (outcome.kind === 'loaded' && outcome.status === 'VISIBLE') return [];
  const why = 'message' in outcome ? `fails: ${outcome.message}` : 'does not become visible';
  return [
    {
      check: 'recovery',
      subject: `load into ${table}`,
      table,
      kind: 'new loads fail',
      message: `a load into ${table} ${why}`,
    },
  ];
}
