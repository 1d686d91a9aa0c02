/**
 * Guesses the section `x-tabletproof` for a compose file that lacks one, from the images, commands and settings of its
 * services. `init compose` writes the guess to a file, and the error about a missing section quotes it.
 */

import { basename } from 'node:path';
import { stringify } from 'yaml';
import type { Protocol } from '../../clients/protocol.ts';
import type { Guesses } from '../../clients/recognition.ts';
import { type AsWritten, withVariables } from './asWritten.ts';
import { type BackupProposal, backupProposalFor } from './backupProposal.ts';
import { containersOf } from './block.ts';
import { loginFor } from './conventions.ts';
import { namesHost } from './destinations.ts';
import { withDependencies } from './parts.ts';
import type { Project } from './project.ts';
import { PROXY, proxyAmong } from './proxy.ts';
import { mapTexts } from './references.ts';
import { unsafeSettings } from './safety.ts';
import { DASHBOARD, followsBySettings, isNamedAfter, primaryAmong, uses } from './servers.ts';
import { isApplication, mayBeCache, type SeenStore, storesIn } from './stores.ts';
import { switchoverFor } from './switchovers.ts';
import { type CachedServiceView, viewOf } from './view.ts';

/** A proposal for the block. */
export interface BlockProposal {
  /** As YAML, with a comment on each guess. It has no password. */
  readonly block: string;
  /** Absent if the file's store is none that the kit knows. `block` then has two commands to fill in. */
  readonly protocol?: Protocol;
  /** Those that the clients of all its stores need. */
  readonly packages: readonly string[];
  /** Why there is no `protocol`, as a sentence. */
  readonly doubt?: string;
  /** A further compose file with a planned switchover, if the system has a command for one. */
  readonly switchover?: string | undefined;
}

/** The store that the block is about, among all that the file has. */
interface Choice {
  readonly store: SeenStore;
  readonly stores: readonly SeenStore[];
  /** The services that are not its nodes. */
  readonly others: readonly CachedServiceView[];
}

function leaderGuess({ leadership }: Protocol, nodes: readonly CachedServiceView[], own: Guesses): Guesses {
  if (leadership !== 'primary') return {};
  const leader = primaryAmong(nodes);
  return leader !== undefined && own.failover === undefined
    ? { leader: [leader.name, nodes.length === 1 ? 'it is the only node' : 'the others look like its replicas'] }
    : {};
}

/** Several pools of MinIO, each a range of servers, share the objects between them. */
const hasPools = ({ words }: CachedServiceView): boolean =>
  words.filter((word) => /^https?:.*\{\d+\.\.\.\d+\}/.test(word)).length > 1;

function quorumGuess(
  { leadership, isSharded }: Protocol,
  nodes: readonly CachedServiceView[],
  count: number,
  own: Guesses,
): Guesses {
  if (isSharded) return {};
  if (nodes.some(hasPools)) return { sharded: [true, 'each pool holds a part of the objects'] };
  return leadership === 'primary' && own.leader?.[0] !== 'any'
    ? { quorum: [1, 'nodes that hold an acknowledged write; raise it if replication is synchronous'] }
    : { quorum: [Math.floor(count / 2) + 1, 'nodes that hold an acknowledged write; this is a majority'] };
}

/**
 * A voter that reaches both sides of a partition never lets the leader be in the minority. Of two nodes, the second gets
 * the majority of the voters, so that it can take over from the first. More nodes get a voter each, or none.
 */
function sidesGuess(nodes: readonly string[], voters: readonly string[]): Guesses {
  if (voters.length === 0 || (nodes.length !== 2 && nodes.length !== voters.length) || nodes.length < 2) return {};
  const sideOf = (nth: number) => (nodes.length === 2 ? Number(nth >= Math.floor((voters.length - 1) / 2)) : nth);
  const sides = Object.fromEntries(voters.map((voter, nth) => [voter, nodes[sideOf(nth)]]));
  return { sides: [sides, 'a partition cuts each voter off with this node; say where yours run'] };
}

/**
 * The kit's client takes the place of the application, which seldom starts without the rest of its world. A cluster may
 * be formed by any service that is not plainly something else, whereas one node needs at most a job in its own image.
 * Replicas that follow by their own settings need no service that names none of the nodes.
 */
