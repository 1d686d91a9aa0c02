import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const extensionsFolder = fileURLToPath(new URL('../extensions', import.meta.url));
const extensions = readdirSync(extensionsFolder, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** The files below a folder that export a type or a class, by its name. */
function exportersIn(folder: string): Map<string, string[]> {
  const exporters = new Map<string, string[]>();
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  for (const file of files) {
    const source = readFileSync(join(folder, file), 'utf8');
    for (const [name] of source.matchAll(/(?<=^export (?:interface|type|(?:abstract )?class) )\w+/gm)) {
      exporters.set(name, [...(exporters.get(name) ?? []), file]);
    }
  }
  return exporters;
}

test.each(extensions)('no two exported types of %s share a name', (extension) => {
  const exporters = [...exportersIn(join(extensionsFolder, extension))];
  expect(exporters).not.toEqual([]);
  expect(exporters.filter(([, files]) => files.length > 1)).toEqual([]);
});
