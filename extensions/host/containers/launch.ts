/** Starts a container by testcontainers, without waiting for what runs in it. */

import type { GenericContainer, StartedTestContainer } from 'testcontainers';
import { TargetError } from '../../../adapters/adapter.ts';

/**
 * Starts a container.
 * @throws TargetError `unable` with what the engine said
 */
export async function launch(container: GenericContainer, name: string): Promise<StartedTestContainer> {
  try {
    return await container.start();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new TargetError('unable', `the container ${name} cannot be started: ${why}`, error);
  }
}

/** Nothing is waited for here: the kit asks the server itself whether it works. */
export const noWait = {
  waitUntilReady: async () => undefined,
  withStartupTimeout: () => noWait,
  isStartupTimeoutSet: () => true,
  getStartupTimeout: () => 0,
};
