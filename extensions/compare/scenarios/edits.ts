/**
 * Tracks which changed code the scenarios of a comparison have run, so that later scenarios can aim at the rest.
 *
 * A probe is a counter on one line or branch of the frontend. A prefix is the beginning of a scenario, up to the command that
 * hits a probe. New scenarios are made by varying the prefixes of probes that are seldom hit.
 */

import {
  type ChangedMethod,
  type Code,
  changedMethods,
  type Hits,
  type SourceLine,
} from '../../../adapters/adapter.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { MethodCoverage } from '../types.ts';
import type { Drawn } from './draw.ts';

/** After fewer runs all code still looks rare. */
const UNSTEERED_RUNS = 4;
/** Code needs no help if it runs in more than this share of the scenarios. */
const COMMON_SHARE = 0.6;
/** So many prefixes are kept for a probe. */
const SHORTEST = 4;
/** A changed line weighs so much more than a distant one of its method. */
const AIM_WEIGHT = 16;
/** And so much more again while one of its branches has not been taken. */
const OPEN_WEIGHT = 4;
/** A source of scenarios is used less once so many of its runs have all missed the changed methods. */
const TRIALS = 3;

/** How a probe has been reached. */
interface Reach {
  /** How many scenarios have hit it. Scenarios that were aimed at the change are not counted, since they would make it look common. */
  readonly runs: number;
  readonly prefixes: readonly Omit<Prefix, 'weight'>[];
}

/** The methods of one build that are missing or different in the other, and the shortest scenarios that reach them. */
export class Edits {
  readonly changed: readonly ChangedMethod[];
  /** The last step in which the latest run has entered a method of the changed files that no run had entered. */
  noveltyAt: number | undefined;
  /** The first probes of the methods of those files that are still to be entered. */
  readonly #unentered: Set<number>;
  /** The probes of the whole methods, which lead toward a line that has not run yet. */
  readonly #probes: readonly number[];
  readonly #reached = new Map<number, Reach>();
  /** Also those that have run outside the search. */
  readonly #ran = new Set<number>();
  readonly #atStart: ReadonlySet<number>;
  /** By source, whether each run has entered one of the methods. */
  readonly #entries = new Map<string | undefined, boolean[]>();
  #runs = 0;

