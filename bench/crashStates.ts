/** What it costs to check one crash state, beside the store's own start and read, and what memory many states take. */
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { withNemesis } from '../extensions/systems/drivers/withFaults.ts';
import type { HistoryEvent } from '../extensions/systems/history/events.ts';
import { Journal } from '../extensions/systems/history/journal.ts';
import { loadDriver } from '../extensions/systems/loading/load.ts';
import { Instance } from '../extensions/systems/runner/instance.ts';
import type { SystemDriver } from '../extensions/systems/scenarios/driver.ts';
import { observed } from '../extensions/systems/stores/crashPoints/observations.ts';
import { type CrashPointsStep, FAULT } from '../extensions/systems/stores/crashPoints/step.ts';
import type { Store } from '../extensions/systems/stores/driver/store.ts';
import { median } from './wholeCommands.ts';

/** The figures of one driver. */
export interface StateCost {
  readonly states: number;
  /** The median time from `start` until the application and each node have answered a read, on the store's own files. */
  readonly bareMs: number;
  /** The median time from one state to the next: building it, starting, reading, judging and stopping. */
  readonly stateMs: number;
  /** The memory in use after a hundred states or a quarter of the time, and at the end. */
  readonly memory: readonly { readonly states: number; readonly mb: number }[];
}

const BARE_STARTS = 10;
const isOver = (): boolean => false;
const isStore = (driver: SystemDriver): driver is Store => 'write' in driver;

function usedMb(): number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  // The first collection only queues the release of buffers.
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return Math.round((10 * (heapUsed + arrayBuffers)) / 2 ** 20) / 10;
}

async function untilAnswered(read: () => unknown): Promise<void> {
  for (;;) {
    try {
      await read();
      return;
    } catch {
      await sleep(2);
    }
  }
}

async function bareStarts(driver: Store): Promise<readonly number[]> {
  const times: number[] = [];
  while (times.length < BARE_STARTS) {
    await Promise.all(driver.nodes.map((node) => driver.stop(node)));
    const beganMs = performance.now();
    await Promise.all(driver.nodes.map((node) => driver.start(node)));
    await untilAnswered(() => driver.read());
    if (driver.nodes.length > 1)
      await Promise.all(driver.nodes.map((node) => untilAnswered(() => driver.readNode?.(node))));
    times.push(performance.now() - beganMs);
  }
  return times;
}

/** Tries states for some seconds. The store's own starts are timed before and after, so that a changing load shows in both. */
export async function stateCost(file: string, seconds: number): Promise<StateCost> {
  const system = await Instance.open(withNemesis((await loadDriver(file)).open, FAULT), isOver);
  try {
    const { driver, kind } = system;
    if (!isStore(driver) || driver.crashPoints === undefined) throw new Error(`${file} cannot have crash points`);
    const journal = new Journal('bench');
    const times: number[] = [];
    const memory: StateCost['memory'][number][] = [];
    let lastMs: number | undefined;
    let firstMs: number | undefined;
    const onEvent = (event: HistoryEvent): void => {
      journal.take(event);
      const isState = observed.trial.in(event) !== undefined;
      if (!isState && observed.searched.in(event) === undefined) return;
      firstMs ??= event.atMs;
      if (isState && lastMs !== undefined) times.push(performance.now() - lastMs);
      const isDue = memory.length === 0 && (event.atMs > firstMs + 250 * seconds || times.length === 100);
      if (isDue || !isState) memory.push({ states: times.length + 1, mb: usedMb() });
      lastMs = performance.now();
    };
    const play = async (steps: readonly CrashPointsStep[]): Promise<void> => {
      const options = { checked: ['DK-1', 'DK-2'], slack: 1, isOver, onEvent };
      const { obstacle } = await system.play({ system: kind.name, steps }, options);
      if (obstacle !== undefined) throw new Error(obstacle);
    };
    await play([]);
    const before = await bareStarts(driver);
    await play([{ do: FAULT, nodes: ['node1'], ms: 1000 * seconds }]);
    const bareMs = median([...before, ...(await bareStarts(driver))]);
    return { states: times.length + 1, bareMs, stateMs: median(times), memory };
  } finally {
    await system.close();
  }
}
