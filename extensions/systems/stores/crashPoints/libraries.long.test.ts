/** Crash points on small libraries in shell, each with one flaw of real lives and disks, and each beside its repair. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { straceObstacle } from '../../../host/fileSystem/index.ts';
import type { StoreFile } from '../../commands/file.ts';
import { commandStore } from '../../commands/open.ts';
import { validated } from '../../drivers/validate.ts';
import { withNemesis } from '../../drivers/withFaults.ts';
import { membersIn } from '../../drivers/wrappers.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { Instance } from '../../runner/instance.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import type { CallCrashPoints } from '../driver/crashPoints.ts';
import { plain } from '../kind.ts';
import { FAULT, type SearchParameters } from './step.ts';

/** The store of a file with these keys. Its commands begin in `$DATA`, and no machine is slow enough for its deadline. */
function storeOf({ write, read, compact, ...others }: StoreFile) {
  const path = join(tempFolder(), 'store.yaml');
  const inData = (command?: string) => command && `cd "$DATA"; ${command}`;
  const commands = { write: inData(write), read: inData(read), compact: inData(compact) };
  writeFileSync(path, JSON.stringify({ ...others, ...commands, settleSeconds: 120 }));
  const open = withNemesis(commandStore(path), undefined);
  return async () => validated(await open()).driver;
}

async function search(store: StoreFile, parameters: SearchParameters = {}) {
  const system = await Instance.open(storeOf(store), () => false);
  const checked = propertiesOf(system.kind).map(({ id }) => id);
  const steps = [{ do: FAULT, nodes: ['node1'], ...parameters }];
  const out = join(tempFolder(), 'report');
  return system
    .play({ system: system.kind.name, steps }, { checked, out, slack: 1, isOver: () => false })
    .finally(() => system.close());
}

/** The number before a noun in what a search says of itself. */
function countIn(facts: ReadonlyMap<string, unknown>, noun: string): number {
  return Number(new RegExp(`([\\d,]+) ${noun}`).exec([...facts.keys()].join())?.[1]?.replaceAll(',', ''));
}

const eachLine = (body: string): string => `while read -r id value; do ${body} && echo $id || exit; done`;
const LIST = 'set -- [wk]*; [ ! -e "$1" ] || cat "$@"';
const SAVE = 'echo "$id $value" >.new && sync .new && mv .new $id && sync .';
const files = { write: eachLine(SAVE), read: LIST };

/** A log whose lines never cross the border of a page. */
const APPEND = 'printf "%-31s\\n" "$id $value" >>log && sync log';
const OPEN_LOG = 'touch log; sync .';
const CUT_ZEROS = 'truncate -s $((32 * $(wc -l <log))) log; sync log';
const READ_LOG = 'touch log; tr -d "\\0" <log';
const LATEST = 'awk \'{ last[$1] = $2 } END { for (id in last) if (last[id] != "") print id, last[id] }\'';
const log = { write: `${OPEN_LOG}; ${CUT_ZEROS}; ${eachLine(APPEND)}`, read: READ_LOG };
/** It starts no program for a write, and so is quick under a long load. */
const unsynced = { write: eachLine('echo $id $value >>log'), read: READ_LOG, notPromised: { power: 'no syncs' } };
const keyed = { ...unsynced, read: `${READ_LOG} | ${LATEST}`, valueBytes: 16, overwrites: true };
const rewriting = (filter: string): string => `${READ_LOG} | ${filter} >.new && mv .new log`;

const marked = (sync: string) => ({
  write: `[ -s .ready ] || { echo v1 >.ready; sync .ready; }; ${sync}; ${files.write}`,
  read: `${LIST}; [ ! -e "$1" ] || [ -s .ready ]`,
});
const locking = (unlock: string) => ({
  write: `${unlock}; ${eachLine(`mkdir .lock && ${SAVE} && rmdir .lock`)}`,
  read: LIST,
});
const afterAnError = (next: string) => ({
  ...files,
  write: `while read -r id; do if [ $erred ]; then erred=; ${next} echo $id; elif ${SAVE}; then echo $id; else erred=1; fi; done`,
});

