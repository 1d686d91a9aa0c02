import { realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolders } from '../../../adapters/folders.ts';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';

/** A new folder with these texts at these paths. It goes when the test has ended. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const root = realpathSync(tempFolder());
  for (const [path, text] of Object.entries(files)) {
    makeFolders(dirname(join(root, path)));
    writeFileSync(join(root, path), text);
  }
  return root;
}
