/**
 * Finds the stores of a compose file, and orders them by how likely each holds the data that matters. Servers make one
 * store only if something relates them: two unrelated servers are no cluster, and neither are the web and the worker
 * of an application, or the voters of a store.
 */

import type { Protocol } from '../../clients/protocol.ts';
import { protocols } from '../../clients/protocols.ts';
import { containersOf } from './block.ts';
import { namesHost } from './destinations.ts';
import type { Project } from './project.ts';
import { PROXY } from './proxy.ts';
import { DASHBOARD, followsBySettings, HELPER, isNamedAfter, names, protocolOf, uses } from './servers.ts';
import { type CachedServiceView, imageName } from './view.ts';

/** A store, as far as a compose file shows it. */
export interface SeenStore {
  /** Absent if the kit has no client for it. */
  readonly protocol?: Protocol;
  readonly nodes: readonly CachedServiceView[];
}

/** The images of databases for which the kit has no client. */
const OTHER_DATABASE =
  /clickhouse|cassandra|scylla|couchdb|couchbase|influxdb|neo4j|mssql|cockroach|arangodb|surrealdb|rethinkdb|questdb|victoria-?metrics|yugabyte|firebird|oracle/;
/** Those of search indexes and queues, whose data an application can mostly do without. */
const OTHER_STORE =
  /elasticsearch|^opensearch$|solr|meilisearch|typesense|qdrant|weaviate|milvus|rabbitmq|kafka$|redpanda$|^nats$|pulsar|garage/;
const VOTER = /zookeeper|keeper|consul|coordinator|controller|vote|arbiter|witness|^pd$|metad/;
const ROLE = /primary|master|leader|slave|replica|secondary|standby|follower|node|shard|member|source|read|write/g;
const CLUSTER_SETTING =
  /patroni|repmgr|spilo|stolon|pg_auto|wsrep|galera|replset|replica_?set|replication|server[-_]id|cluster|tikv/i;
/** The names of databases that serve a tool beside the application. */
const SIDELINE = /keycloak|auth|test|analytics|cache|session|queue|log|metric|temporal|sonar|vector/;

/** Whether a service is neither a store nor a tool around one. */
export function isApplication(view: CachedServiceView): boolean {
  const isOfStore = protocols.some((protocol) => isNamedAfter(view, protocol) || protocol.recognition.isVoter?.(view));
  const isOther = [OTHER_DATABASE, OTHER_STORE].some((pattern) => pattern.test(imageName(view.image)));
  return (
    !isOfStore && !isOther && !protocolOf(view) && ![HELPER, DASHBOARD, PROXY].some((each) => view.isLabelled(each))
  );
}

/** Whether an application may be able to do without the data of a store, as it never is with a database or its files. */
export function mayBeCache({ protocol, nodes }: SeenStore): boolean {
  return protocol?.name.startsWith('redis') ?? nodes.some(({ image }) => OTHER_STORE.test(imageName(image)));
}

/** A name without its role and its number, such as `db` for `db-replica-2`. */
const stemOf = ({ name }: CachedServiceView): string =>
  name
    .toLowerCase()
    .replace(ROLE, '')
    .replace(/\d+|(^|[-_])[a-f]$/g, '')
    .replace(/^[-_]+|[-_]+$/g, '');

/** Splits services into the groups that a relation connects. */
function connected(
  all: readonly CachedServiceView[],
  isRelated: (one: CachedServiceView, other: CachedServiceView) => boolean,
): readonly (readonly CachedServiceView[])[] {
  const left = new Set(all);
  const groups: (readonly CachedServiceView[])[] = [];
  for (const first of left) {
    const group = new Set([first]);
    // The loop also visits what it adds.
    for (const member of group)
      for (const other of left) if (isRelated(member, other) || isRelated(other, member)) group.add(other);
    for (const member of group) left.delete(member);
    groups.push(all.filter((each) => group.has(each)));
  }
  return groups;
}

function knownStores(protocol: Protocol, all: readonly CachedServiceView[]): readonly SeenStore[] {
  const { recognition, isSharded } = protocol;
  const { replicates } = recognition;
  const servers = all.filter((view) => protocolOf(view) === protocol);
  const attaches = (view: CachedServiceView): boolean => replicates !== undefined && view.says(replicates);
  const isMember = (view: CachedServiceView): boolean =>
    followsBySettings(view) !== undefined ||
    view.mentions(CLUSTER_SETTING) ||
    view.says(/\bwsrep|\breplSetName|\bpatroni\b|^\s*server[-_]id/m) ||
    attaches(view) ||
    view.name.search(ROLE) >= 0;
  const databaseOf = (view: CachedServiceView) => view.setting(recognition.databaseFrom ?? [])?.value;
  const helpers = all.filter(
    (view) => !servers.includes(view) && (attaches(view) || recognition.isVoter?.(view) || view.isLabelled(PROXY)),
  );
  const isAloneInFile = !all.some(isApplication);
  const isRelated = (one: CachedServiceView, other: CachedServiceView): boolean => {
    const differ = databaseOf(one) && databaseOf(other) && databaseOf(one) !== databaseOf(other);
    if (isMember(one) && (isMember(other) || uses(one, other))) return true;
    if (differ) return false;
    const isJoined = helpers.some((helper) =>
      [one, other].every((each) => uses(helper, each) || helper.texts.some((text) => namesHost(text, each))),
    );
    return isSharded || isAloneInFile || isJoined || stemOf(one) === stemOf(other);
  };
  return connected(servers, isRelated).map((nodes) => ({ protocol, nodes }));
}

