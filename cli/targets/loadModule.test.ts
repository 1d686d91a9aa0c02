import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { sampled } from '../../adapters/testing/effort.ts';
import { loadModule } from '../../fixtures/loadModule.ts';
import { exits } from '../exits.ts';
import { builtProgram } from '../testing/builtProgram.ts';

const folder = tempFolder();

const few = ['--suite', 'balancing', '--runs', '1', '--length', '1', '--shrink', '0'];

/** Certifies a module in a process of its own: vitest would read the TypeScript itself. */
function certify(
  path: string,
  options: readonly string[] = few,
): { readonly code: number | null; readonly said: string } {
  const args = [builtProgram, 'certify', '--target', `module:${path}`, '--out', join(folder, 'report'), ...options];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return { code: status, said: stdout + stderr };
}

// An enum, an import without its extension, and a type that is imported like a value are TypeScript that Node.js cannot read.
const scheduler = `import { Command } from './kinds';
enum Mode { Sync = 'sync' }
const commands: Command[] = [];
export default { mode: Mode.Sync, target: 'mine', profile: 'documented-3.4', law: () => 1, capabilities: new Set(commands), open: () => undefined };
`;

it.each(sampled(['module', 'commonjs'], 1))(
  'TypeScript in a package of the type %s is read whole',
  { tags: 'long' },
  (type) => {
    const project = join(folder, type);
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), JSON.stringify({ type }));
    writeFileSync(join(project, 'kinds.ts'), 'export type Command = string;\n');
    writeFileSync(join(project, 'adapter.ts'), scheduler);
    const { code, said } = certify(join(project, 'adapter.ts'));
    expect(said).toMatch(/\nprofile documented-3\.4, .*\n.* checked mine\n/);
    expect(code).toBe(exits.unknown);
  },
);

it('the decisions of examples/typescript are judged, and nothing is wrong with them', { tags: 'long' }, () => {
  const example = join(import.meta.dirname, '../../examples/typescript/adapter.ts');
  const { code, said } = certify(example, ['--suite', 'replication', '--runs', '2']);
  expect(said).toMatch(/\n(conforms|unknown): \d+ pass(, \d+ vacuous)?\nprofile .*\n.* checked my decisions\n/);
  expect(code).not.toBe(exits.violates);
});

it.each(['exports.default = open', 'module.exports = open', 'module.exports = { default: open }'])(
  'CommonJS may say `%s`',
  async (statement) => {
    const file = join(mkdtempSync(join(folder, 'commonjs-')), 'driver.cjs');
    writeFileSync(file, `const open = () => 'opened';\n${statement};\n`);
    expect(Reflect.get(await loadModule(file), 'default')()).toBe('opened');
  },
);

it('a translation is kept for its owner alone, and only until the file changes', { tags: 'long' }, () => {
  const cwd = join(folder, 'cached');
  mkdirSync(join(cwd, 'node_modules'), { recursive: true });
  for (const word of ['first', 'second']) {
    writeFileSync(join(cwd, 'adapter.ts'), `const word: string = '${word}';\nthrow new Error(word);\n`);
    const args = [builtProgram, 'doctor', '--target', 'module:adapter.ts'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    expect(stdout + stderr).toContain(`cannot be loaded: ${word}`);
  }
  const cache = join(cwd, 'node_modules', '.cache', 'tabletproof');
  expect(readdirSync(cache)).toHaveLength(1);
  expect(statSync(cache).mode & 0o077).toBe(0);
});

it.each([
  [
    'standard',
    {},
    'const twice = (method: () => number) => function (this: object) { return 2 * method.call(this); };',
  ],
  [
    'legacy',
    { experimentalDecorators: true },
    'const twice = (_: object, __: string, { value }: PropertyDescriptor) => ({ value() { return 2 * value.call(this); } });',
  ],
  [
    'reflecting',
    { experimentalDecorators: true, emitDecoratorMetadata: true },
    `let factor = 0;
    Object.assign(Reflect, { metadata: () => () => void (factor += 1) });
    const twice = () => ({ value: () => factor });`,
  ],
])('%s decorators and aliases of paths work as tsconfig.json says', { tags: 'long' }, (kind, options, decorator) => {
  const cwd = join(folder, kind);
  mkdirSync(join(cwd, 'src'), { recursive: true });
  const compilerOptions = { ...options, paths: { '@/*': ['./src/*'] } };
  writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  writeFileSync(
    join(cwd, 'src', 'link.ts'),
    `${decorator}\nexport class Link {\n  constructor(private readonly base: number = 1) {}\n  @twice tries(): number { return this.base; }\n}\n`,
  );
  writeFileSync(
    join(cwd, 'adapter.ts'),
    "import { Link } from '@/link';\nthrow new Error('tries: ' + new Link().tries());\n",
  );
  expect(certify(join(cwd, 'adapter.ts')).said).toContain('cannot be loaded: tries: 2');
});
