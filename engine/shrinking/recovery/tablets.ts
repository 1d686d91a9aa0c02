import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import { definitionOf } from '../../../model/commands/definitions.ts';
import { heal, load } from '../../../model/commands/script.ts';
import type { Command, CreateTable, Scenario } from '../../../model/scenario.ts';
import { leakedSlots, unrepairedTablets } from '../../../properties/core/index.ts';
import { Cluster, type Step, settleMs, type Watcher } from '../../../properties/questions/index.ts';
import { Copies } from './copies.ts';
import { type Damage, examining, type Inquiry, type Tell } from './inquiry.ts';

/** The inquiry into a cluster that keeps replicated tablets. */
export const tabletInquiry: Inquiry = {
  questions: ['load', 'query', 'readReplica'],
  recoveryMs: (profile) => settleMs(profile, profile.cloneTimeoutMinMs),
  endsOfFaults: ({ commands }) => [
    heal,
    ...commands.flatMap((command) => definitionOf(command.do).end?.(command) ?? []),
  ],
  loads: (scenario, label) => tablesOf(scenario).map(({ table, partitions }) => load(label(), table, partitions)),
  reads: (scenario) => tablesOf(scenario).flatMap((table) => readsOf(table, backendsOf(scenario))),
  examiner: (waited, last, tell) => ({ ...examining, suite: 'replication', start: () => examine(waited, last, tell) }),
};

/** Every table that may be there: a statement that drops or creates one may have been refused. */
function tablesOf({ commands }: Scenario): readonly CreateTable[] {
  return commands.filter((command) => command.do === 'createTable');
}

function backendsOf({ topology, commands }: Scenario): readonly string[] {
  const added = commands.flatMap((command) => (command.do === 'addBackend' ? [command.backend] : []));
  return [...new Set([...topology.backends.map(({ name }) => name), ...added])];
}

function readsOf({ table, partitions, buckets }: CreateTable, backends: readonly string[]): readonly Command[] {
  const places = partitions.flatMap((partition) =>
    Array.from({ length: buckets }, (_, bucket) => ({ table, partition, bucket })),
  );
  const replicas = places.flatMap((place) =>
    backends.map((backend): Command => ({ do: 'readReplica', ...place, backend })),
  );
  return [...replicas, { do: 'query', table }];
}

function examine(waited: number, last: number, tell: Tell): Watcher {
  const copies = new Copies();
  const symptoms: Damage[] = [];
  return (step) => {
    copies.enter(step, step.index > waited);
    if (step.index === waited) symptoms.push(...ofHealth(step.after, copies), ...ofSlots(step.after));
    if (step.index > waited) symptoms.push(...ofQuery(step, copies), ...ofLoad(step, copies));
    if (step.index === last) tell(symptoms);
  };
}

function ofHealth(seen: Observation, copies: Copies): readonly Damage[] {
  return unrepairedTablets(seen).map((tablet) => ({
    key: `${tablet.table} health`,
    text: `${placeText(tablet)} is not healthy`,
    isInevitable: copies.wereAllHit(tablet),
  }));
}

function ofSlots(seen: Observation): readonly Damage[] {
  return leakedSlots(seen).map((backend) => ({ key: 'slots', text: `a clone slot of ${backend} is not free` }));
}

function ofLoad({ command, outcome, before }: Step, copies: Copies): readonly Damage[] {
  if (command.do !== 'load' || (outcome.kind === 'loaded' && outcome.status === 'VISIBLE')) return [];
  const tablets = Cluster.tabletsIn(before, command.table, command.partitions);
  if (tablets === undefined) return [];
  const text = `a new load into ${command.table} ${outcome.kind === 'loaded' ? 'does not become visible' : 'fails'}`;
  return [{ key: `${command.table} loads`, text, isInevitable: tablets.some((each) => copies.wereAllHit(each)) }];
}

function ofQuery(step: Step, copies: Copies): readonly Damage[] {
  const { command, outcome, before, ledger } = step;
  if (command.do !== 'query') return [];
  const { table } = command;
  if (Cluster.table(before, table) === undefined) {
    const isOwed = [...ledger.replicationNums.keys()].some((key) => key.startsWith(`${table}/`));
    return isOwed ? [{ key: `${table} rows`, text: `${table} is gone`, isLoss: true }] : [];
  }
  const tablets = Cluster.allTablets(before).filter((tablet) => tablet.table === table);
  const isInevitable = tablets.some((each) => copies.wereAllHit(each));
  return [
    ...(outcome.kind === 'answered'
      ? []
      : [{ key: `${table} queries`, text: `a query of ${table} fails`, isInevitable }]),
    ...tablets.flatMap((tablet) =>
      ofTablet(step, tablet, copies).map((symptom) => ({ ...symptom, isInevitable: copies.wereAllHit(tablet) })),
    ),
  ];
}

function ofTablet(step: Step, tablet: TabletView, copies: Copies): readonly Damage[] {
  const { visible, waiting, unread } = loadsOf(step, tablet, copies);
  const lost = unread.filter((label) => !tablet.replicas.some((row) => copies.mayHold(step, tablet, row, label)));
  const damaged = tablet.replicas.filter((row) => row.Status === 'OK' && copies.fails(step, tablet, row, visible));
  const [{ table }, place] = [tablet, placeText(tablet)];
  const symptom = (subject: string, text: string): Damage => ({
    key: `${table} ${subject}`,
    text,
    restsOnReplicaReads: subject === 'rows' || subject === 'replicas',
  });
  const about = (labels: readonly string[], subject: string, text: string): readonly Damage[] =>
    labels.length === 0 ? [] : [{ ...symptom(subject, `${text} ${labelsText(labels)}`), isLoss: subject === 'rows' }];
  return [
    ...about(lost, 'rows', `no replica of ${place} can give the rows of`),
    ...about(step.outcome.kind === 'answered' ? unread : [], 'answers', `a query of ${table} misses the rows of`),
    ...about(waiting, 'publications', `${table} does not show the committed rows of`),
    ...damaged.map(({ BackendId }) =>
      symptom(
        'replicas',
        `the replica of ${place} on ${Cluster.backendName(step.before, BackendId)} is shown as OK, but does not give its rows`,
      ),
    ),
  ];
}

/** The committed loads of a tablet: those that are visible, those of them that the query has not returned, and the others. */
function loadsOf({ outcome, ledger }: Step, tablet: TabletView, copies: Copies) {
  const key = Cluster.partitionKey(tablet.table, tablet.partition);
  const committed = ledger.committed.get(key) ?? [];
  const visible = committed.slice(0, Math.max(0, copies.loadsShownBy(tablet)));
  const contents = outcome.kind === 'answered' ? outcome.contents : [];
  const read = contents.find((content) => Cluster.placeOf(content) === Cluster.placeOf(tablet))?.loads ?? [];
  return {
    visible,
    unread: visible.filter((label) => !read.includes(label)),
    waiting: committed.filter((label) => !visible.includes(label) && !read.includes(label)),
  };
}

function placeText({ table, partition, bucket }: TabletView): string {
  return `${table}.${partition}[${bucket}]`;
}

function labelsText(labels: readonly string[]): string {
  return labels.length <= 3 ? labels.join(', ') : `${labels.length} loads`;
}
