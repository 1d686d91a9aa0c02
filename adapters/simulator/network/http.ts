/** What `node:http` keeps for a whole process or takes from the real clock. The rest of it needs only the simulated sockets. */
import http, { type Agent, type Server } from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import { createRequire } from 'node:module';
import { intercept, interceptProperty } from '../intercept.ts';
import type { SimulatedProcess } from '../process.ts';
import { internalKey } from './bindings.ts';

/** Processes must not share the connections of a pool. */
function interceptGlobalAgent(owner: object, kind: typeof Agent): void {
  const agents = new WeakMap<SimulatedProcess, unknown>();
  const agentOf = (process: SimulatedProcess): unknown => {
    if (!agents.has(process)) agents.set(process, new kind({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }));
    return agents.get(process);
  };
  interceptProperty(owner, 'globalAgent', agentOf, (process, agent) => agents.set(process, agent));
}

/** Node.js takes the header `Date` from the real clock, and puts it after all that the program has set. */
function interceptDateHeader(): void {
  intercept(http.ServerResponse.prototype, '_storeHeader', (_process, args, real, response) => {
    real.apply(response, args);
    const header: string = Reflect.get(response, '_header');
    const start = header.lastIndexOf('\r\nDate: ') + '\r\nDate: '.length;
    if (!response.sendDate || start < '\r\nDate: '.length || namesDate(args[1])) return;
    const date = currentDate();
    Reflect.set(response, '_header', header.slice(0, start) + date + header.slice(header.indexOf('\r', start)));
  });
}

/** Headers come as an object, as a list of pairs, or as a flat list. */
function namesDate(headers: unknown): boolean {
  const names = Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {});
  return names.some((name) => typeof name === 'string' && name.length === 4 && name.toLowerCase() === 'date');
}

let lastDate = { second: Number.NaN, text: '' };

function currentDate(): string {
  const second = Math.floor(Date.now() / 1000);
  if (second !== lastDate.second) lastDate = { second, text: new Date(second * 1000).toUTCString() };
  return lastDate.text;
}

/**
 * A server looks for requests that arrive too slowly by the real clock, and would so end them at a breakpoint.
 * So `headersTimeout` and `requestTimeout` never strike.
 */
function stopWatchingRequests(server: Server): void {
  const timer: NodeJS.Timeout | undefined = Reflect.get(
    server,
    internalKey(server, 'http.server.connectionsCheckingInterval'),
  );
  timer?.close();
}

export function interceptHttp(): void {
  // `http.globalAgent` only hands on the member of this module, which is also the one that requests use.
  interceptGlobalAgent(createRequire(import.meta.url)('node:_http_agent'), http.Agent);
  interceptGlobalAgent(https, https.Agent);
  interceptDateHeader();
  for (const { prototype } of [http.Server, https.Server]) {
    intercept(prototype, 'listen', (_process, args, real, server) => {
      server.once('listening', () => stopWatchingRequests(server));
      return real.apply(server, args);
    });
  }
  for (const name of ['connect', 'createServer', 'performServerHandshake']) {
    intercept(http2, name, (process, args, real, self) => {
      process.world.heedNativeWork();
      return real.apply(self, args);
    });
  }
}
