/** What is going to happen in a world, in the order of its time. */

export interface Queued {
  readonly atMs: number;
  /** Decides among events of the same time: the lower comes first. */
  readonly rank: number;
  /** Where the event is in the heap, or -1 if it is not queued. Only the queue writes it. */
  index: number;
}

/** A binary heap that can remove any event, since most timeouts are cleared long before they are due. */
export class EventQueue<Event extends Queued> {
  readonly #heap: Event[] = [];

  get first(): Event | undefined {
    return this.#heap[0];
  }

  /** In no particular order. */
  get all(): readonly Event[] {
    return this.#heap;
  }

  /** All events up to this time, in no particular order. */
  dueBy(atMs: number): Event[] {
    const due: Event[] = [];
    const take = (event: Event | undefined): void => {
      if (event !== undefined && event.atMs <= atMs) due.push(event);
    };
    take(this.#heap[0]);
    for (const { index } of due) {
      take(this.#heap[2 * index + 1]);
      take(this.#heap[2 * index + 2]);
    }
    return due;
  }

  add(event: Event): void {
    this.#rise(event, this.#heap.length);
  }

  remove(event: Event): void {
    const { index } = event;
    if (index < 0) return;
    event.index = -1;
    const last = this.#heap.pop();
    if (last === undefined || last === event) return;
    this.#rise(last, index);
    if (last.index === index) this.#sink(last, index);
  }

  #rise(event: Event, from: number): void {
    let index = from;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = this.#heap[parentIndex];
      if (parent === undefined || !precedes(event, parent)) break;
      this.#put(parent, index);
      index = parentIndex;
    }
    this.#put(event, index);
  }

  #sink(event: Event, from: number): void {
    let index = from;
    for (;;) {
      const left = this.#heap[2 * index + 1];
      const right = this.#heap[2 * index + 2];
      const child = left !== undefined && right !== undefined && precedes(right, left) ? right : left;
      if (child === undefined || !precedes(child, event)) break;
      const childIndex = child.index;
      this.#put(child, index);
      index = childIndex;
    }
    this.#put(event, index);
  }

  #put(event: Event, index: number): void {
    this.#heap[index] = event;
    event.index = index;
  }
}

function precedes(one: Queued, other: Queued): boolean {
  return one.atMs < other.atMs || (one.atMs === other.atMs && one.rank < other.rank);
}
