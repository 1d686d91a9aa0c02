import type { Observation } from '../../../../adapters/adapter.ts';
import type { Command } from '../../../../model/scenario.ts';

/** What the plan puts to the test, the core promises first. */
export const subjects = [
  'write quorum',
  'incremental or full clone',
  'reads during a repair',
  'removal of the right replica',
  'timeouts and dead backends',
  'clone slots',
  'repair hints',
  'balancing',
  'load score',
  'counts of the views',
  'single-snapshot retention',
  'restores',
  'publication of loads',
  'order of tasks',
  'leaders, backends and disks that go',
] as const;
export type Subject = (typeof subjects)[number];

/** A state of the cluster in which a wrong decision must show. */
export interface Situation {
  readonly subject: Subject;
  /** As the certificate tells it; no two situations of a subject have the same name. */
  readonly name: string;
  /** The properties that must have something to judge there. */
  readonly judgedBy: readonly string[];
  /** Whether the looks around a command show it, where those properties also judge elsewhere. What they judge from then on counts. */
  readonly shows?: (before: Observation, after: Observation) => boolean;
}

/** Commands during which situations must come about. */
export interface Stage {
  readonly situations: readonly Situation[];
  readonly commands: readonly Command[];
}

/** What happens in an episode. A command by itself only prepares. */
export type Script = readonly (Command | Stage)[];

/** Names the situations of one subject. */
export function about(subject: Subject) {
  return (name: string, judgedBy: string | readonly string[], shows?: Situation['shows']): Situation => ({
    subject,
    name,
    judgedBy: [judgedBy].flat(),
    ...(shows === undefined ? {} : { shows }),
  });
}

/** The commands during which these situations must come about. */
export function expecting(situations: Situation | readonly Situation[], ...commands: readonly Command[]): Stage {
  return { situations: [situations].flat(), commands };
}

/** A script in which every command is part of a stage. */
export function stagesOf(script: Script): readonly Stage[] {
  return script.map((line) => ('do' in line ? { situations: [], commands: [line] } : line));
}
