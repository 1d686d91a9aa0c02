/** The modules of one start of a program as `import` sees them: their bindings, and the order in which they run. */
import type { EsmSource } from './sources.ts';
import type { Imported, Request } from './syntax.ts';

export interface Binding {
  read(): unknown;
  /** Whether it may change after its module has run. */
  readonly isMutable: boolean;
}

export abstract class LinkedModule {
  #namespace: object | undefined;
  /** Set once the module has begun to run. */
  #outcome: { pending?: Promise<void> | undefined } | { readonly error: unknown } | undefined;

  /** @param seen the modules whose `export *` have led here, which may form a cycle. */
  abstract names(seen?: Set<LinkedModule>): readonly string[];
  abstract binding(name: string, seen?: Set<LinkedModule>): Binding | undefined;
  /** Whether it, or a module that it imports, has a top-level `await`. */
  abstract isAsync(seen?: Set<LinkedModule>): boolean;
  protected abstract run(): Promise<void> | undefined;

  /** Runs the module once, after those that it imports. It gives a promise only if it is still waiting at a top-level `await`. */
  evaluate(): Promise<void> | undefined {
    if (this.#outcome !== undefined) {
      if ('error' in this.#outcome) throw this.#outcome.error;
      return this.#outcome.pending;
    }
    this.#outcome = {};
    try {
      const pending = this.run()?.then(() => {
        this.#outcome = {};
      });
      this.#outcome = { pending };
      return pending;
    } catch (error) {
      this.#outcome = { error };
      throw error;
    }
  }

  get namespace(): object {
    this.#namespace ??= this.namespaceWith({});
    return this.#namespace;
  }

  namespaceWith(further: PropertyDescriptorMap): object {
    const namespace = Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } });
    for (const name of [...new Set(this.names())].sort()) {
      const binding = this.binding(name);
      if (binding !== undefined) Object.defineProperty(namespace, name, { enumerable: true, get: binding.read });
    }
    return Object.preventExtensions(Object.defineProperties(namespace, further));
  }
}

/** A builtin, JSON, CommonJS or a module of the kit, whose exports are the members of an object. */
export class ObjectModule extends LinkedModule {
  readonly #names: () => readonly string[];
  readonly #load: () => (name: string) => unknown;
  #read: (name: string) => unknown = () => undefined;

  /** @param load runs the module, and gives the function that reads its exports. */
  constructor(names: () => readonly string[], load: () => (name: string) => unknown) {
    super();
    this.#names = names;
    this.#load = load;
  }

  names(): readonly string[] {
    return this.#names();
  }

  binding(name: string): Binding | undefined {
    return this.#names().includes(name) ? { read: () => this.#read(name), isMutable: false } : undefined;
  }

  isAsync(): boolean {
    return false;
  }

  protected run(): undefined {
    this.#read = this.#load();
  }
}

/** TypeScript that a dialect has translated. Its exports are known only once it has run. */
export class TranslatedModule extends LinkedModule {
  readonly #exports: Record<string, unknown> = {};
  readonly #module = { exports: this.#exports };
  readonly #body: (module: { exports: unknown }) => unknown;
  /** The modules for which it is waiting right now. */
  readonly awaited = new Set<LinkedModule>();

  constructor(body: (module: { exports: unknown }) => unknown) {
    super();
    this.#body = body;
  }

  names(): readonly string[] {
    return Object.keys(this.namespace);
  }

  binding(name: string): Binding {
    return { read: () => Reflect.get(this.namespace, name), isMutable: true };
  }

  isAsync(): boolean {
    return true;
  }

  /** Whether it waits for that module, which therefore must not wait for it. */
  waitsFor(module: LinkedModule): boolean {
    const waits = (each: LinkedModule): boolean => each instanceof TranslatedModule && each.waitsFor(module);
    return this === module || [...this.awaited].some(waits);
  }

  override get namespace(): object {
    const { exports } = this.#module;
    return exports === this.#exports && '__esModule' in exports ? exports : { ...exports, default: exports };
  }

  protected async run(): Promise<void> {
    await this.#body(this.#module);
  }
}

/** What `generatorOf` expects of its link. */
interface Link {
  export(getters: readonly (readonly [string, () => unknown])[]): void;
  values(): unknown[];
  scope(): object;
}

/** Whether a module is in a cycle depends only on the sources, and is costly to find out in a large package. */
const cyclic = new WeakMap<EsmSource, boolean>();