const writableSources = ({ service }: CachedServiceView): readonly string[] =>
  (service.volumes ?? []).flatMap(({ source = '', read_only }) => (read_only ? [] : source));

/** The services of one image that are alike by their names or name each other, and do not all work on the same files. */
function peerGroups(all: readonly CachedServiceView[]): readonly (readonly CachedServiceView[])[] {
  const shareAll = (one: CachedServiceView, other: CachedServiceView): boolean =>
    writableSources(one).length > 0 &&
    writableSources(one).every((source) => source && writableSources(other).includes(source));
  return connected(
    all,
    (one, other) =>
      one.image === other.image &&
      !shareAll(one, other) &&
      (stemOf(one) === stemOf(other) || (names(one, other) && names(other, one))),
  );
}

/** How likely a store holds the data that matters, as figures of which the first counts most. */
function rankOf(
  project: Project,
  all: readonly CachedServiceView[],
  { protocol, nodes }: SeenStore,
): readonly number[] {
  const users = all.filter(
    (view) => !nodes.includes(view) && isApplication(view) && nodes.some((node) => uses(view, node)),
  );
  const containers = nodes.flatMap(({ name }) => containersOf(project, name)).length;
  const isDatabase = protocol
    ? protocol.recognition.databaseFrom !== undefined
    : nodes.some(({ image }) => OTHER_DATABASE.test(image));
  const isVoter = nodes.every((node) => protocol === undefined && node.isLabelled(VOTER));
  const isUnderOther =
    protocol !== undefined && all.some((view) => nodes.every((node) => protocolOf(view)?.recognition.isVoter?.(node)));
  return [
    !isVoter && !isUnderOther,
    isDatabase && protocol !== undefined && users.length > 0,
    containers > 1,
    isDatabase,
    protocol !== undefined,
    !isDatabase || !nodes.some(({ name }) => SIDELINE.test(name)),
    isDatabase ? users.length : 0,
    -(protocol ? protocols.indexOf(protocol) : 0),
    !nodes.some(({ name }) => SIDELINE.test(name)),
    users.length,
    nodes.some((node) => writableSources(node).length > 0),
    containers,
  ].map(Number);
}

/** The stores among these services, the most important first. Without any, a service with a volume stands for one. */
export function storesIn(project: Project, all: readonly CachedServiceView[]): readonly SeenStore[] {
  const known = protocols.flatMap((protocol) => knownStores(protocol, all));
  const isKnown = (view: CachedServiceView) =>
    protocols.some((protocol) => isNamedAfter(view, protocol)) || protocolOf(view);
  const unknown = all.filter((view) => !isKnown(view) && ![HELPER, DASHBOARD].some((each) => view.isLabelled(each)));
  // Copies of an application use a database, whereas the members of a store at most keep their settings in one.
  const usesDatabase = (view: CachedServiceView): boolean =>
    known.some(({ protocol, nodes }) => protocol?.recognition.databaseFrom && nodes.some((node) => uses(view, node)));
  const groups = peerGroups(unknown.filter((view) => !view.isLabelled(PROXY)));
  const isStore = (nodes: readonly CachedServiceView[]): boolean => {
    if (nodes.some(({ image }) => [OTHER_DATABASE, OTHER_STORE].some((each) => each.test(imageName(image)))))
      return true;
    const isCluster = nodes.flatMap(({ name }) => containersOf(project, name)).length > 1;
    const hasData = nodes.some((node) => writableSources(node).length > 0);
    const isOwnCode = nodes.some(({ service }) => service.build);
    return isCluster && !nodes.some(usesDatabase) && (known.length === 0 || (hasData && !isOwnCode));
  };
  const found = [...known, ...groups.filter(isStore).map((nodes) => ({ nodes }))];
  if (found.length === 0) {
    const stateful = unknown.filter((view) => writableSources(view).some((source) => !source.endsWith('.sock')));
    return stateful
      .toSorted((one, other) => Number(one.isLabelled(PROXY)) - Number(other.isLabelled(PROXY)))
      .slice(0, 1)
      .map((node) => ({ nodes: [node] }));
  }
  const ranks = new Map(found.map((store) => [store, rankOf(project, all, store)]));
  return found.toSorted(
    (one, other) =>
      ranks
        .get(other)
        ?.map((figure, nth) => figure - (ranks.get(one)?.[nth] ?? 0))
        .find(Boolean) ?? 0,
  );
}
