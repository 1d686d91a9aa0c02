/** Reads the arguments of `node`. */
import type { Declared } from './modules/sources.ts';

export interface CommandLine {
  readonly execArgv: readonly string[];
  /** The file to run, as it was written. There is none with `--eval`. */
  readonly script: string | undefined;
  readonly args: readonly string[];
  readonly code: string | undefined;
  readonly inputType: Declared;
  readonly requires: readonly string[];
  readonly imports: readonly string[];
  readonly envFiles: readonly { readonly path: string; readonly isOptional: boolean }[];
  /** Whether a rejection that nothing handles ends the program, as it does by default. */
  readonly diesOfRejections: boolean;
  /** Whether tsx is to read the program. */
  readonly usesTsx: boolean;
  /** The first option that would make Node.js run other code than the simulation would. */
  readonly unsupported: string | undefined;
}

const SHORT: Readonly<Record<string, string>> = {
  '-e': '--eval',
  '-r': '--require',
  '-p': '--print',
  '-C': '--conditions',
};

/** The options whose value may be the next word. All others that are not listed below tune Node.js, and are passed over. */
const WITH_VALUE =
  /^--(eval|require|import|input-type|env-file(-if-exists)?|unhandled-rejections|title|disable-warning|dns-result-order|max-http-header-size|(diagnostic|report|cpu-prof|heap-prof)-dir|redirect-warnings|inspect-port)$/;

const UNSUPPORTED =
  /^(-[cihv]?$|--(print|check|interactive|help|version|conditions|(experimental-)?loader|watch|test|run|permission|preserve-symlinks|snapshot-blob|vfs-load|localstorage-file|experimental-(default-)?config-file)\b)/;

const isTsx = (specifier: string): boolean => /^tsx(\/(esm|cjs))?$|\/tsx\/dist\//.test(specifier);

/** @param nodeOptions the variable `NODE_OPTIONS`. */
export function parseCommandLine(words: readonly string[], nodeOptions = ''): CommandLine {
  const inherited = (nodeOptions.match(/(?:[^\s"]|"[^"]*")+/g) ?? []).map((word) => word.replaceAll('"', ''));
  const { options: own, rest } = optionsOf(words);
  const options = [...optionsOf(inherited).options, ...own];
  const valuesOf = (wanted: string): string[] => options.flatMap(({ name, value }) => (name === wanted ? value : []));
  const code = valuesOf('--eval').at(-1);
  const inputType = /^(module|commonjs)?/.exec(valuesOf('--input-type').at(-1) ?? '')?.[0];
  const [requires, imports] = [valuesOf('--require'), valuesOf('--import')];
  return {
    execArgv: words.slice(0, words.length - rest.length).filter((word) => word !== '--'),
    script: code === undefined ? rest[0] : undefined,
    args: code === undefined ? rest.slice(1) : rest,
    code,
    inputType: inputType === 'module' || inputType === 'commonjs' ? inputType : undefined,
    requires: requires.filter((specifier) => !isTsx(specifier)),
    imports: imports.filter((specifier) => !isTsx(specifier)),
    envFiles: options
      .filter(({ name }) => name.startsWith('--env-file'))
      .map(({ name, value }) => ({ path: value, isOptional: name.endsWith('exists') })),
    diesOfRejections: !/^(warn|none)/.test(valuesOf('--unhandled-rejections').at(-1) ?? ''),
    usesTsx: [...requires, ...imports].some(isTsx),
    unsupported: options.find(({ name }) => UNSUPPORTED.test(name))?.name,
  };
}

function optionsOf(words: readonly string[]): { options: { name: string; value: string }[]; rest: string[] } {
  const [options, rest] = [[] as { name: string; value: string }[], [...words]];
  while (rest[0]?.startsWith('-')) {
    const [, written = '', attached] = /^([^=]*)(?:=(.*))?$/s.exec(rest.shift() ?? '') ?? [];
    if (written === '--') break;
    const name = SHORT[written] ?? written.replaceAll('_', '-');
    options.push({ name, value: attached ?? (WITH_VALUE.test(name) ? rest.shift() : undefined) ?? '' });
  }
  return { options, rest };
}
