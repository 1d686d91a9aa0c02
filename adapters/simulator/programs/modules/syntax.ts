/**
 * Rewrites an ES module as the body of a function, which is compiled once and called for each start of a program. Node's own cache
 * and `vm.SourceTextModule` would compile it anew each time, and never free it. Each line keeps its number, and nearly each word its
 * column, so that stacks and the debugger show the user's code.
 */
import { type AnyNode, type Identifier, type ImportAttribute, type Literal, type Program, parse } from 'acorn';

/** The name that takes the place of the keyword in `import()` and `import.meta`. It is as long as the keyword. */
export const IMPORT = '$mport';
/** The parameter through which a module hands over its exports and gets its imports. */
export const LINK = '$link';
const DEFAULT = '$default';

export interface Request {
  readonly specifier: string;
  /** The attribute `type`, such as `json`. */
  readonly type: string | undefined;
}

/** A name of another module. */
export interface Imported {
  /** An index into `requests`. */
  readonly request: number;
  /** Undefined for the whole namespace. */
  readonly name: string | undefined;
}

export interface ModuleSyntax {
  readonly requests: readonly Request[];
  /** By their local names. */
  readonly imports: ReadonlyMap<string, Imported>;
  /** For each exported name, the local name or the name of another module that it stands for. */
  readonly exports: ReadonlyMap<string, string | Imported>;
  /** The requests of `export *`. */
  readonly stars: readonly number[];
  /** The names to which something is assigned anywhere. No other binding can change once the module has run. */
  readonly assigned: ReadonlySet<string>;
  readonly hasTopLevelAwait: boolean;
  /** The source without its `import` and `export` syntax. */
  readonly body: string;
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** @throws SyntaxError */
export function moduleSyntaxOf(source: string): ModuleSyntax {
  const tree = parse(source, { ecmaVersion: 'latest', sourceType: 'module' });
  const declarations = new Declarations(source);
  for (const statement of tree.body) declarations.read(statement);
  const { requests, imports, exports, stars } = declarations;
  for (const [name, local] of exports) if (typeof local === 'string') exports.set(name, imports.get(local) ?? local);
  const { edits, assigned, hasTopLevelAwait } = expressionsOf(tree);
  const body = edited(source, [...declarations.edits, ...edits]);
  return { requests, imports, exports, stars, assigned, hasTopLevelAwait, body };
}

const STRICT = /^(?:\s|\/\/.*\n|\/\*[^*]*\*+(?:[^*/][^*]*\*+)*\/)*['"]use strict['"]/;

/** A CommonJS file whose `import()` calls go to the program's loader, and the globals that it makes by assigning to them. */
export function scriptSyntaxOf(source: string): { readonly body: string; readonly globals: readonly string[] } {
  const isStrict = STRICT.test(source);
  if (isStrict && !/\bimport\s*[(/]/.test(source)) return { body: source, globals: [] };
  const { edits, assigned, declared } = expressionsOf(parse(source, { ecmaVersion: 'latest', sourceType: 'commonjs' }));
  return { body: edited(source, edits), globals: isStrict ? [] : [...assigned.difference(declared)] };
}

/**
 * How a module gets its imports. They are `copied` unless one may change or the module is in a cycle. Otherwise each is looked up
 * when it is used, which is slower.
 */
export type Linkage = 'copied' | 'live' | 'cyclic';

/**
 * The code of a function that returns a generator, which hands over the module's exports and runs it. In a cycle it yields in
 * between, so that the module's functions can be called before it has run.
 */
export function generatorOf({ imports, exports, hasTopLevelAwait, body }: ModuleSyntax, linkage: Linkage): string {
  const locals = [...exports].filter(([, local]) => typeof local === 'string');
  const getters = locals.map(([name, local]) => `[${JSON.stringify(name)},()=>${local}]`);
  const scope = linkage === 'copied' ? '' : `with(${LINK}.scope())`;
  const start = { copied: `const [${[...imports.keys()]}]=${LINK}.values();`, live: '', cyclic: 'yield;' }[linkage];
  const head = `${scope}return ${hasTopLevelAwait ? 'async ' : ''}function*(){'use strict';`;
  return `${head}${LINK}.export([${getters}]);${start}${body}\n}`;
}

class Declarations {
  readonly requests: Request[] = [];
  readonly imports = new Map<string, Imported>();
  readonly exports = new Map<string, string | Imported>();
  readonly stars: number[] = [];
  readonly edits: Edit[] = [];
  readonly #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  read(statement: Program['body'][number]): void {
    if (statement.type === 'ImportDeclaration') {
      const request = this.#request(statement.source, statement.attributes);
      for (const each of statement.specifiers) {
        const whole = each.type === 'ImportDefaultSpecifier' ? 'default' : undefined;
        const name = each.type === 'ImportSpecifier' ? nameOf(each.imported) : whole;
        this.imports.set(each.local.name, { request, name });
      }
      this.#blank(statement.start, statement.end);
    } else if (statement.type === 'ExportAllDeclaration') {
      const request = this.#request(statement.source, statement.attributes);
      if (statement.exported) this.exports.set(nameOf(statement.exported), { request, name: undefined });
      else this.stars.push(request);
      this.#blank(statement.start, statement.end);
    } else if (statement.type === 'ExportNamedDeclaration') {
      const { source, declaration } = statement;
      const request = source ? this.#request(source, statement.attributes) : undefined;
      for (const { local, exported } of statement.specifiers)
        this.exports.set(nameOf(exported), request === undefined ? nameOf(local) : { request, name: nameOf(local) });
      for (const name of declaration ? namesBoundBy(declaration) : []) this.exports.set(name, name);
      this.#blank(statement.start, declaration?.start ?? statement.end);
    } else if (statement.type === 'ExportDefaultDeclaration') this.#readDefault(statement, statement.declaration);
  }

  #readDefault(statement: AnyNode, value: AnyNode): void {
    const isDeclaration = value.type === 'FunctionDeclaration' || value.type === 'ClassDeclaration';
    const name = isDeclaration ? value.id?.name : undefined;
    this.exports.set('default', name ?? DEFAULT);
    if (name !== undefined) this.#blank(statement.start, value.start);
    else if (value.type === 'FunctionDeclaration') {
      // It must stay a declaration, since a module in a cycle may call it before this one has run.
      const start = this.#source.indexOf('(', value.start);
      this.#blank(statement.start, value.start);
      this.edits.push({ start, end: start, text: ` ${DEFAULT}` });
    } else {
      // The value may stand in parentheses, which its node leaves out.
      const end = this.#source.indexOf('default', statement.start) + 'default'.length;
      this.#blank(statement.start, end, `;let ${DEFAULT}=`);
      this.edits.push({ start: statement.end, end: statement.end, text: ';' });
    }
  }

  #request(source: Literal, attributes: readonly ImportAttribute[]): number {
    const type = attributes.find(({ key }) => nameOf(key) === 'type');
    return this.requests.push({ specifier: nameOf(source), type: type && nameOf(type.value) }) - 1;
  }

