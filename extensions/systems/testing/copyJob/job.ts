/** A backup job that uploads one object and keeps the newest two. Its argument is the address of its bucket. */

const [bucket = '', flaw] = process.argv.slice(2);
const KEEP = 2;

async function send(method: string, path: string, body: string | null = null): Promise<string> {
  const response = await fetch(`${bucket}${path}`, { method, body });
  if (!response.ok) throw new Error(`${method} ${path} was answered with ${response.status}`);
  return response.text();
}

async function keepNewest(count: number): Promise<void> {
  const keys = (await send('GET', '?list-type=2')).match(/(?<=<Key>)[^<]+/g) ?? [];
  for (const key of keys.toReversed().slice(count).toReversed()) await send('DELETE', `/${key}`);
}

if (flaw === 'deletes first') await keepNewest(0);
await send('PUT', `/${Date.now()}-${process.pid}`, 'data');
await keepNewest(KEEP);

export {};
