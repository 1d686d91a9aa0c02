import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { TargetError, UnrestError } from '../../../adapters/adapter.ts';
import { eventually } from '../../../adapters/starrocks/live/patience.ts';
import { needed } from '../../simulation/wire/fields.ts';
import { taskTypes } from '../../simulation/wire/messages/agent.ts';
import { outcomeType } from '../../simulation/wire/messages/common.ts';
import { bool, i32, i64, list, struct } from '../../simulation/wire/thrift.ts';
import { callThrift, method } from '../../simulation/wire/thriftCalls.ts';
import { ports } from './addresses.ts';
import type { Supervisor } from './supervisor.ts';

/** Without the schema hash a backend keeps the unpublished loads, and publishes their deleted files into the next replica. */
const dropType = struct({ tabletId: needed(1, i64), schemaHash: needed(2, i32), isForced: needed(3, bool) });
const taskType = struct({
  protocol: needed(1, i32),
  type: needed(2, i32),
  signature: needed(3, i64),
  drop: needed(6, dropType),
});
/** The call that hands such tasks to a backend. */
export const submitDrops = method('submit_tasks', list(taskType), outcomeType);

const DROP_MS = 30_000;
/** Newer backends refuse a drop during a clone (realBackend.md#drops-on-41), so the task is repeated this often. */
const REPEAT_MS = 500;
const POLL_MS = 50;

/**
 * Has a backend delete its copy of a tablet, without the frontend's knowledge. `StorageEngine.drop_tablet` would keep the log of a
 * primary-key tablet, which then corrupts the next clone to that disk.
 * @returns why it has not; undefined when it has
 * @throws UnrestError when a stalled clone outlasts `limitMs`. The refused drops have discarded loads, so the scenario cannot go on
 */
export async function dropTablet(
  { dial }: Pick<Supervisor, 'dial'>,
  host: string,
  tabletId: number,
  limitMs = DROP_MS,
): Promise<string | undefined> {
  const isGone = async () => (await schemaHashOf(dial, host, tabletId)) === undefined || undefined;
  const schemaHash = await schemaHashOf(dial, host, tabletId);
  if (schemaHash === undefined) return `${host} has no tablet ${tabletId}`;
  const task = {
    protocol: 0,
    type: taskTypes.drop,
    signature: tabletId,
    drop: { tabletId, schemaHash, isForced: true },
  };
  const drop = async () => {
    await callThrift(await dial(host, ports.agent), submitDrops, { argument: [task] });
    return eventually(REPEAT_MS, isGone, POLL_MS);
  };
  if (await eventually(limitMs, drop, 0)) return undefined;
  throw new UnrestError(`${host} has not dropped tablet ${tabletId} within ${limitMs / 1000} s`);
}

/** Undefined if the backend has no such tablet. */
async function schemaHashOf(dial: Supervisor['dial'], host: string, tabletId: number): Promise<number | undefined> {
  const socket = await dial(host, ports.backendHttp);
  const request = { host, path: `/api/meta/header/${tabletId}`, signal: AbortSignal.timeout(DROP_MS) };
  const broken = (error: unknown): never => {
    throw new TargetError('disconnected', `${host} does not say whether it has a tablet`, error);
  };
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ ...request, createConnection: () => socket }, resolve).on('error', reject);
  }).catch(broken);
  const hash = /"schema_hash":\s*(-?\d+)/.exec(await text(answer).catch(broken))?.[1];
  if (answer.statusCode !== 200) return undefined;
  if (hash === undefined) throw new TargetError('nonsense', `${host} gives tablet ${tabletId} no schema hash`);
  return Number(hash);
}
