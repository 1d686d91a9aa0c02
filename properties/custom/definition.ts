import type { Capability, Observation, TabletView } from '../../adapters/adapter.ts';
import { toArray } from '../../model/util/vector.ts';
import type { Level, SharedDataStep, Step, Suite } from '../questions/index.ts';

/** One command on a cluster with replicas, with what a client saw before and after it. */
export type ReplicaStep = Pick<Step, 'index' | 'command' | 'outcome' | 'before' | 'after' | 'profile'>;

/** The same on a cluster with shared data. */
export type SnapshotStep = Pick<SharedDataStep, keyof ReplicaStep | 'beforeMs' | 'afterMs'>;

/** What a custom property tells its results to. */
export interface Report {
  /** There was something to check. A property that never says so is vacuous, and does not pass. */
  exercised(): void;
  /**
   * The property does not hold.
   * @param kind names the bug, without ids or numbers: each kind is shrunk and reported once.
   * @param message what was seen this time.
   */
  violated(kind: string, message: string): void;
}

/** Called after every step. It must be synchronous and deterministic, and must not change what it is given. */
export type Check<S = ReplicaStep> = (step: S, report: Report) => void;

interface Described {
  /** Such as `X-1` or `X-rack-spread`. No property of the kit begins with `X-`. */
  readonly id: `X-${string}`;
  /** The promise, in one sentence. */
  readonly title: string;
  /** `must` when absent: a run that never exercises it gives no certificate. */
  readonly level?: Level;
  /** What a target must be able to do for the property to be checked. */
  readonly needs?: readonly Capability[];
  /** One failure counts also in real time, where it must otherwise come again. */
  readonly conclusive?: boolean;
  /** The kinds of its failures that mean lost rows. They are judged even on a subject that a known deviation has damaged. */
  readonly losesRows?: readonly string[];
}

/** `start` gives a fresh check for each scenario, which can remember earlier steps. */
export type Checking<S> =
  { readonly check: Check<S>; readonly start?: never } | { readonly start: () => Check<S>; readonly check?: never };

type SharedDataSuite = 'snapshot' | 'restore' | 'retention';

/** A promise of your own system. It is checked whenever the scenarios of its suite run, which is `replication` when absent. */
export type CustomProperty =
  | (Described & { readonly suite?: Exclude<Suite, SharedDataSuite> } & Checking<ReplicaStep>)
  | (Described & { readonly suite: SharedDataSuite } & Checking<SnapshotStep>);

/** A custom property is defined wrongly, or its code has failed. That says nothing about the target. */
export class CustomPropertyError extends Error {
  override readonly name = 'CustomPropertyError';
}

/** Whether an id is of the form that is reserved for custom properties. */
export function isCustomId(id: string): boolean {
  return /^X-[A-Za-z0-9-]{1,30}$/.test(id);
}

/** The tablets of all tables that exist. */
export function tabletsOf({ tablets }: Observation): readonly TabletView[] {
  return toArray(tablets).filter((tablet) => tablet !== undefined);
}
