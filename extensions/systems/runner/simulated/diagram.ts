/**
 * Chooses, from the thousands of events in the trace of a failed run, the few that show its bug. Each rule below gives
 * events a weight. The heaviest go into the diagram, and the heaviest of those onto the first screen.
 */

import { isAbsolute, relative } from 'node:path';
import { redact } from '../../../../adapters/secrets/redact.ts';
import type { Place, TraceEvent } from '../../../../adapters/simulator/trace.ts';
import { distinctBy } from '../../../../model/util/lists.ts';
import type { Diagram, DiagramRow } from '../../../../reports/cases/diagram.ts';
import type { FailureProof } from '../../../../reports/cases/kind.ts';
import type { FaultEvent, HistoryEvent } from '../../history/events.ts';

/** The kind of the events that mark, within a trace, each line of the history. Their id is the line. */
export const HISTORY_LINE = 'history';

export interface FailedRun {
  readonly trace: readonly TraceEvent[];
  readonly history: readonly HistoryEvent[];
  /** The node of the world on which the driver runs. */
  readonly client: string;
  readonly message: string;
  readonly proof: Pick<FailureProof, 'events' | 'lost' | 'beganMs'>;
}

const most = { rows: 60, keyRows: 16, characters: 160, places: 2, subjects: 2, ofRareShape: 8, ofOneRule: 4 };
/** How many events of a node are shown before it ends, and after it has started again. */
const around = { end: 4, start: 5, files: 2, messages: 3 };
/** A message counts as late if it was this long on its way. */
const LATE_MS = 50;

const weights = {
  evidence: 100,
  fault: 90,
  citedAnswer: 85,
  /** A file operation that has failed, a write that a power loss has found unsynced, or a reset. */
  mishap: 84,
  /** What has reached the node that the finding names, or what the files of a node that died were last given. */
  suspect: 82,
  subject: 80,
  /** A message that a weightier one answers or is answered by, the end of a fault, or a call whose message is shown. */
  context: 65,
  lastBeforeEnd: 60,
  late: 50,
  recovery: 40,
  rareMessage: 30,
  rareFileOperation: 20,
};

/** The events that are chosen so far, by their index in the trace. */
class Choice {
  readonly weights = new Map<number, number>();
  readonly trace: readonly TraceEvent[];
  /** For each message that has arrived, the index of its arrival. */
  readonly arrivals = new Map<number, number>();
  /** The writes that were not yet synced when their node lost power. */
  readonly unsynced = new Set<number>();

  constructor(trace: readonly TraceEvent[]) {
    this.trace = trace;
    const sent = new Map<number | undefined, number>();
    for (const [index, { kind, id }] of trace.entries()) {
      if (kind === 'send') sent.set(id, index);
      const sending = kind === 'receive' ? sent.get(id) : undefined;
      if (sending !== undefined) this.arrivals.set(sending, index);
    }
  }

  add(index: number | undefined, weight: number): void {
    if (index !== undefined) this.weights.set(index, Math.max(weight, this.weights.get(index) ?? 0));
  }

  /** The indices of the events that pass a test, going forwards or backwards from one and without it. */
  *find(from: number, step: 1 | -1, test: (event: TraceEvent) => boolean): Generator<number, undefined> {
    for (let index = from + step, event = this.trace[index]; event; index += step, event = this.trace[index])
      if (test(event)) yield index;
  }

  first(from: number, step: 1 | -1, test: (event: TraceEvent) => boolean): number | undefined {
    return this.find(from, step, test).next().value;
  }

  sendingOf(arrival: number): number | undefined {
    const id = this.trace[arrival]?.id;
    return this.first(arrival, -1, (event) => event.kind === 'send' && event.id === id);
  }

  /** What the receiver of a message has sent on the same connection next, or what it had sent before. */
  counterpartOf(sending: number, step: 1 | -1): number | undefined {
    const message = this.trace[sending];
    const from = step === 1 ? this.arrivals.get(sending) : sending;
    if (message?.connection === undefined || from === undefined) return undefined;
    const isReverse = ({ kind, node, connection }: TraceEvent): boolean =>
      kind === 'send' && node === message.peer && connection === message.connection;
    return this.first(from, step, isReverse);
  }

