import type { VolumeProperty } from '../../../model/restore/file/file.ts';
import type { Restore, RestoredFrontend, RestoredVolume } from '../../../model/snapshot/commands.ts';
import { yamlText } from '../../yaml.ts';

/** What a restore is about, with all names as the target has them. */
export interface RestoreFacts {
  /** Folder of the volume under which the snapshot is looked for, without a slash at its end. */
  readonly location: string;
  readonly volume: string;
  readonly serviceId: string;
  /** Name of the snapshot. */
  readonly snapshot: string;
  readonly leader: string;
  /** The volumes that whoever runs the command lists, with their locations in the target. */
  readonly volumes: readonly RestoredVolume[];
  /** How the store is reached; by what the SDK finds when absent. */
  readonly properties?: readonly VolumeProperty[] | undefined;
  /** Ports by which frontends talk with each other, by host; the usual one where absent. */
  readonly editLogPorts?: ReadonlyMap<string, number>;
  /** The same for the heartbeats of compute nodes. */
  readonly heartbeatPorts?: ReadonlyMap<string, number>;
}

const editLogPort = 9010;
const heartbeatPort = 9050;
const badPort = 70_000;

/** The text of cluster_snapshot.yaml (S13 to S16), with the flaw that the command wants. Holds keys of a store only if the facts do. */
export function restoreFileText(command: Restore, facts: RestoreFacts): string {
  const { flaw, computeNodes } = command;
  const frontends = frontendsOf(command, facts.leader);
  const path = flaw === 'noPath' ? {} : { cluster_snapshot_path: pathOf(command, facts) };
  const volume = flaw === 'unknownVolume' ? `${facts.volume}_unlisted` : facts.volume;
  return yamlText({
    cluster_snapshot: { ...path, storage_volume_name: volume },
    ...(frontends === undefined
      ? {}
      : { frontends: frontends.map((frontend, nth) => frontendEntry(command, facts, frontend, nth)) }),
    ...(computeNodes === undefined ? {} : { compute_nodes: computeNodes.map((host) => nodeEntry(facts, host)) }),
    storage_volumes: volumesOf(facts).map((volume) => volumeEntry(volume, facts.properties)),
  });
}

function pathOf({ flaw, source }: Restore, { location, serviceId, snapshot }: RestoreFacts): string {
  const base = `${location}/${serviceId}/meta`;
  const path = source.from === 'meta' ? base : `${base}/image/${snapshot}`;
  return (flaw === 'wrongSuffix' ? `${base}/image` : path) + '/'.repeat(source.trailingSlashes ?? 0);
}

function frontendsOf({ flaw, frontends }: Restore, leader: string): readonly RestoredFrontend[] | undefined {
  const [first = { host: 'fe-listed-twice' }] = frontends ?? [];
  switch (flaw) {
    case 'leaderListed':
      return [...(frontends ?? []), { host: leader }];
    case 'duplicateHost':
      return [first, ...(frontends ?? []), ...(frontends === undefined ? [first] : [])];
    case 'badPort':
      return frontends === undefined || frontends.length === 0 ? [first] : frontends;
    default:
      return frontends;
  }
}

function frontendEntry(
  { flaw }: Restore,
  { editLogPorts }: RestoreFacts,
  { host, type }: RestoredFrontend,
  nth: number,
) {
  const edit_log_port = flaw === 'badPort' && nth === 0 ? badPort : (editLogPorts?.get(host) ?? editLogPort);
  return { host, edit_log_port, ...(type === undefined ? {} : { type }) };
}

function nodeEntry({ heartbeatPorts }: RestoreFacts, host: string) {
  return { host, heartbeat_service_port: heartbeatPorts?.get(host) ?? heartbeatPort };
}

/** The volume of the snapshot is always listed: the file needs it (S13). */
function volumesOf({ volume: name, location, volumes }: RestoreFacts): readonly RestoredVolume[] {
  return volumes.some((volume) => volume.name === name) ? volumes : [{ name, location }, ...volumes];
}

const usualProperties: readonly VolumeProperty[] = [
  { key: 'aws.s3.region', value: 'us-east-1' },
  { key: 'aws.s3.use_aws_sdk_default_behavior', value: 'true' },
];

function volumeEntry({ name, location }: RestoredVolume, properties = usualProperties) {
  return { name, type: 'S3', location, properties };
}
