import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { openClient, startServer } from '../../adapters/testing/servers.ts';
import { run } from '../../cli/program.ts';
import manifest from '../../package.json' with { type: 'json' };
import type { Fence } from './markdown.ts';
import { pages, root } from './pages.ts';

const scratch = tempFolder();

/** Blocks of a language with the page and the line on which they stand. */
function blocks(language: string): readonly (Fence & { readonly place: string })[] {
  return pages.flatMap(({ path, fences }) =>
    fences
      .filter((fence) => fence.language === language)
      .map((fence) => ({ ...fence, place: `${path}:${fence.line}` })),
  );
}

test('a comment before a block is one that has a meaning', () => {
  const known = /^(?:slow|server|needs .+|checked by (?<path>\S+))?$/;
  for (const { path: page, fences } of pages) {
    for (const { remark, line } of fences) {
      const { groups = {} } = known.exec(remark) ?? expect.unreachable(`${page}:${line}: ${remark}`);
      if (groups.path !== undefined) expect(existsSync(join(root, groups.path)), groups.path).toBe(true);
    }
  }
});

test('what is shown as output follows a command, or is checked elsewhere', () => {
  for (const { path: page, fences } of pages) {
    for (const [nth, { language, remark, line }] of fences.entries()) {
      if (language === 'text' && remark === '') expect(fences[nth - 1]?.language, `${page}:${line}`).toBe('sh');
    }
  }
});

test('code compiles', { tags: 'long' }, () => {
  const folder = join(scratch, 'code');
  mkdirSync(folder);
  const places = blocks('ts')
    .filter(({ remark }) => !remark.startsWith('checked by'))
    .map(({ text, place }, nth) => {
      writeFileSync(join(folder, `block${nth}.ts`), text);
      // What a reader has to write.
      for (const [, names = '', from = ''] of text.matchAll(/import \{ (.*) \} from '\.\/(.*)'; \/\/ yours/g)) {
        const declared = names
          .split(', ')
          .map((name) => `export declare function ${name}(...given: unknown[]): never;`);
        writeFileSync(join(folder, from), declared.join('\n'));
      }
      return `block${nth}.ts is ${place}`;
    });
  expect(places.length).toBeGreaterThan(4);
  // The blocks are compiled against the built declarations, as a reader's code is.
  const paths = Object.entries(manifest.exports).flatMap(([door, files]) =>
    typeof files === 'string' ? [] : [[join('tabletproof', door), [join(root, files.types)]]],
  );
  const settings = {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: {
      rootDir: '/',
      typeRoots: [join(root, 'node_modules', '@types')],
      paths: {
        ...Object.fromEntries(paths),
        'tabletproof/schemas/*': [join(root, 'fixtures', 'schemas', '*')],
        'ajv/*': [join(root, 'node_modules', 'ajv', '*')],
        vitest: [join(root, 'node_modules', 'vitest', 'dist', 'index.d.ts')],
        'fast-check': [join(root, 'node_modules', 'fast-check', 'lib', 'fast-check.d.ts')],
      },
    },
    include: ['*.ts'],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(settings));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');
  const { status, stdout } = spawnSync(process.execPath, [compiler, '-p', folder], { encoding: 'utf8' });
  expect(status, `${stdout}\n${places.join('\n')}`).toBe(0);
});

test.each(blocks('yaml'))('$place is valid', async ({ text }) => {
  const { kind } = parse(text);
  if (kind === undefined) return;
  const file = join(scratch, 'block.yaml');
  writeFileSync(file, text);
  let said = '';
  const stream = { write: (part: string) => (said += part) };
  expect(await run(['validate', file], { stdout: stream, stderr: stream, env: {} }), said).toBe(0);
});

test.each(blocks('json'))('$place is JSON', ({ text }) => {
  expect(() => JSON.parse(text)).not.toThrow();
});

test.each(blocks('sql').filter(({ remark }) => remark === ''))('$place is answered as it says', async ({ text }) => {
  const server = await startServer('documented-3.4');
  const client = await openClient(server);
  for (const line of text.trim().split('\n')) {
    const [sql = '', told = ''] = line.split(/; *(?:-- shows |$)/);
    const answer = JSON.stringify((await client.query(sql)).rows);
    for (const word of told.split(/:|$/)[0]?.split(' and ') ?? []) expect(answer, line).toContain(word);
  }
  await client.close();
  await server.close();
});

/** The options of a command of the program; none when there is no such command. */
async function optionsOf(command: string): Promise<readonly string[]> {
  let help = '';
  const stream = { write: (part: string) => (help += part) };
  const code = await run([...command.split(' '), '--help'], { stdout: stream, stderr: stream, env: {} });
  return code === 0 ? [...help.matchAll(/^ +(--[a-z0-9-]+)/gm)].map(([, option = '']) => option) : [];
}

test('every command that a page names exists, and so do its options', async () => {
  const options = new Map<string, readonly string[]>();
  for (const { path: page, text } of pages) {
    for (const [use, command = ''] of text
      .replaceAll('\\\n', ' ')
      .matchAll(/npx tabletproof ((?:campaign )?[a-z-]+)[^`\n#]*/g)) {
      const known = options.get(command) ?? (await optionsOf(command));
      options.set(command, known);
      expect(known, `${page}: ${use}`).toEqual(expect.arrayContaining(use.match(/(?<= )--[a-z0-9-]+/g) ?? []));
    }
  }
  expect(options.size).toBeGreaterThan(8);
});
