import type { Profile } from '../../model/profile.ts';
import type { Setting } from '../../model/replication/config.ts';
import type { Rules } from '../../model/replication/rules.ts';
import type { RestoreFileRules } from '../../model/restore/file/rules.ts';
import type { Topology } from '../../model/scenario.ts';
import type { SnapshotRules } from '../../model/snapshot/rules.ts';
import type { ObjectHome } from './bucket/mirror.ts';
import type { Account } from './protocol/index.ts';

/** What a server is started with. */
export interface ServeOptions {
  readonly host: string;
  /** TCP port; 0 takes any free one. */
  readonly port: number;
  readonly profile: Profile;
  /** The reference's rules, or a mutant's. */
  readonly rules: Rules;
  /** The same for snapshots; the reference's when not given. */
  readonly snapshotRules?: SnapshotRules;
  /** The same for reading a cluster_snapshot.yaml. */
  readonly restoreFileRules?: RestoreFileRules;
  /** Where clusters with shared data keep their objects; a bucket in memory when not given. */
  readonly objects?: ObjectHome;
  /** Where clusters with shared data outlive the server; nothing does when it is not given. */
  readonly dataDirectory?: string;
  /**
   * What makes time pass: `virtual`, which is the default, only `CALL chaos.advance`; `real` the clock on the wall. There are
   * no procedures then, so that the server looks like a release.
   */
  readonly clock?: 'virtual' | 'real';
  /** The time zone in which sessions begin: UTC, or another one by its name. */
  readonly timeZone?: string;
  /** The configuration with which the cluster that clients find starts: names of items and their values. */
  readonly settings?: readonly Setting[];
  /** The backends of the cluster that clients find; four of one disk each when not given. */
  readonly topology?: Topology;
  /** Whether that cluster has the database `_statistics_`, which a release makes by itself. */
  readonly hasStatisticsTables?: boolean;
  /**
   * Lets every backend live as long as a process answers at its address (see `startBackendProcess`); needs `real` time. These,
   * as `host:port`, are there at the start beside those of the topology; ADD BACKEND brings more.
   */
  readonly processes?: readonly string[];
  /** Where faults are taken by HTTP, on the loopback; 0 takes any free port. */
  readonly controlPort?: number;
  /** Who may log in; `root` without a password when not given. */
  readonly accounts?: readonly Account[];
  /** PEM texts; without them the server does not offer TLS. With `isRequired` it refuses clients that do not use it. */
  readonly tls?: { readonly key: string; readonly cert: string; readonly isRequired?: boolean };
}
