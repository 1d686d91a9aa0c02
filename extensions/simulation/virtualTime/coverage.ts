import type { AsyncSession, Code, Method, Surroundings } from '../../../adapters/adapter.ts';
import { surroundingsOf } from '../stepping/guards.ts';
import { Listing } from '../stepping/listing.ts';
import { recordTrails } from '../stepping/trails.ts';
import type { Instance } from './instance.ts';
import type { Pool } from './pool.ts';

/** Reads the probes of the JVMs of one build. Its code is listed once, and only if somebody asks. */
export class Coverage {
  #listing: Promise<Listing> | undefined;
  #hasRun = false;
  #code: Code | undefined;
  readonly #surroundings = new Map<string, readonly Surroundings[]>();

  /** The code of the build, with probes in these further source files. */
  async code(pool: Pool<Instance>, files: readonly string[] = []): Promise<Code> {
    const code = await this.#listed(pool);
    if (files.length === 0) return code;
    const instance = await pool.take();
    try {
      await (await this.#listedBy(instance)).measure(instance.jvm.simulation, files);
      return code;
    } finally {
      pool.give(instance);
    }
  }

  /** The agent reads the whole build for these, and a comparison asks twice: to choose a cluster, and to aim. */
  async surroundings(
    pool: Pool<Instance>,
    methods: readonly Pick<Method, 'file' | 'name'>[],
  ): Promise<readonly Surroundings[]> {
    const key = JSON.stringify(methods);
    const known = this.#surroundings.get(key);
    if (known !== undefined) return known;
    const instance = await pool.take();
    const found = await surroundingsOf(instance.jvm.simulation, methods).finally(() => pool.give(instance));
    this.#surroundings.set(key, found);
    return found;
  }

  async #listed(pool: Pool<Instance>): Promise<Code> {
    if (this.#listing !== undefined) return this.#code ?? (await this.#listing).code;
    const instance = await pool.take();
    try {
      const listing = await this.#listedBy(instance);
      if (this.#hasRun) return listing.code;
      this.#code = { ...listing.code, atStart: [...(await listing.hitsIn(instance.jvm.simulation, [0])).keys()] };
      return this.#code;
    } finally {
      pool.give(instance);
    }
  }

  /** A session that has just been opened on this instance, with `hits`. */
  measured(instance: Instance, session: AsyncSession): AsyncSession {
    const { simulation } = instance.jvm;
    this.#hasRun = true;
    const ends = [simulation.turns];
    return {
      ...session,
      apply: (command, choices) => session.apply(command, choices).finally(() => ends.push(simulation.turns)),
      recordTrails: (methods) => recordTrails(simulation, methods, ends),
      hits: async () => (await this.#listedBy(instance)).hitsIn(simulation, ends, await instance.otherHits()),
    };
  }

  #listedBy({ jvm }: Instance): Promise<Listing> {
    this.#listing ??= Listing.of(jvm.simulation);
    return this.#listing;
  }
}
