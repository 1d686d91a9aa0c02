/** Reads the commands of services as their files write them, with their variables unresolved. Those may hold passwords. */

import { resolve } from 'node:path';
import { checkOf } from '../../../../fixtures/schemas.ts';
import { jsonIn } from '../../../../model/util/json.ts';
import { either, mapOf, open, optional, orNull, texts, words } from '../../../../model/util/schema.ts';
import { runCompose } from '../../../host/containers/compose.ts';
import { containersOf } from './block.ts';
import type { ComposeFiles } from './read.ts';

type Command = string | readonly string[];

/** The keys of a service that say what it runs. */
export type Launch = { readonly entrypoint?: Command | undefined; readonly command?: Command | undefined };

type Printed = Partial<Record<keyof Launch, Command | null>>;

const command = optional(orNull(either(words, texts)));
const checkServices = checkOf<{ readonly services: Readonly<Record<string, Printed>> }>(
  open<{ services: Record<string, Printed> }>({ services: mapOf(open<Printed>({ entrypoint: command, command })) })
    .json,
);

/** Gives those of a container. Undefined if Compose cannot read the files without their variables. */
export async function writtenLaunches({
  paths,
  project,
}: ComposeFiles): Promise<(container: string) => Launch | undefined> {
  const args = [
    ...paths.flatMap((path) => ['--file', resolve(path)]),
    'config',
    '--no-interpolate',
    '--format',
    'json',
  ];
  const printed = await runCompose(args, {}).catch(() => undefined);
  const checked = checkServices(printed && jsonIn(printed.output));
  const services = Object.entries('value' in checked ? checked.value.services : {});
  return (container) => {
    const [, found] = services.find(([name]) => containersOf(project, name).includes(container)) ?? [];
    return found && { entrypoint: found.entrypoint ?? undefined, command: found.command ?? undefined };
  };
}
