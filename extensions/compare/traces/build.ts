import {
  type Adapter,
  type ChangedMethod,
  DisagreementError,
  type Hits,
  TargetError,
} from '../../../adapters/adapter.ts';
import type { Survey } from '../../../engine/running/coverage.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import type { Property } from '../../../properties/questions/index.ts';
import type { Schedule } from '../../simulation/virtualTime/schedules.ts';
import { type Execution, type ExecutionOrder, execute } from './execute.ts';
import { type Trace, traceOf } from './trace.ts';

/** One side of a comparison. */
export class Build {
  readonly adapter: Adapter;
  readonly profile: Profile;
  readonly properties: readonly Property[];
  /** Its methods that the other build lacks or has otherwise, once they are known. */
  changed: readonly ChangedMethod[] = [];
  /** Receives what each measured run has hit, unless its caller takes that. */
  onHits: ((hits: Hits) => void) | undefined;
  /** Called before each run. It may throw, to end whatever work has asked for the run. */
  beforeRun: (() => void) | undefined;
  /** Receives a disagreement that the adapter has found by itself. Without it, that ends the run. */
  onDisagreement: ((error: DisagreementError) => void) | undefined;
  readonly #checked: readonly string[];

  /** @throws TargetError if its time passes by itself, so that no two runs are alike */
  constructor(adapter: Adapter, profile: Profile, properties: readonly Property[]) {
    if (!adapter.capabilities.has('virtualTime'))
      throw new TargetError('unable', `${adapter.target} has no virtual clock, so its runs cannot be compared`);
    this.adapter = adapter;
    this.profile = adapter.inForce?.name === profile.name ? adapter.inForce : profile;
    this.properties = properties;
    this.#checked = properties.map(({ id }) => id);
  }

  /** Whether it can be made to take its free choices in other ways. A restore boots a JVM, which no schedule reaches. */
  hasSchedulesFor({ commands }: Scenario): boolean {
    if (this.adapter.stepping === undefined) return this.adapter.capabilities.has('choices');
    return commands.every((command) => command.do !== 'restore');
  }

  /** Runs a scenario without judging it. */
  run(scenario: Scenario, schedule?: Schedule): Promise<Trace> {
    return this.#trace({ scenario, checked: [], schedule });
  }

  /** Runs a scenario, and notes the promises that it breaks. */
  judge(scenario: Scenario, schedule?: Schedule): Promise<Trace> {
    return this.#trace({ scenario, checked: this.#checked, schedule });
  }

  /** Runs a scenario, and notes only its incidents. */
  inspect(scenario: Scenario, schedule?: Schedule): Promise<Trace> {
    return this.#trace({ scenario, checked: incidentProperties.map(({ id }) => id), schedule });
  }

  /** The same as `judge`, and tells what has run of its code if it has probes. */
  measure(scenario: Scenario, onHits = this.onHits, survey?: Survey): Promise<Trace> {
    return this.#trace({ scenario, checked: this.#checked, isMeasured: true, survey }, onHits);
  }

  /** The same as `judge`, but cheaper: its states cannot be compared. */
  screen(scenario: Scenario, survey?: Survey): Promise<Trace> {
    return this.#trace({ scenario, checked: this.#checked, isAlone: true, survey });
  }

  /** The same as `judge`, on a fresh process if it is stepped. */
  judgeAfresh(scenario: Scenario): Promise<Trace> {
    return this.#trace({ scenario, checked: this.#checked, isFresh: true });
  }

  /** The same as `measure`, with metadata that is handed over at the first change of the leader. */
  handOver(order: Pick<ExecutionOrder, 'scenario' | 'handover' | 'schedule' | 'isFresh'>): Promise<Trace> {
    return this.#trace({ ...order, checked: this.#checked, isMeasured: true }, this.onHits);
  }

  async #trace(order: Omit<ExecutionOrder, 'profile'>, onHits?: (hits: Hits) => void): Promise<Trace> {
    this.beforeRun?.();
    const { looks, broken, incidents, hits, trails, logged, handover } = await this.#execute({
      ...order,
      profile: this.profile,
    });
    if (hits !== undefined) onHits?.(hits);
    return { ...traceOf(looks, broken, incidents), trails, logged, handover, reached: hits && this.#reached(hits) };
  }

  /** A frontend repeats some earlier scenarios before it begins the next one, which is not to blame for them. */
  async #execute(order: ExecutionOrder): Promise<Execution> {
    try {
      return await execute(this.adapter, order);
    } catch (error) {
      if (!(error instanceof DisagreementError) || this.onDisagreement === undefined) throw error;
      const { message, disagreement } = error;
      this.onDisagreement(new DisagreementError(message, { target: this.adapter.target, ...disagreement }));
      return this.#execute(order);
    }
  }

  #reached(hits: Hits): Trace['reached'] {
    return this.changed.flatMap(({ method, lines }) =>
      lines
        .flatMap(({ probe, branches }) => [probe, ...branches])
        .flatMap((probe) => hits.get(probe) ?? [])
        .map((step) => ({ method: method.name, step })),
    );
  }
}
