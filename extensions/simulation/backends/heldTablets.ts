import type { Disk, Tablet } from './tablet.ts';

/** The tablets of a backend by their ids. Each task asks how full a disk is, so the sums are kept and not made anew. */
export class HeldTablets extends Map<number, Tablet> {
  readonly #bytes = new Map<Disk, number>();

  override set(id: number, tablet: Tablet): this {
    this.#release(id);
    this.#add(tablet.disk, tablet.bytes);
    tablet.onGrowth = (bytes) => this.#add(tablet.disk, bytes);
    return super.set(id, tablet);
  }

  override delete(id: number): boolean {
    this.#release(id);
    return super.delete(id);
  }

  override clear(): void {
    for (const id of this.keys()) this.delete(id);
  }

  /** What the tablets on a disk take. */
  bytesOn(disk: Disk): number {
    return this.#bytes.get(disk) ?? 0;
  }

  #release(id: number): void {
    const tablet = this.get(id);
    if (tablet === undefined) return;
    this.#add(tablet.disk, -tablet.bytes);
    tablet.onGrowth = undefined;
  }

  #add(disk: Disk, bytes: number): void {
    this.#bytes.set(disk, this.bytesOn(disk) + bytes);
  }
}
