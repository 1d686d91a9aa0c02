import { mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { MissingInputError } from '../../../fixtures/errors.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { SnapshotRules } from '../../../model/snapshot/rules.ts';
import { checkVectors } from './checkVectors.ts';
import { type Decisions, decisionsOf } from './decisions.ts';
import { InvalidRecordingError } from './errors.ts';

const VECTORS = fileURLToPath(new URL('../../../fixtures/vectors', import.meta.url));
const main = decisionsOf(profiles['starrocks-main']);
const { rules: reference } = main;

/** What a snapshot manager without jobs shows. */
function managed(other: Readonly<Record<string, unknown>>): object {
  return {
    on: true,
    effective_interval_s: 60,
    jobs: [],
    information_schema_cluster_snapshots: [],
    safe_deletion_time_ms: 0,
    deletion_probe_created_ms: 1,
    deletion_safe: false,
    remote_deleted_now: [],
    ...other,
  };
}

/** How many rows of the recordings agree and disagree, by kind of recording. */
async function tally(decisions: Decisions): Promise<Record<string, readonly [agree: number, disagree: number]>> {
  const { files } = await checkVectors(VECTORS, decisions);
  return Object.fromEntries(files.map(({ file, agree, disagree }) => [file.split('.')[0], [agree, disagree]]));
}

/** How many rows of one kind of recording disagree. */
async function disagreeing(name: string, decisions: Decisions): Promise<number> {
  const folder = tempFolder();
  const file = (await readdir(VECTORS)).find((other) => other.startsWith(`${name}.`)) ?? expect.fail(`no ${name}`);
  await symlink(join(VECTORS, file), join(folder, file));
  const { files } = await checkVectors(folder, decisions);
  return files[0]?.disagree ?? expect.fail('nothing was checked');
}

describe('the recordings of StarRocks', () => {
  it('agree with the profile of the release in every row', { tags: 'long' }, async () => {
    expect(await tally(main)).toEqual({
      choose_replica: [152, 0],
      cluster_load: [42, 0],
      cluster_snapshot_ops: [58, 0],
      dest_path_choice: [107, 0],
      disk_fit: [600, 0],
      load_score: [600, 0],
      priority_adjust: [16, 0],
      quorum_num: [36, 0],
      quorum_reach_version: [150, 0],
      ready_to_repair: [76, 0],
      redundant_choice: [108, 0],
      replica_version_ops: [150, 0],
      sched_queue_order: [143, 0],
      slot_ops: [146, 0],
      tablet_health: [150, 0],
    });
  });

  it.each<[string, Partial<Rules>]>([
    ['quorum_num', { quorumSize: (n, by) => (by === 'MAJORITY' ? Math.ceil(n / 2) : reference.quorumSize(n, by)) }],
    ['quorum_num', { parseWriteQuorum: () => undefined }],
    ['priority_adjust', { raisePriority: (dynamic) => reference.raisePriority(dynamic, 'NORMAL') }],
    ['sched_queue_order', { compareTasks: (left, right) => left.lastVisitedMs - right.lastVisitedMs }],
    ['sched_queue_order', { compareTasks: () => 0 }],
    ['replica_version_ops', { updateVersions: (current) => current }],
    ['slot_ops', { forgetsSlots: () => false }],
    ['slot_ops', { slotsOfNewPath: () => ({ total: 1, available: 1 }) }],
    ['tablet_health', { diagnose: (facts, by) => reference.diagnose(facts, { ...by, backendDownToleranceMs: 0 }) }],
    ['choose_replica', { isSource: (replica, backend) => backend?.alive === true && !replica.bad }],
    ['choose_replica', { hasFreeSlot: () => true }],
    ['choose_replica', { sourcesTried: () => 1 }],
    ['choose_replica', { timeoutMs: (bytes, minMs, maxMs) => reference.timeoutMs(2 * bytes, minMs, maxMs) }],
    ['dest_path_choice', { isDestination: (backend) => backend.alive && !backend.decommissioned }],
    ['dest_path_choice', { suitsMedium: () => true }],
    ['dest_path_choice', { hasFreeSlot: () => true }],
    ['cluster_load', { fits: (room, bytes) => room >= 2 * bytes }],
    ['cluster_load', { classifyLoad: () => 'MID' }],
    ['disk_fit', { fits: (room) => room >= 0 }],
    ['quorum_reach_version', { loadSucceeds: (tablets) => tablets.every((each) => each.acknowledged > each.quorum) }],
    ['redundant_choice', { redundancyRank: (candidate) => reference.redundancyRank(candidate) }],
    ['redundant_choice', { mayRemove: ({ replica }) => !replica.bad }],
  ])('tell a wrong rule of the machine apart: %s, %o', { tags: 'long' }, async (name, wrong) => {
    expect(await disagreeing(name, { ...main, rules: { ...reference, ...wrong } })).toBeGreaterThan(0);
  });

  it.each<[string, Partial<Profile>]>([
    ['tablet_health', { backendDownToleranceMs: 0 }],
    ['choose_replica', { replicaBy: 'any' }],
    ['choose_replica', { cloneTimeoutMinMs: 300_000 }],
    ['dest_path_choice', { destinationBy: 'any' }],
    ['cluster_load', { withoutCapacity: 'unused' }],
    ['disk_fit', { diskLimit: { share: 0.9, reserveBytes: 0 } }],
    ['redundant_choice', { keepsLastCopy: true }],
  ])('tell another profile apart: %s, %o', async (name, other) => {
    expect(await disagreeing(name, { ...main, profile: { ...main.profile, ...other } })).toBeGreaterThan(0);
  });

  it.each<[string, Partial<SnapshotRules>]>([
    ['expires without a successor', { expires: ({ job }) => job.state === 'FINISHED' }],
    ['never expires', { expires: () => false }],
    ['trims what is not over', { trimHistory: (jobs, limit) => jobs.slice(-Math.max(limit, 2)) }],
    ['never trims', { trimHistory: (jobs) => jobs }],
    ['keeps what a failed job left', { deletesFolder: ({ job }) => job.state === 'EXPIRED' }],
    ['does not notice that a delete failed', { isDeleted: () => true }],
    ['lists by the jobs alone', { listedSnapshots: ({ jobs }) => jobs.filter(({ state }) => state === 'FINISHED') }],
    ['leaves an interrupted job as it is', { jobsAfterRestart: (jobs) => jobs }],
    ['does not clean up after a restart', { cleansUpAfterRestart: () => false }],
    ['fails the job that the cluster was restored from', { jobsAfterRestore: (jobs) => jobs }],
    ['leaves snapshots to OFF', { offExpires: () => false }],
    ['names snapshots by the second', { snapshotName: (ms) => `automated_cluster_snapshot_${ms / 1000}` }],
    ['takes a failed job for a deleted one', { stateOfFailed: () => 'DELETED' }],
    ['shows no upload', { nextJobState: (progress) => (progress === 'uploaded' ? 'FINISHED' : 'SNAPSHOTING') }],
    ['lets go what is younger than the snapshot', { safeDeletionTime: () => Number.POSITIVE_INFINITY }],
    ['lets nothing go', { safeDeletionTime: () => 0 }],
    ['lets go at the boundary only', { mayErase: ({ droppedMs, boundaryMs }) => droppedMs === boundaryMs }],
    ['takes half of the interval', { intervalMs: (configuredMs) => configuredMs / 2 }],
  ])('tell a wrong rule about snapshots apart: %s', { tags: 'long' }, async (_, wrong) => {
    const snapshotRules = { ...main.snapshotRules, ...wrong };
    expect(await disagreeing('cluster_snapshot_ops', { ...main, snapshotRules })).toBeGreaterThan(0);
  });

  it('tell a wrong load score apart wherever backends are compared by it', { tags: 'long' }, async () => {
    const loadScore: Rules['loadScore'] = (facts, averages) => reference.loadScore(facts, averages, 0.9);
    const results = await tally({ ...main, rules: { ...reference, loadScore } });
    const failing = Object.keys(results).filter((file) => (results[file]?.[1] ?? 0) > 0);
    expect(failing).toEqual(['cluster_load', 'dest_path_choice', 'load_score']);
  });

  it('differ from the documents where those leave a choice open, or say something else', { tags: 'long' }, async () => {
    const documented = await tally(decisionsOf(profiles['documented-3.4']));
    expect(documented).toEqual({
      ...(await tally(main)),
      choose_replica: [118, 34],
      cluster_load: [19, 23],
      cluster_snapshot_ops: [0, 58],
      dest_path_choice: [79, 28],
      disk_fit: [485, 115],
      redundant_choice: [34, 74],
      tablet_health: [103, 47],
    });
  });
});

describe('a folder of recordings', () => {
  let folder = '';
  beforeEach(async () => {
    folder = tempFolder();
  });

  const put = (name: string, content: string | Uint8Array) => writeFile(join(folder, name), content);
  const check = (decisions: Decisions = main) => checkVectors(folder, decisions);

  it('is read whole, packed or not, and says what it leaves out', async () => {
    const header = 'replication_num,write_quorum,quorum_num\n';
    await put('quorum_num.csv', `${header}3,majority,2\n3,ALL,2\n`);
    await put('quorum_num.csv.gz', gzipSync(`${header}3,ONE,1\n`));
    await put(
      'priority_adjust.jsonl',
      '{"dynamic_priority":"LOW","orig_priority":"LOW","adjusted":"NORMAL","extra":1}\n',
    );
    await put('fe_wire_transcript.csv', 'a\n1\n');
    await put('README.md', 'words');
    await mkdir(join(folder, 'more'));
    const { profile, files, skipped } = await check();
    expect(profile).toBe('starrocks-main');
    expect(files.map(({ file, rows, agree, disagree }) => [file, rows, agree, disagree])).toEqual([
      ['priority_adjust.jsonl', 1, 1, 0],
      ['quorum_num.csv', 2, 1, 1],
      ['quorum_num.csv.gz', 1, 1, 0],
    ]);
    expect(files[1]?.firstDisagreements).toEqual([
      'quorum_num.csv:3: replication_num 3, write_quorum ALL: recorded quorum_num=2, the laws say quorum_num=3',
    ]);
    expect(skipped.map(({ file }) => file)).toEqual(['README.md', 'fe_wire_transcript.csv', 'more']);
    expect(skipped[1]?.reason).toContain('no checker for fe_wire_transcript');
  });

  it('says where a snapshot manager decides otherwise', async () => {
    await put(
      'cluster_snapshot_ops.jsonl',
      JSON.stringify({
        case: 7,
        max_historical_jobs: 3,
        ops: [
          { op: 'on', storage_volume: 'v', interval_seconds: 60, remote_delete_fails: false, after: managed({}) },
          { op: 'off', remote_delete_fails: false, after: managed({ safe_deletion_time_ms: 0 }) },
        ],
      }),
    );
    const { files } = await check();
    expect(files[0]?.firstDisagreements).toEqual([
      'cluster_snapshot_ops.jsonl:1: case 7, operation 2 (off): recorded on=true safe_deletion_time_ms=0 deletion_safe=false, ' +
        'the laws say on=false safe_deletion_time_ms=MAX deletion_safe=true',
    ]);
  });

  it('takes a decision that throws for one that disagrees', async () => {
    await put('quorum_num.csv', 'replication_num,write_quorum,quorum_num\n3,ONE,1\n');
    const broken = () => {
      throw new Error('out of order');
    };
    const { files } = await check({ ...main, rules: { ...reference, quorumSize: broken } });
    expect(files[0]?.disagree).toBe(1);
    expect(files[0]?.firstDisagreements[0]).toContain('an error: out of order');
  });

  it.each([
    ['priority_adjust.csv', 'dynamic_priority,orig_priority,adjusted\nLOW,LOW,URGENT\n', 2, 'row/adjusted'],
    ['quorum_num.csv', 'replication_num,write_quorum\n3,ONE\n', 2, "required property 'quorum_num'"],
    ['quorum_num.jsonl', '[]\n', 1, 'row must be object'],
    ['slot_ops.jsonl', '{"case":0,"paths":[1],"init_slot_num":2,"ops":[{"op":"fly"}]}\n', 1, 'row/ops/0'],
    [
      'slot_ops.jsonl',
      '{"case":0,"paths":[1],"init_slot_num":2,"ops":[{"op":"take","path":1,"state":{}}]}\n',
      1,
      'result',
    ],
    ['cluster_snapshot_ops.jsonl', '{"case":0,"max_historical_jobs":3,"ops":[{"op":"off"}]}\n', 1, 'row/ops/0'],
    ['sched_queue_order.jsonl', 'nonsense', 1, 'one JSON object'],
    ['load_score.csv', 'used_b,total_b\n1,2\n', 2, "required property 'replica_num'"],
    ['tablet_health.jsonl.gz', 'nonsense', undefined, 'gzip'],
    ['quorum_num.csv', Uint8Array.of(0x61, 0xff), 1, 'UTF-8'],
  ])('refuses a broken %s: %j', async (name, content, line, message) => {
    await put(name, content);
    const broken = check();
    await expect(broken).rejects.toBeInstanceOf(InvalidRecordingError);
    await expect(broken).rejects.toMatchObject({ file: name, line });
    await expect(broken).rejects.toThrow(message);
  });

  it('has to exist, and to be a folder', async () => {
    await put('file.csv', 'a\n');
    for (const missing of ['nowhere', 'file.csv']) {
      const broken = checkVectors(join(folder, missing), main);
      await expect(broken).rejects.toBeInstanceOf(MissingInputError);
    }
  });
});
