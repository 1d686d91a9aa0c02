import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { compilerFlags, shortRunFlags } from './cli/compiling.ts';
import { testOnBuild } from './tools/testOnBuild.ts';
import { skipReporter } from './tools/testSkips.ts';
import { timeReporter } from './tools/testTimes.ts';

function source(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url));
}

const folders = [
  'model',
  'properties',
  'engine',
  'adapters',
  'fixtures',
  'reports',
  'extensions',
  'cli',
  'bench',
  'tools',
];
const tests = (name: string): string[] => [`{${folders.join()}}/**/${name}`];

/** Whether this is `npm test`. Its workers seldom wait, and spend much of their time on loading and compiling the kit. */
const isQuick = process.argv.some((word) => word.includes('!long'));
/** Whether this is `npm run test:long`. It runs both projects in one pass, so that short files fill the gaps between long ones. */
const isOnlyLong = process.env.TABLETPROOF_TEST_ONLY_LONG === '1';

/** The files of everyday tests that also have long tests. `npm run test:long` need not load the others. */
function filesWithLongTests(): string[] {
  return folders
    .flatMap((folder) =>
      readdirSync(source(folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .filter((path) => path.endsWith('.test.ts') && readFileSync(source(path), 'utf8').includes("'long'"));
}

/** A long file that began last would leave the other cores idle until it ends. */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ project }: TestSpecification): number => Number(project.name === 'long');
    return (await super.sort(files)).sort((one, other) => isLong(other) - isLong(one));
  }
}

export default defineConfig({
  // Watch mode stays on the sources, since the build is made only once.
  plugins: process.argv.includes('run') ? [testOnBuild] : [],
  // The examples import the package by its names.
  resolve: {
    alias: [
      { find: /^tabletproof$/, replacement: source('index.ts') },
      { find: /^tabletproof\/server$/, replacement: source('extensions/server/serve.ts') },
      { find: /^tabletproof\/systems$/, replacement: source('extensions/systems/index.ts') },
      { find: /^tabletproof\/starrocks$/, replacement: source('adapters/starrocks/adapter.ts') },
    ],
  },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'everyday',
          include: isOnlyLong ? filesWithLongTests() : tests('*.test.ts'),
          exclude: tests('*.long.test.ts'),
          ...(isOnlyLong ? { tagsFilter: ['long'] } : {}),
        },
      },
      // Files in which every test takes long. Single tests have the tag `long`; `npm test` leaves out both.
      { extends: true, test: { name: 'long', include: tests('*.long.test.ts') } },
    ],
    tags: [{ name: 'long', description: 'What `npm test` leaves out and `npm run test:long` runs.' }],
    ...(isQuick || isOnlyLong
      ? { reporters: ['default', skipReporter(isQuick ? 'everyday' : 'long'), timeReporter] }
      : {}),
    // A machine that others use as well may be ten times as slow, which is no failure.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    globalSetup: ['tools/testBuild.ts'],
    setupFiles: ['tools/testSetup.ts'],
    // A larger young generation is collected less often.
    execArgv: [
      ...compilerFlags,
      ...(isQuick ? shortRunFlags : []),
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
    ],
    server: { deps: { external: [/\/dist\/.*\.js$/] } },
    sequence: { sequencer: LongFirst },
    retry: 0,
    // Translating anew would take most of the time of a single test file.
    fsModuleCache: true,
    // Tests share no state but the modules, which hold none; loading these anew for each file took a fifth of the time.
    isolate: false,
    // Some long tests wait for real time to pass, during which others can work.
    // Projects inherit this number, and theirs would overrule the command line.
    ...(process.argv.some((word) => /^--max-?workers/i.test(word))
      ? {}
      : { maxWorkers: availableParallelism() + (isQuick ? 0 : 1) }),
  },
});
