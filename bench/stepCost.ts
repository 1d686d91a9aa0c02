import type { SyncSession } from '../adapters/adapter.ts';
import { type Judge, newJudge } from '../engine/index.ts';
import { load, wait } from '../model/commands/script.ts';
import type { Profile } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import {
  coldPartitions,
  coldTable,
  hotBackend,
  hotPartitions,
  hotTable,
  type LargeCluster,
  largeCluster,
  newHotTable,
  withoutMoves,
} from './largeCluster.ts';
import { median, processorMs } from './rounds.ts';
import type { Setting } from './variant.ts';

/** What a command costs in a cluster of this many tablets: medians over rounds of the mean of a fixed mix of commands. */
export interface StepCost {
  readonly tablets: number;
  /** Processor time for the model's step alone, in microseconds. */
  readonly stepUs: number;
  /** The same for the step, the look at what it changed, and the judgement. */
  readonly judgedUs: number;
  /** What was found wrong with the reference. */
  readonly failures: readonly string[];
}

const noChoices: readonly number[] = [];

/** How many rounds are measured at least, however long they take. */
const fewestRounds = 3;

/**
 * Measures the cost of a step in clusters of these sizes, for about so long in all; the first half only warms up. The clusters take
 * turns round by round, so that none of them meets a warmer compiler or a busier machine than the others.
 */
export function stepCosts(setting: Setting, sizes: readonly number[], timeMs: number): StepCost[] {
  const meters = sizes.map((tablets) => meterOf(setting, tablets));
  const startMs = processorMs();
  for (let round = 0, counted = 0; counted < fewestRounds || processorMs() - startMs < timeMs; round += 1) {
    const counts = round > 0 && processorMs() - startMs > timeMs / 2;
    for (const meter of meters) meter.measure(round, counts);
    if (counts) counted += 1;
  }
  return meters.map((meter) => meter.result());
}

function meterOf(setting: Setting, tablets: number) {
  const cluster = largeCluster(setting.profile, tablets);
  const judge = newJudge(setting.properties, setting.profile);
  const take = judged(cluster.session, judge);
  // The judge has to know what the cluster was told, or it would look for moves that cannot come.
  take(withoutMoves);
  const measured: RoundCost[] = [];
  return {
    measure: (round: number, counts: boolean): void => {
      for (const { command, choices } of cleanUp(round, setting.profile)) take(command, choices);
      const cost = costOf(mixOf(cluster, round), take);
      if (counts) measured.push(cost);
    },
    result: (): StepCost => ({
      tablets,
      stepUs: median(measured.map(({ stepUs }) => stepUs)),
      judgedUs: median(measured.map(({ judgedUs }) => judgedUs)),
      failures: judge.failures.map(({ property, message }) => `${property}: ${message}`),
    }),
  };
}

/** What the mix of commands has cost in one round, in microseconds a command. */
type RoundCost = Pick<StepCost, 'stepUs' | 'judgedUs'>;

/** Takes and judges a command, and tells how long its step took, in milliseconds. */
type Take = (command: Command, choices?: readonly number[]) => number;

function judged(session: SyncSession, judge: Judge): Take {
  let before = session.observe();
  return (command, choices = noChoices) => {
    const startMs = processorMs();
    const outcome = session.apply(command, choices);
    const stepMs = processorMs() - startMs;
    const after = session.observe();
    judge.feed(command, outcome, before, after);
    before = after;
    // A refused command costs next to nothing, so that a wrong mix would look fast.
    if (outcome.kind === 'refused') throw new Error(`${command.do} of the mix was refused: ${outcome.message}`);
    return stepMs;
  };
}

function costOf(commands: readonly Command[], take: Take): RoundCost {
  const startMs = processorMs();
  let stepMs = 0;
  for (const command of commands) stepMs += take(command);
  const judgedMs = processorMs() - startMs;
  const each = 1000 / commands.length;
  return { stepUs: stepMs * each, judgedUs: judgedMs * each };
}

/** Every round begins with a new hot table, because what a table remembers of its loads would make later rounds dearer. */
function cleanUp(round: number, profile: Profile): readonly { command: Command; choices: readonly number[] }[] {
  const drop = { command: { do: 'dropTable' as const, table: hotTable }, choices: noChoices };
  const check = { command: wait(profile.checkerIntervalMs), choices: noChoices };
  return round === 0 ? [newHotTable, check] : [drop, newHotTable, check];
}

/**
 * One round: loads and reads of hot and cold tables, and a backend that crashes, is found dead, comes back and is
 * repaired. It takes two rounds of the checker, and the backend is back before the first of them, so that nothing moves.
 */
function mixOf(cluster: LargeCluster, round: number): readonly Command[] {
  const cold = coldTable((round * 7) % cluster.coldTables);
  const query: Command = { do: 'query', table: hotTable };
  return [
    load(`l${round}-1`, hotTable, hotPartitions.slice(0, 1)),
    query,
    load(`l${round}-2`, cold, [`p${1 + (round % coldPartitions)}`]),
    wait(1_000),
    load(`l${round}-3`, hotTable, hotPartitions),
    query,
    wait(1_000),
    { do: 'crashBackend', backend: hotBackend },
    load(`l${round}-4`, hotTable, hotPartitions),
    wait(5_000),
    load(`l${round}-5`, hotTable, hotPartitions.slice(1)),
    query,
    { do: 'restartBackend', backend: hotBackend },
    wait(5_000),
    wait(8_000),
    query,
    load(`l${round}-6`, cold, [`p${1 + ((round + 1) % coldPartitions)}`]),
    wait(10_000),
    wait(10_000),
    query,
  ];
}
