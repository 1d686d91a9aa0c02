import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome, Topology } from '../../model/scenario.ts';
import type { Flaw } from '../../model/util/flaw.ts';
import {
  type AsyncAdapter,
  type AsyncSession,
  type Capability,
  type LawCall,
  type Observation,
  TargetError,
  type TargetFault,
} from '../adapter.ts';
import type { LawAnswer } from '../contract/laws.ts';
import { withSleep } from '../sleeping.ts';
import { capabilitiesOf } from '../stdio/capabilities.ts';
import { type Checks, createChecks } from '../stdio/checks.ts';
import { type DeclaredConfig, declared } from '../stdio/declared.ts';
import { Observer } from '../stdio/observing.ts';
import type { WireShown } from '../stdio/wireTypes.ts';
import type { PlainObservation, PlainShown } from './plainRows.ts';
import { Patience } from './simulated/patience.ts';

/** A cluster of a {@link PlainSystem}. */
export interface PlainCluster<Shown extends WireShown = PlainObservation> {
  /** Carries out a command and says how it ended. `choices` matters only to a system with that capability. */
  apply(command: Command, choices: readonly number[]): Outcome | Promise<Outcome>;
  /** What a client sees now: plain rows, as `stdio-answer.schema.json` describes them. */
  observe(): Shown | Promise<Shown>;
  close?(): void | Promise<void>;
}

/**
 * A system that is called from TypeScript or JavaScript and shows itself in plain rows: those of replicated tablets, unless `Shown`
 * says otherwise.
 */
export interface PlainSystem<Shown extends WireShown = PlainObservation, Answer = LawAnswer | undefined> {
  /** As it is named in reports. */
  readonly name: string;
  readonly capabilities: readonly Capability[];
  /** Its own intervals and limits, by the names that `config` has in the answer to `hello`. */
  readonly config?: DeclaredConfig;
  /** It obeys `isSkewed` of `createTable`. */
  readonly takesSkew?: boolean;
  /**
   * The kit simulates the clock, the timers and `Math.random` of the system's code. It then carries out `advance` itself, sets `nowMs`,
   * and lets commands overlap.
   */
  readonly fakeTimers?: boolean;
  open(topology: Topology): PlainCluster<Shown> | Promise<PlainCluster<Shown>>;
  /** Answers a pure decision; needed for the capability `laws`. */
  law?(call: LawCall): Answer | Promise<Answer>;
}

/**
 * An adapter for a system that shows itself in plain rows: which tablets were touched, which tasks have ended and what stayed the
 * same is found out here. Rows that have a wrong form are told as a TargetError.
 *
 * @param system the system.
 * @param profile what it promises.
 * @throws TargetError if `config` has an unknown item or a wrong value.
 */
export function plainAdapter(system: PlainSystem<PlainShown>, profile: Profile): AsyncAdapter {
  return wireAdapter(system, profile);
}

/** The same for rows and answers whose values no compiler has checked, such as those that are taken from the model's views. */
export function wireAdapter(system: PlainSystem<WireShown, unknown>, profile: Profile): AsyncAdapter {
  const checks = createChecks();
  const giveUp = (fault: TargetFault, message: string): TargetError => new TargetError(fault, message);
  const isSimulated = system.fakeTimers === true;
  const patience = new Patience();
  return withSleep<AsyncAdapter>({
    mode: 'async',
    target: system.name,
    profile: profile.name,
    capabilities: capabilitiesOf(
      isSimulated ? [...system.capabilities, 'advance', 'virtualTime'] : system.capabilities,
    ),
    followsTiming: isSimulated,
    ...(system.takesSkew === true && { takesSkew: true }),
    ...(system.config && { inForce: declared({ giveUp }, profile, system.config, system.name) }),
    open: async (topology, commands) =>
      isSimulated
        ? simulatedSession(system, checks, patience, topology, commands)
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

/** The fake timers are loaded only for those who ask for them. */
async function simulatedSession(
  system: PlainSystem<WireShown, unknown>,
  checks: Checks,
  patience: Patience,
  ...opening: [topology: Topology, commands: readonly Command[] | undefined]
): Promise<AsyncSession> {
  const { openSimulated } = await import('./simulated/session.ts');
  return openSimulated(
    {
      patience,
      open: (topology) => system.open(topology),
      outcomeOf: (command, answer) => outcomeOf(checks, command, answer),
      observer: () => observerOf(checks),
    },
    ...opening,
  );
}

function outcomeOf(checks: Checks, command: Command, outcome: Outcome): Outcome {
  const checked = checks.applied({ id: 1, outcome });
  if ('value' in checked) return copyOfOutcome(checked.value.outcome);
  throw misfit(`apply ${command.do}`, checked.flaw);
}

/** Makes the observations of one scenario, each since the one before. */
function observerOf(checks: Checks): (observation: WireShown) => Observation {
  const observer = new Observer();
  return (observation) => {
    const checked = checks.observed({ id: 1, observation });
    if ('flaw' in checked) throw misfit('observe', checked.flaw);
    const shown = checked.value.observation;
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

function misfit(name: string, { pointer, found, expected }: Flaw): TargetError {
  return new TargetError(
    'nonsense',
    `the answer of ${name} has a wrong form at ${pointer}: ${found}. Expected ${expected}.`,
  );
}
