/** One thing that happened while commands were under way. */
export interface Happening {
  readonly atMs: number;
  /** `changes`: a timer that belongs to none of the commands has changed what the system shows. */
  readonly is: 'begins' | 'waits' | 'answers' | 'changes';
  /** Which of the commands, from 0; absent for `changes`. */
  readonly call?: number;
  /** For `waits`: the delay of the timer that it has set. */
  readonly delayMs?: number;
  /** For `waits`: where in the user's code it has set that. Reading it is slow. */
  readonly place?: string;
}

/** How commands went that were under way together, or one beside which the system did work of its own. */
export interface Interleaving<Look> {
  /** In their order. */
  readonly happenings: readonly Happening[];
  /** With shared data, each different state that was seen between the first beginning and the last answer. */
  readonly looks: readonly Look[];
}
