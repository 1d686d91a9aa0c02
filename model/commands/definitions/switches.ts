import { switchedOn } from '../../history/faults.ts';
import type { SwitchCommand } from '../../scenario.ts';
import { flag } from '../../util/schema.ts';
import { type Definition, lasting, none } from '../definition.ts';
import { name } from '../members.ts';
import { firstLoad } from '../probes.ts';
import { fault } from '../script.ts';
import { type FaultSwitch, hasEffectThat, type Switch, switches } from '../switches.ts';

/** The definition of a switch's command, which follows from its entry in the table of switches. */
export function switchDefinition(kind: FaultSwitch): Definition<SwitchCommand> {
  const { description, on, off, effects, weight, isPerTablet }: Switch = switches[kind];
  const showsInLoad = hasEffectThat('showsInLoad', kind);
  return {
    description,
    members: { backend: name, on: flag },
    traits: [...(isPerTablet ? [] : (['wholeCluster'] as const)), ...(showsInLoad ? [] : (['unseen'] as const))],
    isFault: true,
    weight,
    words: (command) => (command.on ? on : off)(command.backend),
    mark: (command) => lasting(effects.join(', '), command.on),
    simpler: none,
    end: (command) => ({ ...command, on: false }),
    record: (command, { ledger }) => switchedOn(ledger, kind)[command.on ? 'add' : 'delete'](command.backend),
    probe: (table) => (showsInLoad ? [table, fault(kind, 'b1'), firstLoad] : [fault(kind, 'b1')]),
  };
}
