import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { durations } from '../../../host/durations.ts';
import { straceObstacle } from '../../../host/fileSystem/index.ts';
import { validated } from '../../drivers/validate.ts';
import { withNemesis } from '../../drivers/withFaults.ts';
import { membersIn } from '../../drivers/wrappers.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { Instance } from '../../runner/instance.ts';
import type { Playing } from '../../runner/recordedSystem.ts';
import { SystemTarget } from '../../runner/target.ts';
import type { Step } from '../../scenarios/check.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import { logStore } from '../../testing/logStore.ts';
import type { CallCrashPoints, StateChoice } from '../driver/crashPoints.ts';
import type { Replicated } from '../driver/store.ts';
import { replicated } from '../kind.ts';
import { RESTARTED_FOR_CLIENT } from './memory.ts';
import { searches as allSearches, type Search } from './observations.ts';
import { type CrashPointsStep, FAULT, type SearchParameters } from './step.ts';

/** A search for one form ends at its first finding, of whatever form. */
const TO_A_FINDING = { form: 'any' };
const BRIEFLY = { sample: 3 };

const stepOf = (parameters: SearchParameters): CrashPointsStep => ({ do: FAULT, nodes: ['node1'], ...parameters });

/** Plays steps on a new store, with all properties checked. */
async function play(open: () => Promise<Replicated>, steps: readonly Step[], out?: string) {
  const system = await Instance.open(withNemesis(open, FAULT), () => false);
  const checked = propertiesOf(system.kind).map(({ id }) => id);
  return system
    .play({ system: 'replicated', steps }, { checked, out, slack: 1, isOver: () => false })
    .finally(() => system.close());
}

const search = (flaws: readonly string[], parameters: SearchParameters, out?: string) =>
  play(() => logStore(...flaws), [stepOf(parameters)], out);

/** A store whose term rises with each start. Its client refuses a lower term than one that it has seen. */
async function withElections(flaw: string): Promise<Replicated> {
  const store = await logStore(`counts its starts and ${flaw}`);
  let latest = 0;
  async function expectLatestTerm(): Promise<void> {
    const term = await store.term();
    if (term < latest) throw new Error(`term ${term} is older than term ${latest}`);
    latest = term;
  }
  return {
    ...store,
    write: (id) => expectLatestTerm().then(() => store.write(id)),
    read: () => expectLatestTerm().then(() => store.read()),
  };
}