function skipGuess(project: Project, { store, stores, others }: Choice, needed: readonly string[]): Guesses {
  const { nodes, protocol } = store;
  const unsafe = unsafeSettings(project).map(({ pointer }) => basename(pointer));
  const reachesHost = ({ name, service }: CachedServiceView) =>
    unsafe.includes(name) || service.volumes?.some(({ source }) => source?.endsWith('.sock'));
  const isSingle = containersOfAll(project, nodes).length <= 1;
  const isOfStore = (view: CachedServiceView): boolean =>
    nodes.some(({ image }) => image === view.image && view.service.build === undefined) ||
    (protocol !== undefined && (isNamedAfter(view, protocol) || protocol.recognition.isVoter?.(view) === true));
  const isOtherStore = (view: CachedServiceView): boolean =>
    stores.some((each) => each.nodes.includes(view)) && protocol?.recognition.isVoter?.(view) !== true;
  const isWaitedFor = ({ name }: CachedServiceView) => others.some(({ service }) => name in (service.depends_on ?? {}));
  const isPlainApplication = (view: CachedServiceView): boolean =>
    isApplication(view) && !isOfStore(view) && Boolean(view.service.ports?.length) && !isWaitedFor(view);
  const formsItself = nodes.filter((node) => !followsBySettings(node)).length === 1;
  const isStranger = (view: CachedServiceView): boolean =>
    !isOfStore(view) && !nodes.some((node) => uses(view, node) || view.texts.some((text) => namesHost(text, node)));
  const isNeedless = (view: CachedServiceView): boolean =>
    isOtherStore(view) ||
    view.isLabelled(/backup|dump|restore/) ||
    (isSingle ? !isOfStore(view) : isPlainApplication(view) || (formsItself && isStranger(view)));
  const required = withDependencies(project, [...nodes.map(({ name }) => name), ...needed]);
  const skipped = others.filter(
    (each) =>
      !needed.includes(each.name) &&
      (reachesHost(each) || each.isLabelled(DASHBOARD) || (!required.has(each.name) && isNeedless(each))),
  );
  const reason = 'the test does not need these, or they would reach the host';
  return skipped.length === 0 ? {} : { skip: [skipped.map(({ name }) => name), reason] };
}

function linesOf(guesses: Guesses, indent: string): readonly string[] {
  const style = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0, blockQuote: false } as const;
  const inFlow = (value: unknown) =>
    typeof value === 'string' && value.includes('\n') ? JSON.stringify(value) : stringify(value, style).trim();
  return Object.entries(guesses).map(([key, [value, reason]]) => `${indent}${key}: ${inFlow(value)} # ${reason}`);
}

const hasGap = (guesses: Guesses): boolean => Object.values(guesses).some(([value]) => value === '');

/** The keys of one store, with a comment on each. */
function linesOfStore({ guesses, backup, remarks }: StoreProposal): readonly string[] {
  const lines = backup === undefined ? [] : ['backup:', ...linesOf(backup, '  ')];
  // The database can be tested before the user has filled in what could not be guessed.
  const asComment = ['To try the backup too, fill this in, and remove the comment signs:', ...lines].map(commented);
  const ofBackup = backup !== undefined && hasGap(backup) ? asComment : lines;
  return [...linesOf(guesses, ''), ...ofBackup, ...remarks.map(commented)];
}

const commented = (line: string): string => `# ${line}`;
const indented = (line: string): string => `  ${line}`;
const namesOf = ({ nodes }: SeenStore): readonly string[] => nodes.map(({ name }) => name);

/** Names a store that is not tested, with the keys that would test it. */
function remarkOn(store: SeenStore): string {
  const names = namesOf(store).join(', ');
  return `The kit has no client for ${names} (${store.nodes[0]?.image}), so reports name it as not checked. To test it, add it under stores with client: commands, nodes: [${names}], service, write and read.`;
}

/** Only the user knows whether a store is a cache, since the same Redis may hold a queue of jobs. */
function questionsOn(stores: readonly SeenStore[]): readonly string[] {
  const names = stores.filter(mayBeCache).flatMap(namesOf);
  if (names.length === 0) return [];
  return [
    `Is ${names.length === 1 ? names[0] : 'any of these'} only a cache, whose loss you accept? Sessions and queued jobs are data. If so, name it here, and it is not tested:`,
    `caches: [${names.join(', ')}]`,
  ];
}

const containersOfAll = (project: Project, services: readonly CachedServiceView[]): readonly string[] =>
  services.flatMap(({ name }) => containersOf(project, name));

