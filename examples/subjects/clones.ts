import { type Profile, plainAdapter } from 'tabletproof';
import { basics, faults, soundReplicas, type Tablet } from './quorum.ts';
import { type Clone, Scheduler } from './scheduler.ts';

const INTERVAL_MS = 5000;

/** A lagging replica catches up where it is, and a lost one is copied to another backend. Replace it with your own system. */
class Repairer extends Scheduler {
  protected schedule(): void {
    for (const tablet of this.tablets) if (!this.clones.has(tablet)) this.#repair(tablet);
  }

  #repair(tablet: Tablet): void {
    const { replicas, replicationNum } = tablet;
    const sound = soundReplicas(tablet);
    const [source] = sound;
    if (source === undefined) return;
    const damaged = replicas.filter((replica) => !sound.includes(replica));
    const lagging = damaged.find(({ backend }) => backend.alive);
    const spare = this.backends.find((each) => each.alive && !replicas.some(({ backend }) => backend === each));
    if (sound.length >= replicationNum) {
      if (replicas.length > replicationNum) this.remove(tablet, damaged[0] ?? source);
    } else if (lagging !== undefined) this.start(tablet, 'VERSION_INCOMPLETE', source, lagging.backend);
    else if (spare !== undefined) this.start(tablet, 'REPLICA_MISSING', source, spare);
  }

  protected finish({ tablet, source, destination }: Clone): void {
    const replica = tablet.replicas.find(({ backend }) => backend === destination);
    if (replica === undefined) tablet.replicas.push({ id: this.newId(), backend: destination, loads: source.loads });
    else {
      // To see the test fail, change the next line to: const missed = source.loads.slice(replica.loads.length, -1);
      const missed = source.loads.slice(replica.loads.length);
      replica.loads = [...replica.loads, ...missed];
    }
  }
}

export default (profile: Profile) =>
  plainAdapter(
    {
      name: 'my repairs',
      capabilities: [...basics, ...faults, 'stallClones'],
      fakeTimers: true,
      open: (topology) => new Repairer(topology, INTERVAL_MS),
    },
    profile,
  );
