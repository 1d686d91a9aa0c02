import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';

/** Sends JSON, and rejects unless the answer is a success. `fetch` would take more processor time than the server. */
export async function httpJson<Reply>(method: string, url: string, body = {}, timeout = 2000): Promise<Reply> {
  const json = JSON.stringify(body);
  const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(json) };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const call = request(url, { method, headers, timeout }, resolve).on('error', reject);
    call.on('timeout', () => call.destroy(new Error(`no answer within ${timeout} ms`))).end(json);
  });
  if (Number(response.statusCode) >= 300) throw new Error(await text(response));
  return JSON.parse(await text(response));
}
