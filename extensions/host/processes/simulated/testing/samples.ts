/** Small programs that must print the same and end alike on Node.js and in a world. */

export interface Sample {
  /** By their paths. The first is the script, unless `args` says otherwise. */
  readonly files: Readonly<Record<string, string>>;
  readonly args?: readonly string[];
  readonly input?: string;
}

const esm = (main: string, others: Sample['files'] = {}): Sample => ({ files: { 'main.mjs': main, ...others } });
const cjs = (main: string, others: Sample['files'] = {}): Sample => ({ files: { 'main.cjs': main, ...others } });
const codeOf = 'error => console.log(error.name, error.code)';

export const modules: Readonly<Record<string, Sample>> = {
  'every form of export': esm(
    `import d, * as all from './a.mjs'; import { 'a b' as ab, ns, x as y } from './a.mjs'
     console.log(d, ab, y, Object.keys(all), ns.z, all.z, all[Symbol.toStringTag], this, typeof require)`,
    {
      'a.mjs': `#!/usr/bin/env node
        export const { x, q: [r, ...s] } = { x: 1, q: [2] }
        export default (1, 2)
        export class C {}
        export async function* f() {}
        const ab = 3
        export { ab as 'a b' }
        export * from './b.mjs'
        export * as ns from './b.mjs'
        export { default as b } from './b.mjs' // The end.`,
      'b.mjs': 'export var z = 4, x = 5; export default class {}\n[1].length',
    },
  ),
  'live bindings': esm(
    `import { n, up } from './b.mjs'; up(); console.log(n); try { n = 5 } catch (e) { console.log(e.name) }`,
    {
      'a.mjs': 'export let n = 0; export function up() { n++ }',
      'b.mjs': `import { n, up } from './a.mjs'; export { n, up }`,
    },
  ),
  'a cycle with hoisted functions and a binding that is not yet initialised': esm(
    `import { b } from './b.mjs'; import { sep } from 'node:path'
     export default function () { return 'hoisted' }
     export const late = 1; console.log(b(), sep)`,
    {
      'b.mjs': `import f, { late } from './main.mjs'; console.log(f())
        try { late } catch (e) { console.log(e.name) }
        export const b = () => late`,
    },
  ),
  'top-level await, beside a sibling that does not wait': esm(
    `import { a } from './a.mjs'; import './b.mjs'; for await (const x of [a]) console.log(x)`,
    {
      'a.mjs': `console.log('a'); await new Promise(r => setTimeout(r, 5)); export const a = 1`,
      'b.mjs': `console.log('b')`,
    },
  ),
  'a top-level await that never settles': esm('await new Promise(() => {})'),
  'import() and import.meta': esm(
    `const [a, b] = await Promise.all([import('./a.mjs'), import('./a.mjs?again')])
     console.log(a === await import('./a.mjs'), a === b, a.main, import.meta.main, 'import.meta')
     console.log(import.meta.url, import.meta.dirname, import.meta.filename, import.meta.resolve('./none.js'))
     console.log((await import('data:text/javascript,export default 7')).default)`,
    { 'a.mjs': 'export const { main } = import.meta' },
  ),
  'imports that fail': esm(
    `for (const name of ['./none.mjs', './a', 'none', 'node:none', './a.json', './b.mjs', './c.mjs', './d.mjs', './d.mjs'])
       await import(name).then(() => console.log('loaded', name), ${codeOf})
     console.log((await import('./a.json', { with: { type: 'json' } })).default)`,
    {
      'a.js': '',
      'a.json': '\uFEFF{"a":1}',
      'b.mjs': `import { none } from './a.js'`,
      'c.mjs': 'let let',
      'd.mjs': `console.log('once'); throw new RangeError()`,
    },
  ),
  'CommonJS from an ES module': esm(
    `import d, { a, b } from './a.cjs'; import * as all from './a.cjs'; import { createRequire } from 'node:module'
     console.log(d, a, b, Object.keys(all), createRequire(import.meta.url)('./a.cjs') === d)`,
    { 'a.cjs': `module.exports = require('./b.cjs')`, 'b.cjs': `exports.a = 1; exports.b = 2; exports['c' + 1] = 3` },
  ),
  'an ES module from CommonJS': cjs(
    `const a = require('./a.mjs'); console.log(a.default, a.__esModule, require('./c.mjs'))
     try { require('./b.mjs') } catch (error) { console.log(error.code) }
     import('./b.mjs').then(({ b }) => console.log(b)); return`,
    {
      'a.mjs': 'export default 1',
      'b.mjs': 'export const b = await 2',
      'c.mjs': `const c = 3; export { c as 'module.exports' }`,
    },
  ),
  'require of TypeScript without its extension': cjs(
    `for (const name of ['./a', './a.js', './b']) try { console.log(require(name)) } catch (error) { console.log(error.code) }`,
    { 'a.ts': 'module.exports = 1', 'b/index.ts': 'module.exports = 2' },
  ),
  'require by the imports and the own name of a package': cjs(
    `for (const name of ['#a', 'own/b']) console.log(require(name))`,
    {
      'package.json': '{ "name": "own", "imports": { "#a": "./a.js" }, "exports": { "./b": { "require": "./b.js" } } }',
      'a.js': 'module.exports = 1',
      'b.js': 'module.exports = 2',
    },
  ),
  'require with its cache, cycles, folders and JSON': cjs(
    `exports.early = 1
     console.log(require.main === module, this === exports, require('./lib'), require('./data'), __filename, module.id)
     delete require.cache[require.resolve('./lib')]; require('./lib')
     try { require('none') } catch (error) { console.log(error.code) }`,
    {
      'lib/index.js': `console.log(require('../main.cjs'), require.main === module, module.parent.id); exports.a = 1`,
      'data.json': '[1]',
    },
  ),
  'packages with conditions, imports and a detected format': {
    files: {
      'main.js': `import p from 'p'; import own from '#own'; import { createRequire } from 'module'
        console.log(p, own, createRequire(import.meta.url)('p')); await import('p/a.js').catch(${codeOf})`,
      'package.json': '{ "imports": { "#own": "./own.js" } }',
      'own.js': `module.exports = 'own'`,
      'node_modules/p/package.json': '{ "type": "module", "exports": { "import": "./a.js", "require": "./b.cjs" } }',
      'node_modules/p/a.js': `export default 'imported'`,
      'node_modules/p/b.cjs': `module.exports = 'required'`,
    },
  },
  TypeScript: {
    files: {
      'main.ts': `import { type T, a } from './a.mts'; import b from './b.cts'; const t: T = a; console.log(t, b)
        await import('./c.ts').catch(${codeOf})`,
      'a.mts': 'export type T = number; export const a = 1 as T',
      'b.cts': 'const b: number = 2; module.exports = b',
      'c.ts': 'enum E { A }',
    },
  },
  'TypeScript by tsx': {
    files: {
      'main.ts': `import { T, E, C } from './a'; import { b } from './b.js'; import { sep } from 'node:path'
        const t: T = E.B; console.log(t, new C(3).x, b(), sep)`,
      'a.ts': `import './b'; export type T = number; export enum E { A, B }; export class C { constructor(readonly x: T) {} }`,
      'b.ts': `import { E } from './a'; export const b = () => E.A`,
      'package.json': '{ "type": "module" }',
    },
    args: ['--import', 'tsx', 'main.ts'],
  },
  'lines and columns in a stack': esm(
    `import {\n sep\n} from 'node:path'\nexport const f = () => new Error().stack.split('\\n')[1]\nconsole.log(f())`,
  ),
  'ticks and promises at the start of an ES module': esm(
    `process.nextTick(console.log, 'tick'); Promise.resolve('promise').then(console.log)`,
  ),
  'ticks and promises at the start of CommonJS': cjs(
    `process.nextTick(console.log, 'tick'); Promise.resolve('promise').then(console.log)`,
  ),
};

