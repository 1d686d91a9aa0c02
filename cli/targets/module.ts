import type { Adapter } from '../../adapters/adapter.ts';
import { flawOfAdapter, isAdapter } from '../../adapters/module/form.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { messageOf } from '../../fixtures/errors.ts';
import { loadModule } from '../../fixtures/loadModule.ts';
import type { Profile } from '../../model/profile.ts';
import { standardError } from '../../reports/redactor.ts';
import { plain } from '../../reports/text.ts';
import { UsageError } from '../errors.ts';
import { unknownName } from '../names.ts';
import { withScenarioSources } from './scenarioSources.ts';
import type { TargetKind } from './target.ts';

/** An adapter of the user's own, in TypeScript or JavaScript. */
export const moduleTargets: TargetKind = {
  scheme: 'module',
  forms: ['module:PATH[#EXPORT]'],
  parse: (name) => {
    const [, path = '', exported = 'default'] = /^module:([^#]+)(?:#(.+))?$/.exec(name) ?? [];
    if (path === '') throw new UsageError('module: must be followed by a file, for example module:./adapter.ts');
    return {
      name,
      isRepeatable: true,
      copies: 'onRequest',
      open: async (profile) => {
        const adapter = await withScenarioSources(withUserCode(await adapterIn(path, exported, profile)));
        const close = async (): Promise<void> => (adapter.mode === 'async' ? adapter.close().catch(warn) : undefined);
        return { adapter, close };
      },
    };
  },
  complete: (text) => (/\.[cm]?[jt]s(?:#\w+)?$/.test(text) ? `module:${text}` : undefined),
};

/** An error in closing comes after the verdict, and must not take its place. */
function warn(error: unknown): void {
  standardError.write(`warning: ${plain(messageOf(error))}\n`);
}

async function adapterIn(path: string, exported: string, profile: Profile): Promise<Adapter> {
  using _ = (await import('../../adapters/simulator/random/install.ts')).seedingCopies();
  const exports = new Map<string, unknown>(Object.entries(await loadModule(path)));
  const found = exports.get(exported);
  if (found === undefined) {
    if (exports.size > 0) throw unknownName(`export of ${path}`, exported, [...exports.keys()]);
    throw new UsageError(`${path} exports nothing; it must export an adapter, or a function that returns one`);
  }
  const adapter: unknown = typeof found === 'function' ? await made(found, path, profile) : found;
  if (isAdapter(adapter)) return adapter;
  throw new UsageError(
    `the export ${exported} of ${path} is not an adapter: ${flawOfAdapter(adapter)}. docs/reference/typescript.md describes adapters`,
  );
}

async function made(make: object, path: string, profile: Profile): Promise<unknown> {
  try {
    return typeof make === 'function' ? await make(profile) : undefined;
  } catch (error) {
    throw new UsageError(`${path} cannot make an adapter for the profile ${profile.name}: ${messageOf(error)}`);
  }
}
