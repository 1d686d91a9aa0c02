/**
 * Checks in the history of a store that each transaction is there whole or not at all (TX-1), and that transactions on
 * the same rows lose no update (TX-2). The file also has the fixed scenarios that test this.
 */

import { amount } from '../../../../reports/cases/figures.ts';
import { durations } from '../../../host/durations.ts';
import type { Checker, Violation } from '../../history/checker.ts';
import { mayLose } from '../driver/budget.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { extra, stepsOf } from '../goals/goals.ts';
import { heal, hold, rolesOf, type StoreCheck, type StoreGoal, scenario, stop, write } from '../goals/shorthands.ts';
import { situations } from '../goals/situations.ts';
import { Data } from '../state/data.ts';
import { nameOf, type Readout, someOf, type Write } from '../state/dataset.ts';
import { Outages } from '../state/outages.ts';
import { toleratedOutages } from '../state/quorum.ts';
import { type MissingUpdate, Updates } from '../state/updates.ts';
import { sharedRowsOf, transactions } from '../workloads/transactions.ts';

function torn({ node, answered }: Readout, parts: readonly (readonly [string, number])[]): Violation {
  const names = someOf(parts.map(([item]) => item));
  const message = `${node ?? 'the application'} has a part of ${amount(parts.length, 'transaction')} on three rows: ${names}`;
  return { property: 'TX-1', kind: 'transaction torn', message, lines: [parts[0]?.[1] ?? answered, answered] };
}

/** A read of many rows need not be a snapshot. So a part counts only if it stays: at rest, or into a read that began later. */
const wholeness =
  ({ staleReads }: Store): Checker =>
  (context) => {
    const [data, outages] = [context.view(Data), context.view(Outages)];
    const set = data.setOf(transactions);
    const underWay = new Set<number>();
    return (event, line) => {
      if (set === undefined) return;
      if (event.type === 'call' && event.method === 'transact') underWay.add(line);
      else if (event.type === 'answer') underWay.delete(event.call);
      else if (event.type === 'scenario') underWay.clear();
      else if (event.type === 'call' && ['stop', 'cutPower'].includes(event.method) && underWay.size > 0)
        context.saw(situations.crashedInTransaction, ...[...underWay].slice(-1));
      const copy = data.read?.copy;
      if (copy === set.copy() && !staleReads) {
        const stayed = [...copy.parts].filter(([, since]) => since < copy.called);
        if (stayed.length > 0 && context.step >= 0) context.suspect(torn(copy, stayed));
      }
      if (event.type !== 'waited' || event.for !== 'contents' || !outages.isFaultless) return;
      const copies = [set.copy(), ...set.nodeCopies(event.since)].filter(({ called }) => called > event.since);
      if (copies.length > 0) context.checked('TX-1');
      for (const each of event.isLate ? copies : []) if (each.parts.size > 0) context.fail(torn(each, [...each.parts]));
    };
  };

function lossOf(lost: readonly MissingUpdate[], committed: number, copy: Readout, level: string): readonly Violation[] {
  const proof = lost.find(({ overwrittenBy }) => overwrittenBy !== undefined) ?? lost[0];
  if (proof === undefined) return [];
  const { write, overwrittenBy } = proof;
  const names = lost.map((each) => nameOf(each.write));
  const count = `${names.length} of ${amount(committed, 'committed update')} ${names.length === 1 ? 'is' : 'are'} lost`;
  const reason = overwrittenBy
    ? `the rows have ${overwrittenBy.key}, which began after the commit of ${write.key}`
    : `the rows lack ${write.key} although all clients and faults have stopped`;
  return [
    {
      property: 'TX-2',
      kind: 'update lost',
      message: `at ${level}, ${count}: ${someOf(names)}; ${reason}`,
      lines: [write.called, write.due, ...(overwrittenBy ? [overwrittenBy.called] : []), copy.answered],
      lost: names,
    },
  ];
}

/** The first committed update during which the next one of the same rows began. */
function firstOverlapping(sent: readonly Write[]): Write | undefined {
  return sent.find(({ answer, due, key }, nth) => {
    const next = sent[nth + 1];
    return answer === 'ok' && next !== undefined && next.called < due && sharedRowsOf(next.key) === sharedRowsOf(key);
  });
}