export const processes: Readonly<Record<string, Sample>> = {
  'arguments, variables and the folder': {
    files: {
      'main.mjs': `import { argv, env, cwd } from 'node:process'; import os from 'node:os'; import { resolve } from 'node:path'
        import { parseArgs } from 'node:util'; import { isMainThread } from 'node:worker_threads'
        env.N = 1; console.log(argv, process.execArgv, { ...env }, cwd(), os.tmpdir(), os.homedir(), process.send, isMainThread)
        console.log(parseArgs({ options: { port: { type: 'string' } } }).values.port)
        process.chdir('sub'); console.log(resolve('x'), globalThis.first, String(process))`,
      'sub/first.cjs': 'globalThis.first = [1]',
      'sub/second.mjs': 'first.push(2)',
      '.env': 'A=from the file\nHOME=overruled',
    },
    args: [
      '--no-warnings',
      '--import=./sub/second.mjs',
      '-r',
      './sub/first.cjs',
      '--env-file',
      '.env',
      'main.mjs',
      '--port',
      '1',
    ],
  },
  '--eval': { files: {}, args: ['-e', `console.log(process.argv.slice(1), require('path').sep)`, 'a'] },
  'an exit in the middle': cjs(
    `process.on('exit', code => { console.log('exit', code); process.exitCode = 4 })
     setTimeout(() => console.log('never'), 1); Promise.resolve().then(() => console.log('never'))
     try { process.exit(3) } finally { console.log('never') }`,
  ),
  'exitCode and beforeExit': cjs(
    `let left = 2; process.exitCode = 5; setInterval(() => {}, 1000).unref()
     process.on('beforeExit', async code => { console.log(code, left); await 0; if (left-- > 0) setTimeout(() => {}, 1) })`,
  ),
  'an uncaught error': cjs(`process.on('exit', console.log); setTimeout(() => { throw new Error('x') }, 1)`),
  'an error at the top of an ES module': esm(`process.on('unhandledRejection', () => console.log('never')); throw 1`),
  'a rejection that nothing handles': esm(`setInterval(() => {}, 1000); Promise.reject(new Error('x'))`),
  'handlers of errors': cjs(
    `process.on('uncaughtException', (error, origin) => console.log(error.message, origin))
     process.once('unhandledRejection', error => console.log('rejected', error.message))
     Promise.reject(new Error('a')); Promise.reject(new Error('b')); setTimeout(() => { throw new Error('c') }, 5)`,
  ),
  'a handler of errors that throws': cjs(`process.on('uncaughtException', () => { throw 2 }); throw 1`),
  'a signal with and without a handler': cjs(
    `setInterval(() => {}, 1000); process.kill(process.pid, 0)
     process.once('SIGHUP', (name) => { console.log(name); process.kill(process.pid, 'SIGTERM'); console.log('never') })
     process.kill(process.pid, 'SIGHUP')`,
  ),
  'a missing script': { files: {}, args: ['none.js'] },
  'lines of input': {
    ...esm(`import { createInterface } from 'node:readline'
      for await (const line of createInterface({ input: process.stdin })) process.stdout.write(Buffer.from(line + '!'))`),
    input: 'a\nb\n',
  },
  'globals that are never declared': cjs(
    `console.log(typeof count, 'count' in globalThis, typeof Error.prepareStackTrace); count = 1
     Error.prepareStackTrace = () => 'own'; setTimeout(() => { later = (globalThis.later ?? 0) + ++count; console.log(later, new Error().stack) })`,
  ),
  'globals and patches': cjs(
    `console.log(typeof mine, require('fs').mine, Symbol.for('mine') in globalThis, process.listenerCount('SIGTERM'))
     global.mine = 1; require('fs').mine = 2; Object.defineProperty(globalThis, Symbol.for('mine'), { value: 3 })
     process.on('SIGTERM', () => {}); const { log } = console; console.log = (...all) => log('patched', ...all)
     const real = setTimeout; globalThis.setTimeout = (f) => real(f, 1, 'wrapped')
     console.log(mine, require('node:fs').mine, globalThis[Symbol.for('mine')], global === globalThis); setTimeout(console.log)`,
  ),
};