/** In the file of an application, a proxy mostly stands before that, and not before its one database. */
function entryFor(protocol: Protocol, { store: { nodes }, others }: Choice): string | undefined {
  const leadsToNode = (proxy: CachedServiceView): boolean =>
    nodes.some(
      (node) =>
        node.name in (proxy.service.depends_on ?? {}) ||
        [...proxy.texts, ...Object.values(proxy.variables)].some((text) => namesHost(text ?? '', node)),
    );
  const isPlain = nodes.length > 1 || !others.some(isApplication);
  return proxyAmong(isPlain ? others : others.filter((each) => each.isLabelled(PROXY) && leadsToNode(each)), protocol);
}

/** The keys for a store that has a client, and remarks on what may be missing. */
function guessesFor(project: Project, protocol: Protocol, choice: Choice, written?: AsWritten) {
  const {
    store: { nodes },
    others,
  } = choice;
  const { name: client, recognition, locators, leadership } = protocol;
  const own = recognition.guess?.(nodes, others) ?? {};
  const isLocated = locators !== undefined && locators.key in own;
  const hasElections = isLocated || own.failover !== undefined || own.leader?.[0] === 'any' || leadership === 'elected';
  const voters = hasElections ? others.filter((each) => recognition.isVoter?.(each)) : [];
  const containers = containersOfAll(project, nodes);
  const proxy = entryFor(protocol, choice);
  const lacksPassword = nodes.every((node) => loginFor({ client }, node).password === undefined);
  const { replicates } = recognition;
  const attaches = (each: CachedServiceView) =>
    replicates === undefined || each.says(replicates) || followsBySettings(each);
  const lacksReplication = containers.length > 1 && !hasElections && ![...nodes, ...others].some(attaches);
  const guesses: Guesses = {
    client: [client, 'by the images and commands'],
    nodes: [nodes.map(({ name }) => name), 'the services that hold the data'],
    ...(isLocated ? {} : leaderGuess(protocol, nodes, own)),
    ...own,
    ...(containers.length > 1 && quorumGuess(protocol, nodes, containers.length, own)),
    ...(proxy !== undefined && { entry: [proxy, 'it looks like the proxy that the application uses'] }),
    ...sidesGuess(containers, containersOfAll(project, voters)),
    // The client's guesses come early, and also have the last word.
    ...own,
  };
  const services = [...nodes, ...others].map(({ name }) => name);
  const commands = Object.entries(guesses).flatMap(([key, [value, reason]]) =>
    key === 'setup' || key === 'entry'
      ? [[key, [mapTexts(value, (text) => withVariables(text, services, written)), reason]] as const]
      : [],
  );
  const remarks = [
    lacksPassword && 'The nodes name no password. If the servers demand one, add user and password here.',
    lacksReplication && 'No service starts the replication. List the commands that do under setup.',
  ];
  return {
    guesses: { ...guesses, ...Object.fromEntries(commands) },
    remarks: remarks.flatMap((remark) => remark || []),
  };
}

function withoutClient(nodes: readonly CachedServiceView[]): ReturnType<typeof guessesFor> {
  const guesses: Guesses = {
    client: ['commands', 'two commands of your own write and read'],
    nodes: [nodes.map(({ name }) => name), 'the services that hold the data'],
    service: ['', 'a further service that has your command-line client, and stays running'],
    write: ['', 'stores $$ID, and ends with 0 only once that is acknowledged'],
    read: ['', 'prints all ids, one a line'],
  };
  return { guesses, remarks: [] };
}

function doubtAbout(nodes: readonly CachedServiceView[]): string {
  const names = nodes.map(({ name }) => name).join(', ');
  const image = nodes[0]?.image ? ` (${nodes[0].image})` : '';
  return nodes.length > 1
    ? `${names}${image} look like the cluster, but like none that the kit has a client for.`
    : 'No service looks like a store that the kit has a client for.';
}

/** The services that the keys of a block name. */
function servicesIn(guesses: Guesses, all: readonly CachedServiceView[]): readonly string[] {
  const words = JSON.stringify(['entry', 'sentinels', 'sides', 'setup'].map((key) => guesses[key]?.[0])).split(
    /[^\w.-]+/,
  );
  return all
    .map(({ name }) => name)
    .filter((name) => words.some((word) => [word, word.replace(/-\d+$/, '')].includes(name)));
}

/** The compose files, as a proposal sees them. */
interface Given {
  readonly project: Project;
  readonly allProfiles: Project;
  readonly written: AsWritten | undefined;
  readonly all: readonly CachedServiceView[];
  readonly stores: readonly SeenStore[];
}

/** The guesses for one store. */
interface StoreProposal {
  readonly guesses: Guesses;
  readonly backup: Guesses | undefined;
  readonly remarks: readonly string[];
}

