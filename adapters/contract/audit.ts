import type { Activity } from '../../model/commands/unmodelled.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import type { Order } from './details.ts';
import type { Inspection } from './inspection.ts';
import type { Inventory } from './inventory.ts';

/** What the backends have stored for a transaction. */
export interface Write {
  readonly transactionId: number;
  /** For each bucket of each physical partition, by the id of that. */
  readonly rows: ReadonlyMap<number, readonly (readonly string[])[]>;
  readonly stored: readonly Readonly<Record<'tabletId' | 'backendId', number>>[];
}

/** What a client has got whose leader has died. */
export const unanswered: Outcome = {
  kind: 'listed',
  results: [{ columns: ['Answer'], rows: [['none: the leader has died']] }],
};

/** A table as the views showed it last. */
export interface ShownTable {
  readonly name: string;
  readonly partitions: readonly string[];
  readonly tabletIds: readonly number[];
  readonly replicaIds: readonly number[];
}

/** What a system offers whose catalog and stored rows can be read from inside. It judges nothing. */
export interface Audited {
  /** How many times longer than with the kit's timings it may take. */
  readonly slowness: number;
  nowMs(): number;
  /** Undefined while a thread is held in the middle of its work. A catalog that has not changed is the same object. */
  inventory(): Promise<Inventory | undefined>;
  tables(): readonly ShownTable[];
  hasBackend(name: string): boolean;
  /** The backend that a command names, and the tablets that it concerns there. */
  copiesHitBy(command: Command): readonly [backendId: number, tabletIds: readonly number[]];
  /** False only if the leader's index of tablets is known to lack this one. */
  mayBeIndexed(tabletId: number): Promise<boolean>;
  /** Lists the label of the load of each row. */
  read(table: string): Promise<Outcome>;
  /** The same label for a stored row. */
  labelOf(row: string): string;
  /** Carries out a command without reading the views. */
  act(command: Command): Promise<Outcome>;
  /** Lets time pass, and reads the views. */
  wait(seconds: number): Promise<void>;
  /** Ends every fault and every open load. */
  endFaults(): Promise<void>;
  /** Puts back what the scenario has configured. */
  undoSettings(): Promise<void>;
}

/** Checks the core promises in one scenario. The session tells it what happens. */
export interface Audit {
  /** Has a command carried out, and audits the cluster after it. */
  around(command: Command, apply: () => Promise<Outcome>): Promise<Outcome>;
  noteOrder(order: Order): void;
  noteWrite(write: Write): void;
  noteNewLeader(): void;
  /** Lets time pass, and tells what is under way then. */
  activitiesAfter(seconds: number): Promise<readonly Activity[]>;
  /** Carries out the action `settle`. */
  settle(): Promise<Outcome>;
  /** What has been found since the last call. */
  inspect(): Inspection;
  /** What holds of every incident from now on. */
  readonly facts: Readonly<Record<string, true>>;
  readonly tablesByFact: NonNullable<Inspection['tablesByFact']>;
}

/** Begins the audit of a scenario. An adapter is given it, since adapters know no properties. */
export type StartAudit = (target: Audited) => Audit;
