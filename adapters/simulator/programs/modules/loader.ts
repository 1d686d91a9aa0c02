/** The module system of one start of a program: `require` and `import`, with a cache that begins empty. */
import { createRequire } from 'node:module';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type SimulatedProcess, unsimulated } from '../../process.ts';
import { watch } from '../patches.ts';
import { exportNamesOf } from './exportNames.ts';
import { EsModule, type LinkedModule, ObjectModule, TranslatedModule } from './linking.ts';
import { type Dialect, resolveModule } from './resolve.ts';
import { codedError, type Declared, type ScriptSource, type Source, sourceOf, sourceOfText } from './sources.ts';

export interface LoaderOptions {
  readonly dialect?: Dialect | undefined;
  /** Modules that are not loaded anew, such as the kit, by specifier or by URL. */
  readonly shared?: Readonly<Record<string, object>>;
  /** What the program gets in place of a builtin module. */
  readonly adapt?: (url: string, real: object) => object;
}

/** The `module` of a CommonJS file. */
interface CommonJsModule {
  id: string;
  readonly filename: string;
  readonly path: string;
  readonly parent: CommonJsModule | null | undefined;
  readonly children: CommonJsModule[];
  readonly paths: string[];
  exports: unknown;
  loaded: boolean;
  require?: (specifier: string) => unknown;
}

/** These addons only speed up `ws`, which does the same in JavaScript where they are not installed. */
const OPTIONAL_ADDONS = ['bufferutil', 'utf-8-validate'];

const builtinNames = new Map<string, readonly string[]>();
const realBuiltin = process.getBuiltinModule;

export class Loader {
  readonly #process: SimulatedProcess;
  readonly #options: LoaderOptions;
  readonly #required: Record<string, CommonJsModule | undefined> = Object.create(null);
  readonly #imported = new Map<string, LinkedModule>();
  readonly #builtins = new Map<string, object>();
  #mainUrl: string | undefined;
  #main: CommonJsModule | undefined;

  constructor(process: SimulatedProcess, options: LoaderOptions = {}) {
    this.#process = process;
    this.#options = options;
  }

