import { profiles } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { type AsyncAdapter, type Capability, checks, type Incident } from '../adapter.ts';
import { memoryAdapter } from '../memory.ts';
import { stubStepping } from './doubles.ts';

/** How far a scenario has come. */
export interface Moment {
  readonly command: Command;
  /** Those before it. */
  readonly earlier: readonly Command[];
  /** 0 for the usual one. */
  readonly schedule: number;
}

/** What the checks report after a command. */
export type Reporting = (moment: Moment & { readonly isLast: boolean }) => readonly Incident[];

const transcript = {
  version: 'main-0000000',
  configuration: ['heartbeat_timeout_second = 3'],
  statements: [[{ sql: 'CREATE DATABASE d' }]],
};

export const nullPointer: Incident = {
  check: 'exception',
  kind: 'NullPointerException in ReportHandler.sync',
  message: 'a tablet report ended with NullPointerException',
  stacks: [
    {
      title: 'ReportHandler',
      frames: [
        'com.starrocks.leader.ReportHandler.sync(ReportHandler.java:7)',
        'com.starrocks.leader.ReportHandler.<init>(ReportHandler.java:3)',
      ],
    },
  ],
  facts: { thread: 'ReportHandler' },
};

export const lockCycle: Incident = {
  check: 'cycle',
  kind: 'Bin, Database',
  message: 'Bin and Database are taken in both orders',
  stacks: [
    { title: 'one holds Bin and wants Database', frames: ['Bin.erase(Bin.java:1)'] },
    { title: 'another holds Database and wants Bin', frames: ['Database.drop(Database.java:2)'] },
  ],
};

/** Reports these after each command of a kind. */
export function upon(kind: Command['do'], ...incidents: readonly Incident[]): Reporting {
  return ({ command }) => (command.do === kind ? incidents : []);
}

/**
 * The reference in the place of a stepped frontend that is watched from inside.
 *
 * @param answer how a command ends, where that is not left to the reference.
 */
export function inspectedAdapter(report: Reporting, answer?: (moment: Moment) => Outcome | undefined): AsyncAdapter {
  const reference = memoryAdapter(profiles['documented-3.4']);
  const open: AsyncAdapter['open'] = async (topology) => {
    const session = reference.open(topology);
    let moment: Moment | undefined;
    let schedule = 0;
    return {
      apply: async (command) => {
        moment = { command, earlier: moment === undefined ? [] : [...moment.earlier, moment.command], schedule };
        return (
          answer?.(moment) ?? (reference.capabilities.has(command.do) ? session.apply(command, []) : { kind: 'done' })
        );
      },
      observe: async () => session.observe(),
      inspect: async (isLast) => ({
        checked: checks,
        incidents: moment === undefined ? [] : report({ ...moment, isLast }),
      }),
      reschedule: async (number) => {
        schedule = number;
      },
      close: async () => undefined,
    };
  };
  const commands = [...reference.capabilities].filter((each) => each !== 'laws' && each !== 'choices');
  return {
    ...{ mode: 'async', target: 'frontend:/fe?clock=virtual', profile: reference.profile, open },
    capabilities: new Set<Capability>([...commands, 'inspection']),
    law: async (call) => reference.law(call),
    close: async () => undefined,
    stepping: { ...stubStepping, afresh: async (use) => ({ result: await use(open), exceptions: [], transcript }) },
  };
}
