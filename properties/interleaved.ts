/**
 * How properties judge a command that was not alone. Nobody has seen the state right before and after it, so they go by what was seen
 * around all of the commands, and by one order of these. The engine tries each order. A fault may strike at any moment of a command.
 *
 * Properties about outcomes that are not named here decline such a command.
 */
import type { TabletView } from '../adapters/adapter.ts';
import type { Command, CommandKind, Load } from '../model/scenario.ts';
import { countOf } from '../model/util/lists.ts';
import {
  about,
  type Call,
  Cluster,
  type Company,
  concurrentWith,
  Faults,
  type Say,
  type Step,
  subjectOfRows,
  Tablets,
} from './questions/index.ts';
import { isVisible } from './writeQuorum/loading.ts';
import { quorumOf } from './writeQuorum/quorum.ts';

/**
 * @param step spans all of the commands. Its ledger has those that come earlier in the order.
 * @param usual how the property judges a command that is alone.
 */
type Judge = (step: Step, say: Say, company: Company, usual: (step: Step, say: Say) => void) => void;

const definingKinds: readonly CommandKind[] = ['createTable', 'dropTable', 'alterWriteQuorum', 'alterReplicationNum'];

/** By the id of the property: the kinds of commands that it judges in company, and how. */
export const judgesInCompany: ReadonlyMap<string, readonly [kinds: readonly CommandKind[], judge: Judge]> = new Map([
  ['WQ-3', [['load'], judgeAcknowledged]],
  ['WQ-6', [['query', 'readReplica'], judgeDirtyRead]],
  ['WQ-8', [['load'], judgeFallenVersions]],
  ['WQ-9', [['query'], judgeConcurrentLoads]],
  ['WQ-12', [['load'], judgeRefusedLoad]],
  ['WQ-20', [['load'], judgeRefusedLoad]],
  ['DU-1', [['query'], judgeRead]],
  ['DDL-1', [definingKinds, judgeDefinition]],
  ['RF-2', [[...definingKinds, 'load'], judgeRefusalOfAll]],
]);

function othersOf({ earlier, later }: Company): readonly Call[] {
  return [...earlier, ...later];
}

/** Those of the calls that have created, changed or dropped the table of this command. */
function definitionsIn(calls: readonly Call[], about: Command): readonly Command[] {
  const table = 'table' in about ? about.table : undefined;
  return calls
    .filter(({ outcome }) => outcome.kind !== 'refused')
    .map(({ command }) => command)
    .filter((command) => definingKinds.includes(command.do) && 'table' in command && command.table === table);
}

function isLifecycle(command: Command): boolean {
  return command.do === 'createTable' || command.do === 'dropTable';
}

/** The backends that some other command may have struck, or brought back, since the first look. */
function struckBackends(company: Company): readonly string[] {
  return othersOf(company)
    .filter(({ began }) => began < company.call.answered)
    .flatMap(({ command }) => ('backend' in command && !Faults.isQuiet(command) ? command.backend : []));
}

function judgeAcknowledged({ command, outcome, ...step }: Step, say: Say, company: Company): void {
  if (command.do !== 'load' || !isVisible(outcome)) return;
  const lastLifecycle = definitionsIn(company.earlier, command).findLast(isLifecycle);
  const wasThere = Cluster.table(step.before, command.table) !== undefined;
  const isMadeLater = definitionsIn(company.later, command).some((each) => each.do === 'createTable');
  if (lastLifecycle === undefined ? !wasThere && isMadeLater : lastLifecycle.do === 'dropTable')
    return void say.violated(
      'success without partition',
      `the write succeeded, but there is no table ${command.table}`,
    );
  for (const is of Cluster.tabletsIn(step.after, command.table, command.partitions) ?? []) {
    const was = Cluster.tabletWithId(step.before, is.tabletId);
    if (was === undefined) continue;
    say.exercised();
    const needed = leastQuorum(command, company, was, is);
    const holding = mostHolders(company, was, is);
    if (is.visibleVersion <= was.visibleVersion)
      about(say, is).violated(
        'visible on no replica',
        `the write succeeded, but ${Tablets.describe(is)} is still at version ${is.visibleVersion}`,
      );
    else if (holding < needed)
      about(say, is).violated(
        'success below quorum',
        `the write succeeded, but ${Tablets.describe(is)} has ${holding} of ${needed} replicas with its data`,
      );
  }
}

/** Whether a write goes by the quorum of its beginning or of its end is left open. */
function leastQuorum(load: Load, company: Company, was: TabletView, is: TabletView): number {
  const changes = definitionsIn(othersOf(company), load);
  const settings = [
    ...[company.before, company.after].flatMap((seen) => Cluster.table(seen, load.table)?.writeQuorum ?? []),
    ...changes.flatMap((each) => (each.do === 'alterWriteQuorum' ? each.writeQuorum.toUpperCase() : [])),
  ];
  const numbers = changes.flatMap((each) => (each.do === 'alterReplicationNum' ? each.replicationNum : []));
  const replicas = Math.min(was.replicationNum, is.replicationNum, ...numbers);
  return Math.min(...settings.map((setting) => quorumOf(replicas, setting)));
}

