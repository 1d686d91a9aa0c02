/**
 * Plays scenarios in simulated worlds of this thread. The driver and the kit's own session run as one more simulated
 * process, the client, so steps, histories and checks are the same code as on real processes.
 */

import { TargetError } from '../../../../adapters/adapter.ts';
import { installSimulator } from '../../../../adapters/simulator/install.ts';
import { SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import { installPrograms } from '../../../../adapters/simulator/programs/install.ts';
import { keepPatchesOf, noteBuiltins, withoutSharedPatches } from '../../../../adapters/simulator/programs/patches.ts';
import { confine } from '../../../../adapters/simulator/programs/refusals.ts';
import { firstDifference, type Trace, type TraceEvent } from '../../../../adapters/simulator/trace.ts';
import { World } from '../../../../adapters/simulator/world.ts';
import { messageOf } from '../../../../fixtures/errors.ts';
import { clip } from '../../../../reports/text.ts';
import { installFiles } from '../../../host/simulatedDisk/index.ts';
import { CLIENT, SimulatedMachine } from '../../drivers/simulatedMachine.ts';
import type { HistoryEvent } from '../../history/events.ts';
import { headerOf } from '../header.ts';
import { Instance } from '../instance.ts';
import { misspellings } from '../plan.ts';
import { expectPlayable } from '../playable.ts';
import { type Histories, RecordedSystem, type Recording } from '../recordedSystem.ts';
import { diagramOf, HISTORY_LINE } from './diagram.ts';
import type { LoopGuard } from './loopGuard.ts';
import {
  asProblem,
  type Description,
  type PlayOrder,
  type PlayResult,
  type Simulation,
  type WorldOpening,
} from './orders.ts';

/** Opens a new system. It is called within the client, and may load the driver anew there. */
export type OpenInWorld = (...size: [number?]) => unknown;

const LONGEST_QUOTE = 300;

/** The one history of a world. */
class HistoryInMemory implements Histories {
  readonly place = {};
  readonly lines: string[] = [];
  readonly shown: string[] = [];
  readonly #name: string;
  readonly #trace: Trace | undefined;

  constructor(name: string, trace: Trace | undefined) {
    this.#name = name;
    this.#trace = trace;
  }

  begin(): string {
    return this.#name;
  }

  append(_name: string, event: HistoryEvent): void {
    this.lines.push(`${JSON.stringify(event)}\n`);
    this.#trace?.record({ node: CLIENT, kind: HISTORY_LINE, text: event.type, id: this.lines.length });
  }

  flush(): void {}

  keepFirst(_name: string, shown: readonly string[]): void {
    this.shown.push(...shown);
  }
}

/** A run of a scenario, with all that tells it from another. */
interface Witnessed {
  readonly result: PlayResult;
  readonly lines: readonly string[];
  readonly trace: readonly TraceEvent[];
}

function differenceOfHistories(first: readonly string[], second: readonly string[]): string | undefined {
  const longer = first.length > second.length ? first : second;
  const nth = longer.findIndex((_, each) => first[each] !== second[each]);
  const quote = (line = 'no further event'): string => clip(line.trim(), LONGEST_QUOTE);
  return nth < 0 ? undefined : `the first run had ${quote(first[nth])}, where the second had ${quote(second[nth])}`;
}

/** The trace itself is too large to be sent to another thread. */
function withDiagrams({ result, lines, trace }: Witnessed): PlayResult {
  const { run } = result;
  if (run?.account === undefined) return result;
  const history = lines.map((line): HistoryEvent => JSON.parse(line));
  const diagrams = run.account.proofs.map((proof, nth) =>
    diagramOf({ trace, history, client: CLIENT, message: run.violations[nth]?.message ?? '', proof }),
  );
  return { ...result, run: { ...run, diagrams } };
}

/** The worlds of one driver. */
export class Worlds implements Simulation {
  readonly #open: OpenInWorld;
  readonly #guard: LoopGuard | undefined;

  /** @param guard for a thread that nobody else can end. */
  constructor(open: OpenInWorld, guard?: LoopGuard) {
    installSimulator();
    installPrograms();
    installFiles();
    noteBuiltins();
    this.#open = open;
    this.#guard = guard;
  }

  describe(opening: WorldOpening): Promise<Description> {
    return withoutSharedPatches(() => this.#describe(opening));
  }

  #describe(opening: WorldOpening): Promise<Description> {
    const describing = this.#within(this.#newWorld(opening.seed, false), opening, async ({ kind, driver }) => {
      const header = headerOf(kind, driver, { checked: [], settleMs: driver.settleMs });
      // A header has only the members that the kit knows.
      const untestedParts = [...(driver.untestedParts ?? []), ...misspellings(kind, driver)];
      return { header: { ...header, driver: JSON.parse(JSON.stringify({ ...header.driver, untestedParts })) } };
    });
    return describing.catch((error: unknown) => ({ problem: asProblem(error) }));
  }

  async play(order: PlayOrder): Promise<PlayResult> {
    const first = await this.#witness(order, false);
    const [violation] = [first.result, ...first.result.strays].flatMap(({ run }) => run?.violations ?? []);
    if (violation === undefined) return first.result;
    const second = await this.#witness(order, true);
    const difference = differenceOfHistories(first.lines, second.lines);
    if (difference === undefined) return withDiagrams(second);
    // The traces of two runs part where the cause is, and their histories only where a client notices it.
    const cause = firstDifference(second.trace, (await this.#witness(order, true)).trace) ?? difference;
    const message =
      `the system is not deterministic, so ${violation.property} (${violation.kind}) does not count and gets no ` +
      `fixture. The same scenario with the same seed ran differently: ${cause}. Look for state that outlives a start, ` +
      'such as a variable beside the driver, or for input from outside the simulation';
    return { ...first.result, run: undefined, strays: [], problem: { message } };
  }

  #newWorld(seed: number, traced: boolean): World {
    return new World({ seed, traced, isWatched: this.#guard !== undefined });
  }

  #witness(order: PlayOrder, traced: boolean): Promise<Witnessed> {
    return withoutSharedPatches(() => this.#playOnce(order, traced));
  }

  async #playOnce(order: PlayOrder, traced: boolean): Promise<Witnessed> {
    const { scenario, seed, nodes, checked, origin, playing } = order;
    const world = this.#newWorld(seed, traced);
    const files = new HistoryInMemory(order.file, world.trace);
    const recording: Recording = { files, checked, origin, working: new Set(), strays: [] };
    const outcome = await this.#within(world, order, async (instance) => {
      expectPlayable(scenario, instance);
      const system = new RecordedSystem(instance, nodes, recording);
      // The world ends with all its processes, so a slow or failing `close` of the driver would tell nothing.
      return system.play(scenario, { ...playing, isOver: () => false }).finally(() => system.end());
    }).then(
      (run) => ({ run: run && { ...run, seed } }),
      (error: unknown) => ({ problem: asProblem(error) }),
    );
    const { lines, shown } = files;
    const strays = recording.strays.map((each) => ({ ...each, run: { ...each.run, seed } }));
    const result = { ...outcome, strays, history: lines.join(''), shown, working: [...recording.working] };
    return { result, lines, trace: world.trace?.events ?? [] };
  }

  async #within<T>(world: World, opening: WorldOpening, work: (instance: Instance) => Promise<T>): Promise<T> {
    const { nodes, nemesis, failedMethods } = opening;
    const machine = new SimulatedMachine(world);
    const client = new SimulatedProcess(world, CLIENT);
    client.onUncaught = (error) => {
      const advice = "catch its promises, and listen to the 'error' events of its clients";
      world.fail(new TargetError('unable', `the driver left an error unhandled: ${messageOf(error)}; ${advice}`));
    };
    confine(client);
    keepPatchesOf(client);
    const open = () => machine.open(() => (nodes === undefined ? this.#open() : this.#open(nodes)), nemesis);
    const run = (): Promise<T> => {
      const { promise, resolve } = Promise.withResolvers<T>();
      client.deliver(() => resolve(Instance.open(open, () => false, { failedMethods }).then(work)));
      return world.run(promise);
    };
    try {
      return await (this.#guard?.around(run) ?? run());
    } finally {
      world.end();
    }
  }
}
