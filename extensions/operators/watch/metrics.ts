import { createServer } from 'node:http';
import type { OpenMetricsContentType } from 'prom-client';
import { closeServer, listen } from '../../../adapters/loopback.ts';
import type { LookEvent } from './events.ts';
import type { SnapshotHealth, TabletHealth } from './observer/poll.ts';

/** An endpoint that reports in the OpenMetrics format what was seen. */
export interface Metrics {
  readonly url: string;
  update(event: LookEvent): void;
  close(): Promise<void>;
}

const healthHelp: Readonly<Record<keyof TabletHealth | keyof SnapshotHealth, readonly [name: string, help: string]>> = {
  tablets: ['tabletproof_tablets', 'Tablets of the databases that are watched'],
  unhealthyTablets: ['tabletproof_unhealthy_tablets', 'Tablets that the statistic counts as unhealthy'],
  inconsistentTablets: ['tabletproof_inconsistent_tablets', 'Tablets whose replicas differ'],
  pendingTasks: ['tabletproof_pending_tasks', 'Tasks of the tablet scheduler that wait'],
  runningTasks: ['tabletproof_running_tasks', 'Tasks of the tablet scheduler that run'],
  backends: ['tabletproof_backends', 'Backends of the cluster'],
  aliveBackends: ['tabletproof_alive_backends', 'Backends that answer heartbeats'],
  snapshots: ['tabletproof_snapshots', 'Cluster snapshots that are listed'],
  unfinishedJobs: ['tabletproof_unfinished_snapshot_jobs', 'Snapshot jobs that are under way'],
  failedJobs: ['tabletproof_failed_snapshot_jobs', 'Snapshot jobs that are listed as failed'],
  snapshotsInBucket: ['tabletproof_snapshots_in_bucket', 'Folders of cluster snapshots in the bucket'],
};

/**
 * Offers `GET /metrics`.
 *
 * @param host where to listen.
 * @param port 0 takes a free one.
 */
export async function serveMetrics(host: string, port: number): Promise<Metrics> {
  // Only who asks for metrics pays for loading the library.
  const { Counter, Gauge, Registry } = await import('./bundled.ts');
  const registry = new Registry<OpenMetricsContentType>();
  registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE);
  const registers = [registry];
  const gauge = (name: string, help: string) => new Gauge({ name, help, registers });
  const up = gauge('tabletproof_target_up', 'Whether the latest poll reached the target');
  const lastLook = gauge('tabletproof_last_look_timestamp_seconds', 'When the target was last polled');
  const stuck = gauge('tabletproof_stuck_problems', 'Problems that do not end by themselves');
  const looks = new Counter({
    name: 'tabletproof_looks_total',
    help: 'Polls of the target by their verdict',
    labelNames: ['verdict'],
    registers,
  });
  const violations = new Counter({
    name: 'tabletproof_violations_total',
    help: 'Polls at which a property was violated',
    labelNames: ['property'],
    registers,
  });
  const statements = new Counter({ name: 'tabletproof_statements_total', help: 'Statements sent', registers });
  const health = new Map(Object.entries(healthHelp).map(([key, [name, help]]) => [key, gauge(name, help)]));
  const server = createServer((request, response) => {
    request.resume();
    if (request.url !== '/metrics' || request.method !== 'GET') {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('use GET /metrics\n');
      return;
    }
    registry.metrics().then(
      (text) => response.writeHead(200, { 'content-type': registry.contentType }).end(text),
      () => response.writeHead(500).end(),
    );
  });
  const bound = await listen(server, port, host);
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${bound}/metrics`,
    update: (event) => {
      up.set(event.health === undefined ? 0 : 1);
      lastLook.set(Date.parse(event.at) / 1000);
      stuck.set(event.problems?.filter(({ ends }) => ends === 'not by itself').length ?? 0);
      looks.inc({ verdict: event.verdict });
      statements.inc(event.statements);
      for (const property of new Set(event.violations.map((each) => each.property))) violations.inc({ property });
      for (const [key, value] of Object.entries(event.health ?? {})) health.get(key)?.set(value);
    },
    close: () => closeServer(server, new AbortController()),
  };
}
