import { findingKey } from '../../../engine/index.ts';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { Both, CanonicalRow, RecordedBase, RecordedRun } from '../types.ts';
import { BACKENDS_REVISION } from '../types.ts';
import { divergenceOf } from './divergence.ts';
import type { Trace } from './trace.ts';

/** Rows that the kit collects by itself, so that another version may lack them, or some fields of an order. */
const collected: readonly CanonicalRow['subject'][] = ['order', 'detail'];

/** A base that another version of the kit has recorded. Sets aside what differs because the kit has changed, and not the build. */
export class OtherKit {
  /** Whether a difference was set aside that may be the target's. */
  isInDoubt = false;
  readonly #version: string;
  /** It has stepped a frontend without the checks inside. */
  readonly #lacksIncidents: boolean;
  /** Its simulated backends behaved differently. */
  readonly #simulatesOtherwise: boolean;
  /** The fields that it has recorded, for each subject. */
  readonly #fields = new Map<string, Set<string>>();
  /** Of the rows that it has recorded. */
  readonly #names: ReadonlySet<string>;
  /** What differs in each scenario that cannot be compared. */
  readonly #reasons: string[] = [];

  constructor(version: string, { runs }: RecordedBase, isStepped: boolean) {
    this.#version = version;
    this.#lacksIncidents = isStepped && runs.every(({ incidents }) => incidents === undefined);
    this.#simulatesOtherwise = isStepped && !version.endsWith(BACKENDS_REVISION);
    const rows = runs.flatMap(({ timeline }) => timeline.flatMap(({ changed }) => changed));
    this.#names = new Set(rows.map(({ name }) => name));
    for (const [subject, same] of grouped(rows, (row) => (collected.includes(row.subject) ? row.subject : undefined)))
      this.#fields.set(subject, new Set(same.flatMap(({ cells }) => Object.keys(cells))));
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
    const mayBeKit = isSameBuild || this.#simulatesOtherwise;
    const reason =
      found === undefined
        ? judgedDifferently({ base, target: whole }, isSameBuild || this.#lacksIncidents)[0]
        : isSameBuild || (mayBeKit && !breaksAt(found.step, { base, target }))
          ? found.kind
          : undefined;
    if (reason !== undefined) {
      this.isInDoubt ||= this.#simulatesOtherwise && !isSameBuild;
      return void this.#reasons.push(reason);
    }
    // Before the builds part, both kits have judged the same states.
    const isEarly = ({ index }: { readonly index: number }): boolean => index + 1 < (found?.step ?? 0);
    const incidents = target.incidents.filter(({ check }) => !(mayBeKit && check === 'cycle'));
    return {
      ...target,
      incidents,
      broken: [...base.broken.filter(isEarly), ...target.broken.filter((each) => !isEarly(each))],
    };
  }

  #asRecorded(trace: Trace): Trace {
    const recorded = ([name, row]: [string, CanonicalRow]): [string, CanonicalRow][] => {
      const fields = this.#fields.get(row.subject);
      if (fields === undefined) return collected.includes(row.subject) ? [] : [[name, row]];
      const cells = Object.entries(row.cells).filter(([field]) => fields.has(field));
      return cells.length === 0 && !this.#names.has(name) ? [] : [[name, { ...row, cells: Object.fromEntries(cells) }]];
    };
    return {
      ...trace,
      incidents: this.#lacksIncidents ? [] : trace.incidents,
      at: (step) => new Map([...trace.at(step)].flatMap(recorded)),
    };
  }
}

/** Whether the target breaks a promise in this step that the base keeps throughout. */
function breaksAt(step: number, { base, target }: Both<Trace>): boolean {
  const known = base.broken.map(findingKey);
  return target.broken.some((each) => each.index + 1 === step && !known.includes(findingKey(each)));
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
