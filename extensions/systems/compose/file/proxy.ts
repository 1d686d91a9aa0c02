/** Guesses through which proxy, and which of its ports, an application reaches a cluster. */

import type { Protocol } from '../../clients/protocol.ts';
import type { CachedServiceView } from './view.ts';

/** Matches the labels of proxies. */
export const PROXY = /haproxy|nginx|proxysql|pgpool|pgbouncer|pgcat|maxscale|router|^tidb$/;
/** The ports for writes of Patroni's HAProxy, ProxySQL, PgBouncer, MySQL Router, MaxScale, TiDB and Pgpool. */
const FOR_WRITES = [5000, 6033, 6432, 6446, 4006, 4000, 9999];
/** The ports at which those usually offer statistics or their administration. */
const FOR_OPERATORS = [1936, 6032, 6080, 7000, 8080, 8404, 8989, 9000, 9001, 9090];

/** The ports of HAProxy's sections that show no statistics. One that is named for writes comes first. */
function configuredPorts({ texts }: CachedServiceView): readonly number[] {
  const sections = texts
    .flatMap((text) => text.split(/^[ \t]*(?=(?:listen|frontend|backend|defaults|resolvers)\b)/m))
    .filter((section) => /^(listen|frontend)/.test(section) && !/^[ \t]*stats[ \t]|prometheus/m.test(section));
  const isForWrites = (section: string) => /^\w+[ \t]+\S*(primary|master|leader|write|rw)/i.test(section);
  return [...sections.filter(isForWrites), ...sections].flatMap((section) => {
    const [, port] = /^[ \t]*bind[ \t]+\S*:(\d+)/m.exec(section) ?? [];
    return port === undefined ? [] : Number(port);
  });
}

/** The proxy among the services that hold no data, as `SERVICE:PORT`. */
export function proxyAmong(others: readonly CachedServiceView[], protocol: Protocol): string | undefined {
  // Before a database with a leader, nginx mostly serves the application.
  const proxy = others.find(
    (each) => each.isLabelled(PROXY) && (protocol.leadership === 'none' || !each.isLabelled(/nginx/)),
  );
  if (proxy === undefined) return undefined;
  const published = proxy.service.ports?.map(({ target }) => target) ?? [];
  const [port = protocol.port] = [
    ...configuredPorts(proxy),
    ...[protocol.port, ...FOR_WRITES].filter((each) => published.includes(each)),
    ...published.filter((each) => !FOR_OPERATORS.includes(each)),
  ];
  return `${proxy.name}:${port}`;
}
