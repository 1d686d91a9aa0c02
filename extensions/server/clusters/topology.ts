import { lineOf } from '../../../adapters/documents/document.ts';
import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { DiskSpec, Topology } from '../../../model/scenario.ts';
import type { SharedDataSpec } from '../../../model/snapshot/commands.ts';
import { isObject, jsonIn } from '../../../model/util/json.ts';
import { count, described, flag, listOf, matching, oneOf, open, optional, record } from '../../../model/util/schema.ts';
import { refusal } from '../replies/index.ts';

const MOST_PARTS = 64;
const MOST_DISKS = 16;
const UNUSABLE = 'The topology cannot be used';

const name = described('A name such as "b1".', matching('^[\\w-]{1,64}$'));
const hosts = listOf(described('A host such as "fe1".', matching('^[\\w.:-]{1,253}$')), MOST_PARTS, 1);
const location = described('A folder such as "s3://bucket/cluster".', matching('^[a-z][a-z0-9+.-]*://[^/]+'));
const volumes = listOf(record({ name, location }), MOST_PARTS, 1);
const sharedData = open<SharedDataSpec>({ volumes, frontends: hosts, computeNodes: hosts, neighbour: optional(flag) });
const disk = open<DiskSpec>({ medium: oneOf(['HDD', 'SSD']), totalBytes: count, usedBytes: optional(count) });
const backends = listOf(record({ name, disks: listOf(disk, MOST_DISKS, 1) }), MOST_PARTS, 1);

const validateShared = validatorOf(record({ sharedData }), 'topology');
const validateBackends = validatorOf(record({ backends }), 'topology');

/** Four backends with a disk of 1 TiB each: room for three replicas and one to spare. */
export const defaultTopology: Topology = plainCluster(4);

/**
 * Reads a topology such as `{"backends":[{"name":"b1","disks":[{"medium":"HDD","totalBytes":1099511627776}]}]}`, or one with
 * shared data instead of backends (S01). Topologies are compared as JSON, so the result has only known members, in a fixed order.
 * Throws a refusal that names the part that is wrong.
 */
export function parseTopology(text: string): Topology {
  const value = jsonIn(text);
  if (!isObject(value)) throw wrong(value === undefined ? 'it is no JSON' : 'the topology must be an object');
  const read = 'sharedData' in value ? validateShared(value) : validateBackends(value);
  if ('flaw' in read) throw refusal(`${lineOf(UNUSABLE, read.flaw)}.`);
  if ('sharedData' in read.value) return { backends: [], sharedData: sharedDataFrom(read.value.sharedData) };
  const named = unique('backends', read.value.backends);
  return { backends: named.map(({ name, disks }) => ({ name, disks: disks.map((each) => diskFrom(each, name)) })) };
}

function diskFrom({ medium, totalBytes, usedBytes }: DiskSpec, backend: string): DiskSpec {
  if (usedBytes === undefined) return { medium, totalBytes };
  if (usedBytes > totalBytes) throw wrong(`a disk of '${backend}' has more usedBytes than totalBytes`);
  return { medium, totalBytes, usedBytes };
}

function sharedDataFrom({ neighbour, volumes, frontends, computeNodes }: SharedDataSpec): SharedDataSpec {
  return {
    ...(neighbour === undefined ? {} : { neighbour }),
    volumes: unique('sharedData.volumes', volumes).map(({ name, location }) => ({ name, location })),
    frontends: unique('sharedData.frontends', frontends),
    computeNodes: unique('sharedData.computeNodes', computeNodes),
  };
}

function unique<T extends string | { readonly name: string }>(where: string, parts: readonly T[]): readonly T[] {
  const names = parts.map((part) => (typeof part === 'string' ? part : part.name));
  const twice = names.find((name, nth) => names.indexOf(name) !== nth);
  if (twice !== undefined) throw wrong(`${where} has '${twice}' twice; give each a name of its own`);
  return parts;
}

function wrong(what: string) {
  return refusal(`${UNUSABLE}: ${what}.`);
}
