/*
 * Models when the journals of ext4 and XFS commit a change of names, of a length or of attributes. A journal commits
 * its changes in their order, but a sync waits only for the latest change that concerns its own file. The kernel may
 * have committed that one at once, so the sync saves nothing that came after it.
 *
 * - A write concerns its file only if it makes the file longer or needs a new block. An overwrite changes at most the
 *   file's time, and not even that within one tick of the clock.
 * - On ext4, the sync of any folder commits the whole journal. `fdatasync` does not wait for a rename or link of its file.
 * - On XFS, the sync of a folder waits only for the changes in that folder.
 */

import { type Operation, pathsIn, type Recording } from './recording.ts';

/** The file systems whose journals are modelled. */
export const journals = ['ext4', 'XFS'] as const;

/** One of {@link journals}. */
export type Journal = (typeof journals)[number];

type Sync = Operation & { readonly kind: 'sync' };

/** A change that waits for a commit. */
interface Waiting {
  readonly index: number;
  readonly change: Operation;
  /** Whether the file cannot be read without it, as with its creation or a new length. */
  readonly isNeededForData: boolean;
}

/** Whether an operation goes through the journal. */
export function isMetadata({ kind }: Operation): boolean {
  return kind === 'names' || kind === 'resize' || kind === 'attributes';
}

/**
 * By the index of each change that a journal commits: the index of the sync that makes it do so.
 * @param reshapes by the index of a sync: the latest change of its file's length or blocks that its data depends on.
 */
export function commitsOf(
  journal: Journal,
  { before, operations }: Recording,
  reshapes: ReadonlyMap<number, number>,
): ReadonlyMap<number, number> {
  const commits = new Map<number, number>();
  const named = new Set<number | undefined>(pathsIn(before).values());
  const waiting: Waiting[] = [];

  const waitsFor = ({ inode, isDataOnly, beganMs }: Sync, { change, isNeededForData }: Waiting): boolean => {
    if (change.endedMs > beganMs) return false;
    if (inode === undefined) return true;
    if (journal === 'ext4' && before.get(inode)?.kind === 'folder') return true;
    if (change.inode === inode) return isNeededForData || !isDataOnly || journal === 'XFS';
    return change.kind === 'names' && change.entries.some(({ folder }) => folder === inode);
  };

  for (const [index, operation] of operations.entries()) {
    if (isMetadata(operation)) {
      const isCreation = operation.kind === 'names' && !named.has(operation.inode);
      if (isCreation) named.add(operation.inode);
      waiting.push({ index, change: operation, isNeededForData: isCreation || operation.kind === 'resize' });
    } else if (operation.kind === 'sync') {
      const reshape = reshapes.get(index) ?? -1;
      const last = waiting.findLastIndex((each) => each.index <= reshape || waitsFor(operation, each));
      for (const committed of waiting.splice(0, last + 1)) commits.set(committed.index, index);
    }
  }
  return commits;
}
