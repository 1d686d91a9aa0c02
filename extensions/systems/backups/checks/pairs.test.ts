/** The pairs that a report counts are those that the job has really met. */
import { expect, test } from 'vitest';
import { SystemTarget } from '../../runner/target.ts';
import { possiblePairs } from '../../scenarios/repertoire.ts';
import { inFakeTime } from '../../testing/fakeTime.ts';
import { memoryBackups } from '../../testing/memoryBackups.ts';
import { check } from '../../testing/verdicts.ts';
import type { Backups } from '../driver.ts';
import { repertoires } from '../repertoire.ts';
import type { BackupStep } from '../steps.ts';

function job(): Backups {
  const faults = [
    'refuse',
    'lose-answer',
    'kill',
    'overlap',
    'missing',
    'short-pages',
    'neighbour',
    'varied-data',
  ] as const;
  return { ...memoryBackups('controlled'), faults, firstDay: 22_000, changeData: () => true };
}

async function pairsAfter(steps: readonly BackupStep[]): Promise<readonly string[]> {
  const run = await inFakeTime(async () => {
    const target = await SystemTarget.open(job);
    const scenario = { system: 'backups', steps };
    return target.run(scenario, { purpose: 'search', isOver: () => false }).finally(() => target.close());
  });
  expect(run.violations).toEqual([]);
  return run.account?.summary.totals.pairs ?? [];
}

const backup = { do: 'backup' } as const;
const change = { do: 'change', changes: [{ is: 'null' }] } as const;
const nights = { do: 'nightsAround', boundary: 'week' } as const;
const kill = { do: 'interruptAfter', fault: 'kill', percent: 0 } as const;
const overlap = { ...kill, fault: 'overlap' } as const;
const deny = { do: 'deny', request: 'delete' } as const;

test.for<[string, readonly BackupStep[], readonly string[]]>([
  ['nothing without a fault', [change, nights, overlap], []],
  ['the step before a fault', [change, kill], ['backup/kill', 'changed-data/kill']],
  ['no earlier step', [change, backup, kill], ['backup/kill']],
  [
    'what comes before the job has recovered',
    [kill, change, nights],
    ['backup/kill', 'changed-data/kill', 'nights/kill'],
  ],
  ['nothing after that', [kill, backup, nights], ['backup/kill']],
  ['what runs under a denial', [deny, overlap, nights], ['backup/delete', 'nights/delete', 'second-run/delete']],
  ['no fault that has not struck', [nights, { do: 'interrupt', fault: 'kill', at: 999 }], []],
  ['a neighbour', [{ do: 'neighbour' }, backup, change], ['backup/neighbour', 'changed-data/neighbour']],
])('counts %s', async ([, steps, expected]) => {
  expect(await pairsAfter(steps)).toEqual(expected);
});

test('random scenarios bring about all pairs that are called possible', { tags: 'long' }, async () => {
  const { totals, findings } = await check(job, { runs: 60, scenarios: ['rotation'] });
  expect(findings).toEqual([]);
  expect(totals?.pairs).toEqual(possiblePairs(repertoires(job())[0]));
});
