/**
 * A small Raft store on `node:http` and plain files, which knows nothing of the kit. The variable `FLAW` plants one bug.
 * Its arguments are its own port and then the ports of all nodes.
 */

import { existsSync, readFileSync, truncateSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RaftFlaw } from './flaws.ts';
import { post } from './post.ts';

interface Entry {
  readonly term: number;
  readonly id?: string | undefined;
}

interface Message {
  readonly term: number;
  readonly from: number;
  /** The length and the last term of the sender's log, or of the part before `entries`. */
  readonly length: number;
  readonly lastTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly id: string;
}

interface Reply {
  readonly term: number;
  readonly ok: boolean;
  readonly length: number;
}

const HEARTBEAT_MS = 100;
const ELECTION_MS = 300;

const has = (flaw: RaftFlaw): boolean => process.env.FLAW === flaw;
const [me = 0, ...all] = process.argv.slice(2).map(Number);
const peers = all.filter((port) => port !== me);
const majority = Math.floor(all.length / 2) + 1;
const linesOf = (entries: readonly Entry[]): string => entries.map((each) => `${JSON.stringify(each)}\n`).join('');

function recoverLog(): Entry[] {
  const text = existsSync('log') ? readFileSync('log', 'utf8') : '';
  const entries: Entry[] = [];
  try {
    for (const line of text.split('\n').slice(0, -1)) entries.push(JSON.parse(line));
  } catch {
    // Nothing behind a torn line was synced.
  }
  if (text !== '' && !has('keeps a torn tail')) truncateSync('log', linesOf(entries).length);
  return entries;
}

let { term, vote }: { term: number; vote?: number | undefined } = existsSync('term')
  ? JSON.parse(readFileSync('term', 'utf8'))
  : { term: 0 };
const log = recoverLog();
if (has('forgets its vote')) vote = undefined;
if (has('forgets its term')) [term, vote] = [log.at(-1)?.term ?? 0, undefined];
const file = await open('log', 'a');
const folder = await open('.');
await file.sync();
if (!has('does not sync the folder')) await folder.sync();
let [saved, commit, isLeader] = [log.length, 0, false];
let leaseEndMs = 0;
let queue: Promise<unknown> = Promise.resolve();
let timer: NodeJS.Timeout | undefined;
const [next, matched, busy] = [new Map<number, number>(), new Map<number, number>(), new Set<number>()];
const waiting = new Map<number, (isCommitted: boolean) => void>();

