/** Feeds a history to its checkers, while it is recorded or from a file, and collects their results by scenario. */

import {
  addCell,
  type Cost,
  findingKey,
  type GridCell,
  type Hit,
  type Incident,
  type Situation,
} from '../../../engine/search/index.ts';
import { grouped } from '../../../model/util/lists.ts';
import type { AboutIncident, CheckContext, Checker, CostProof, Follower, RowName, View, Violation } from './checker.ts';
import type { Call, HistoryEvent, Opened } from './events.ts';
import { RestartLoops } from './restartLoops.ts';

/** An entry of the timeline. */
export interface TimelineEvent {
  /** Since the scenario began. */
  readonly atMs: number;
  /** The index of its step. The final healing has the number of steps. */
  readonly step: number;
  /** A node, `client` or `store`. */
  readonly lane: string;
  readonly text: string;
  /** Whether a fault of the lane begins or ends here. */
  readonly fault?: 'begins' | 'ends';
}

/** What one scenario has shown. */
export interface Observations {
  readonly events: TimelineEvent[];
  readonly violations: (Violation & { readonly step: number; readonly isProvisional?: boolean })[];
  /** By their ids, each with the lines that show it. */
  readonly situations: Map<string, Situation & { readonly lines: readonly number[] }>;
  /** Why a situation was not seen. */
  doubt?: string;
  /** Whether a wait was in vain, with calls that hung or timed out. */
  wasSilent?: boolean;
  /** Whether a server has ended by itself. */
  hasExit?: boolean;
  /** Whether one still kept ending with one error, and being restarted, when the scenario was over. */
  hasRestartLoop?: boolean;
  /** What shows that the machine was too slow for deadlines. */
  overload?: string;
  /** Why a fault did not strike. */
  notInjected?: string;
  /** Why the system or the options do not allow what the scenario is for. */
  impossible?: string;
  /** The properties that cannot be checked, each with the reason. */
  notChecked?: Readonly<Record<string, string>>;
  /** How often each property was checked. */
  readonly checks: Map<string, number>;
  readonly cells: Map<string, GridCell>;
  /** The sentences for the certificate, each with its lines. */
  readonly facts: Map<string, readonly number[]>;
  readonly hits: Hit[];
  readonly pairs: Set<string>;
  readonly incidents: Incident<CostProof>[];
  readBack: number;
  forms: number;
  untriedForms: number;
}

/** The results of a scenario that has not begun. */
export function noObservations(): Observations {
  return {
    events: [],
    violations: [],
    situations: new Map(),
    checks: new Map(),
    cells: new Map(),
    facts: new Map(),
    hits: [],
    pairs: new Set(),
    incidents: [],
    readBack: 0,
    forms: 0,
    untriedForms: 0,
  };
}

function inOrder(lines: readonly number[]): readonly number[] {
  return [...new Set(lines)].sort((one, other) => one - other);
}

/** One violation of each kind: the first of those that name their cause best. */
function mostTelling<V extends Violation>(violations: readonly V[]): V[] {
  return [...grouped(violations, findingKey).values()].map((alike) =>
    alike.reduce((best, each) => ((each.precedence ?? 0) < (best.precedence ?? 0) ? each : best)),
  );
}

/** The check of one history. */
export class Checking implements CheckContext {
  readonly header: Opened;
  private readonly declared: readonly string[];
  step = -1;
  /** That of the latest event. */
  line = 0;
  #seen = noObservations();
  readonly #suspected: Violation[] = [];
  #only: readonly string[] | undefined;
  /** The name of the scenario, if it is a fixed one. */
  #scenario: Pick<Incident, 'scenario' | 'scenarioId'> | undefined;
  #nowMs = 0;
  #beganMs = 0;
  readonly #views: View[] = [];
  readonly #loops = new RestartLoops();
  readonly #followers: readonly Follower[];
  readonly #pending = new Map<number, Call & HistoryEvent>();

  /** @param declared the ids of all properties of the kind. */
  constructor(header: Opened, declared: readonly string[], checkers: readonly Checker[]) {
    this.header = header;
    this.declared = declared;
    this.#followers = checkers.map((checker) => checker(this));
  }

  /** Those since the last scenario ended. */
  get violations(): readonly Violation[] {
    return this.#seen.violations;
  }

  /** The first violation since then, also one that is only suspected. */
  get failure(): Violation | undefined {
    return this.violations[0] ?? this.#suspected[0];
  }

  /** Grows whenever {@link soFar} may have a further violation. */
  get suspicions(): number {
    return this.#certain.length;
  }

  /** The results of the scenario under way, with the violations that it is certain to end with in some form. */
  get soFar(): Observations {
    const violations = this.#certain.map((each) => ({ step: this.step, ...each, isProvisional: !each.isConfirmed }));
    return { ...this.#seen, events: [...this.#seen.events], violations: mostTelling(violations) };
  }

  get #certain(): readonly Violation[] {
    return this.#suspected.filter(({ isLate, isOutage }) => !isLate && !isOutage);
  }