export class EsModule extends LinkedModule {
  readonly #source: EsmSource;
  readonly #importer: unknown;
  #requested: readonly LinkedModule[] | undefined;
  #getters = new Map<string, () => unknown>();
  #generator: Iterator<unknown> | AsyncIterator<unknown> | undefined;

  /** @param importer stands for `import` in the module's code. */
  constructor(source: EsmSource, importer: unknown) {
    super();
    this.#source = source;
    this.#importer = importer;
  }

  /** Finds the modules that this one imports. */
  request(find: (request: Request) => LinkedModule): void {
    this.#requested = this.#source.syntax.requests.map(find);
  }

  /**
   * Binds the imports and hoists the functions, once all modules of the graph have been found.
   *
   * @throws SyntaxError if an import has no export.
   */
  link(): void {
    const { imports, exports } = this.#source.syntax;
    for (const exported of exports.values()) if (typeof exported !== 'string') this.#expect(exported);
    const bindings = [...imports].map(([local, imported]) => ({ local, binding: this.#expect(imported) }));
    const link: Link = {
      export: (getters) => {
        this.#getters = new Map(getters);
      },
      values: () => bindings.map(({ binding }) => binding.read()),
      scope: () =>
        Object.create(null, Object.fromEntries(bindings.map(({ local, binding }) => [local, { get: binding.read }]))),
    };
    const isLive = bindings.some(({ binding }) => binding.isMutable);
    const linkage = this.#isCyclic() ? 'cyclic' : isLive ? 'live' : 'copied';
    const start = this.#source.compiled(linkage)(link, this.#importer);
    this.#generator = typeof start === 'function' ? start() : undefined;
    if (linkage === 'cyclic') void this.#generator?.next();
  }

  names(seen = new Set<LinkedModule>()): readonly string[] {
    if (seen.has(this)) return [];
    seen.add(this);
    const { exports, stars } = this.#source.syntax;
    const inherited = stars.flatMap((request) => this.#requested?.[request]?.names(seen) ?? []);
    return [...exports.keys(), ...inherited.filter((name) => name !== 'default')];
  }

  binding(name: string, seen = new Set<LinkedModule>()): Binding | undefined {
    const { exports, stars, assigned } = this.#source.syntax;
    const exported = exports.get(name);
    if (typeof exported === 'string')
      return { read: () => this.#getters.get(name)?.(), isMutable: assigned.has(exported) };
    if (exported !== undefined) return this.#imported(exported);
    if (name === 'default' || seen.has(this)) return undefined;
    seen.add(this);
    const modules = stars.flatMap((request) => this.#requested?.[request] ?? []);
    // A translated module claims every name, so it is asked last.
    modules.sort((one, other) => Number(one instanceof TranslatedModule) - Number(other instanceof TranslatedModule));
    return modules
      .values()
      .map((module) => module.binding(name, seen))
      .find(Boolean);
  }

  isAsync(seen = new Set<LinkedModule>()): boolean {
    if (seen.has(this)) return false;
    seen.add(this);
    return this.#source.syntax.hasTopLevelAwait || (this.#requested ?? []).some((module) => module.isAsync(seen));
  }

  protected run(): Promise<void> | undefined {
    const pending = (this.#requested ?? []).flatMap((module) => module.evaluate() ?? []);
    return pending.length === 0 ? this.#runBody() : Promise.all(pending).then(() => this.#runBody());
  }

  #runBody(): Promise<void> | undefined {
    const step = this.#generator?.next();
    return step instanceof Promise ? step.then(() => undefined) : undefined;
  }

  #imported({ request, name }: Imported): Binding | undefined {
    const module = this.#requested?.[request];
    return name === undefined ? { read: () => module?.namespace, isMutable: false } : module?.binding(name);
  }

  #expect(imported: Imported): Binding {
    const binding = this.#imported(imported);
    if (binding !== undefined) return binding;
    const specifier = this.#source.syntax.requests[imported.request]?.specifier;
    throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${imported.name}'`);
  }

  #isCyclic(): boolean {
    const known = cyclic.get(this.#source);
    if (known !== undefined) return known;
    const reached = new Set(this.#requested);
    // The loop also visits what it adds.
    for (const module of reached)
      for (const next of module instanceof EsModule ? (module.#requested ?? []) : []) reached.add(next);
    cyclic.set(this.#source, reached.has(this));
    return reached.has(this);
  }
}