  delayOf(sending: number): number {
    const [sent, arrived] = [this.trace[sending], this.trace[this.arrivals.get(sending) ?? -1]];
    return sent && arrived ? arrived.atMs - sent.atMs : 0;
  }
}

export function diagramOf(run: FailedRun): Diagram {
  const cited = run.proof.events.filter(({ isCited }) => isCited);
  const marks = new Map(run.trace.flatMap(({ kind, id }, index) => (kind === HISTORY_LINE ? [[id, index]] : [])));
  const last = marks.get(cited.at(-1)?.line) ?? run.trace.length - 1;
  const choice = new Choice(run.trace.slice(0, last + 1));
  const began = marks.get(run.history.findLastIndex(({ type }) => type === 'scenario') + 1) ?? 0;

  for (const { line } of cited) {
    if (run.history[line - 1]?.type === 'call') choice.add(marks.get(line), weights.context);
    else chooseEvidence(choice, marks.get(line), run.client);
  }
  for (const [nth, event] of run.history.entries()) {
    const mark = marks.get(nth + 1);
    if (event.type !== 'fault' || mark === undefined || mark > last) continue;
    if (nodesHit(run, choice, mark).length > 0)
      choice.add(mark, event.edge === 'begins' ? weights.fault : weights.context + 6);
    if (event.fault === 'power' && event.edge === 'begins')
      for (const node of event.nodes) chooseUnsynced(choice, mark, node);
  }
  const subjects = subjectsOf(run);
  for (const [nth, subject] of subjects.entries()) chooseMentions(choice, subject, run.client, nth);
  chooseFailures(choice);
  for (const node of nodesAskedIn(run).slice(0, 1)) chooseArrivals(choice, node, began, run.client);
  if (run.history.some((event) => event.type === 'fault' && event.fault === 'reset')) chooseResets(choice, run.client);
  chooseAroundEnds(choice);
  chooseLate(choice);
  chooseRare(choice, began, run.client);

  const heaviest = [...choice.weights]
    .filter(([index]) => index <= last)
    .sort(([oneIndex, one], [otherIndex, other]) => other - one || otherIndex - oneIndex)
    .slice(0, most.rows);
  const zeroMs = (run.trace[began]?.atMs ?? 0) - run.proof.beganMs;
  const placed = heaviest.flatMap(([index, weight], rank) =>
    rowsOf(run, choice, index).map((each) => ({ ...each, isKey: rank < most.keyRows && weight > weights.rareMessage })),
  );
  const named = (node: string): string => (node === run.client ? 'client' : node);
  const rows = placed
    .sort((one, other) => one.index - other.index)
    .map(({ index, lane, to, text, ...row }) => ({
      ...row,
      atMs: Math.round((run.trace[index]?.atMs ?? 0) - zeroMs),
      lane: named(lane),
      ...(to !== undefined && { to: named(to) }),
      // A secret that the cut has halved could not be recognised later.
      text: shortened(redact(text), subjects[0]),
    }));
  const nodes = new Set([...rows.flatMap(({ lane, to = lane }) => [lane, to]), ...startedIn(choice.trace)]);
  return {
    lanes: ['client', ...[...nodes].filter((node) => node !== 'client').sort()],
    rows,
    total: choice.trace.filter(({ kind }) => kind === 'send' || kind === 'file').length,
  };
}

/** Keeps the beginning of a text, and the subject if that comes too late in it. */
function shortened(text: string, subject = ''): string {
  if (text.length <= most.characters) return text;
  const [half, at] = [most.characters / 2, text.indexOf(subject)];
  if (at + subject.length <= most.characters) return `${text.slice(0, most.characters)}...`;
  return `${text.slice(0, half)}...${text.slice(at - half / 2, at + half / 2)}...`;
}

const startedIn = (trace: readonly TraceEvent[]): string[] =>
  trace.flatMap(({ kind, node }) => (kind === 'start' ? node : []));

