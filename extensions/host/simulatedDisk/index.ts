/** Gives the processes of a simulated world their files. `README.md` explains how. */

import { installer } from '../../../adapters/simulator/intercept.ts';
import { EPOCH_MS } from '../../../adapters/simulator/time/nodeClock.ts';
import type { World } from '../../../adapters/simulator/world.ts';
import { interceptBinding } from './node/binding.ts';
import { trees } from './node/callers.ts';
import { interceptCopies } from './node/copies.ts';
import { interceptFolders } from './node/folders.ts';
import { interceptNativeUsers } from './node/nativeUsers.ts';
import { interceptWatchers } from './node/watchers.ts';
import { interceptWholeFiles } from './node/wholeFiles.ts';
import { FileTree } from './tree.ts';

export type { SimulatedDisk } from './disk.ts';
export type { FileTree } from './tree.ts';

/** Intercepts the file functions of this thread. */
export const installFiles = installer(() => {
  const binding = interceptBinding();
  interceptWholeFiles(binding);
  interceptFolders();
  interceptCopies(binding);
  interceptWatchers();
  interceptNativeUsers(binding);
});

/** From now on, the world's processes see the real files but change only copies in memory. Call it before any of them runs. */
export function simulateFiles(world: World): FileTree {
  installFiles();
  const tree =
    trees.get(world) ??
    new FileTree(
      () => EPOCH_MS + world.nowMs,
      (name) => world.draws(name),
    );
  trees.set(world, tree);
  return tree;
}
