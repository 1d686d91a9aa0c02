/**
 * Defines and validates `x-tabletproof`, the top-level section (the "block") that a user adds to a compose file. The
 * block says which services are the nodes, which client talks to them, and what the cluster promises.
 */

import { refined } from '../../../../adapters/documents/document.ts';
import { checkOfWritten } from '../../../../fixtures/schemas.ts';
import { didYouMean } from '../../../../model/util/closest.ts';
import type { Checked, Flaw } from '../../../../model/util/flaw.ts';
import { isObject } from '../../../../model/util/json.ts';
import {
  type AnyMembers,
  between,
  closed,
  described,
  either,
  flag,
  listOf,
  type Members,
  mapOf,
  matching,
  optional,
  someOf,
  text,
} from '../../../../model/util/schema.ts';
import type { Protocol } from '../../clients/protocol.ts';
import { protocolNamed, protocols } from '../../clients/protocols.ts';
import type { Budget } from '../../stores/driver/budget.ts';
import { storeBudgetSchema } from '../../stores/members.ts';
import { type WrittenBackup, writtenBackupSchema } from './backup.ts';
import { withIntendedTypes } from './intendedTypes.ts';
import { commandSchema, type WrittenProcedures, writtenProceduresSchema } from './procedures.ts';
import { type Project, replicasOf } from './project.ts';

/** The value of `leader` for a cluster in which every node takes writes. */
export const ANY_NODE = 'any';

const MOST_STORES = 20;

type OneOrMore = string | readonly string[];

/** A command in the container of a service. */
export interface Command {
  readonly service: string;
  readonly run: OneOrMore;
}

/** The keys of `schemas/compose.schema.json` that no client declares. A block also has those of its client. */
export interface Block {
  readonly client: string;
  readonly nodes: readonly string[];
  readonly leader?: string;
  readonly failover?: boolean;
  readonly outsideVoters?: boolean;
  readonly quorum?: number;
  readonly sharded?: boolean;
  readonly budget?: Budget;
  readonly data?: OneOrMore | Readonly<Record<string, OneOrMore>>;
  readonly port?: number | Readonly<Record<string, number>>;
  readonly entry?: OneOrMore;
  readonly ownCopies?: boolean;
  readonly user?: string;
  readonly password?: string;
  readonly database?: string;
  readonly sides?: Readonly<Record<string, string>>;
  readonly skip?: readonly string[];
  readonly setup?: readonly Command[];
  readonly repair?: readonly Command[];
  readonly procedures?: WrittenProcedures;
  readonly backup?: WrittenBackup;
  readonly staleReads?: boolean;
  readonly monotonicReads?: boolean;
  readonly dynamicQuorum?: boolean;
  readonly lazyRepair?: boolean;
  readonly incremental?: boolean;
  readonly notPromised?: Readonly<Record<string, string>>;
  readonly settleMs?: number;
  readonly writeTimeoutMs?: number;
  readonly outageMs?: number;
  readonly diskGigabytes?: number;
  readonly jobs?: number;
  /** Only the top of a block has this and `caches`. */
  readonly stores?: Readonly<Record<string, Block>>;
  readonly caches?: readonly string[];
}

/** The keys that describe one store. */
type StoreKeys = Omit<Block, 'stores' | 'caches'>;

const name = text(200, 1);
const names = listOf(name, 100, 1);
const folder = matching('^/[^\\n]*[^/\\n]/?$', 500);
const folders = either(folder, listOf(folder, 16, 1));
const port = between(1, 65_535);
const milliseconds = between(1000, 3_600_000);
const commands = listOf(
  closed<Command>({
    service: described('In whose container it runs.', name),
    run: described('A script for `sh -c`, or a program with its arguments.', commandSchema),
  }),
);