/** At rest, the rows must have every committed update, whether another has overwritten it or the store has dropped it. */
const allUpdates =
  ({ isolation = '', staleReads }: Store): Checker =>
  (context) => {
    const data = context.view(Data);
    const updates = context.view(Updates);
    return (event) => {
      if (event.type !== 'waited' || event.for !== 'contents' || updates.sent.length === 0) return;
      const copy = data.setOf(transactions)?.copy();
      if (copy === undefined || copy.called <= event.since || updates.isExcused) return;
      const committed = updates.sent.filter(({ answer }) => answer === 'ok').length;
      const rival = firstOverlapping(updates.sent);
      context.checked('TX-2');
      if (rival !== undefined && committed > 1) context.saw(situations.contended, rival.called, rival.due);
      // The newest updates may also be missing because the read lags, or because a fault has taken the newest of all writes.
      const mayLag = staleReads === true && !event.isLate;
      const lacksOthers = updates.hasHadFault && data.sets.some((set) => set.copy().lacks(event.since).length > 0);
      const lost = updates.missing().filter(({ overwrittenBy }) => overwrittenBy || !(mayLag || lacksOthers));
      context.fail(...lossOf(lost, committed, copy, isolation));
    };
  };

const transacting = { do: 'startTransactions' } as const;
const contending = { do: 'startTransactions', contend: true } as const;

function wholenessGoals(driver: Store): readonly StoreGoal[] {
  const goal = { properties: ['TX-1'], situation: situations.crashedInTransaction };
  const further = { ...goal, properties: ['TX-1', 'DU-1'] };
  const all = rolesOf(driver);
  const thrice = (action: string) => [1, 2, 3].flatMap(() => [transacting, stepsOf(action)(...all), heal]).slice(0, -1);
  const canCutPower = driver.cutPower && !driver.unavailable?.power && !driver.notPromised?.power;
  return [
    {
      ...goal,
      scenarios: scenario(
        'transactions-crash-leader',
        'the leader crashes amid transactions',
        transacting,
        stop('leader'),
        write,
      ),
    },
    extra({
      ...further,
      scenarios: scenario('transactions-crash-all', 'all nodes crash amid transactions', ...thrice('stop')),
    }),
    ...(canCutPower
      ? [
          extra({
            ...further,
            scenarios: scenario('transactions-power-all', 'all nodes lose power amid transactions', ...thrice('power')),
          }),
        ]
      : []),
  ];
}

function updateGoals(driver: Store): readonly StoreGoal[] {
  if (driver.isolation === undefined) return [];
  const goal = { properties: ['TX-2'], situation: situations.contended, needs: transactions.needs };
  const wait = hold(driver, durations.load.transactionsMs);
  const canFailOver = asReplicated(driver)?.fixedLeader === undefined && toleratedOutages(driver) > 0;
  const failover = scenario(
    'transactions-failover',
    'transactions contend during a failover',
    contending,
    stop('leader'),
    write,
    wait,
  );
  return [
    { ...goal, scenarios: scenario('transactions-contend', 'transactions contend for rows', contending, wait) },
    ...(canFailOver && !mayLose(driver.budget) ? [extra({ ...goal, scenarios: failover })] : []),
  ];
}

/** A transaction is there whole or not at all. */
export const wholeTransactions: StoreCheck = {
  properties: [{ id: 'TX-1', subjects: [], title: 'a transaction on several rows is there whole or not at all' }],
  needs: transactions.needs,
  checker: wholeness,
  goals: (driver) => (transactions.needs.every((name) => driver[name]) ? wholenessGoals(driver) : []),
};

/** No committed update is lost. */
export const keptUpdates: StoreCheck = {
  properties: [
    {
      id: 'TX-2',
      subjects: [],
      title: 'no committed update is lost, at the named isolation level',
      isAboutLoss: true,
      declaredBy: 'isolation',
    },
  ],
  needs: [...transactions.needs, 'isolation'],
  checker: allUpdates,
  goals: updateGoals,
};