  /** Runs the file that `node` was given. It gives a promise if it waits at a top-level `await`. */
  runMain(path: string): Promise<unknown> | undefined {
    const url = resolveModule(path, pathToFileURL(sep).href, 'require', this.#options.dialect);
    this.#mainUrl = url;
    if (this.#sourceOf(url, 'import').format !== 'commonjs') return this.#linked(url, undefined).evaluate();
    this.#requireUrl(url, null);
    return undefined;
  }

  /** Runs the code of `node --eval` as if it were a file in this folder. */
  runText(text: string, declared: Declared, folder: string): Promise<unknown> | undefined {
    const source = sourceOfText(text, declared);
    const url = pathToFileURL(join(folder, '[eval]')).href;
    if (source.format === 'commonjs') return void this.#runScript(source, url, moduleAt(url, undefined));
    return this.#linked(url, undefined, source).evaluate();
  }

  /** Gives the namespace of a module, as `import()` does. */
  async import(specifier: string, parentUrl: string, type?: string): Promise<object> {
    // A module never runs before the code that asks for it has returned.
    await undefined;
    const module = this.#linked(this.#resolve(specifier, parentUrl, 'import'), type);
    await module.evaluate();
    return module.namespace;
  }

  /** What `module.createRequire` gives. */
  createRequire(place: string | URL): (specifier: string) => unknown {
    const url = typeof place === 'string' && isAbsolute(place) ? pathToFileURL(place).href : new URL(place).href;
    return this.#requireFor(url, moduleAt(url, undefined));
  }

  builtin(url: string): object {
    const known = this.#builtins.get(url);
    if (known !== undefined) return known;
    const real = unsimulated(() => realBuiltin(url));
    if (real === undefined) throw codedError('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${url}`);
    unsimulated(() => watch(real));
    const adapted = this.#options.adapt?.(url, real) ?? real;
    this.#builtins.set(url, adapted);
    return adapted;
  }

  #resolve(specifier: string, parentUrl: string, means: 'import' | 'require'): string {
    if (this.#shared(specifier) !== undefined) return specifier;
    if (OPTIONAL_ADDONS.includes(specifier)) throw codedError('MODULE_NOT_FOUND', `Cannot find module '${specifier}'`);
    return resolveModule(specifier, parentUrl, means, this.#options.dialect);
  }

  #shared(name: string): object | undefined {
    const { shared } = this.#options;
    return shared !== undefined && Object.hasOwn(shared, name) ? shared[name] : undefined;
  }

  #sourceOf(url: string, means: 'import' | 'require'): Source {
    if (url.endsWith('.node')) this.#process.refuse(`the addon ${basename(url)}`);
    if (url.endsWith('.wasm')) this.#process.refuse(`the import of ${basename(url)}`);
    return sourceOf(url, means, this.#options.dialect);
  }

  #requireFor(url: string, module: CommonJsModule): (specifier: string) => unknown {
    const require = (specifier: string): unknown => this.#requireUrl(this.#resolve(specifier, url, 'require'), module);
    const resolve = (specifier: string, options?: { paths?: string[] }): string => {
      if (options !== undefined) return unsimulated(() => createRequire(url).resolve(specifier, options));
      const found = resolveModule(specifier, url, 'require', this.#options.dialect);
      return found.startsWith('file:') ? fileURLToPath(found) : specifier;
    };
    resolve.paths = (specifier: string) => createRequire(url).resolve.paths(specifier);
    module.require = require;
    const extensions = { '.js': undefined, '.json': undefined, '.node': undefined };
    return Object.assign(require, { resolve, main: this.#main, cache: this.#required, extensions });
  }

  #requireUrl(url: string, parent: CommonJsModule | null | undefined): unknown {
    if (url.startsWith('node:')) return this.builtin(url);
    const shared = this.#shared(url);
    if (shared !== undefined) return shared;
    const file = pathOf(url);
    const known = this.#required[file];
    if (known !== undefined) return known.exports;
    const source = this.#sourceOf(url, 'require');
    const module = moduleAt(url, parent);
    if (parent === null) this.#main = Object.assign(module, { id: '.' });
    parent?.children.push(module);
    this.#required[file] = module;
    try {
      if (source.format === 'json') module.exports = JSON.parse(source.text);
      else if (source.format === 'module') module.exports = this.#requireEsm(url);
      else this.#runScript(source, url, module);
    } catch (error) {
      delete this.#required[file];
      throw error;
    }
    module.loaded = true;
    return module.exports;
  }

  #requireEsm(url: string): unknown {
    const module = this.#linked(url, undefined);
    if (module.isAsync()) {
      const message = `require() cannot be used on an ESM graph with top-level await. Use import() instead: ${url}`;
      throw codedError('ERR_REQUIRE_ASYNC_MODULE', message);
    }
    void module.evaluate();
    const { namespace } = module;
    if ('module.exports' in namespace) return namespace['module.exports'];
    const isMarked = 'default' in namespace && !('__esModule' in namespace);
    return isMarked ? module.namespaceWith({ __esModule: { value: true, enumerable: true } }) : namespace;
  }

  #runScript(
    { compiled }: ScriptSource,
    url: string,
    module: CommonJsModule,
    importStatically?: (specifier: string) => Promise<object>,
  ): unknown {
    const { exports, filename, path } = module;
    const importer = this.#importerFor(url);
    const require = this.#requireFor(url, module);
    const translated = [importStatically ?? importer, importer.meta.resolve];
    return compiled.call(exports, exports, require, module, filename, path, importer, ...translated);
  }

  /** What stands for the keyword `import` in a module. */
  #importerFor(url: string) {
    const importer = (specifier: unknown, options?: { with?: { type?: string } }): Promise<object> =>
      this.import(String(specifier), url, options?.with?.type);
    const resolve = (specifier: string): string =>
      /^\.{0,2}\//.test(specifier) ? new URL(specifier, url).href : this.#resolve(specifier, url, 'import');
    const file = url.startsWith('file:') ? { dirname: dirname(pathOf(url)), filename: pathOf(url) } : {};
    return Object.assign(importer, { meta: { ...file, main: url === this.#mainUrl, resolve, url } });
  }

  /** Finds a module and all that it imports. None of them runs yet, and none is kept if one cannot be linked. */
  #linked(url: string, type: string | undefined, source?: Source): LinkedModule {
    const added = new Map<string, LinkedModule>();
    const find = (url: string, type: string | undefined, source?: Source): LinkedModule => {
      const known = this.#imported.get(url) ?? added.get(url);
      if (known !== undefined) return known;
      const module = this.#moduleFor(url, type, source);
      added.set(url, module);
      if (module instanceof EsModule)
        module.request((request) => find(this.#resolve(request.specifier, url, 'import'), request.type));
      return module;
    };
    const root = find(url, type, source);
    for (const module of added.values()) if (module instanceof EsModule) module.link();
    for (const [url, module] of added) this.#imported.set(url, module);
    return root;
  }

  #moduleFor(url: string, type: string | undefined, given: Source | undefined): LinkedModule {
    if (url.startsWith('node:')) return this.#builtinModule(url);
    const shared = this.#shared(url);
    if (shared !== undefined)
      return new ObjectModule(
        () => Object.keys(shared),
        () => (name) => Reflect.get(shared, name),
      );
    const source = given ?? this.#sourceOf(url, 'import');
    if (source.format === 'module') return new EsModule(source, this.#importerFor(url));
    if (source.format === 'translated') return this.#translatedModule(source, url);
    if (source.format === 'json' && type !== 'json' && this.#options.dialect === undefined) {
      const message = `Module "${url}" needs an import attribute of "type: json"`;
      throw codedError('ERR_IMPORT_ATTRIBUTE_MISSING', message, TypeError);
    }
    const names = source.format === 'json' ? ['default'] : exportNamesOf(source, url, this.#options.dialect);
    return new ObjectModule(
      () => names,
      () => {
        const exports = url.startsWith('data:') ? JSON.parse(source.text) : this.#requireUrl(url, undefined);
        return (name) => (name === 'default' || name === 'module.exports' ? exports : Object(exports)[name]);
      },
    );
  }

  #builtinModule(url: string): LinkedModule {
    const exports = this.builtin(url);
    const names = builtinNames.get(url) ?? ['default', ...Object.keys(realBuiltin(url) ?? {})];
    builtinNames.set(url, names);
    return new ObjectModule(
      () => names,
      () => (name) => (name === 'default' ? exports : Reflect.get(exports, name)),
    );
  }

  #translatedModule(source: ScriptSource, url: string): LinkedModule {
    const importStatically = async (specifier: string): Promise<object> => {
      const other = this.#linked(this.#resolve(specifier, url, 'import'), undefined);
      if (other instanceof TranslatedModule && other.waitsFor(translated)) return other.namespace;
      translated.awaited.add(other);
      try {
        await other.evaluate();
      } finally {
        translated.awaited.delete(other);
      }
      return other.namespace;
    };
    const translated: TranslatedModule = new TranslatedModule((module) =>
      this.#runScript(source, url, Object.assign(module, moduleAt(url, undefined), { ...module }), importStatically),
    );
    return translated;
  }
}

const paths = new Map<string, string>();
const MOST_PATHS = 100_000;

/** Parsing a URL would take longer than running most modules. */
function pathOf(url: string): string {
  const path = paths.get(url) ?? fileURLToPath(url);
  if (paths.size >= MOST_PATHS) paths.clear();
  paths.set(url, path);
  return path;
}

function moduleAt(url: string, parent: CommonJsModule | null | undefined): CommonJsModule {
  const filename = pathOf(url);
  const path = dirname(filename);
  return {
    id: filename,
    filename,
    path,
    parent,
    children: [],
    get paths() {
      return createRequire(url).resolve.paths('package') ?? [];
    },
    exports: {},
    loaded: false,
  };
}
