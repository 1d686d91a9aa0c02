import crypto, { type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { simulated } from '../testing/differential.ts';

const { subtle } = crypto;

/** The key, if its halves belong together. */
function tried({ publicKey, privateKey }: { publicKey: KeyObject; privateKey: KeyObject }): unknown {
  const signature = crypto.sign(null, Buffer.from('text'), privateKey);
  expect(crypto.verify(null, Buffer.from('text'), publicKey, signature)).toBe(true);
  return privateKey.export({ format: 'jwk' });
}

const draws: Record<string, () => unknown> = {
  'Math.random': () => Math.random(),
  randomBytes: () => crypto.randomBytes(16),
  'randomBytes with a callback': () => promisify(crypto.randomBytes)(16),
  randomFillSync: () => crypto.randomFillSync(new Uint32Array(4)),
  randomFill: () => promisify(crypto.randomFill)(Buffer.alloc(16)),
  randomInt: () => crypto.randomInt(2 ** 40),
  'randomInt with a callback': () =>
    new Promise((resolve) => crypto.randomInt(5, 2 ** 40, (_, drawn) => resolve(drawn))),
  randomUUID: () => crypto.randomUUID(),
  randomUUIDv7: () => crypto.randomUUIDv7(),
  getRandomValues: () => crypto.getRandomValues(new Uint8Array(16)),
  "WebCrypto's randomUUID": () => globalThis.crypto.randomUUID(),
  'a secret key': async () => (await promisify(crypto.generateKey)('aes', { length: 128 })).export(),
  'a prime': () => crypto.generatePrimeSync(64, { bigint: true }),
  'an Ed25519 key': () => tried(crypto.generateKeyPairSync('ed25519')),
  'a key on a curve': async () => tried(await promisify(crypto.generateKeyPair)('ec', { namedCurve: 'P-521' })),
  'an RSA key': () => tried(crypto.generateKeyPairSync('rsa', { modulusLength: 512 })),
  'an encoded key': () =>
    crypto.generateKeyPairSync('x25519', {
      publicKeyEncoding: { type: 'spki', format: 'pem' },
      privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    }),
  'a key for an exchange': () => crypto.createECDH('prime256v1').generateKeys('hex'),
  "WebCrypto's secret key": async () =>
    subtle.exportKey('jwk', await subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, true, ['sign'])),
  "WebCrypto's pair of keys": async () => {
    const pair = await subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign', 'verify']);
    expect(pair.privateKey.extractable).toBe(false);
    return subtle.exportKey('jwk', pair.publicKey);
  },
};

test.each(Object.entries(draws))('the seed alone decides %s, but only within a process', async (_, draw) => {
  expect(await simulated(draw, 1)).toEqual(await simulated(draw, 1));
  expect(await simulated(draw, 1)).not.toEqual(await simulated(draw, 2));
  expect(await draw()).not.toEqual(await draw());
});

test('random values keep their form and their bounds', async () => {
  await simulated(() => {
    expect(crypto.randomUUID()).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
    expect(new Set(Array.from({ length: 50 }, () => crypto.randomInt(3, 5)))).toEqual(new Set([3, 4]));
    expect([...crypto.randomFillSync(new Uint32Array(4), 1, 2)].map(Boolean)).toEqual([false, true, true, false]);
    expect(() => crypto.randomBytes(-1)).toThrow(expect.objectContaining({ code: 'ERR_OUT_OF_RANGE' }));
  });
});

test('the seed decides which work of the thread pool ends first, however long it really takes', async () => {
  const race = () =>
    Promise.race([
      promisify(crypto.pbkdf2)('a', 'b', 2_000, 8, 'sha256').then(() => 'slow'),
      subtle.digest('SHA-1', Buffer.from('a')).then(() => 'quick'),
    ]);
  const winners = () => Promise.all(Array.from({ length: 20 }, (_, seed) => simulated(race, seed)));
  const first = await winners();
  expect(new Set(first).size).toBe(2);
  expect(await winners()).toEqual(first);
});
