/**
 * Lists the checks of a backup job, each with its checker and with the ids and titles of the properties that it judges.
 */

import type { Check, Exemption, SystemProperty } from '../../scenarios/check.ts';
import type { Backups } from '../driver.ts';
import { goalsOf } from '../goals.ts';
import type { BackupStep } from '../steps.ts';
import { costs } from './costs.ts';
import { coverage } from './coverage.ts';
import { facts } from './facts.ts';
import { pairs } from './pairs.ts';
import { cleanUp, progress } from './progress.ts';
import { ownership, readability, restores, safety, success } from './safety.ts';

const property = (id: string, title: string): SystemProperty => ({ id, title, subjects: ['retention'] });
const againstLoss = (id: string, title: string): SystemProperty => ({ ...property(id, title), isAboutLoss: true });

function exemption(driver: Backups, id: string): Exemption | undefined {
  if (goalsOf(driver).some(({ properties }) => properties.includes(id))) return undefined;
  const whyUnmoved = driver.without?.clock;
  if (whyUnmoved && !driver.keepsAll && id !== 'SP-10') return { status: 'not checked', reason: whyUnmoved };
  const reason = driver.keepsAll && id !== 'SP-10' ? 'the job never deletes' : 'no scenario fits this system';
  return { status: 'not applicable', reason };
}

/** Fills the table of a job file. */
export const nightsLost: Check<Backups, BackupStep> = { properties: [], checker: () => costs };

/** Most scenarios decide several properties, so their goals are in `goals.ts`, and not with the checks. */
export const checks: readonly Check<Backups, BackupStep>[] = [
  { properties: [], checker: () => coverage },
  {
    properties: [
      againstLoss('SN-2', 'a snapshot can be restored until newer ones replace it'),
      property('SP-3', 'every listed snapshot can be restored'),
    ],
    checker: safety,
    exemption,
  },
  { properties: [], checker: () => readability },
  { properties: [], checker: () => restores },
  {
    properties: [againstLoss('SN-25', 'a run that reports success has made a snapshot that can be restored')],
    checker: () => success,
    exemption,
  },
  {
    properties: [againstLoss('SP-10', 'the job touches nothing that is not its own')],
    checker: () => ownership,
    exemption,
  },
  {
    properties: [
      property('SN-1', 'while the store works, the job finishes new snapshots, also after it failed or was killed'),
    ],
    checker: () => progress,
    exemption,
  },
  {
    properties: [
      property('SN-4', 'old snapshots are deleted once newer ones are finished'),
      property('SN-5', 'what a failed upload or deletion leaves is cleaned up later'),
    ],
    checker: cleanUp,
    exemption,
  },
  { properties: [], checker: () => facts },
  { properties: [], checker: () => pairs },
  nightsLost,
];
