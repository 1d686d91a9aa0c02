import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PutBucketPolicyCommand, S3Client } from '@aws-sdk/client-s3';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { missingCephTools, type RunningCeph, startCeph } from '../../testing/ceph.ts';
import { bucketCheck } from '../bucketCheck.ts';
import { describeStore, faultOf } from '../testing/behaviours.ts';
import { createS3Store, type S3Store } from './store.ts';

const patient = { attempts: 1, timeoutMs: 120_000 };
const missing = missingCephTools();
const without = missing.length === 0 ? '' : ` (skipped: ${missing.join(', ')} not installed)`;

describe.skipIf(missing.length > 0)(`Ceph${without}`, { tags: 'long' }, () => {
  const closers: (() => unknown)[] = [];
  let ceph: RunningCeph;
  let folder = '';
  let opened = 0;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'ceph-'));
    ceph = await startCeph({ folder });
    await (await openStore()).createBucket();
  });

  afterAll(async () => {
    for (const close of closers) await close();
    await ceph.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  async function openStore(endpoint = ceph.url, prefix = `store-${opened}`): Promise<S3Store> {
    const { region, accessKey, secretKey } = ceph;
    const style = endpoint.includes('localhost') ? 'virtual' : 'path';
    const options = { ...patient, endpoint, region, accessKey, secretKey, bucket: 'bucket', prefix, style } as const;
    const store = await createS3Store(options);
    closers.push(store.close);
    return store;
  }

  function openEmpty(endpoint?: string): Promise<S3Store> {
    opened += 1;
    return openStore(endpoint);
  }

  describeStore('bucket in the path', () => openEmpty());
  describeStore('bucket in the host name', () => openEmpty(`http://localhost:${ceph.port}`), { manyKeys: 0 });

  test('creates its bucket once', async () => {
    const store = await openEmpty();
    await store.createBucket();
    await store.put('a', Buffer.from('x'));
    expect(await store.list('')).toHaveLength(1);
  });

  test('tells wrong keys and a missing bucket as what they are', async () => {
    const { url: endpoint, region, accessKey, secretKey } = ceph;
    const right = {
      endpoint,
      region,
      accessKey,
      secretKey,
      bucket: 'bucket',
      style: 'path',
      timeoutMs: 5000,
      attempts: 1,
    } as const;
    const faultWith = async (wrong: object) => {
      const store = await createS3Store({ ...right, ...wrong });
      closers.push(store.close);
      return faultOf(store.put('a', Buffer.from('x')));
    };
    expect(await faultWith({ accessKey: 'other' })).toBe('denied InvalidAccessKeyId');
    expect(await faultWith({ secretKey: 'other' })).toBe('denied SignatureDoesNotMatch');
    expect(await faultWith({ bucket: 'absent' })).toBe('refused NoSuchBucket');
  });

  describe('is looked at before it is judged', () => {
    async function findingWith(wrong: object): Promise<string> {
      const { url: endpoint, region, accessKey, secretKey } = ceph;
      const place = { endpoint, region, accessKey, secretKey, bucket: 'bucket', style: 'path' } as const;
      const store = await createS3Store({ ...place, timeoutMs: 5000, attempts: 1, ...wrong });
      closers.push(store.close);
      const { level, found } = await bucketCheck(store).run();
      return `${level}: ${found}`;
    }

    /** Another user, who may do these things with the bucket and its objects. */
    async function userWith(name: string, onBucket: readonly string[], onObjects: readonly string[]) {
      const { url: endpoint, region, accessKey: accessKeyId, secretKey: secretAccessKey } = ceph;
      const credentials = { accessKeyId, secretAccessKey };
      const owner = new S3Client({ endpoint, region, credentials, forcePathStyle: true });
      const allow = (actions: readonly string[], resource: string) => ({
        Effect: 'Allow',
        Principal: { AWS: [`arn:aws:iam:::user/${name}`] },
        Action: actions.map((action) => `s3:${action}`),
        Resource: [`arn:aws:s3:::${resource}`],
      });
      const keys = await ceph.addUser(name);
      const Statement = [allow(onBucket, 'bucket'), allow(onObjects, 'bucket/*')];
      const Policy = JSON.stringify({ Version: '2012-10-17', Statement });
      await owner.send(new PutBucketPolicyCommand({ Bucket: 'bucket', Policy }));
      owner.destroy();
      return keys;
    }

    test('with the keys of its owner, and with wrong ones', async () => {
      expect(await findingWith({})).toBe('ok: objects can be written, read, listed and removed');
      expect(await findingWith({ secretKey: 'other' })).toMatch(
        /^failure: .*SignatureDoesNotMatch; check the secret key/,
      );
      expect(await findingWith({ accessKey: 'other' })).toMatch(/^failure: .*InvalidAccessKeyId; check the access key/);
      expect(await findingWith({ bucket: 'absent' })).toMatch(/^failure: .*NoSuchBucket; create the bucket/);
    });

    test('with keys that may only read, which is enough', async () => {
      const reader = await userWith('reader', ['ListBucket'], ['GetObject']);
      expect(await findingWith(reader)).toMatch(/^ok: objects can be read and listed, and not written/);
    });

    test('with keys that may not list, and leaves nothing behind', async () => {
      const writer = await userWith('writer', ['DeleteObject'], ['GetObject', 'PutObject', 'DeleteObject']);
      expect(await findingWith(writer)).toMatch(
        /^failure: .* did not list .*AccessDenied; check the rights of the keys/,
      );
      expect(await (await openStore(ceph.url, '')).list('tabletproof_doctor/')).toEqual([]);
    });

    test('with a clock that is an hour ahead', async () => {
      vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 3_600_000 });
      try {
        expect(await findingWith({})).toMatch(/^failure: .*RequestTimeTooSkewed; check the clocks/);
      } finally {
        vi.useRealTimers();
      }
    });
  });
});
