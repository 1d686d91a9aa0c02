import type { Command } from 'commander';
import { loadModule } from '../fixtures/loadModule.ts';
import type { Manifest } from '../fixtures/parts/format.ts';
import { customProperties } from '../properties/custom/index.ts';
import type { Property } from '../properties/questions/index.ts';
import { UsageError } from './errors.ts';

/** The option that names the user's own properties. */
export type CustomOptions = { readonly customProperties?: string | undefined };

/** These properties, once they are loaded. */
export type Custom = { readonly custom?: readonly Property[] | undefined };

/** Adds `--custom-properties`. */
export function withCustomProperties(command: Command): Command {
  return command.option(
    '--custom-properties <file>',
    'also check the properties that this TypeScript or JavaScript module exports',
  );
}

/**
 * Runs the module that the options name, and gives its properties.
 *
 * @throws MissingInputError when there is no such file.
 * @throws UsageError, CustomPropertyError when it does not define any rightly.
 */
export async function loadCustomProperties({ customProperties: path }: CustomOptions): Promise<readonly Property[]> {
  if (path === undefined) return [];
  const exported: unknown = Reflect.get(await loadModule(path), 'default');
  const loaded = customProperties(exported ?? [], path);
  if (loaded.length > 0) return loaded;
  throw new UsageError(`${path} defines no property: its default export must be one, or an array of them`);
}

/**
 * The same for a part of a campaign that was begun elsewhere.
 *
 * @throws UsageError also when they are not those of that campaign.
 */
export async function customPropertiesFor(
  { customIds = [] }: Manifest,
  options: CustomOptions,
): Promise<readonly Property[]> {
  const loaded = await loadCustomProperties(options);
  if (loaded.map(({ id }) => id).join() === customIds.join()) return loaded;
  throw new UsageError(
    customIds.length === 0
      ? 'the campaign has no custom properties: leave out --custom-properties'
      : `the campaign has the custom properties ${customIds.join(', ')}: name their file with --custom-properties`,
  );
}
