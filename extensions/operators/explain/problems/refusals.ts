import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import {
  type Complaint,
  computeNodesIn,
  deadIds,
  type Evidence,
  isBefore4,
  isDiskless,
  lookUpLabel,
  type Meaning,
  type Message,
  meanings,
  switchesOff,
} from '../evidence/index.ts';
import {
  advised,
  endedBy,
  type Problem,
  type Question,
  type Remedy,
  stuck,
  uncertain,
  unknownOutlook,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { addition, roomOn, startBackendsStep } from '../remedies.ts';
import { agreeing, backendsThat, distinct, idsOf, listed } from '../words.ts';
import { publishLogs } from './loads.ts';
import { blocklisted } from './reachability.ts';
import { hostsLeft } from './tabletWords.ts';

/** One problem for each kind among these errors, by what the latest of them says. */
export function refusalProblems(evidence: Evidence, messages: readonly Message[]): readonly Problem[] {
  const own = [...grouped(messages, ({ line }) => line).values()].flatMap(withoutConsequences);
  return [...grouped(own.toReversed(), ({ complaint }) => complaint)].map(([complaint, same]) => {
    const tablets = distinct(same.flatMap(({ tabletId }) => tabletId ?? []));
    const problem = {
      ...problemMeaning(meanings[complaint]),
      messages: distinct(same.map(({ text }) => text)),
      questions: questionsOf(evidence, meanings[complaint], tablets),
      tablets,
    };
    return { ...problem, ...details[complaint]?.(evidence, same[0], problem) };
  });
}

/** Of the signs in one line, those that do not merely follow from the cause that another one tells. */
function withoutConsequences(signs: readonly Message[]): readonly Message[] {
  const reported = new Set(signs.map(({ complaint }) => complaint && meanings[complaint].cause));
  return signs.filter(({ complaint }) => {
    const { cause, followsFrom = [] } = complaint === undefined ? {} : meanings[complaint];
    return cause !== undefined || !followsFrom.some((each) => reported.has(each));
  });
}

/** A problem that no row shows. */
export function problemMeaning(meaning: Meaning): Problem {
  const { cause = 'undecided', harm, what, why, clauses = [], advice, lookAt } = meaning;
  const isLasting = !['undecided', 'outside-model', 'schema-change'].includes(cause);
  return {
    cause,
    harm,
    what,
    why,
    clauses,
    outlook: isLasting ? stuck : unknownOutlook,
    remedies: advice ? advised(advice) : [],
    ...(lookAt !== undefined && { lookAt }),
  };
}

function questionsOf(evidence: Evidence, { asks = [] }: Meaning, tablets: readonly number[]): readonly Question[] {
  const { backends, sheets } = evidence;
  const living = idsOf(backends.filter(({ alive }) => alive));
  return asks.flatMap((each) => {
    if (each === 'replicas')
      return tablets.slice(0, 1).flatMap((id) => [...ask.replicas(evidence, [id]), ...ask.partition(evidence, id)]);
    if (each === 'disks') return living.slice(0, 3).map(ask.disks);
    if (each === 'backends') return ask.unseenBackends(evidence);
    if (each === 'pending' || each === 'history') return ask.tasks(each);
    if (each === 'computeNodes') return computeNodesIn(sheets).length > 0 ? [] : ask.computeNodes;
    return { statistic: ask.statistic, versions: ask.versions, volumes: ask.volumes, jobs: ask.jobs }[each];
  });
}

type Detail = (evidence: Evidence, message: Message, problem: Problem) => Partial<Problem>;

const details: Partial<Record<Complaint, Detail>> = {
  placement: placementDetail,
  'node not found': nodeDetail,
  'running loads': (evidence, _message, { why }) => {
    const dead = deadIds(evidence.backends);
    const waiting = `${why} Those that need a dead backend for their quorum wait for it, and ${backendsThat(dead, 'is')} dead.`;
    return dead.length === 0 ? {} : { why: waiting };
  },
  invisible: (evidence) => ({ lookAt: publishLogs(evidence) }),
  'label committed': () => ({
    outlook: { ...stuck, text: 'The label stays in use until it expires.' },
  }),
  connection: commitDetail,
  'node lost': commitDetail,
  'snapshot removal': offDetail,
  'no backend': withoutBackends,
  'no space': withoutBackends,
};

/** The answer to a stream load has fewer lines. */
const ANSWER_LINES = 20;

/** A frontend may have carried out a commit whose answer has not arrived. */
function commitDetail({ loose = [] }: Evidence, { line, text }: Message, { what }: Problem): Partial<Problem> {
  const answer = loose.filter((each) => each.line >= line && each.line < line + ANSWER_LINES);
  const isAtCommit =
    /commit(?:ting)?\b/i.test(text) || answer.some((each) => /CommitAndPublishTimeMs\W+[1-9]/.test(each.text));
  if (!isAtCommit) return {};
  return { what: `${what} at the commit of a load, so its outcome is open: it may be committed`, lookAt: lookUpLabel };
}

const unreachable =
  /timed? ?out|unable to execute HTTP|connection (?:refused|reset)|unknown ?host|unreachable|no route/i;

/** OFF deletes the snapshots before it records the switch (snapshots.md#dropped-volumes). */
function offDetail(_evidence: Evidence, { sql, text }: Message): Partial<Problem> {
  if (!switchesOff(sql ?? text)) return {};
  const tells = 'whether snapshots are still on: they are if one is listed';
  const failed = {
    what: 'switching snapshots off has failed',
    why: 'OFF first deletes the snapshots, so they may still be on, and the last one may lack files. A volume that is gone should not hold it up (property SN-14), but in some releases it does.',
    outlook: uncertain('While snapshots are on, a new job starts in each interval.'),
    questions: [ask.schedule, { ...ask.snapshots, tells }],
  };
  const what = `${failed.what}, because the object store could not be reached`;
  return unreachable.test(text) ? { ...failed, cause: 'statement-refused', what } : failed;
}

function withoutBackends(evidence: Evidence): Partial<Problem> {
  if (!evidence.hasNoBackend) return {};
  if (computeNodesIn(evidence.sheets).length > 0)
    return {
      why: 'The cluster has compute nodes and no backend. Compute nodes hold no replicas, and some releases and clients look for backends only, as a restore from a backup does. The kit has no rules for compute nodes.',
      remedies: advised('use a cluster that has backends for this, or a release that does it with compute nodes'),
    };
  return {
    what: 'the cluster has no backend. Unless it has shared data and compute nodes, it can store nothing',
    questions: [ask.computeNodes],
    ...(hasNoComputeNode(evidence) && { cause: 'too-few-backends', ...endedBy([addition()]) }),
  };
}

function hasNoComputeNode({ sheets }: Evidence): boolean {
  return sheets.some(({ rows, sql = '' }) => rows.length === 0 && /^SHOW\s+COMPUTE\s+NODES$/i.test(sql));
}

function idsAfter(words: RegExp, text: string): readonly number[] | undefined {
  const [, ids] = new RegExp(`${words.source}:? \\[([\\d, ]*)\\]`, 'i').exec(text) ?? [];
  return ids === undefined ? undefined : (ids.match(/\d+/g) ?? []).map(Number);
}

function placementDetail(evidence: Evidence, { text }: Message): Partial<Problem> {
  if (evidence.hasNoBackend && computeNodesIn(evidence.sheets).length > 0)
    return { cause: 'too-few-backends', outlook: stuck, ...withoutBackends(evidence) };
  const usable = idsAfter(/(?:alive backend is|available backends)/, text);
  const full = idsAfter(/without enough disk space/, text) ?? [];
  const questions = ask.unseenBackends(evidence);
  if (full.length > 0) {
    const what = `a table or partition was refused: no disk that ${backendsThat(full, 'has')} reported has room`;
    return { cause: 'no-room', what, ...endedBy([roomOn(full)]), backends: full, questions };
  }
  const [, reported] = /(?:need: |to find |\breplication[_ ]num(?:=| is |: ))(\d{1,4})/.exec(text) ?? [];
  const [, counting] = /available backend num is (\d{1,4})/.exec(text) ?? [];
  const alive = usable?.length ?? Number(counting ?? Infinity);
  const hosts = Math.min(alive, hasRoomEverywhere(evidence) ? hostsLeft(evidence) : alive);
  // Some releases give the default in place of the number that was asked for, and list backends whose disks are full.
  const isCounted = hosts === 0 || (hasRoomEverywhere(evidence) && hosts < evidence.config.defaultReplicationNum);
  if (reported === undefined ? !isCounted : Number(reported) <= hosts) return {};
  const wanted = Number(reported ?? Math.max(hosts + 1, evidence.config.defaultReplicationNum));
  const left = counted(hosts, hosts < alive ? 'host' : 'backend');
  const what = `a table or partition was refused: it asks for ${reported ? counted(wanted, 'replica') : 'more replicas'}, and ${left} could take one`;
  const remedies = placementRemedies(evidence, hosts, wanted);
  return { cause: 'too-few-backends', what, clauses: ['R01'], outlook: stuck, remedies, questions };
}

/** All backends were shown, and nothing but their number can keep a replica from them. */
function hasRoomEverywhere({ backends, hasAllBackends, config }: Evidence): boolean {
  const isOpen = (backend: Evidence['backends'][number]) =>
    backend.row.sheet.isComplete &&
    !isDiskless(backend) &&
    backend.row.text('Location') === undefined &&
    (backend.row.share('MaxDiskUsedPct') ?? 1) < config.diskLimit.share;
  return hasAllBackends && backends.every(isOpen);
}

function placementRemedies(evidence: Evidence, hosts: number, wanted: number): readonly Remedy[] {
  const dead = deadIds(evidence.backends);
  const small = `if the table is new and the cluster is meant to be this small, create it with "replication_num" = "${hosts}"`;
  return [
    ...(evidence.hasAllBackends || evidence.hasNoBackend
      ? []
      : advised('if the cluster has backends that are not alive, bring them back')),
    ...(dead.length >= wanted - hosts ? [[startBackendsStep(evidence, dead)]] : []),
    [addition(wanted - hosts)],
    ...(hosts === 0 ? [] : advised(small)),
  ];
}

/** The message lists each node with what the frontend thought of it. */
function nodeDetail(evidence: Evidence, { text }: Message, { what, questions = [] }: Problem): Partial<Problem> {
  const nodes = [...text.matchAll(/\[(\S{1,253}) alive: (true|false)[^[\]]{0,40}?inBlacklist: (true|false)/g)];
  const hostsWhere = (nth: number, value: string) =>
    distinct(nodes.flatMap((node) => (node[nth] === value ? (node[1] ?? []) : [])));
  const [dead, blocked] = [hostsWhere(2, 'false'), hostsWhere(3, 'true')];
  const were = (hosts: readonly string[]) => `${what}: ${listed(hosts)} ${agreeing(hosts.length, 'was')}`;
  const isCompute = /compute node not found/i.test(text);
  const list = isCompute || evidence.hasNoBackend ? ask.computeNodes : ask.backends;
  const lists = questions.filter((question) => question === list);
  if (dead.length > 0) {
    const text =
      'start the node if it is still down; be.out or cn.out and the log of the kernel tell why it has stopped';
    return { cause: 'backend-dead', what: `${were(dead)} not alive`, remedies: advised(text), questions: lists };
  }
  const asked = { questions: [...lists, ask.blocklist(isCompute && !isBefore4(evidence))] };
  return blocked.length === 0
    ? { ...asked, ...withoutBackends(evidence) }
    : { ...blocklisted, ...asked, what: `${were(blocked)} alive, but on the blocklist` };
}
