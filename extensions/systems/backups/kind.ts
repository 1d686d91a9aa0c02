import type { Kind } from '../kind.ts';
import { bugsOf } from './bugs.ts';
import type { Backups } from './driver.ts';
import { BackupSession } from './session.ts';
import { type BackupStep, describeStep, randomStep, stepSchema } from './steps.ts';

const subjects = ['retention'] as const;

/** Backup jobs, checked by what their store holds. */
export const backups: Kind<Backups, BackupStep> = {
  name: 'backups',
  marker: 'list',
  members: {
    keep: 'count',
    keepAtMost: 'count?',
    list: 'function',
    backup: 'function?',
    intervalMs: 'count?',
    deny: 'function',
    denySome: 'function?',
    denied: 'function',
  },
  properties: [
    { id: 'SN-1', title: 'while the store works, the job finishes new snapshots', subjects },
    { id: 'SN-2', title: 'a snapshot can be restored until newer ones replace it', subjects },
    { id: 'SN-4', title: 'old snapshots are deleted once newer ones are finished', subjects },
    { id: 'SN-5', title: 'what a failed upload or deletion leaves is cleaned up later', subjects },
    { id: 'SP-3', title: 'every listed snapshot can be restored', subjects },
  ],
  stepSchema,
  problems: ({ backup, intervalMs, keep, keepAtMost = keep }) => [
    ...((backup === undefined) === (intervalMs === undefined) ? ['it must have either backup() or intervalMs'] : []),
    ...(keepAtMost < keep ? ['keepAtMost must not be less than keep'] : []),
  ],
  lacking: (step, driver) => (step.do === 'denySome' && !driver.denySome ? ['denySome'] : []),
  maxSteps: 6,
  bugs: bugsOf,
  steps: randomStep,
  describe: describeStep,
  attach: (driver, run) => new BackupSession(driver, run),
};
