import { writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { redact } from '../../../adapters/secrets/redact.ts';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { allowsBootId, straceObstacle } from '../../host/fileSystem/index.ts';
import { withNemesis } from '../drivers/withFaults.ts';
import { Instance } from '../runner/instance.ts';
import type { Step } from '../scenarios/check.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import type { CrashPointsStep } from '../stores/crashPoints/step.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import type { StoreFile } from './file.ts';
import { commandStore } from './open.ts';

/** No machine is this slow. A test that needs the deadline to pass runs on a simulated clock. */
const SETTLE_SECONDS = 120;

/** The store of a file with these keys. Its commands begin in `$DATA`. */
function storeOf(store: StoreFile) {
  const path = join(tempFolder(), 'store.yaml');
  const inData = (command: string): string => `cd "$DATA"; ${command}`;
  writeFileSync(path, JSON.stringify({ ...store, write: inData(store.write), read: inData(store.read) }));
  return commandStore(path);
}

async function playOn(open: () => unknown, steps: readonly Step[]) {
  const system = await Instance.open(open, () => false);
  const checked = propertiesOf(system.kind).map(({ id }) => id);
  return system
    .play({ system: system.kind.name, steps }, { checked, slack: 1, isOver: () => false })
    .finally(() => system.close());
}

const play = (store: StoreFile, ...steps: readonly Step[]) => playOn(withNemesis(storeOf(store), undefined), steps);

/** The commands take no time, and the kit's waits take no real time. That suits steps without a background load. */
function playInFakeTime(store: StoreFile, ...steps: readonly Step[]) {
  let calls = 0;
  async function counted<Result>(call: () => Result | Promise<Result>): Promise<Result> {
    calls += 1;
    try {
      return await call();
    } finally {
      calls -= 1;
    }
  }
  const countedMember = (member: unknown) =>
    typeof member === 'function' ? (...args: unknown[]) => counted(() => member(...args)) : member;
  const open = async () => {
    const members = Object.entries(await counted(storeOf(store)));
    return Object.fromEntries(members.map(([name, member]) => [name, countedMember(member)]));
  };
  return inFakeTime(
    () => playOn(open, steps),
    () => calls > 0,
  );
}

const eachLine = (body: string): string => `while read -r id value; do ${body} && echo $id; done`;
const SAVE = 'echo "$id $value" >.new && sync .new && mv .new $id && sync .';
const sound = { write: eachLine(SAVE), read: 'set -- [wk]*; [ ! -e "$1" ] || cat "$@"', settleSeconds: SETTLE_SECONDS };

const crashPoints: CrashPointsStep = { do: 'crash-points', nodes: ['node1'], sample: 8 };
/** A search for one form ends at its first finding. */
const toAFinding: CrashPointsStep = { do: 'crash-points', nodes: ['node1'], form: 'any' };
const kill = { do: 'restart', nodes: ['node1'] };
const write = { do: 'write' };

describe.skipIf(await straceObstacle())('a store of two commands', () => {
  test('that is sound keeps its values, overwrites and deletions', async () => {
    const store = { ...sound, write: eachLine(`if [ "$value" ]; then ${SAVE}; else rm $id && sync .; fi`) };
    const steps = [{ do: 'startWriters' }, kill, write, crashPoints];
    const { violations, obstacle, checks } = await play({ ...store, valueBytes: 5000, overwrites: true }, ...steps);
    expect([violations, obstacle]).toEqual([[], undefined]);
    expect([...checks.keys()]).toEqual(expect.arrayContaining(['DU-1', 'DK-1', 'DK-2']));
  });

  test('has no password of its commands in a message', async () => {
    const read = 'client() { echo "$*"; }; client redis-cli -a Pw-of-a-command';
    const said = await play({ ...sound, read }, write).then(JSON.stringify, String);
    expect(redact(said)).toContain('redis-cli -a ***');
  });

  test('is caught if it ignores a deletion', async () => {
    const store = { ...sound, write: eachLine(`if [ "$value" ]; then ${SAVE}; fi`), valueBytes: 20, overwrites: true };
    expect((await playInFakeTime(store)).violations).toMatchObject([{ property: 'DU-1' }]);
  });

  test.each([
    ['is sound', 'mv .all base; : >log', []],
    ['refuses to compact nothing', '[ -s .all ] && mv .all base && : >log', []],
    ['keeps its old base if the new one is empty', '[ ! -s .all ] || mv .all base; : >log', [{ property: 'DU-1' }]],
  ])('is emptied between two compactions: it %s', async (_, replace, expected) => {
    const list = `touch base log; awk '{ all[$1] = $2 } END { for (id in all) if (all[id]) print id, all[id] }' base log`;
    const store = { write: eachLine('echo $id $value >>log'), read: list, valueBytes: 20, overwrites: true };
    const compact = `cd "$DATA"; ${list} >.all; ${replace}`;
    const { violations, situations } = await playInFakeTime({ ...store, compact }, write, { do: 'deleteAll' });
    expect(violations).toMatchObject(expected);
    expect([...situations.keys()]).toContain('emptied');
  });

  test('may refuse to compact, and then serves on', async () => {
    const store = { write: 'echo $ID >>log', read: 'cat log', compact: 'exit 1' };
    const compaction = { do: 'compact', ms: 100 };
    const { violations, obstacle } = await playInFakeTime(store, compaction, write);
    expect([violations, obstacle]).toEqual([[], undefined]);
  });

  // Each compaction ends only once it has seen the write that is sent after its call.
  const UNTIL_WRITTEN = 'until [ -e w2 ]; do sleep 0.01; done';
  test.each<Partial<StoreFile>>([
    { onlineCompaction: 'command', compact: `cd "$DATA"; ${UNTIL_WRITTEN}` },
    {
      onlineCompaction: 'line',
      write: `while read -r id; do if [ $id = compact ]; then { ${UNTIL_WRITTEN}; echo $id; } & else ${SAVE} && echo $id; fi; done`,
    },
  ])('compacts beside its writes by a $onlineCompaction', async (online) => {
    const store = await storeOf({ ...sound, ...online })();
    onTestFinished(async () => void (await store.close()));
    await store.write('w1');
    await Promise.all([store.compact?.(), store.write('w2')]);
    expect([typeof store.compact, await store.read()]).toEqual(['function', ['w1', 'w2']]);
  });

  test('is caught by a kill if it saves only when its input ends', async () => {
    const hoarding = 'while read -r id; do all="$all $id"; echo $id; done; for id in $all; do echo $id >$id; done';
    const { violations } = await playInFakeTime({ ...sound, write: hoarding }, write, kill);
    expect(violations).toMatchObject([{ property: 'DU-1' }]);
  });

  test.each([
    ['expires', 4, 'the lock is held', []],
    ['never expires', 1e9, 'the lock is held', [{ property: 'WQ-12' }]],
    ['is not the stated cause', 4, 'bad block', [{ property: 'WQ-12' }]],
  ])('that a killed process leaves with a lock is waited for only while that may help: it %s', async (...row) => {
    const [, tries, error, violations] = row;
    const refuse = `echo >>lock; [ $(wc -l <lock) -ge ${tries} ] || { echo ${error} >&2; exit 1; }`;
    const locking = (command: string) => `if [ -e lock ]; then ${refuse}; fi; : >lock; ${command}; rm lock`;
    const store = { write: locking(sound.write), read: locking(sound.read), settleSeconds: 5 };
    expect((await playInFakeTime(store, write, kill)).violations).toMatchObject(violations);
  });

  test.each([
    ['Removed orphaned lock (ids.lock)', []],
    ['w1x 7Fq', [{ property: 'WQ-6' }]],
  ])('may print a sentence when it recovers, but no garbled id: %s', async (line, violations) => {
    const noting = `[ ! -e open ] || : >crashed; : >open; ${sound.write}; rm open`;
    const store = { ...sound, write: noting, read: `[ ! -e crashed ] || echo '${line}'; ${sound.read}` };
    expect((await playInFakeTime(store, { do: 'read' }, write, kill)).violations).toMatchObject(violations);
  });

  test('runs once for each id with $ID, and is caught if it does not sync', async () => {
    const store = { ...sound, setup: 'touch "$DATA/ids"', write: 'echo $ID >>ids', read: 'cat ids' };
    const { violations } = await play(store, toAFinding);
    expect(violations).toMatchObject([
      { property: 'DK-1', message: expect.stringContaining('before its data was synced') },
    ]);
  });

  test('that never syncs is told so, and gets no story of two crashes', async () => {
    const store = { ...sound, setup: 'touch "$DATA/ids"', write: eachLine('rm -f idle; echo $id >>ids; : >idle') };
    const { violations } = await play({ ...store, read: "grep -ax 'w[0-9]*' ids || :" }, crashPoints);
    expect(violations).toMatchObject([{ advice: expect.stringContaining('before a write is acknowledged, sync') }]);
  });

  test('with a budget need keep only its older writes', async () => {
    const append = `exec 3>>ids; ${eachLine('echo "[$id]" >&3')}`;
    const store = { ...sound, read: "grep -aoP '\\[\\Kw\\d+(?=])' ids", budget: { lostMs: 2000 } };
    const syncing = `touch ids; (while sleep 0.2; do sync ids; done) & ${append}`;
    const passed = await play({ ...store, write: syncing }, crashPoints);
    expect([passed.violations, passed.obstacle]).toEqual([[], undefined]);
    const { violations } = await play({ ...store, write: append }, toAFinding);
    expect(violations).toMatchObject([{ property: 'DK-1' }]);
  });

  test.runIf(allowsBootId(userInfo()))(
    'that trusts its unsynced data until the next boot sees a new boot after a power loss',
    async () => {
      // The index is never synced. The note of its boot is, and says whether the index must be rebuilt.
      const rebuild = 'for each in w*; do [ ! -e $each ] || echo $each; done >index; echo $now >boot; sync boot .';
      const open = (boot: string) => `now=$(${boot}); [ "$now" = "$(cat boot 2>&-)" ] || { ${rebuild}; }`;
      const storeWith = (boot: string) => ({
        write: `${open(boot)}; ${eachLine(': >$id && sync . && printf "\\n$id" >>index')}`,
        read: `${open(boot)}; grep -ax 'w[0-9]*' index | sort -u`,
        settleSeconds: SETTLE_SECONDS,
      });
      const passed = await play(storeWith('cat /proc/sys/kernel/random/boot_id'), crashPoints);
      expect([passed.violations, passed.obstacle]).toEqual([[], undefined]);
      expect((await play(storeWith('echo same'), toAFinding)).violations).toMatchObject([{ property: 'DK-1' }]);
    },
  );

  test('is said to garble its data if a read has a part of a value', async () => {
    const inPlace = eachLine('echo "$id $value" >$id && sync $id .');
    const store = { write: inPlace, read: 'grep -ah ^w w*', valueBytes: 4200, settleSeconds: SETTLE_SECONDS };
    const { violations } = await play(store, toAFinding);
    expect(violations).toMatchObject([{ property: 'DK-1', kind: 'data is garbled' }]);
  });

  test.each<[string, Partial<StoreFile>, RegExp]>([
    ['prints something else', { write: eachLine('echo saved') }, /`write` printed "saved" in place of the id w1/],
    ['prints nothing', { write: 'true' }, /`write` ended without printing an id/],
    ['fails', { write: 'echo no such module >&2; exit 3' }, /exit code 3: no such module/],
    ['keeps nothing in $DATA', { write: eachLine('true') }, /`write` has left no file in \$DATA/],
    ['reads more than ids', { read: 'echo "(w1,)"' }, /`read` printed "\(w1,\)", but each line must be one id/],
    ['cannot be set up', { setup: 'exit 2' }, /`setup` ended with exit code 2/],
  ])('gets a message if it %s', async (_, keys, message) => {
    await expect(playInFakeTime({ ...sound, ...keys })).rejects.toThrow(message);
  });
});
