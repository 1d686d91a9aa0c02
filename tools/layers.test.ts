import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { folderOrders } from './renderLayers.ts';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const layers = [
  'model',
  'adapters',
  'properties',
  'engine',
  'fixtures',
  'reports',
  'extensions',
  'cli',
  'bench',
  'tools',
];

/** A file and what it imports. */
type Planted = readonly [file: string, specifier: string];

const forbidden: readonly Planted[] = [
  ['model/a.ts', '../adapters/adapter.ts'],
  ['model/replication/a.ts', '../../properties/questions/property.ts'],
  ['model/replication/a.test.ts', '../../adapters/memory.ts'],
  ['model/b.ts', 'node:fs'],
  ['model/c.ts', 'fast-check'],
  ['model/c.test.ts', 'node:fs'],
  ['adapters/a.ts', '../properties/questions/property.ts'],
  ...layers
    .slice(0, layers.indexOf('extensions'))
    .map((layer): Planted => [`${layer}/x.ts`, '../extensions/compare/index.ts']),
  ['adapters/starrocks/a.ts', '../../extensions/server/serve.ts'],
  ['adapters/starrocks/b.ts', '../memory.ts'],
  ['extensions/server/a.ts', '../starrocks/adapter.ts'],
  ['extensions/server/b.ts', '../mutants/catalog.ts'],
  ['properties/a.ts', '../adapters/memory.ts'],
  ['properties/shrinker/a.ts', '../../adapters/starrocks/adapter.ts'],
  ['properties/b.ts', '../fixtures/corpus.ts'],
  ['engine/selfCheck/mutation.ts', '../../extensions/server/serve.ts'],
  ['properties/c.test.ts', '../reports/report.ts'],
  ['properties/e.ts', './questions/looks.ts'],
  ['properties/replication/a.ts', '../questions/looks.ts'],
  ['properties/replication/b.test.ts', '../../engine/running/execute.ts'],
  ['properties/snapshots/restore/a.ts', '../../engine/index.ts'],
  ['fixtures/runs/a.ts', '../../engine/running/execute.ts'],
  ['reports/c.test.ts', '../engine/running/checker/judge.ts'],
  ['cli/commands/a.ts', '../../properties/restore/content.ts'],
  ['fixtures/a.ts', '../reports/report.ts'],
  ['fixtures/b.ts', '../reports/recordings/runs/judge.ts'],
  ['reports/recordings/vectors/a.ts', '../../../cli/program.ts'],
  ['reports/a.ts', '../cli/exits.ts'],
  ['reports/b.ts', 'tabletproof'],
  ['extensions/operators/explain/a.ts', '../../../cli/context.ts'],
  ['extensions/compare/cli/a.ts', '../../../cli/context.ts'],
  ['extensions/host/processes/a.ts', '../../systems/history/run.ts'],
  ['extensions/host/processes/b.ts', '../disks/disk.ts'],
  ['extensions/simulation/a.ts', '../cluster/adapter.ts'],
  ['extensions/systems/history/a.ts', '../stores/kind.ts'],
  ['extensions/systems/stores/state/a.ts', '../checks/durability.ts'],
  ['extensions/systems/stores/state/b.ts', '../../runner/plan.ts'],
  ['extensions/systems/stores/checks/a.ts', '../../../../properties/catalog.ts'],
  ['extensions/systems/runner/a.ts', '../../../engine/index.ts'],
  ['cli/a.ts', '../bench/main.ts'],
  ['index.ts', './tools/build.ts'],
];

