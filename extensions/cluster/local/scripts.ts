import { plainDisk } from '../../../model/plainCluster.ts';
import { type ClusterPlan, startCluster } from './cluster.ts';
import { whyLacking } from './preflight.ts';
import type { ScriptRun } from './supervisor/orders.ts';

/** A script for bash that does to a cluster what an operator could. */
export interface OperatorScript {
  readonly text: string;
  /** So many backends run beside the cluster. Their addresses are in `SPARE1` and so on. */
  readonly spares: number;
  /** It is ended after twice this time. */
  readonly limitSeconds: number;
}

const programs = { mysql: 'default-mysql-client', curl: 'curl', iptables: 'iptables', xfs_io: 'xfsprogs' };

/**
 * Runs a script on a new cluster with one frontend, whose relay holds nothing up.
 * @returns how it has ended, or why it cannot run here
 */
export async function runScriptOn(
  plan: ClusterPlan,
  { text, spares, limitSeconds }: OperatorScript,
): Promise<ScriptRun | string> {
  const lacking = whyLacking(
    Object.fromEntries(Object.entries(programs).filter(([name]) => text.includes(`${name} `))),
  );
  if (lacking !== undefined) return `it ${lacking}`;
  const { supervisor, backends, frontends } = await startCluster({ ...plan, frontends: 1, cloneMs: 0 });
  try {
    const started = await Promise.all(Array.from({ length: spares }, () => backends.start([plainDisk])));
    const variables = {
      FE: frontends.targetOn().host,
      ...Object.fromEntries(started.map(({ host }, nth) => [`SPARE${nth + 1}`, host])),
    };
    return await supervisor.order('runScript', { text, variables, limitMs: 2_000 * limitSeconds });
  } finally {
    await supervisor.close();
  }
}
