import { durations } from '../../host/durations.ts';

/**
 * Starts a service again that has failed while the cluster was coming up. Many files let a proxy, a replica or a job
 * start before what it needs, and their owners just run `docker compose up` once more.
 */

/** The further starts in one copy of a cluster. */
export class Revivals {
  private readonly start: (service: string) => Promise<unknown>;
  readonly #tries = new Map<string, { readonly count: number; readonly failedMs?: number }>();

  constructor(start: (service: string) => Promise<unknown>) {
    this.start = start;
  }

  /** What the verdict says of them. */
  get notes(): readonly string[] {
    const services = [...this.#tries].flatMap(([service, { count }]) => (count > 0 ? service : []));
    return services.length === 0
      ? []
      : [`The kit had to start ${services.join(', ')} again before the cluster came up.`];
  }

  /** Starts those of the failed services whose pause is over. Gives those that have had all their tries. */
  async hopelessAmong(failed: readonly string[], nowMs = performance.now()): Promise<readonly string[]> {
    const hopeless: string[] = [];
    for (const service of failed) {
      const { count = 0, failedMs = nowMs } = this.#tries.get(service) ?? {};
      const pauseMs = durations.compose.revivalPausesMs[count];
      const isDue = pauseMs !== undefined && nowMs - failedMs >= pauseMs;
      this.#tries.set(service, isDue ? { count: count + 1 } : { count, failedMs });
      if (pauseMs === undefined) hopeless.push(service);
      else if (isDue) await this.start(service);
    }
    return hopeless;
  }
}
