// Sends a request to a server on this machine, and gives the ids in its answer.
import { request } from 'node:http';
import { text } from 'node:stream/consumers';

export function ask(port: number, method: string, path: string, timeout = 1000): Promise<string[]> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: '127.0.0.1', port, method, path, timeout }, (response) => {
      resolve(text(response).then((body) => (response.statusCode === 200 ? JSON.parse(body) : fail(body))));
    });
    sent.on('timeout', () => sent.destroy(new Error(`port ${port} does not answer`)));
    sent.on('error', reject).end();
  });
}

function fail(message: string): never {
  throw new Error(message);
}
