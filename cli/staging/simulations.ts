import type { FrontendAdapter, FrontendOptions } from '../startFrontend.ts';

/** The simulations of one command. Starting one takes longer than a rehearsal, so the fixtures share them. */
export class Simulations {
  readonly #started = new Map<string, FrontendAdapter>();

  /** The frontend of a folder, on a virtual clock. */
  async of(
    folder: string,
    options: Pick<FrontendOptions, 'release' | 'profile' | 'hasDefaultTimings'>,
  ): Promise<FrontendAdapter> {
    const { startFrontend } = await import('../startFrontend.ts');
    const key = JSON.stringify([folder, options]);
    const simulation =
      this.#started.get(key) ??
      (await startFrontend({ folder }, { ...options, clock: 'virtual', frontends: 1, mustBeConfined: true }));
    this.#started.set(key, simulation);
    return simulation;
  }

  /** Ends all of them. */
  async close(): Promise<void> {
    await Promise.all([...this.#started.values()].map((each) => each.close()));
  }
}
