import { randomUUID } from 'node:crypto';
import { isSnapshotCommand } from '../../model/commands/definitions.ts';
import type { Profile } from '../../model/profile.ts';
import { jsonIn } from '../../model/util/json.ts';
import { type AsyncAdapter, allCapabilities, type Capability, type LawCall, TargetError } from '../adapter.ts';
import { withSleep } from '../sleeping.ts';
import { askText, askTexts, mustDo } from './connection/ask.ts';
import { unreadable } from './connection/failures.ts';
import { unlessLost } from './connection/lastingWire.ts';
import { closingOnError, createPool, type Pool } from './connection/pool.ts';
import { nameOfTarget, parseTarget } from './connection/target.ts';
import { type OnAnswer, openWire, type Wire } from './connection/wire.ts';
import { connectLive, type LiveOptions } from './live/adapter.ts';
import { openSession } from './privateCluster/session.ts';
import { openSharedSession, type TargetBucket } from './privateCluster/sharedDataSession.ts';
import { quotedText } from './statements/quoting.ts';

/** How {@link connect} treats a target. */
export interface ConnectOptions {
  /** Used when the URL has none. */
  readonly password?: string;
  /** What the target promises. */
  readonly profile: Profile;
  /** Whether tables, backends and clusters may be made, broken and dropped. */
  readonly allowDestructive: boolean;
  /** How long any one answer may take; 10 s when not given. */
  readonly timeoutMs?: number;
  /**
   * The target's bucket, which clusters with shared data are judged by; without it the target cannot do what is about them.
   */
  readonly bucket?: TargetBucket;
  /** Begins the names of the clusters that this run makes; leftovers of an earlier run of that name are removed. */
  readonly runName?: string;
  /** How a StarRocks is treated that runs and has no procedures `chaos.*`; judged by `profile` when not given. */
  readonly live?: LiveOptions;
  /** Told of every statement and its answer; both may hold secrets. */
  readonly onAnswer?: OnAnswer;
}

/** What `chaos.capabilities` lists. */
type Declared = Required<Pick<AsyncAdapter, 'capabilities' | 'takesSkew'>>;

const defaultTimeoutMs = 10_000;

/**
 * Connects to a target that speaks the MySQL protocol: one that offers faults and virtual time as procedures `chaos.*`, or a
 * StarRocks that runs.
 * @param url `mysql://user@host:port/`
 * @param options how to treat it
 * @throws TargetError when it cannot be reached, refuses the login, cannot be judged, or nothing was allowed
 */
export async function connect(url: string, options: ConnectOptions): Promise<AsyncAdapter> {
  const target = parseTarget(url, options.password ?? '', options.timeoutMs ?? defaultTimeoutMs);
  const runName = runNameFrom(options);
  const pool = createPool(() => openWire(target), options.onAnswer);
  const declared = await unlessLost(() => prepare(pool, runName));
  if (declared === undefined) {
    pool.close();
    const { onAnswer, bucket, live = { profile: options.profile } } = options;
    const known = { ...(onAnswer === undefined ? {} : { onAnswer }), ...(bucket === undefined ? {} : { bucket }) };
    return connectLive(target, { ...live, ...known });
  }
  const { capabilities, takesSkew } = declared;
  let opened = 0;
  return withSleep<AsyncAdapter>({
    mode: 'async',
    target: nameOfTarget(target),
    profile: options.profile.name,
    capabilities: options.bucket === undefined ? withoutSharedData(capabilities) : capabilities,
    takesSkew,
    open: (topology) => {
      opened += 1;
      const name = `${runName}-${opened}`;
      const { sharedData } = topology;
      return sharedData === undefined
        ? openSession(pool, name, topology)
        : openSharedSession(pool, name, sharedData, bucketOf(options));
    },
    law: (call) => unlessLost(() => askLaw(pool, call)),
    close: async () => pool.close(),
  });
}

function bucketOf({ bucket }: ConnectOptions): TargetBucket {
  if (bucket !== undefined) return bucket;
  throw new TargetError('unable', "checking a cluster with shared data needs the target's bucket; tell where it is");
}

/** What is about shared data cannot be judged without the bucket. */
function withoutSharedData(capabilities: ReadonlySet<Capability>): ReadonlySet<Capability> {
  return new Set([...capabilities].filter((capability) => !isSnapshotCommand({ do: capability })));
}

/** What the target can do, undefined when it has no procedures for it; leftovers of an earlier run are removed. */
async function prepare(pool: Pool, runName: string): Promise<Declared | undefined> {
  const wire = await pool.take();
  return closingOnError(wire, async () => {
    const capabilities = await capabilitiesOf(wire);
    if (capabilities !== undefined) await removeLeftovers(wire, runName);
    pool.give(wire);
    return capabilities;
  });
}

function runNameFrom({ allowDestructive, runName }: ConnectOptions): string {
  if (!allowDestructive) {
    throw new TargetError(
      'unable',
      'checking a target makes, breaks and drops clusters and tables of its own on it; allow that (--allow-destructive)',
    );
  }
  const name = runName ?? `run-${randomUUID().slice(0, 8)}`;
  if (/^[\w.-]{1,48}$/.test(name)) return name;
  throw new TargetError('unable', "the name of the run must be 1 to 48 letters, digits, '_', '-' or '.'");
}

async function capabilitiesOf(wire: Wire): Promise<Declared | undefined> {
  const answer = await wire.ask('CALL chaos.capabilities()');
  if (answer.kind === 'error') return undefined;
  const names = answer.kind === 'rows' ? answer.rows.map(([cell]) => cell) : [];
  const capabilities = new Set(allCapabilities.filter((capability) => names.includes(capability)));
  return { capabilities, takesSkew: names.includes('takesSkew') };
}

/** Clusters of a run of this name that was killed. */
async function removeLeftovers(wire: Wire, runName: string): Promise<void> {
  for (const name of await askTexts(wire, 'CALL chaos.clusters()')) {
    if (name.startsWith(`${runName}-`)) await mustDo(wire, `CALL chaos.drop_cluster(${quotedText(name)})`);
  }
}

/** The answer of a pure decision; a target has no word for undefined but null. */
async function askLaw(pool: Pool, { law, args }: LawCall): Promise<unknown> {
  const wire = await pool.take();
  const sql = `CALL chaos.law(${quotedText(law)}, ${quotedText(JSON.stringify(args))})`;
  const text = await askText(wire, sql);
  pool.give(wire);
  const answer = jsonIn(text);
  if (answer === undefined) throw unreadable(sql, `expected JSON, got "${text.slice(0, 40)}"`);
  return answer ?? undefined;
}
