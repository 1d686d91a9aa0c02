import type { BeginLoad, Command, Outcome } from '../../../model/scenario.ts';
import type { Sighting } from '../../adapter.ts';
import type { Names } from '../names.ts';
import { isSimulated, type Loader, type Owner, type Simulated, type TwoStepLoad } from './owner.ts';
import type { Site } from './site.ts';

type Backends = Loader & Partial<Simulated & Pick<Owner, 'startBackend'>>;

/** The part of one scenario that no statement can carry out: loads in several steps, and the start of a backend. */
export class OwnedCommands {
  /** Throws an `UnreliableError` if the backends have failed during the scenario where real ones would not. */
  readonly expectNoLapse: () => void;
  readonly #owner: Backends;
  readonly #names: Names;
  /** Labels of the loads that were begun and have not ended. */
  readonly #open = new Set<string>();
  #witnessed: readonly Sighting[] = [];

  constructor(owner: Backends, names: Names) {
    this.expectNoLapse = owner.vouch?.() ?? (() => {});
    this.#owner = owner;
    this.#names = names;
  }

  /** Does what no statement can. Undefined when the statement of the command is still to be sent. */
  async carryOut(command: Command): Promise<Outcome | undefined> {
    switch (command.do) {
      case 'beginLoad':
        return this.#begin(command);
      case 'prepareLoad':
        return this.#owner.prepareLoad(this.#names.home, this.#names.labelPrefix + command.load);
      case 'commitLoad':
      case 'abortLoad':
        this.#open.delete(command.load);
        return this.#owner.endLoad(this.#names.home, this.#names.labelPrefix + command.load, command.do);
      case 'addBackend':
        if (!this.#names.hasBackend(command.backend))
          await this.#provide(command.backend, command.isReturning === true);
        return undefined;
      default:
        return undefined;
    }
  }

  /** What the backends have seen of these tablets since the last time; the same object as then if that is nothing. */
  async witnessed(tablets: ReadonlySet<string>): Promise<readonly Sighting[]> {
    const news = (await this.#owner.sightings?.([...tablets])) ?? [];
    if (news.length > 0) this.#witnessed = news;
    return this.#witnessed;
  }

  /** A load that stays open would keep every later scenario from removing a replica. */
  async abortLoads(): Promise<void> {
    for (const load of this.#open) await this.carryOut({ do: 'abortLoad', load });
  }

  /** Begins a load that is labelled with its name in the scenario. */
  async begin(load: TwoStepLoad): Promise<Outcome> {
    const outcome = await this.#owner.beginLoad({ ...load, label: this.#names.labelPrefix + load.label });
    if (outcome.kind === 'done') this.#open.add(load.label);
    return outcome;
  }

  async #provide(backend: string, isReturning: boolean): Promise<void> {
    const address =
      (isReturning ? this.#names.lastAddress(backend) : undefined) ?? (await this.#owner.startBackend?.());
    if (address !== undefined) this.#names.adding(backend, address);
  }

  #begin({ load: label, table, partitions }: BeginLoad): Promise<Outcome> {
    const rows = this.#names.keys(table, partitions).map((key) => [...key, label]);
    return this.begin({ database: this.#names.home, table, label, partitions, rows });
  }
}

/** Those commands for a scenario on a running cluster; undefined where it has none of them. */
export function ownedCommandsOn(
  { owner, httpLoads }: Pick<Site, 'owner' | 'httpLoads'>,
  names: Names,
): OwnedCommands | undefined {
  const loader: Loader | undefined = httpLoads && {
    beginLoad: (load) => httpLoads.beginLoad(load),
    prepareLoad: (_, label) => httpLoads.prepareLoad(label),
    endLoad: (_, label, how) => httpLoads.endLoad(label, how),
  };
  const backends = isSimulated(owner) ? owner : loader && { ...owner, ...loader };
  return backends && new OwnedCommands(backends, names);
}
