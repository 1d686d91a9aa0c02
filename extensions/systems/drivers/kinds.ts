import { backups } from '../backups/kind.ts';
import { serviceBackups } from '../backups/service.ts';
import type { AnyKind } from '../scenarios/kind.ts';
import { plain, replicated, sharded, shardedWithQuorum } from '../stores/kind.ts';

/** Every kind of system. A driver is of the first whose markers it has. */
export const kinds: readonly AnyKind[] = [shardedWithQuorum, sharded, replicated, plain, serviceBackups, backups];
