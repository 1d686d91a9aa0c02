import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { build, type Plugin } from 'rolldown';
import { deferring, isDeferred } from './deferred.ts';

/**
 * The large modules, each with the folders that go into it. They import only those above them. Of a folder in `used`, only the files go in
 * that the entry points load in any case.
 */
const linked = [
  { name: 'model/linked', whole: ['model'], used: [] },
  // Its frames in a stack stand for those of Node.js, and must be told from the kit's.
  { name: 'adapters/simulator', whole: [], used: [join('adapters', 'simulator')] },
  { name: 'adapters/linked', whole: [], used: ['adapters'] },
  { name: 'engine/linked', whole: ['properties', 'engine'], used: [] },
  { name: 'reports/linked', whole: [], used: ['fixtures', 'reports'] },
  { name: 'extensions/linked', whole: [], used: [join('extensions', 'compare')] },
];

/** The build replaces these files afterwards. */
const replaced = ['bundled.ts', 'precompiled.ts'];

/** What a test of the user's imports. */
const entryPoints = ['index.ts', join('cli', 'vitest.ts')];

/** Without comments: editors show those of the declarations. */
const output = { sourcemap: true, sourcemapExcludeSources: true, comments: false };

/**
 * Compiles each source to a module at the same path. Those of the linked folders only export from one of a few large modules:
 * calls within a module are cheaper than calls between modules, and loading a file costs more than running most of them.
 *
 * @param root where the sources are.
 * @param dist where the output goes.
 * @param sources the TypeScript files, relative to `root`.
 */
export async function link(root: string, dist: string, sources: string[]) {
  const roots = sources.filter((path) => entryPoints.includes(path) || linked.some(({ whole }) => isIn(path, whole)));
  const loaded = loadedBy(root, roots);
  const entriesOf = (paths: string[]) =>
    Object.fromEntries(paths.map((path) => [path.replaceAll(sep, '/').replace(/\.ts$/, ''), join(root, path)]));
  const builds = await Promise.all([
    compileEach(dist, entriesOf(sources.filter((path) => !loaded.has(path)))),
    linkTogether(root, dist, entriesOf([...loaded].sort())),
  ]);
  const chunks = builds.flatMap((each) => each.output).filter((each) => each.type === 'chunk');
  for (const { fileName, code } of chunks)
    for (const [, path = ''] of code.matchAll(/(?:from |import\()"(\.[^"]+\.json)"/g))
      copyJson(join(root, dirname(fileName), path), join(dist, dirname(fileName), path));
}

/** Copies an imported file without its white space. */
function copyJson(from: string, to: string) {
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(to, JSON.stringify(JSON.parse(readFileSync(from, 'utf8'))));
}

function compileEach(dist: string, input: Record<string, string>) {
  return build({
    input,
    platform: 'node',
    external: (id, importer) => importer !== undefined && !isRuntime(id),
    makeAbsoluteExternalsRelative: false,
    output: { ...output, dir: dist, paths: (id) => id.replace(/\.ts$/, '.js') },
  });
}

/**
 * @param paths of sources, relative to `root`.
 * @returns these, and all that they import before they run.
 */
function loadedBy(root: string, paths: string[]): Set<string> {
  const loaded = new Set(paths);
  // The loop also visits what it adds. An import of a file that is not there stands in a template of code.
  for (const path of loaded) {
    const text = readFileSync(join(root, path), 'utf8');
    for (const [, imported = ''] of text.matchAll(/^(?:import|export) (?!type )[^;=(]*?'(\.[^']*\.ts)';/gm))
      if (!replaced.includes(basename(imported)) && existsSync(join(root, dirname(path), imported)))
        loaded.add(join(dirname(path), imported));
  }
  return loaded;
}

/** One build for all of them, so that they import straight from the large modules. */
function linkTogether(root: string, dist: string, input: Record<string, string>) {
  const files = new Set(Object.values(input));
  const groups = linked.map(({ name }) => ({
    name,
    test: (id: string) => linkedNameOf(relative(root, id)) === name,
  }));
  return build({
    input,
    platform: 'node',
    preserveEntrySignatures: 'strict',
    external: (id, importer, isResolved) =>
      !isRuntime(id) && !isDeferred(id, importer) && (isResolved ? !files.has(id) : isPackage(id)),
    plugins: [keepingUrls(root), deferring()],
    output: {
      ...output,
      dir: dist,
      // Each use of a module's `const` would check that it has been initialised.
      topLevelVar: true,
      minifyInternalExports: false,
      chunkFileNames: '[name].js',
      codeSplitting: { groups },
      paths: (id) => (isPackage(id) ? id : `./${builtPathOf(root, id)}`),
    },
  });
}

/** Gives a linked file the `import.meta.url` that it would have by itself. Each large module lies one folder deep. */
function keepingUrls(root: string): Plugin {
  return {
    name: 'keeping urls',
    transform: {
      filter: { code: 'import.meta' },
      handler(code, id) {
        if (linkedNameOf(relative(root, id)) === undefined) return null;
        const places: { start: number; end: number }[] = [];
        // Texts may hold the same words, so the places are taken from the syntax tree.
        JSON.stringify(this.parse(code, { lang: 'ts' }), (_key, node) => {
          if (node?.type === 'MetaProperty' && node.meta.name === 'import') places.push(node);
          return typeof node === 'bigint' ? undefined : node;
        });
        const meta = `({ url: new URL('../${builtPathOf(root, id)}', import.meta.url).href })`;
        const rewritten = places.reduceRight(
          (text, { start, end }) => text.slice(0, start) + meta + text.slice(end),
          code,
        );
        return { code: rewritten, map: null };
      },
    },
  };
}

function builtPathOf(root: string, source: string) {
  return relative(root, source).replaceAll(sep, '/').replace(/\.ts$/, '.js');
}

/**
 * The files that import vitest stay apart, since only tests can load it.
 *
 * @param path of a source, relative to the root.
 */
function linkedNameOf(path: string) {
  if (path.split(sep).includes('vitest')) return undefined;
  return linked.find(({ whole, used }) => isIn(path, [...whole, ...used]))?.name;
}

function isIn(path: string, folders: string[]) {
  return folders.some((folder) => path.startsWith(folder + sep));
}

function isPackage(id: string) {
  return !id.startsWith('.') && !isAbsolute(id);
}

/** Whether it is a function that the compiler itself adds. Users do not have its package. */
function isRuntime(id: string) {
  return id.includes('@oxc-project');
}
