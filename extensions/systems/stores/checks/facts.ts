/**
 * Writes the sentences of a certificate about each scenario on a store: which nodes had which fault for how long, and
 * how many writes and reads succeeded meanwhile. This checker reads the history and reports no violation.
 */

import { grouped, sumOf } from '../../../../model/util/lists.ts';
import { amount, durationText, figure } from '../../../../reports/cases/figures.ts';
import { durations } from '../../../host/durations.ts';
import type { CheckContext, Checker, Follower } from '../../history/checker.ts';
import type { FaultEvent, HistoryEvent, Waited } from '../../history/events.ts';
import { faults } from '../faults/index.ts';
import { situations } from '../goals/situations.ts';
import { Data } from '../state/data.ts';
import type { Readout } from '../state/dataset.ts';
import { Outages } from '../state/outages.ts';
import { workloads } from '../workloads/index.ts';
import { asProof } from './proofs.ts';

const writeMethods = new Set(workloads.flatMap((workload) => workload.writeMethods));
const readMethods = new Set([...workloads.map((workload) => workload.readMethod(undefined)), 'readValue']);

/** A time in which the same faults were in force. It counts the calls that began in it, and their answers until its end. */
interface Period {
  readonly condition: string;
  readonly began: FaultEvent & HistoryEvent;
  readonly line: number;
  /** Whether the kit has taken a step or has waited for something in it. */
  hasLasted: boolean;
  readonly writes: { sent: number; acknowledged: number };
  readonly reads: { sent: number; answered: number };
}

