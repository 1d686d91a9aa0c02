/** The driver of `job.ts`, with a bucket in memory behind the kit's proxy. The variable `FLAW` passes on to the job. */

import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { type Backups, Processes, ports, s3Proxy } from 'tabletproof/systems';

export default async function open(): Promise<Backups> {
  const processes = new Processes();
  const keys = new Set<string>();
  const port = await ports(['store']);
  const store = createServer(({ method, url = '' }, response) => {
    const key = url.slice('/bucket/'.length);
    if (method === 'PUT') keys.add(key);
    if (method === 'DELETE') keys.delete(key);
    const contents = [...keys].sort().map((each) => `<Contents><Key>${each}</Key></Contents>`);
    response.end(method === 'GET' ? `<ListBucketResult>${contents.join('')}</ListBucketResult>` : '');
  }).listen(port.store, '127.0.0.1');
  const proxy = await s3Proxy(`http://127.0.0.1:${port.store}`);
  const job = fileURLToPath(new URL('job.ts', import.meta.url));
  return {
    keep: 2,
    settleMs: 5000,
    ...proxy.faults,
    backup: () => processes.run(process.execPath, [job, `${proxy.endpoint}/bucket`, process.env.FLAW ?? '']),
    list: async () => [...keys].map((id) => ({ id, restorable: true })),
    async close() {
      store.close();
      await Promise.all([proxy.close(), processes.close()]);
    },
  };
}
