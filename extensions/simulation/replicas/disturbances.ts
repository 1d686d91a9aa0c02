import { SchemaChanges } from '../../../adapters/starrocks/unmodelled/schemaChanges.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { Refusal } from '../backends/refusal.ts';
import type { Scene } from './unmodelled/scene.ts';

const done: Outcome = { kind: 'done' };

/** The schema changes of a scenario, on simulated backends. */
export function schemaChangesOf({
  wire,
  simulation,
  backends,
}: {
  readonly wire: Scene['wire'];
  readonly simulation: Pick<Scene['simulation'], 'order'>;
  readonly backends: Pick<Scene['backends'], 'machines'>;
}): SchemaChanges {
  return new SchemaChanges({
    wire,
    home: SCENARIO_DATABASE,
    // The daemon has its round now, so that no time passes in the command.
    startJobs: () => simulation.order('wake', '(?i).*schema.?change.*'),
    hold: async (tabletIds, isOn) => {
      for (const { switches } of backends.machines) switches.turn('holdAlters', isOn, tabletIds);
    },
  });
}

/** Makes a fault of a backend, or ends it. */
export async function inject(
  command: Command,
  { names, backends }: Pick<Scene, 'names' | 'backends'>,
): Promise<Outcome> {
  const name = 'backend' in command ? (command.backend ?? '') : '';
  if (!names.hasBackend(name)) return { kind: 'refused', message: `there is no backend ${name}` };
  const [host = ''] = names.backendAddress(name).split(':');
  const isThere = 'bucket' in command && names.hasReplica(command, name);
  const aim = isThere ? { tabletId: Number(names.tabletId(command)) } : {};
  return backends.inject(command, host, aim).then(() => done, refusedBy(name));
}

/** Makes an outcome of what a backend cannot do. */
export function refusedBy(backend = ''): (error: unknown) => Outcome {
  return (error) => {
    if (error instanceof Refusal) return { kind: 'refused', message: `${backend}: ${error.message}` };
    throw error;
  };
}
