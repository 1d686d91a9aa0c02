import { describe, expect, it } from 'vitest';
import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { judgeFor } from '../../engine/testing/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { type Profile, profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { at, set } from '../../model/util/vector.ts';

interface Case {
  readonly profile?: Profile;
  /** How the last look differs from what the reference shows. */
  readonly spoil?: (seen: Observation) => Observation;
}

/** What one property says of the last command: the kinds of its failures, and its reasons not to judge. */
function saidBy(id: string, commands: readonly Command[], given: Case = {}): readonly string[] {
  const { profile = profiles['documented-3.4'], spoil = (seen) => seen } = given;
  const session = memoryAdapter(profile).open(plainCluster(3));
  const judge = judgeFor(id, profile);
  let before = session.observe();
  let earlier = new Map<string, number>();
  for (const [nth, command] of commands.entries()) {
    const outcome = session.apply(command, []);
    const after = session.observe();
    earlier = new Map(judge.skipped.get(id));
    judge.feed(command, outcome, before, nth === commands.length - 1 ? spoil(after) : after);
    before = after;
  }
  const reasons = [...(judge.skipped.get(id) ?? [])].filter(([reason, times]) => times !== earlier.get(reason));
  return [...judge.failures.map(({ kind }) => kind), ...reasons.map(([reason]) => reason)];
}

function withTablet(change: (tablet: TabletView) => TabletView): Case {
  const spoil = (seen: Observation): Observation => {
    const tablet = change(at(seen.tablets, 0) ?? expect.unreachable());
    return { ...seen, touched: [0], tablets: set(seen.tablets, 0, tablet) };
  };
  return { spoil };
}

const create: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 };
const advance = (seconds: number): Command => ({ do: 'advance', seconds });
const load = (label: string): Command => ({ do: 'load', load: label, table: 't1', partitions: ['p1'] });
const heal: Command = { do: 'heal' };

describe('an excuse ends with its cause', () => {
  it('a committed load, when its version is shown, though nobody reads it', () => {
    const stalls = ['b1', 'b2'].map((backend): Command => ({ do: 'stallPublish', backend, on: true }));
    const committed = [create, ...stalls, load('l1'), load('l2')];
    const spoil = (seen: Observation): Observation => ({
      ...seen,
      tables: seen.tables.map((table) => ({
        ...table,
        partitions: table.partitions.map((each) => ({ ...each, visibleVersion: each.visibleVersion + 1 })),
      })),
    });

    expect(saidBy('WQ-8', [...committed, advance(1)], { spoil })).toEqual(['a committed load may become visible']);
    expect(saidBy('WQ-8', [...committed, heal, advance(60), advance(1)], { spoil })).toEqual(['version skipped']);
  });

  it('a compaction, for a replica that has all that was merged', () => {
    const compact: Command = { do: 'compact', table: 't1', partition: 'p1', bucket: 0, backend: 'b3' };
    const miss: readonly Command[] = [{ do: 'failWrites', backend: 'b1', on: true }, load('l2'), heal];

    expect(saidBy('CL-13', [create, load('l1'), ...miss, compact, advance(30)])).toEqual(['versions were merged']);
    expect(saidBy('CL-13', [create, load('l1'), compact, ...miss, advance(30)])).toEqual([]);
  });

  it('harm to a backend, when all that it caused must have shown', () => {
    const harmed: readonly Command[] = [create, { do: 'failWrites', backend: 'b1', on: true }, heal, advance(90)];
    const firstIsBad = withTablet((tablet) => {
      const lowest = tablet.replicas.map(({ BackendId }) => BackendId).sort()[0];
      return {
        ...tablet,
        replicas: tablet.replicas.map((row) => ({ ...row, IsBad: String(row.BackendId === lowest) })),
      };
    });

    expect(saidBy('DU-3', [...harmed, advance(1)], firstIsBad)).toEqual(['the backend was harmed a while ago']);
    expect(saidBy('DU-3', [...harmed, advance(900), advance(1)], firstIsBad)).toEqual(['replica bad by itself']);
  });

  it('a restart, when the backend must have been heard', () => {
    const crash: Command = { do: 'crashBackend', backend: 'b1' };
    const given = { profile: profiles['starrocks-main'] };

    expect(saidBy('CK-15', [create, crash, heal, advance(30), crash], given)).toEqual([
      'a backend may not have been heard since its restart',
    ]);
    expect(saidBy('CK-15', [create, crash, heal, advance(90), crash], given)).toEqual([]);
  });

  it('a change of leader, for loads that begin after it', () => {
    const begin: Command = { do: 'beginLoad', load: 'l1', table: 't1', partitions: ['p1'] };
    const lead: Command = { do: 'changeLeader' };
    const reduce: readonly Command[] = [{ do: 'alterReplicationNum', table: 't1', replicationNum: 2 }, advance(30)];

    expect(saidBy('SC-18', [create, begin, lead, ...reduce])).toEqual(['the load may have ended with its leader']);
    expect(saidBy('SC-18', [create, lead, begin, ...reduce])).toEqual([]);
  });
});
