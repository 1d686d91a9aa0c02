import type { Obeys } from '../../../model/commands/switches.ts';
import type { TabletInfo } from '../wire/messages/agent.ts';
import { wait } from './clock.ts';
import type { Life } from './machine.ts';

/** What switches do to reports. */
export type ObeyedByReports = Obeys<'report', { 'reports late': true }>;

/** Longer than a clone, and shorter than any timeout of such a call (`thrift_rpc_timeout_ms`). */
export const LATE_REPORT_MS = 4_000;

/** All tablets of a backend at one moment. */
export interface TabletReport {
  readonly reportVersion: number;
  readonly tablets: ReadonlyMap<number, { readonly infos: readonly TabletInfo[] }>;
}

/**
 * The tablet reports of a backend on their way to the leader. The next is made only when the last has arrived, as by the one thread that
 * pushes them (agent/task_worker_pool.cpp) or pulls them (TabletCollector.java). So a late report is never overtaken.
 */
export class TabletReports {
  #underWay: Promise<unknown> | undefined;
  #latest: TabletReport | undefined;

  /** Makes a report, and gives it when it arrives. Rejects if the backend crashes before. */
  send(life: Life, make: () => TabletReport): TabletReport | Promise<TabletReport> {
    if (life.signal.aborted) return Promise.reject(life.signal.reason);
    if (this.#underWay !== undefined) return this.#underWay.then(() => this.send(life, make));
    return life.machine.switches.has('reports late') ? this.#late(life, make()) : this.#arrived(make());
  }

  /** The version of a tablet in the last report that the leader got; 0 if there is none. */
  versionOf(tabletId: number): number {
    return this.#latest?.tablets.get(tabletId)?.infos[0]?.version ?? 0;
  }

  /** The leader has changed. */
  forget(): void {
    this.#latest = undefined;
  }

  async #late({ context, signal }: Life, report: TabletReport): Promise<TabletReport> {
    // A millisecond longer, so that the leader has handled this report before the next one is made.
    this.#underWay = wait(context.clock, LATE_REPORT_MS + 1).then(() => {
      this.#underWay = undefined;
    });
    await wait(context.clock, LATE_REPORT_MS);
    signal.throwIfAborted();
    return this.#arrived(report);
  }

  #arrived(report: TabletReport): TabletReport {
    this.#latest = report;
    return report;
  }
}
