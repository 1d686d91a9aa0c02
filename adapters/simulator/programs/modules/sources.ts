/** Reads a module, tells its format as Node.js does, and compiles it. All starts of all programs share the result. */
import { existsSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { basename, dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { type Builtin, isCallable } from '../../intercept.ts';
import { unsimulated } from '../../process.ts';
import { redirect } from '../globals.ts';
import type { Dialect, Means } from './resolve.ts';
import {
  generatorOf,
  IMPORT,
  LINK,
  type Linkage,
  type ModuleSyntax,
  moduleSyntaxOf,
  scriptSyntaxOf,
} from './syntax.ts';

export interface EsmSource {
  readonly format: 'module';
  readonly syntax: ModuleSyntax;
  /** See `generatorOf`. The function takes the link and the stand-in for `import`. */
  compiled(linkage: Linkage): Builtin;
}

export interface ScriptSource {
  /** A `translated` one is an ES module that a dialect has turned into an async function. */
  readonly format: 'commonjs' | 'translated';
  readonly text: string;
  /** Takes `SCRIPT_PARAMETERS`. */
  readonly compiled: Builtin;
}

export type Source = EsmSource | ScriptSource | { readonly format: 'json'; readonly text: string };

/** The format that a file is known to have. Without one, its syntax decides. */
export type Declared = 'module' | 'commonjs' | undefined;

const SCRIPT_PARAMETERS = ['exports', 'require', 'module', '__filename', '__dirname', IMPORT];
const TRANSLATED_PARAMETERS = [...SCRIPT_PARAMETERS, 'jitiImport', 'jitiESMResolve'];

const ofRealFiles = new Map<string, Source>();
/** By their text, since their folders have new names in each scenario. */
const ofTexts = new Map<string, Source>();
const MOST_TEXTS = 200;

/** An error as Node.js makes it. */
export function codedError(code: string, message: string, kind: ErrorConstructor = Error): Error {
  return Object.assign(new kind(message), { code });
}

/** It is called within a simulated process. */
export function sourceOf(url: string, means: Means, dialect: Dialect | undefined): Source {
  if (url.startsWith('data:')) return sourceOfData(url);
  const translator = dialect !== undefined && /\.[cm]?tsx?($|\?)/.test(url) ? dialect : undefined;
  const key = translator === undefined ? url : `${means} ${url}`;
  const known = ofRealFiles.get(key);
  if (known !== undefined) return known;
  const file = fileURLToPath(url);
  const compile = (text: string): Source =>
    translator === undefined ? compileFile(text, file, url) : translate(translator, text, file, means);
  if (!unsimulated(() => existsSync(file))) {
    const text = readText(file);
    return remembered(`${basename(file)} ${translator && means} ${text}`, () => compile(text));
  }
  const source = unsimulated(() => compile(readText(file)));
  ofRealFiles.set(key, source);
  return source;
}

/** The code of `node --eval`. */
export function sourceOfText(text: string, declared: Declared): Source {
  return remembered(`[eval] ${declared} ${text}`, () => compileAs(declared, text, '[eval]', '[eval]'));
}

function sourceOfData(url: string): Source {
  const [, type = '', data = ''] = /^data:([^,]*),(.*)$/s.exec(url) ?? [];
  const text = type.endsWith(';base64') ? Buffer.from(data, 'base64').toString() : decodeURIComponent(data);
  return type.startsWith('application/json') ? { format: 'json', text } : sourceOfText(text, 'module');
}

function remembered(key: string, compile: () => Source): Source {
  const source = ofTexts.get(key) ?? unsimulated(compile);
  if (ofTexts.size >= MOST_TEXTS) ofTexts.clear();
  ofTexts.set(key, source);
  return source;
}

function readText(file: string): string {
  return readFileSync(file, 'utf8').replace(/^\uFEFF/, '');
}

function compileFile(text: string, file: string, url: string): Source {
  const extension = extname(file);
  if (extension === '.json') return { format: 'json', text };
  const code = /^\.[cm]?ts$/.test(extension) ? withoutTypes(text, file) : text;
  if (/^\.m[jt]s$/.test(extension)) return compileAs('module', code, file, url);
  return compileAs(/^\.c[jt]s$/.test(extension) ? 'commonjs' : typeOfPackage(dirname(file)), code, file, url);
}

function withoutTypes(text: string, file: string): string {
  if (/[\\/]node_modules[\\/]/.test(file)) {
    const message = `Stripping types is currently unsupported for files under node_modules, for "${file}"`;
    throw codedError('ERR_UNSUPPORTED_NODE_MODULES_TYPE_STRIPPING', message);
  }
  // Node.js warns that this function is experimental, which is nothing that the kit's user could act on.
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(text);
  } finally {
    process.emitWarning = emitWarning;
  }
}

function typeOfPackage(folder: string): Declared {
  const file = join(folder, 'package.json');
  if (basename(folder) === 'node_modules') return undefined;
  if (!existsSync(file)) return dirname(folder) === folder ? undefined : typeOfPackage(dirname(folder));
  const { type }: { type?: unknown } = JSON.parse(readText(file));
  return type === 'module' || type === 'commonjs' ? type : undefined;
}

function compileAs(declared: Declared, text: string, file: string, url: string): Source {
  if (declared === 'module') return compileModule(text, url);
  try {
    // V8 speaks first, so that a mistake gets the words of Node.js.
    const plain = functionOf(text, SCRIPT_PARAMETERS, file);
    const { body: code, globals } = scriptSyntaxOf(text);
    for (const name of globals) if (!SCRIPT_PARAMETERS.includes(name)) redirect(name);
    return { format: 'commonjs', text, compiled: code === text ? plain : functionOf(code, SCRIPT_PARAMETERS, file) };
  } catch (error) {
    if (declared === 'commonjs' || !/\b(import|export|await)\b/.test(text)) throw error;
    return compileModule(text, url);
  }
}

function compileModule(text: string, url: string): EsmSource {
  const syntax = parsed(text, url);
  const variants = new Map<Linkage, Builtin>();
  return {
    format: 'module',
    syntax,
    compiled(linkage) {
      const variant = variants.get(linkage) ?? functionOf(generatorOf(syntax, linkage), [LINK, IMPORT], url);
      variants.set(linkage, variant);
      return variant;
    },
  };
}

function parsed(text: string, url: string): ModuleSyntax {
  try {
    return moduleSyntaxOf(text);
  } catch (error) {
    throw error instanceof SyntaxError ? new SyntaxError(`${error.message} in ${url}`) : error;
  }
}

function translate(dialect: Dialect, source: string, file: string, means: Means): ScriptSource {
  // jiti leaves this one as it is, and no function may contain it.
  const text = dialect.translate(source, file, means).replace(/\bimport\.meta\.main\b/g, `${IMPORT}.meta.main`);
  const code = means === 'import' ? `return (async()=>{${text.replace(/^#!/, '//')}\n})()` : text;
  const format = means === 'import' ? 'translated' : 'commonjs';
  return { format, text, compiled: functionOf(code, TRANSLATED_PARAMETERS, file) };
}

function functionOf(code: string, parameters: string[], filename: string): Builtin {
  const compiled: unknown = compileFunction(code, parameters, { filename });
  if (!isCallable(compiled)) throw new Error(`${filename} could not be compiled`);
  return compiled;
}