const allowed: readonly Planted[] = [
  ['model/e.ts', './profile.ts'],
  ['model/e.test.ts', 'vitest'],
  ['adapters/c.ts', '../model/profile.ts'],
  ['adapters/c.test.ts', './starrocks/adapter.ts'],
  ['adapters/starrocks/c.test.ts', '../../extensions/server/serve.ts'],
  ['extensions/server/sql/c.ts', './index.ts'],
  ['properties/d.ts', '../adapters/adapter.ts'],
  ['properties/d.test.ts', '../adapters/memory.ts'],
  ['properties/f.ts', './questions/index.ts'],
  ['properties/replication/c.ts', '../questions/index.ts'],
  ['properties/replication/d.ts', '../../model/replication/names.ts'],
  ['properties/questions/c.ts', './sharedData/story.ts'],
  ['properties/snapshots/restore/c.ts', '../objects.ts'],
  ['fixtures/c.ts', '../adapters/memory.ts'],
  ['fixtures/runs/c.ts', '../../engine/index.ts'],
  ['fixtures/runs/d.ts', '../../properties/catalog.ts'],
  ['reports/c.ts', '../fixtures/files.ts'],
  ['extensions/compare/a.ts', '../../engine/running/execute.ts'],
  ['extensions/compare/a.test.ts', '../../cli/program.ts'],
  ['extensions/systems/stores/faults/c.ts', '../cluster/nodes.ts'],
  ['extensions/systems/stores/c.test.ts', '../runner/checkSystem.ts'],
  ['cli/c.ts', '../reports/report.ts'],
  ['bench/a.ts', '../cli/program.ts'],
];

/** Two files that want a type of each other. */
const circle = ['properties/circle/one.ts', 'properties/circle/other.ts'] as const;

let folder = '';
let found: readonly string[] = [];

/** The linter with the repository's own configuration, over files of which each has one import. */
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'tabletproof-layers-'));
  mkdirSync(join(folder, 'tools'));
  for (const file of ['biome.json', 'tools/layers.json']) cpSync(join(root, file), join(folder, file));
  for (const [file, specifier] of [...forbidden, ...allowed]) plant(file, `import '${specifier}';\n`);
  plant(circle[0], "import type { Other } from './other.ts';\nexport type One = Other | 1;\n");
  plant(circle[1], "import type { One } from './one.ts';\nexport type Other = One | 2;\n");
  found = filesWithErrors('style/noRestrictedImports');
});

