/** Declares what the parts of a search of crash points share. */

import type { Servers } from './servers.ts';
import type { Writer } from './writer.ts';

/** The servers of one open store, and the client that writes to them. */
export interface Stage {
  readonly servers: Servers;
  readonly writer: Writer;
}