const commonKeys: Members<StoreKeys> = {
  client: described('The protocol in which the kit writes and reads.', someOf(protocols.map(({ name }) => name))),
  nodes: described('The services that hold the data. Faults hit only these.', names),
  leader: optional('The node that takes the writes, if there is no failover; `any` if every node does.', name),
  failover: optional('Whether another node takes over when the leader fails.', flag),
  outsideVoters: optional('Whether services beside two nodes decide their failover, as Sentinels do.', flag),
  budget: optional(storeBudgetSchema),
  quorum: optional('How many nodes, the leader included, hold a write when it is acknowledged.', between(1, 99)),
  sharded: optional('Whether each node holds only a part of the data, so that there is no one quorum or leader.', flag),
  data: optional('The data folders in the containers: for all nodes, or by node.', either(folders, mapOf(folders))),
  port: optional("The port in the containers, if it is not the protocol's usual one.", either(port, mapOf(port))),
  entry: optional(
    'The proxies or gateways that the application uses, as SERVICE or SERVICE:PORT.',
    either(name, names),
  ),
  ownCopies: optional('False if the nodes behind the entry do not speak the protocol.', flag),
  user: optional('For S3, the access key. Taken from the usual variables when absent.', text(500)),
  password: optional('For S3, the secret key. Taken from the usual variables when absent.', text(500)),
  database: optional("The database in which the test's data is stored.", name),
  sides: optional('For other services: the node with which each is cut off in a partition.', mapOf(name)),
  skip: optional('Services that are not started.', listOf(name, 100)),
  setup: optional("Commands after the start, in order. A node's run again when it gets an empty disk.", commands),
  repair: optional("An operator's repair, which runs once faults are over.", commands),
  procedures: optional(
    "An operator's runbooks by their names, which are rehearsed and interrupted.",
    writtenProceduresSchema,
  ),
  backup: optional(
    "The service that backs the database up. Its backups are restored after the loss of the database's disk.",
    writtenBackupSchema,
  ),
  staleReads: optional('Whether reads may lag.', flag),
  monotonicReads: optional('Promises that what was once read stays.', flag),
  dynamicQuorum: optional('Whether the quorum is a majority of the last membership, as in Galera.', flag),
  lazyRepair: optional('Whether the design lets a node stay behind for good.', flag),
  incremental: optional('Promises that a node catches up without a full copy after a short outage.', flag),
  notPromised: optional('Properties and faults that are left out, each with its reason.', mapOf(text(500, 1))),
  settleMs: optional('The longest that a restart, an election or a catch-up may take.', milliseconds),
  writeTimeoutMs: optional('How long writes are watched without a quorum.', milliseconds),
  outageMs: optional('For how long a node is away in a long outage.', milliseconds),
  diskGigabytes: optional('The size of each data folder; 4 when absent.', between(1, 64)),
  jobs: optional('How many copies of the cluster may run at once.', between(1, 16)),
};

const clientKeys: AnyMembers = Object.fromEntries(protocols.flatMap(({ keys = {} }) => Object.entries(keys)));

const topKeys: Members<Pick<Block, 'stores' | 'caches'>> = {
  stores: optional(
    'The further stores of the file by their names, which are tested in the same run.',
    mapOf(closed<StoreKeys>({ ...commonKeys, ...clientKeys }), MOST_STORES),
  ),
  caches: optional('Services whose data may be lost. They are not tested, and the report says so.', names),
};

export const blockSchema = closed<Block>({ ...commonKeys, ...topKeys, ...clientKeys });

const checkForm = checkOfWritten<Block>(blockSchema.json);

const REPLICATION_KEYS = ['quorum', 'leader', 'failover', 'outsideVoters', 'dynamicQuorum', 'lazyRepair'] as const;

const PASSWORD_KEY = /password/i;

/** The services that the application asks for the leader, as `SERVICE` or `SERVICE:PORT`. */
export function locatorsIn(block: Block): readonly string[] {
  const listed: unknown = Reflect.get(block, protocolNamed(block.client).locators?.key ?? '');
  return Array.isArray(listed) ? listed.map(String) : [];
}

/** Whether another node takes over from the leader. */
export function hasFailover(block: Block): boolean {
  return (
    block.failover === true || locatorsIn(block).length > 0 || protocolNamed(block.client).leadership === 'elected'
  );
}

/** Whether each node holds only a part of the data. */
export function isSharded(block: Block): boolean {
  return block.sharded === true || protocolNamed(block.client).isSharded === true;
}

/** The values of the keys that are passwords. */
export function passwordsOf(block: Block): readonly string[] {
  return Object.entries(block).flatMap(([key, value]) => (PASSWORD_KEY.test(key) ? String(value) : []));
}

