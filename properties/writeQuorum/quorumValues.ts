import type { PartitionView, TabletView } from '../../adapters/adapter.ts';
import type { Command } from '../../model/scenario.ts';
import { mustBeCarriedOut } from '../operations/index.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  type Say,
  type Step,
  type TabletProperty,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { factsOfRefusal, isVisible, type Loading, loadingOf, markedSinceWritten, mayFail } from './loading.ts';
import { knownQuorums, quorumOf } from './quorum.ts';

const described = { level: 'must', suite: 'replication', needs: [] } as const;

/** Properties of what write_quorum and replication_num are set to (R01, R03, R04; loads.md#write-quorum). */
export const quorumValueProperties: readonly TabletProperty[] = [
  {
    ...described,
    id: 'WQ-15',
    title: 'write_quorum is case-insensitive in all statements or in none',
    clauses: ['R04'],
    basis: convention('WriteQuorum', 'the letter case of a write_quorum is ignored in every statement'),
    form: 'eventually',
    start: watchCaseVariants,
  },
  {
    ...described,
    id: 'WQ-19',
    title: 'the write quorum of a partition follows from its own number of replicas',
    clauses: ['R03', 'R04'],
    basis: convention(
      'the page ALTER TABLE',
      'the write quorum is counted among the replicas of a partition, which may have its own number of them',
    ),
    form: 'outcome',
    on: ['alterReplicationNum', 'load', 'commitLoad'],
    judge: (step, say) =>
      step.command.do === 'alterReplicationNum' ? judgeAlteration(step, say) : judgeOwnNumber(step, say),
  },
];

/** A known value that is not in upper case, where a command gives one. */
function variantIn(command: Command): { readonly table: string; readonly text: string } | undefined {
  if (command.do !== 'createTable' && command.do !== 'alterWriteQuorum') return undefined;
  const { table, writeQuorum: text } = command;
  const isVariant = text !== undefined && !knownQuorums.includes(text) && knownQuorums.includes(text.toUpperCase());
  return isVariant ? { table, text } : undefined;
}

/** Other letters may be refused (loads.md#what-the-kit-demands), but then everywhere. */
function watchCaseVariants(): Watcher {
  const taken = new Set<string>();
  const refused = new Set<string>();
  return (step, say) => {
    const variant = variantIn(step.command);
    if (variant === undefined) return;
    const { outcome } = step;
    if (outcome.kind === 'done') {
      say.exercised();
      taken.add(step.command.do);
      judgeMeaning(step, say, variant.table, variant.text);
    } else if (outcome.kind === 'refused' && !hasOtherReason(say, step)) {
      say.exercised();
      refused.add(step.command.do);
    }
    if (taken.size > 0 && refused.size > 0)
      say.violated(
        'taken in one place only',
        `write_quorum "${variant.text}" is taken by ${[...taken].join()} and refused by ${[...refused].join()}`,
      );
  };
}

function judgeMeaning(step: Step, say: Say, table: string, text: string): void {
  const is = Cluster.table(step.after, table)?.writeQuorum;
  if (is !== undefined && is !== text.toUpperCase())
    say.violated('another quorum', `write_quorum "${text}" of ${table} was accepted as ${is}`);
}

const hasOtherReason = excuses<[Step]>({
  'the statement may be refused for another reason': (step) =>
    !mustBeCarriedOut({ ...step, command: inUpperCase(step.command) }),
});

function inUpperCase(command: Command): Command {
  const hasQuorum = command.do === 'createTable' || command.do === 'alterWriteQuorum';
  return hasQuorum && command.writeQuorum !== undefined
    ? { ...command, writeQuorum: command.writeQuorum.toUpperCase() }
    : command;
}

function judgeAlteration({ command, outcome, before, after }: Step, say: Say): void {
  if (command.do !== 'alterReplicationNum' || outcome.kind !== 'done') return;
  const was = Cluster.table(before, command.table)?.partitions ?? [];
  say.exercised();
  for (const partition of Cluster.table(after, command.table)?.partitions ?? []) {
    const isMeant = command.partition === undefined || command.partition === partition.name;
    const expected = isMeant ? command.replicationNum : numberOf(was, partition.name);
    if (expected === undefined || partition.replicationNum === expected) continue;
    say.violated(
      'number of another partition',
      `partition ${partition.name} of ${command.table} has replication_num ${partition.replicationNum} instead of ${expected}`,
    );
  }
}

function numberOf(partitions: readonly PartitionView[], name: string): number | undefined {
  return partitions.find((partition) => partition.name === name)?.replicationNum;
}

/** The number that the client has asked for counts, not the one that the target shows. */
function judgeOwnNumber(step: Step, say: Say): void {
  const loading = loadingOf(step);
  const table = loading === undefined ? undefined : Cluster.table(step.before, loading.table);
  if (loading === undefined || table === undefined) return;
  const own = (tablet: TabletView): number =>
    step.ledger.replicationNums.get(Cluster.partitionKey(tablet.table, tablet.partition)) ?? tablet.replicationNum;
  const hasOwnNumber = loading.before.some((tablet) => own(tablet) !== table.replicationNum);
  if (hasOwnNumber) judgeLoad(step, say, loading, (tablet) => quorumOf(own(tablet), table.writeQuorum));
}

function judgeLoad(step: Step, say: Say, loading: Loading, needed: (tablet: TabletView) => number): void {
  const { outcome } = step;
  say.exercised();
  if (outcome.kind === 'refused' && !mayFail(say, step, loading, needed))
    say.violated(
      'refused by another number',
      `every tablet has a quorum of the replicas of its own partition, but: ${outcome.message}`,
      factsOfRefusal(step, loading),
    );
  const lacksQuorum = (tablet: TabletView, nth: number): boolean =>
    Tablets.completeRows(tablet).length + markedSinceWritten(step, loading.before[nth]).length < needed(tablet);
  for (const short of isVisible(outcome) ? loading.after.filter(lacksQuorum) : [])
    about(say, short).violated(
      'quorum of another number',
      `the write succeeded with ${Tablets.completeRows(short).length} replicas of ${Tablets.describe(short)}`,
    );
}
