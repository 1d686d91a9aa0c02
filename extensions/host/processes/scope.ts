import { AsyncLocalStorage } from 'node:async_hooks';
import { noteEnvironment } from '../../../adapters/secrets/sources.ts';
import { shared } from '../../../adapters/shared.ts';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import type { Host } from './host.ts';

/** A server that has ended although nobody stopped it, and was not started again. */
export interface Exit {
  readonly node: string;
  /** A sentence without secrets. */
  readonly text: string;
}

/** The latest start of a server. */
export interface Launch {
  /** True until the next start or the next turn of the event loop. */
  isNew: boolean;
  hasFailed(): boolean;
}

/** A program of `Processes.run` that has not ended. */
export interface Command {
  kill(): Promise<void>;
}

/** Something that a driver has opened with the kit's help. */
export interface Resource {
  /** May be called more than once. */
  close(): Promise<void>;
  exits?(): readonly Exit[];
  /** The ends after which a server was started again, each only once. */
  takeRestarts?(): readonly Exit[];
  commands?(): readonly Command[];
  launches?(): readonly Launch[];
  /** Whether its start is getting on, however long that has taken. */
  isProgressing?(): Promise<boolean>;
  /** The end of what each of its programs has printed. */
  logs?(): Promise<readonly ProgramLog[]>;
}

const current = shared('scope', new AsyncLocalStorage<Scope>());

/** Collects the resources of one driver, so that the kit can close them even if the driver throws or hangs. */
export class Scope implements Resource {
  private readonly host: Host | undefined;
  // A second copy of this class could not read fields with a `#`.
  private readonly resources: Resource[] = [];
  private isClosed = false;

  constructor(host?: Host) {
    this.host = host;
  }

  /** That of the scope in which the caller runs. */
  static host(): Host | undefined {
    return current.getStore()?.host;
  }

  /**
   * Adds a resource to the scope in which the caller runs, if there is one.
   *
   * @throws Error if that scope is closed: the kit has given up on the driver. The resource is then closed too.
   */
  static adopt(resource: Resource): void {
    const scope = current.getStore();
    if (scope === undefined) return;
    // A constructor may have handed itself over, and must end first.
    if (scope.isClosed) void Promise.allSettled([Promise.resolve().then(() => resource.close())]);
    Scope.expectOpen();
    scope.resources.push(resource);
  }

  /** @throws Error if the scope in which the caller runs is closed. */
  static expectOpen(): void {
    if (current.getStore()?.isClosed) throw new Error('the system has been closed');
  }

  /** Gives a test of whether waiting is in vain: the server that the caller has just launched has failed, or else all have. */
  static watchServers(): () => boolean {
    const scope = current.getStore();
    if (scope === undefined) return () => false;
    const all = scope.launches();
    const awaited = all.some(({ isNew }) => isNew) ? all.filter(({ isNew }) => isNew) : all;
    return () => scope.isClosed || (awaited.length > 0 && awaited.every((each) => each.hasFailed()));
  }

  /** Those of the scope in which the caller runs. */
  static commands(): readonly Command[] {
    return current.getStore()?.commands() ?? [];
  }

  /** Calls a driver. What it opens, now or later, belongs to this scope. */
  run<Result>(work: () => Result): Result {
    noteEnvironment();
    return this.enter(work);
  }

  /** `run` without reading the environment, for frequent calls. */
  enter<Result>(work: () => Result): Result {
    return current.run(this, work);
  }

  /** The sentences of `exits`. */
  crashes(): readonly string[] {
    return this.exits().map(({ text }) => text);
  }

  exits(): readonly Exit[] {
    return this.resources.flatMap((resource) => resource.exits?.() ?? []);
  }

  takeRestarts(): readonly Exit[] {
    return this.resources.flatMap((resource) => resource.takeRestarts?.() ?? []);
  }

  commands(): readonly Command[] {
    return this.resources.flatMap((resource) => resource.commands?.() ?? []);
  }

  launches(): readonly Launch[] {
    return this.resources.flatMap((resource) => resource.launches?.() ?? []);
  }

  async isProgressing(): Promise<boolean> {
    const answers = this.resources.map((resource) => resource.isProgressing?.().catch(() => false));
    return (await Promise.all(answers)).includes(true);
  }

  async logs(): Promise<readonly ProgramLog[]> {
    return (await Promise.all(this.resources.map((resource) => resource.logs?.() ?? []))).flat();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.allSettled(this.resources.map((resource) => resource.close()));
    this.resources.length = 0;
  }
}
