import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { type AsyncAdapter, type AsyncSession, type Observation, TargetError, type TargetFault } from '../adapter.ts';
import { withSleep } from '../sleeping.ts';
import { capabilitiesOf } from '../stdio/capabilities.ts';
import { type Checks, createChecks } from '../stdio/checks.ts';
import { declared } from '../stdio/declared.ts';
import { asTableOutcome, asTables, isBareGroup } from '../stdio/group.ts';
import { Observer } from '../stdio/observing.ts';
import type { WireShown } from '../stdio/wireTypes.ts';
import { misfit } from './misfit.ts';
import { expectNoMisspeltKey } from './misspeltKeys.ts';
import type { PlainCluster, PlainSystem } from './plainCluster.ts';
import { type PlainGroupSystem, withGroupTable } from './plainGroup.ts';
import type { PlainShown } from './plainRows.ts';
import { Patience } from './simulated/patience.ts';
import type { Opening } from './simulated/session.ts';

export type { PlainCluster, PlainSystem };

/**
 * An adapter for a system that shows itself in plain rows: which tablets were touched, which tasks have ended and what stayed the
 * same is found out here. Rows that have a wrong form are told as a TargetError.
 *
 * @param system the system.
 * @param profile what it promises.
 * @throws TargetError if a key is misspelt, or if `config` or `design` has an unknown item or a wrong value.
 */
export function plainAdapter(system: PlainSystem<PlainShown> | PlainGroupSystem, profile: Profile): AsyncAdapter {
  expectNoMisspeltKey(system);
  if (!isGroupSystem(system)) return wireAdapter(system, profile);
  return { ...wireAdapter(withGroupTable(system, createChecks()), profile), isBareGroup: true };
}

function isGroupSystem(system: PlainSystem<PlainShown> | PlainGroupSystem): system is PlainGroupSystem {
  return isBareGroup(system, system.capabilities);
}

/** The same for rows and answers whose values no compiler has checked, such as those that are taken from the model's views. */
export function wireAdapter(system: PlainSystem<WireShown, unknown>, profile: Profile): AsyncAdapter {
  const checks = createChecks();
  const giveUp = (fault: TargetFault, message: string): TargetError => new TargetError(fault, message);
  const isSimulated = system.fakeTimers === true;
  const patience = new Patience();
  const inForce = declared({ giveUp }, profile, system, system.name);
  return withSleep<AsyncAdapter>({
    mode: 'async',
    target: system.name,
    profile: profile.name,
    capabilities: capabilitiesOf(
      isSimulated ? [...system.capabilities, 'advance', 'virtualTime'] : system.capabilities,
    ),
    followsTiming: isSimulated,
    ...(system.takesSkew === true && { takesSkew: true }),
    ...(inForce !== profile && { inForce }),
    open: async (topology, commands = [], _batch, seed) =>
      isSimulated
        ? simulatedSession(system, checks, patience, { topology, commands, seed })
        : sessionOf(await system.open(topology), checks),
    law: async (call) => system.law?.(call),
    close: async () => undefined,
  });
}

function sessionOf(cluster: PlainCluster<WireShown>, checks: Checks): AsyncSession {
  const take = observerOf(checks);
  return {
    apply: async (command, choices) => outcomeOf(checks, command, await cluster.apply(command, choices)),
    observe: async () => take(await cluster.observe()),
    close: async () => cluster.close?.(),
  };
}

/** The simulator is loaded only for those who ask for them. */
async function simulatedSession(
  system: PlainSystem<WireShown, unknown>,
  checks: Checks,
  patience: Patience,
  opening: Opening,
): Promise<AsyncSession> {
  const { openSimulated } = await import('./simulated/session.ts');
  return openSimulated(
    {
      patience,
      open: (topology) => system.open(topology),
      outcomeOf: (command, answer) => outcomeOf(checks, command, answer),
      observer: () => observerOf(checks),
    },
    opening,
  );
}

function outcomeOf(checks: Checks, command: Command, outcome: Outcome): Outcome {
  const checked = checks.applied({ id: 1, outcome });
  if ('value' in checked) return copyOfOutcome(asTableOutcome(checked.value.outcome, undefined));
  throw misfit(`apply ${command.do}`, checked.flaw);
}

/** Makes the observations of one scenario, each since the one before. */
function observerOf(checks: Checks): (observation: WireShown) => Observation {
  const observer = new Observer();
  return (observation) => {
    const checked = checks.observed({ id: 1, observation });
    if ('flaw' in checked) throw misfit('observe', checked.flaw);
    const shown = asTables(checked.value.observation, undefined);
    // Of tablets the observer makes rows of its own.
    const taken = observer.take('sharedData' in shown ? copyOf(shown) : shown);
    if ('observation' in taken) return taken.observation;
    throw new TargetError('nonsense', `what observe shows cannot be: ${taken.nonsense}`);
  };
}

/** A system may hand out its own lists, and change them later. They may be proxies, which `structuredClone` refuses. */
function copyOf<Answer>(answer: Answer): Answer {
  return JSON.parse(JSON.stringify(answer));
}

/** Every command has an outcome, and a query's grows with the table: so the usual kinds do without the way through text. */
function copyOfOutcome(outcome: Outcome): Outcome {
  if (outcome.kind === 'listed') return copyOf(outcome);
  if (outcome.kind !== 'answered') return { ...outcome };
  return { ...outcome, contents: outcome.contents.map((content) => ({ ...content, loads: [...content.loads] })) };
}
