import { failureOf } from '../../running/checker/incidents.ts';
import { findingKey } from '../../running/findings.ts';
import type { Both, CanonicalRow, RecordedBase, RecordedRun } from '../types.ts';
import { divergenceOf } from './divergence.ts';
import type { Trace } from './trace.ts';

/** A base that another version of the kit has recorded. Sets aside what differs because the kit has changed, and not the build. */
export class OtherKit {
  readonly #version: string;
  readonly #hasIncidents: boolean;
  /** The fields of orders to simulated backends that it has recorded. */
  readonly #fields: ReadonlySet<string>;
  /** What differs in each scenario that cannot be compared. */
  readonly #reasons: string[] = [];

  constructor(version: string, { runs }: RecordedBase) {
    const orders = runs.flatMap(({ timeline }) => timeline.flatMap(({ changed }) => changed.filter(isOrder)));
    this.#version = version;
    this.#fields = new Set(orders.flatMap(({ cells }) => Object.keys(cells)));
    this.#hasIncidents = runs.some(({ incidents }) => incidents !== undefined);
  }

  /** How many scenarios could not be compared. */
  get incomparable(): number {
    return this.#reasons.length;
  }

  /** What a reader of the result must know, one sentence each. */
  get remarks(): readonly string[] {
    return [
      `version ${this.#version} of the kit has recorded the base, so a difference may be the kit's own: record the base again`,
      ...[...new Set(this.#reasons)].slice(0, 10).map((reason) => `not compared: ${reason}`),
    ];
  }

  /**
   * The target's trace without what that kit did not record. Undefined if the scenario cannot be compared, which is counted.
   * @param isSameBuild base and target are known to have the same code, so that only the kit can differ
   */
  comparable({ scenario }: RecordedRun, { base, target: whole }: Both<Trace>, isSameBuild: boolean): Trace | undefined {
    const target = this.#asRecorded(whole);
    const found = divergenceOf(scenario, { base, target });
    const [reason] = [
      ...(isSameBuild && found ? [found.kind] : []),
      ...(found === undefined ? judgedDifferently({ base, target: whole }, isSameBuild || !this.#hasIncidents) : []),
    ];
    if (reason !== undefined) return void this.#reasons.push(reason);
    // Before the builds part, both kits have judged the same states.
    const isEarly = ({ index }: { readonly index: number }): boolean => index + 1 < (found?.step ?? 0);
    return { ...target, broken: [...base.broken.filter(isEarly), ...target.broken.filter((each) => !isEarly(each))] };
  }

  #asRecorded(trace: Trace): Trace {
    const recorded = (row: CanonicalRow): CanonicalRow =>
      isOrder(row)
        ? { ...row, cells: Object.fromEntries(Object.entries(row.cells).filter(([field]) => this.#fields.has(field))) }
        : row;
    return {
      ...trace,
      incidents: this.#hasIncidents ? trace.incidents : [],
      at: (step) => new Map([...trace.at(step)].map(([name, row]) => [name, recorded(row)])),
    };
  }
}

function isOrder({ subject }: CanonicalRow): boolean {
  return subject === 'order';
}

/** The failures that only one of two traces has, although they show the same. */
function judgedDifferently(traces: Both<Trace>, countsIncidents: boolean): readonly string[] {
  const keysOf = ({ broken, incidents }: Trace): readonly string[] => {
    const failed = incidents.filter(({ check, isHarmless }) => countsIncidents && !isHarmless && check !== 'cycle');
    return [...broken, ...failed.map(failureOf)].map(findingKey);
  };
  const [base, target] = [keysOf(traces.base), keysOf(traces.target)];
  return [
    ...target.filter((key) => !base.includes(key)).map((key) => `only this kit reports ${key}`),
    ...base.filter((key) => !target.includes(key)).map((key) => `only the other kit reports ${key}`),
  ];
}