function proposalOf({ project, written, all, stores }: Given, store: SeenStore, backup: BackupProposal): StoreProposal {
  const { protocol, nodes } = store;
  const others = all.filter((view) => !nodes.includes(view));
  const choice = { store, stores, others };
  const { guesses, remarks } = protocol ? guessesFor(project, protocol, choice, written) : withoutClient(nodes);
  const needed = [...servicesIn(guesses, others), ...(backup.guesses && hasGap(backup.guesses) ? [] : backup.services)];
  const database: Guesses = backup.database ? { database: [backup.database, 'the backup saves this one'] } : {};
  // Without a client, the user's own commands may need any service.
  const skip = protocol ? skipGuess(project, choice, needed) : {};
  return { guesses: { ...guesses, ...database, ...skip }, backup: backup.guesses, remarks };
}

/** A further store starts only what its keys name, so it needs `skip` only if it needs more. */
function withoutUsualSkip({ project, all }: Given, store: SeenStore, proposal: StoreProposal): StoreProposal {
  const { skip: [skipped, reason] = [[], 'the store may need all services'], ...guesses } = proposal.guesses;
  const named = withDependencies(project, [...namesOf(store), ...servicesIn(guesses, all)]);
  const isUsual = all.every(({ name }) => named.has(name) || [skipped].flat().includes(name));
  return { ...proposal, guesses: isUsual ? guesses : { ...guesses, skip: [skipped, reason] } };
}

const NO_BACKUP: BackupProposal = { services: [], remarks: [] };

/** The backup of each store. A service that saves several stores is tried with the first of them. */
function backupsOf({ allProfiles, written }: Given, stores: readonly SeenStore[]): readonly BackupProposal[] {
  const all = stores.map((store) => backupProposalFor(allProfiles, store, written));
  const serviceOf = ({ guesses }: BackupProposal): unknown => guesses?.service?.[0];
  return all.map((backup, nth) =>
    nth === 0 || (backup.guesses && all.findIndex((each) => serviceOf(each) === serviceOf(backup)) === nth)
      ? backup
      : NO_BACKUP,
  );
}

/**
 * Proposes all stores of a file that the kit has a client for, and names the others. The one on which the application
 * depends most is at the top of the block.
 * @param allProfiles the same project with the services of all profiles, among which the backup service may be.
 */
export function proposalFor(project: Project, allProfiles = project, written?: AsWritten): BlockProposal {
  const all = Object.keys(project.services).map((name) => viewOf(project, name));
  const stores = storesIn(project, all);
  const given = { project, allProfiles, written, all, stores };
  const [store = { nodes: [] }, ...rest] = stores;
  const { protocol, nodes } = store;
  const votersOf = (each: SeenStore) =>
    all.filter((view) => !each.nodes.includes(view) && each.protocol?.recognition.isVoter?.(view));
  const apart = rest.filter((each) => !each.nodes.some((node) => stores.flatMap(votersOf).includes(node)));
  const further = apart.filter((each) => each.protocol !== undefined);
  const [backup = NO_BACKUP, ...furtherBackups] = backupsOf(given, [store, ...further]);
  const first = proposalOf(given, store, backup);
  const ofFurther = further.flatMap((each, nth) => {
    const proposal = withoutUsualSkip(given, each, proposalOf(given, each, furtherBackups[nth] ?? NO_BACKUP));
    return [`${stringify(namesOf(each)[0]).trim()}:`, ...linesOfStore(proposal).map(indented)];
  });
  const isSaved = (remark: string) => furtherBackups.some(({ services: [name] }) => remark.startsWith(`${name} `));
  const lines = [
    ...linesOfStore({ ...first, remarks: [...first.remarks, ...backup.remarks.filter((each) => !isSaved(each))] }),
    ...(further.length > 0 ? ['stores: # these are tested in the same run', ...ofFurther.map(indented)] : []),
    ...[...apart.filter((each) => !further.includes(each)).map(remarkOn), ...questionsOn(apart)].map(commented),
  ];
  const block = ['x-tabletproof:', ...lines.map(indented), ''].join('\n');
  const packages = [...new Set([store, ...further].flatMap((each) => each.protocol?.library?.name ?? []))];
  if (protocol === undefined) return { block, packages, doubt: doubtAbout(nodes) };
  const recognised = { protocol, nodes, voters: votersOf(store), leader: primaryAmong(nodes) };
  return { protocol, block, packages, switchover: switchoverFor(project, recognised, written) };
}
