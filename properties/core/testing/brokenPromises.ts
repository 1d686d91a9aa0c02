import { memoryAdapter } from '../../../adapters/memory.ts';
import { auditedFromOutside, executeScenario } from '../../../engine/index.ts';
import { settle } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { incidentProperties, propertyOfCheck } from '../../incidents.ts';
import { AuditedModel } from './auditedModel.ts';

type Judging = (rules: Rules, scenario: Scenario, profile: Profile) => Promise<readonly string[]>;

/** The core promises that the model breaks with these rules, as seen from either side. */
export const brokenPromises: Record<'inside' | 'outside', Judging> = {
  inside: async (rules, { topology, commands, choices }, profile) => {
    const model = new AuditedModel(rules, topology, profile);
    const { audit } = model;
    // An audit begins at the first command that the model lacks.
    await audit.around({ do: 'unmodelled', action: 'cleanQueue' }, async () => ({ kind: 'done' }));
    for (const [nth, command] of commands.entries())
      await audit.around(command, () => model.act(command, choices[nth]));
    await audit.around(settle, () => audit.settle());
    return audit.inspect().incidents.map(({ check }) => propertyOfCheck[check].id);
  },
  outside: async (rules, scenario, profile) => {
    const adapter = auditedFromOutside(memoryAdapter(profile, { rules }), profile, ['CP-1']);
    const { failures } = await executeScenario(adapter, scenario, incidentProperties, profile);
    return failures.map(({ property }) => property);
  },
};
