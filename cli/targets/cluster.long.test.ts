import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { askRows } from '../../adapters/starrocks/connection/ask.ts';
import { openWire } from '../../adapters/starrocks/connection/wire.ts';
import { cell, rowsIn } from '../../adapters/starrocks/sharedData/catalog.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { type ClusterPlan, launchOf, startCluster } from '../../extensions/cluster/local/cluster.ts';
import { ClusterDisks } from '../../extensions/cluster/local/clusterDisks.ts';
import { cutPower } from '../../extensions/cluster/local/diskFaults.ts';
import { Disk } from '../../extensions/host/disks/disk.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { builtProgram } from '../testing/builtProgram.ts';
import { certify } from '../testing/judging.ts';
import { writeReferenceRelease } from './testing/referenceRelease.ts';

const scratch = tempFolder();
const patience = { timeout: 90_000, interval: 200 };

function planOf(name: string, changed = {}): ClusterPlan {
  writeReferenceRelease(join(scratch, name), changed);
  return { folder: join(scratch, name), frontends: 1, topology: plainCluster(3), timings: 'short', cloneMs: 0 };
}

function canStart(): boolean {
  try {
    launchOf(planOf('trial'));
    return true;
  } catch {
    return false;
  }
}

const hasNoDisks = (await Disk.obstacle()) !== undefined;

/** The processes of this machine, with their commands and namespaces. */
function processes() {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      const [pids, network] = ['pid', 'net'].map((kind) => readlinkSync(`/proc/${pid}/ns/${kind}`));
      return [{ command: readFileSync(`/proc/${pid}/cmdline`, 'utf8'), pids, network }];
    } catch {
      return [];
    }
  });
}

describe.runIf(canStart())(
  'where namespaces can be made, the launcher with processes of the reference server',
  { timeout: 240_000 },
  () => {
    test('kills, freezes and cuts off backends, and brings them back', async () => {
      const { supervisor, frontends, backends } = await startCluster(planOf('outages'));
      onTestFinished(() => supervisor.close());
      const wire = await openWire(frontends.targetOn());
      onTestFinished(() => wire.close());
      const living = async () =>
        rowsIn(await askRows(wire, 'SHOW BACKENDS')).flatMap((row) =>
          cell(row, 'Alive') === 'true' ? [cell(row, 'IP')] : [],
        );
      const hosts = await living();
      const outages = (['kill', 'pause', 'disconnect'] as const).map(
        (outage, nth) => [hosts[nth] ?? '', outage] as const,
      );
      expect(hosts).toHaveLength(3);

      for (const each of outages) await backends.takeAway(...each);
      await expect.poll(living, patience).toEqual([]);
      for (const each of outages) await backends.bringBack(...each);
      await expect.poll(living, patience).toEqual(hosts);
    });

    test.skipIf(hasNoDisks)('cuts the power of backends, and fills their disks', async () => {
      // Each start shows what the one before has left, and writes one file with a sync and one without.
      const plan = planOf('disks');
      const script = join(plan.folder, 'be/bin/start_be.sh');
      const writes =
        'echo "found: $(cat disk0/synced disk0/unsynced 2>&- | xargs)"; echo a >disk0/synced; sync disk0/synced; echo b >disk0/unsynced';
      writeFileSync(script, `${writes}\n${readFileSync(script, 'utf8')}`);
      const cluster = await startCluster({ ...plan, hasDiskFaults: true });
      onTestFinished(() => cluster.supervisor.close());
      const [disks, host] = [new ClusterDisks(cluster, () => false), '10.77.0.11'];
      const found = async () => /found: (.*)/.exec(await cluster.supervisor.order('lastWords', host))?.[1];

      await disks.cutPower([host]);
      expect(await found()).toBe('a');
      await disks.fill([host]);
      await disks.makeRoom();
      expect(await found()).toBe('a b');
    });

    test('does not take a kill for a power loss', async () => {
      const { supervisor } = await startCluster(planOf('plain'));
      onTestFinished(() => supervisor.close());
      await expect(cutPower(supervisor, ['10.77.0.11'])).rejects.toThrow('has had no effect');
    });

    test('names a node that dies, with the end of its log', async () => {
      const { folder } = planOf('dying', { 'be/bin/start_be.sh': 'echo "libjvm.so: cannot open" >&2; exit 127' });
      const { code, err } = await certify(`cluster:${folder}`);

      expect(err).toMatch(/be\d \(10\.77\.0\.1\d\) has ended with exit code 127\..*libjvm\.so: cannot open/s);
      expect(code).toBe(69);
    });

    test.for(['SIGINT', 'SIGKILL'] as const)(
      'shares no network with this machine, and leaves nothing after %s',
      async (signal) => {
        const { folder } = planOf(signal);
        const [files, temporary] = [readdirSync(folder, { recursive: true }), mkdtempSync(join(scratch, 'tmp-'))];
        const env = { ...process.env, TMPDIR: temporary };
        const kit = spawn(process.execPath, [builtProgram, 'doctor', '--target', `cluster:${folder}`], {
          env,
          stdio: 'ignore',
        });
        onTestFinished(() => void kit.kill('SIGKILL'));
        const supervisor = () =>
          processes().find(({ command }) => command.startsWith('bash') && command.includes(folder));
        await expect.poll(supervisor, patience).toBeDefined();
        const namespace = supervisor()?.pids;
        const inside = () => processes().filter(({ pids }) => pids === namespace);
        await expect
          .poll(() => inside().filter(({ command }) => command.includes('\0serve')), patience)
          .toHaveLength(5);
        expect(inside().map(({ network }) => network)).not.toContain(readlinkSync('/proc/self/ns/net'));

        kit.kill(signal);
        await expect.poll(inside, patience).toEqual([]);
        expect([readdirSync(folder, { recursive: true }), readdirSync(temporary)]).toEqual([files, []]);
      },
    );
  },
);
