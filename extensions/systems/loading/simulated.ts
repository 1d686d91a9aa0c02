/** Loads a driver within a simulated world, so that its modules begin each scenario with fresh state. */

import { existsSync } from 'node:fs';
import { CannotSimulate } from '../../../adapters/simulator/refusal.ts';
import { MissingInputError } from '../../../fixtures/errors.ts';
import { nearFile } from '../../../fixtures/nearFile.ts';
import { importDriver } from '../../host/processes/simulated/driver.ts';
import type { DriverFile } from '../drivers/channel.ts';
import * as systems from '../index.ts';
import type { OpenInWorld } from '../runner/simulated/worlds.ts';
import { expectExported, loadExport } from './load.ts';

/**
 * The file of the module that follows `system:`.
 * @throws CannotSimulate if that is no module.
 * @throws MissingInputError
 */
export function sourceToSimulate(target: string): string {
  if (/^stdio:|\.(ya?ml|(ba)?sh)$/i.test(target))
    throw new CannotSimulate(`${target}, which is no driver in JavaScript or TypeScript,`);
  const source = target.replace(/#\w+$/, '');
  if (!existsSync(source)) throw new MissingInputError(source, `there is no such file${nearFile(source)}`);
  return source;
}

/** Gives the function that loads the driver anew and opens a system. */
export function simulatedDriver(file: DriverFile): OpenInWorld {
  return async (...size) => {
    const found = await loadExport(file.target, (path) => importDriver(path, { 'tabletproof/systems': systems }));
    expectExported(file, found.functionName, 'a simulation loads');
    return found.open(...size);
  };
}
