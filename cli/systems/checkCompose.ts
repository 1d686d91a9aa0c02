/**
 * Implements the command `validate` for a compose file: it checks the section `x-tabletproof`, and that the kit could
 * start the services safely. It needs the program Docker Compose, but no running Docker engine.
 */

import type { PlacedFlaw } from '../../adapters/documents/document.ts';
import { parseAnyYaml, topOfYaml } from '../../adapters/documents/yaml.ts';
import { layoutOf } from '../../extensions/systems/compose/backup/layout.ts';
import { missingFiles } from '../../extensions/systems/compose/copy/notes.ts';
import { storageFor } from '../../extensions/systems/compose/copy/storage.ts';
import { checkFurtherBlock } from '../../extensions/systems/compose/file/block.ts';
import { clustersIn } from '../../extensions/systems/compose/file/cluster.ts';
import { type ComposeFiles, placed, readComposeFiles } from '../../extensions/systems/compose/file/read.ts';
import { runbooksOf } from '../../extensions/systems/compose/file/runbooks.ts';
import { isObject } from '../../model/util/json.ts';
import { distinctBy } from '../../model/util/lists.ts';
import { type CheckedFile, checkedAs } from '../files/checkedFile.ts';

/**
 * A second file, which has only the block, is checked against the schema alone.
 * @throws DataError
 */
export async function checkCompose(path: string, text: string): Promise<CheckedFile> {
  if (topOfYaml(text).size === 1 && topOfYaml(text).has('x-tabletproof')) {
    const check = (value: unknown) => checkFurtherBlock(isObject(value) ? value['x-tabletproof'] : undefined);
    return checkedAs({ parse: parseAnyYaml, check }, text, 'block for a compose file');
  }
  return checkComposeFiles(path);
}

/**
 * @param target one file, or several with commas between them.
 * @throws DataError
 */
export async function checkComposeFiles(target: string): Promise<CheckedFile> {
  return { kind: 'compose file', warnings: await checkMerged(await readComposeFiles(target)) };
}

/**
 * Finds all that `certify` would refuse before it needs an engine, and gives the warnings.
 * @throws DataError
 */
export async function checkMerged(files: ComposeFiles): Promise<readonly PlacedFlaw[]> {
  const clusters = clustersIn(files);
  for (const cluster of clusters) {
    for (const each of [cluster, ...(await runbooksOf(cluster)).stages]) storageFor(each, new Map());
    const layout = layoutOf(cluster);
    if (layout !== undefined) storageFor(layout.cluster, new Map());
  }
  const missing = distinctBy(clusters.flatMap(missingFiles), ({ pointer, found }) => `${pointer} ${found}`);
  return placed(files, [...missing, ...(files.warnings ?? [])]);
}
