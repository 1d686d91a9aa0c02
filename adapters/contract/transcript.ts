/** A statement that a system was sent. */
export interface Sent {
  readonly sql: string;
  /** The message with which it has failed. */
  readonly error?: string;
}

/** What it takes to repeat a scenario on a real system without the kit. Its texts are untrusted. */
export interface Transcript {
  readonly version: string;
  /** The lines that were added to `fe.conf`. */
  readonly configuration: readonly string[];
  /** Those of the setup, and then those of each command. */
  readonly statements: readonly (readonly Sent[])[];
}