/** The service in `SERVICE` or `SERVICE:PORT`. */
export function serviceIn(address: string): string {
  return address.replace(/:\d+$/, '');
}

/**
 * The names that the containers of a service have in the block: `db`, or with replicas `db-1`, `db-2` and so on.
 * Compose keeps the first containers when a service is scaled, so they keep their names.
 */
export function containersOf({ services, firstContainers = {} }: Project, service: string): readonly string[] {
  const replicas = replicasOf(services[service] ?? {});
  const first = firstContainers[service] ?? (replicas === 1 ? service : `${service}-1`);
  return Array.from({ length: replicas }, (_, nth) => (nth === 0 ? first : `${service}-${nth + 1}`));
}

function unknownNames(pointer: string, given: readonly string[], known: readonly string[], what: string): Flaw[] {
  return given
    .filter((each) => !known.includes(each))
    .map((each) => ({
      pointer,
      found: `${each} is no ${what}${didYouMean(each, known)}`,
      expected: `one of ${known.join(', ')}`,
    }));
}

function nameFlaws(block: Block, project: Project): readonly Flaw[] {
  const { leader = ANY_NODE, sides = {}, skip = [], setup = [], repair = [], data, port } = block;
  const all = Object.keys(project.services);
  const started = all.filter((service) => !skip.includes(service));
  const containers = started.flatMap((service) => containersOf(project, service));
  const nodes = block.nodes.flatMap((node) => containersOf(project, node));
  const either = [...new Set([...started, ...containers])];
  const others = containers.filter((service) => !nodes.includes(service));
  const keysOf = (value: unknown) => (isObject(value) ? Object.keys(value) : []);
  const servicesOf = (list: readonly Command[]) => list.map(({ service }) => service);
  return [
    ...unknownNames('/nodes', block.nodes, either, 'service that is started'),
    ...unknownNames('/backup/service', block.backup ? [block.backup.service] : [], all, 'service'),
    ...unknownNames('/skip', skip, all, 'service'),
    ...unknownNames('/leader', [leader], [...nodes, ANY_NODE], 'node'),
    ...unknownNames('/entry', [block.entry ?? []].flat().map(serviceIn), either, 'service'),
    ...unknownNames(
      `/${protocolNamed(block.client).locators?.key}`,
      locatorsIn(block).map(serviceIn),
      either,
      'service',
    ),
    ...unknownNames('/sides', Object.keys(sides), others, 'service beside the nodes'),
    ...unknownNames('/sides', Object.values(sides), nodes, 'node'),
    ...unknownNames('/data', keysOf(data), nodes, 'node'),
    ...unknownNames('/port', keysOf(port), nodes, 'node'),
    ...unknownNames('/service', [Reflect.get(block, 'service') ?? []].flat(), containers, 'service that is started'),
    ...unknownNames('/setup', servicesOf(setup), either, 'service'),
    ...unknownNames('/repair', servicesOf(repair), either, 'service'),
  ];
}

function hasKey({ name, leadership, recognition, keys = {} }: Protocol, key: string): boolean {
  if (key === 'outsideVoters') return leadership !== 'none';
  if (key === 'leader') return leadership !== 'elected';
  if (key === 'failover') return leadership === 'primary';
  if (key === 'database') return recognition.databaseFrom !== undefined || name === 'redis';
  return key in commonKeys || key in topKeys || key in keys;
}

