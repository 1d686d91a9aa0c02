import {
  type AsyncAdapter,
  type AsyncSession,
  type Capability,
  ownTableKinds,
  type StartAudit,
  TargetError,
} from '../../../adapters/adapter.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { configOf } from '../../../adapters/starrocks/live/discovery.ts';
import { frontendsOf, versionOf } from '../../../adapters/starrocks/live/frontends.ts';
import { ownerKinds } from '../../../adapters/starrocks/live/owner.ts';
import {
  asPatched,
  expectKnownRelease,
  profileInForce,
  profileOfRelease,
} from '../../../adapters/starrocks/live/profileInForce.ts';
import { expectHarmless } from '../../../adapters/starrocks/live/refusals.ts';
import type { SteppingWithSources } from '../../../engine/scenarios/walking/plan.ts';
import { denseKinds, faultKinds, schemaChangeKinds, unmodelledKinds } from '../../../model/commands/kinds.ts';
import type { Profile, ProfileName } from '../../../model/profile.ts';
import type { Topology } from '../../../model/scenario.ts';
import type { Supervisor } from '../launching/supervisor.ts';
import { simulationSources } from '../scenarios/sources.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import type { Boot } from '../supervisor/orders.ts';
import { blockedAfter } from './blockage.ts';
import { Coverage } from './coverage.ts';
import { Instance, type Reading } from './instance.ts';
import { Pool } from './pool.ts';
import { steppedRefusalOf } from './refusals.ts';
import { Repeats } from './repeats.ts';
import { readSeedCorpus } from './seedCorpus.ts';
import { longIntervalsIn, switchesIn } from './switches.ts';
import { Transcriber } from './transcriber.ts';

/** What a stepped frontend with replicas can do. */
export const capabilities: ReadonlySet<Capability> = new Set<Capability>([
  ...ownTableKinds,
  ...ownerKinds,
  ...faultKinds,
  ...denseKinds,
  ...schemaChangeKinds,
  ...unmodelledKinds,
  'monitor',
  ...(['showBalance', 'heal', 'setConfig', 'changeLeader', 'inspection', 'exclusive', 'virtualTime'] as const),
]);

/** How frontends are stepped. */
export interface SteppingOptions {
  /** As it is named in reports. */
  readonly target: string;
  readonly boot: Boot;
  readonly startAudit: StartAudit;
  /** The same with StarRocks' default timings, where findings are to be tried with those. */
  readonly defaultBoot?: Boot | undefined;
  readonly profile: Profile | undefined;
  readonly release?: ProfileName | undefined;
  /** How many run at a time, at most. */
  readonly frontends: number;
  /** They log all that they do. */
  readonly isLogged: boolean;
  /** Gives the supervisor of the nth, from 1. Whoever gives it also closes it. */
  readonly supervisorOf: (nth: number) => Promise<Supervisor>;
}

/** Stepped frontends as a target. */
export interface Stepped {
  readonly adapter: Omit<AsyncAdapter, 'close'> & {
    readonly version: string;
    readonly configItems: ReadonlySet<string>;
  };
  /** The one that was started last. */
  latest(): Instance;
}

/**
 * Starts a frontend under the agent. Others follow when scenarios run side by side.
 * @throws SteppingError when it cannot be stepped
 */