/** The replicas that may have stored the load: those that have advanced or are gone, and those that are not known to have missed it. */
function mostHolders(company: Company, was: TabletView, is: TabletView): number {
  const struck = struckBackends(company);
  const gone = countOf(was.replicas, ({ ReplicaId }) => !Tablets.has(is, ReplicaId));
  const holding = countOf(is.replicas, ({ BackendId, Version, LastFailedVersion, Status }) => {
    if (Version > was.visibleVersion) return true;
    const mayBeUnpublished = Status !== 'DEAD' || struck.includes(Cluster.backendName(company.after, BackendId));
    // Of several loads a replica shows only the last that it has missed.
    const hasMissedOnlyLater = LastFailedVersion > was.visibleVersion + 1 && Version === was.visibleVersion;
    return mayBeUnpublished && (LastFailedVersion < 0 || hasMissedOnlyLater);
  });
  return gone + holding;
}

/** A write must succeed if a quorum of replicas was healthy from before it until after it, and no fault has touched them. */
function judgeRefusedLoad(...[step, say, company, usual]: Parameters<Judge>): void {
  if (definitionsIn(othersOf(company), step.command).length > 0) return;
  const unsure = Cluster.allTablets(step.before).flatMap((was) => {
    const is = Cluster.tabletWithId(step.after, was.tabletId);
    const hasStayed = (replicaId: string): boolean => Tablets.rowWithId(is, replicaId)?.State === 'NORMAL';
    return was.replicas.filter(({ ReplicaId }) => !hasStayed(ReplicaId));
  });
  const failing = [...struckBackends(company), ...unsure.map((row) => Cluster.backendName(step.before, row.BackendId))];
  // A fault that `heal` has ended is no longer in the ledger.
  if (othersOf(company).some(({ command }) => command.do === 'heal')) return;
  usual({ ...step, ledger: { ...step.ledger, failWrites: new Set([...step.ledger.failWrites, ...failing]) } }, say);
}

function judgeFallenVersions({ before, after }: Step, say: Say): void {
  for (const was of Cluster.allTablets(before)) {
    const is = Cluster.tabletWithId(after, was.tabletId);
    if (is === undefined || is.visibleVersion >= was.visibleVersion) continue;
    about(say, subjectOfRows(after, is.table, [is.partition])).violated(
      'version fell',
      `the visible version of ${is.table}.${is.partition} fell from ${was.visibleVersion} to ${is.visibleVersion}`,
    );
  }
}

/** A query may fail if a fault strikes meanwhile, or if its table comes or goes. */
function judgeRead(...[step, say, company, usual]: Parameters<Judge>): void {
  const isHarmless = ({ command }: Call): boolean => command.do === 'load' || command.do === 'query';
  if (step.outcome.kind === 'answered' || othersOf(company).every(isHarmless)) usual(step, say);
}

/** A load that is going to fail must not be read either. */
function judgeDirtyRead(...[step, say, company, usual]: Parameters<Judge>): void {
  if (step.outcome.kind !== 'answered') return;
  const loads = loadsIn(othersOf(company));
  const isOnlyUse = (label: string): boolean =>
    !step.ledger.labels.has(label) && countOf(loads, ({ load }) => load === label) === 1;
  const failing = loadsIn(company.later.filter(({ outcome }) => outcome.kind === 'refused')).map(({ load }) => load);
  usual(
    { ...step, ledger: { ...step.ledger, failed: new Set([...step.ledger.failed, ...failing.filter(isOnlyUse)]) } },
    say,
  );
}

function loadsIn(calls: readonly Call[]): readonly Load[] {
  return calls.flatMap(({ command }) => (command.do === 'load' ? command : []));
}

/** A query finds a load in all tablets that it writes or in none, and only if that comes before it in the order. */
function judgeConcurrentLoads({ outcome, ledger }: Step, say: Say, company: Company): void {
  if (outcome.kind !== 'answered') return;
  for (const call of concurrentWith(company)) {
    if (call.command.do !== 'load' || call.outcome.kind === 'refused') continue;
    const { load, table, partitions } = call.command;
    const written = outcome.contents.filter((each) => each.table === table && partitions.includes(each.partition));
    const without = written.find(({ loads }) => !loads.includes(load));
    if (!written.some(({ loads }) => loads.includes(load))) continue;
    say.exercised();
    if (without !== undefined)
      say.violated(
        'visible in part',
        `a query shows ${load}, but not in bucket ${without.bucket} of ${without.table}.${without.partition}`,
      );
    else if (company.later.includes(call) && !ledger.labels.has(load))
      say.violated('visible too early', `a query shows ${load}, but other answers say that it was written later`);
  }
}

/** What a statement has defined must be shown in the end, unless a later one has defined it again. */
function judgeDefinition(...[step, say, company, usual]: Parameters<Judge>): void {
  const { command, outcome } = step;
  const overrides = (other: Command): boolean => {
    if (command.do === 'dropTable') return other.do === 'createTable';
    return command.do === 'createTable' || other.do === command.do || isLifecycle(other);
  };
  if (outcome.kind !== 'done' || definitionsIn(company.later, command).some(overrides)) return;
  if (command.do === 'createTable' && struckBackends(company).length > 0) return;
  usual(step, say);
}

/** Where every statement and load was refused, the tables must be as before. */
function judgeRefusalOfAll(...[step, say, company, usual]: Parameters<Judge>): void {
  const isIdle = ({ command, outcome }: Call): boolean =>
    outcome.kind === 'refused' || !('table' in command) || command.do === 'query';
  if (othersOf(company).every(isIdle)) usual(step, say);
}
