/** A system in TypeScript that is a single replica group, and so knows no tables. */

import { type Departures, departuresOf } from '../../model/design.ts';
import type { Command, Outcome, Topology } from '../../model/scenario.ts';
import type { Checks } from '../stdio/checks.ts';
import { asTableOutcome, asTables, Group } from '../stdio/group.ts';
import type { WireGroup, WireOutcome, WireShown } from '../stdio/wireTypes.ts';
import { misfit } from './misfit.ts';
import type { PlainCluster, PlainSystem } from './plainCluster.ts';

/** The nodes of a {@link PlainGroupSystem}. */
export interface PlainGroup {
  /** Carries out a command. The answer to a query is `{ kind: 'read', loads }`. */
  apply(command: Command): WireOutcome | Promise<WireOutcome>;
  /** What a client sees now. With `fakeTimers` the kit knows `nowMs` itself. */
  observe(): ShownGroup | Promise<ShownGroup>;
  close?(): void | Promise<void>;
}

interface ShownGroup {
  readonly nowMs?: number;
  readonly group: WireGroup;
}

/** A system that declares `groups: 'one'`, and lacks the capability `createTable`. Each backend of a topology is a member. */
export interface PlainGroupSystem extends Omit<PlainSystem, 'design' | 'open'> {
  readonly design: Departures & { readonly groups: 'one' };
  open(topology: Topology): PlainGroup | Promise<PlainGroup>;
}

/** The same system with one table, which the kit creates and shows for it. */
export function withGroupTable(system: PlainGroupSystem, checks: Checks): PlainSystem<WireShown> {
  const { name, config, design, fakeTimers = false } = system;
  const wrap = (nodes: PlainGroup, group: Group): PlainCluster<WireShown> => {
    const outcomeOf = (command: Command, outcome: WireOutcome): Outcome => {
      const checked = checks.applied({ id: 1, outcome });
      if ('flaw' in checked) throw misfit(`apply ${command.do}`, checked.flaw);
      return asTableOutcome(outcome, group);
    };
    const rowsOf = (shown: ShownGroup): WireShown => {
      const checked = checks.observed({ id: 1, observation: fakeTimers ? { nowMs: 0, ...shown } : shown });
      if ('flaw' in checked) throw misfit('observe', checked.flaw);
      return asTables(checked.value.observation, group);
    };
    return {
      apply: (command) =>
        group.ownAnswer(command) ?? mapped(nodes.apply(command), (answer) => outcomeOf(command, answer)),
      observe: () => mapped(nodes.observe(), rowsOf),
      close: () => nodes.close?.(),
    };
  };
  return {
    name,
    design,
    fakeTimers,
    ...(config && { config }),
    capabilities: [...system.capabilities, 'createTable'],
    open: (topology) =>
      mapped(system.open(topology), (nodes) => wrap(nodes, new Group(departuresOf(design), topology))),
    law: (call) => system.law?.(call),
  };
}

/** An answer that comes at once stays one, so that the simulated clock does not take it for a wait. */
function mapped<Answer, Result>(
  answer: Answer | Promise<Answer>,
  map: (answer: Answer) => Result,
): Result | Promise<Result> {
  return answer instanceof Promise ? answer.then(map) : map(answer);
}
