/**
 * Simulates a power loss for local nodes whose folders are on disks that the kit controls: it kills them and discards
 * their unsynced data. It returns a sentence that proves the effect, or the reason to doubt it.
 */

import { relative } from 'node:path';
import type { Machine } from './machine.ts';

/** A sentence that proves the effect, or else the reason why there is none. */
export type Proof = string | { readonly doubt: string };

/** A power loss is proven if the disks have lost a write of the kit's own, and acknowledged writes had lain on them. */
export async function cutPower(machine: Machine, nodes: readonly string[]): Promise<Proof> {
  const members = nodes.map((node) => ({ ...machine.member(node), node, open: machine.writableFilesOf(node) }));
  // A driver may begin a command for each call, which would work on the bare folder while the disk is away.
  using off = new DisposableStack();
  for (const { node, processes } of members) off.use(processes.switchOff(node));
  await Promise.all(members.map(({ node, processes }) => processes.stop(node)));
  const places = members.map(({ folder, open }) => machine.recentWrites.placeOf(folder, open));
  const empty = nodes.find((node) => machine.dataOf(node).length === 0);
  const losses = await Promise.all(members.map(({ disk }) => disk?.cutPower()));
  const [evidence] = places.flatMap((place) => ('evidence' in place ? place.evidence : []));
  const doubt = places.find((place) => 'doubt' in place);
  if (evidence === undefined && doubt !== undefined) return doubt;
  if (empty !== undefined) return { doubt: `${empty} has written no file in its folder` };
  if (!losses.every(Boolean))
    return { doubt: 'an unsynced test write has survived, perhaps by a sync of another program' };
  const [direct] = members.flatMap(({ node, folder, open }) =>
    open.flatMap(({ path, isDirect }) => (isDirect ? `${node}/${relative(folder, path)}` : [])),
  );
  const limit = `; ${direct} is written with O_DIRECT, which this disk keeps even without a sync, so only crash-points can show whether it is synced`;
  return `an unsynced test write is gone from the disk of ${nodes.join(', ')}, and ${evidence}${direct === undefined ? '' : limit}`;
}
