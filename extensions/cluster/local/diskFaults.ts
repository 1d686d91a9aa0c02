/** Power loss and full disks for nodes that the kit has started. The disks are those of `system:`. */
import { TargetError } from '../../../adapters/adapter.ts';
import { Disk } from '../../host/disks/disk.ts';
import type { Supervisor } from './supervisor.ts';

/** @throws TargetError with the cure when this machine cannot have such disks */
export async function expectFaultyDisks(): Promise<void> {
  const obstacle = await Disk.obstacle();
  if (obstacle !== undefined) throw new TargetError('unable', `for power loss and full disks, ${obstacle}`);
}

/**
 * Kills these nodes at one instant, and discards what they have not synced.
 * @throws TargetError when the kit's own unsynced write has survived, so that nothing was tested
 */
export async function cutPower(supervisor: Supervisor, hosts: readonly string[]): Promise<void> {
  if (hosts.length === 0 || (await supervisor.order('cutPower', hosts))) return;
  throw new TargetError('unable', `the power loss has had no effect on a disk of ${hosts.join(', ')}`);
}

/**
 * Takes all room on the disks of a node. It may exit for that until {@link makeRoom}.
 * @throws TargetError when they still take a write
 */
export async function fillDisks(supervisor: Supervisor, host: string): Promise<void> {
  supervisor.mayEnd.add(host);
  if (await supervisor.order('fillDisks', { host, on: true })) return;
  throw new TargetError('unable', `a disk of ${host} has not run full`);
}

/** A node may refuse writes until it is restarted, so it is killed too. */
export async function makeRoom(supervisor: Supervisor, host: string): Promise<void> {
  await supervisor.order('kill', host);
  await supervisor.order('fillDisks', { host, on: false });
  supervisor.mayEnd.delete(host);
  supervisor.ended.delete(host);
}
