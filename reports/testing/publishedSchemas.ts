/** Holds stored documents against the schemas in `fixtures/schemas/`, as a user's program would. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';

const FOLDER = 'fixtures/schemas';

/** The documents whose schemas are called neither like their kinds nor like their files. */
const otherNames: Readonly<Record<string, string>> = { shard: 'part', checkpoint: 'part' };

const read = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

/** The JSON files below a folder that have no published schema or do not fit it, each with the reason. */
export function documentsWithoutSchema(folder: string): readonly string[] {
  const ajv = new Ajv2020({ strict: false, discriminator: true, validateFormats: false });
  for (const name of readdirSync(FOLDER)) ajv.addSchema(read(join(FOLDER, name)), basename(name, '.schema.json'));
  // The format of traces is not the kit's own.
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /(?<!\.itf)\.json$/.test(path),
  );
  return paths.flatMap((path) => {
    const document = read(join(folder, path));
    const name: string = document.kind?.replace('tabletproof-', '') ?? basename(path, '.json');
    const validate = ajv.getSchema(otherNames[name] ?? name);
    if (validate === undefined) return `${path} has no schema`;
    return validate(document) ? [] : `${path}: ${ajv.errorsText(validate.errors)}`;
  });
}
