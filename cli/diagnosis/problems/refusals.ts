import { grouped } from '../../../model/lists.ts';
import { counted } from '../../../reports/text.ts';
import { computeNodesIn, isDiskless } from '../evidence/backends.ts';
import type { Complaint } from '../evidence/catalogue.ts';
import { type Evidence, isBefore4 } from '../evidence/evidence.ts';
import type { Message } from '../evidence/messages.ts';
import { advice, type Problem, type Question, type Remedy, stuck, untold } from '../problem.ts';
import {
  backendsQuestion,
  blocklistQuestion,
  computeNodesQuestion,
  disksQuestion,
  replicaQuestions,
} from '../questions.ts';
import { stepOf } from '../remedies.ts';
import { agreeing, backendsThat, distinct, listed, sentence } from '../words.ts';
import { objectionIn } from './heartbeats.ts';
import { type Meaning, meanings } from './meanings.ts';
import { blocklisted } from './reachability.ts';
import { hostsLeft } from './tabletWords.ts';

/** One problem for each kind among these errors, by what the latest of them says. */
export function refusalProblems(evidence: Evidence, messages: readonly Message[]): readonly Problem[] {
  return [...grouped(messages.toReversed(), ({ complaint }) => complaint)].map(([complaint, same]) => {
    const tablets = distinct(same.flatMap(({ tabletId }) => tabletId ?? []));
    const problem = {
      ...problemMeaning(meanings[complaint]),
      messages: distinct(same.map(({ text }) => text)),
      questions: questionsOf(evidence, meanings[complaint], tablets),
      ...(tablets.length === 0 ? {} : { tablets }),
    };
    return { ...problem, ...details[complaint]?.(evidence, same[0], problem) };
  });
}

/** A problem that no row shows. */
export function problemMeaning({ cause = 'undecided', harm, what, why, advice: text }: Meaning): Problem {
  const isLasting = cause !== 'undecided' && cause !== 'outside-model' && cause !== 'schema-change';
  const remedies = text === undefined ? [] : [[advice(text)]];
  return {
    cause,
    harm,
    what: sentence(what),
    quotes: [],
    why,
    clauses: [],
    outlook: isLasting ? stuck : untold,
    remedies,
  };
}

function questionsOf(evidence: Evidence, { asks = [] }: Meaning, tablets: readonly number[]): readonly Question[] {
  const { backends, hasAllBackends, sheets } = evidence;
  return asks.flatMap((ask) => {
    if (ask === 'replicas') return replicaQuestions(evidence, tablets.slice(0, 1));
    if (ask === 'disks')
      return backends
        .filter(({ alive }) => alive)
        .slice(0, 3)
        .map(({ id }) => disksQuestion(id));
    const isShown =
      ask === backendsQuestion ? hasAllBackends : ask === computeNodesQuestion && computeNodesIn(sheets).length > 0;
    return isShown ? [] : [ask];
  });
}

type Detail = (evidence: Evidence, message: Message, problem: Problem) => Partial<Problem>;

/** For errors whose numbers and names tell more than their kind. */
const details: Partial<Record<Complaint, Detail>> = {
  placement: placementDetail,
  'node not found': nodeDetail,
  'no backend': withoutBackends,
  'no space': withoutBackends,
  'too few stay': (_evidence, { text }) => {
    const [, table, wanted] = /the table (\S{1,200}) requires (\d{1,4})/.exec(text) ?? [];
    const what = `A decommission was refused: the table ${table} needs ${wanted} replicas, and fewer backends would stay.`;
    return table === undefined ? {} : { what };
  },
  heartbeat: (_evidence, { text }) => {
    const objection = objectionIn(text);
    return objection === undefined
      ? {}
      : { what: `A backend runs, but ${objection.what}.`, remedies: [[advice(objection.advice)]] };
  },
};

function withoutBackends(evidence: Evidence): Partial<Problem> {
  if (!evidence.hasNoBackend) return {};
  if (computeNodesIn(evidence.sheets).length > 0)
    return {
      why: 'The cluster has compute nodes and no backend. Compute nodes hold no replicas, and some releases and clients look for backends only, as a restore from a backup does. The kit has no rules for compute nodes.',
      remedies: [[advice('use a cluster that has backends for this, or a release that does it with compute nodes')]],
    };
  return {
    what: 'The cluster has no backend. Unless it has shared data and compute nodes, it can store nothing.',
    remedies: [[stepOf(evidence, { act: 'add backends', backends: [] })]],
    questions: [computeNodesQuestion],
  };
}

function idsAfter(words: RegExp, text: string): readonly number[] | undefined {
  const [, ids] = new RegExp(`${words.source}:? \\[([\\d, ]*)\\]`, 'i').exec(text) ?? [];
  return ids === undefined ? undefined : (ids.match(/\d+/g) ?? []).map(Number);
}