function plant(file: string, text: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

afterAll(() => rmSync(folder, { recursive: true, force: true }));

function filesWithErrors(rule: string): readonly string[] {
  const biome = join(root, 'node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const args = ['lint', '--vcs-enabled=false', `--only=${rule}`, '--max-diagnostics=none'];
  const { stdout } = spawnSync(process.execPath, [biome, ...args, '--reporter=github', '.'], {
    cwd: folder,
    encoding: 'utf8',
  });
  return [...stdout.matchAll(/^::error title=lint\/([^,]+),file=([^,]+),/gm)]
    .filter(([, name]) => name === rule)
    .map(([, , file = '']) => file.replaceAll('\\', '/').replace(/^.*\/tabletproof-layers-[^/]+\//, ''));
}

describe('the linter finds an import against the arrow, or of what is private', () => {
  test.each(forbidden)('%s must not import %s', (file) => expect(found).toContain(file));
  test.each(allowed)('%s may import %s', (file) => expect(found).not.toContain(file));
});

test('the linter finds a circle of types', { tags: 'long' }, () => {
  expect([...filesWithErrors('suspicious/noImportCycles')].sort()).toEqual(circle);
});

test('no file is exempt from the rule against circles', () => {
  expect(readFileSync(join(root, 'biome.json'), 'utf8').match(/noImportCycles/g)).toHaveLength(1);
});

test('no folder has more than 40 sources', () => {
  const sources = layers.flatMap((layer) => sourcesIn(layer)).filter((path) => !path.endsWith('.test.ts'));
  const folders = sources.map((path) => dirname(path));
  expect([...new Set(folders)].filter((folder) => folders.filter((each) => each === folder).length > 40)).toEqual([]);
});

describe('the folders of extensions', () => {
  const sources = sourcesIn('extensions').filter((path) => !/\.test\.ts$|\/testing\//.test(path));

  /** The files that a source imports, without those of which it takes only types if `valuesOnly`. */
  function importsOf(path: string, valuesOnly = false): readonly string[] {
    const statements = readFileSync(join(root, path), 'utf8').matchAll(
      /^(?:im|ex)port (type )?[^;]*?from '(\.[^']+\.ts)'/gm,
    );
    return [...statements].flatMap(([, isType, file = '']) =>
      valuesOnly && isType ? [] : posix.join(path, '..', file),
    );
  }

  test('do not import each other, at any depth', () => {
    const arrows = new Set(
      sources.flatMap((source) =>
        importsOf(source).flatMap((target) => {
          const [from, to] = [source.split('/').slice(0, -1), target.split('/').slice(0, -1)];
          const fork = from.findIndex((name, nth) => name !== to[nth]);
          return fork < 1 || fork >= to.length
            ? []
            : `${from.slice(0, fork + 1).join('/')} ${to.slice(0, fork + 1).join('/')}`;
        }),
      ),
    );
    expect(arrows).toContain('extensions/systems extensions/host');
    expect([...arrows].filter((arrow) => arrows.has(arrow.split(' ').reverse().join(' ')))).toEqual([]);
  });

  test.each(Object.entries(folderOrders))('in %s all have their place in the order', (parent, order) => {
    const below = sources.flatMap((path) => new RegExp(`^${parent}/([^/]+)/`).exec(path)?.[1] ?? []);
    expect(new Set(below)).toEqual(new Set(order));
  });

  test('in systems are all named by its README', () => {
    const readme = readFileSync(join(root, 'extensions/systems/README.md'), 'utf8');
    const folders = new Set(
      sourcesIn('extensions/systems').map((path) => posix.relative('extensions/systems', posix.dirname(path))),
    );
    expect([...folders].filter((folder) => folder !== '' && !readme.includes(`\n| \`${folder}/\` |`))).toEqual([]);
  });

  test("let a store be checked without the reference's properties and campaigns", () => {
    const reached = new Set(['extensions/systems/index.ts']);
    for (const path of reached) for (const next of importsOf(path, true)) reached.add(next);
    const ofReference = [...reached].filter((path) => /^properties\/|^engine\/(campaign|running|index)/.test(path));
    expect(ofReference).toEqual(['properties/fastCheck.ts']);
  });
});

// The linter looks at import statements and at import() with a plain string; nothing else may bring a module in.
describe('no import goes round the linter', () => {
  // The loader of simulated programs implements these forms, and its tests have programs as texts.
  const isExempt = (path: string): boolean =>
    /^tools\/layers\.test|simulator\/programs\/(modules\/|program\.ts)|processes\/simulated\/(testing\/|kernel\.test)/.test(
      path,
    );
  const sources = layers.flatMap((layer) => sourcesIn(layer)).filter((path) => !isExempt(path));

  test('there is something to look at', () => expect(sources.length).toBeGreaterThan(100));

  test.each([
    // The watchdog's thread is started from a text, which imports two modules of Node.js.
    ['import types', /(?<!await |\.)\bimport\s*\(/, ['adapters/module/watchdog.ts']],
    // The user's own adapter, the examples and the mutated copy of the model are no modules of any layer.
    [
      'computed specifiers',
      /(?<!\.)\bimport\s*\(\s*(?!')/,
      ['fixtures/loadModule.ts', 'tools/examples.test.ts', 'tools/loading.test.ts', 'tools/mechanical/instrument.ts'],
    ],
    // The build writes that call into the text of a module.
    ['require', /\brequire\s*\(/, ['tools/build/deferred.ts']],
  ])('%s', (_what, form, allowed) => {
    expect(sources.filter((path) => form.test(readFileSync(join(root, path), 'utf8')))).toEqual(allowed);
  });
});

function sourcesIn(layer: string): readonly string[] {
  return readdirSync(join(root, layer), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => `${layer}/${path.replaceAll('\\', '/')}`);
}
