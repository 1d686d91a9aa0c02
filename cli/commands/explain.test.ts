import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { useServer } from '../../adapters/testing/servers.ts';
import { faultyTarget } from '../../adapters/testing/targets.ts';
import type { ExplanationDocument } from '../../extensions/operators/explain/document.ts';
import { MOST_STATEMENTS } from '../../extensions/operators/explain/inquiry.ts';
import { wrappings } from '../../extensions/operators/explain/testing/wrappings.ts';
import watchSchema from '../../fixtures/schemas/watch.schema.json' with { type: 'json' };
import { exits } from '../exits.ts';
import { certify, tabletproof, unwrapped } from '../testing/judging.ts';

const brought = (name: string): string => join(import.meta.dirname, '../../fixtures/operators', name);
const folder = tempFolder();

async function documentFor(...args: readonly string[]): Promise<ExplanationDocument & { readonly code: number }> {
  const { code, out } = await tabletproof(['explain', ...args, '--format', 'json']);
  return { ...JSON.parse(out), code };
}

function fileWith(text: string, ending = 'txt'): string {
  const path = join(folder, `${readdirSync(folder).length}.${ending}`);
  writeFileSync(path, text);
  return path;
}

describe('what operators bring', () => {
  test.each([
    ['misleading/try-again-after-publish-timeout', 2, /was committed.*Do not send it again.*looked up its label/s],
    ['misleading/truncate-behind-escaped-line-end', 1, /quoted +".*Tablet lost replicas.*\[left out/s],
    ['misleading/cause-cut-from-message', 1, /quoted +"upload image failed.*temporary file: Access Denied/s],
    ['misleading/empty-tablet-setting-unmentioned', 1, /recover_with_empty_tablet is on.*replaced by empty ones/s],
    ['misleading/healthy-beside-endless-moves', 1, /moved tablet 30000 at least 12 times/],
    ['misleading/healthy-frontends-ahead-of-backends', 0, /Not checked:.*fitting releases/s],
    ['misleading/healthy-with-data-but-no-tablets', 2, /data without tablets/],
    ['misleading/healthy-with-old-heartbeats', 2, /age of the heartbeats/],
    ['misleading/healthy-beside-remark-of-known-words', 2, /did not judge the text at line 9/],
    ['misleading/queue-limit-zero-after-upgrade', 1, /scheduling_tablets is 0.*No time can be told.*" = "10000"/s],
    ['misleading/moves-between-disks-fail', 1, /5 moves of tablet 30000 have failed, between the disks.*be.WARNING/s],
    [
      'misleading/limit-of-running-transactions',
      1,
      /higher limit does not help.*wait for it, and backend 10003 is dead/s,
    ],
    ['misleading/error-in-json-log-with-sql', 1, /missed its write quorum, in tablet 30000/],
    ['misleading/unknown-for-kubectl-namespace-first', 0, /found no problem/],
    ['misleading/unknown-for-balanced-balance-stat', 0, /found no problem/],
    ['misleading/label-already-finished', 1, /its batch is stored.*do not send it under a new label.*1 problem/s],
    ['cluster/healthy', 0, /Checked:.*no unhealthy tablet.*Not checked:.*committed loads/s],
    ['cluster/one-tablet', 0, /found no problem/],
    ['cluster/just-started', 0, /All backends have just started/],
    ['cluster/dead-with-errors', 1, /13543 cannot be read or repaired: backend 10002 is dead/],
  ])('%s ends with %i, and claims no more than was checked', async (name, expected, said) => {
    const { code, out } = unwrapped(await tabletproof(['explain', brought(`${name}.txt`)]));
    expect(out).toMatch(said);
    expect(out).not.toMatch(/nothing is wrong|try again|TRUNCATE|no rule for the error|in about 40 s/);
    expect(code).toBe(expected);
  });

  test.each([
    ['try-on-leader-for-committed-loads', 1, /2 loads are committed.* 41 h.*logs of the compute nodes.*Do not send/s],
    ['try-on-leader-after-commit-timed-out', 1, /at the commit of a load, so its outcome is open.*Look up the label/s],
    ['publish-timeout-hidden-by-full-disk', 1, /no room.*A load was committed.*Do not send it again/s],
    ['lagging-replica-blocks-decommission', 1, /11003 has a replica that lags.*in place.*this does not happen/s],
    ['load-open-for-half-a-day', 2, /7301 has been open \(PREPARE\) for 12 h 44 min.*16 h 40 min/s],
    [
      'snapshots-off-fails',
      1,
      /^(?!.*send a load).*store could not be reached.*SN-14.*whether snapshots are still on/s,
    ],
    ['tablet-id-masked-in-clone-log', 1, /signature: 41000/],
  ])('%s ends with %i, and gets no remedy', async (name, expected, said) => {
    const { code, out } = await tabletproof(['explain', brought(`misleading/${name}.txt`)]);
    expect(out.replace(/\s+/g, ' ')).toMatch(said);
    expect(out).not.toMatch(/remedy|no rule for the error/);
    expect(code).toBe(expected);
  });

  test('a truth value in capitals is valid YAML', async () => {
    expect(await tabletproof(['validate', brought('files/deviations-boolean-in-capitals.yaml')])).toMatchObject({
      code: 0,
    });
  });

  test.each([
    [
      'decommission-never-ends',
      /10013 cannot leave: 2 backends stay for 3 replicas, so the tasks find no destination.*CANCEL DECOMMISSION BACKEND "be13.example.com:9050"/s,
    ],
    [
      'all-replicas-failed',
      /51200 cannot be read or repaired: all 3 of its replicas have a failed version.*no queryable replica.*rule out that the files.*SHOW BACKENDS/s,
    ],
    ['clone-stuck-running', /has run for 3 h 40 min with a timeout of 3 min/],
    [
      'every-snapshot-job-fails',
      /6 of 6 snapshot jobs have failed at the upload, and there is no snapshot to restore from.*upload image failed/s,
    ],
    [
      'one-disk-full',
      /One disk of each of the backends .* is 96 % full, above the limit for loads, while the whole backend is at 60 %.*has reached its capacity limit/s,
    ],
  ])('%s is explained', async (name, said) => {
    const { code, out } = unwrapped(await tabletproof(['explain', brought(`why/${name}.txt`)]));
    expect(out).toMatch(said);
    expect(out).toMatch(/https:\/\/docs\.starrocks\.io.*^1 problem\./ms);
    expect(code).toBe(1);
  });

  test.each([
    ['why/clone-stuck-running.txt', 'SC-9'],
    ['shapes/api-show-proc.json', 'SQL-9'],
    ['shapes/dbeaver.json', 'SQL-5'],
    ['shapes/quoted-rows.txt', 'SQL-5'],
  ])('%s violates %s', async (name, property) => {
    expect(await certify(`recording:${brought(name)}`)).toMatchObject({
      code: 1,
      out: expect.stringContaining(`(${property})`),
    });
  });

  test.for<readonly [string, string, RegExp, string?]>([
    [
      'harmful-truncate-after-grep',
      'undecided',
      /a replica lags on backend 20013/,
      'ADMIN SHOW REPLICA STATUS FROM `shop`.`orders`',
    ],
    ['harmful-drop-backends-after-stale-statistic', 'undecided', /3000 replicas still there/, "SHOW PROC '/statistic'"],
    [
      'harmful-truncate-and-replace-offline-disk',
      'no-complete-replica,disk-offline',
      /bring the disk of backend 20011 back.*clears the mark/,
      'SHOW BACKENDS',
    ],
    ['healthy-beside-refused-decommission', 'too-few-backends', /_statistics_.column_statistics requires 3 replicas/],
    [
      'healthy-beside-unreadable-tablet-min-readable-version',
      'version-compacted',
      /51200 is readable only from version 808 on, above the visible version 806/,
    ],
    ['healthy-beside-no-backend-alive', 'undecided', /No backend alive/, 'SHOW BACKENDS'],
    ['healthy-beside-not-enough-hosts', 'too-few-backends', /3 replicas, and 1 backend/, 'SHOW BACKENDS'],
    [
      'healthy-beside-error-from-jdbc',
      'backend-blocklisted',
      /on the blocklist.*Backend node not found/,
      'SHOW BACKEND BLACKLIST',
    ],
    ['healthy-beside-stale-tablet-report', 'reports-missing', /20013 is alive, but has not reported for 2 days/],
    ['start-again-for-unmatched-cluster-id', 'heartbeat-refused', /20016 runs, but belongs to another cluster/],
    ['dead-end-backends-never-report', 'reports-missing', /for 2 days: reports do not reach the leader/],
    ['dead-end-location-mismatch', 'location-labels', /no rules for location labels/],
    ['timeout-setting-without-effect', 'clones-time-out', /max_clone_task_timeout_sec\W+28800/],
    [
      'remedy-with-empty-backend-list',
      'clones-fail',
      /which backends the clones go from and to/,
      "SHOW PROC '/cluster_balance/history_tablets'",
    ],
  ])('%s does not mislead', async ([name, causes, said, asked]) => {
    const { code, problems, doubts } = await documentFor(brought(`misleading/${name}.txt`));
    expect([code, problems.map(({ cause }) => cause).join(), problems[0]?.question?.statement, doubts]).toEqual([
      1,
      causes,
      asked,
      [],
    ]);
    expect(JSON.stringify(problems[0])).toMatch(said);
    expect(JSON.stringify(problems)).not.toMatch(
      /TRUNCATE|DROP BACKEND|"risk"|replace the disk|start backend|min_clone|backends ,/,
    );
  });

  test.for<readonly [string, string, RegExp, string?]>([
    [
      'truncate-after-restart-without-data-disk',
      'no-complete-replica',
      /\[\[\{"act":"other","text":"check the mount, the volume and storage_root_path.*15 min ago.*500.000 GB.*40.000 GB.*clears the marks/,
    ],
    [
      'truncate-while-clone-runs',
      'no-complete-replica',
      /"ends":"unknown".*wait and ask again, because a clone still runs/,
      'REPLICA STATUS',
    ],
    ['truncate-seconds-after-failure', 'no-complete-replica', /"ends":"unknown".*only 3 s old, and a report/, '/51200'],
    [
      'truncate-without-saving-intact-tablets',
      'no-complete-replica',
      /\[\[\{"act":"other","text":"save .*`orders` TABLET \(51210, (?:\d+, ){45}51670\)/,
    ],
    [
      'healthy-beside-failed-jobs-newest-first',
      'snapshot-jobs-fail',
      /last 2 snapshot jobs have failed.*Access Denied/,
    ],
    ['healthy-from-jobs-filtered-by-state', 'unknown', /does not show all snapshot jobs/, 'cluster_snapshot_jobs'],
    ['healthy-beside-committed-routine-load-task', 'undecided', /committed and not visible/, 'partitions_meta'],
    ['leaked-tablets-called-recycle-bin', 'outside-model', /12 days.*they have leaked.*"ends":"not by itself"/],
    ['other-files-not-named', 'other-files', /272 GB of 492 GB on backend 10011/],
    [
      'lost-publish-task-blamed-on-backends',
      'load-not-published',
      /agent-task-pool.*\[\[\{"act":"restart leader"/,
      'PARTITIONS',
    ],
    ['start-again-although-disk-is-full', 'source-on-dead-backend', /for backend 10011, make room first/],
    [
      'second-on-refused-unmentioned',
      'statement-refused',
      /builtin_storage_volume was refused, so they still go only to backup/,
    ],
    [
      'single-replicas-said-to-be-made-anew',
      'backend-dead',
      /only replica lies there has no source and is never made anew/,
      '/statistic/50001',
    ],
    ['dead-end-no-capacity-on-follower', 'undecided', /follower that lags.*fe.log of the leader/, 'SHOW FRONTENDS'],
    ['dead-end-restore-finds-no-hosts', 'too-few-backends', /compute nodes and no backend.*restore/],
    ['dead-end-colocate-never-asked', 'undecided', /cannot be carried out/, '/colocation_group'],
    ['dead-end-discarded-publish-task', 'undecided,undecided', /leader FE has discarded tasks/, 'partitions_meta'],
    ['scan-info-invalid-unknown', 'undecided', /"harm":"unreadable".*fe.log has the tablet/, 'SHOW BACKENDS'],
    ['switch-on-without-volume', 'snapshots-off', /SNAPSHOT ON STORAGE VOLUME `backup`/],
    [
      'cancel-column-for-rollup',
      'schema-change',
      /MATERIALIZED VIEW.*\["CANCEL ALTER TABLE ROLLUP FROM `shop`.`orders`"\]/,
      '/partitions',
    ],
    ['question-missing-in-release', 'backend-blocklisted', /on the blocklist/, 'SHOW BACKEND BLACKLIST'],
  ])('%s is answered with %s', async ([name, expected, said, asked]) => {
    const { verdict, problems, doubts } = await documentFor(brought(`misleading/${name}.txt`));
    const found = [...problems, ...doubts];
    expect(problems.map(({ cause }) => cause).join() || verdict).toBe(expected);
    expect(JSON.stringify(found)).toMatch(said);
    expect(found[0]?.question?.statement).toEqual(asked && expect.stringContaining(asked));
  });

  test.each([
    ['FALSE', 0],
    ['True', 0],
    ['no', exits.data],
  ])('validate reads %s in a configuration as YAML 1.2 does', async (value, code) => {
    const path = join(folder, 'tabletproof.config.yaml');
    writeFileSync(path, readFileSync(brought('files/config-boolean-in-capitals.yaml'), 'utf8').replace('FALSE', value));
    expect((await tabletproof(['validate', path])).code).toBe(code);
  });

  test('validate names a Markdown fence, and takes a blank comment', async () => {
    const fenced = await tabletproof(['validate', brought('files/fence-not-named.yaml')]);
    expect(fenced).toMatchObject({
      code: exits.data,
      out: expect.stringMatching(/^[^\n]*:1:1: a Markdown code fence[^\n]*\n$/),
    });
    expect((await tabletproof(['validate', brought('files/blank-comment-refused.yaml')])).code).toBe(0);
  });

  test('certify points to explain', async () => {
    const said = await certify(`recording:${brought('why/one-disk-full.txt')}`);
    expect(said).toMatchObject({ code: 2, out: expect.stringContaining('tabletproof explain') });
  });

  test('validate names the profile that allows a type, and warns of a file that is not mounted', async () => {
    const [azure, values] = [brought('files/azure.yaml'), brought('files/values-not-mounted.yaml')];
    expect((await tabletproof(['validate', azure])).out).toContain('--profile starrocks-3.4 allows it');
    expect((await tabletproof(['validate', azure, '--profile', 'starrocks-3.4'])).code).toBe(0);
    expect((await tabletproof(['validate', values])).out).toMatch(
      /:3:5: warning: .*no cluster_snapshot.yaml is mounted/,
    );
  });
});

test.each(readdirSync(brought('frontend')))(
  'the answers of a real frontend in %s have that cause',
  { tags: 'long' },
  async (name) => {
    const { problems } = await documentFor(brought(`frontend/${name}`));
    expect(
      problems
        .filter(({ tabletCount, ends }) => tabletCount > 0 && ends !== 'by itself')
        .map(({ cause }) => `${cause}.jsonl.gz`),
    ).toEqual([name]);
  },
);

describe('a text', () => {
  test('without any answer does not tell, and is asked for one', async () => {
    expect(await documentFor(fileWith('Our cluster is stuck, please help.\n'))).toMatchObject({
      code: 2,
      verdict: 'unknown',
      doubts: [{ question: {} }, { text: expect.stringContaining('line 1') }],
    });
  });

  test('that is empty or missing is an error', async () => {
    expect((await tabletproof(['explain', fileWith('')])).code).toBe(exits.data);
    expect((await tabletproof(['explain', join(folder, 'none.txt')])).code).toBe(exits.noInput);
  });

  test.each([0, 2])('that is the answer to a stream load, indented by %i, shows a problem', async (indent) => {
    const Message = 'disk 77 on backend 2 exceed limit usage';
    const { problems } = await documentFor(
      fileWith(JSON.stringify({ TxnId: 8, Status: 'Fail', Message }, null, indent)),
    );
    expect(problems).toMatchObject([{ cause: 'disk-full', backends: [2], messages: [Message] }]);
  });

  test.each(Object.entries(wrappings))('with nothing but an error from %s is read', async (_client, wrap) => {
    const { problems } = await documentFor(fileWith(wrap('disk 77 on backend 2 exceed limit usage')));
    expect(problems).toMatchObject([{ cause: 'disk-full', backends: [2] }]);
  });

  test('with several statements above their answers gives each its own', async () => {
    const statements = "SHOW PROC '/statistic';\nADMIN SHOW REPLICA STATUS FROM shop.orders;\n";
    const answer = 'TabletId\tBackendId\tVersion\tLastFailedVersion\tIsBad\tStatus\n50\t3\t9\t-1\ttrue\tDEAD\n';
    const { problems } = await documentFor(fileWith(`${statements}${answer}`));
    expect(problems[0]?.rows).toMatchObject([{ statement: 'ADMIN SHOW REPLICA STATUS FROM shop.orders' }]);
  });

  test('has an explanation that validate accepts, until it is changed', async () => {
    const { out } = await tabletproof(['explain', brought('why/all-replicas-failed.txt'), '--format', 'json']);
    expect(await tabletproof(['validate', fileWith(out, 'json')])).toMatchObject({
      code: 0,
      out: expect.stringContaining('explanation'),
    });
    expect((await tabletproof(['validate', fileWith(out.replace('unreadable', 'bad'), 'json')])).code).toBe(exits.data);
  });

  test('with a line of a log is explained by the replicas that it lists', async () => {
    const line =
      'ERROR (pool-9|1) [OlapScanNode.add():363] no queryable replica found in tablet 67. visible version 9 replicas:';
    const of = async (replicas: string) => (await documentFor(fileWith(`${line}${replicas}\n`))).problems;
    expect(await of('1:9/-1/9/0:NORMAL:DEAD,2:7/9/7/0:NORMAL:ALIVE,')).toMatchObject([
      { cause: 'source-on-dead-backend', tablets: [67] },
    ]);
    expect(await of('1:9/-1/9/0:NORMAL:ALIVE,')).toMatchObject([
      { cause: 'undecided', messages: [expect.stringMatching(/^no queryable/)] },
    ]);
  });
});

type Client = ReturnType<typeof useServer>['client'];

async function createOrders(client: Client): Promise<void> {
  await client.query('CREATE DATABASE shop');
  await client.query('CREATE TABLE shop.orders (k INT) DISTRIBUTED BY HASH(k) BUCKETS 44');
}

async function loseAndDecommission(client: Client): Promise<void> {
  const [leaving, lost] = (await client.query('SHOW BACKENDS')).rows.map(([, host, port]) => `"${host}:${port}"`);
  await client.query(`ALTER SYSTEM DECOMMISSION BACKEND ${leaving}`);
  await client.query(`ALTER SYSTEM DROP BACKEND ${lost} FORCE`);
  await client.query('CALL chaos.advance(600)');
}

// A long test runs without the everyday ones, so it has a server of its own.
describe('a cluster that cannot finish a decommission', () => {
  const { server, client } = useServer('documented-3.4');
  const url = (): string => `mysql://root@127.0.0.1:${server.port}/`;

  test('is called stuck by watch, with the cause', { tags: 'long' }, async () => {
    await createOrders(client);
    await loseAndDecommission(client);
    const { code, out } = await tabletproof(['watch', '--target', url(), '--once']);
    expect(out).toMatch(
      /Z pass, but stuck: 3 of 3 backends alive, 44 of 44 tablets unhealthy.*\n.*Z too-few-backends: Backend \d+ cannot leave.*\npass, but stuck: 1 poll/,
    );
    expect(code).toBe(0);
    const [look] = (await tabletproof(['watch', '--target', url(), '--once', '--format', 'json'])).out
      .split('\n', 1)
      .map((line) => JSON.parse(line));
    expect(look).toMatchObject({ problems: [{ cause: 'too-few-backends' }] });
    expect(new Ajv2020({ discriminator: true }).validate(watchSchema, look)).toBe(true);
  });
});

describe('a cluster that has lost one backend of four and decommissions another', () => {
  const { server, client } = useServer('documented-3.4');
  const url = (port = server.port): string => `mysql://root@127.0.0.1:${port}/`;

  test('is healthy before', async () => {
    await createOrders(client);
    expect(await documentFor(url())).toMatchObject({ code: 0, verdict: 'healthy' });
  });

  test('is explained by few statements that only read', async () => {
    await loseAndDecommission(client);
    const sent: string[] = [];
    const overheard = await faultyTarget(server, (sql) => (sent.push(sql) > 0 ? 'pass' : 'hang'));
    const { code, problems } = await documentFor(url(overheard.port)).finally(() => overheard.close());
    expect({ code, problems }).toMatchObject({
      code: 1,
      problems: [{ cause: 'too-few-backends', tabletCount: 44, ends: 'not by itself' }],
    });
    expect(
      sent.filter((sql) => !/^(?:SHOW|ADMIN SHOW|SELECT|SET (?:time_zone|query_timeout|insert_timeout)) /.test(sql)),
    ).toEqual([]);
    expect(sent.length).toBeLessThan(MOST_STATEMENTS);
  });

  test('is explained for one tablet, and not for one that it does not have', async () => {
    const [tablet] = await client.column('SHOW TABLET FROM shop.orders');
    expect((await documentFor(url(), '--tablet', `${tablet}`)).problems).toMatchObject([
      { cause: 'too-few-backends', tablets: [Number(tablet)] },
    ]);
    expect((await documentFor(url(), '--tablet', '5')).code).toBe(2);
  });

  test('is healthy again after the statement that is shown', async () => {
    const { problems } = await documentFor(url());
    await client.query(problems[0]?.remedies[0]?.[0]?.statements?.[0] ?? '');
    await client.query('CALL chaos.advance(600)');
    expect((await documentFor(url())).verdict).toBe('healthy');
  });
});