function placementDetail(evidence: Evidence, { text }: Message, problem: Problem): Partial<Problem> {
  if (evidence.hasNoBackend && computeNodesIn(evidence.sheets).length > 0)
    return { cause: 'too-few-backends', outlook: stuck, ...withoutBackends(evidence) };
  const [usable, full = []] = [
    idsAfter(/(?:alive backend is|available backends)/, text),
    idsAfter(/without enough disk space/, text),
  ];
  const questions = evidence.hasAllBackends ? [] : [backendsQuestion];
  if (full.length > 0) {
    const what = `A table or partition was refused: no disk that ${backendsThat(full, 'has', 'have')} reported has room.`;
    const remedies = [[stepOf(evidence, { act: 'free disks', backends: full })]];
    return { cause: 'no-room', what, outlook: stuck, remedies, backends: full, questions };
  }
  const [, told] = /(?:need: |to find |\breplication[_ ]num(?:=| is |: ))(\d{1,4})/.exec(text) ?? [];
  const [, counting] = /available backend num is (\d{1,4})/.exec(text) ?? [];
  const alive = usable?.length ?? Number(counting ?? Number.POSITIVE_INFINITY);
  const hosts = Math.min(alive, hasRoomEverywhere(evidence) ? hostsLeft(evidence) : alive);
  // Some releases give the default in place of the number that was asked for, and list backends whose disks are full.
  const isCounted = hosts === 0 || (hasRoomEverywhere(evidence) && hosts < evidence.config.defaultReplicationNum);
  if (told === undefined ? !isCounted || !Number.isFinite(hosts) : Number(told) <= hosts)
    return Number.isFinite(alive)
      ? { why: `${problem.why} The message counts ${counted(alive, 'living backend')}.` }
      : {};
  const [wanted, left] = [
    told === undefined ? 'more replicas' : counted(Number(told), 'replica'),
    counted(hosts, hosts < alive ? 'host' : 'backend'),
  ];
  return {
    cause: 'too-few-backends',
    what: `A table or partition was refused: it asks for ${wanted}, and ${left} could take one.`,
    clauses: ['R01'],
    outlook: stuck,
    remedies: placementRemedies(
      evidence,
      hosts,
      Number(told ?? Math.max(hosts + 1, evidence.config.defaultReplicationNum)),
    ),
    questions,
  };
}

/** All backends were shown, and nothing but their number can keep a replica from them. */
function hasRoomEverywhere({ backends, hasAllBackends, config }: Evidence): boolean {
  const isOpen = (backend: Evidence['backends'][number]): boolean =>
    backend.row.sheet.isComplete &&
    !isDiskless(backend) &&
    backend.row.text('Location') === undefined &&
    (backend.row.share('MaxDiskUsedPct') ?? 1) < config.diskLimit.share;
  return hasAllBackends && backends.every(isOpen);
}

function placementRemedies(evidence: Evidence, hosts: number, wanted: number): readonly Remedy[] {
  const dead = evidence.backends.filter(({ alive }) => !alive).map(({ id }) => id);
  const small = `if the table is new and the cluster is meant to be this small, create it with "replication_num" = "${hosts}"`;
  return [
    ...(evidence.hasAllBackends || evidence.hasNoBackend
      ? []
      : [[advice('if the cluster has backends that are not alive, bring them back')]]),
    ...(dead.length >= wanted - hosts ? [[stepOf(evidence, { act: 'start backends', backends: dead })]] : []),
    [stepOf(evidence, { act: 'add backends', backends: [], count: wanted - hosts })],
    ...(hosts === 0 ? [] : [[advice(small)]]),
  ];
}

/** The message lists each node with what the frontend thought of it. */
function nodeDetail(evidence: Evidence, { text }: Message, { questions = [] }: Problem): Partial<Problem> {
  const nodes = [...text.matchAll(/\[(\S{1,253}) alive: (true|false)[^[\]]{0,40}?inBlacklist: (true|false)/g)];
  const hostsWhere = (test: (node: RegExpExecArray) => boolean) =>
    distinct(nodes.filter(test).map(([, host = '']) => host));
  const [dead, blocked] = [hostsWhere((node) => node[2] === 'false'), hostsWhere((node) => node[3] === 'true')];
  const were = (hosts: readonly string[]): string =>
    `A query has found no node to run on: ${listed(hosts)} ${agreeing(hosts.length, 'was', 'were')}`;
  const isCompute = /compute node not found/i.test(text);
  const lists = questions.filter(
    (question) => question === (isCompute || evidence.hasNoBackend ? computeNodesQuestion : backendsQuestion),
  );
  if (dead.length > 0) {
    const text =
      'start the node if it is still down; be.out or cn.out and the log of the kernel tell why it has stopped';
    return { cause: 'backend-dead', what: `${were(dead)} not alive.`, remedies: [[advice(text)]], questions: lists };
  }
  const asked = { questions: [...lists, blocklistQuestion(isCompute && !isBefore4(evidence))] };
  return blocked.length === 0
    ? { ...asked, ...withoutBackends(evidence) }
    : { ...blocklisted, ...asked, what: `${were(blocked)} alive, but on the blocklist.` };
}
