import { setTimeout as wait } from 'node:timers/promises';
import { TargetError } from '../../adapter.ts';
import { askRows, mustDo } from '../connection/ask.ts';
import type { Target } from '../connection/target.ts';
import { openWire, type Wire } from '../connection/wire.ts';
import { eventually } from '../live/patience.ts';
import { cell, rowsIn } from '../sharedData/catalog.ts';
import { doubleQuoted } from '../statements/quoting.ts';

/** How often a cluster that is starting is asked. */
const INTERVAL_MS = 200;

/** A kind of node as the FE knows it. */
interface NodeKind {
  /** As `ALTER SYSTEM ADD` names it. */
  readonly noun: 'BACKEND' | 'COMPUTE NODE';
  /** Lists them. */
  readonly sql: string;
  /** Tablets can be placed there only once it has told its disks, some time after its first heartbeat. */
  readonly hasDisks: boolean;
}

const backends: NodeKind = { noun: 'BACKEND', sql: "SHOW PROC '/backends'", hasDisks: true };
const computeNodes: NodeKind = { noun: 'COMPUTE NODE', sql: 'SHOW COMPUTE NODES', hasDisks: false };

/** Nodes that shall join a cluster. */
export interface Joining {
  readonly members: readonly { readonly name: string; readonly address: string }[];
  readonly heartbeatPort: number;
}

/** A cluster that is starting. */
export interface Starting {
  readonly frontend: Target;
  readonly backends: Joining;
  readonly computeNodes: Joining;
  readonly limitMs: number;
  /** Rejects when there is no use in waiting any longer. */
  readonly expectHope: () => Promise<void>;
  /** What the FE said last, for a message. */
  readonly lastWords: () => Promise<string>;
}

/**
 * Waits until the FE answers, tells it the other nodes and waits until all of them are alive.
 * @throws TargetError `timeout` when that takes too long, else as `expectHope` does
 */
export async function joinNodes(starting: Starting): Promise<void> {
  const endMs = performance.now() + starting.limitMs;
  const wire = await until(endMs, starting, 'the FE does not answer', () => answering(starting.frontend));
  try {
    for (const [kind, joining] of [
      [backends, starting.backends],
      [computeNodes, starting.computeNodes],
    ] as const) {
      if (joining.members.length === 0) continue;
      await addUnknown(wire, kind, joining);
      const complaint = `not every ${kind.noun} is alive`;
      await until(endMs, starting, complaint, () => areReady(wire, kind, joining.members.length));
    }
  } finally {
    wire.close();
  }
}

/** What is needed to wait for an FE that is started again. */
export type Restarting = Pick<Starting, 'frontend' | 'limitMs' | 'expectHope' | 'lastWords'>;

/**
 * Waits until an FE that was started again answers. It is told no nodes: whether it still knows them is for the properties to judge.
 * @throws TargetError as {@link joinNodes} does
 */
export async function frontendAnswers(starting: Restarting): Promise<void> {
  const endMs = performance.now() + starting.limitMs;
  (await until(endMs, starting, 'the FE does not answer', () => answering(starting.frontend))).close();
}

/** Waits until the FE calls no compute node alive, and at most so long. */
export async function computeNodesMissed(frontend: Target, limitMs: number): Promise<void> {
  const wire = await openWire(frontend);
  try {
    await eventually(limitMs, async () => ((await areReady(wire, computeNodes, 1)) ? undefined : 'missed'));
  } finally {
    wire.close();
  }
}

/** Asks again and again until there is a result. */
async function until<T>(
  endMs: number,
  { expectHope, lastWords, limitMs }: Restarting,
  complaint: string,
  attempt: () => Promise<T | undefined>,
): Promise<T> {
  while (performance.now() < endMs) {
    const result = await attempt();
    if (result !== undefined) return result;
    await expectHope();
    await wait(INTERVAL_MS);
  }
  const late = `${complaint} ${limitMs / 1000} s after the start`;
  throw new TargetError('timeout', `${late}. ${await lastWords()}`);
}

/** An FE accepts connections before it answers. */
async function answering(frontend: Target): Promise<Wire | undefined> {
  let wire: Wire | undefined;
  try {
    wire = await openWire(frontend);
    const answer = await wire.ask('SHOW FRONTENDS');
    if (answer.kind === 'rows') return wire;
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
  }
  wire?.close();
  return undefined;
}

/** Some images make themselves known to the FE, by name or by address. */
async function addUnknown(wire: Wire, { noun, sql }: NodeKind, { members, heartbeatPort }: Joining): Promise<void> {
  const known = rowsIn(await askRows(wire, sql)).map((row) => cell(row, 'IP'));
  for (const { name, address } of members) {
    if (known.includes(name) || known.includes(address)) continue;
    await mustDo(wire, `ALTER SYSTEM ADD ${noun} ${doubleQuoted(`${name}:${heartbeatPort}`)}`);
  }
}

async function areReady(wire: Wire, { sql, hasDisks }: NodeKind, count: number): Promise<true | undefined> {
  const rows = rowsIn(await askRows(wire, sql)).filter((row) => cell(row, 'Alive') === 'true');
  const ready = hasDisks ? rows.filter((row) => Number.parseFloat(cell(row, 'TotalCapacity')) > 0) : rows;
  return ready.length >= count ? true : undefined;
}
