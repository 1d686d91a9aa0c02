import { GoneError, TargetError } from '../../../../../adapters/adapter.ts';
import { durabilitySettings } from '../../../local/configuration.ts';
import { expectFaultyDisks } from '../../../local/diskFaults.ts';
import type { Launch } from '../../../local/preflight.ts';
import { Supervisor } from '../../../local/supervisor.ts';
import type { TableKind } from '../../model/operations.ts';
import { BackendCrash, type BackendGroup, type TabletSession } from '../session.ts';
import { Barrier } from './barrier.ts';
import { within } from './calls.ts';
import { Nodes } from './nodes.ts';
import { type Launcher, RealSession } from './session.ts';

/** A backend that crashes breaks its connections before its end is known. */
const DYING_MS = 3_000;
/** Dropped tablets stay in the trash, which lies in memory, so the backends are replaced after so many. */
const MOST_TABLETS = 1_000;
const FIRST_ID = 10_000;

/** Real backends in namespaces of their own. They are started when they are first needed. */
export class RealBackends implements BackendGroup {
  version = '';
  readonly #launch: Launch;
  readonly #logFile: string | undefined;
  readonly #hasDiskFaults: boolean;
  #nodes: Nodes | undefined;
  #tablets = 0;

  /** @param logFile gets the warnings of all backends */
  constructor(launch: Launch, logFile: string | undefined, hasDiskFaults: boolean) {
    this.#hasDiskFaults = hasDiskFaults;
    this.#launch = launch;
    this.#logFile = logFile;
  }

  async withSessions<Table extends TableKind, Result>(
    tables: readonly Table[],
    use: (session: TabletSession, table: Table) => Promise<Result>,
  ): Promise<readonly Result[]> {
    if (this.#tablets > MOST_TABLETS) await this.close();
    const nodes = this.#nodes ?? (await this.#start());
    const barrier = new Barrier<Launcher>(tables.length);
    const running = tables.map((each) =>
      use(new RealSession(nodes, barrier, each, FIRST_ID + 2 * this.#tablets++), each),
    );
    const { gone } = nodes.supervisor;
    try {
      return await Promise.race([Promise.all(running), gone.then(({ why }) => Promise.reject(new GoneError(why)))]);
    } catch (error) {
      const ending = await within(DYING_MS, gone, undefined);
      await this.close();
      if (ending?.isCrash) throw new BackendCrash(ending.why);
      throw error instanceof TargetError ? error : new TargetError('unable', String(error));
    }
  }

  async close(): Promise<void> {
    const nodes = this.#nodes;
    this.#nodes = undefined;
    this.#tablets = 0;
    await nodes?.supervisor.close();
  }

  async #start(): Promise<Nodes> {
    const [log, hasDiskFaults] = [this.#logFile, this.#hasDiskFaults];
    if (hasDiskFaults) await expectFaultyDisks();
    const supervisor = new Supervisor(this.#launch, {
      cloneMs: 0,
      logFiles: log ? [log, log] : undefined,
      hasDiskFaults,
    });
    const nodes = new Nodes(supervisor, durabilitySettings(this.#launch.folder, 'be'));
    this.#nodes = nodes;
    await nodes.start();
    this.version = nodes.at(1).version;
    return nodes;
  }
}
