/**
 * Tracks which changed code the scenarios of a comparison have run, so that later scenarios can aim at the rest.
 *
 * A probe is a counter on one line or branch of the frontend. A prefix is the beginning of a scenario, up to the command that
 * hits a probe. New scenarios are made by varying the prefixes of probes that are seldom hit.
 */

import type { ChangedMethod, Code, Hits } from '../../../adapters/adapter.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { MethodCoverage } from '../types.ts';
import { untriedIn } from '../untried.ts';
import { type Approach, approachesTo, type Edit } from './aim.ts';
import type { Drawn } from './draw.ts';
import { needsOf } from './needs.ts';
import { isSubjectEdit } from './subjectCode.ts';
import { coverageOf, probesOf } from './tried.ts';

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
  readonly changed: readonly Edit[];
  /** The last step in which the latest run has entered a method of the changed files that no run had entered. */
  noveltyAt: number | undefined;
  /** The first probes of the methods of those files that are still to be entered. */
  readonly #unentered: Set<number>;
  /** The probes of the whole methods, which lead toward a line that has not run yet. */
  readonly #probes: readonly number[];
  readonly #approaches: ReadonlyMap<Edit, readonly Approach[]>;
  /** The probes of those callers. */
  readonly #probesOnTheWay: readonly number[];
  readonly #reached = new Map<number, Reach>();
  /** Also those that have run outside the search. */
  readonly #ran = new Set<number>();
  /** Of the callers. */
  readonly #ranOnTheWay = new Set<number>();
  readonly #atStart: ReadonlySet<number>;
  /** By source, whether each run has entered one of the methods. */
  readonly #entries = new Map<string | undefined, boolean[]>();
  #runs = 0;

  /** @param changed the methods of `own` that the other build lacks or has otherwise */
  constructor(own: Code, changed: readonly Edit[]) {
    this.changed = changed;
    const files = new Set(this.changed.map(({ method }) => method.file));
    this.#unentered = new Set(
      own.methods.flatMap(({ file, lines }) => (files.has(file) ? (lines[0]?.probe ?? []) : [])),
    );
    this.#atStart = new Set(own.atStart);
    this.#probes = this.changed.flatMap(({ method }) => method.lines.flatMap(probesOf));
    const methods = grouped(own.methods, ({ name }) => name);
    this.#approaches = new Map(changed.map((edit) => [edit, approachesTo(edit, methods)]));
    this.#probesOnTheWay = [...this.#approaches.values()]
      .flat()
      .flatMap(({ method }) => method.lines.flatMap(probesOf));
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
    const probes = new Set([...this.#probes, ...this.#probesOnTheWay]);
    this.#entries.set(source, [...(this.#entries.get(source) ?? []), this.#probes.some((probe) => hits.has(probe))]);
    const counted = source === 'variation' || source === 'aimed' ? 0 : 1;
    this.#runs += counted;
    for (const probe of probes) {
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

  /** The edits whose methods have not run. A declaration has no lines, so nobody knows that it has been used. */
  get unentered(): readonly Edit[] {
    return this.changed.filter((edit) => !this.#hasEntered(edit));
  }

  #hasEntered({ method }: Edit): boolean {
    return method.lines.some(({ probe }) => this.#ran.has(probe));
  }

  /** Notes what any run has hit, without keeping the way there. */
  note(hits: Hits): void {
    for (const probe of this.#probes) if (hits.has(probe)) this.#ran.add(probe);
    for (const probe of this.#probesOnTheWay) if (hits.has(probe)) this.#ranOnTheWay.add(probe);
  }

  /** Whether no run of a source has entered these methods, although another has. */
  isAstray(source: string): boolean {
    const entries = this.#entries.get(source) ?? [];
    return this.#ran.size > 0 && entries.length >= TRIALS && !entries.includes(true);
  }

  /** The edits with only those lines that are still to be tried. */
  get open(): readonly Edit[] {
    const untried = new Map(this.coverage().map((each) => [each.method, untriedIn(each)]));
    return this.changed.flatMap((edit) => {
      const lines = edit.lines.filter(({ number }) => untried.get(edit.method.name)?.includes(number));
      return lines.length > 0 ? { ...edit, lines } : [];
    });
  }

  /** The callers of the edits that no run has entered, the nearest first. */
  get approaches(): readonly Approach[] {
    return [...this.#approaches]
      .flatMap(([edit, approaches]) => (this.#hasEntered(edit) ? [] : approaches))
      .sort((one, other) => one.distance - other.distance);
  }

  /**
   * The ways to what is rare. The rarer it is, and the nearer to a changed branch that is still to be taken, the more they weigh together.
   * While an edit has not been entered, the scenarios that came closest to it in its callers stand in for it.
   */
  prefixes(): readonly Prefix[] {
    if (this.#runs < UNSTEERED_RUNS) return [];
    const approaches = this.approaches.filter(({ method }) => method.lines.some(({ probe }) => this.isHit(probe)));
    const closest = approaches.filter(({ distance }) => distance === approaches[0]?.distance);
    return [...this.changed, ...closest].flatMap((each) => this.#waysInto(each));
  }

  #waysInto({ method, lines }: ChangedMethod): readonly Prefix[] {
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
  }

  #waysTo(probe: number, worth: number): readonly Prefix[] {
    const { runs = 0, prefixes = [] } = this.#reached.get(probe) ?? {};
    const weight = worth * Math.ceil(this.#runs / (1 + runs) / prefixes.length);
    return runs > COMMON_SHARE * this.#runs ? [] : prefixes.map((prefix) => ({ ...prefix, weight }));
  }

  /** What has been tried of each method. */
  coverage(): Omit<MethodCoverage, 'side'>[] {
    return coverageOf(this.changed, this.#ran, this.#atStart);
  }

  /** The same with what only a report needs. */
  explainedCoverage(): Omit<MethodCoverage, 'side'>[] {
    const ran = new Set([...this.#ran, ...this.#ranOnTheWay]);
    return this.coverage().map((coverage) => {
      const edits = this.changed.filter(
        ({ method }) => method.file === coverage.file && method.name === coverage.method,
      );
      const needs = edits.flatMap((edit) => {
        const lines = edit.lines.filter(({ number }) => untriedIn(coverage).includes(number));
        return lines.length === 0 ? [] : needsOf({ ...edit, lines }, this.#approaches.get(edit) ?? [], ran);
      });
      return {
        ...coverage,
        ...(needs.length > 0 && { needs: [...new Set(needs)] }),
        ...(edits.some(isSubjectEdit) && { isOfSubjects: true }),
      };
    });
  }
}