  constructor(own: Code, other: Code) {
    this.changed = changedMethods(own, other);
    const files = new Set(this.changed.map(({ method }) => method.file));
    this.#unentered = new Set(
      own.methods.flatMap(({ file, lines }) => (files.has(file) ? (lines[0]?.probe ?? []) : [])),
    );
    this.#atStart = new Set(own.atStart);
    this.#probes = this.changed.flatMap(({ method }) => method.lines.flatMap(probesOf));
  }

  /** Whether any run has hit a probe of these methods. */
  isHit(probe: number): boolean {
    return this.#reached.has(probe);
  }

  /** Notes what a run has hit. Views are not compared after a pause, so a run with one does not count. */
  add({ scenario, source }: Drawn, hits: Hits): void {
    this.noveltyAt = undefined;
    if (scenario.commands.some((command) => command.do === 'pause')) return;
    this.#noteNovelty(hits);
    this.note(hits);
    this.#entries.set(source, [...(this.#entries.get(source) ?? []), this.#probes.some((probe) => hits.has(probe))]);
    const counted = source === 'variation' || source === 'aimed' ? 0 : 1;
    this.#runs += counted;
    for (const probe of this.#probes) {
      const length = hits.get(probe);
      if (length === undefined) continue;
      const { runs = 0, prefixes = [] } = this.#reached.get(probe) ?? {};
      const shortest = [...prefixes, { scenario, length }].sort((one, other) => one.length - other.length);
      this.#reached.set(probe, { runs: runs + counted, prefixes: shortest.slice(0, SHORTEST) });
    }
  }

  #noteNovelty(hits: Hits): void {
    for (const probe of this.#unentered) {
      const step = hits.get(probe);
      if (step === undefined) continue;
      this.#unentered.delete(probe);
      this.noveltyAt = Math.max(step, this.noveltyAt ?? 0);
    }
  }

  /** Whether one of the methods has not run. A declaration has no lines, so nobody knows that it has been used. */
  hasUnentered(): boolean {
    return this.changed.some(({ method }) => !method.lines.some(({ probe }) => this.#ran.has(probe)));
  }

  /** Notes what any run has hit, without keeping the way there. */
  note(hits: Hits): void {
    for (const probe of this.#probes) if (hits.has(probe)) this.#ran.add(probe);
  }

  /** Whether no run of a source has entered these methods, although another has. */
  isAstray(source: string): boolean {
    const entries = this.#entries.get(source) ?? [];
    return this.#reached.size > 0 && entries.length >= TRIALS && !entries.includes(true);
  }

  /** The ways to what is rare. The rarer it is, and the nearer to a changed branch that is still to be taken, the more they weigh together. */
  prefixes(): readonly Prefix[] {
    if (this.#runs < UNSTEERED_RUNS) return [];
    return this.changed.flatMap(({ method, lines }) => {
      const open = lines.filter((line) => !probesOf(line).every((probe) => this.isHit(probe)));
      const places = open.map((line) => method.lines.indexOf(line));
      return method.lines.flatMap((line, place) => {
        const distance = Math.min(...places.map((other) => Math.abs(other - place)));
        const near = distance === 0 ? OPEN_WEIGHT * AIM_WEIGHT : Math.ceil(AIM_WEIGHT / distance);
        const worth = Math.max(near, lines.includes(line) ? AIM_WEIGHT : 0);
        // An edit that has run may matter only together with a rare branch elsewhere in its method.
        const probes = worth === 0 ? line.branches : probesOf(line);
        return probes.flatMap((probe) => this.#waysTo(probe, Math.max(1, worth)));
      });
    });
  }

  #waysTo(probe: number, worth: number): readonly Prefix[] {
    const { runs = 0, prefixes = [] } = this.#reached.get(probe) ?? {};
    const weight = worth * Math.ceil(this.#runs / (1 + runs) / prefixes.length);
    return runs > COMMON_SHARE * this.#runs ? [] : prefixes.map((prefix) => ({ ...prefix, weight }));
  }

  /** What has not run of each method. Overloads count as one. */
  coverage(): Omit<MethodCoverage, 'side'>[] {
    const namesakes = grouped(this.changed, ({ method }) => `${method.file} ${method.name}`);
    return [...namesakes.values()].flatMap((group) => {
      const [method, all] = [group[0]?.method, group.flatMap(editedLinesOf)];
      const numbers = (isMeant: (line: SourceLine) => boolean): number[] =>
        [...new Set(all.filter(isMeant).map(({ number }) => number))].sort((one, other) => one - other);
      const ran = new Set(numbers(({ probe }) => this.#ran.has(probe)));
      if (method === undefined || all.length === 0) return [];
      return {
        file: method.file,
        method: method.name,
        lines: numbers(() => true),
        neverRan: numbers(({ number }) => !ran.has(number)),
        atStart: numbers(({ number, probe }) => !ran.has(number) && this.#atStart.has(probe)),
        untaken: numbers(({ branches }) => !branches.every((probe) => this.#ran.has(probe))),
      };
    });
  }
}

function probesOf({ probe, branches }: SourceLine): readonly number[] {
  return [probe, ...branches];
}

function editedLinesOf(changed: ChangedMethod): readonly SourceLine[] {
  return withoutRethrows(changed).filter((line) => changed.bordering?.includes(line) !== true);
}

/** The compiler copies a `finally` block for exceptions, and gives their rethrow the line of its closing brace. Nobody has written that. */
function withoutRethrows({ method, lines }: ChangedMethod): readonly SourceLine[] {
  return lines.filter((line) => {
    const earlier = method.lines.slice(0, method.lines.indexOf(line));
    const copy = earlier.pop();
    const isBare = line.call === undefined && line.targets.length === 0;
    const isCopied =
      copy?.call !== undefined && earlier.some(({ number, call }) => number === copy.number && call !== undefined);
    return !(isBare && isCopied && line.number === copy.number + 1);
  });
}
