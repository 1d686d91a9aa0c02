/**
 * Checks that a strace recording has caught every change to a folder, by comparing the folder as rebuilt from the
 * recording with the real one. Crash states from an incomplete recording would prove nothing.
 */

import { differences } from './folder.ts';
import type { Image } from './recording.ts';
import type { Trace } from './strace/interpreter.ts';

/** How the rebuilt last state differs from the real folder. */
export interface Unseen {
  /** Why nothing can be claimed, as a clause; undefined if the recording is whole. */
  readonly problem: string | undefined;
  /**
   * The files that were changed through a mapping and never synced, such as tables of locks. A power loss may take
   * those changes, so they are no problem if the program does without them on the rebuilt last state.
   */
  readonly unsyncedMappings: readonly string[];
}

function listed(paths: readonly string[]): string {
  return paths.length > 3 ? `${paths.slice(0, 3).join(', ')} and ${paths.length - 3} more` : paths.join(', ');
}

/** Compares the rebuilt last state of a trace with the real folder. */
export function unseenIn({ mapped, inDoubt }: Trace, rebuilt: Image, real: Image): Unseen {
  const isInDoubt = (path: string): boolean => inDoubt.some((each) => `${path}/`.startsWith(`${each}/`));
  const differing = differences(rebuilt, real).filter((path) => !isInDoubt(path));
  const unsyncedMappings = differing.filter((path) => mapped.get(path)?.isSynced === false);
  const unexplained = differing.filter((path) => !unsyncedMappings.includes(path));
  if (unexplained.length === 0) return { problem: undefined, unsyncedMappings };
  const means = unexplained.some((path) => mapped.has(path))
    ? 'through mmap, which strace cannot see'
    : 'in a way that strace did not see, such as by another process or by a move from outside the folder';
  return { problem: `${listed(unexplained)} changed ${means}`, unsyncedMappings };
}
