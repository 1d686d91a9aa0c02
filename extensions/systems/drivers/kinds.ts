import { backups } from '../backups/kind.ts';
import type { AnyKind } from '../scenarios/kind.ts';
import { replicated } from '../stores/kind.ts';
import { sharded } from '../stores/shardedKind.ts';

/** Every kind of system. A driver is of the first whose marker it has. */
export const kinds: readonly AnyKind[] = [sharded, replicated, backups];
