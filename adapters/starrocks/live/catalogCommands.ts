import { setTimeout as wait } from 'node:timers/promises';
import {
  isAmong,
  type NodeAction,
  nodeActions,
  tableActions,
  type Unmodelled,
} from '../../../model/commands/unmodelled.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Wire } from '../connection/wire.ts';
import type { Names } from '../names.ts';
import { delays } from '../nodes/faults.ts';
import { ask, refused } from '../unmodelled/ask.ts';
import { Layouts } from '../unmodelled/layouts.ts';
import { SchemaChanges } from '../unmodelled/schemaChanges.ts';
import { CLEAN_QUEUE, recycle, rejoin } from '../unmodelled/statements.ts';
import { onTable } from '../unmodelled/tables.ts';
import type { LiveConnection } from './connection.ts';
import type { OwnedCommands } from './ownedCommands.ts';
import type { Owner } from './owner.ts';

/** The actions beyond the model that need no simulation. */
export const realActions: readonly Unmodelled['action'][] = [
  ...tableActions,
  ...delays,
  'endDelays',
  'rejoin',
  'cleanQueue',
  ...nodeActions,
];

/** Two rounds of the daemon that starts alter jobs, with the kit's configuration. */
const ALTER_START_MS = 2_500;

/** What the commands need of their session. */
interface Parts {
  readonly connection: LiveConnection;
  readonly names: Names;
  readonly owner: Owner | undefined;
  readonly owned: OwnedCommands | undefined;
  readonly inject: (command: Command) => Promise<Outcome>;
}

/** Drops with recovery, alters, and the other commands beyond the model, by the same statements as in the simulation. */
export class CatalogCommands {
  readonly layouts: Layouts;
  readonly #parts: Parts;
  readonly #wire: Wire;
  readonly #schemaChanges: SchemaChanges;
  readonly #altered = new Set<string>();

  constructor(parts: Parts) {
    const { connection, names, owner, owned } = parts;
    const wire: Wire = { ask: async (sql) => (await connection.open()).ask(sql), isOpen: () => true, close: () => {} };
    this.#parts = parts;
    this.#wire = wire;
    this.layouts = new Layouts(wire, names, async (load) => owned?.begin(load) ?? refused('nothing begins loads here'));
    this.#schemaChanges = new SchemaChanges({
      wire,
      home: names.home,
      startJobs: () => wait(ALTER_START_MS),
      hold: async (tabletIds, isOn) => owner?.holdAlters?.(tabletIds, isOn),
    });
  }

  /** Undefined if the command is to be carried out as usual. */
  async carryOut(command: Command): Promise<Outcome | undefined> {
    const { names } = this.#parts;
    switch (command.do) {
      case 'recycle':
        return recycle(command, this.#wire, names.home, () => wait(1000 * command.seconds));
      case 'beginSchemaChange':
        return this.#schemaChanges.begin(command.table, names.tabletsOf(command.table));
      case 'endSchemaChange':
        return this.#schemaChanges.end(command.table);
      case 'unmodelled':
        return this.#act(command);
      default:
        return this.layouts.carryOut(command);
    }
  }

  /** Cancels the alter jobs of the scenario. One whose table is dropped would stay in the cluster. */
  async cancelAlters(): Promise<void> {
    for (const table of this.#altered) await this.#act({ do: 'unmodelled', action: 'cancelAlter', table });
  }

  async #onNodes(action: NodeAction, nodes: readonly string[]): Promise<Outcome> {
    const { connection, names, owner } = this.#parts;
    await owner?.[action]?.(
      nodes.map((name) => (names.hasBackend(name) ? names.backendAddress(name).replace(/:.*/, '') : name)),
    );
    if (action === 'cutPower') await connection.configureAgain();
    return { kind: 'done' };
  }

  #act(command: Unmodelled): Promise<Outcome> {
    const { action, table = '', backend = '' } = command;
    const place = { wire: this.#wire, names: this.#parts.names, layouts: this.layouts };
    if (action === 'changeSchema' || action === 'addColumn' || action === 'addRollup') this.#altered.add(table);
    if (isAmong(tableActions, action)) return onTable(action, table, place);
    if (isAmong(nodeActions, action)) return this.#onNodes(action, command.nodes ?? []);
    if (action === 'rejoin') return rejoin(backend, place);
    return action === 'cleanQueue' ? ask(this.#wire, CLEAN_QUEUE) : this.#parts.inject(command);
  }
}
