import { basename } from 'node:path';
import { Command } from 'commander';
import { textFlaws } from '../../adapters/documents/document.ts';
import { parseYaml } from '../../adapters/documents/yaml.ts';
import { messageOf } from '../../fixtures/errors.ts';
import type { Checked, Flaw } from '../../model/util/flaw.ts';
import { checkedSettings, exportOf, isScript } from '../certifying/configFile.ts';
import { defineCertify } from '../commands/certify.ts';
import type { Context } from '../context.ts';
import { UsageError } from '../errors.ts';
import { parseTarget } from '../targets/registry.ts';
import { type CheckedFile, checkedAs } from './checkedFile.ts';

const KIND = 'configuration';

/** Checks the kit's own configuration as `certify` reads it. Its target is neither started nor reached. */
export async function checkConfiguration(path: string, text: string, context: Context): Promise<CheckedFile> {
  const certify = new Command();
  defineCertify(certify, context);
  const check = (value: unknown): Checked<unknown> => {
    const settings = checkedSettings(value ?? {}, certify, false);
    const flaws = [...('flaws' in settings ? settings.flaws : []), ...flawsOfTarget(value, context)];
    return flaws.length > 0 ? { flaws } : settings;
  };
  if (!isScript(path)) return checkedAs({ parse: parseYaml, check }, text, KIND);
  const checked = await checkedScript(path, check);
  if ('value' in checked) return { kind: KIND };
  return textFlaws(
    text,
    checked.flaws.map((flaw) => ({ ...flaw, offset: offsetOfKey(text, flaw.pointer.slice(1)) })),
  );
}

/** Checking a script means running it, so its name must say that it is meant for the kit. */
async function checkedScript(path: string, check: (value: unknown) => Checked<unknown>): Promise<Checked<unknown>> {
  const refused = (found: string, expected: string) => ({ flaws: [{ pointer: '', found, expected }] });
  if (!/tabletproof|\.config\./.test(basename(path)))
    return refused('this script is not run', 'a name such as tabletproof.config.ts');
  try {
    return check(await exportOf(path));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refused(messageOf(error), 'a module that exports the options');
  }
}

function flawsOfTarget(config: unknown, { env }: Context): readonly Flaw[] {
  const target = typeof config === 'object' && config !== null && 'target' in config ? config.target : undefined;
  if (typeof target !== 'string' || target.trim() === '') return [];
  try {
    parseTarget(target, env);
    return [];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return [{ pointer: '/target', found: messageOf(error), expected: 'what `--target` takes' }];
  }
}

/** Where a script names a key; its beginning when the key is computed. */
function offsetOfKey(script: string, key: string): number {
  const found = [...script.matchAll(/([\w-]+)["']?\s*:/g)].find(([, name]) => name === key);
  return found?.index ?? 0;
}
