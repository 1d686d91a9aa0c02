import { get } from 'node:http';
import { TargetError, UnrestError } from '../../../adapters/adapter.ts';
import { eventually } from '../../../adapters/starrocks/live/patience.ts';
import { needed } from '../../simulation/wire/fields.ts';
import { taskTypes } from '../../simulation/wire/messages/agent.ts';
import { outcomeType } from '../../simulation/wire/messages/common.ts';
import { bool, i32, i64, list, struct } from '../../simulation/wire/thrift.ts';
import { callThrift, method } from '../../simulation/wire/thriftCalls.ts';
import { ports } from './addresses.ts';
import type { Supervisor } from './supervisor.ts';

const dropType = struct({ tabletId: needed(1, i64), isForced: needed(3, bool) });
const taskType = struct({
  protocol: needed(1, i32),
  type: needed(2, i32),
  signature: needed(3, i64),
  drop: needed(6, dropType),
});
const submitDrops = method('submit_tasks', list(taskType), outcomeType);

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
  const isGone = async () => !(await hasTablet(dial, host, tabletId)) || undefined;
  if (await isGone()) return `${host} has no tablet ${tabletId}`;
  const task = { protocol: 0, type: taskTypes.drop, signature: tabletId, drop: { tabletId, isForced: true } };
  const drop = async () => {
    await callThrift(await dial(host, ports.agent), submitDrops, { argument: [task] });
    return eventually(REPEAT_MS, isGone, POLL_MS);
  };
  if (await eventually(limitMs, drop, 0)) return undefined;
  throw new UnrestError(`${host} has not dropped tablet ${tabletId} within ${limitMs / 1000} s`);
}

async function hasTablet(dial: Supervisor['dial'], host: string, tabletId: number): Promise<boolean> {
  const socket = await dial(host, ports.backendHttp);
  const request = { host, path: `/api/meta/header/${tabletId}`, signal: AbortSignal.timeout(DROP_MS) };
  return new Promise((resolve, reject) => {
    get({ ...request, createConnection: () => socket }, (answer) => resolve(answer.resume().statusCode === 200)).on(
      'error',
      (error) => reject(new TargetError('disconnected', `${host} does not say whether it has a tablet`, error)),
    );
  });
}
