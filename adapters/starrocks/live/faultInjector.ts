import type { Command, CommandKind } from '../../../model/scenario.ts';

/** The backend that a fault is about, as the system itself names it. */
export interface FaultyBackend {
  /** The scenario's name. */
  readonly name: string;
  readonly id: string;
  readonly host: string;
  readonly heartbeatPort: number;
  /** The tablet that the fault is about, if it is about one of which the backend has a replica. */
  readonly tabletId?: string;
  /** In a batch the tablets of the scenario, to which a fault of its own is to keep. */
  readonly onlyTablets?: readonly string[];
  /** Many scenarios use it at once. */
  readonly isSharedByScenarios?: true;
}

/** A fault cannot be made at this place or moment, and nothing has happened. The scenario goes on. */
export class FaultRefused extends Error {}

/**
 * How faults come over a running system that has no procedures for them: commands on its hosts, its containers, a control
 * port. Whoever starts a system for the kit brings its own.
 */
export interface FaultInjector {
  /** Commands that it can carry out; others are never drawn. */
  readonly commands: ReadonlySet<CommandKind>;
  /**
   * Makes a fault, or ends one.
   *
   * @param command one of {@link commands}.
   * @param backend whom it is about; undefined when it is about no backend.
   * @throws TargetError `unable` when it did not work, with what the system said.
   */
  inject(command: Command, backend: FaultyBackend | undefined): Promise<void>;
  /**
   * Stops the whole cluster and starts it from a snapshot; present when `restore` is among {@link commands}.
   *
   * @param file path of the cluster_snapshot.yaml. It holds keys of the object store, and is there only meanwhile.
   * @param host of the leader FE, which reads the file.
   * @throws TargetError `unable` when it did not work; nobody knows then what has become of the cluster.
   */
  restore?(file: string, host: string): Promise<void>;
  /** What carries out a command, in words for a message that asks to correct it. */
  nameOfInjector?(kind: CommandKind): string;
  /**
   * Waits until the faults in force are seen to bite.
   * @throws TargetError `unable` when one does not.
   */
  confirm?(): Promise<void>;
  /** Waits for a moment at which the command may be carried out. */
  prepare?(command: Command): Promise<void>;
  /**
   * Ends on these backends what a run on another machine may have left; present when its faults can outlast a run.
   * @returns the faults that were ended
   */
  readonly sweep?: ((backends: readonly FaultyBackend[]) => Promise<readonly string[]>) | undefined;
  /** Ends every fault that it has made, also of an earlier run that was killed. */
  heal(): Promise<void>;
}
