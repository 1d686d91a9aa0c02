/** Checks what clients saw. Only the order of events counts, so no verdict here depends on a clock. */
import { referenceWriteRules } from '../../model/writeQuorum/rules.ts';
import type { Answer } from './driver.ts';
import type { Violation } from './run.ts';

/** Why a node cannot store anything. */
export type Outage = 'stopped' | 'frozen';

/** What a store promises. Without `replication` no quorum is checked. */
export interface Guarantees {
  readonly replication?: { readonly nodes: number; readonly quorum: number };
  readonly staleReads?: boolean | undefined;
}

/** The first few of some ids. */
export function someOf(ids: readonly string[]): string {
  return ids.length > 3 ? `${ids.slice(0, 3).join(', ')} and ${ids.length - 3} more` : ids.join(', ');
}

/** The history of one open system. Each event gives the violations that it proves. */
export class History {
  /** In the order of their answers. */
  readonly acknowledged: string[] = [];
  readonly #down = new Map<string, Outage>();
  /** For each write under way, the nodes that have been down ever since it was sent. */
  readonly #absent = new Map<string, Map<string, Outage>>();
  readonly #failed = new Set<string>();
  readonly #read = new Set<string>();

  constructor(private readonly guarantees: Guarantees) {}

  /** The nodes that are certainly down. */
  get outages(): ReadonlyMap<string, Outage> {
    return this.#down;
  }

  /** Call it after the fault has begun. */
  down(node: string, outage: Outage): void {
    this.#down.set(node, outage);
  }

  /** Call it before the fault ends. */
  up(node: string): void {
    for (const nodes of [this.#down, ...this.#absent.values()]) nodes.delete(node);
  }

  sent(id: string): void {
    this.#absent.set(id, new Map(this.#down));
  }

  /** The nodes that cannot have stored a write under way. */
  absentFor(id: string): readonly string[] {
    return [...(this.#absent.get(id)?.keys() ?? [])];
  }

  answered(id: string, answer: Answer): readonly Violation[] {
    const absent = [...(this.#absent.get(id) ?? [])];
    this.#absent.delete(id);
    if (answer === 'unknown') return [];
    if (answer === 'failed') {
      this.#failed.add(id);
      return this.#read.has(id) ? [failedButRead([id])] : [];
    }
    this.acknowledged.push(id);
    return this.#checkQuorum(id, absent);
  }

  /** @param due how many writes were acknowledged when the read began. */
  read(ids: ReadonlySet<string>, due: number): readonly Violation[] {
    for (const id of ids) this.#read.add(id);
    const failed = [...this.#failed].filter((id) => ids.has(id));
    const missing = this.guarantees.staleReads ? [] : this.missingIn(ids, due);
    return [...(failed.length > 0 ? [failedButRead(failed)] : []), ...(missing.length > 0 ? [notRead(missing)] : [])];
  }

  /** Those of the first `due` acknowledged writes that are not among `ids`. */
  missingIn(ids: ReadonlySet<string>, due = this.acknowledged.length): readonly string[] {
    return this.acknowledged.slice(0, due).filter((id) => !ids.has(id));
  }

  #checkQuorum(id: string, absent: readonly (readonly [string, Outage])[]): readonly Violation[] {
    if (this.guarantees.replication === undefined) return [];
    const { nodes, quorum } = this.guarantees.replication;
    const able = nodes - absent.length;
    if (referenceWriteRules.loadSucceeds([{ acknowledged: able, quorum }])) return [];
    const faults = absent.map(([node, outage]) => `${node} was ${outage}`).join(' and ');
    const message = `${id} was acknowledged while ${faults}: at most ${able} of ${nodes} nodes stored it, and the quorum is ${quorum}`;
    const running = nodes - absent.filter(([, outage]) => outage === 'stopped').length;
    return referenceWriteRules.admitsLoad(running, quorum, nodes)
      ? [{ property: 'WQ-3', kind: 'too few copies', message }]
      : [{ property: 'WQ-13', kind: 'acknowledged without a quorum', message }];
  }
}

function failedButRead(ids: readonly string[]): Violation {
  const message = `a read returned ${someOf(ids)}, which write() answered as failed`;
  return { property: 'WQ-6', kind: 'failed write read', message };
}

/** The violation of a read that lacks these writes. */
export function notRead(ids: readonly string[]): Violation {
  const message = `a read lacks ${someOf(ids)}, acknowledged before the read began`;
  return { property: 'DU-1', kind: 'acknowledged write not read', message };
}
