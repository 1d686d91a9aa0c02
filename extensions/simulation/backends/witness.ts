import type { Sighting } from '../../../adapters/adapter.ts';
import type { Tablet } from './tablet.ts';

/** A sighting without its tablet and backend. */
type Seen<Each = Sighting> = Each extends unknown ? Omit<Each, 'tabletId' | 'backendId'> : never;

/** Nobody asks for the tablets of a scenario that has ended, so the oldest are forgotten beyond so many. */
const MOST_TABLETS = 20_000;

/** Keeps what the backends see of each tablet, until the scenario that it belongs to asks for it. */
export class Witness {
  readonly #news = new Map<string, Sighting[]>();

  /** Notes something that has just happened on a backend. */
  note({ id }: { readonly id: number | undefined }, tablet: number, seen: Seen): void {
    const tabletId = String(tablet);
    const news = this.#news.get(tabletId) ?? [];
    news.push({ tabletId, backendId: String(id), ...seen });
    this.#news.set(tabletId, news);
    const [oldest = ''] = this.#news.keys();
    if (this.#news.size > MOST_TABLETS) this.#news.delete(oldest);
  }

  /** Notes the version that a copy has now. */
  holds(backend: { readonly id: number | undefined }, { identity, copy, newest }: Tablet): void {
    this.note(backend, identity.tabletId, { saw: 'holds', version: copy.version, newest });
  }

  /** What was noted of these tablets since the last time, each in its order. */
  handOver(tabletIds: readonly string[]): readonly Sighting[] {
    const news = tabletIds.flatMap((id) => this.#news.get(id) ?? []);
    for (const id of tabletIds) this.#news.delete(id);
    return news;
  }
}
