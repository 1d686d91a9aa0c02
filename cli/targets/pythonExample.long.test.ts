import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { isWhole, sampled } from '../../adapters/testing/effort.ts';
import { checkRequestForm } from '../../fixtures/schemas.ts';
import { exits } from '../exits.ts';
import { certify, tabletproof } from '../testing/judging.ts';

const example = fileURLToPath(new URL('../../examples/python', import.meta.url));
const isPythonThere = spawnSync('python3', ['--version']).status === 0;

/** So many of the planted faults are tried; each costs a campaign. */
const triedFaults = Number(process.env.TABLETPROOF_TEST_EXAMPLE_FAULTS ?? 1);

const common = ['--seed', '2', '--runs', '16', '--shrink', '0', '--format', 'json'];
/** Few scenarios in which everything that must be judged comes up. */
const drawn = ['--suite', 'replication', ...common];

interface Fault {
  readonly what: string;
  readonly file: string;
  /** A text that is there once, and what takes its place. */
  readonly right: string;
  readonly wrong: string;
  /** Properties of which at least one must fail. */
  readonly caughtBy: readonly string[];
}

const faults: readonly Fault[] = [
  {
    what: 'keeps the slots of clones that time out',
    file: 'scheduler.py',
    right: 'end.disk.free_slots += 1',
    wrong: 'end.disk.free_slots += state != "TIMEOUT"',
    caughtBy: ['SL-2', 'SL-4'],
  },
  {
    what: 'copies only the newest load',
    file: 'scheduler.py',
    right: 'if version <= task.version}',
    wrong: 'if version == task.version}',
    caughtBy: ['CL-3', 'CL-4', 'CL-10'],
  },
  {
    what: 'counts replicas that could not store a load',
    file: 'cluster.py',
    right: 'if replica.id in load.stored_on and replica.backend.running',
    wrong: 'if replica.backend.running',
    caughtBy: ['WQ-7', 'WQ-11', 'WQ-13'],
  },
  {
    what: 'takes no slot at the source',
    file: 'scheduler.py',
    right: 'end.disk.free_slots -= 1',
    wrong: 'end.disk.free_slots -= end is task.destination',
    caughtBy: ['SL-2', 'SL-3'],
  },
  {
    what: 'leaves unfinished replicas behind',
    file: 'scheduler.py',
    right: 'if task.destination.state == "CLONE":',
    wrong: 'if task.destination.state == "CLONE" and state != "TIMEOUT":',
    caughtBy: ['CL-9'],
  },
  {
    what: 'copies from replicas that lag',
    file: 'scheduler.py',
    right: 'replica.backend.alive and not self._is_behind(tablet, replica)',
    wrong: 'replica.backend.alive and replica.state != "CLONE"',
    caughtBy: ['SC-13', 'CL-3', 'CL-10'],
  },
  {
    what: 'puts replicas on backends that are being emptied',
    file: 'records.py',
    right: 'return self.alive and not self.decommissioned',
    wrong: 'return self.alive',
    caughtBy: ['SC-11'],
  },
  {
    what: 'removes replicas while loads write to them',
    file: 'scheduler.py',
    right: 'task.awaited & set(self.cluster.loads)',
    wrong: 'task.awaited & set()',
    caughtBy: ['SC-18'],
  },
  {
    what: 'waits for ever for clones',
    file: 'scheduler.py',
    right: 'ran_ms >= TIMEOUT_MS',
    wrong: 'ran_ms >= 100 * TIMEOUT_MS',
    caughtBy: ['SC-9', 'SC-24'],
  },
  {
    what: 'asks a majority for one replica only',
    file: 'decisions.py',
    right: '"MAJORITY": majority(replication_num)',
    wrong: '"MAJORITY": 1',
    caughtBy: ['WQ-1', 'WQ-3'],
  },
];

const keepsSnapshots: Fault = {
  what: 'keeps the snapshots that newer ones replace',
  file: 'snapshots.py',
  right: 'self.delete_all_but(job)',
  wrong: 'pass',
  caughtBy: ['SN-4', 'SN-5'],
};

const keepsComputeNodes: Fault = {
  what: 'ignores the compute nodes in the file of a restore',
  file: 'restores.py',
  right: 'catalog.compute_nodes = compute_nodes',
  wrong: 'pass',
  caughtBy: ['RS-11'],
};

type Edit = Pick<Fault, 'file' | 'right' | 'wrong'>;

const answersInFull: Edit = {
  file: 'main.py',
  right: '"changes": changes(cluster.observation(), told)',
  wrong: '"observation": cluster.observation()',
};

