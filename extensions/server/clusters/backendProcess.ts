import { randomUUID } from 'node:crypto';
import { createServer, get } from 'node:http';
import { closeServer, listen } from '../../../adapters/loopback.ts';

/** A process that stands for a backend, as long as it lives. */
export interface BackendProcess {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Answers heartbeats: `GET /` is answered with 200 and a text that is another one for every process. Any program that does so can
 * stand for a backend of a server that follows processes.
 * @param port 0 takes any free one
 */
export async function startBackendProcess(host: string, port: number): Promise<BackendProcess> {
  const name = `tabletproof backend ${randomUUID()}\n`;
  const server = createServer((request, response) => {
    request.resume();
    response.writeHead(200, { 'content-type': 'text/plain' }).end(name);
  });
  const closing = new AbortController();
  return { port: await listen(server, port, host), close: () => closeServer(server, closing) };
}

const longestAnswer = 1000;

/**
 * A heartbeat: what the process at that address says of itself, or undefined when there is none or it does not answer in time.
 * The address is looked up anew each time.
 */
export function greet(host: string, port: number, timeoutMs: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const request = get({ host, port, path: '/', agent: false }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (part: string) => {
        if (text.length < longestAnswer) text += part;
      });
      response.on('end', () => settle(response.statusCode === 200 ? text : undefined));
      response.on('error', () => settle(undefined));
    });
    const settle = (answer: string | undefined): void => {
      clearTimeout(timer);
      request.destroy();
      resolve(answer);
    };
    // What came in while this process was held up is looked at before it is said that nothing came.
    const timer = setTimeout(() => setImmediate(() => settle(undefined)), timeoutMs);
    request.on('error', () => settle(undefined));
  });
}
