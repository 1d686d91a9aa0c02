import type { Command, Outcome } from '../../../../model/scenario.ts';
import type { Wire } from '../../../starrocks/connection/wire.ts';
import type { Names } from '../../../starrocks/names.ts';
import type { Layouts } from '../../../starrocks/unmodelled/layouts.ts';
import type { Backends } from '../../backends/backends.ts';
import type { Simulation } from '../../stepping/simulation.ts';
import type { Auditor } from '../auditing/auditor.ts';
import type { Cluster } from '../auditing/cluster.ts';
import type { Settings } from './settings.ts';

/** The parts of a session that the commands beyond the model need. */
export interface Scene {
  readonly wire: Wire;
  readonly names: Names;
  readonly backends: Backends;
  readonly simulation: Simulation;
  readonly auditor: Auditor;
  readonly layouts: Layouts;
  readonly settings: Settings;
  /** How many times longer than with the kit's timings the frontend may take. */
  readonly slowness: number;
  /** Carries out a command without reading the views. */
  act(command: Command): Promise<Outcome>;
  /** Lets time pass, and audits the cluster. */
  after(seconds: number): Promise<Cluster | undefined>;
}
