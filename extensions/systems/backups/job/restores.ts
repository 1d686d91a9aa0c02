import { parameter } from '../../../server/s3/request.ts';
import type { S3Message } from '../../support/s3Messages.ts';
import type { ComparedSnapshot } from '../driver.ts';
import type { Comparison } from './source.ts';

/**
 * Restores the snapshots of each listing. A good restore is not repeated while nothing that it has read or listed has changed.
 * Since it may also depend on local files, the one that has waited longest is repeated whenever there is a new snapshot.
 */
export class Restores {
  readonly #good = new Map<string, { readonly result: Comparison; readonly prefixes: readonly string[] }>();
  #read: string[] = [];

  constructor(private readonly restore: (id: string) => Promise<Comparison>) {}

  /** Takes each request to the store. */
  readonly watch = (message: S3Message): void => {
    const { kind, keys } = message;
    if (kind === 'list') this.#read.push(parameter(message, 'prefix') ?? '');
    else if (kind === 'read') this.#read.push(...keys);
    else
      for (const [id, { prefixes }] of this.#good)
        if (keys.some((key) => prefixes.some((prefix) => key.startsWith(prefix)))) this.#good.delete(id);
  };

  /** For changes that were no request of the job. */
  forget(): void {
    this.#good.clear();
  }

  async of(ids: readonly string[]): Promise<readonly ComparedSnapshot[]> {
    for (const id of this.#good.keys()) if (!ids.includes(id)) this.#good.delete(id);
    const [longest] = this.#good.keys();
    if (longest !== undefined && this.#good.size < ids.length) this.#good.delete(longest);
    const snapshots: ComparedSnapshot[] = [];
    for (const id of ids) snapshots.push({ id, ...(this.#good.get(id)?.result ?? (await this.#restored(id))) });
    return snapshots;
  }

  async #restored(id: string): Promise<Comparison> {
    this.#read = [];
    const result = await this.restore(id);
    if (result.restorable && this.#read.length > 0) this.#good.set(id, { result, prefixes: [...this.#read] });
    return result;
  }
}
