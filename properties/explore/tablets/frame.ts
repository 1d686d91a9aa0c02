import { referenceRules } from '../../../model/replication/rules.ts';
import type { Config, State } from '../../../model/replication/state.ts';
import { step } from '../../../model/replication/step.ts';
import { at } from '../../../model/vector.ts';
import { Digest, type KeyContext, type Owner } from '../keys/digest.ts';
import {
  addPrint,
  type Fingerprint,
  isSamePrint,
  mixWord,
  newFingerprint,
  nextLeft,
  nextRight,
  restart,
  wordOf,
} from '../keys/fingerprint.ts';
import { commandsIn, type Scope } from '../scope.ts';
import { backendClasses, breaksTiesByOrder, placesByOrder } from './symmetry.ts';

/** A replica as an owner. Backends are owners by their id or name. */
export function replicaOwner(id: number | string): Owner {
  return -Number(id);
}

/**
 * Where the keys of a scope are made. Whatever belongs to a backend goes into a sum of its own, and the key adds those sums up.
 * Backends are related only through tablets, tasks and loads, whose positions do not depend on backends. So two states get the
 * same key if backends of one class have changed places.
 */
export class Frame implements KeyContext {
  state: State;
  /** What stands for each load, by the word of its label. */
  loadNumbers: ReadonlyMap<number, number> = new Map();
  /** After this long all daemons are in step again. */
  readonly roundMs: number;
  /** The largest values that the scope can configure. Ages beyond them make no difference. */
  readonly longest: Pick<Config, 'backendDownToleranceMs' | 'repairDelayMs' | 'statisticsIntervalMs'>;
  private readonly classes: ReadonlyMap<string, number>;
  private readonly placesByOrder: boolean;
  private readonly key = new Digest<Frame>(this);
  /** By position in `state.backends`, followed by those of `departed`. */
  private readonly sums: Fingerprint[] = [];
  /** Backends that have left the cluster and are still referred to. */
  private departed: readonly Owner[] = nobody;

  constructor(scope: Scope, first: State) {
    const configs = configsOf(scope, first);
    const most = (item: keyof Frame['longest']): number => Math.max(...configs.map((config) => config[item]));
    this.state = first;
    this.classes = backendClasses(scope, first.config);
    this.placesByOrder = placesByOrder(scope) || breaksTiesByOrder(first.config);
    this.roundMs = configs.flatMap((config) => periodsOf(scope, config)).reduce(commonMultiple);
    this.longest = {
      backendDownToleranceMs: most('backendDownToleranceMs'),
      repairDelayMs: most('repairDelayMs'),
      statisticsIntervalMs: most('statisticsIntervalMs'),
    };
  }

  /** Begins the key of a state, which overwrites the one before. */
  begin(state: State, loadNumbers: ReadonlyMap<number, number>): Digest<Frame> {
    this.state = state;
    this.loadNumbers = loadNumbers;
    this.departed = nobody;
    this.sums.forEach(restart);
    restart(this.key);
    return this.key;
  }

  /** Completes the key. A backend that joins later is in a class of its own. */
  finish(): Fingerprint {
    const { backends, tablets } = this.state;
    for (let nth = 0; nth < backends.length + this.departed.length; nth += 1) {
      const sum = this.sumAt(nth);
      const name = backends[nth]?.name;
      mixWord(sum, name === undefined ? -1 : (this.classes.get(name) ?? wordOf(name)));
      // A scope creates one table. Until then, the order of the backends may matter.
      if (this.placesByOrder && tablets.size === 0 && name !== undefined) mixWord(sum, nth);
      addPrint(this.key, sum.left, sum.right);
    }
    return this.key;
  }

  /** The backends of the latest key that are like an earlier one in everything, as bits of their positions. */
  twins(): number {
    let twins = 0;
    for (let nth = 1; nth < this.state.backends.length; nth += 1) {
      for (let other = 0; other < nth; other += 1)
        if (isSamePrint(this.sumAt(nth), this.sumAt(other))) twins |= 1 << nth;
    }
    return twins;
  }

  credit(owner: Owner, left: number, right: number): void {
    if (typeof owner === 'number' && owner < 0) this.creditReplica(-owner, left, right);
    else addPrint(this.sumAt(this.positionOf(owner)), left, right);
  }

  /** A replica is identified by its backend and its tablet. Ids are never used again, so one that is gone means nothing. */
  private creditReplica(id: number, left: number, right: number): void {
    const { tablets } = this.state;
    for (let ordinal = 0; ordinal < tablets.size; ordinal += 1) {
      const replica = at(tablets, ordinal)?.replicas.find((each) => each.id === id);
      if (replica !== undefined)
        addPrint(this.sumAt(this.positionOf(replica.backendId)), nextLeft(left, ordinal), nextRight(right, ordinal));
    }
  }

  private positionOf(backend: Owner): number {
    const { backends } = this.state;
    for (let nth = 0; nth < backends.length; nth += 1) {
      if (typeof backend === 'number' ? backends[nth]?.id === backend : backends[nth]?.name === backend) return nth;
    }
    return backends.length + this.departedPositionOf(backend);
  }

  private departedPositionOf(backend: Owner): number {
    if (!this.departed.includes(backend)) this.departed = [...this.departed, backend];
    return this.departed.indexOf(backend);
  }

  private sumAt(nth: number): Fingerprint {
    this.sums[nth] ??= newFingerprint();
    return this.sums[nth];
  }
}

const nobody: readonly Owner[] = [];

/** The first configuration, and what each setting of the scope makes of it. */
function configsOf(scope: Scope, first: State): readonly Config[] {
  const settings = commandsIn(scope).filter((command) => command.do === 'setConfig');
  return [first.config, ...settings.map((command) => step(referenceRules, first, command, () => 0).state.config)];
}

function periodsOf(scope: Scope, config: Config): readonly number[] {
  const periods = [config.heartbeatIntervalMs, config.checkerIntervalMs, config.schedulerIntervalMs];
  // Statistics are renewed by their age. Only the dismissal of emptied backends goes by multiples of their interval.
  if (commandsIn(scope).some((command) => command.do === 'decommissionBackend'))
    periods.push(config.statisticsIntervalMs);
  return periods.filter((ms) => ms > 0);
}

function commonMultiple(left: number, right: number): number {
  let multiple = left;
  while (multiple % right !== 0) multiple += left;
  return multiple;
}
