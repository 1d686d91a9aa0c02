import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import standalone from 'ajv/dist/standalone/index.js';
import { minifySync } from 'rolldown/experimental';

/** The definitions of the schema that are checked at every step. */
const names = ['applied', 'observed'];

/**
 * Writes `adapters/stdio/precompiled.js`.
 *
 * @param sources the folder with the schema of answers.
 * @param built the same folder in the build.
 */
export function precompile(sources: string, built: string) {
  const schema = JSON.parse(readFileSync(join(sources, 'stdio-answer.schema.json'), 'utf8'));
  const options = { strictTypes: false, discriminator: true, messages: false, validateSchema: false, meta: false };
  const ajv = new Ajv2020({ ...options, code: { source: true, esm: true } }).addSchema(schema);
  const checks = standalone.default(
    ajv,
    Object.fromEntries(names.map((name) => [name, `${schema.$id}#/$defs/${name}`])),
  );
  const code = [
    "import { createRequire } from 'node:module';",
    'const require = createRequire(import.meta.url);',
    checks,
    `export const precompiled = { ${names.join(', ')} };`,
  ].join('\n');
  writeFileSync(join(built, 'precompiled.js'), minifySync('precompiled.js', code).code);
}
