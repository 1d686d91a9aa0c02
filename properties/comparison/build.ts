import { type Adapter, type AsyncAdapter, type Hits, TargetError } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { isNote, judgedOf, type OnStep, probed, runAsync, runSync, seeded } from '../campaign/index.ts';
import { newJudge, type Property } from '../judging/index.ts';
import { type Look, type Trace, traceOf } from './trace.ts';

/** Another way to take the free choices, from the command with this index on. */
export interface Schedule {
  /** From 1. */
  readonly number: number;
  readonly from: number;
}

/** So many decisions a command gets under another schedule, each below a number that all small counts divide. */
const decisions = { count: 64, below: 5040 };

/** One side of a comparison. */
export class Build {
  readonly adapter: Adapter;
  readonly profile: Profile;
  readonly properties: readonly Property[];
  readonly #judged: readonly Property[];

  /** @throws TargetError if its time passes by itself, so that no two runs are alike */
  constructor(adapter: Adapter, profile: Profile, properties: readonly Property[]) {
    if (!adapter.capabilities.has('virtualTime'))
      throw new TargetError('unable', `${adapter.target} has no virtual clock, so its runs cannot be compared`);
    this.adapter = adapter;
    this.profile = adapter.inForce?.name === profile.name ? adapter.inForce : profile;
    this.properties = properties;
    this.#judged = judgedOf(this);
  }

  /** Whether it can be made to take its free choices in other ways. */
  get hasSchedules(): boolean {
    return this.adapter.stepping !== undefined || this.adapter.capabilities.has('choices');
  }

  /** Runs a scenario without judging it. */
  run(scenario: Scenario, schedule?: Schedule): Promise<Trace> {
    return this.#trace(scenario, [], schedule);
  }

  /** Runs a scenario, and notes the promises that it breaks. */
  judge(scenario: Scenario, schedule?: Schedule): Promise<Trace> {
    return this.#trace(scenario, this.#judged, schedule);
  }

  /** The same as `judge`, and tells what has run of its code if it has probes. */
  measure(scenario: Scenario, onHits: (hits: Hits) => void): Promise<Trace> {
    return this.#trace(scenario, this.#judged, undefined, probed(this.adapter, onHits));
  }

  async #trace(
    given: Scenario,
    properties: readonly Property[],
    schedule: Schedule | undefined,
    adapter = this.adapter,
  ): Promise<Trace> {
    const judge = newJudge(properties, this.profile);
    const looks: Look[] = [];
    const onStep: OnStep = (command, outcome, before, seen) => {
      looks.push(...(looks.length === 0 ? [{ seen: before }] : []), { seen, after: { command, outcome } });
      return undefined;
    };
    const scenario = schedule === undefined ? given : withOtherChoices(given, schedule);
    if (adapter.mode === 'sync') runSync(adapter, scenario, judge, onStep);
    else
      await runAsync(rescheduled(adapter, schedule), scenario, judge, onStep, undefined, true).catch(blaming(adapter));
    return traceOf(
      looks,
      judge.failures.filter((failure) => !isNote(this, failure)),
    );
  }
}

/** A message must say which of the two builds it is about. */
function blaming({ target }: Adapter): (error: unknown) => never {
  return (error) => {
    if (error instanceof TargetError && !error.message.includes(target)) error.message = `${target}: ${error.message}`;
    throw error;
  };
}

function withOtherChoices(scenario: Scenario, { number, from }: Schedule): Scenario {
  const random = seeded(number);
  const drawn = () => Array.from({ length: decisions.count }, () => random.below(decisions.below));
  return {
    ...scenario,
    choices: scenario.commands.map((_, nth) => (nth < from ? (scenario.choices[nth] ?? []) : drawn())),
  };
}

function rescheduled(adapter: AsyncAdapter, schedule: Schedule | undefined): AsyncAdapter {
  if (schedule === undefined || adapter.stepping === undefined) return adapter;
  const open: AsyncAdapter['open'] = async (...given) => {
    const session = await adapter.open(...given);
    let applied = 0;
    return {
      ...session,
      apply: async (command, choices) => {
        if (applied === schedule.from) await session.reschedule?.(schedule.number);
        applied += 1;
        return session.apply(command, choices);
      },
    };
  };
  return { ...adapter, open };
}
