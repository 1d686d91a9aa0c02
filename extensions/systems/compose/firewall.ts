/**
 * Injects network partitions into a Compose cluster, by nftables rules in the helper container that owns each node's
 * network. Packets are matched by the sender's hardware address, so further addresses such as a virtual one are cut
 * too. The kit's clients connect through a separate forwarding container, and are never cut off.
 */

import { counted } from '../../../reports/text.ts';
import type { Shell } from '../../host/containers/shell.ts';
import type { Link } from '../history/events.ts';

const TABLE = 'inet tabletproof';

/** The network of a node, or of a service on its side. */
export interface Holder {
  readonly node: string;
  /** False for a service on the node's side, which goes on running when the node is down. */
  readonly isNode: boolean;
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

/** The links that are cut in one copy of a cluster. */
export class Firewall {
  private readonly isDown: (node: string) => boolean;
  readonly holders: Holder[] = [];
  #wanted: readonly Link[] = [];
  /**
   * The healed links from nodes that are down. The kernel still sends what a killed server has left in its sockets,
   * and would so hand the others writes that a lost machine takes with it.
   */
  #kept: readonly Link[] = [];

  constructor(isDown: (node: string) => boolean) {
    this.isDown = isDown;
  }

  /** Drops the packets in exactly these directions. An empty list heals, and gives the proof of the cut that it ends. */
  async cut(links: readonly Link[]): Promise<string | undefined> {
    this.#kept = [...this.#kept, ...this.#wanted].filter(([from]) => this.isDown(from));
    this.#wanted = links;
    const dropped = await this.#apply();
    return links.length === 0 && dropped > 0 ? `the firewall dropped ${counted(dropped, 'packet')}` : undefined;
  }

  /** Must be called before a node is started again. */
  async release(node: string): Promise<void> {
    if (!this.#kept.some(([from]) => from === node)) return;
    this.#kept = this.#kept.filter(([from]) => from !== node);
    await this.#apply();
  }

  async #apply(): Promise<number> {
    const links = [...this.#wanted, ...this.#kept];
    const sendersTo = (receiver: string) =>
      this.holders
        .filter(({ node, isNode }) =>
          (isNode ? links : this.#wanted).some(([from, to]) => from === node && to === receiver),
        )
        .flatMap(({ hardwareAddresses }) => hardwareAddresses);
    const counts = await Promise.all(this.holders.map(({ node, shell }) => dropFrom(shell, sendersTo(node))));
    return counts.reduce((sum, count) => sum + count, 0);
  }
}
