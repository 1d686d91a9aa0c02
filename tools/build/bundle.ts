import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';

/**
 * Replaces a compiled file by a bundle of the libraries that it exports, and writes their licences beside it.
 *
 * Users get these libraries in the versions of our lock file, without their install scripts, and at a fraction of their size.
 * Optional dependencies would not do: `npm install --omit=optional` also omits the binaries that vitest needs.
 */
export async function bundle(source: string, file: string) {
  const { output } = await build({
    input: source,
    platform: 'node',
    // Unused code can be dropped only from ES modules.
    resolve: { mainFields: ['module', 'main'] },
    // A native accelerator and another database, which bullmq does without.
    external: ['msgpackr-extract', 'pg'],
    // Errors are told apart by the names of their classes.
    output: { file, codeSplitting: false, minify: true, keepNames: true },
  });
  const packages = new Set(
    output[0].moduleIds.flatMap((id) => /^.*node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(id) ?? []),
  );
  writeFileSync(file.replace(/\.js$/, '.LICENSES.txt'), licencesOf([...packages].sort()));
}

/**
 * @param folders of packages.
 * @returns each distinct licence once, below the packages that have it.
 */
function licencesOf(folders: string[]): string {
  const headings: Map<string, string> = new Map();
  for (const folder of folders) {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const files = readdirSync(folder).filter((each) => /^(licen[cs]e|notice)/i.test(each));
    const text = files.map((each) => readFileSync(join(folder, each), 'utf8')).join('\n');
    headings.set(text, `${headings.get(text) ?? ''}== ${name} ${version} (${license})\n`);
  }
  return [...headings].map(([text, heading]) => `${heading}\n${text}`).join('\n\n');
}
