/** Tells a proposal how the user's files write what it repeats, so that it keeps their variables and not their values. */

import type { ComposeFiles } from './read.ts';
import { type Launch, writtenLaunches, writtenVariable } from './written.ts';

/** What a proposal may repeat of the files. */
export interface AsWritten {
  launchOf(service: string): Launch | undefined;
  /** How the name of a user or a database is written, if a variable gives it. */
  readonly names?: ReadonlyMap<string, string>;
}

const NAMING_VARIABLE = /(USER(NAME)?|DB|DATABASE|DB_NAME)$/;

/** The names alone, for which Compose need not be asked. */
export function namesAsWritten(files: ComposeFiles): AsWritten {
  const project = files.allProfiles ?? files.project;
  const names = Object.entries(project.services).flatMap(([service, { environment = {} }]) =>
    Object.entries(environment).flatMap(([name, value]) => {
      const written = NAMING_VARIABLE.test(name) ? writtenVariable(files, service, name) : undefined;
      return value && written?.includes('$') ? [[value, written] as const] : [];
    }),
  );
  return { launchOf: () => undefined, names: new Map(names) };
}

/** The names and the commands. */
export async function asWritten(files: ComposeFiles): Promise<AsWritten> {
  const launchOf = await writtenLaunches({ ...files, project: files.allProfiles ?? files.project });
  return { ...namesAsWritten(files), launchOf };
}
