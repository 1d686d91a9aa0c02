import type { Observation } from '../../../../adapters/adapter.ts';
import { replicaFaultStatement } from '../../../../adapters/starrocks/live/faults/scripts.ts';
import { tableOf } from '../../../../adapters/starrocks/statements/quoting.ts';
import { type Places, scriptOf } from '../../../../adapters/starrocks/statements/script.ts';
import { recycleStatements } from '../../../../adapters/starrocks/statements/tables.ts';
import { CLEAN_QUEUE } from '../../../../adapters/starrocks/unmodelled/statements.ts';
import { statementsOn } from '../../../../adapters/starrocks/unmodelled/tables.ts';
import type { PlayedStep } from '../../../../engine/index.ts';
import { isFault } from '../../../../model/commands/kinds.ts';
import { isAmong, tableActions, type Unmodelled } from '../../../../model/commands/unmodelled.ts';
import type { Command } from '../../../../model/scenario.ts';
import { Cluster } from '../../../../properties/questions/index.ts';
import { faultLines, leaderRestart } from './faults.ts';
import { ScriptBackends, tabletsOf } from './places.ts';
import { DATABASE, word } from './shell.ts';

/** Undefined where only the kit can do it. */
type Lines = readonly string[] | undefined;

/** The line that sends a statement. Names that are no keywords lose their backticks, for the reader. */
export function sqlLine(statement: string): string {
  return `sql ${word(statement.replace(/`([a-z]+\d+)`/g, '$1'))}`;
}

/** Says the steps of a run in bash, one after the other. */
export class ScriptSteps {
  readonly backends = new ScriptBackends();
  /** The lines that end each fault in force, by its backend and kind. */
  readonly #ends = new Map<string, readonly string[]>();
  readonly #tablesOfLoads = new Map<string, string>();
  readonly #prepared = new Set<string>();
  /** A frontend forgets them when it restarts. */
  readonly #settings: string[] = [];

  /** The lines of the next step. */
  linesOf(step: PlayedStep & { readonly isAwaited?: boolean }): Lines {
    const { command, before, after } = step;
    if (command.do === 'advance') return waitLines(command.seconds, before, after, step.isAwaited === true);
    const binding =
      'backend' in command && command.backend !== undefined ? this.backends.bind(command.backend, before) : [];
    const lines = this.#act(command, before, this.backends.placesAt(before));
    return lines && [...binding, ...lines];
  }

  #act(command: Command, seen: Observation, places: Places): Lines {
    const plain = (): string => sqlLine(scriptOf(command, places).statement);
    switch (command.do) {
      case 'load':
        return [`${plain()} -vv | grep status`];
      case 'beginLoad': {
        const rows = places.keys(command.table, command.partitions).map((key) => word([...key, command.load].join()));
        this.#tablesOfLoads.set(command.load, command.table);
        const upload = `${this.#txn('load', command.load, 'PUT')} -H column_separator:, --data-binary @-`;
        return [this.#txn('begin', command.load), `printf '%s\\n' ${rows.join(' ')} | ${upload}`];
      }
      case 'prepareLoad':
        return this.#prepare(command.load);
      case 'commitLoad':
        return [...this.#prepare(command.load), `${this.#txn('commit', command.load)} -H timeout:5`];
      case 'abortLoad':
        return [this.#txn('rollback', command.load)];
      case 'setConfig':
        this.#settings.push(plain());
        return [plain()];
      case 'changeLeader':
        return [...leaderRestart, ...this.#settings];
      case 'recycle': {
        const { drop, recover } = recycleStatements(command, DATABASE);
        return [`${sqlLine(drop)} && sleep ${command.seconds} && ${sqlLine(recover)}`];
      }
      case 'loseReplica':
      case 'compact':
        return [
          sqlLine(replicaFaultStatement(command.do, places.backendId(command.backend), places.tabletId(command))),
        ];
      case 'heal':
        return this.#heal();
      case 'unmodelled':
        return unmodelledStatements(command, seen, places)?.map(sqlLine);
      case 'beginSchemaChange':
      case 'endSchemaChange':
      case 'readReplica':
        return undefined;
      default:
        return isFault(command) ? this.#fault(command, command.backend) : [plain()];
    }
  }

  #fault(command: Command, backend: string): Lines {
    const host = this.backends.hostOf(backend);
    const key = `${backend} ${'on' in command ? command.do : 'crash'}`;
    const end: Command = 'on' in command ? { ...command, on: false } : { do: 'restartBackend', backend };
    const begins = 'on' in command ? command.on : command.do === 'crashBackend';
    this.#ends.set(key, (begins && faultLines(end, host)) || []);
    return faultLines(command, host);
  }

  #heal(): Lines {
    const lines = [...this.#ends.values()].flat();
    this.#ends.clear();
    return lines;
  }

  #prepare(load: string): readonly string[] {
    const lines = this.#prepared.has(load) ? [] : [this.#txn('prepare', load)];
    this.#prepared.add(load);
    return lines;
  }

  #txn(operation: string, load: string, method = 'POST'): string {
    return `txn ${operation} ${word(this.#tablesOfLoads.get(load) ?? '')} ${word(load)} -X ${method}`;
  }
}

function unmodelledStatements(
  { action, table = '', backend = '' }: Unmodelled,
  seen: Observation,
  places: Places,
): Lines {
  if (action === 'cleanQueue') return [CLEAN_QUEUE];
  if (action === 'rejoin')
    return (['dropBackend', 'addBackend'] as const).map((kind) => scriptOf({ do: kind, backend }, places).statement);
  if (!isAmong(tableActions, action) || action === 'recreateAutomatic' || action === 'recreateRandom') return undefined;
  const values = places.keys(table, ['p1']).map((key) => `(${key.join(', ')}, "overwrite")`);
  const count = Cluster.table(seen, table)?.partitions.length ?? 0;
  return statementsOn(tableOf(table, DATABASE), count, values.join(', '))[action].slice(0, 1);
}

/** Waits for what has changed in the views that a script reads. Where they do not tell, as of a replica that was replaced, it lets the same time pass. */
function waitLines(seconds: number, before: Observation, after: Observation, isAwaited: boolean): readonly string[] {
  const earlier = situationLines(before);
  const changed = isAwaited ? situationLines(after).filter((line) => !earlier.includes(line)) : [];
  const isShown =
    changed.some((line) => line.includes('versions_of')) ||
    (changed.length > 0 && replicaIds(before) === replicaIds(after));
  return isShown || seconds === 0 ? changed : [...changed, `sleep ${seconds}`];
}

function replicaIds(seen: Observation): string {
  return Cluster.allTablets(seen)
    .flatMap(({ replicas }) => replicas.map(({ ReplicaId }) => ReplicaId))
    .join();
}

function situationLines(seen: Observation): readonly string[] {
  const ofTables = seen.tables
    .filter(({ altering }) => !altering)
    .map(({ name }) => {
      const rows = tabletsOf(name, seen).flatMap(({ replicas }) => replicas);
      const states = rows.map(({ State, Version }) =>
        State === 'CLONE' ? State : `${State.replace(/\W/g, '')} ${Version}`,
      );
      return `wait_for ${word(states.sort().join())} versions_of ${word(name)}`;
    });
  return [livingLine(seen), ...ofTables];
}

function livingLine({ backends }: Observation): string {
  return `wait_for ${backends.filter(({ alive }) => alive).length} living_backends`;
}
