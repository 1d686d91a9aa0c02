/** WQ-12: writes succeed while a quorum runs. */
import type { Replicated } from '../../driver.ts';
import type { Checker, Violation } from '../../history/checker.ts';
import { seconds } from '../../run.ts';
import { Data } from '../../store/data.ts';
import { Outages } from '../../store/outages.ts';
import { isLeaderless, mayHaveLostMembership, outlook, toleratedOutages } from '../quorum.ts';

const property = 'WQ-12';

/** Whether a system that does not serve may be waiting for what its driver cannot do. */
export function mayNeedOperator(driver: Replicated, outages: Outages): boolean {
  return driver.restoreQuorum === undefined && mayHaveLostMembership(driver, outages);
}

function adviceFor(driver: Replicated, outages: Outages): string {
  if (mayNeedOperator(driver, outages))
    return '; if an operator must restore its quorum, add restoreQuorum to the driver';
  if (outages.isFaultless || driver.fixedLeader !== undefined) return '';
  if (isLeaderless(driver)) return '; if the system has no failover, declare its fixedLeader';
  const wasOutvoted = outages.disturbed.size > toleratedOutages(driver);
  return wasOutvoted ? '; if its quorum is a majority of the last membership, declare dynamicQuorum' : '';
}

/** Judges each wait for a `write` under faults, and for `service` without them. */
export function availability(driver: Replicated): Checker {
  return (context) => {
    const [data, outages] = [context.view(Data), context.view(Outages)];
    let leader: { readonly node: unknown; readonly line: number } = { node: undefined, line: 0 };
    /** A driver that looks for the leader may be stuck on a frozen node, which says nothing about the system. */
    const mayBeStuck = (since: number): boolean => {
      const node = driver.fixedLeader ?? (leader.line > since ? leader.node : undefined);
      return outages.nodes('frozen').length > 0 && (!node || outages.all.some((each) => each.node === node));
    };
    const refusal = (kind: string, ms: number): Violation => {
      const state = outages.isFaultless ? 'all nodes were started' : `only ${outages.condition('is')}`;
      const message = `no write is acknowledged in ${seconds(ms)}, although ${state}`;
      return { property, kind, message: message + data.thrownBy('write') + adviceFor(driver, outages) };
    };
    return (event, line, call) => {
      if (event.type === 'answer' && call?.method === 'leader') leader = { node: event.value, line };
      if (event.type !== 'waited' || !['write', 'service overdue', 'service'].includes(event.for)) return;
      if (outlook(driver, outages) !== 'must') return;
      context.checked(property);
      if (data.hasWrittenSince(event.since) || mayBeStuck(event.since)) return;
      if (event.for === 'service' && !mayNeedOperator(driver, outages))
        context.fail(refusal('never serves again', event.ms));
      else context.suspect({ ...refusal('no write with a quorum', event.ms), isLate: true });
    };
  };
}
