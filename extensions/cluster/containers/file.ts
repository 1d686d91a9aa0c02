import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseAnyYaml } from '../../../adapters/documents/yaml.ts';
import { MissingInputError } from '../../../fixtures/errors.ts';
import { type FileForm, readAs } from '../../../fixtures/fileForm.ts';
import schema from '../../../fixtures/schemas/containers.schema.json' with { type: 'json' };
import { checkOfWritten } from '../../../fixtures/schemas.ts';
import { type ClusterDefinition, withEach } from './definition.ts';

/** A cluster in containers. Anchors spare such a file many repetitions. */
export const containersFile: FileForm<ClusterDefinition> = { parse: parseAnyYaml, check: checkOfWritten(schema) };

/**
 * Reads what `containers:FILE` names. Folders to mount are looked for beside it.
 *
 * @param path the file.
 * @throws MissingInputError when there is no such file or folder, or it cannot be read.
 * @throws DataError when it is not right; the error reports the first flaw and how many there are.
 */
export function readClusterDefinition(path: string): ClusterDefinition {
  const found = ([target, source]: readonly [string, string]): readonly [string, string] => {
    const folder = resolve(dirname(path), source);
    // The engine would create it, and mount an empty one.
    if (!existsSync(folder)) throw new MissingInputError(folder, `${path} mounts it, but it is not there`);
    return [target, folder];
  };
  return withEach(readAs(containersFile, path), (container) =>
    container.mounts === undefined
      ? container
      : { ...container, mounts: Object.fromEntries(Object.entries(container.mounts).map(found)) },
  );
}
