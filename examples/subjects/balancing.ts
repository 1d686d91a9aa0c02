import { type Command, type Outcome, type PlainObservation, type Profile, plainAdapter } from 'tabletproof';
import { type Backend, basics, type Replica, type Tablet } from './quorum.ts';
import { type Clone, DISK_BYTES, Scheduler } from './scheduler.ts';

const INTERVAL_MS = 10_000;
/** A backend is LOW or HIGH when its score is further than this from the average. */
const THRESHOLD = 0.1;

function replicaOn({ replicas }: Tablet, backend: Backend): Replica | undefined {
  return replicas.find((replica) => replica.backend === backend);
}

/** Moves one replica at a time from the fullest backend to the emptiest. Replace it with your own system. */
class Balancer extends Scheduler {
  override async apply(command: Command): Promise<Outcome> {
    return command.do === 'addBackend' ? this.addBackend(command.backend) : super.apply(command);
  }

  override observe(): PlainObservation {
    return { ...super.observe(), load: { HDD: this.#statistics() } };
  }

  protected schedule(): void {
    if (this.clones.size > 0) return;
    const byLoad = [...this.backends].sort((one, other) => this.#count(one) - this.#count(other));
    const [emptiest, fullest] = [byLoad[0], byLoad.at(-1)];
    if (!emptiest || !fullest || this.#count(fullest) - this.#count(emptiest) < 2) return;
    // To see the test fail, change the next line to: const [from, to] = [emptiest, fullest];
    const [from, to] = [fullest, emptiest];
    const tablet = this.tablets.find((each) => replicaOn(each, from) && !replicaOn(each, to));
    const source = tablet && replicaOn(tablet, from);
    if (tablet && source) this.start(tablet, 'HEALTHY', source, to);
  }

  protected finish({ tablet, source, destination }: Clone): void {
    tablet.replicas.push({ id: this.newId(), backend: destination, loads: source.loads });
    this.remove(tablet, source);
  }

  #count(backend: Backend): number {
    return this.tablets.filter((tablet) => replicaOn(tablet, backend)).length;
  }

  /** Rows take no room here, so a score is the replica coefficient times the replicas relative to the average. */
  #statistics() {
    const average = this.tablets.flatMap(({ replicas }) => replicas).length / this.backends.length;
    return this.backends.map((backend) => {
      const ReplicaNum = this.#count(backend);
      const relative = average === 0 ? 0 : ReplicaNum / average;
      const side = relative > 1 ? 'HIGH' : 'LOW';
      return {
        ...{ BeId: backend.id, Available: true, Capacity: DISK_BYTES, UsedCapacity: 0, UsedPercent: 0 },
        ...{ ReplicaNum, CapCoeff: 0.5, ReplCoeff: 0.5, Score: 0.5 * relative },
        Class: average > 0 && Math.abs(relative - 1) > THRESHOLD ? side : 'MID',
      } as const;
    });
  }
}

export default (profile: Profile) =>
  plainAdapter(
    {
      name: 'my balancer',
      capabilities: [...basics, 'addBackend'],
      // Some tables then ask for tablets of unequal sizes, which matters once your rows take room.
      takesSkew: true,
      fakeTimers: true,
      open: (topology) => new Balancer(topology, INTERVAL_MS),
    },
    profile,
  );
