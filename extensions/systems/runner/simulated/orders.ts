/** What the search asks of a simulation, and what it gets back. All of it can pass between threads. */

import { TargetError } from '../../../../adapters/adapter.ts';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { Opened } from '../../history/events.ts';
import { DriverError, MethodFailure, methodText } from '../../history/run.ts';
import type { SystemScenario } from '../../scenarios/kind.ts';
import type { SystemRun } from '../outcome.ts';
import type { Playing, Recording } from '../recordedSystem.ts';

/** How a system is opened. */
export interface WorldOpening {
  readonly seed: number;
  /** The argument of the driver's `open`. */
  readonly nodes?: number | undefined;
  /** The faults that the user has named. */
  readonly nemesis: readonly string[];
  readonly failedMethods: ReadonlyMap<string, string>;
}

/** One scenario, in a world of its own. */
export interface PlayOrder extends WorldOpening, Pick<Recording, 'checked' | 'origin'> {
  readonly scenario: SystemScenario;
  readonly playing: Pick<Playing, 'purpose' | 'run' | 'isMeasurement'>;
  /** The path of its history within the report. */
  readonly file: string;
}

/** Why a world has given no verdict. */
export interface WorldProblem {
  readonly message: string;
  /** The method of the driver that is to blame, if one is. */
  readonly method?: string;
  /** Whether the run can go on without that method, if it has never worked. */
  readonly isFailureOfMethod?: boolean;
}

/** What a scenario has shown. */
export interface PlayResult {
  readonly run?: SystemRun | undefined;
  readonly problem?: WorldProblem;
  readonly strays: Recording['strays'];
  /** As JSON lines. */
  readonly history: string;
  /** The history is worth keeping if it is the first to show one of these things. */
  readonly shown: readonly string[];
  /** The methods that have answered. */
  readonly working: readonly string[];
}

/** The members of a driver. */
export type Description = { readonly header: Opened } | { readonly problem: WorldProblem };

/** Runs worlds, one at a time. */
export interface Simulation {
  /** Opens a system only to see its driver. */
  describe(opening: WorldOpening): Promise<Description>;
  /** A scenario that breaks a promise is played twice, and gives a problem if the two runs differ. */
  play(order: PlayOrder): Promise<PlayResult>;
}

/** @throws any error that is a defect of the kit. */
export function asProblem(error: unknown): WorldProblem {
  if (error instanceof DriverError)
    return { message: error.message, method: error.method, isFailureOfMethod: error instanceof MethodFailure };
  if (error instanceof TargetError) return { message: messageOf(error) };
  throw error;
}

/** The failure of a method that a problem stands for, if it does. */
export function failedMethodIn({ message, method, isFailureOfMethod }: WorldProblem): MethodFailure | undefined {
  if (method === undefined || !isFailureOfMethod) return undefined;
  return Object.assign(new MethodFailure(method, methodText(method)), { message });
}
