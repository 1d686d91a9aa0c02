/** Tells why a container is unhealthy, which its own log does not show. */
import { persistently } from './attempts.ts';
import type { Container } from './connection.ts';

/** A line to append to its log; empty unless it is unhealthy. */
export async function failedHealthCheckOf(container: Container): Promise<string> {
  const { Health } = (await persistently(() => container.inspect())).State;
  const last = Health?.Status === 'unhealthy' ? Health.Log.at(-1) : undefined;
  if (last === undefined) return '';
  return `\nits health check ended with exit code ${last.ExitCode}: ${last.Output.replace(/\s+/g, ' ').trim()}`;
}
