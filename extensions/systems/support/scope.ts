import { AsyncLocalStorage } from 'node:async_hooks';
import type { ProgramLog } from '../../../reports/cases/kind.ts';

/** Something that a driver has opened with the kit's help. */
export interface Resource {
  /** May be called more than once. */
  close(): Promise<void>;
  /** A sentence for each program that has ended although nobody stopped it. */
  crashes?(): readonly string[];
  /** The same programs by their nodes. */
  exits?(): readonly { readonly node: string; readonly text: string }[];
  /** Removes the secrets that it knows. */
  redact?(text: string): string;
  /** What each of its programs has printed. */
  logs?(): Promise<readonly ProgramLog[]>;
}

const current = new AsyncLocalStorage<Scope>();

/** Collects the resources of one driver, so that the kit can close them even if the driver throws or hangs. */
export class Scope implements Resource {
  readonly #resources: Resource[] = [];
  #isClosed = false;

  /**
   * Adds a resource to the scope in which the caller runs, if there is one.
   *
   * @throws Error if that scope is closed: the kit has given up on the driver.
   */
  static adopt(resource: Resource): void {
    const scope = current.getStore();
    if (scope === undefined) return;
    if (scope.#isClosed) throw new Error('the system has been closed');
    scope.#resources.push(resource);
  }

  /** Calls a driver. What it opens, now or later, belongs to this scope. */
  run<Result>(work: () => Result): Result {
    return current.run(this, work);
  }

  crashes(): readonly string[] {
    return this.#resources.flatMap((resource) => resource.crashes?.() ?? []);
  }

  exits(): ReturnType<NonNullable<Resource['exits']>> {
    return this.#resources.flatMap((resource) => resource.exits?.() ?? []);
  }

  redact(text: string): string {
    return this.#resources.reduce((left, resource) => resource.redact?.(left) ?? left, text);
  }

  async logs(): Promise<readonly ProgramLog[]> {
    return (await Promise.all(this.#resources.map((resource) => resource.logs?.() ?? []))).flat();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#resources.map((resource) => resource.close()));
  }
}
