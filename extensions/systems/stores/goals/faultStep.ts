/** Declares `FaultStep`, the form of a scenario step that begins or ends a fault on some nodes. */

/** A step that begins or ends a fault. A scenario names nodes by their roles; an action gets their names. */
export interface FaultStep {
  readonly do: string;
  readonly nodes: readonly string[];
}