  /**
   * Takes the next event, the header first.
   *
   * @returns for `ended` the results of the scenario, and for `closed` those of the answers that came after the last.
   * @throws Error if the event does not fit the history.
   */
  take(event: HistoryEvent): Observations | undefined {
    this.line += 1;
    this.#nowMs = event.atMs;
    const call = event.type === 'answer' ? this.#answered(event.call) : undefined;
    this.#track(event);
    for (const view of this.#views) view.follow(event, this.line, call);
    for (const follow of this.#followers) follow(event, this.line, call);
    // What followers sum up at a step belongs to the one before.
    if (event.type === 'step') this.step = event.step;
    if (event.type !== 'ended' && event.type !== 'closed') return undefined;
    const seen = this.#seen;
    // A slow machine may yet be blamed for an outage, but not for what a read has shown before it.
    const isExplained = ({ isLate, property }: Violation): boolean =>
      seen.violations.some(
        (each) => !each.isLate && !each.isNote && (isLate || (each.property === property && !each.isOutage)),
      );
    this.fail(...mostTelling(this.#suspected.splice(0)).filter((each) => !isExplained(each)));
    this.#seen = noObservations();
    return seen;
  }

  isChecked(property: string): boolean {
    return this.header.checked.includes(property) && this.#only?.includes(property) !== false;
  }

  view<V extends View>(type: new (context: CheckContext) => V): V {
    const known = this.#views.find((each): each is V => each instanceof type);
    if (known !== undefined) return known;
    const made = new type(this);
    this.#views.push(made);
    return made;
  }

  fail(...violations: readonly Violation[]): void {
    for (const each of violations) {
      const known = this.#seen.violations.find((other) => findingKey(other) === findingKey(each));
      // A note decides nothing, so it must not stand for a violation of its kind.
      if (!this.#counts(each) || (known !== undefined && (!known.isNote || each.isNote))) continue;
      if (known !== undefined) this.#seen.violations.splice(this.#seen.violations.indexOf(known), 1);
      this.note('check', `${each.property} fails: ${each.message}`);
      this.#seen.violations.push({ step: this.step, lines: [this.line], ...each });
    }
  }

  suspect(...violations: readonly Violation[]): void {
    for (const each of violations)
      if (this.#counts(each)) this.#suspected.push({ step: this.step, lines: [this.line], ...each });
  }

  checked(property: string): void {
    const { checks } = this.#seen;
    checks.set(property, (checks.get(property) ?? 0) + 1);
  }

  saw(situation: Situation, ...lines: readonly number[]): void {
    const { situations } = this.#seen;
    if (!situations.has(situation.id))
      situations.set(situation.id, { ...situation, lines: inOrder([...lines, this.line]) });
  }

  doubts(reason: string): void {
    this.#seen.doubt = reason;
    this.state(reason);
  }

  failedToInject(reason: string): void {
    this.#seen.notInjected ??= reason;
    this.note('check', reason);
  }

  cannotCheck(reason: string, ...properties: readonly string[]): void {
    this.#seen.impossible ??= reason;
    for (const id of properties) this.#seen.notChecked = { [id]: reason, ...this.#seen.notChecked };
  }

  state(fact: string, ...lines: readonly number[]): void {
    if (!this.#seen.facts.has(fact)) this.#seen.facts.set(fact, inOrder(lines.length > 0 ? lines : [this.line]));
  }

  hit(hit: Hit): void {
    this.#seen.hits.push(hit);
  }

  met(pair: string): void {
    this.#seen.pairs.add(pair);
  }

  readBack(writes: number): void {
    this.#seen.readBack += writes;
  }

  forms(all: number, untried: number): void {
    this.#seen.forms += all;
    this.#seen.untriedForms += untried;
  }

  note(lane: string, text: string, fault?: TimelineEvent['fault']): void {
    const atMs = Math.round(this.#nowMs - this.#beganMs);
    this.#seen.events.push({ atMs, step: this.step, lane, text, ...(fault && { fault }) });
  }

  incident(row: RowName, costs: readonly Cost<CostProof>[], { fault, times = 1 }: AboutIncident = {}): void {
    const scenario = times > 0 ? this.#scenario : undefined;
    this.#seen.incidents.push({ ...row, times, ...scenario, ...(fault && { fault }), costs });
  }

  cell(cell: GridCell): void {
    addCell(this.#seen.cells, cell);
  }

  #counts({ property }: Violation): boolean {
    if (this.declared.includes(property)) return this.isChecked(property);
    throw new RangeError(`a checker reports a violation of ${property}, which no check declares`);
  }

  #track(event: HistoryEvent): void {
    this.#loops.follow(event);
    if (event.type === 'ended' && this.#loops.isLooping(event.atMs)) this.#seen.hasRestartLoop = true;
    if (event.type === 'call') this.#pending.set(this.line, event);
    else if (event.type === 'fault') for (const node of event.nodes) this.note(node, event.text, event.edge);
    else if (event.type === 'exited') {
      this.note(event.node, event.text);
      this.#seen.hasExit = true;
    } else if (event.type === 'waited' && event.isSilent) this.#seen.wasSilent = true;
    else if (event.type === 'ended' && event.overload !== undefined) this.#seen.overload = event.overload;
    else if (event.type === 'scenario') {
      [this.step, this.#only, this.#beganMs] = [0, event.only, event.atMs];
      this.#scenario = event.name === undefined ? undefined : { scenario: event.name, scenarioId: event.id };
      // A violation by an answer that came between two scenarios is kept.
      this.#seen = { ...noObservations(), violations: this.#seen.violations };
    }
  }

  #answered(line: number): Call & HistoryEvent {
    const call = this.#pending.get(line);
    if (call === undefined) throw new RangeError(`line ${line} is no call that waits for an answer`);
    this.#pending.delete(line);
    return call;
  }
}
