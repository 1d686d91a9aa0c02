import { chmodSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import type { Command } from 'commander';
import { OutputError } from '../../fixtures/errors.ts';
import { writeFileAtomically } from '../../fixtures/files.ts';
import { type SubjectName, subjectNames } from '../../properties/questions/index.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { unknownName } from '../names.ts';
import { type OutputOptions, withFormat } from '../options.ts';
import { driverNames, driverTest, storeLanguages, storeTest } from '../systems/init.ts';

type InitOptions = OutputOptions & { readonly to?: string };

/** The comment of an example that names the line to break. */
const invitation = /^ *\/\/ To see the test fail.*\r?\n/m;

/** `init [SUBJECT]`: writes a small working system or the driver of a real one, with its test, into the user's project. */
export function defineInit(command: Command, context: Context): void {
  const drivers = driverNames(examples('systems'));
  withFormat(command)
    .argument(
      '[subject]',
      `cluster, for a server in Node.js; one of ${subjectNames.join(', ')}; or a real system: ${drivers.join(', ')}; library, for any store of two commands; backup, for a script; or compose`,
      'quorum',
    )
    .argument(
      '[file]',
      'for compose: your compose file, for which the block x-tabletproof is proposed; for library: python, javascript or go',
    )
    .option('--to <dir>', 'folder of the files (default: conformance/SUBJECT)')
    .action(async (name: string, file: string | undefined, { to, format }: InitOptions) => {
      if (name === 'compose') return initCompose(file, to ?? join('conformance', name), context, format);
      if (name === 'library') return initLibrary(file ?? 'python', to ?? join('conformance', name), context, format);
      if (file !== undefined) throw new UsageError(`only \`init compose\` takes a file, and \`init ${name}\` does not`);
      if (name === 'cluster') return initCluster(to ?? join('conformance', name), context, format);
      if (name === 'backup') return initBackup(to ?? join('conformance', name), context, format);
      const subject = subjectNames.find((each) => each === name);
      if (subject === undefined && !drivers.includes(name))
        throw unknownName('subject', name, ['cluster', ...subjectNames, ...drivers, 'library', 'backup', 'compose']);
      const folder = to ?? join('conformance', name);
      const adapter = join(folder, `${name}.ts`);
      const path = relative('.', adapter).replaceAll(sep, '/');
      const sources = sourcesOf(examples(subject ? 'subjects' : 'systems'), name);
      const test = subject ? testOf(subject, path) : driverTest(name, path);
      const files = writeStarter(folder, [...sources, [`${name}.test.ts`, test]]);
      const needs = /^\/\/ Needs (.*)/m.exec(sources.get(`${name}.ts`) ?? '')?.[1];
      const next = [
        ...(needs === undefined ? [] : [`it needs ${needs}`]),
        'run the test with: npx vitest run',
        `a comment in ${adapter} names a line that makes it fail`,
      ];
      print(context, format, { files }, () => [...files.map((file) => `wrote ${file}`), ...next].join('\n'));
    });
}

/** A small replicated server, its driver, and a test that simulates both. */
function initCluster(folder: string, context: Context, format: InitOptions['format']): void {
  const example = examples('systems/cluster');
  const path = relative('.', join(folder, 'cluster.ts')).replaceAll(sep, '/');
  const sources = readdirSync(example).map((name) => [name, readFileSync(join(example, name), 'utf8')] as const);
  const files = writeStarter(folder, [...sources, ['cluster.test.ts', driverTest('cluster', path, true)]]);
  const next = [
    'run the test with: npx vitest run',
    `a comment in ${join(folder, 'log.mts')} names a line that makes it fail; then let the driver start your own server`,
  ];
  print(context, format, { files }, () => [...files.map((file) => `wrote ${file}`), ...next].join('\n'));
}

/** A store file with a small store in one language, and a test. */
function initLibrary(language: string, folder: string, context: Context, format: InitOptions['format']): void {
  if (!storeLanguages.some((each) => each === language)) throw unknownName('language', language, storeLanguages);
  const example = examples(`systems/library/${language}`);
  const path = relative('.', join(folder, 'store.yaml')).replaceAll(sep, '/');
  const names = readdirSync(example).filter((name) => name.startsWith('store.'));
  const sources = names.map((name) => [name, readFileSync(join(example, name), 'utf8')] as const);
  const files = writeStarter(folder, [...sources, ['store.test.ts', storeTest(path)]]);
  const next = [
    `it needs Linux and strace; check it with: npx tabletproof certify --target system:${path}`,
    `a comment in ${files[0]} names a line that makes it fail; then put your own library there`,
  ];
  print(context, format, { files }, () => [...files.map((file) => `wrote ${file}`), ...next].join('\n'));
}

/** Job files with the scripts that they name: one for a bucket, and in subfolders one for a folder and for each database. */
function initBackup(folder: string, context: Context, format: InitOptions['format']): void {
  const example = examples('systems/backup');
  const names = readdirSync(example, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
  const files = writeStarter(
    folder,
    names.sort().map((name) => [name, readFileSync(join(example, name), 'utf8')]),
  );
  for (const script of files.filter((file) => file.endsWith('.sh'))) chmodSync(script, 0o755);
  const check = (job: string) => `  npx tabletproof certify --target system:${join(folder, job, 'job.yaml')}`;
  const next = [
    '',
    'Choose the job that is most like yours, check it, and then put your own commands into its job.yaml.',
    'Files into an S3 bucket (needs Linux, bash, tar and curl):',
    check('.'),
    'Files into a folder (needs Linux and perl, and strace for power cuts):',
    check('folder'),
    'PostgreSQL into a folder (also needs the server installed, and `npm install --save-dev pg`):',
    check('postgres'),
    'MySQL or MariaDB into a folder (also needs the server installed):',
    check('mysql'),
    'SQLite into a folder (also needs sqlite3):',
    check('sqlite'),
  ];
  print(context, format, { files }, () => [...files.map((file) => `wrote ${file}`), ...next].join('\n'));
}

/** A second compose file with a proposed block, and a test. */
async function initCompose(file: string | undefined, folder: string, context: Context, format: InitOptions['format']) {
  const { composeStart } = await import('../systems/initCompose.ts');
  const start = await composeStart(file, folder);
  const files = writeNew(folder, start.files);
  print(context, format, { files }, () => [...files.map((each) => `wrote ${each}`), ...start.advice].join('\n'));
}

function examples(folder: string): string {
  return join(dirname(createRequire(import.meta.url).resolve('tabletproof/package.json')), 'examples', folder);
}

/** The example of a subject and those that it builds on. The test does not watch what the latter invite to break. */
function sourcesOf(folder: string, subject: string): ReadonlyMap<string, string> {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const sources = new Map([[`${subject}.ts`, read(`${subject}.ts`)]]);
  // The loop also visits what it adds.
  for (const text of sources.values())
    for (const [, name = ''] of text.matchAll(/from '\.\/(\w+\.ts)'/g))
      sources.set(name, read(name).replace(invitation, ''));
  return sources;
}

function testOf(subject: SubjectName, path: string): string {
  return `import { conformance } from 'tabletproof/vitest';
import adapter from './${subject}.ts';

conformance({
  adapter,
  suites: ['${subject}'],
  runs: 40,
  // How \`tabletproof replay\` and \`tabletproof promote\` find the same system.
  replayTarget: ${JSON.stringify(`module:${path}`)},
});
`;
}

/** A starter has only the kit's own text. As bytes it is not searched for secrets, which would mask some of its code. */
function writeStarter(folder: string, files: readonly (readonly [name: string, text: string])[]): readonly string[] {
  return writeNew(
    folder,
    files.map(([name, text]) => [name, Buffer.from(text)]),
  );
}

/** Writes all files, or none if one of them is there. */
function writeNew(
  folder: string,
  files: readonly (readonly [name: string, text: string | Uint8Array])[],
): readonly string[] {
  const paths = files.map(([name]) => join(folder, name));
  const taken = paths.find(isTaken);
  if (taken !== undefined)
    throw new OutputError(taken, 'it is there already, so nothing was written. Choose another folder with --to');
  for (const [name, text] of files) writeFileAtomically(join(folder, name), text);
  return paths;
}

/** A link that leads nowhere counts too. Where nobody can look, writing says why. */
function isTaken(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}
