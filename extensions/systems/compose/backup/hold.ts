/**
 * Holds a running backup when it has read a part of the data, so that a fault strikes in its middle however fast the
 * machine is. A dump is held by the firewall, which stops the database's answers after so many bytes. A job that reads
 * the database's files is held when it opens one that the kit has put among them.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { persistently } from '../../../host/containers/attempts.ts';
import { durations } from '../../../host/durations.ts';
import type { Disks } from '../disks.ts';
import type { Stack } from '../stack.ts';
import type { BackupLayout } from './layout.ts';
import { SAMPLE_BYTES } from './sample.ts';
import { OpenWatch } from './watch.ts';

const TABLE = 'inet tabletproof-hold';

/** It is written anew for each run, so that an incremental backup reads it too. It lies beside the server's own top files. */
const PLANT = `for depth in 1 2 3 4; do
    beside=$(find $1 -maxdepth $depth -type f ! -name '.*' ! -name tabletproof.hold -print -quit)
    [ -z "$beside" ] || break
  done
  [ -n "$beside" ] || exit 0
  file=\${beside%/*}/tabletproof.hold
  date +%s%N >"$file"
  chown --reference="$beside" "$file"
  echo "$file"`;

/** No firewall sees a dump through a Unix socket. PostgreSQL opens the files of a table anew for each connection. */
const LARGE_TABLES = `find $1 -type f -path '*/base/*' -size +2M`;

/** What a held job was reading. */
export type Reading = 'answers' | 'files';

/** The hold of one copy. */
export class Hold {
  private readonly stack: Stack;
  private readonly layout: BackupLayout;
  private readonly data: Disks;
  readonly #watch: OpenWatch;

  /** @param data the disks of the database. */
  constructor(stack: Stack, layout: BackupLayout, data: Disks) {
    this.stack = stack;
    this.layout = layout;
    this.data = data;
    this.#watch = new OpenWatch(data, 'database');
  }

  /** Prepares to hold the next run. */
  async arm(): Promise<void> {
    if (this.#hasFirewall) await this.#network('printf \'%s\\n\' "$@" | nft -f -', ...(await this.#rules()));
    if (!this.layout.readsFiles) return;
    const { backup, node, isOffline } = this.layout;
    const script = backup.service === node && !isOffline ? `${LARGE_TABLES}; ${PLANT}` : PLANT;
    const files = (await this.data.runOnEach(script)).flatMap((output) => output.split('\n')).filter(Boolean);
    await this.#watch.start(files);
  }

  /** Waits until the job is held. Gives undefined if it ends first. */
  async reached(hasEnded: () => boolean): Promise<Reading | undefined> {
    for (; !hasEnded(); await sleep(durations.composeBackup.pollMs)) {
      if (this.layout.readsFiles && (await this.#watch.heldAt()) !== undefined) return 'files';
      if (this.#hasFirewall && /packets [1-9]/.test(await this.#network(`nft list table ${TABLE}`))) return 'answers';
    }
    return undefined;
  }

  /** Lets the job go on. */
  async release(): Promise<void> {
    if (this.#hasFirewall) await this.#network(`nft delete table ${TABLE} 2>/dev/null || :`);
    if (this.layout.readsFiles) await this.#watch.stop();
  }

  get #hasFirewall(): boolean {
    return this.stack.blueprint.obstacles.firewall === undefined;
  }

  async #rules(): Promise<readonly string[]> {
    const container = await this.stack.containerOf(this.layout.backup.service);
    const { Networks } = (await persistently(() => container.inspect())).NetworkSettings;
    const addresses = Object.values(Networks).flatMap(({ IPAddress }) => IPAddress || []);
    // A job without an address of its own shares the network of the database.
    const toJob = addresses.length === 0 ? 'oifname lo' : `ip daddr { ${addresses.join(', ')} }`;
    return [
      `add table ${TABLE}`,
      `add chain ${TABLE} answers { type filter hook output priority 0; }`,
      `add rule ${TABLE} answers ${toJob} quota over ${SAMPLE_BYTES / 4} bytes counter drop`,
    ];
  }

  async #network(script: string, ...args: readonly string[]): Promise<string> {
    const holder = this.stack.firewall.holders.find(({ node, isNode }) => isNode && node === this.layout.node);
    return (await holder?.shell.run(script, ...args)) ?? '';
  }
}