describe.skipIf(await straceObstacle())('crash points', () => {
  test.each<[string, Search, string, RegExp]>([
    ['never syncs', 'writes', 'DK-1', /before its data was synced: .* gone\nallowed by ext4, XFS and btrfs/],
    [
      'renames first',
      'compaction',
      'DK-1',
      /^power lost after rename\(log.new, log\), before its data was synced: [\d,]+ ack.*\nallowed by XFS/,
    ],
    ['no checksum', 'writes', 'DK-1', /which nobody wrote/],
    ['keeps a torn record', 'recovery', 'DK-1', /acknowledged writes? .* gone/],
    ['refuses a torn record', 'writes', 'DK-2', /a does not start.*the log ends amid a record/],
    ['trusts its marker', 'first-start', 'DK-2', /a does not start.*the marker is empty/],
    ['ignores a failed sync', 'failed-calls', 'DK-4', /^.*fdatasync\(log\) failed with EIO.* gone/],
    ['syncs another file', 'failed-calls', 'DK-1', /data .*was synced: .* gone/],
    ['ignores a failed write', 'failed-calls', 'DK-4', /^.*write\(log\) failed with .* gone/],
    ['appends to a fragment', 'failed-calls', 'DK-4', /^write\(log\) failed with a short count.* gone/],
    ['ignores a failed rewrite', 'failed-compaction', 'DK-4', /write\(log.new\) failed.* gone/],
    ['ignores a failed rename', 'failed-compaction', 'DK-4', /rename\(log.new, log\) failed with ENOSPC.* gone/],
    ['rotates and ignores a failed rewrite', 'failed-rotation', 'DK-4', /write\(log.new\) failed.* gone/],
    ['ignores a failed rewrite', 'failed-shutdown', 'DK-4', /write\(log.new\) failed.* gone/],
    ['ignores a failed truncation', 'failed-recovery', 'DK-4', /^ftruncate\(log\) failed with EIO.* gone/],
    ['renames first', 'shutdown', 'DK-1', /^power lost after rename\(log.new, log\).* gone/],
    ['mmap and never syncs', 'writes', 'DK-1', /gone\n.*written through mmap to log/],
  ])('a store that %s is caught during %s', async (flaw, during, property, message) => {
    const { violations } = await search([flaw], { during, ...TO_A_FINDING });
    expect(violations).toMatchObject([{ property, message: expect.stringMatching(message) }]);
  });

  test('a refusal that the user may waive is reported, and hides nothing worse', async () => {
    const gap = { property: 'DK-3', message: expect.stringMatching(/but later writes had: a does not start/) };
    const { violations } = await search(['refuses a gap and refuses a torn record'], {});
    expect(violations).toMatchObject([gap, { property: 'DK-2' }]);
  });

  test('a store that cannot start after it has ignored a failed sync is not told to waive that', async () => {
    const flaws = ['ignores a failed sync and refuses a gap'];
    const { violations } = await search(flaws, { during: 'failed-calls', ...TO_A_FINDING });
    expect(violations).toContainEqual(expect.objectContaining({ property: 'DK-4', kind: 'a server does not start' }));
    expect(violations.filter(({ message }) => message.includes('notPromised'))).toEqual([]);
  });

  test('a store that writes through mmap is judged by what its files held at each sync', async () => {
    const { violations, obstacle, facts } = await search(['mmap'], BRIEFLY);
    expect([violations, obstacle]).toEqual([[], undefined]);
    expect([...facts.keys()]).toContainEqual(expect.stringMatching(/started on [1-9].*through mmap to log/));
  });

  test('a sample in a random scenario keeps to its share of the run, and is whole when it is repeated', async () => {
    const open = withNemesis(() => logStore('none'), 'all');
    const scenario = { system: 'replicated', steps: [stepOf({ sample: 4, optional: true })] };
    const target = await SystemTarget.open(open);
    onTestFinished(() => target.close());
    const factsIn = async (how: Pick<Playing, 'purpose' | 'run'>) =>
      [...(await target.run(scenario, { ...how, isOver: () => false })).facts.keys()].join('\n');
    // The run has just begun, so the recording alone takes more than the share, and leaves none for the next scenario.
    expect(await factsIn({ purpose: 'search', run: 1 })).toContain('the sample was cut short');
    expect(await factsIn({ purpose: 'search', run: 2 })).not.toContain('started on');
    const whole = await factsIn({ purpose: 'shrink' });
    expect(whole).toContain('started on');
    expect(whole).not.toContain('cut short');
  });

  // These two mostly wait for the deadline of a store that is silent.
  test.concurrent('a store whose client refuses an earlier election gets its verdict', async () => {
    const steps = [stepOf(BRIEFLY), stepOf({ during: 'failed-calls', sample: 1 }), { do: 'write' }];
    const { violations, obstacle, facts } = await play(() => withElections('none'), steps);
    expect([violations, obstacle]).toEqual([[], undefined]);
    expect([...facts.keys()].filter((fact) => fact.includes(RESTARTED_FOR_CLIENT))).toHaveLength(2);
    // This loss needs writes that the client lets through after the folders were set back.
    const flawed = await play(
      () => withElections('appends to a fragment'),
      [stepOf({ during: 'failed-calls', ...TO_A_FINDING })],
    );
    expect(flawed.violations).toMatchObject([{ property: 'DK-4' }]);
  });

  test.concurrent('a client that refuses for good a store which was set back gets the store no violation', async () => {
    const open = async (): Promise<Replicated> => {
      const store = await logStore('none');
      let most = 0;
      async function read() {
        const ids = await store.read();
        most = Math.max(most, ids.length);
        return ids.length === most ? ids : Promise.reject(new Error('the server is stale'));
      }
      return { ...store, read };
    };
    const step = stepOf({ during: 'shutdown', ...BRIEFLY, optional: true });
    await expect(play(open, [step])).rejects.toThrow(/the server is stale.*its client seems to remember/);
  });

  test('a sound store passes each search, and then serves as before', async () => {
    const searches = allSearches.filter(
      (each) => !['catch-up', 'snapshot', 'replacement', 'failed-rotation'].includes(each),
    );
    const steps = [
      { do: 'startWriters' },
      ...searches.map((during) => stepOf({ during, ...BRIEFLY })),
      { do: 'write' },
    ];
    const { violations, obstacle, facts } = await play(() => logStore('none'), steps);
    expect([violations, obstacle]).toEqual([[], undefined]);
    const counts =
      /could leave [\d,]+ crash states; the store was started on [1-9]|cut a write short; [1-9]|no further call/;
    expect([...facts.keys()].filter((fact) => counts.test(fact))).toHaveLength(searches.length);
  });

  test("only strict POSIX demands the sync of a new file's folder", async () => {
    const parameters = { during: 'first-start' } as const;
    expect((await search(['forgets the folder'], parameters)).violations).toEqual([]);
    const { violations } = await search(['forgets the folder'], {
      ...parameters,
      ...TO_A_FINDING,
      strictPosix: true,
    });
    expect(violations[0]?.message).toContain('allowed by strict POSIX');
  });

  test("the leader's disk does not hide a follower that never syncs", async () => {
    expect((await search(['none', 'none'], BRIEFLY)).violations).toEqual([]);
    const { violations } = await search(['none', 'never syncs'], TO_A_FINDING);
    expect(violations[0]?.message).toMatch(/^on b, power lost .* and a stayed down\): .* gone/);
  });

  test('a server that refuses to start is explained by its own disk, whatever the others have lost', async () => {
    const nodeIn = ({ text }: { text: string }) => /^on (\w+)/.exec(text)?.[1];
    const blamed = { usually: new Set<unknown>(), ifRefusing: new Set<unknown>() };
    const refusing: unknown[] = [];
    const open = async () => {
      const opened = await withNemesis(() => logStore('none', 'refuses a torn record'), FAULT)();
      const driver = Object(membersIn(replicated, validated(opened).driver));
      const ask: CallCrashPoints = driver.crashPoints;
      // Each state that is tried is also explained as if b had refused it.
      const crashPoints = async (name: string, choice: StateChoice, ...more: unknown[]) => {
        if (name === 'explain') refusing.push(...more);
        if (name === 'build') {
          blamed.usually.add(nodeIn(await ask('explain', choice)));
          blamed.ifRefusing.add(nodeIn(await ask('explain', choice, 'b')));
        }
        return Reflect.apply(ask, undefined, [name, choice, ...more]);
      };
      return { ...driver, crashPoints };
    };
    // The search goes on after its finding, which may come before any state in which a has lost something.
    const { violations } = await play(open, [stepOf({})]);
    expect(violations).toMatchObject([{ message: expect.stringMatching(/^on b, .*: b does not start/) }]);
    expect([blamed.usually.has('a'), [...blamed.ifRefusing], refusing[0]]).toEqual([true, ['b'], 'b']);
  });

  test('nothing is claimed of a store that keeps its data elsewhere', async () => {
    const [flaw, reason] = ['elsewhere', "the data does not lie in the nodes' folders"];
    await expect(search([flaw], {})).rejects.toThrow(reason);
    const { violations, notChecked, situations } = await search([flaw], { optional: true });
    expect(violations).toEqual([]);
    expect(notChecked?.['DK-1']).toContain(reason);
    expect([...situations.keys()].filter((each) => each.includes('crash state'))).toEqual([]);
  });

  test('a finding replays, and its state starts without the kit', async () => {
    const [violation] = (await search(['refuses a torn record'], TO_A_FINDING, join(tempFolder(), 'report')))
      .violations;
    const replayed = await play(() => logStore('refuses a torn record'), violation?.steps ?? []);
    expect(replayed.violations[0]?.kind).toBe('a server does not start');
    const script = /sh (\S+start\.sh)/.exec(violation?.message ?? '')?.[1] ?? '';
    expect(readFileSync(join(script, '../acknowledged.txt'), 'utf8')).toMatch(/^(w\d+\n)+$/);
    const child = spawn('sh', [script], { stdio: ['ignore', 'ignore', 'pipe'] });
    const [errors] = await Promise.all([text(child.stderr), once(child, 'exit')]);
    expect(errors).toBe('the log ends amid a record\n');
  });

  test('a crash in the first start that leaves a store without writes unable to start is only noted', async () => {
    const open = () => logStore('trusts its synced marker');
    const scenarios = ['first-start'];
    const { verdict, findings, unproven } = await checkSystem(open, { nemesis: FAULT, scenarios, runs: 0 });
    expect([verdict, findings]).toMatchObject(['conforms', [{ status: 'note', failure: { property: 'DK-2' } }]]);
    expect(findings[0]?.failure.message).toMatch(/^.*so this breaks no promise/);
    expect(unproven).toEqual([]);
  });

  test('a default run leaves out the states of a store that starts too slowly, and says so', async () => {
    const { longestSearchMs } = durations.crashPoints;
    onTestFinished(() => void Object.assign(durations.crashPoints, { longestSearchMs }));
    Object.assign(durations.crashPoints, { longestSearchMs: 1 });
    const open = withNemesis(() => logStore('none'), FAULT);
    const unnamed = async () => ({ ...Object(await open()), crashPointsMs: undefined });
    const scenarios = ['crash points: writes', 'all nodes crash under load'];
    const { verdict, omitted } = await checkSystem(unnamed, { scenarios, runs: 0 });
    const reason = expect.stringMatching(/starts too slowly.*add crash-points to --nemesis/);
    expect([verdict, omitted]).toMatchObject(['conforms', ['DK-1', 'DK-2', 'DK-3'].map((id) => ({ id, reason }))]);
  });
});