export async function startStepped(options: SteppingOptions): Promise<Stepped> {
  const { target, boot, defaultBoot, profile, release, frontends, isLogged, supervisorOf, startAudit } = options;
  const start = async (nth: number): Promise<Instance> =>
    Instance.start(await supervisorOf(nth), boot, isLogged, startAudit);
  const beganMs = performance.now();
  let latest = await start(1);
  const pool = new Pool(latest, frontends, start, (used) =>
    used.isSpent ? Instance.start(used.supervisor, boot, isLogged, startAudit) : used,
  );
  const coverage = new Coverage();
  const items = await latest.jvm.simulation.order('switches');
  const stepping: SteppingWithSources = {
    sources: simulationSources,
    jobs: frontends,
    startMs: performance.now() - beganMs,
    repeated: () => repeats.count,
    code: (files) => coverage.code(pool, files),
    surroundings: (methods) => coverage.surroundings(pool, methods),
    switches: switchesIn(items),
    intervals: longIntervalsIn(items),
    seeds: readSeedCorpus,
    openLarge: (topology) => openIn(pool, coverage, topology, 'census'),
    afresh: async (use, isLarge) => {
      let instance = await pool.takeAsItIs();
      try {
        instance = await Instance.start(instance.supervisor, boot, true, startAudit);
        latest = instance;
        const exceptions = instance.supervisor.logs.followExceptions();
        const transcriber = new Transcriber();
        instance.supervisor.onAnswer = transcriber.hear;
        const result = await use(async (topology) =>
          transcriber.following(await instance.open(topology, isLarge ? 'census' : 'sql')),
        );
        return {
          result,
          exceptions: exceptions(),
          transcript: transcriber.transcript(described.version, boot.configuration),
        };
      } finally {
        instance.supervisor.onAnswer = undefined;
        pool.give(instance);
      }
    },
    blockedAfter: async (scenario, waitMs) => {
      const instance = await pool.take();
      return blockedAfter(instance, scenario, waitMs).finally(() => pool.give(instance));
    },
    ...(defaultBoot && { withDefaultTimings: (use) => lendWith(defaultBoot, use) }),
  };
  const lendWith = async (other: Boot, use: (adapter: AsyncAdapter) => Promise<void>): Promise<void> => {
    const replaced = await pool.takeAsItIs();
    replaced.isSpent = true;
    try {
      const instance = await Instance.start(replaced.supervisor, other, false, startAudit);
      const timed = await describe(instance.jvm.wire, profile, release);
      await use({ ...adapter, ...timed, open: (topology) => instance.open(topology, 'inside'), close: async () => {} });
    } finally {
      pool.give(replaced);
    }
  };
  const open: AsyncAdapter['open'] = async (topology, commands = []) => {
    for (const command of boot.hasSharedData === true ? [] : commands)
      expectHarmless(command, capabilities, steppedRefusalOf);
    await repeats.check((sample) => openIn(pool, coverage, sample, 'compared'));
    return repeats.sampled(topology, await openIn(pool, coverage, topology, 'inside'));
  };
  const abilities = boot.hasSharedData === true ? sharedDataAbilities : { capabilities, refusalOf: steppedRefusalOf };
  const described = await describe(latest.jvm.wire, profile, release);
  const repeats = new Repeats(described.profile);
  const adapter = { mode: 'async', target, ...described, ...abilities, takesSkew: true, stepping, open, law } as const;
  return { adapter, latest: () => latest };
}

async function openIn(
  pool: Pool<Instance>,
  coverage: Coverage,
  topology: Topology,
  reading: Reading,
): Promise<AsyncSession> {
  const instance = await pool.take();
  try {
    const session = await instance.open(topology, reading);
    return { ...coverage.measured(instance, session), close: () => session.close().finally(() => pool.give(instance)) };
  } catch (error) {
    pool.give(instance);
    throw error;
  }
}

async function describe(wire: Wire, given: Profile | undefined, release?: ProfileName) {
  const [config, version] = [await configOf(wire), versionOf(await frontendsOf(wire))];
  expectKnownRelease(version);
  const behaviour = profileInForce(profileOfRelease(version, release), config);
  const inForce = given === undefined ? behaviour : profileInForce(asPatched(given, version, behaviour), config);
  return { version, configItems: new Set(config.keys()), profile: inForce.name, inForce, behaviour };
}

const law: AsyncAdapter['law'] = async (call) => {
  throw new TargetError('unable', `a frontend does not answer pure decisions such as ${call.law}`);
};