  /** The semicolon keeps the statements before and after from being read as one. */
  #blank(start: number, end: number, text = ';'): void {
    const spaces = this.#source.slice(start, end).replace(/[^\r\n]/g, ' ');
    this.edits.push({ start, end, text: text + spaces.replace(new RegExp(`^ {0,${text.length}}`), '') });
  }
}

function nameOf(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value);
}

/** The names that a declaration or the left side of an assignment binds. */
function namesBoundBy(node: AnyNode | null): string[] {
  switch (node?.type) {
    case 'Identifier':
      return [node.name];
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return namesBoundBy(node.id);
    case 'VariableDeclaration':
      return node.declarations.flatMap(({ id }) => namesBoundBy(id));
    case 'ObjectPattern':
      return node.properties.flatMap((each) => namesBoundBy(each.type === 'Property' ? each.value : each));
    case 'ArrayPattern':
      return node.elements.flatMap(namesBoundBy);
    case 'AssignmentPattern':
      return namesBoundBy(node.left);
    case 'RestElement':
      return namesBoundBy(node.argument);
    default:
      return [];
  }
}

function expressionsOf(tree: Program) {
  const found = {
    edits: [] as Edit[],
    assigned: new Set<string>(),
    declared: new Set<string>(),
    hasTopLevelAwait: false,
  };
  // A long chain of `+` or of calls would overflow the stack of a recursive walk.
  const pending: [AnyNode, boolean][] = [[tree, true]];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const [node, isTopLevel] = next;
    if (node.type === 'ImportExpression' || (node.type === 'MetaProperty' && node.meta.name === 'import'))
      found.edits.push({ start: node.start, end: node.start + IMPORT.length, text: IMPORT });
    for (const name of namesBoundBy(targetOf(node))) found.assigned.add(name);
    for (const name of patternsDeclaredBy(node).flatMap(namesBoundBy)) found.declared.add(name);
    found.hasTopLevelAwait ||= isTopLevel && awaits(node);
    const isStillTopLevel = isTopLevel && !node.type.includes('Function');
    for (const child of Object.values(node).flat()) if (isNode(child)) pending.push([child, isStillTopLevel]);
  }
  return found;
}

function targetOf(node: AnyNode): AnyNode | null {
  if (node.type === 'UpdateExpression') return node.argument;
  const assigns =
    node.type === 'AssignmentExpression' || node.type === 'ForInStatement' || node.type === 'ForOfStatement';
  return assigns ? node.left : null;
}

function patternsDeclaredBy(node: AnyNode): readonly (AnyNode | null)[] {
  if (node.type === 'CatchClause') return [node.param ?? null];
  if ('params' in node) return [node.id ?? null, ...node.params];
  return node.type === 'VariableDeclaration' || node.type === 'ClassDeclaration' ? [node] : [];
}

function awaits(node: AnyNode): boolean {
  if (node.type === 'ForOfStatement') return node.await;
  return node.type === 'AwaitExpression' || (node.type === 'VariableDeclaration' && node.kind === 'await using');
}

function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

function edited(source: string, edits: readonly Edit[]): string {
  let [text, position] = ['', 0];
  for (const edit of edits.toSorted((one, other) => one.start - other.start || one.end - other.end)) {
    text += source.slice(position, edit.start) + edit.text;
    position = edit.end;
  }
  return (text + source.slice(position)).replace(/^#!/, '//');
}
