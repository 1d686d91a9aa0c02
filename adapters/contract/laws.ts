import type { Rules } from '../../model/replication/rules.ts';
import type { RestoreFileAnswer } from '../../model/restore/file/file.ts';

/** What a target's reading of a cluster_snapshot.yaml comes to (Appendix of the snapshot document). */
export type ReadRestoreFile = (text: string, leaderHost: string | null) => RestoreFileAnswer;

/** The decisions behind the laws. */
export interface Laws extends Rules {
  readonly readRestoreFile: ReadRestoreFile;
}

/** The pure decisions that a target may expose, as law files and `chaos.law` name them. */
export const lawNames = [
  'quorumSize',
  'loadSucceeds',
  'updateVersions',
  'diagnose',
  'isDead',
  'compareTasks',
  'raisePriority',
  'timeoutMs',
  'clampSlots',
  'capacityCoefficient',
  'loadScore',
  'classifyLoad',
  'readRestoreFile',
] as const;
export type LawName = (typeof lawNames)[number];

export type LawArguments<Name extends LawName> = Parameters<Laws[Name]>;

/** The answer to that law, or to any law. */
export type LawAnswer<Name extends LawName = LawName> = ReturnType<Laws[Name]>;

/** One question to a pure decision of the target. */
export interface LawCall {
  readonly law: LawName;
  readonly args: readonly unknown[];
}
