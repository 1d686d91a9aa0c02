/** Tracks, from a history, how far an operator's procedure has come, and whether anything has interrupted it. */

import { oneOf, record, words } from '../../../../model/util/schema.ts';
import { answerOf } from '../../history/answers.ts';
import type { Follower, View } from '../../history/checker.ts';

/** What the history can say of a procedure. The last three break the promise that it leaves the store in order. */
export const milestones = [
  'step',
  'effect',
  'killed',
  'left out',
  'finished',
  'unfinished',
  'recovery fails',
  'move stays open',
  'no service',
] as const;

/** The value of an event `procedure`. */
export interface Milestone {
  readonly name: string;
  readonly is: (typeof milestones)[number];
  /** The same as a sentence. */
  readonly text: string;
}

const asMilestone = answerOf('procedure', record({ name: words, is: oneOf(milestones), text: words }));

/** A cluster sees at most one procedure. */
export class ProcedureProgress implements View {
  /** The procedure that has begun. */
  name: string | undefined;
  /** What the current event says of it. */
  reached: Milestone | undefined;
  /** Whether its command was killed, or a fault came, while it ran. */
  isInterrupted = false;
  isOver = false;

  readonly follow: Follower = (event) => {
    this.reached = event.type === 'observed' && event.what === 'procedure' ? asMilestone(event.value) : undefined;
    this.name ??= this.reached?.name;
    this.isOver ||= this.reached?.is === 'finished' || this.reached?.is === 'unfinished';
    const isRunning = this.name !== undefined && !this.isOver;
    this.isInterrupted ||= isRunning && (event.type === 'fault' || this.reached?.is === 'killed');
  };
}
