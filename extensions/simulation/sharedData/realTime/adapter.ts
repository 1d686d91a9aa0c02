import { isDeepStrictEqual } from 'node:util';
import { type AsyncAdapter, TargetError } from '../../../../adapters/adapter.ts';
import type { S3StoreOptions } from '../../../../adapters/objects/s3/options.ts';
import type { Target } from '../../../../adapters/starrocks/connection/target.ts';
import type { LiveOptions } from '../../../../adapters/starrocks/live/adapter.ts';
import { discover } from '../../../../adapters/starrocks/live/discovery.ts';
import { profileOfRelease } from '../../../../adapters/starrocks/live/profileInForce.ts';
import type { Topology } from '../../../../model/scenario.ts';
import { sharedDataConfiguration } from '../../launching/configuration.ts';
import type { Supervisor } from '../../launching/supervisor.ts';
import { type Boot, socketsIn } from '../../supervisor/orders.ts';
import { capabilities, refusalOf, specIn, usualSpec } from '../abilities.ts';
import { SharedDataSession } from '../session.ts';
import { Cluster, type Ground } from './cluster.ts';
import { Daemons } from './daemons.ts';
import { Gate } from './gate.ts';
import { RealTimeLeader } from './leader.ts';
import { RunningCluster } from './runningCluster.ts';
import { openStore, withStore } from './store.ts';

/** A frontend with shared data. Closing it leaves the supervisor to whoever has started that. */
export interface SharedFrontend extends Omit<AsyncAdapter, 'target'> {
  readonly version: string;
  readonly access: Target;
  /** What it was not allowed to do in the store, and which of the kit's scripts have failed. */
  remarks(): readonly string[];
}

interface Options extends Pick<LiveOptions, 'profile' | 'release' | 'tell' | 'onAnswer'> {
  readonly store?: S3StoreOptions;
}

/**
 * Starts a frontend with shared data, whose compute nodes the supervisor plays. Each scenario gets a new cluster.
 * @param timeoutMs how long a statement may take
 * @throws TargetError with the cause when it does not come up
 */
export async function startWithSharedData(
  supervisor: Supervisor,
  { configuration, ...boot }: Boot,
  timeoutMs: number,
  options: Options,
): Promise<SharedFrontend> {
  const store = await openStore(options.store);
  const gate = new Gate(store.access);
  const own = { ...boot, configuration: [...sharedDataConfiguration, ...configuration] };
  const leader = new RealTimeLeader(supervisor, gate, own, timeoutMs, options.onAnswer);
  const daemons = new Daemons(options.tell);
  let clusters: Clusters | undefined;
  const close = async (): Promise<void> => {
    await clusters
      ?.end()
      .catch((error: unknown) => options.tell?.(`objects may be left in the store: ${String(error)}`));
    await Promise.all([gate.close(), store.close()]);
  };
  try {
    await withStore(store, (objects) => objects.list('tabletproof-none/'));
    await gate.listen(socketsIn(supervisor.folder).store);
    clusters = new Clusters({
      supervisor,
      leader,
      daemons,
      gate,
      store,
      endpoint: await supervisor.order('relayStore', null),
    });
    await clusters.prepare();
    const [found, { next }] = [await described(leader, options), clusters];
    const release = profileOfRelease(found.version, options.release);
    return {
      ...found,
      open: async (topology) => new SharedDataSession(new RunningCluster(await next(topology), release)),
      remarks: () => [...gate.remarks(), ...daemons.remarks()],
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function described(
  leader: RealTimeLeader,
  options: Options,
): Promise<Omit<SharedFrontend, 'open' | 'remarks' | 'close'>> {
  const { version, profile, behaviour } = await discover(await leader.wire(), options.profile, options.release);
  return {
    mode: 'async',
    version,
    access: leader.access,
    profile: profile.name,
    inForce: profile,
    behaviour,
    topology: { backends: [], sharedData: usualSpec },
    capabilities,
    refusalOf,
    law: async ({ law }) => {
      throw new TargetError('unable', `a frontend does not answer pure decisions such as ${law}`);
    },
  };
}

/** One cluster after the other. The first is made early, since it reports the version. */
class Clusters {
  readonly #ground: Ground;
  #last: Cluster | undefined;
  #isUnused = false;

  constructor(ground: Ground) {
    this.#ground = ground;
  }

  async prepare(): Promise<void> {
    await this.#create(usualSpec);
    this.#isUnused = true;
  }

  readonly next = async (topology: Topology): Promise<Cluster> => {
    const spec = specIn(topology);
    const ready = this.#isUnused && isDeepStrictEqual(spec, usualSpec) ? this.#last : undefined;
    this.#isUnused = false;
    return ready ?? this.#create(spec);
  };

  async end(): Promise<void> {
    await this.#last?.remove();
  }

  async #create(spec: Cluster['spec']): Promise<Cluster> {
    await this.end();
    const cluster = new Cluster(this.#ground, spec);
    this.#last = cluster;
    await cluster.create();
    return cluster;
  }
}
