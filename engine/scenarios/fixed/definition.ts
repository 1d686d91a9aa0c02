import type { Adapter, Capability } from '../../../adapters/adapter.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';

/** The source that the findings of fixed scenarios name. */
export const FIXED_SOURCE = 'fixed';

/** A kind of bug that cannot stay hidden in some situation. */
export interface ExposedBug {
  /** It completes the sentence "This run would have caught". */
  readonly name: string;
  /** The property that it fails. */
  readonly property: string;
  /** The mutants that have it. A test holds the claim against each. */
  readonly mutants: readonly [string, ...string[]];
}

/** A bug, with the mutants that prove the claim. */
export function bug(name: string, property: string, ...mutants: ExposedBug['mutants']): ExposedBug {
  return { name, property, mutants };
}

/** A situation that the answers of a target must show. */
export interface Goal {
  /** Code and stored runs know the goal by this. */
  readonly id: string;
  readonly situation: string;
  /** The main promises that do not pass without it. */
  readonly decides: readonly string[];
  readonly exposes: readonly ExposedBug[];
  /** A conforming system may never get into it. Its promises then pass, but its bugs are not claimed. */
  readonly isOptional?: true;
}

/** What is known of a target before a scenario begins. */
export interface Setup extends Pick<Adapter, 'capabilities' | 'topology'> {
  readonly profile: Profile;
  /** A scenario gives up at once if a sound target may take longer than this for one of its steps. */
  readonly longestWaitMs: number;
}

/** Commands that are chosen one at a time, each when the target has answered the one before. */
export type Script<Result = void> = Generator<Command, Result, undefined>;

/** Why a goal was not reached. */
export interface Obstacle {
  readonly reason: string;
  /** The commands that would bring the situation about, and that the target lacks. */
  readonly unable?: readonly Capability[];
  /** The end of the run has cut the scenario short, or has left it out. */
  readonly isOutOfTime?: true;
}

/** Ends a script that cannot go on. */
export class ObstacleError extends Error implements Obstacle {
  readonly reason: string;
  readonly unable?: readonly Capability[];

  constructor(reason: string, unable: readonly Capability[] = []) {
    super(reason);
    this.reason = reason;
    if (unable.length > 0) this.unable = unable;
  }
}
