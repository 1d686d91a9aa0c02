import type { Code, Hits, Method, SourceLine } from '../../../adapters/adapter.ts';
import type { Simulation } from './simulation.ts';

/** Static initialisers, and the constants of an enum, which the JDK caches, run in whichever scenario comes first. */
const ONCE_IN_A_JVM = /\.(<clinit>|\$?values)$/;

/** The code of a frontend, from the rows of `Listing.java`. It numbers the probes alike for all JVMs of a build. */
export class Listing {
  readonly #methods: Method[] = [];
  readonly #others: Record<string, number> = {};
  readonly code: Code = { methods: this.#methods, others: this.#others };
  /** By the name of the class. */
  readonly #firstProbes = new Map<string, number>();
  #probes = 0;
  /** Those of the latest method. */
  #lines: SourceLine[] = [];

  /** Asks the agent. */
  static async of(simulation: Simulation): Promise<Listing> {
    const listing = new Listing();
    for (const row of rowsOf(await simulation.order('listing'))) listing.#add(row);
    return listing;
  }

  /** Has the agent put probes into these source files too, as far as it can. */
  async measure(simulation: Simulation, files: readonly string[]): Promise<void> {
    for (const row of rowsOf(await simulation.order('measure', files.join('\n')))) this.#add(row);
    for (const { file } of this.#methods) delete this.#others[file];
  }

  /**
   * What has run since the last reset.
   * @param ends the last turn of the setup, and then of each step
   * @param others what has run in other JVMs, which counts for the last step
   */
  async hitsIn(simulation: Simulation, ends: readonly number[], others: readonly string[] = []): Promise<Hits> {
    const own = this.#hits(await simulation.order('hits'), (turn) => stepAt(turn, ends));
    return others.length === 0 ? own : new Map([...this.#hits(others.join(''), () => ends.length - 1), ...own]);
  }

  #hits(text: string, stepOf: (turn: number) => number): Hits {
    const hits = new Map<number, number>();
    for (const [type = '', ...cells] of rowsOf(text)) {
      // A class that is generated at run time is in no listing.
      const first = this.#firstProbes.get(type);
      for (let at = 0; first !== undefined && at < cells.length; at += 2)
        hits.set(first + Number(cells[at]), stepOf(Number(cells[at + 1])));
    }
    return hits;
  }

  #add([kind, first = '', ...rest]: readonly string[]): void {
    if (kind === 'class') this.#firstProbes.set(first, this.#probes);
    else if (kind === 'method') this.#addMethod(first, Number(rest[0]));
    else if (kind === 'line') this.#addLine(Number(first), rest);
    else if (kind === 'other') this.#others[fileOf(first)] = (this.#others[fileOf(first)] ?? 0) + Number(rest[0]);
  }

  #addMethod(path: string, digest: number): void {
    const name = path.slice(path.lastIndexOf('/') + 1);
    this.#lines = [];
    this.#methods.push({ file: fileOf(path), name, digest, lines: ONCE_IN_A_JVM.test(name) ? [] : this.#lines });
  }

  #addLine(number: number, [probes, digest, jumps, call = '', lookUpCount]: readonly string[]): void {
    const probe = this.#probes;
    const branches = Array.from({ length: Number(probes) - 1 }, (_, nth) => probe + 1 + nth);
    const lookUps = branches.splice(branches.length - Number(lookUpCount));
    const targets = jumps ? jumps.split(' ').map(Number) : [];
    this.#probes += Number(probes);
    this.#lines.push({
      number,
      digest: Number(digest),
      targets,
      probe,
      branches,
      ...(lookUps.length > 0 && { lookUps }),
      ...(/^[^#]/.test(call) && { call }),
    });
  }
}

function rowsOf(text: string): readonly (readonly string[])[] {
  return text.split('\n').map((row) => row.split('\t'));
}

function fileOf(path: string): string {
  return `${path.replace(/[$.].*/, '')}.java`;
}

/** The step to which a turn belongs, by the last turn of the setup and of each step. */
export function stepAt(turn: number, ends: readonly number[]): number {
  let [first, last] = [0, ends.length - 1];
  while (first < last) {
    const middle = (first + last) >> 1;
    if ((ends[middle] ?? 0) >= turn) last = middle;
    else first = middle + 1;
  }
  return last;
}
