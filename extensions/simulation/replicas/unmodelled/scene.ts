import type { Audit } from '../../../../adapters/adapter.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import type { Names } from '../../../../adapters/starrocks/names.ts';
import type { Layouts } from '../../../../adapters/starrocks/unmodelled/layouts.ts';
import type { Command, Outcome } from '../../../../model/scenario.ts';
import type { Backends } from '../../backends/backends.ts';
import type { Simulation } from '../../stepping/simulation.ts';
import type { Settings } from './settings.ts';

/** The parts of a session that the commands beyond the model need. */
export interface Scene {
  readonly wire: Wire;
  readonly names: Names;
  readonly backends: Backends;
  readonly simulation: Simulation;
  readonly audit: Audit;
  readonly layouts: Layouts;
  readonly settings: Settings;
  /** How many times longer than with the kit's timings the frontend may take. */
  readonly slowness: number;
  /** Carries out a command without reading the views. */
  act(command: Command): Promise<Outcome>;
}
