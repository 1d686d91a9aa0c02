import { readFileSync } from 'node:fs';
import { decodeText } from '../../adapters/documents/decode.ts';
import { lineOf } from '../../adapters/documents/document.ts';
import { parseTopology } from '../../extensions/server/clusters/topology.ts';
import { messageOf } from '../../fixtures/errors.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import type { Topology } from '../../model/scenario.ts';
import { ConfigurationError } from '../errors.ts';

/** What of the options of `serve` is about the backends of its cluster. */
export interface TopologyOptions {
  readonly backends: number;
  readonly topology?: string;
  /** Addresses of processes. */
  readonly backend: readonly string[];
  readonly backendProcesses?: true;
}

/** The backends that a served cluster has at the start, beside those whose processes are named. */
export function topologyOf(options: TopologyOptions): Topology {
  const { backends, topology: path } = options;
  if (path !== undefined) return topologyIn(path);
  if (followsProcesses(options)) return { backends: [] };
  return plainCluster(backends);
}

/** Whether backends live as long as their processes. */
export function followsProcesses({ backend, backendProcesses }: TopologyOptions): boolean {
  return backend.length > 0 || backendProcesses === true;
}

function topologyIn(path: string): Topology {
  try {
    const decoded = decodeText(readFileSync(path));
    if ('text' in decoded) return parseTopology(decoded.text);
    const [flaw] = decoded.flaws.map((each) => lineOf('', each).slice(1));
    throw new Error(flaw);
  } catch (error) {
    throw new ConfigurationError(`${path}: ${messageOf(error)}`, error);
  }
}

/** A leader with two followers, and three compute nodes. */
export function sharedTopology(bucket: string): Topology {
  const nodes = (start: string) => [1, 2, 3].map((nth) => `${start}${nth}`);
  const volumes = [{ name: 'builtin_storage_volume', location: `s3://${bucket}/cluster` }];
  return { backends: [], sharedData: { volumes, frontends: nodes('fe'), computeNodes: nodes('cn') } };
}
