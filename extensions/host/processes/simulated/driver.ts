/** Loads a driver within a world, so that nothing of an earlier scenario is left in its modules. */

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { currentProcess } from '../../../../adapters/simulator/process.ts';
import { moduleFor } from '../../../../adapters/simulator/programs/builtins.ts';
import { installPrograms } from '../../../../adapters/simulator/programs/install.ts';
import { Loader } from '../../../../adapters/simulator/programs/modules/loader.ts';
import { confine } from '../../../../adapters/simulator/programs/refusals.ts';
import { jitiDialect } from './dialect.ts';

/**
 * Gives what a file exports. Call it within the process that is to run the driver, which from then on may start no child process,
 * thread or addon.
 *
 * @param shared the kit's own modules, by specifier or by URL. They are not loaded again.
 */
export function importDriver(path: string, shared: Readonly<Record<string, object>>): Promise<object> {
  const client = currentProcess();
  if (client === undefined) throw new Error('a driver can be simulated only within a simulated process');
  installPrograms();
  confine(client);
  const adapt = (url: string, real: object): object => (url === 'node:module' ? moduleFor(client, loader, real) : real);
  const loader: Loader = new Loader(client, { dialect: jitiDialect, shared, adapt });
  const { href } = pathToFileURL(resolve(path));
  return loader.import(href, href);
}