function citedArguments({ history, proof }: FailedRun): readonly unknown[] {
  return proof.events.flatMap(({ line, isCited }) => {
    const event = isCited ? history[line - 1] : undefined;
    const call = event?.type === 'answer' ? history[event.call - 1] : event;
    return call?.type === 'call' ? (call.args ?? []) : [];
  });
}

/** The nodes whose own answers are the evidence, as that of `readNode(b)` is. */
function nodesAskedIn(run: FailedRun): readonly string[] {
  const asked = citedArguments(run);
  return startedIn(run.trace).filter((node) => asked.includes(node));
}

/** The values that the finding is about, such as the id of a lost write. */
function subjectsOf(run: FailedRun): readonly string[] {
  const { history, proof, message } = run;
  const calls = citedArguments(run);
  const written = new Set(history.flatMap((event) => (event.type === 'call' ? (event.args ?? []) : [])));
  const inMessage = (message.match(/[\w-]+/g) ?? []).filter((word) => written.has(word));
  // Names of nodes and small numbers would be found everywhere.
  const values = [...calls, ...inMessage, ...(proof.lost ?? [])].filter((each) => typeof each === 'string');
  const nodes = new Set(history.flatMap((event) => (event.type === 'fault' ? event.nodes : [])));
  const subjects = [...new Set(values)].filter((each) => /\D.*\d/.test(each) && !nodes.has(each));
  // A key that was given several values would lead to the first of them, and not to the one that was lost.
  const pairs = history.flatMap((event) => (event.type === 'call' && event.args?.length === 2 ? [event.args] : []));
  const valuesOf = (key: string) => new Set(pairs.flatMap(([first, value]) => (first === key ? [value] : [])));
  const exact = subjects.filter((each) => valuesOf(each).size <= 1);
  return (exact.some((each) => written.has(each)) ? exact : subjects).slice(0, most.subjects);
}

/** A cited answer comes with the message that has brought it, which shows the node that was asked. */
function chooseEvidence(choice: Choice, mark: number | undefined, client: string): void {
  choice.add(mark, weights.evidence);
  if (mark === undefined) return;
  const arrival = choice.first(mark, -1, ({ kind, node }) => kind === 'receive' && node === client);
  if (arrival === undefined || choice.trace[arrival]?.atMs !== choice.trace[mark]?.atMs) return;
  const answer = choice.sendingOf(arrival);
  choice.add(answer, weights.citedAnswer);
  if (answer !== undefined) choice.add(choice.counterpartOf(answer, -1), weights.context);
}

/** A text without its numbers and the contents of its lists, so that all heartbeats are alike. */
function shapeOf({ kind, text }: TraceEvent): string {
  return `${kind} ${text.replace(/\[.*/, '[').replace(/[\da-f-]{8,}|-?\d+/g, '0')}`;
}

/** The first time that a value goes along each link and into each file, with the answer or the sync that follows. */
function chooseMentions(choice: Choice, subject: string, client: string, nth: number): void {
  const pattern = new RegExp(`(?<![A-Za-z\\d])${RegExp.escape(subject)}(?!\\d)`);
  const seen = new Map<string, number>();
  const knowing = new Set<string>();
  // The second subject is shown only where there is room.
  const less = nth * (weights.subject - weights.recovery);
  for (const [index, event] of choice.trace.entries()) {
    const { kind, node, peer, text, content = text } = event;
    if ((kind !== 'send' && kind !== 'file') || !pattern.test(content)) continue;
    const way = kind === 'file' ? `${node} ${fileOf(event)}` : `${node} ${peer}`;
    const times = seen.get(way) ?? 0;
    seen.set(way, times + 1);
    // Every later read lists the value again, which tells nothing.
    const isNews = kind === 'file' || !knowing.has(peer ?? '');
    if (times > (isNews || node === client ? 1 : 0)) continue;
    knowing.add(node);
    if (peer !== undefined && choice.arrivals.has(index)) knowing.add(peer);
    const weight = (isNews && times === 0 ? weights.subject : weights.recovery) - less;
    choice.add(index, weight);
    if (kind === 'send' && isNews) choice.add(choice.counterpartOf(index, 1), weight - 10);
    if (kind === 'file') choice.add(syncAfter(choice, index, event), weight - 1);
  }
}

