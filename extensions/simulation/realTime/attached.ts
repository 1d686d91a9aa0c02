import { TargetError } from '../../../adapters/adapter.ts';
import type { Target } from '../../../adapters/starrocks/connection/target.ts';
import { isSharedOn } from '../../../adapters/starrocks/live/discovery.ts';
import { leaderConnections } from '../../../adapters/starrocks/live/frontends.ts';
import { runOf } from '../../../adapters/starrocks/live/homes.ts';
import { strangersOf } from '../../../adapters/starrocks/live/strangers.ts';
import { dismiss, membersOf } from '../../../adapters/starrocks/nodes/shaper.ts';
import { cell, rows } from '../../../adapters/starrocks/sharedData/catalog.ts';
import { BACKEND_VERSION } from '../backends/backend.ts';

/**
 * Makes sure that a frontend of the user's has nothing to lose, since scenarios drop backends. Those that a killed run has left are dropped.
 * @throws TargetError `unable` when it runs elsewhere, has shared data, tables, or any other backends
 */
export async function expectVacant(target: Target): Promise<void> {
  if (!/^(?:localhost|127(?:\.\d+){3}|::1)$/.test(target.host))
    throw new TargetError(
      'unable',
      "the kit's backends listen on the loopback, so the frontend must be named by 127.0.0.1",
    );
  const wire = await leaderConnections(target)();
  try {
    if (await isSharedOn(wire)) throw new TargetError('unable', 'this frontend has shared data, and takes no backends');
    const backends = await rows(wire, "SHOW PROC '/backends'");
    const other = backends.find((row) => cell(row, 'Version') !== BACKEND_VERSION || cell(row, 'Alive') === 'true');
    const stranger = (await strangersOf(wire)).find(({ database }) => runOf(database) === undefined);
    const own = other === undefined ? stranger && `tables in ${stranger.database}` : `the backend ${cell(other, 'IP')}`;
    if (own !== undefined)
      throw new TargetError(
        'unable',
        `this frontend has ${own}. The kit simulates all backends: start it with an empty folder meta`,
      );
    for (const row of await rows(wire, 'SHOW DATABASES'))
      if (runOf(cell(row, 'Database')) !== undefined) await wire.ask(`DROP DATABASE ${cell(row, 'Database')} FORCE`);
    await dismiss(wire, await membersOf(wire), 0);
  } finally {
    wire.close();
  }
}
