import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The start script exports each line of `fe.conf` whose name is in capitals. */
const assignment = /^\s*([A-Z][A-Z\d_]*)\s*=\s*(.*?)\s*$/;

/** With the user's values the frontend would write outside its temporary home, or run on another Java than was checked. */
const reserved = ['LOG_DIR', 'PID_DIR', 'STARROCKS_HOME', 'JAVA_HOME', 'JAVA_OPTS_FOR_JDK_11'];

/** The lines of the `fe.conf` that comes with a frontend. */
export function configurationIn(folder: string, name = 'fe.conf'): readonly string[] {
  const file = join(folder, 'conf', name);
  return existsSync(file) ? new TextDecoder().decode(readFileSync(file)).split(/\r?\n/) : [];
}

/** The last value that these lines give a variable, without quotes. Nothing in it is expanded. */
export function variableIn(lines: readonly string[], name: string): string | undefined {
  const last = lines.map((line) => assignment.exec(line)).findLast((match) => match?.[1] === name);
  return last?.[2]?.replace(/^(["'])(.*)\1$/, '$2');
}

/** The lines that set `JAVA_OPTS`, and those that set a variable on which it depends. */
export function javaOptionLines(lines: readonly string[]): readonly string[] {
  const needed = new Set(['JAVA_OPTS']);
  const kept: string[] = [];
  for (const line of lines.toReversed()) {
    const [, name = '', value = ''] = assignment.exec(line) ?? [];
    if (!needed.has(name) || reserved.includes(name)) continue;
    kept.unshift(line);
    for (const [used] of value.matchAll(/(?<=\$\{?)\w+/g)) needed.add(used);
  }
  return kept;
}
