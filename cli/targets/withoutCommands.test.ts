import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { inspectedAdapter, upon } from '../../adapters/testing/inspected.ts';
import { executeScenario } from '../../engine/index.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { incidentProperties } from '../../properties/incidents.ts';
import { exits } from '../exits.ts';
import { run } from '../program.ts';
import { profileValue } from '../values.ts';
import { openTarget, parseTarget } from './registry.ts';
import { withoutCommands } from './withoutCommands.ts';

const profile = profileValue('documented-3.4');
const query = { do: 'query', table: 't1' } as const;

test('what --without names is neither drawn nor carried out', async () => {
  const wishes = { without: ['query', 'readReplica'] } as const;
  const { adapter } = await openTarget(parseTarget('memory', {}), profile, false, wishes);
  const asked = ['query', 'readReplica', 'load'] as const;
  expect(asked.map((kind) => adapter.capabilities.has(kind))).toEqual([false, false, true]);
  if (adapter.mode !== 'sync') expect.unreachable();
  const session = adapter.open({ backends: [{ name: 'b1', disks: [] }] });
  expect(() => session.apply(query, [])).toThrow('the scenario holds query, which --without leaves out');
  expect(session.apply({ do: 'advance', seconds: 1 }, [])).toEqual({ kind: 'done' });
});

test('a command that there is not is refused with the nearest one', async () => {
  let said = '';
  const stderr = { write: (more: string) => (said += more) };
  const code = await run(['certify', '--without', 'query,readReplicas'], { stdout: stderr, stderr, env: {} });
  expect([code, said]).toEqual([exits.usage, expect.stringContaining("'readReplicas' (did you mean readReplica?)")]);
});

test('what is left out forbids no certificate, and is named in it', { tags: 'long' }, async () => {
  const out = tempFolder();
  let said = '';
  const stdout = { write: (more: string) => (said += more) };
  const options = [
    '--suite',
    'replication',
    '--without',
    'query,readReplica',
    '--runs',
    '60',
    '--verbose',
    '--jobs',
    '1',
    '--out',
    out,
  ];
  const code = await run(['certify', ...options], { stdout, stderr: stdout, env: {} });
  expect([code, said]).toEqual([
    exits.conforms,
    expect.stringMatching(/not checked, .*left\sout\sby\s+--without\squery,readReplica/s),
  ]);
});

test('the checks inside a target go on with --without', async () => {
  const incident = { check: 'exception', kind: 'null pointer', message: 'in a report' } as const;
  const target = await openTarget(parseTarget('memory', {}), profile, false);
  const { adapter } = withoutCommands({ ...target, adapter: inspectedAdapter(upon('query', incident)) }, ['load']);
  const scenario = testScenario([query], {
    profile: profile.name,
    topology: { backends: [{ name: 'b1', disks: [] }] },
  });
  expect((await executeScenario(adapter, scenario, incidentProperties, profile)).failures).toMatchObject([
    { property: 'EX-1' },
  ]);
});
