import { existsSync, readdirSync } from 'node:fs';

/** The rooms from the inside out: each imports only what stands before it. */
const rooms = [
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
type Room = (typeof rooms)[number];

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

/** What holds besides the order of the rooms; of several rows that fit a file only the last one counts. */
const rules: readonly (readonly [files: readonly [`${Room}/${string}`, ...string[]], ...more: readonly Ban[]])[] = [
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
  [
    ['extensions/server/**'],
    ban('the server must not know who reaches it, nor which mutant it serves.', '**/starrocks/**', '**/mutants/**'),
  ],
  [
    ['extensions/operators/**'],
    ban('the tools for operators get answers and give causes: they know no command line.', 'commander'),
  ],
  [['cli/**', 'index.ts', 'fixtures/**/*.test.ts', 'reports/**/*.test.ts']],
  [['bench/**']],
  [['tools/**']],
];

/** The parts of extensions that belong to the command line. */
const commandLineParts = ['**/cli/**', 'fleet/**', '**/*.test.ts', '**/testing/**'].map(
  (files) => `extensions/${files}`,
);

function ban(message: string, ...group: readonly string[]): Ban {
  return { group, message };
}

function packagesBut(...allowed: readonly string[]): readonly string[] {
  return ['**', '!./**', '!../**', ...allowed.map((name) => `!${name}`)];
}

/** `tools/rooms.json`, with which the linter checks imports: Biome wants everything that holds for a file in one place. */
export function renderRooms(): string {
  const overrides = rules.map(([includes, ...more]) => {
    const room = roomOf(includes[0]);
    // A test may use an extension as its target, such as the server.
    const isTest = room !== 'model' && includes[0].endsWith('.test.ts');
    const hidden = room === 'extensions' ? [] : [privateParts(room)];
    return override(includes, [...outer(room, isTest ? 'extensions' : undefined), ...hidden, ...more]);
  });
  overrides.push(override(commandLineParts, outer('cli')));
  const $schema = 'https://biomejs.dev/schemas/2.5.15/schema.json';
  return `${JSON.stringify({ $schema, overrides }, undefined, 2)}\n`;
}

function override(includes: readonly string[], patterns: readonly Ban[]) {
  return { includes, linter: { rules: { style: { noRestrictedImports: { level: 'error', options: { patterns } } } } } };
}

function roomOf(file: `${Room}/${string}`): Room {
  return rooms.find((room) => file.startsWith(`${room}/`)) ?? 'tools';
}

/** Rooms further out; the package by its own name is everything at once, and tools are for nobody. */
function outer(room: Room, except?: Room): readonly Ban[] {
  const further = rooms
    .slice(rooms.indexOf(room) + 1)
    .filter((name) => name !== except)
    .map((name) => `**/${name}/**`);
  if (further.length === 0) return [];
  const itself = room === 'cli' || room === 'bench' ? [] : ['tabletproof', 'tabletproof/**'];
  return [ban(`${room} must not import what lies further out: ${rooms.join(' <- ')}.`, ...further, ...itself)];
}

/** A folder of `properties/` or `engine/` that has an `index.ts` shows there what others may use. */
function privateParts(room: Room): Ban {
  // Git leaves empty folders behind where files have moved away.
  const properties = new URL('../properties/', import.meta.url);
  const folders = readdirSync(properties)
    .filter((name) => existsSync(new URL(`${name}/index.ts`, properties)))
    .sort();
  // Inside of properties/ an import names the other folder alone, and the model has folders of the same names.
  const ofProperties =
    room === 'properties'
      ? [...folders.flatMap((name) => [`**/${name}/**`, `!**/${name}/index.ts`]), '!**/model/**']
      : ['**/properties/*/**', '!**/properties/*/index.ts'];
  const ofEngine = ['**/engine/**', '!**/engine/index.ts', '!**/engine/*/index.ts', '!**/engine/selfCheck/*'];
  return ban('this is private: import what the index.ts of its folder shows.', ...ofProperties, ...ofEngine);
}