/** All that changes the disk takes turns. A node whose disk fails stops. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = queue.then(work);
  queue = result.catch(() => process.exit(1));
  return result;
}

async function saveTerm(): Promise<void> {
  const isInPlace = has('overwrites its term in place');
  const handle = await open(isInPlace ? 'term' : 'term.new', 'w');
  await handle.writeFile(JSON.stringify({ term, vote }));
  if (!has('renames before it syncs')) await handle.sync();
  await handle.close();
  if (!isInPlace) await rename('term.new', 'term');
  if (!has('does not sync the folder')) await folder.sync();
}

async function saveLog(): Promise<void> {
  const { length } = log;
  if (saved === length) return;
  await file.appendFile(linesOf(log.slice(saved)));
  if (has('ignores a failed sync')) await file.sync().catch(() => undefined);
  else if (!(has('followers do not sync') && !isLeader)) await file.sync();
  saved = length;
}

function awaitLeader(): void {
  clearTimeout(timer);
  timer = setTimeout(campaign, ELECTION_MS * (1 + Math.random()));
}

async function follow(seen: number): Promise<void> {
  if (seen <= term) return;
  if (isLeader) awaitLeader();
  [term, vote, isLeader] = [seen, undefined, false];
  for (const tell of waiting.values()) tell(false);
  waiting.clear();
  await saveTerm();
}

async function campaign(): Promise<void> {
  awaitLeader();
  const own = await inTurn(async () => {
    if (isLeader) return undefined;
    [term, vote] = [term + 1, me];
    return saveTerm().then(() => term);
  });
  if (own === undefined) return;
  let votes = 1;
  const count = async (reply: Reply): Promise<void> => {
    await follow(reply.term);
    const isCurrent = term === own || has('counts late votes');
    if (!reply.ok || !isCurrent || ++votes !== majority) return;
    isLeader = true;
    clearTimeout(timer);
    matched.clear();
    for (const each of peers) next.set(each, log.length);
    void propose();
  };
  const request = { term: own, from: me, length: log.length, lastTerm: log.at(-1)?.term ?? 0 };
  for (const peer of peers)
    post<Reply>(peer, '/vote', request).then(
      (reply) => inTurn(() => count(reply)),
      () => undefined,
    );
}

async function onVote(request: Message): Promise<Reply> {
  await follow(request.term);
  const lastTerm = log.at(-1)?.term ?? 0;
  const isNewEnough = request.lastTerm > lastTerm || (request.lastTerm === lastTerm && request.length >= log.length);
  const isFree = (vote ?? request.from) === request.from || has('votes twice');
  const ok = request.term === term && isFree && (isNewEnough || has('votes for a stale log'));
  if (ok) {
    vote = request.from;
    awaitLeader();
    await saveTerm();
  }
  return { term, ok, length: log.length };
}

async function onAppend({ term: its, length, lastTerm, entries, commit: committed }: Message): Promise<Reply> {
  await follow(its);
  if (its < term && !has('obeys an old leader')) return { term, ok: false, length: 0 };
  awaitLeader();
  if (length > 0 && log[length - 1]?.term !== lastTerm)
    return { term, ok: false, length: Math.min(log.length, Math.max(0, length - 8)) };
  const differs = entries.findIndex((each, nth) => log[length + nth]?.term !== each.term);
  const kept = has('truncates for a late message')
    ? length + Math.max(0, differs < 0 ? entries.length : differs)
    : length + differs;
  if (differs >= 0 || has('truncates for a late message')) {
    log.length = kept;
    if (kept < saved) await file.truncate(linesOf(log).length);
    saved = Math.min(saved, kept);
    log.push(...entries.slice(kept - length));
  }
  if (has('answers before it saves')) void inTurn(saveLog);
  else await saveLog();
  commit = Math.max(commit, Math.min(committed, length + entries.length));
  return { term, ok: true, length: length + entries.length };
}

function advance(): void {
  const stored = [saved, ...peers.map((peer) => matched.get(peer) ?? 0)].sort((one, other) => other - one);
  const length = stored[majority - 1] ?? 0;
  if (!isLeader || length <= commit || log[length - 1]?.term !== term) return;
  commit = length;
  for (const [place, tell] of waiting) if (place <= commit && waiting.delete(place)) tell(true);
}

async function replicate(peer: number): Promise<void> {
  if (!isLeader || busy.has(peer)) return;
  const [own, length] = [term, next.get(peer) ?? 0];
  const request = { term, length, lastTerm: log[length - 1]?.term ?? 0, entries: log.slice(length), commit };
  busy.add(peer);
  const reply = await post<Reply>(peer, '/append', request).catch((error: NodeJS.ErrnoException) => {
    const isTaken = has('takes a reset for an answer') && error.code === 'ECONNRESET';
    return isTaken ? { term: own, ok: true, length: length + request.entries.length } : undefined;
  });
  busy.delete(peer);
  if (reply && reply.term > term) await inTurn(() => follow(reply.term));
  if (reply === undefined || !isLeader || term !== own) return;
  next.set(peer, reply.length);
  if (reply.ok) matched.set(peer, has('counts what it has not sent') ? log.length : reply.length);
  advance();
  if (reply.length < log.length) await replicate(peer);
}

/** Says whether the entry is known to be committed. */
async function propose(id?: string): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  waiting.set(log.push({ term, id }), resolve);
  void inTurn(saveLog).then(advance);
  for (const peer of peers) void replicate(peer);
  return Promise.race([promise, sleep(ELECTION_MS, false)]);
}

/** A lease is sound for as long as clocks are: no other node can lead before an election timeout has passed. */
async function mayRead(): Promise<boolean> {
  if (has('reads without a quorum') || (has('trusts its clock') && Date.now() < leaseEndMs)) return true;
  const askedMs = Date.now();
  if (!(await propose())) return false;
  leaseEndMs = askedMs + ELECTION_MS / 2;
  return true;
}

const ids = (): readonly string[] => log.slice(0, commit).flatMap(({ id }) => id ?? []);
const inDoubt = (): string => (has('calls a timeout a failure') ? 'failed' : 'unknown');

const routes: Readonly<Record<string, (message: Message) => unknown>> = {
  '/vote': (message) => inTurn(() => onVote(message)),
  '/append': (message) => inTurn(() => onAppend(message)),
  '/write': async ({ id }) => (isLeader ? ((await propose(id)) ? 'ok' : inDoubt()) : 'elsewhere'),
  '/read': async () => (isLeader && (await mayRead()) ? ids() : null),
  '/copy': ids,
  '/term': () => (isLeader ? term : 0),
};

createServer(async (request, response) => {
  const message = await json(request).catch(() => undefined);
  if (message !== undefined) response.end(JSON.stringify(await routes[request.url ?? '']?.(Object(message))));
}).listen(me, '127.0.0.1');
setInterval(() => peers.forEach(replicate), HEARTBEAT_MS);
awaitLeader();
