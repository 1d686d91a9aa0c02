import type { Outage } from '../../../adapters/starrocks/nodes/faults.ts';

/** What runs in a container. */
export interface ContainerDefinition {
  readonly image: string;
  /** The command with its arguments; the image's own when absent. */
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** The most memory that it may use; no limit when absent. */
  readonly memoryGiB?: number;
  /** Folders of this machine that it may read, by their paths in the container. */
  readonly mounts?: Readonly<Record<string, string>>;
}

/** How clones are told from all other traffic, so that they can be stalled and made to fail. */
export interface CloneTrafficDefinition {
  /** From which backends download the replicas of each other. */
  readonly port: number;
  /** Any image that has `iptables-restore`. */
  readonly image: string;
}

/** Nodes of one kind, which are all the same. */
export interface NodesDefinition extends ContainerDefinition {
  readonly count: number;
  readonly heartbeatPort: number;
}

/**
 * The containers of one cluster, as in `schemas/containers.schema.json`. In images, commands and environments `{version}`,
 * `{accessKey}` and `{secretKey}` stand for what only the start knows.
 */
export interface ClusterDefinition {
  readonly $schema?: string;
  /** The FE, reachable for the others as `fe`. */
  readonly frontend: ContainerDefinition & {
    readonly queryPort: number;
    /** Where the kit puts a cluster_snapshot.yaml before it starts the FE for a restore; without it nothing is restored. */
    readonly restoreFile?: string;
  };
  /** `be1`, `be2`, ... */
  readonly backends?: NodesDefinition;
  /** `cn1`, `cn2`, ... */
  readonly computeNodes?: NodesDefinition;
  /** An S3 store, reachable for the others as `store` and `<bucket>.store`. Its keys are new with every start. */
  readonly store?: ContainerDefinition & { readonly port: number; readonly bucket: string };
  /** What `crashBackend` does to `be1`, `be2`, ..., again from the first after the last; all are killed when absent. */
  readonly outages?: readonly Outage[];
  /** Without it, clones neither stall nor fail. */
  readonly clones?: CloneTrafficDefinition;
  /** How long all may take until they work, without the pulling of images; 300 when absent. */
  readonly startSeconds?: number;
}

/** How much memory all containers together may use, as far as they have limits. */
export function memoryGiBOf({ frontend, backends, computeNodes, store }: ClusterDefinition): number {
  const ofNodes = [backends, computeNodes].map((nodes) => (nodes?.count ?? 0) * (nodes?.memoryGiB ?? 0));
  return [frontend.memoryGiB ?? 0, store?.memoryGiB ?? 0, ...ofNodes].reduce((sum, each) => sum + each);
}

/** What stands for `{name}` in the texts of a definition. */
export type Placeholders = Readonly<Record<string, string>>;

/** A definition with some of its placeholders filled in; the others stay. */
export function filledIn(definition: ClusterDefinition, values: Placeholders): ClusterDefinition {
  return withEach(definition, (container) => filledContainer(container, values));
}

/** A definition in which the same was done to every kind of container. */
export function withEach(
  definition: ClusterDefinition,
  changed: <Definition extends ContainerDefinition>(container: Definition) => Definition,
): ClusterDefinition {
  const { frontend, backends, computeNodes, store } = definition;
  return {
    ...definition,
    frontend: changed(frontend),
    ...(backends === undefined ? {} : { backends: changed(backends) }),
    ...(computeNodes === undefined ? {} : { computeNodes: changed(computeNodes) }),
    ...(store === undefined ? {} : { store: changed(store) }),
  };
}

function filledContainer<Definition extends ContainerDefinition>(given: Definition, values: Placeholders): Definition {
  const fill = (text: string): string => text.replaceAll(/\{(\w+)\}/g, (whole, name) => values[name] ?? whole);
  const { image, command, environment = {} } = given;
  return {
    ...given,
    image: fill(image),
    ...(command === undefined ? {} : { command: command.map(fill) }),
    environment: Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, fill(value)])),
  };
}
