/**
 * Collects the variables that a script takes from its user's shell. A login must not stand in a report, and neither must
 * a value that the compose files take from a variable.
 */

import { shellWord } from '../../../../reports/shellWord.ts';
import type { LoginPart } from '../../clients/settings/tuning.ts';
import type { DeclaredCluster } from '../../compose/file/cluster.ts';
import { interpolated, lookUpIn, replaceVariables } from '../../compose/file/interpolation.ts';

export class ScriptVariables {
  private readonly cluster: DeclaredCluster;
  readonly #all = new Map<string, { readonly need: string; readonly value: string }>();

  constructor(cluster: DeclaredCluster) {
    this.cluster = cluster;
  }

  /** Those of the rehearsal, by their names. */
  get values(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#all].map(([name, { value }]) => [name, value]));
  }

  /** What the user must export, in words. */
  get needs(): readonly string[] {
    return [...this.#all.values()].map(({ need }) => need);
  }

  /** The lines that end a script which lacks one of them. */
  get checks(): readonly string[] {
    return [...this.#all].map(
      ([name, { need }]) => `[ -n "$(printenv ${name})" ] || refuse ${shellWord(`First export ${need}.`)}`,
    );
  }

  /** Notes the variable for a part of the login, and gives its name. */
  forLogin(name: string, part: LoginPart): string {
    this.#all.set(name, { need: `the ${part} in ${name}`, value: this.cluster.login[part] ?? '' });
    return name;
  }

  /**
   * A value as a word of the shell. The shell reads no `.env`, and a default might differ from what Compose has used,
   * so each variable in it must be exported.
   *
   * @param written how the files write that value.
   */
  wordFor(written: string, value: string): string {
    if (!/\$[\w{]/.test(written.replaceAll('$$', ''))) return shellWord(value);
    const lookUp = lookUpIn(this.cluster.files.folder);
    const text = replaceVariables(written, ({ name, sign, other }) => {
      // Compose cannot look up what only an `env_file` has, but such a variable is always the whole value.
      const own = written === `$\{${name}}` ? value : interpolated(`$\{${name}${sign}${other}}`, lookUp);
      this.#all.set(name, { need: `${name}, as the deployment has it`, value: own });
      return `$\{${name}}`;
    });
    return `"${text}"`;
  }
}