const fileOf = ({ text }: TraceEvent): string | undefined => /\(([^,)]*)/.exec(text)?.[1];

/** The name that the file has after the operation. */
const newNameOf = (event: TraceEvent): string | undefined =>
  /^rename\(.*, (.*)\)$/.exec(event.text)?.[1] ?? fileOf(event);

const hasFailed = ({ kind, text }: TraceEvent): boolean => kind === 'file' && / failed with \w+$/.test(text);
const isSyncing = ({ text }: TraceEvent): boolean => /^\w*sync/i.test(text);

/** The row of its fault tells of a kill, and any other end is the node's own. */
const isOwnEnd = ({ kind, text }: TraceEvent): boolean =>
  kind === 'exit' && (!text.startsWith('SIG') || text === 'SIGABRT');

/** The first time that each operation fails on each file. */
function chooseFailures(choice: Choice): void {
  const failures = [...choice.trace.entries()].filter(([, event]) => hasFailed(event));
  const firsts = distinctBy(failures, ([, { node, text }]) => `${node} ${text}`);
  for (const [index] of firsts.slice(-most.ofOneRule)) choice.add(index, weights.mishap);
}

/** The last write to each file that a power loss could take back, with the rename that has put the file in its place. */
function chooseUnsynced(choice: Choice, mark: number, node: string): void {
  const pending = new Map<string | undefined, { readonly write: number; readonly rename?: number }>();
  for (const [index, event] of choice.trace.slice(0, mark).entries()) {
    if (event.node !== node || event.kind !== 'file' || hasFailed(event)) continue;
    const [file, newName] = [fileOf(event), newNameOf(event)];
    const earlier = pending.get(file);
    if (event.text.startsWith('write(')) pending.set(file, { write: index });
    if (isSyncing(event) || /^(unlink|rename)\(/.test(event.text)) pending.delete(file);
    if (newName === file) continue;
    pending.delete(newName);
    if (earlier) pending.set(newName, { ...earlier, rename: index });
  }
  // An unsynced end of a log is common and mostly harmless, unlike an unsynced file that has replaced another.
  for (const { write, rename } of [...pending.values()].slice(-around.files)) {
    choice.unsynced.add(write);
    choice.add(write, rename === undefined ? weights.rareFileOperation : weights.mishap);
    choice.add(rename, weights.mishap);
  }
}

/** The first messages of each sort that its peers got through to a node since its last start, and its answers. */
function chooseArrivals(choice: Choice, node: string, began: number, client: string): void {
  const start = choice.first(choice.trace.length, -1, (event) => event.kind === 'start' && event.node === node) ?? 0;
  const sent = choice
    .find(Math.max(start, began), 1, (event) => event.kind === 'send' && event.peer === node && event.node !== client)
    .filter((index) => choice.arrivals.has(index));
  const firsts = distinctBy(sent.toArray(), (index) => (choice.trace[index] && shapeOf(choice.trace[index])) ?? '');
  for (const [nth, index] of firsts.slice(0, around.messages).entries()) {
    choice.add(index, weights.suspect - nth);
    choice.add(choice.counterpartOf(index, 1), weights.suspect - nth - 1);
  }
}

/** The last reset between each two servers, and the last message that went that way before it. */
function chooseResets(choice: Choice, client: string): void {
  const resets = [...choice.trace.entries()].filter(
    ([, { kind, node, peer }]) => kind === 'reset' && node !== client && peer !== client,
  );
  const lasts = distinctBy(resets.toReversed(), ([, { node, peer }]) => [node, peer].sort().join());
  for (const [index, { node, peer }] of lasts.slice(0, most.ofOneRule)) {
    const ends = [node, peer];
    const isBetween = (event: TraceEvent): boolean =>
      event.kind === 'send' && ends.includes(event.node) && ends.includes(event.peer);
    choice.add(index, weights.mishap);
    choice.add(choice.first(index, -1, isBetween), weights.context);
  }
}

/** A node that dies may have choked on any of its files, and the trace has no reads. */
function chooseLastChanges(choice: Choice, end: number, node: string): void {
  const changes = [...choice.trace.slice(0, end).entries()].filter(
    ([, event]) => event.node === node && event.kind === 'file' && !isSyncing(event) && !hasFailed(event),
  );
  const lasts = new Map<string | undefined, number>();
  for (const [index, event] of changes) {
    lasts.delete(fileOf(event));
    lasts.set(newNameOf(event), index);
  }
  const newest = [...lasts.values()].sort((one, other) => other - one);
  for (const index of newest.slice(0, around.files)) choice.add(index, weights.suspect);
}

function syncAfter(choice: Choice, index: number, write: TraceEvent): number | undefined {
  const isSync = (event: TraceEvent): boolean => isSyncing(event) && fileOf(event) === fileOf(write);
  const next = choice.first(index, 1, (event) => event.node === write.node && (event.kind === 'exit' || isSync(event)));
  return choice.trace[next ?? -1]?.kind === 'file' ? next : undefined;
}

/** What a node did last before it ended, and what it did to its files when it came back. */
function chooseAroundEnds(choice: Choice): void {
  const ended = new Set<string>();
  const died = new Set<string>();
  for (const [index, happened] of choice.trace.entries()) {
    const { kind, node, text } = happened;
    const ofNode = (step: 1 | -1, kinds: readonly string[], limit: number): number[] =>
      choice
        .find(index, step, (event) => event.node === node && kinds.includes(event.kind))
        .take(limit)
        .toArray();
    if (kind === 'start' && ended.has(node)) {
      for (const each of ofNode(1, ['file'], around.start)) choice.add(each, weights.recovery);
    }
    if (kind !== 'exit' || text === 'exit code 0') continue;
    ended.add(node);
    const isOwn = isOwnEnd(happened);
    if (isOwn) choice.add(index, weights.fault);
    if (isOwn && !died.has(node)) chooseLastChanges(choice, index, node);
    if (isOwn) died.add(node);
    for (const [nth, each] of ofNode(-1, isOwn ? ['file', 'receive'] : ['file'], around.end).entries())
      choice.add(choice.trace[each]?.kind === 'file' ? each : choice.sendingOf(each), weights.lastBeforeEnd - 8 * nth);
  }
}

/** The last messages that came late, and the last resets. */
function chooseLate(choice: Choice): void {
  const late = [...choice.arrivals.keys()].filter((sending) => choice.delayOf(sending) >= LATE_MS);
  for (const sending of late.slice(-most.ofOneRule)) choice.add(sending, weights.late);
  const resets = choice.find(choice.trace.length, -1, ({ kind }) => kind === 'reset');
  for (const reset of resets.take(2)) choice.add(reset, weights.rareFileOperation);
}

/** Elections, snapshots and repairs are rare among heartbeats and writes. */
function chooseRare(choice: Choice, began: number, client: string): void {
  const isOfServers = ({ kind, node, peer }: TraceEvent): boolean =>
    kind === 'file' || (kind === 'send' && node !== client && peer !== client);
  const indices = choice.find(began, 1, isOfServers);
  const shapes = Map.groupBy(indices, (index) => choice.trace[index] && shapeOf(choice.trace[index]));
  for (const alike of shapes.values())
    for (const index of alike.length <= most.ofRareShape ? alike : []) {
      if (choice.trace[index]?.kind === 'send') choice.add(index, weights.rareMessage);
      else if (index === alike.at(-1)) choice.add(index, weights.rareFileOperation);
    }
}

/** A row with the index of the event at which it stands. */
type PlacedRow = Omit<DiagramRow, 'atMs'> & { readonly index: number };

function rowsOf(run: FailedRun, choice: Choice, index: number): readonly PlacedRow[] {
  const event = choice.trace[index];
  if (event === undefined) return [];
  const { kind, node: lane, peer: to, text } = event;
  if (kind === HISTORY_LINE) return [{ index, ...rowOfHistory(run, event.id ?? 0, nodesHit(run, choice, index)) }];
  const places = lane === run.client && kind === 'send' ? [] : placesOf(event);
  const row = { index, lane, text, ...(places.length > 0 && { places }) };
  const remark = choice.unsynced.has(index) ? '(not synced) ' : '';
  if (kind === 'file') return [{ ...row, kind, text: remark + withData(event) }];
  if (kind === 'reset') return [{ ...row, kind: 'fault', text: `its connection to ${to} is reset` }];
  if (kind !== 'send') return [{ ...row, kind: 'process', text: `ends with ${text}` }];
  const arrival = choice.arrivals.get(index);
  if (arrival === undefined) return [{ ...row, kind: 'lost message', to }];
  const delayMs = Math.round(choice.delayOf(index));
  if (delayMs < LATE_MS) return [{ ...row, kind: 'message', to }];
  return [{ ...row, index: arrival, kind: 'late message', to, text: `(sent ${delayMs} ms earlier) ${text}` }];
}

function withData({ text, content }: TraceEvent): string {
  const data = content?.replace(/\s+/g, ' ').trim();
  return data && /^[ -~]+$/.test(data) ? `${text}: ${data}` : text;
}

/** The nodes to which the same happens at one moment, if this event of the history is the first that tells of it. */
function faultsJoinedAt(history: readonly HistoryEvent[], nth: number): readonly string[] {
  const event = history[nth];
  if (event?.type !== 'fault') return [];
  const isAlike = (other: HistoryEvent): other is HistoryEvent & FaultEvent =>
    other.type === 'fault' && other.text === event.text && other.atMs === event.atMs;
  const alike = history.filter(isAlike);
  return alike[0] === event ? [...new Set(alike.flatMap(({ nodes }) => nodes))] : [];
}

/** The nodes of the fault at a mark. One that has exited by itself is not said to crash when the kit cleans up after it. */
function nodesHit({ history }: FailedRun, choice: Choice, mark: number): readonly string[] {
  const nth = (choice.trace[mark]?.id ?? 0) - 1;
  const [event, nodes] = [history[nth], faultsJoinedAt(history, nth).toSorted()];
  if (event?.type !== 'fault' || event.fault !== 'crash' || event.edge !== 'begins') return nodes;
  return nodes.filter((node) => {
    const turn = choice.first(mark, -1, (each) => each.node === node && ['start', 'exit'].includes(each.kind));
    const last = choice.trace[turn ?? -1];
    return last === undefined || last.text === 'exit code 0' || !isOwnEnd(last);
  });
}

function rowOfHistory(
  { history, proof, client }: FailedRun,
  line: number,
  nodes: readonly string[],
): Omit<DiagramRow, 'atMs'> {
  const event = history[line - 1];
  if (event?.type === 'fault') {
    const lanes = { lane: nodes[0] ?? client, ...(nodes.length > 1 && { to: nodes.at(-1) }) };
    const ofSeveral = `${nodes.join(', ')}: ${event.text.replace(/^its /, 'the ')}`;
    return { kind: 'fault', ...lanes, text: nodes.length > 1 ? ofSeveral : event.text };
  }
  const text = proof.events.find((each) => each.line === line)?.text ?? '';
  return { kind: 'evidence', lane: event?.type === 'exited' ? event.node : client, text };
}

/** A callback and the call that it is written in count as one place. */
function placesOf({ kind, places = [] }: TraceEvent): readonly string[] {
  const isWithinLast = ({ file, line }: Place, last: Place | undefined): boolean =>
    last?.file === file && Math.abs(last.line - line) <= 2;
  const apart = places.filter((place, nth) => !isWithinLast(place, places[nth - 1]));
  // All messages may go through one helper, so the caller in another file tells more than the next line in the same.
  const byFile = distinctBy(apart, ({ file }) => file);
  return (kind === 'send' && byFile.length > 1 ? byFile : apart).slice(0, most.places).map(placeText);
}

/** As an editor or a terminal takes it, from the folder in which the kit runs. */
function placeText({ file, line }: Place): string {
  const near = isAbsolute(file) ? relative(process.cwd(), file) : file;
  return `${near.startsWith('..') ? file : near}:${line}`;
}