/** Certifies a copy of the example with these edits. Temporary folders have one name in what is said. */
async function certifyWith(edits: readonly Edit[], args: readonly string[]): Promise<{ code: number; out: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-python-'));
  try {
    cpSync(example, folder, { recursive: true });
    for (const { file, right, wrong } of edits)
      writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(right, wrong));
    const { code, out } = await certify(`stdio:python3 ${folder}/main.py`, args);
    return { code, out: out.replace(/tabletproof-(?:python|target)-\w+/g, 'FOLDER') };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The properties that fail when the example has this fault. */
async function failuresWith(fault: Fault, args: readonly string[]): Promise<readonly string[]> {
  const { code, out } = await certifyWith([fault], args);
  expect(code).toBe(exits.violates);
  return JSON.parse(out)
    .properties.filter(({ verdict }: { verdict: string }) => verdict === 'fail')
    .map(({ id }: { id: string }) => id);
}

describe.skipIf(!isPythonThere)('the example in Python', () => {
  it.runIf(isWhole)('gets the default certificate', { timeout: 1_800_000 }, async () => {
    const { code, out, err } = await certify(`stdio:python3 ${example}/main.py`, ['--verbose']);
    expect(out).toMatch(/^conforms/m);
    expect(out).toMatch(/^SC-5 \(never rises\) differs from StarRocks, where the priority of a waiting task rises/m);
    expect([code, err]).toEqual([exits.conforms, '']);
  });

  it('passes doctor, although it shows only the documented paths of SHOW PROC', async () => {
    const { code, out } = await tabletproof(['doctor', '--target', `stdio:python3 ${example}/main.py`]);
    expect(code, out).toBe(exits.conforms);
  });

  const ofSharedData = [
    ['snapshot', 'SN-4', keepsSnapshots],
    ['restore', 'RS-11', keepsComputeNodes],
  ] as const;
  it.each(sampled(ofSharedData, 1))('is caught in the suite %s by %s', async (suite, property, fault) => {
    expect(await failuresWith(fault, ['--suite', suite, '--property', property, ...common])).toContain(property);
  });

  it.each([
    ['replication', faults.slice(3, 4), isWhole ? [] : ['--property', 'SL-2', '--length', '60']],
    ['snapshot', [keepsSnapshots], isWhole ? [] : ['--property', 'SN-4']],
  ])('gets the same report on %s whether it answers with changes or in full', async (suite, planted, narrowing) => {
    const args = ['--suite', suite, ...common, '--runs', '4', '--shrink', '3', ...narrowing];
    const withChanges = await certifyWith(planted, args);
    expect(withChanges.code).toBe(exits.violates);
    expect(await certifyWith([...planted, answersInFull], args)).toEqual(withChanges);
  });

  it.each(sampled(['nowMs', 'backends', 'tables', 'running', 'slots'], 2))(
    'is told when it leaves out the changes of %s, and is accused of nothing else',
    async (field) => {
      const forgets = {
        file: 'main.py',
        right: '!= told.get(name)',
        wrong: `!= told.get(name) and (not told or name != "${field}")`,
      };
      const { code, out } = await certifyWith([forgets], drawn);
      expect(out).toMatch(new RegExp(`left out a change.* /${field}\\b`));
      expect(code).toBe(exits.unknown);
    },
  );

  it('answers what docs/reference/protocol.md shows', () => {
    const page = readFileSync(new URL('../../docs/reference/protocol.md', import.meta.url), 'utf8');
    const [, conversation = ''] = /```text\n(> {"id":1,"ask":"hello".*?)```/s.exec(page) ?? [];
    const linesOf = (who: string): string[] =>
      conversation.split('\n').flatMap((line) => (line.startsWith(`${who} `) ? [line.slice(2)] : []));
    const asked = linesOf('>');
    for (const line of asked) expect(checkRequestForm(JSON.parse(line))).toHaveProperty('value');
    const { stdout } = spawnSync('python3', [`${example}/main.py`], { input: asked.join('\n'), encoding: 'utf8' });
    const answers = stdout.trim().split('\n');
    const shown = linesOf('<').map((line) => new RegExp(`^${line.split('...').map(escaped).join('.*')}$`));
    expect(answers.length).toBe(asked.length);
    expect(shown.length).toBe(asked.length);
    for (const [nth, form] of shown.entries()) expect(answers[nth]).toMatch(form);
    const [, tables = ''] = /`tables` of the observation is:\n\n```json\n(.*?)```/s.exec(page) ?? [];
    expect(JSON.parse(answers[3] ?? '').changes.tables).toEqual(JSON.parse(tables));
  });

  it('has each text that a fault replaces once', () => {
    for (const { file, right } of [...faults, keepsSnapshots, keepsComputeNodes, answersInFull])
      expect(readFileSync(join(example, file), 'utf8').split(right).length, right).toBe(2);
  });

  it.each(faults.slice(0, triedFaults))(
    'is caught when it $what',
    async (fault) => {
      const failing = await failuresWith(
        fault,
        triedFaults > 1 ? drawn : [...drawn, '--property', fault.caughtBy.join()],
      );
      expect(
        failing.filter((id) => fault.caughtBy.includes(id)),
        failing.join(),
      ).not.toEqual([]);
    },
    600_000,
  );
});

/** A text as a regular expression finds it. */
function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
