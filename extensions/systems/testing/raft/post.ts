import { request } from 'node:http';

/** Sends JSON to a port of this machine, and gives the answer. */
export function post<Answer>(port: number, path: string, body: object = {}, timeout = 200): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: '127.0.0.1', port, path, method: 'POST', timeout }, (response) => {
      let text = '';
      response.on('data', (chunk) => {
        text += chunk;
      });
      response.on('end', () => resolve(JSON.parse(text))).on('error', reject);
    });
    sent.on('timeout', () => sent.destroy(new Error('timed out'))).on('error', reject);
    sent.end(JSON.stringify(body));
  });
}
