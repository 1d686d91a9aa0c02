import type { Supervisor } from './supervisor.ts';

/** Who cannot reach whom in a cluster. */
export class Partitions {
  readonly #supervisor: Supervisor;
  readonly #cuts = new Map<string, readonly string[]>();

  constructor(supervisor: Supervisor) {
    this.#supervisor = supervisor;
  }

  /** Cuts a host off from exactly these hosts or subnets. With none, its partition ends. */
  async cut(host: string, others: readonly string[]): Promise<void> {
    this.#cuts.set(host, others);
    const pairs = [...this.#cuts].flatMap(([one, all]) => all.map((other) => [one, other] as const));
    await this.#supervisor.order('partition', pairs);
  }
}
