import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import { type Evidence, type SeenReplica, stays } from '../evidence/index.ts';
import { VISIBLE } from '../forecast/cases.ts';
import type { Examined } from '../forecast/examine.ts';
import type { Harm } from '../problem.ts';
import { agreeing, backendsText, backendsThat, distinct, idsOf, tabletsText } from '../words.ts';

/** Tablets with one cause, the worst first. */
export type Group = readonly [Examined, ...Examined[]];

const harmTexts: Partial<Record<Harm, string>> = {
  unreadable: ', and queries fail',
  unwritable: ', and loads miss their write quorum',
  invisible: ', and a committed load is not visible',
};

function harmText(group: Group): string {
  const [{ harm }] = group;
  const harmed = group.filter((each) => each.harm === harm).length;
  const text = harmTexts[harm];
  return text === undefined ? '' : `${text}${harmed < group.length ? ` in ${harmed} of them` : ''}`;
}

/** What is wrong with these tablets, in one sentence.  `full`: the backends that lack room. */
export function whatOf(evidence: Evidence, group: Group, full: readonly number[]): string {
  const [{ cause }] = group;
  const ids = group.map(({ tablet }) => tablet.id);
  const [tablets, harm, flaws] = [tabletsText(ids), harmText(group), flawsText(evidence, group)];
  switch (cause) {
    case 'no-complete-replica':
    case 'source-on-dead-backend':
      return `${tablets} cannot be read or repaired: ${flaws}`;
    case 'too-few-backends': {
      const wanted = Math.max(...distinct(group.map(({ cases }) => cases[0].replicationNum)));
      return shortageText(evidence, tablets, counted(wanted, 'replica'), `${flaws}; `, harm);
    }
    case 'no-room':
      return `${tablets} cannot be repaired${harm}: ${flaws}; no working disk of ${backendsText(full)} has room for a new one`;
    case 'no-free-backend':
      return `${tablets} cannot be repaired${harm}: ${flaws}; no backend is free for a new one`;
    case 'schema-change':
      return `${tablets} cannot be repaired while the table is being altered${harm}: ${flaws}`;
    case 'load-not-published':
      return `a committed load does not become visible, as it lacks its quorum in ${tablets}: ${unpublishedText(group) ?? flaws}`;
    default:
      return `${tablets} ${agreeing(ids.length, 'needs')} a repair${harm}: ${flaws}`;
  }
}

function unpublishedText(group: Group): string | undefined {
  const lacking = group.flatMap(({ cases: [{ replicas }] }) => replicas.filter(({ version }) => version <= VISIBLE));
  const ids = distinct(lacking.map(({ backendId }) => backendId));
  return ids.length === 0 ? undefined : `${backendsThat(ids, 'has')} not published it`;
}

export function shortageText(evidence: Evidence, tablets: string, replicas: string, flaws = '', harm = ''): string {
  const leaving = idsOf(evidence.backends.filter((each) => each.decommissioned && each.replicas !== 0));
  const hosts = hostsLeft(evidence);
  const left = counted(hosts, hosts < evidence.backends.filter(stays).length ? 'host' : 'backend');
  if (leaving.length > 0)
    return `${backendsText(leaving)} cannot leave: ${left} ${agreeing(hosts, 'stays')} for ${replicas}, so the tasks find no destination${harm}`;
  return `${tablets} cannot be repaired${harm}: ${flaws}only ${left} ${agreeing(hosts, 'is')} left for ${replicas}`;
}

/** On how many hosts replicas can be put. */
export function hostsLeft(evidence: Evidence): number {
  return distinct(evidence.backends.filter(stays).map(({ host, id }) => host ?? id)).length;
}

const flawTexts = {
  bad: ['is bad', 'are bad'],
  unavailable: ['is shown as DEAD', 'are shown as DEAD'],
  failed: ['has a failed version', 'have a failed version'],
  behind: ['lacks a visible version', 'lack a visible version'],
  leaving: ['has to leave', 'have to leave'],
} as const;
type Flaw = keyof typeof flawTexts | 'dead' | 'dropped';

function flawsText(evidence: Evidence, group: Group): string {
  const flaws = grouped(
    group.flatMap((each) => flawsOf(evidence, each)),
    ({ flaw }) => flaw,
  );
  const texts = [...flaws].map(([flaw, same]) => flawText(flaw, distinct(idsOf(same)), group));
  const surplus = group.map(({ cases: [{ replicas, replicationNum }] }) => replicas.length - replicationNum);
  if (texts.length === 0 && surplus.some((more) => more > 0)) texts.push('there is a replica too many');
  if (surplus.some((more) => more < 0)) texts.push('a replica is missing');
  return texts.join('; ') || `the checker says ${group[0].forecasts[0]?.status}`;
}

function flawText(flaw: Flaw, ids: readonly number[], group: Group): string {
  if (flaw === 'dead') return `${backendsThat(ids, 'is')} dead`;
  if (flaw === 'dropped') return `${backendsThat(ids, 'was')} dropped`;
  const [ofOne, ofSeveral] = flawTexts[flaw];
  if (group.length > 1) return `replicas on ${backendsText(ids)} ${ofSeveral}`;
  if (ids.length === 1) return `the replica on ${backendsText(ids)} ${ofOne}`;
  return `${ids.length === group[0].tablet.replicas.length ? `all ${ids.length} of its replicas` : `the replicas on ${backendsText(ids)}`} ${ofSeveral}`;
}

function flawsOf(evidence: Evidence, { tablet, cases: [{ replicas }] }: Examined) {
  return tablet.replicas.map((replica) => {
    const isBehind = replicas.some(({ backendId, version }) => backendId === replica.backendId && version < VISIBLE);
    return { id: replica.backendId, flaw: flawOf(evidence, replica, isBehind) };
  });
}

/** The worst that can be said of a replica. Of an unfinished clone nothing is expected yet. */
export function flawOf(
  { backends, hasAllBackends }: Evidence,
  replica: SeenReplica,
  isBehind: boolean,
): Flaw | undefined {
  const backend = backends.find(({ id }) => id === replica.backendId);
  const liveness = backend === undefined ? replica.liveness : undefined;
  if (replica.state === 'CLONE') return undefined;
  if ((hasAllBackends && backend === undefined) || liveness === 'dropped') return 'dropped';
  if (replica.bad) return 'bad';
  if (backend?.alive === false || liveness === 'dead') return 'dead';
  if (liveness === 'unavailable') return 'unavailable';
  if (replica.lastFailedVersion > 0) return 'failed';
  if (isBehind) return 'behind';
  return backend?.decommissioned === true || liveness === 'leaving' ? 'leaving' : undefined;
}

/** Whether it can be read and written. One that has to leave still can. */
export function isUsable(evidence: Evidence, replica: SeenReplica, visibleVersion = 0): boolean {
  const flaw = flawOf(evidence, replica, replica.version < visibleVersion);
  return replica.state !== 'CLONE' && (flaw === undefined || flaw === 'leaving');
}