function listed(nodes: readonly string[]): string {
  return nodes.length === 1 ? `${nodes[0]} was` : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)} were`;
}

/** Such as `b and c were frozen`. */
function conditionOf({ all, links }: Outages): string {
  const ofNodes = [...grouped(all, ({ fault }) => fault)].map(([name, outages]) => {
    const state = faults.find((fault) => fault.name === name)?.state ?? outages[0].effect ?? `under the fault ${name}`;
    return `${listed(outages.map(({ node }) => node).sort())} ${state}`;
  });
  return [...ofNodes, ...links.map(({ nodes, text }) => `${listed(nodes)} ${text}`)].join(', and ');
}

function share(done: number, sent: number, noun: string, verb: string): string {
  if (sent === 1) return `the one ${noun} was ${done === 1 ? verb : `not ${verb}`}`;
  if (done === sent) return `all ${amount(sent, noun)} were ${verb}`;
  return `${done === 0 ? 'none' : figure(done)} of ${amount(sent, noun)} ${done <= 1 ? 'was' : 'were'} ${verb}`;
}

function sentenceOf({ condition, began, hasLasted, writes, reads }: Period, endMs: number): string {
  const ms = endMs - began.atMs;
  // A node that is restarted at once leaves the calls of that moment no time, so their count would read like an outage.
  if (!hasLasted && ms < durations.outages.worthTellingMs && writes.acknowledged === 0) return condition;
  const calls = [
    ...(writes.sent > 0 ? [share(writes.acknowledged, writes.sent, 'write', 'acknowledged')] : []),
    ...(reads.sent > 0 ? [share(reads.answered, reads.sent, 'read', 'answered')] : []),
  ];
  const lasted = `${condition} for ${durationText(ms)}`;
  if (calls.length > 0) return `${lasted}, in which ${calls.join(' and ')}`;
  return ms < durations.outages.worthTellingMs ? condition : lasted;
}

class Facts {
  private readonly context: CheckContext;
  #period: Period | undefined;
  /** What the last check at rest has found, until a fault or the end of the scenario. */
  #atRest: { readonly text: string; readonly lines: readonly number[]; readonly writes: number } | undefined;
  #readBack = 0;
  #intactValues = 0;
  #intactOnNodes = 0;
  /** The faults whose proof this scenario has stated. One is enough. */
  readonly #proven = new Set<string>();
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'call') this.#called(event.method, event.node);
    else if (event.type === 'answer') this.#answered(event.call, call?.method, event.error);
    else if (event.type === 'fault') this.#changed(event, line);
    else if (event.type === 'observed' && event.what === 'proof') this.#prove(event.value);
    else if (event.type === 'scenario') this.#begin();
    else if (event.type === 'ended') this.#end();
    if (this.#period && (event.type === 'step' || event.type === 'waited')) this.#period.hasLasted = true;
    if (event.type === 'waited' && event.for === 'contents') this.#rested(event);
  };

  #begin(): void {
    this.#proven.clear();
    this.#intactValues = this.#data.fetches.intact;
    this.#intactOnNodes = this.#nodeValues;
  }

  get #nodeValues(): number {
    return sumOf(this.#outages.members.map((node) => this.#data.fetchesFrom(node).intact));
  }

  #called(method: string, node: string | undefined): void {
    if (method === 'replace') this.context.state(`${node} was started with an empty disk`);
    if (this.#period === undefined || node !== undefined) return;
    this.#period.writes.sent += Number(writeMethods.has(method));
    this.#period.reads.sent += Number(readMethods.has(method));
  }

  #answered(called: number, method: string | undefined, error: string | undefined): void {
    const { written, read, fetched } = this.#data;
    if (method === 'repair' && error === undefined) this.context.state("an operator's repair ran", called);
    if (this.#period === undefined || called < this.#period.line || error !== undefined) return;
    this.#period.writes.acknowledged += Number(written?.answer === 'ok');
    this.#period.reads.answered += Number(
      fetched !== undefined || (read !== undefined && read.copy.node === undefined),
    );
  }

  /** A fault reaches several nodes one after the other. The moments between them are not worth a sentence. */
  #changed(event: FaultEvent & HistoryEvent, line: number): void {
    const period = this.#period;
    if (period && (period.hasLasted || period.began.edge !== event.edge))
      this.context.state(sentenceOf(period, event.atMs), period.line, line);
    this.#atRest = undefined;
    this.#period = this.#outages.isFaultless
      ? undefined
      : {
          condition: conditionOf(this.#outages),
          began: event,
          line,
          hasLasted: false,
          writes: { sent: 0, acknowledged: 0 },
          reads: { sent: 0, answered: 0 },
        };
  }

  #prove(value: unknown): void {
    const { fault, text } = asProof(value);
    if (!this.#proven.has(fault)) this.context.state(text);
    this.#proven.add(fault);
  }

  #rested({ since, isLate }: Waited): void {
    const { sets, fetches } = this.#data;
    const isComplete = (copy: Readout): boolean => copy.called > since && copy.lacks(since).length === 0;
    const own = sets.map((set) => set.copy());
    if (!own.every(isComplete) || fetches.failing(since).length > 0 || (isLate && fetches.unanswered(since).length > 0))
      return;
    const owed = (copy: Readout) =>
      copy.dataset.due.filter((each) => each.answer === 'ok' && each.due <= since && !each.excuse);
    const gone = sumOf(own.map((copy) => owed(copy).filter((each) => copy.hasLetGo(each)).length));
    const writes = sumOf(own.map((copy) => owed(copy).length)) - gone;
    const isOnAll = this.#outages.members.every((node) => sets.every((set) => isComplete(set.copy(node))));
    const readers = isOnAll ? 'the application and every node' : 'the application';
    const values = fetches.intact - this.#intactValues;
    const onNodes = this.#nodeValues - this.#intactOnNodes;
    const sources = `that the application fetched${onNodes > 0 ? `, and of ${figure(onNodes)} from single nodes,` : ''}`;
    const fetched = values > 0 ? `, and the bytes of ${amount(values, 'value')} ${sources} were right` : '';
    const excuse = this.context.header.driver.budget ? 'within its budget' : 'in an earlier scenario';
    const excused = sets.some(({ due }) => due.some((write) => write.excuse)) ? ` and not lost ${excuse}` : '';
    const expired = gone > 0 ? `, apart from ${figure(gone)} that need not stay, such as expired keys` : '';
    const text = `afterwards ${readers} had all ${amount(writes, 'write')} that this cluster had acknowledged${excused}${expired}${fetched}`;
    this.#atRest = { text, lines: own.map(({ answered }) => answered), writes };
  }

  #end(): void {
    if (this.#atRest === undefined) return;
    const { text, lines, writes } = this.#atRest;
    this.context.state(text, ...lines);
    this.context.saw(situations.readBack, ...lines);
    this.context.readBack(Math.max(0, writes - this.#readBack));
    this.#readBack = Math.max(writes, this.#readBack);
  }
}

/** States the facts of each scenario. It uses only the order and the times of events, and judges nothing. */
export const facts: Checker = (context) => new Facts(context).follow;
