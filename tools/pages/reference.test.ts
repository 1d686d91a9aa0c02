import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandKinds, lawNames } from '../../adapters/adapter.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { soundVariants } from '../../adapters/variants/catalog.ts';
import { commands } from '../../cli/commands.ts';
import { exits } from '../../cli/exits.ts';
import { backendEdits } from '../../extensions/cluster/backend/adapters/mutants.ts';
import { profileNamed } from '../../model/profile.ts';
import { suites, verdicts } from '../../properties/questions/index.ts';
import { pages, root } from './pages.ts';

function fileText(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

function found(text: string, form: RegExp): readonly string[] {
  return [...new Set([...text.matchAll(form)].map(([, name = '']) => name))].sort();
}

test('docs/reference/commands.md lists every command, exit code, verdict and suite, and no others', () => {
  const page = fileText('docs/reference/commands.md');
  const [commandTable = ''] = /^## Commands\n.*?^## /ms.exec(page) ?? [];
  expect(found(commandTable, /^\| `([a-z-]+)/gm)).toEqual(commands.map(({ name }) => name).sort());
  expect(found(page, /^\| (\d+) \|/gm).map(Number)).toEqual(expect.arrayContaining(Object.values(exits)));
  expect([...verdicts, ...suites].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});

test('every law is in the table of docs/reference/protocol.md, and in the schema of laws', () => {
  const [table = ''] = /^## Laws\n(?:(?!^#).)*/ms.exec(fileText('docs/reference/protocol.md')) ?? [];
  const schema = JSON.parse(fileText('fixtures/schemas/law-types.schema.json'));
  expect(found(table, /^\| `(\w+)`/gm)).toEqual(lawNames.toSorted());
  expect(Object.keys(schema.properties).sort()).toEqual(lawNames.toSorted());
});

test('docs/reference/commands.md explains every variable of the environment that the program reads', () => {
  const sources = ['cli', 'adapters', 'extensions'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|testing/.test(name))
      .map((name) => fileText(join(folder, name))),
  );
  const read = found(sources.join('\n'), /\b((?:TABLETPROOF|XDG)_[A-Z0-9_]*[A-Z0-9])\b/g);
  expect(read.length).toBeGreaterThan(5);
  const page = fileText('docs/reference/commands.md');
  expect(read.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});

test('docs/reference/sqlTargets.md names every command of a scenario', () => {
  const page = fileText('docs/reference/sqlTargets.md');
  expect(commandKinds.filter((kind) => !page.includes(`\`${kind}\``) && !page.includes(`\`${kind}(`))).toEqual([]);
});

test('pages plant faults that exist', () => {
  const planted = found(pages.map(({ text }) => text).join('\n'), /(?:memory:|--mutant )([a-z][a-z0-9.-]+)/g);
  expect(planted.length).toBeGreaterThan(3);
  const variantNamed = (name: string) => [...soundVariants, ...backendEdits].find((variant) => variant.name === name);
  for (const name of planted) expect(mutantNamed(name) ?? variantNamed(name) ?? profileNamed(name), name).toBeDefined();
});

test('pages name scripts that exist', () => {
  const scripts = Object.keys(JSON.parse(fileText('package.json')).scripts);
  const named = found(pages.map(({ text }) => text).join('\n'), /npm run (?:--silent )?([a-z]+)/g);
  expect(scripts).toEqual(expect.arrayContaining([...named]));
});
