import { appendFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import type { Topology } from '../../../model/scenario.ts';
import { type AsyncSession, GoneError, TargetError } from '../../adapter.ts';
import type { Boot } from '../keeper/orders.ts';
import type { Keeper } from '../keeper.ts';
import { type Jvm, startJvm } from './jvm.ts';
import { SteppingError } from './line.ts';
import { SteppedSession } from './session.ts';
import { Views } from './views.ts';

/** So long after the line to the agent has closed, the keeper has told how the frontend ended. */
const NEWS_MS = 500;
/** A frontend that is kept gets its time in such steps. */
const TICK_MS = 50;

/** How a scenario is observed: inside the JVM; so, and compared with SQL at its end; or by SQL alone. */
export type Reading = 'inside' | 'compared' | 'sql';

/** One stepped frontend, which runs one scenario at a time. */
export class Instance {
  readonly keeper: Keeper;
  readonly jvm: Jvm;
  /** False where the agent does not find the classes that run SHOW statements. */
  readonly readsInside: boolean;
  readonly #isLogged: boolean;

  /**
   * Starts a JVM in place of the keeper's last one.
   * @param isLogged frontend and backends log all that they do, which costs a search too much
   */
  static async start(keeper: Keeper, boot: Boot, isLogged: boolean): Promise<Instance> {
    const configuration = [...(isLogged ? [] : ['sys_log_level = ERROR']), ...boot.configuration];
    const jvm = await explained(keeper, startJvm(keeper, { ...boot, configuration }));
    const probe = await new Views(jvm.simulation).ask("SHOW PROC '/dbs'").catch(() => undefined);
    return new Instance(keeper, jvm, probe?.kind === 'rows', isLogged);
  }

  private constructor(keeper: Keeper, jvm: Jvm, readsInside: boolean, isLogged: boolean) {
    this.keeper = keeper;
    this.jvm = jvm;
    this.readsInside = readsInside;
    this.#isLogged = isLogged;
  }

  /** Resets it for a scenario. */
  async open(topology: Topology, reading: Reading): Promise<AsyncSession> {
    const { keeper, jvm } = this;
    const setting = {
      jvm,
      readsBySql: reading === 'sql' || !this.readsInside,
      log: (line: string) => this.#log(line),
      notOffered: keeper.notOffered,
    };
    const session = await explained(keeper, SteppedSession.open(setting, topology)).catch(withCure);
    return {
      apply: (command) => explained(keeper, session.apply(command)).catch((error) => withCure(error, command.do)),
      observe: () => session.observe(),
      reschedule: async (schedule) => void (await jvm.simulation.order('schedule', schedule)),
      confirm: async (findings) => {
        if (findings.length > 0) session.expectNoLapse();
        if (reading === 'compared') await session.expectSameBySql();
      },
      close: async () => undefined,
    };
  }

  /** Lets its time pass as the real one does, and serves other clients, for as long as it lives. */
  async runFreely(): Promise<void> {
    const { simulation } = this.jvm;
    for (;;) {
      simulation.admitOthers();
      await Promise.all([simulation.advanceTo(simulation.clock.nowMs + TICK_MS), wait(TICK_MS)]);
    }
  }

  #log(line: string): void {
    if (!this.#isLogged) return;
    const time = new Date(this.jvm.simulation.clock.nowMs).toISOString();
    appendFileSync(this.keeper.logs.files[1], `${time} ${JSON.stringify(line).slice(1, -1)}\n`);
  }
}

/** If the frontend has ended, its log says more than the line to the agent. */
function explained<T>(keeper: Keeper, work: Promise<T>): Promise<T> {
  return work.catch(async (error: unknown) => {
    if (error instanceof SteppingError) await wait(NEWS_MS);
    keeper.expectThere();
    throw error;
  });
}

function withCure(error: unknown, during = 'a reset'): never {
  if (error instanceof TargetError && !(error instanceof SteppingError)) throw error;
  const why = error instanceof Error ? error.message : String(error);
  throw new GoneError(`the frontend cannot be stepped through ${during}, so use ?clock=real: ${why}`);
}
