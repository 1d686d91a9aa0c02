/**
 * Implements the command `validate` for a compose file: it checks the section `x-tabletproof`, and that the kit could
 * start the services safely. It needs the program Docker Compose, but no running Docker engine.
 */

import { parseAnyYaml, topOfYaml } from '../../../adapters/documents/yaml.ts';
import { type CheckedFile, checkedAs } from '../../../cli/files/checkedFile.ts';
import { isObject } from '../../../model/util/json.ts';
import { layoutOf } from '../compose/backup/layout.ts';
import { missingFiles } from '../compose/copy/notes.ts';
import { storageFor } from '../compose/copy/storage.ts';
import { checkFurtherBlock } from '../compose/file/block.ts';
import { clusterIn } from '../compose/file/cluster.ts';
import { placed, readComposeFiles } from '../compose/file/read.ts';
import { runbooksOf } from '../compose/file/runbooks.ts';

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
  const cluster = clusterIn(await readComposeFiles(target));
  for (const each of [cluster, ...(await runbooksOf(cluster)).stages]) storageFor(each, new Map());
  const layout = layoutOf(cluster);
  if (layout !== undefined) storageFor(layout.cluster, new Map());
  return {
    kind: 'compose file',
    warnings: placed(cluster.files, [...missingFiles(cluster), ...(cluster.files.warnings ?? [])]),
  };
}
