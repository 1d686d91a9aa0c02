import { expect, test } from 'vitest';
import { storedCapabilities } from '../../../adapters/adapter.ts';
import { seededFor } from '../../../engine/scenarios/seeded.ts';
import { turnOf } from '../../../engine/scenarios/sources.ts';
import { isUnfollowedSetting } from '../../../engine/scenarios/swarm/settled.ts';
import { monitorGroups } from '../../../model/commands/inspected.ts';
import { isUnmodelled } from '../../../model/commands/kinds.ts';
import { isDerivable } from '../../../model/grammar/grammar.ts';
import { profiles } from '../../../model/profile.ts';
import { type ComparedDrawing, comparisonSources } from './sources.ts';

const capabilities = new Set(storedCapabilities);
const options = { profile: profiles['documented-3.4'], suite: 'replication', length: 60, capabilities, isDense: true };
const sharedData = { volumes: [], frontends: [], computeNodes: [] };
const shared = { options: { ...options, topology: { backends: [], sharedData } } };
const change = { corpus: [], aimed: [], topics: [], prefixes: () => [] };

function commandsOf(name: string, drawing: ComparedDrawing = { options }) {
  const source = comparisonSources(drawing).find((each) => each.name === name) ?? expect.unreachable();
  return Array.from({ length: 4 }, (_, nth) => source.draw(nth, seededFor(1, name, nth))?.commands ?? []);
}

test.each<[string, ComparedDrawing, string[]]>([
  ['a campaign', { options }, ['overlap', 'monitored', 'data-loss', 'statements', 'unmodelled']],
  ['a comparison', { options, change }, ['overlap', 'monitored', 'data-loss', 'statements']],
  ['shared data', shared, ['statements', 'statements-restore']],
])('in %s each source has an early turn', (_, drawing, names) => {
  const turns = Array.from({ length: 36 }, (_, nth) => turnOf(comparisonSources(drawing), nth + 1).source.name);
  // That source is passed over once the changed methods have run.
  expect(turns.filter((name) => name !== 'every-statement').slice(0, 18)).toEqual(expect.arrayContaining(names));
});

test('every group is called while the model still judges', () => {
  for (const commands of commandsOf('monitored')) {
    const judged = commands.slice(0, commands.findIndex(isUnmodelled));
    expect(new Set(judged.flatMap((each) => (each.do === 'monitor' ? each.group : [])))).toEqual(
      new Set(monitorGroups),
    );
  }
});

test.each(['unmodelled', 'data-loss', 'cooldown'])(
  'the model judges nothing of %s, nor a setting that shrinking leaves',
  (name) => {
    for (const commands of commandsOf(name)) {
      expect(commands.findIndex(isUnmodelled)).toBe(0);
      expect(commands.filter((each) => isUnfollowedSetting(each) && !isUnmodelled(each))).toEqual([]);
    }
  },
);

test('the sources draw only statements that a session runs', { tags: 'long' }, () => {
  const all = [commandsOf('statements'), commandsOf('statements', shared), commandsOf('statements-restore', shared)];
  const texts = all.flat(2).flatMap((each) => (each.do === 'statement' ? each.sql : []));
  expect(texts).toContain('DROP STORAGE VOLUME builtin_storage_volume');
  expect(texts.filter((sql) => !isDerivable(sql))).toEqual([]);
});
