import type { Observation } from '../../../adapters/adapter.ts';
import { toArray } from '../../../model/util/vector.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { Alias } from './types.ts';

/** The names of a target's ids. They are remembered, because rows may still refer to what is gone. */
export class Aliases {
  readonly #known = new Map<string, Alias>();
  /** The id of the first replica that each tablet had on each backend. */
  readonly #firstReplicas = new Map<string, string>();
  readonly #counts = { job: 0, snapshot: 0 };

  get all(): readonly Alias[] {
    return [...this.#known.values()];
  }

  /** The id itself where it has no name. */
  of(noun: Alias['noun'], id: string): string {
    return this.#known.get(`${noun} ${id}`)?.name ?? id;
  }

  /** Whether another replica of the same tablet lay on the backend before. Both have the same name. */
  isSuccessor(replicaId: string): boolean {
    return (this.#firstReplicas.get(this.of('replica', replicaId)) ?? replicaId) !== replicaId;
  }

  /** Names everything that is new in an observation. */
  learn({ backends, tablets, sharedData }: Observation): void {
    for (const { id, name, disks } of backends) {
      this.#add('backend', id, name);
      for (const [nth, { pathHash }] of disks.entries())
        this.#add('path', `${id}/${pathHash}`, `disk ${nth} of ${name}`);
    }
    for (const { tabletId, table, partition, bucket, replicas } of toArray(tablets).filter(
      (each) => each !== undefined,
    )) {
      const name = `${table}.${partition}[${bucket}]`;
      this.#add('tablet', tabletId, name);
      for (const { ReplicaId, BackendId } of replicas) {
        const place = `${name} on ${this.of('backend', BackendId)}`;
        this.#add('replica', ReplicaId, place);
        if (!this.#firstReplicas.has(place)) this.#firstReplicas.set(place, ReplicaId);
      }
    }
    if (sharedData !== undefined) this.#learnJobs(sharedData);
  }

  /** Scenarios count jobs in the order in which they start. */
  #learnJobs({ jobs }: SharedDataView): void {
    for (const { JOB_ID, SNAPSHOT_NAME } of jobs) {
      this.#count('job', JOB_ID);
      this.#count('snapshot', SNAPSHOT_NAME);
    }
  }

  #count(noun: 'job' | 'snapshot', id: string): void {
    if (this.#known.has(`${noun} ${id}`)) return;
    this.#counts[noun] += 1;
    this.#add(noun, id, `${noun} ${this.#counts[noun]}`);
  }

  #add(noun: Alias['noun'], id: string, name: string): void {
    this.#known.set(`${noun} ${id}`, { noun, id, name });
  }
}
