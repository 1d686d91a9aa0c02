/**
 * Finds the places where Compose silently changes a command of the block before a shell sees it: it empties a variable
 * that has a single dollar sign, and YAML rewrites a word such as 0755 as a number.
 */

import { parse } from 'yaml';
import { parseAnyYaml } from '../../../../adapters/documents/yaml.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { isObject } from '../../../../model/util/json.ts';
import type { Project } from './project.ts';

const COMMAND_KEY = /\/(run|until|write|read|backup|restore|list|setup|unlock)(\/\d+)?$/;
const TEXT_KEY = /\/(user|\w*password|(run|until)\/\d+)$/i;
/** A doubled dollar sign matches too, so that its second half begins no variable. One with a default does not match. */
const VARIABLE = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;
/** The kit sets these for the client `commands`, and for the restore of a backup. */
const OWN_VARIABLES = ['ID', 'VALUE', 'SNAPSHOT'];

/** What Compose has changed in the commands of a file. */
export interface Rewordings {
  /** The command cannot have been meant so. */
  readonly flaws: readonly Flaw[];
  /** An empty variable may be meant, as for optional arguments. */
  readonly warnings: readonly Flaw[];
}

/** The texts and numbers within a value, by their pointers. */
function leavesOf(value: unknown, pointer: string): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [[pointer, value]];
  return Object.entries(value).flatMap(([key, member]) => leavesOf(member, `${pointer}/${key}`));
}

/** The texts and numbers of a file's block, by their pointers. */
export const leavesOfBlock = (file: unknown) =>
  isObject(file) ? leavesOf(file['x-tabletproof'], '/x-tabletproof') : [];

/** Whether the command itself, the kit or a container gives the variable a value. */
function isOfShell(name: string, command: string, { services }: Project): boolean {
  const assignment = `\\b${name}=(?!"?\\$\\{?${name}\\b)`;
  const loop = `\\b(for|read( +-?\\w+)*) +${name}\\b`;
  const isOfContainer = Object.values(services).some(({ environment }) => environment?.[name]);
  return OWN_VARIABLES.includes(name) || isOfContainer || new RegExp(`${assignment}|${loop}`).test(command);
}

/** A name that no shell knows is often the rest of a password with a dollar sign, so only one in capitals is quoted. */
function emptiedFlaw(pointer: string, name: string, isQuoted: boolean): Flaw {
  return isQuoted
    ? { pointer, found: `Compose empties $${name} in this command`, expected: `$$${name}, for the shell to see it` }
    : {
        pointer,
        found: 'Compose empties a variable in this command',
        expected: '$$ for each dollar sign of the shell',
      };
}

function rewrittenNumbers(text: string, leaves: readonly (readonly [string, unknown])[]): readonly Flaw[] {
  const numbers = leaves.filter(([pointer, value]) => typeof value === 'number' && TEXT_KEY.test(pointer));
  if (numbers.length === 0) return [];
  const written = new Map(leavesOfBlock(parse(text, { schema: 'failsafe', logLevel: 'silent' })));
  return numbers
    .filter(([pointer, value]) => written.get(pointer) !== String(value))
    .map(([pointer]) => ({
      pointer,
      found: 'YAML reads this word as a number, and changes it',
      expected: 'it in quotes',
    }));
}

/**
 * @param text of one compose file.
 * @param unset the variables that Compose has found without a value.
 */
export function rewordingsIn(text: string, project: Project, unset: ReadonlySet<string>): Rewordings {
  const parsed = parseAnyYaml(text);
  const leaves = 'value' in parsed ? leavesOfBlock(parsed.value) : [];
  const flaws = [...rewrittenNumbers(text, leaves)];
  const warnings: Flaw[] = [];
  for (const [pointer, command] of leaves) {
    if (typeof command !== 'string' || !COMMAND_KEY.test(pointer)) continue;
    const names = [...command.matchAll(VARIABLE)].map(([, plain, braced]) => plain ?? braced ?? '');
    for (const name of new Set(names.filter((each) => unset.has(each)))) {
      if (isOfShell(name, command, project)) flaws.push(emptiedFlaw(pointer, name, true));
      else warnings.push(emptiedFlaw(pointer, name, /^[A-Z][A-Z_]+$/.test(name)));
    }
  }
  return { flaws, warnings };
}