interface Flaw {
  readonly flaw: string;
  readonly store: StoreFile;
  readonly repaired: StoreFile;
  readonly during: NonNullable<SearchParameters['during']>;
  readonly property: string;
  readonly message: RegExp;
  /** How `reproduce.sh` begins its answer. */
  readonly symptom: string;
  /** Whether it must show on an overloaded machine too, since its command keeps ending with an error. */
  readonly showsAtAnyLoad?: boolean;
}

const flaws: readonly Flaw[] = [
  {
    flaw: 'refuses zeros at the end of its log',
    store: { ...log, read: `! grep -qaP '\\x00' log || exit; ${READ_LOG}` },
    repaired: log,
    during: 'writes',
    property: 'DK-2',
    message: /ended with zeros.*\nallowed by ext4:/,
    symptom: 'unreadable',
  },
  {
    flaw: 'appends to such zeros',
    store: { write: `${OPEN_LOG}; ${eachLine(APPEND)}`, read: "touch log; grep -aP '^w' log || :" },
    repaired: { ...log, read: "touch log; grep -aP '^w' log || :" },
    during: 'writes',
    property: 'DK-1',
    message: /ended with zeros.*started again to take writes.* gone/,
    symptom: 'lost',
  },
  {
    flaw: 'trusts what a killed process has not synced',
    store: marked(':'),
    repaired: marked('sync .ready'),
    during: 'first-start',
    property: 'DK-2',
    message: /^killed after write\(.ready.*started again to take writes; later, power lost/,
    symptom: 'unreadable',
  },
  {
    flaw: 'keeps a stale lock',
    store: locking(':'),
    repaired: locking('rm -rf .lock'),
    during: 'writes',
    property: 'DK-2',
    message: /answers reads, but takes no write/,
    symptom: 'unwritable',
    showsAtAnyLoad: true,
  },
  {
    flaw: 'brings deleted keys back in a compaction',
    store: { ...keyed, compact: rewriting("awk 'NF == 2'") },
    repaired: { ...keyed, compact: rewriting(LATEST) },
    during: 'compaction',
    property: 'DK-1',
    message: /the deletion of k\d+.* gone/,
    symptom: 'stale',
  },
  {
    flaw: 'prints nothing about an error, and loses the next write',
    store: afterAnError(''),
    repaired: afterAnError(`${SAVE} &&`),
    during: 'failed-calls',
    property: 'DK-4',
    message: /failed with .* gone/,
    symptom: 'lost',
  },
];

describe.skipIf(await straceObstacle())('a library', () => {
  test.each(flaws)('that $flaw is caught, and passes once repaired', async ({ store, repaired, during, ...found }) => {
    const load = found.showsAtAnyLoad ? vi.spyOn(os, 'loadavg').mockReturnValue([1000]) : undefined;
    const { violations } = await search(store, { during, form: 'up to the first finding' }).finally(() =>
      load?.mockRestore(),
    );
    expect(violations).toMatchObject([{ property: found.property, message: expect.stringMatching(found.message) }]);
    const script = /sh (\S+reproduce\.sh)/.exec(violations[0]?.message ?? '')?.[1] ?? '';
    const { status, stdout } = spawnSync('sh', [script], { encoding: 'utf8' });
    expect([status, stdout.split(':')[0]]).toEqual([1, found.symptom]);
    const passed = await search(repaired, { during, ...(during === 'compaction' && { sample: 8 }) });
    expect([passed.violations, passed.obstacle]).toEqual([[], undefined]);
    if (during !== 'compaction') expect(passed.untriedForms).toBe(0);
    expect([passed.notInjected, passed.impossible]).toEqual([undefined, undefined]);
  });

  test.each([
    ['has no compaction', {}, /add a command compact/],
    ['has one that does nothing', { compact: 'true' }, /let compact force one/],
  ])('that %s is not certified for one', async (_, more, remedy) => {
    const { impossible, facts } = await search({ ...unsynced, ...more }, { during: 'compaction', sample: 1 });
    expect(impossible).toMatch(remedy);
    expect([...facts.keys()].filter((fact) => fact.includes('compaction'))).toEqual([]);
  });

  test('that promises only kills gets those at each file operation', async () => {
    const options = { scenarios: ['crash points: writes', 'failed-calls'], runs: 0, shrinkExecutions: 0 };
    const { verdict, omitted } = await checkSystem(storeOf(unsynced), options);
    expect([verdict, omitted.map(({ id }) => id)]).toEqual(['conforms', ['DK-3']]);
    const inPlace = { write: eachLine('all="$(cat log) $id"; printf "%s\\n" $all >log') };
    const { violations } = await search({ ...unsynced, ...inPlace }, { form: 'up to the first finding' });
    expect(violations).toMatchObject([{ property: 'DK-1', message: expect.stringMatching(/^killed after/) }]);
  });

  test('that gives its temporary files random names has a few forms, and not two for each write', async () => {
    const write = eachLine('new=$(mktemp .new-XXXXXXXX) && echo "$id $value" >$new && mv $new $id');
    const { facts } = await search({ ...unsynced, write, read: LIST }, { sample: 1 });
    expect(countIn(facts, 'forms')).toBeLessThan(30);
  });

  test('that rewrites a large file at each write gets fewer writes', async () => {
    const write = eachLine('head -c 1000000 /dev/zero >index && echo $id $value >>log');
    const { facts } = await search({ ...unsynced, write }, { sample: 1 });
    expect(countIn(facts, 'acknowledged writes')).toBeLessThan(150);
  });

  test('that loses writes at a kill is told of that at once, and not of what a power loss takes', async () => {
    const inPlace = { write: eachLine('all="$(cat log) $id"; printf "%s\\n" $all >log'), read: READ_LOG };
    const options = { scenarios: ['crash points: writes'], runs: 0, shrinkExecutions: 0, bail: true };
    const { findings, summaries = [] } = await checkSystem(storeOf(inPlace), options);
    expect(findings).toMatchObject([
      { failure: { property: 'DK-1', message: expect.stringMatching(/^killed after/) } },
    ]);
    // Only a search that comes to its end is summed up in the timeline.
    expect(findings[0]?.failure.events.filter(({ text }) => text.includes('could leave'))).toEqual([]);
    expect(summaries.filter(({ purpose }) => purpose === 'search')).toHaveLength(1);
  });

  test('that a kill leaves unreadable is told of that first, although a power loss takes its writes', async () => {
    const inTwoSteps = {
      write: eachLine('printf "$id" >>log && echo " $value." >>log'),
      read: `touch log; ! grep -qv '\\.$' log && tr -d . <log`,
    };
    const options = { scenarios: ['crash points: writes'], runs: 0, shrinkExecutions: 0, bail: true };
    const { findings } = await checkSystem(storeOf(inTwoSteps), options);
    expect(findings[0]?.failure).toMatchObject({ property: 'DK-2', message: expect.stringMatching(/^killed after/) });
    // A process that is killed loses nothing that it has written, synced or not.
    expect(findings[0]?.failure.advice).toMatch(/half done/);
    expect(findings[0]?.failure.advice).not.toMatch(/sync/);
  });

  // Each mutant changes a call between the search and the machine.
  test.each<[string, string, (ask: CallCrashPoints) => CallCrashPoints]>([
    [
      'fails no call',
      'failed-calls',
      (ask) =>
        (name, ...args) =>
          Reflect.apply(ask, undefined, name === 'record' ? [name, { delayMs: 0 }] : [name, ...args]),
    ],
    [
      'puts no crash state into the folder',
      'crash points: writes',
      (ask) =>
        (name, ...args) =>
          ask(name, ...args).finally(() => name === 'build' && ask('restore')),
    ],
  ])('does not conform under a kit that %s', async (_, scenario, mutate) => {
    const openSound = storeOf(unsynced);
    const open = async () => {
      const driver = Object(membersIn(plain, await openSound()));
      return { ...driver, crashPoints: mutate(driver.crashPoints) };
    };
    const { verdict, properties } = await checkSystem(open, { scenarios: [scenario], bail: true, shrinkExecutions: 0 });
    expect(verdict).not.toBe('conforms');
    expect(properties.filter((each) => each.verdict === 'pass')).toEqual([]);
  });

  test('that never opens again after a kill does not pass for keeping its writes', async () => {
    const open = storeOf({ ...locking(':'), read: `[ ! -e .lock ] || exit; ${LIST}` });
    const options = { scenarios: ['crash-points-writes'], properties: ['DK-1'], bail: true, shrinkExecutions: 0 };
    const { verdict, findings } = await checkSystem(open, options);
    expect([verdict, findings[0]?.failure.property]).toEqual(['violates', 'DK-2']);
  });
});
