import type { RunningServer } from '../../extensions/server/serve.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { AsyncAdapter, AsyncSession } from '../adapter.ts';
import { type ConnectOptions, connect } from '../starrocks/adapter.ts';
import { closeAfterTest } from './cleanup.ts';
import type { Listening } from './servers.ts';
import { faultyTarget, type Interception } from './targets.ts';

/** Three backends with one disk each. */
export const smallTopology = plainCluster(3);

/** A table of one tablet. */
export const smallTable = {
  do: 'createTable',
  table: 't1',
  replicationNum: 3,
  partitions: ['p1'],
  buckets: 1,
} as const;

/** Connects to a target on the loopback that has the documents' profile; a test of silence sets a time limit of its own. */
export function connectTo(
  { port }: Pick<Listening, 'port'>,
  more: Partial<ConnectOptions> = {},
): Promise<AsyncAdapter> {
  const profile = profiles['documented-3.4'];
  return connect(`mysql://root@127.0.0.1:${port}/`, { profile, allowDestructive: true, timeoutMs: 20_000, ...more });
}

/** A session on a target that does one kind of statement wrong once `smallTable` is there. */
export async function sessionOnWrong(
  real: Listening,
  statement: RegExp,
  wrong: Interception,
  more: Partial<ConnectOptions> = {},
): Promise<{ readonly session: AsyncSession; readonly target: RunningServer }> {
  let isOpen = false;
  const target = closeAfterTest(await faultyTarget(real, (sql) => (isOpen && statement.test(sql) ? wrong : 'pass')));
  const session = await (await connectTo(target, more)).open(smallTopology);
  await session.apply(smallTable, []);
  await session.observe();
  isOpen = true;
  return { session, target };
}

/** An answer with these texts. */
export function rows(names: readonly string[], cells: readonly (readonly (string | null)[])[]): Interception {
  return { kind: 'rows', columns: names.map((name) => ({ name, type: 'string' })), rows: cells };
}
