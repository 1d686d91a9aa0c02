import { TargetError } from '../../../../adapters/adapter.ts';
import type { Target } from '../../../../adapters/starrocks/connection/target.ts';
import { type Answer, overheard, type RowWidths, type Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { configOf } from '../../../../adapters/starrocks/live/discovery.ts';
import { frontendsOf, leaderConnections, versionOf } from '../../../../adapters/starrocks/live/frontends.ts';
import {
  asPatched,
  type ConfigInForce,
  expectKnownRelease,
  profileInForce,
  profileOfRelease,
} from '../../../../adapters/starrocks/live/profileInForce.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { LeaderReader, Poll } from './poll.ts';
import type { WatchedBucket } from './snapshotFolders.ts';
import { snapshotReader } from './snapshotReader.ts';
import { tabletReader } from './tabletReader.ts';

/** Polls a running system, and never changes it. */
export interface Observer {
  /** Looks, and remembers it. Rejects with a TargetError when the system cannot be seen; the next look begins anew. */
  look(): Promise<Poll>;
  /** Looks once more in place of the latest look: what was seen before that one is compared with what there is now. */
  lookAgain(): Promise<Poll>;
  /** How many statements were sent so far. */
  statements(): number;
  /** The answers of the latest look, and those about the frontends and their configuration, by statement. */
  heard(): ReadonlyMap<string, Answer>;
  /** Sends a statement to the leader of the latest look. Rejects with a TargetError when there is none any more. */
  readonly ask: Wire['ask'];
  close(): void;
}

/** How {@link openObserver} looks. */
export interface ObserverOptions {
  /** What the system promises; the nearest known profile when absent. */
  readonly profile?: Profile;
  /** Databases whose tablets are counted; all when absent. */
  readonly databases?: readonly string[];
  /** Where a cluster with shared data keeps its snapshots; their folders are not looked at when absent. */
  readonly bucket?: WatchedBucket;
}

/**
 * Looks at a running StarRocks by a few statements that only read, whatever the number of its tables: five while the scheduler is
 * idle, eleven while it works, two more once a minute; two where data is shared. It needs a user with OPERATE ON SYSTEM, and finds the leader by itself.
 */
export function openObserver(target: Target, options: ObserverOptions = {}): Observer {
  const connect = leaderConnections(target);
  let statements = 0;
  let wire: Wire | undefined;
  let leaderReader: LeaderReader | undefined;
  let heard = new Map<string, Answer>();
  let heardFirst: ReadonlyMap<string, Answer> = new Map();

  function close(): void {
    wire?.close();
    leaderReader = undefined;
  }

  /** Any error discards the reader: the next leader knows nothing of the tasks of the one before it. */
  async function look(again: boolean): Promise<Poll> {
    try {
      if (leaderReader === undefined) {
        const opened = await connect();
        heard = new Map();
        wire = overheard(opened, (sql, answer) => {
          statements += 1;
          heard.set(sql, answer);
        });
        leaderReader = await postAt(wire, options);
        heardFirst = heard;
      }
      heard = new Map(heardFirst);
      return await leaderReader.look(again);
    } catch (error) {
      close();
      throw error;
    }
  }

  async function ask(sql: string, widths?: RowWidths): Promise<Answer> {
    if (wire === undefined) throw new TargetError('unable', 'no frontend has been reached yet');
    return wire.ask(sql, widths).catch((error: unknown) => {
      close();
      throw error;
    });
  }

  return {
    look: () => look(false),
    lookAgain: () => look(true),
    statements: () => statements,
    heard: () => heard,
    ask,
    close,
  };
}

async function postAt(wire: Wire, { profile, databases, bucket }: ObserverOptions): Promise<LeaderReader> {
  const version = versionOf(await frontendsOf(wire));
  expectKnownRelease(version);
  const config = await configIfAllowed(wire);
  const release = profileOfRelease(version);
  const inForce = profileInForce(asPatched(profile ?? release, version, release), config);
  if (config.get('run_mode') === 'shared_data') return snapshotReader(wire, inForce, bucket);
  return tabletReader(wire, inForce, databases);
}

/** A user who may not see the configuration judges by the profile's own numbers. */
async function configIfAllowed(wire: Wire): Promise<ConfigInForce> {
  try {
    return await configOf(wire);
  } catch (error) {
    if (error instanceof TargetError && error.fault === 'unable') return new Map();
    throw error;
  }
}
