import { type Designed, withDesign } from '../model/design.ts';
import type { Profile } from '../model/profile.ts';
import type { Run } from '../model/recall.ts';
import { tabletRuns, tabletRunsBy } from '../model/replication/recall.ts';
import { type Rules, referenceRules } from '../model/replication/rules.ts';
import type { State } from '../model/replication/state.ts';
import type { StepResult } from '../model/replication/step.ts';
import { type RestoreFileRules, referenceRestoreFileRules } from '../model/restore/file/rules.ts';
import type { Command, Outcome } from '../model/scenario.ts';
import { sharedDataRuns, sharedDataRunsBy } from '../model/snapshot/recall.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../model/snapshot/rules.ts';
import { at } from '../model/util/vector.ts';
import {
  allCapabilities,
  type Capability,
  type LawCall,
  type Laws,
  type Observation,
  type ReadRestoreFile,
  type SyncAdapter,
  type SyncSession,
} from './adapter.ts';
import { answerRestoreFile } from './clusterSnapshotFile/read.ts';
import { sharedDataSession } from './memorySharedData.ts';
import { withEffects } from './planted/effects.ts';
import { withSnapshotEffects } from './planted/snapshots.ts';
import { firstObservation, nextObservation, noTouch } from './views.ts';

const everything: ReadonlySet<Capability> = new Set(allCapabilities);

/** The decisions by which a system works; where nothing is said they are the reference's. A mutant is one. */
export interface Behaviour extends Designed {
  readonly rules?: Rules;
  readonly snapshotRules?: SnapshotRules;
  readonly restoreFileRules?: RestoreFileRules;
  /** It is to get the scenarios of a stepped frontend. */
  readonly isDense?: boolean;
  /** It is one of many that each run a scenario once, so it keeps no steps for the next run. */
  readonly isForgetful?: boolean;
}

/**
 * The model itself as a target: the reference when nothing of its behaviour is given, a mutant when some of it is.
 * `target` is its name in reports.
 */
export function memoryAdapter(
  given: Profile,
  {
    design,
    rules = referenceRules,
    snapshotRules = referenceSnapshotRules,
    restoreFileRules = referenceRestoreFileRules,
    isDense,
    isForgetful,
  }: Behaviour = {},
  target = 'memory',
): SyncAdapter {
  const profile = withDesign(given, design);
  const tablets = rules === referenceRules ? tabletRuns : tabletRunsBy(withEffects(rules), isForgetful);
  const sharedData =
    snapshotRules === referenceSnapshotRules
      ? sharedDataRuns
      : sharedDataRunsBy(withSnapshotEffects(snapshotRules), isForgetful);
  let laws: Laws | undefined;
  return {
    mode: 'sync',
    target,
    profile: profile.name,
    capabilities: everything,
    takesSkew: true,
    ...(profile.design && { inForce: profile }),
    ...(isDense === true && { isDense }),
    isSound:
      rules === referenceRules &&
      snapshotRules === referenceSnapshotRules &&
      restoreFileRules === referenceRestoreFileRules,
    open: (topology) =>
      topology.sharedData === undefined
        ? new MemorySession(tablets.begin(topology, profile))
        : sharedDataSession(snapshotRules, sharedData.begin(topology, profile)),
    law: (call) => {
      laws ??= { ...rules, readRestoreFile: readerOf(restoreFileRules, profile) };
      return answer(laws, call);
    },
  };
}

/** The answer of a pure decision; the arguments are the kit's own and have the types of the law. */
export function answer(laws: Laws, { law, args }: LawCall): unknown {
  const decision: (...values: never[]) => unknown = laws[law];
  return Reflect.apply(decision, undefined, [...args]);
}

/** How a system with these decisions reads a cluster_snapshot.yaml. */
export function readerOf(rules: RestoreFileRules, profile: Profile): ReadRestoreFile {
  return (text, leaderHost) => answerRestoreFile(text, { leaderHost: leaderHost ?? undefined, rules, profile });
}

/** Keeps the views beside the state, so that an observation renews only what a step touched. */
class MemorySession implements SyncSession {
  #state: State;
  #shown: State;
  readonly #run: Run<State, StepResult>;
  #touched = noTouch;
  #observation: Observation;
  readonly #indices = new Map<string, number>();

  constructor(run: Run<State, StepResult>) {
    this.#run = run;
    this.#state = run.start;
    this.#shown = run.start;
    this.#observation = firstObservation(this.#state, this.#indices);
  }

  apply(command: Command, choices: readonly number[]): Outcome {
    const result = this.#run.keep(this.#run.attempt(command, choices));
    this.#state = result.state;
    if (result.touched.size > 0) this.#touch(result.touched);
    return result.outcome;
  }

  observe(): Observation {
    const touched = this.#touched;
    this.#observation = nextObservation(this.#state, this.#shown, this.#observation, touched);
    for (let ordinal = this.#shown.tablets.size; ordinal < this.#state.tablets.size; ordinal += 1) this.#index(ordinal);
    this.#shown = this.#state;
    this.#touched = noTouch;
    return this.#observation;
  }

  #touch(ordinals: ReadonlySet<number>): void {
    this.#touched = [...(this.#touched.length === 0 ? ordinals : new Set([...this.#touched, ...ordinals]))];
  }

  #index(ordinal: number): void {
    const tablet = at(this.#state.tablets, ordinal);
    if (tablet !== undefined) this.#indices.set(String(tablet.id), ordinal);
  }
}
