import type { ClusterDefinition, NodesDefinition } from '../../extensions/cluster/containers/definition.ts';
import {
  between,
  closed,
  described,
  listOf,
  mapOf,
  matching,
  named,
  number,
  oneOf,
  optional,
  refined,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';
import { schemaLink } from './words.ts';

const image = named('image', 'Name of an image.', matching('^[A-Za-z0-9{][A-Za-z0-9{}._:/@-]*$', 512));

const command = named(
  'command',
  "The command and its arguments, without a shell; the image's own when absent.",
  listOf(text(10_000), 100, 1),
);

const environment = named('environment', mapOf(text(10_000), 100));

const mounts = named(
  'mounts',
  'Folders that the container may read. A key is a path in the container; its value is a folder of this machine, absolute or relative to this file.',
  refined(mapOf(text(1_024, 1), 20), { propertyNames: { type: 'string', pattern: '^(/[A-Za-z0-9._-]{1,99})+$' } }),
);

const memory = named(
  'memory',
  'The most memory that the container may use, in GiB; no limit when absent.',
  refined(number, { minimum: 0.01, maximum: 4096 }),
);

const port = named('port', between(1, 65_535));

const container = {
  image,
  command: optional(command),
  environment: optional(environment),
  memoryGiB: optional(memory),
  mounts: optional(mounts),
};

const nodes = named('nodes', closed<NodesDefinition>({ ...container, count: between(1, 16), heartbeatPort: port }));

const frontend = closed<ClusterDefinition['frontend']>({
  ...container,
  queryPort: port,
  restoreFile: optional(
    'With computeNodes: where the kit puts a cluster_snapshot.yaml before it starts the FE for a restore. The command must restore from a file that it finds there, and take it away. Without this key nothing is restored.',
    matching('^(/[A-Za-z0-9._-]{1,99})+$', 1_024),
  ),
});

const containers = closed<ClusterDefinition>({
  $schema: schemaLink,
  frontend: described('The FE; its host name is fe. Root must be able to log in without a password.', frontend),
  backends: optional(
    'The BEs; their host names are be1, be2, and so on. Those that do not join by themselves are added to the FE.',
    nodes,
  ),
  computeNodes: optional('The CNs of a cluster with shared data; their host names are cn1, cn2, and so on.', nodes),
  store: optional(
    'An S3 store; its host name is store. It starts first, and the kit creates the bucket.',
    closed({
      ...container,
      port,
      bucket: described('Name of a bucket.', matching('^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$')),
    }),
  ),
  outages: optional(
    'What a crash is for be1, be2, and so on, again from the first after the last; kill for all when absent.',
    listOf(oneOf(['kill', 'pause', 'disconnect']), 16, 1),
  ),
  clones: optional(
    'Lets the kit stall and fail clones, by a packet filter in the network of each backend.',
    closed({
      port: described('From which backends download the replicas of each other.', port),
      image: described('Any image that has iptables-restore.', image),
    }),
  ),
  startSeconds: optional(
    'How long the cluster may take to come to life, without the pulling of images; 300 when absent.',
    between(1, 3_600),
  ),
});

export const containersSchema = schemaFile(
  'containers',
  'Cluster in containers',
  'What --target containers:FILE starts. In images, commands and environments {version} stands for what follows the @ of the target, {accessKey} and {secretKey} for the keys of the store, which are new with every start.',
  containers,
);
