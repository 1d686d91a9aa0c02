import { backups } from './backups/kind.ts';
import type { AnyKind } from './kind.ts';
import { replicated } from './replicated/kind.ts';
import { sharded } from './sharded/kind.ts';

/** Every kind of system. A driver is of the first whose marker it has. */
export const kinds: readonly AnyKind[] = [sharded, replicated, backups];
