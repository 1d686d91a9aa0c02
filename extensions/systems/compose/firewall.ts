/**
 * Injects network partitions into a Compose cluster, by nftables rules in the helper container that owns each node's
 * network. Packets are matched by the sender's hardware address, so further addresses such as a virtual one are cut
 * too. The kit's clients connect through a separate forwarding container, and are never cut off.
 */

import { counted } from '../../../reports/text.ts';
import type { Link } from '../history/events.ts';
import type { Shell } from './engine/shell.ts';

const TABLE = 'inet tabletproof';

/** The network of a node, or of a service on its side. */
export interface Holder {
  readonly node: string;
  readonly hardwareAddresses: readonly string[];
  readonly shell: Shell;
}

/** Drops what comes from exactly these hardware addresses. Gives how many packets the rules before had dropped. */
export async function dropFrom(shell: Shell, senders: readonly string[]): Promise<number> {
  const rules = [
    `add table ${TABLE}`,
    `delete table ${TABLE}`,
    `add table ${TABLE}`,
    `add chain ${TABLE} cuts { type filter hook input priority 0; }`,
    ...senders.map((sender) => `add rule ${TABLE} cuts ether saddr ${sender} counter drop`),
  ];
  const listing = await shell.run(`nft list table ${TABLE} 2>/dev/null || :; printf '%s\\n' "$@" | nft -f -`, ...rules);
  return [...listing.matchAll(/packets (\d+)/g)].reduce((sum, [, count]) => sum + Number(count), 0);
}

/** Drops the packets in exactly these directions. An empty list heals, and gives the proof of the cut that it ends. */
export async function cutLinks(holders: readonly Holder[], links: readonly Link[]): Promise<string | undefined> {
  const sendersTo = (receiver: string) =>
    holders
      .filter(({ node }) => links.some(([from, to]) => from === node && to === receiver))
      .flatMap(({ hardwareAddresses }) => hardwareAddresses);
  const counts = await Promise.all(holders.map(({ node, shell }) => dropFrom(shell, sendersTo(node))));
  const dropped = counts.reduce((sum, count) => sum + count, 0);
  return links.length === 0 && dropped > 0 ? `the firewall dropped ${counted(dropped, 'packet')}` : undefined;
}
