import { type PlainObservation, type PlainTask, type Profile, plainAdapter } from 'tabletproof';
import { type Backend, basics, soundReplicas } from './quorum.ts';
import { type Clone, Scheduler } from './scheduler.ts';

const INTERVAL_MS = 5000;
const SLOTS_PER_PATH = 2;

/** Repairs that wait until both ends have a free slot. Replace it with your own system. */
class Throttled extends Scheduler {
  readonly #taken = new Map<Backend, number>();

  override observe(): PlainObservation {
    const slots = this.backends.map((backend) => ({
      BeId: backend.id,
      PathHash: backend.id,
      AvailSlots: this.#free(backend),
      TotalSlots: SLOTS_PER_PATH,
    }));
    return { ...super.observe(), slots };
  }

  protected schedule(): void {
    for (const tablet of this.tablets.filter((each) => !this.clones.has(each))) {
      const sound = soundReplicas(tablet);
      const idle = tablet.replicas.filter(({ backend }) => this.#free(backend) > 0);
      const source = idle.find((replica) => sound.includes(replica));
      const lagging = idle.find((replica) => !sound.includes(replica));
      if (source === undefined || lagging === undefined) continue;
      this.#take([source.backend, lagging.backend], 1);
      this.start(tablet, 'VERSION_INCOMPLETE', source, lagging.backend);
    }
  }

  protected finish({ tablet, source, destination }: Clone): void {
    for (const replica of tablet.replicas) if (replica.backend === destination) replica.loads = source.loads;
  }

  protected override end(clone: Clone, state: PlainTask['State'], error?: string): void {
    super.end(clone, state, error);
    // To see the test fail, change the next line to: this.#take([clone.destination], -1);
    this.#take([clone.source.backend, clone.destination], -1);
  }

  #free(backend: Backend): number {
    return SLOTS_PER_PATH - (this.#taken.get(backend) ?? 0);
  }

  #take(backends: readonly Backend[], slots: number): void {
    for (const backend of backends) this.#taken.set(backend, (this.#taken.get(backend) ?? 0) + slots);
  }
}

export default (profile: Profile) =>
  plainAdapter(
    {
      name: 'my slots',
      capabilities: [...basics, 'failWrites', 'stallClones'],
      fakeTimers: true,
      open: (topology) => new Throttled(topology, INTERVAL_MS),
    },
    profile,
  );
