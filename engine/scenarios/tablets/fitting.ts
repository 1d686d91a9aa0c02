import { type Abilities, type Capability, carriesOut, showKinds } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { type CommandGenerator, just } from '../walking/generators.ts';
import { openLoads } from './draws/loads.ts';

/** Reading changes nothing, so the rest of a script is as good on a target that cannot or must not read. */
const reads: readonly Capability[] = [...showKinds, 'query', 'readReplica'];

/** Fits a script to a target: the commands without the `dispensable` ones that it lacks, and the kinds that it lacks besides. */
export function fitted(script: readonly Command[], target: Abilities, dispensable = reads) {
  const commands = script.filter((each) => target.capabilities.has(each.do) || !dispensable.includes(each.do));
  return { commands, lacking: commands.filter((each) => !carriesOut(target, each)).map((each) => each.do) };
}

/** Loads get their labels from their place in the scenario, and a commit is that of the oldest open load. */
export function generatorOf(command: Command): CommandGenerator {
  if (command.do === 'commitLoad') {
    return {
      kind: command.do,
      isEnabled: (state) => openLoads(state).length > 0,
      draw: (state) => ({ ...command, load: openLoads(state)[0] ?? '' }),
    };
  }
  if (command.do !== 'load' && command.do !== 'beginLoad') return just(command);
  return { ...just(command), draw: (_state, _random, serial) => ({ ...command, load: `l${serial}` }) };
}
