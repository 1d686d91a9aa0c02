import { TargetError } from '../../adapter.ts';
import type { Target } from '../connection/target.ts';
import { openWire, type Wire } from '../connection/wire.ts';
import { cell, rows, rowsIn } from '../sharedData/catalog.ts';

/** An FE as SHOW FRONTENDS lists it. */
export interface Frontend {
  readonly host: string;
  readonly port: number;
  readonly isLeader: boolean;
  readonly isObserver: boolean;
  readonly isAlive: boolean;
  /** Release and commit, such as `3.4.2-c15ba7c`. */
  readonly version: string;
}

/** How every connection begins: all times in one zone, and answers before the kit stops waiting for them. */
function settings({ timeoutMs, loadSeconds }: Target): readonly string[] {
  const seconds = Math.max(1, Math.floor(timeoutMs / 1000) - 2);
  return [
    `SET time_zone = '+00:00'`,
    `SET query_timeout = ${seconds}`,
    `SET insert_timeout = ${loadSeconds ?? seconds}`,
  ];
}

/** After the first load of a partition a release waits for statistics: a second for their start, and 30 for their end. */
const STATISTICS_MS = 31_000;

const sql = 'SHOW FRONTENDS';

/**
 * How long a frontend may take for the login whose address only the cluster has told. Behind a NAT or a forwarded port such addresses
 * lead nowhere: what is sent there is refused, or nobody answers at all.
 */
const LOGIN_MS = 3_000;

/** The frontends of the cluster that the connection is to. */
export async function frontendsOf(wire: Wire): Promise<readonly Frontend[]> {
  const answer = await wire.ask(sql);
  if (answer.kind !== 'rows') {
    const why = answer.kind === 'error' ? ` (${answer.errno}: ${answer.message})` : '';
    throw new TargetError(
      'unable',
      `the target offers no procedures chaos.*, as 'tabletproof serve' does, nor does it answer ${sql}${why}, as a StarRocks ` +
        'does for a user with OPERATE ON SYSTEM. The target mysql:// is only for StarRocks. To test a cluster of MySQL or ' +
        'MariaDB, give the kit its compose file: `tabletproof init compose FILE` (docs/targets/compose.md)',
    );
  }
  return rowsIn(answer).map((row) => ({
    host: cell(row, 'IP'),
    port: Number(cell(row, 'QueryPort')),
    isLeader: /^(leader|master)$/i.test(cell(row, 'Role')),
    isObserver: cell(row, 'Role').toLowerCase() === 'observer',
    isAlive: cell(row, 'Alive').toLowerCase() === 'true',
    version: cell(row, 'Version'),
  }));
}

/** The release of the leader, such as `3.4.2-c15ba7c`; empty where none is told. */
export function versionOf(frontends: readonly Frontend[]): string {
  return (frontends.find(({ isLeader }) => isLeader) ?? frontends[0])?.version ?? '';
}

/**
 * Opens connections to the leader, which alone knows the scheduler's lists, wherever it is: each frontend that was ever
 * seen is asked for it.
 * @param target the frontend that the user has named
 */
export function leaderConnections(target: Target): () => Promise<Wire> {
  let known: readonly Target[] = [target];
  const unreachable = new Map<string, TargetError>();
  return async () => {
    let first: unknown;
    for (const candidate of known) {
      try {
        const { wire, leader, others } = await openLeader(candidate, unreachable);
        known = [leader, ...others, target].filter((each, nth, all) => all.findIndex(isAt(each)) === nth);
        return wire;
      } catch (error) {
        first ??= error;
      }
    }
    throw first;
  };
}

/** @param unreachable what came of addresses that lead nowhere, so that nobody waits for them again */
async function openLeader(candidate: Target, unreachable: Map<string, TargetError>) {
  const wire = await openWireFor(candidate);
  try {
    const frontends = await frontendsOf(wire);
    const targets = frontends.map(({ host, port }) => ({ ...candidate, host, port, loginMs: LOGIN_MS }));
    // A frontend that stands alone is the leader, whatever it says and under whatever address it was reached.
    if (frontends.length === 1) return { wire, leader: candidate, others: targets };
    const leader = targets[frontends.findIndex(({ isLeader, isAlive }) => isLeader && isAlive)];
    if (leader === undefined) throw new TargetError('unable', 'SHOW FRONTENDS lists no leader that is alive');
    if (isAt(candidate)(leader)) return { wire, leader: candidate, others: targets };
    const address = `${leader.host}:${leader.port}`;
    const reached = unreachable.get(address) ?? (await openUnlessNowhere(leader));
    if (reached instanceof TargetError) {
      await expectLeader(wire, reached);
      unreachable.set(address, reached);
      return { wire, leader: candidate, others: targets };
    }
    wire.close();
    return { wire: reached, leader, others: targets };
  } catch (error) {
    wire.close();
    throw error;
  }
}

/** A connection, or what tells that the address only means something inside the cluster. */
async function openUnlessNowhere(target: Target): Promise<Wire | TargetError> {
  try {
    return await openWireFor(target);
  } catch (error) {
    if (error instanceof TargetError && (error.fault === 'unreachable' || error.fault === 'timeout')) return error;
    throw error;
  }
}

/**
 * Whoever was reached may be the leader after all: it alone has clone slots. Of a cluster with shared data any frontend tells all.
 * @param error why the leader cannot be reached under its own address
 */
async function expectLeader(wire: Wire, error: TargetError): Promise<void> {
  const [mode] = await rows(wire, "ADMIN SHOW FRONTEND CONFIG LIKE 'run_mode'");
  const isShared = mode !== undefined && cell(mode, 'Value') === 'shared_data';
  if (isShared || (await rows(wire, "SHOW PROC '/cluster_balance/working_slots'")).length > 0) return;
  throw new TargetError(
    'unreachable',
    `${error.message}. The frontend that was named is not the leader; name that one`,
  );
}

async function openWireFor(target: Target): Promise<Wire> {
  const wire = await openWire({ ...target, loadExtraMs: STATISTICS_MS });
  // Releases differ in which of them they know; what cannot be set keeps its default.
  for (const setting of settings(target)) await wire.ask(setting);
  return wire;
}

function isAt({ host, port }: Target): (other: Target) => boolean {
  return (other) => other.host === host && other.port === port;
}