function contradictions(block: Block, project: Project): readonly Flaw[] {
  const { client, leader, failover, quorum = 1, ownCopies, entry } = block;
  const protocol = protocolNamed(client);
  const clientsWith = (key: string) => protocols.flatMap((each) => (hasKey(each, key) ? each.name : []));
  const nodes = block.nodes.flatMap((node) => containersOf(project, node));
  const flaw = (key: string, found: string, expected: string): Flaw => ({ pointer: `/${key}`, found, expected });
  const strayKeys = Object.keys(block).filter((key) => !hasKey(protocol, key));
  const ofReplicas = isSharded(block) ? REPLICATION_KEYS.filter((key) => block[key] !== undefined) : [];
  return [
    ...ofReplicas.map((key) => flaw(key, `${key} in a sharded cluster`, 'it only where each node holds all data')),
    block.sharded === true &&
      protocol.leadership !== 'none' &&
      entry === undefined &&
      flaw('sharded', `the client ${client} cannot find the shard of a key`, 'an entry that does'),
    ...strayKeys.map((key) =>
      flaw(key, `the client ${client} has no ${key}`, `it only with ${clientsWith(key).join(', ')}`),
    ),
    new Set(nodes).size < nodes.length && flaw('nodes', 'a node is named twice', 'each once'),
    nodes.length === 0 && flaw('nodes', 'these services have no replicas', 'at least one container'),
    leader !== undefined &&
      (failover || locatorsIn(block).length > 0) &&
      flaw('leader', 'a fixed leader beside failover', 'one of the two'),
    block.outsideVoters === true &&
      !hasFailover(block) &&
      flaw('outsideVoters', 'voters, but no failover', 'failover: true'),
    quorum > nodes.length && flaw('quorum', `quorum is ${quorum}`, `at most ${nodes.length}, the number of nodes`),
    ...(protocol.flaws?.(block, nodes.length) ?? []),
    ownCopies === false && entry === undefined && flaw('ownCopies', 'no service is left to talk to', 'an entry'),
  ].flatMap((each) => each || []);
}

/** What the run calls the store at the top of a block, beside the further ones. */
export const firstStoreName = ({ nodes: [first = ''] }: Block): string => first;

/** Ids and options begin with the name of a store, and the command line ignores its case. */
function flawsOfStores(block: Block, project: Project): readonly Flaw[] {
  const { stores = {}, caches = [] } = block;
  const taken = new Set([firstStoreName(block).toLowerCase()]);
  const ofStores = Object.entries(stores).flatMap(([name, store]): readonly Flaw[] => {
    const isFree = !taken.has(name.toLowerCase());
    taken.add(name.toLowerCase());
    if (!/^\w[\w.-]{0,99}$/.test(name) || !isFree) {
      const expected =
        'a name of letters, digits, dots and dashes that no other store has, such as that of its service';
      return [{ pointer: '/stores', key: name, found: JSON.stringify(name), expected }];
    }
    const own = [...nameFlaws(store, project), ...contradictions(store, project)];
    return own.map((flaw) => ({ ...flaw, pointer: `/stores/${name}${flaw.pointer}` }));
  });
  const tested = caches.filter((service) => block.nodes.includes(service));
  return [
    ...ofStores,
    ...unknownNames('/caches', caches, Object.keys(project.services), 'service'),
    ...tested.map((service) => ({
      pointer: '/caches',
      found: `${service} is a node of the first store, which is always tested`,
      expected: 'another store at the top of the block, or a budget for its loss',
    })),
  ];
}

const inBlock = (flaw: Flaw): Flaw => ({ ...flaw, pointer: `/x-tabletproof${flaw.pointer}` });

/** Checks a block against its schema. Flaws point into the compose file. */
export function checkBlockForm(given: unknown): Checked<Block> {
  const checked = checkForm(withIntendedTypes(given, blockSchema.json));
  return 'value' in checked ? checked : { flaws: checked.flaws.map(inBlock) };
}

const checkProcedures = checkOfWritten<Pick<Block, 'procedures'>>(
  closed<Pick<Block, 'procedures'>>({ procedures: commonKeys.procedures }).json,
);

/** The same for the block of a further file, which may have nothing but procedures. */
export function checkFurtherBlock(given: unknown): Checked<Partial<Block>> {
  if (!isObject(given) || Object.keys(given).join() !== 'procedures') return checkBlockForm(given);
  const checked = checkProcedures(withIntendedTypes(given, blockSchema.json));
  return 'value' in checked ? checked : { flaws: checked.flaws.map(inBlock) };
}

/** Checks the block of a project against its schema and its services. */
export function checkBlock(project: Project): Checked<Block> {
  const flawsIn = (block: Block) =>
    [nameFlaws, contradictions, flawsOfStores].flatMap((flaws) => flaws(block, project)).map(inBlock);
  return refined(checkBlockForm(project['x-tabletproof']), flawsIn, (block) => block);
}
