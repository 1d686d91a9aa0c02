// restic as a cron job that keeps one snapshot on S3.
// Needs restic 0.18 or later and weed (SeaweedFS) on the PATH.
import { createHash, randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { type Backups, Processes, s3Proxy, startSeaweed } from 'tabletproof/systems';

// To see it fail, change the next line to: const job = ['forget latest', 'backup data', 'prune'];
const job = ['backup data', 'forget --keep-last 1', 'prune --max-unused 0'];

// An empty repository with the password "test". A key from `restic init` would cost half a second in every call.
const config =
  'E+tXANxxitfJJi3s2Bm7pVk5IT8n8oFkyhjIk2OXCLAskE5vJfFePeNS7EQDWXCzVJeQEGK8N/6wSC/2QanHChOOsdSm/xXjUZAitXRhidQ6CRwD9z8T3G9cviDPieaatBk1ElAtwsZWU0sK6nj7xp9QeL0JY6rZrZ20UiuvsgBqr1YKCb9XdRV7ozWXpuhTVI/wuE4lW8ctAPI=';
const key = JSON.stringify({
  ...{ kdf: 'scrypt', N: 2, r: 1, p: 1 },
  salt: 'ZD8dDdmgJzk8YCVHqxuk6P6PsF8CckjgkuINW6K1nJAoxt+qV25tS26mEXIxyqkcKVEEkDQvhlVokABewbFgBg==',
  data: 'WZEYb6HGFRZQOIlh1fza0P9T3p2Yk/Tue3yI+bAA0HBTm05R02rXDcbCc8/PnEOReyime6I0MrsETmSsB/3GA9Aytit7hWkbKfGWoggASUJuyhzwj+ilUDxHQXBw/RytN7+jVUze6QV0JL/V94UAWKr6o4NuSNWc4unOWVpRnJCSv3l/9emWtj2XCsuQIyf3Lk93vNK7w5hk9yP/Rl/LCQ==',
});

export default async function open(): Promise<Backups> {
  const processes = new Processes();
  const store = await startSeaweed(processes);
  await store.put('config', Buffer.from(config, 'base64'));
  await store.put(`keys/${createHash('sha256').update(key).digest('hex')}`, key);
  const proxy = await s3Proxy(store.endpoint, { spare: /^locks\// });
  const env = { ...store.env, RESTIC_REPOSITORY: `s3:${proxy.endpoint}/${store.bucket}`, RESTIC_PASSWORD: 'test' };
  const restic = (line: string) => processes.run('restic', ['--no-cache', ...line.split(' ')], { node: 'job', env });

  return {
    keep: 1,
    settleMs: 60_000,
    ...proxy.faults,
    async backup() {
      // The tag tells `list` what a restore must give.
      const data = randomUUID();
      writeFileSync(`${processes.folder('job')}/data`, data);
      for (const line of job) await restic(line.startsWith('backup') ? `${line} --tag ${data}` : line);
    },
    async list() {
      const listed: { short_id: string; tags: string[] }[] = JSON.parse(await restic('--no-lock snapshots --json'));
      const snapshots = listed.map(async ({ short_id: id, tags }) => ({
        id,
        restorable: (await restic(`--no-lock dump ${id} /data`).catch(String)) === tags[0],
      }));
      // The dry run fails if a snapshot is damaged, which its restore shows too.
      const isWhole = (await Promise.all(snapshots)).every(({ restorable }) => restorable);
      const plan = isWhole ? await restic('--no-lock prune --dry-run --max-unused 0') : '';
      const remains = /total prune:.*[1-9]/.test(plan) ? [{ id: 'unused data', restorable: false, partial: true }] : [];
      return [...(await Promise.all(snapshots)), ...remains];
    },
    close: () => Promise.all([processes.close(), proxy.close()]),
  };
}
