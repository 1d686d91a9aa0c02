/**
 * Generates the linter's rules for imports. The top-level folders are layers, and so are the subfolders of some of them: each may import
 * only the layers before it.
 */
import { existsSync, readdirSync } from 'node:fs';

/** The layers from the inside out: each imports only what stands before it. */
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
] as const;
type Layer = (typeof layers)[number];

/** Modules that must not be imported: patterns as in a `.gitignore`, compared with what an import statement says. */
interface Ban {
  readonly group: readonly string[];
  readonly message: string;
}

const inMemory = ban(
  'mutants are run, and scenarios previewed, in memory.',
  '**/adapters/starrocks/**',
  '**/extensions/server/**',
);

/**
 * The folders of extensions, from the inside out. Each imports only its siblings that stand before it. A folder with an
 * order of its own comes after its parent.
 */
export const folderOrders = {
  extensions: ['host', 'server', 'simulation', 'cluster', 'systems', 'compare', 'operators', 'explore'],
  'extensions/host': ['processes', 'containers', 'network', 'disks', 'fileSystem', 'simulatedDisk'],
  'extensions/systems': [
    'history',
    'scenarios',
    'stores',
    'clients',
    'backups',
    'drivers',
    'runner',
    'compose',
    'changes',
    'commands',
    'loading',
  ],
  'extensions/systems/stores': [
    'driver',
    'workloads',
    'state',
    'goals',
    'cluster',
    'crashPoints',
    'faults',
    'procedures',
    'checks',
    'generator',
  ],
} as const;

const withoutReference = ban(
  "checking a real system needs none of the reference's properties and campaigns.",
  ...['**/properties/**', '!**/properties/fastCheck.ts', '**/engine/index.ts', '**/reports/folder.ts'],
);

/** What holds in a folder of an extension, and in all below it, besides the order. */
const folderRules: Readonly<Record<string, readonly Ban[]>> = {
  'extensions/server': [
    ban('the server must not know who reaches it, nor which mutant it serves.', '**/starrocks/**', '**/mutants/**'),
  ],
  'extensions/operators': [
    ban('the tools for operators get answers and give causes: they know no command line.', 'commander'),
  ],
  'extensions/systems': [withoutReference],
};

/** The bans of each ordered folder, with those of the folders around it. */
function extensionRules(): readonly Rule[] {
  const bans = new Map<string, readonly Ban[]>();
  return Object.entries(folderOrders).flatMap(([parent, order]) =>
    order.map((name, nth): Rule => {
      const later = order.slice(nth + 1).map((each) => `**/${each}/**`);
      const ordered =
        later.length === 0
          ? []
          : [ban(`${name} must not import what lies further out: ${order.join(' <- ')}.`, ...later)];
      const folder = `${parent}/${name}`;
      const all = [...(bans.get(parent) ?? []), ...ordered, ...(folderRules[folder] ?? [])];
      bans.set(folder, all);
      return [[`extensions/${folder.slice('extensions/'.length)}/**`], ...all];
    }),
  );
}

type Rule = readonly [files: readonly [`${Layer}/${string}`, ...string[]], ...more: readonly Ban[]];

/** What holds besides the order of the layers; of several rows that fit a file only the last one counts. */
const rules: readonly Rule[] = [
  [['model/**'], ban('model is pure: it imports neither packages nor node: modules.', ...packagesBut())],
  [
    ['model/**/*.test.ts'],
    ban('tests of the model need vitest and fast-check, nothing else.', ...packagesBut('vitest', 'fast-check')),
  ],
  [['adapters/**']],
  [['adapters/**/*.test.ts', 'adapters/**/testing/**']],
  [
    ['adapters/starrocks/**', '!**/*.test.ts'],
    ban('an adapter that reaches a system must not know how the reference is served.', '**/mutants/**', '**/memory.ts'),
  ],
  [
    ['properties/**'],
    ban(
      'a property sees views and never a concrete adapter: import adapters/adapter.ts only.',
      '**/adapters/**',
      '!**/adapters/adapter.ts',
    ),
  ],
  [['engine/**'], inMemory],
  // Tests of properties run them in the engine.
  [['engine/**/*.test.ts', 'properties/**/*.test.ts', 'properties/**/testing/**'], inMemory],
  [['fixtures/**']],
  [['reports/**']],
  [['extensions/**']],
  ...extensionRules(),
  // It writes reports, whose layouts it shares with campaigns.
  [['extensions/systems/vitest.ts']],
  [['cli/**', 'index.ts', 'fixtures/**/*.test.ts', 'reports/**/*.test.ts']],
  [['bench/**']],
  [['tools/**']],
];

/** Tests of extensions run them through the command line too. */
const extensionTests = ['extensions/**/*.test.ts', 'extensions/**/testing/**'];

function ban(message: string, ...group: readonly string[]): Ban {
  return { group, message };
}

function packagesBut(...allowed: readonly string[]): readonly string[] {
  return ['**', '!./**', '!../**', ...allowed.map((name) => `!${name}`)];
}

/** `tools/layers.json`, with which the linter checks imports: Biome wants everything that holds for a file in one place. */
export function renderLayers(): string {
  const overrides = rules.map(([includes, ...more]) => {
    const layer = layerOf(includes[0]);
    // A test may use an extension as its target, such as the server.
    const isTest = layer !== 'model' && includes[0].endsWith('.test.ts');
    const hidden = layer === 'extensions' ? [] : [privateParts(layer)];
    return override(includes, [...outer(layer, isTest ? 'extensions' : undefined), ...hidden, ...more]);
  });
  overrides.push(override(extensionTests, outer('cli')));
  const $schema = 'https://biomejs.dev/schemas/2.6.13/schema.json';
  return `${JSON.stringify({ $schema, overrides }, undefined, 2)}\n`;
}

function override(includes: readonly string[], patterns: readonly Ban[]) {
  return { includes, linter: { rules: { style: { noRestrictedImports: { level: 'error', options: { patterns } } } } } };
}

function layerOf(file: `${Layer}/${string}`): Layer {
  return layers.find((layer) => file.startsWith(`${layer}/`)) ?? 'tools';
}

/** Layers further out; the package by its own name is everything at once, and tools are for nobody. */
function outer(layer: Layer, except?: Layer): readonly Ban[] {
  const further = layers
    .slice(layers.indexOf(layer) + 1)
    .filter((name) => name !== except)
    .map((name) => `**/${name}/**`);
  if (further.length === 0) return [];
  const itself = layer === 'cli' || layer === 'bench' ? [] : ['tabletproof', 'tabletproof/**'];
  return [ban(`${layer} must not import what lies further out: ${layers.join(' <- ')}.`, ...further, ...itself)];
}

/** A folder of `properties/` or `engine/` that has an `index.ts` shows there what others may use. */
function privateParts(layer: Layer): Ban {
  // Git leaves empty folders behind where files have moved away.
  const properties = new URL('../properties/', import.meta.url);
  const folders = readdirSync(properties)
    .filter((name) => existsSync(new URL(`${name}/index.ts`, properties)))
    .sort();
  // Inside of properties/ an import names the other folder alone, and the model has folders of the same names.
  const ofProperties =
    layer === 'properties'
      ? [...folders.flatMap((name) => [`**/${name}/**`, `!**/${name}/index.ts`]), '!**/model/**']
      : ['**/properties/*/**', '!**/properties/*/index.ts'];
  const ofEngine = ['**/engine/**', '!**/engine/index.ts', '!**/engine/*/index.ts', '!**/engine/selfCheck/*'];
  return ban('this is private: import what the index.ts of its folder shows.', ...ofProperties, ...ofEngine);
}
