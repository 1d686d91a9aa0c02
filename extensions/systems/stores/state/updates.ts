/**
 * Follows the transactions that contend for their rows, and tells which committed ones the application's rows lack. The
 * wait for all data ends by this answer, and the check of lost updates judges by it.
 */

import { grouped } from '../../../../model/util/lists.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { mayLose } from '../driver/budget.ts';
import { sharedRowsOf, transactions } from '../workloads/transactions.ts';
import { Data } from './data.ts';
import type { Write } from './dataset.ts';

/** A committed update that the rows lack. */
export interface MissingUpdate {
  readonly write: Write;
  /** An update of the same rows that began after its commit, and that they have. No lag of the read explains the lack then. */
  readonly overwrittenBy: Write | undefined;
}

/** The updates of shared rows since the cluster last came to rest. */
export class Updates implements View {
  private readonly context: CheckContext;
  /** In the order in which they were sent. */
  sent: Write[] = [];
  /** Whether a fault has begun or ended since the first of them. */
  hasHadFault = false;
  #hasRested = false;
  readonly #data: Data;

  constructor(context: CheckContext) {
    this.context = context;
    this.#data = context.view(Data);
  }

  readonly follow: Follower = (event) => {
    if (this.#hasRested) {
      this.sent = [];
      this.hasHadFault = false;
    }
    this.#hasRested = event.type === 'waited' && event.for === 'contents';
    const { sent } = this.#data;
    const isTransaction = event.type === 'call' && event.method === 'transact';
    if (isTransaction && sent !== undefined && sharedRowsOf(sent.key) !== undefined) this.sent.push(sent);
    else if (event.type === 'fault') this.hasHadFault ||= this.sent.length > 0;
  };

  /** Whether a fault has taken other writes too, or may do so by the budget. A lack then says nothing about the isolation. */
  get isExcused(): boolean {
    const { budget } = this.context.header.driver;
    return this.hasHadFault && (mayLose(budget ? { ...budget } : {}) || this.#data.gap !== undefined);
  }

  /** Whether a read that may lag lacks an update which can still come. */
  get isAwaited(): boolean {
    if (this.context.header.driver.staleReads !== true || this.isExcused) return false;
    const missing = this.missing();
    return missing.length > 0 && missing.every(({ overwrittenBy }) => overwrittenBy === undefined);
  }

  /** Those that were committed before the application's last read of the rows began, and that it lacks. */
  missing(): readonly MissingUpdate[] {
    const copy = this.#data.setOf(transactions)?.copy();
    if (copy === undefined) return [];
    const isMissing = ({ key, answer, due }: Write) => answer === 'ok' && due < copy.called && !copy.held.has(key);
    return [...grouped(this.sent, ({ key }) => sharedRowsOf(key) ?? 0).values()].flatMap((sharers) => {
      const last = sharers.findLast(({ key }) => copy.held.has(key));
      return sharers
        .filter(isMissing)
        .map((write) => ({ write, overwrittenBy: last && write.due < last.called ? last : undefined }));
    });
  }
}
