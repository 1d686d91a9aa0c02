/** Lists the links of an installed kit that lead to no file, and then fails: `node tools/pages/deadLinks.ts FOLDER`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { proseOf } from './markdown.ts';

const folder = process.argv[2] ?? '.';
const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.md') && !name.includes('node_modules'),
);
for (const page of pages) {
  const prose = proseOf(readFileSync(join(folder, page), 'utf8'));
  for (const [, target = ''] of prose.matchAll(/\]\((?!https?:)([^)#\s]+)/g)) {
    if (existsSync(join(folder, dirname(page), target))) continue;
    process.stdout.write(`${page} links to ${target}, which the package lacks\n`);
    process.exitCode = 1;
  }
}
