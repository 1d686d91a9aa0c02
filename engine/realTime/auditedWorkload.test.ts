import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { type Mutant, mutantNamed } from '../../adapters/mutants/catalog.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { withoutWaiting } from '../../adapters/testing/skippingClock.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { allProperties } from '../../properties/catalog.ts';
import { propertyOfCheck } from '../../properties/incidents.ts';
import { runCampaign } from '../runCampaign.ts';
import { auditedFromOutside } from '../running/outsideAudit.ts';

const profile = profiles['documented-3.4'];
const properties = [propertyOfCheck.rows, propertyOfCheck.recovery];

/** The model as a running cluster, whose time also passes while the kit sleeps. */
function running(mutant: Mutant | undefined): AsyncAdapter {
  const adapter = drifting(memoryAdapter(profile, mutant), { looks: 5, commands: 50 });
  const open: AsyncAdapter['open'] = async (topology) => {
    const session = await adapter.open(topology);
    let lookedMs = Date.now();
    const observe = async () => {
      await session.apply({ do: 'advance', seconds: Math.floor((Date.now() - lookedMs) / 1000) }, []);
      lookedMs = Date.now();
      return session.observe();
    };
    return { ...session, observe };
  };
  return { ...adapter, topology: plainCluster(4), open };
}

test.each([
  ['the reference', undefined, 'conforms'],
  ['a mutant that loses rows', mutantNamed('query-leaves-out-a-tablet'), 'violates'],
])('in real time the core promises judge %s', { tags: 'long' }, async (_, mutant, verdict) => {
  const adapter = auditedFromOutside(running(mutant), profile, ['CP-1', 'CP-4']);
  const drawing = { seed: 1, runs: 6, length: 150, timeLimitMs: undefined, shrinkExecutions: 0 };
  const result = await withoutWaiting(() =>
    runCampaign({ adapter, profile, suites: ['replication'], properties, ...drawing }),
  );
  expect(result.verdict).toBe(verdict);
});

test.each([
  ['the reference', undefined, 'pass'],
  ['a mutant that loses rows', mutantNamed('query-leaves-out-a-tablet'), 'fail'],
])(
  'beside other properties they judge %s, if it is audited from outside',
  { tags: 'long' },
  async (_, mutant, verdict) => {
    const adapter = { ...running(mutant), isAuditedFromOutside: true };
    const chosen = allProperties.filter(({ id }) => ['WQ-7', 'EX-1', 'CP-1'].includes(id));
    const drawing = { seed: 1, runs: 11, length: 20, timeLimitMs: undefined, shrinkExecutions: 5 };
    const result = await withoutWaiting(() =>
      runCampaign({ adapter, profile, suites: ['replication'], properties: chosen, ...drawing }),
    );
    expect(result.properties).toMatchObject([
      { id: 'WQ-7', verdict: 'pass' },
      { id: 'CP-1', verdict },
    ]);
    expect(result.counterexamples.filter(({ repetition }) => repetition?.failures === 0)).toEqual([]);
  },
);
