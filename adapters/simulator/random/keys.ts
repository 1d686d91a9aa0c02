/**
 * New keys and primes, drawn from the seed. OpenSSL's own generator cannot be seeded, so the real function checks the arguments and makes
 * a key, and one of the same kind takes its place. Other kinds of keys, and the nonces of signatures and TLS, stay OpenSSL's.
 */
import crypto, { type KeyObject, type webcrypto } from 'node:crypto';
import { type Builtin, intercept, isCallable } from '../intercept.ts';
import type { Draws } from './draws.ts';

interface Pair<Key> {
  readonly publicKey: Key;
  readonly privateKey: Key;
}

export function interceptKeys(): void {
  interceptMaker('generateKey', (random, key) => seededSecret(random, Object(key)));
  interceptMaker('generatePrime', (random, prime, [bits, options]) =>
    seededPrime(random, prime, Number(bits), Object(options)),
  );
  intercept(crypto, 'generateKeyPairSync', ({ random }, [type, options], real) =>
    encoded(seededPair(random, Object(real(type, withoutEncodings(options)))), options),
  );
  intercept(crypto, 'generateKeyPair', ({ random }, args, real) => {
    const [type, options] = args;
    const callback = args.at(-1);
    if (!isCallable(callback)) return real(...args);
    return real(type, withoutEncodings(options), (error: unknown, publicKey: KeyObject, privateKey: KeyObject) => {
      if (error !== null) return callback(error);
      const pair = encoded(seededPair(random, { publicKey, privateKey }), options);
      return callback(null, pair.publicKey, pair.privateKey);
    });
  });
  intercept(crypto.ECDH.prototype, 'generateKeys', ({ random }, args, real, exchange) => {
    real.call(exchange);
    drawScalar(random, exchange);
    return Reflect.apply(exchange.getPublicKey, exchange, args);
  });
  intercept(
    Object.getPrototypeOf(crypto.subtle),
    'generateKey',
    async ({ random }, [algorithm, isExtractable, usages], real, self) => {
      const made: webcrypto.CryptoKey | Pair<webcrypto.CryptoKey> = Object(
        await real.call(self, algorithm, true, usages),
      );
      const like = (key: KeyObject, model: webcrypto.CryptoKey) =>
        key.toCryptoKey(model.algorithm, model.type === 'public' || Boolean(isExtractable), model.usages);
      if ('type' in made) return like(seededSecret(random, crypto.KeyObject.from(made)), made);
      const { publicKey, privateKey } = made;
      const pair = seededPair(random, {
        publicKey: crypto.KeyObject.from(publicKey),
        privateKey: crypto.KeyObject.from(privateKey),
      });
      return { publicKey: like(pair.publicKey, publicKey), privateKey: like(pair.privateKey, privateKey) };
    },
  );
}

/** For a function with a callback, and its synchronous twin. */
function interceptMaker(name: string, replace: (random: Draws, made: unknown, args: unknown[]) => unknown): void {
  intercept(crypto, `${name}Sync`, ({ random }, args, real) => replace(random, real(...args), args));
  intercept(crypto, name, ({ random }, args, real) => {
    const callback = args.at(-1);
    if (!isCallable(callback)) return real(...args);
    const answer: Builtin = (error, made) => callback(error, error ? made : replace(random, made, args));
    return real(...args.slice(0, -1), answer);
  });
}

function drawBytes(random: Draws, count: number): Buffer {
  const bytes = Buffer.alloc(count);
  random.fill(bytes);
  return bytes;
}

function seededSecret(random: Draws, { symmetricKeySize = 0 }: KeyObject): KeyObject {
  return crypto.createSecretKey(drawBytes(random, symmetricKeySize));
}

function withoutEncodings(options: unknown): unknown {
  return typeof options === 'object'
    ? { ...options, publicKeyEncoding: undefined, privateKeyEncoding: undefined }
    : undefined;
}

function encoded({ publicKey, privateKey }: Pair<KeyObject>, options: unknown): Pair<unknown> {
  const { publicKeyEncoding, privateKeyEncoding } = Object(options);
  return {
    publicKey: publicKeyEncoding === undefined ? publicKey : publicKey.export(publicKeyEncoding),
    privateKey: privateKeyEncoding === undefined ? privateKey : privateKey.export(privateKeyEncoding),
  };
}

function seededPair(random: Draws, real: Pair<KeyObject>): Pair<KeyObject> {
  const privateKey = seededPrivateKey(random, real.privateKey);
  return privateKey === undefined ? real : { publicKey: crypto.createPublicKey(privateKey), privateKey };
}

/** The private keys of these curves are any so many bytes, with which their encoding ends. */
const plainKeyBytes: Partial<Record<string, number>> = { ed25519: 32, x25519: 32, ed448: 57, x448: 56 };

/** The curves that a JSON Web Key can have. */
const namedCurves = ['prime256v1', 'secp256k1', 'secp384r1', 'secp521r1'];

function seededPrivateKey(random: Draws, real: KeyObject): KeyObject | undefined {
  const { asymmetricKeyType: type = '', asymmetricKeyDetails: details = {} } = real;
  const plainBytes = plainKeyBytes[type];
  if (plainBytes !== undefined) {
    const key = real.export({ type: 'pkcs8', format: 'der' });
    random.fill(key.subarray(-plainBytes));
    return crypto.createPrivateKey({ key, type: 'pkcs8', format: 'der' });
  }
  const { namedCurve = '', modulusLength = 0, publicExponent = 0n } = details;
  if (type !== 'rsa' && !namedCurves.includes(namedCurve)) return undefined;
  const numbers = type === 'rsa' ? rsaNumbers(random, modulusLength, publicExponent) : curveNumbers(random, namedCurve);
  return crypto.createPrivateKey({ key: { ...real.export({ format: 'jwk' }), ...numbers }, format: 'jwk' });
}

/** With a first byte of 0, any scalar as long as a coordinate is below the order of its curve. The exchange must have keys already. */
function drawScalar(random: Draws, exchange: crypto.ECDH): Buffer {
  const scalar = drawBytes(random, (exchange.getPublicKey().length - 1) / 2).fill(0, 0, 1);
  exchange.setPrivateKey(scalar);
  return scalar;
}

function curveNumbers(random: Draws, curve: string): Record<string, string> {
  const exchange = crypto.createECDH(curve);
  exchange.setPrivateKey(Buffer.of(1));
  const scalar = drawScalar(random, exchange);
  const point = exchange.getPublicKey().subarray(1);
  return {
    d: scalar.toString('base64url'),
    x: point.subarray(0, scalar.length).toString('base64url'),
    y: point.subarray(scalar.length).toString('base64url'),
  };
}

function rsaNumbers(random: Draws, bits: number, e: bigint): Record<string, string> {
  const factor = (length: number): bigint => {
    for (;;) {
      const prime = drawPrime(random, length);
      if (inverse(e, prime - 1n) !== undefined) return prime;
    }
  };
  const [p, q] = [factor(Math.ceil(bits / 2)), factor(Math.floor(bits / 2))];
  const d = inverse(e, (p - 1n) * (q - 1n)) ?? 0n;
  const numbers = { n: p * q, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) ?? 0n };
  return Object.fromEntries(
    Object.entries(numbers).map(([name, value]) => [name, bytesOf(value).toString('base64url')]),
  );
}

/** A prime with conditions stays OpenSSL's. */
function seededPrime(random: Draws, real: unknown, bits: number, options: crypto.GeneratePrimeOptions): unknown {
  if (options.safe === true || options.add !== undefined) return real;
  const prime = drawPrime(random, bits);
  return typeof real === 'bigint' ? prime : Uint8Array.from(bytesOf(prime)).buffer;
}

/** Its two highest bits are set, so that the product of two has all their bits. */
function drawPrime(random: Draws, bits: number): bigint {
  for (;;) {
    const drawn = BigInt.asUintN(bits, BigInt(`0x${drawBytes(random, Math.ceil(bits / 8)).toString('hex')}`));
    const candidate = drawn | (3n << BigInt(bits - 2)) | 1n;
    if (crypto.checkPrimeSync(candidate)) return candidate;
  }
}

/** By the extended algorithm of Euclid. There is none if the two have a common factor. */
function inverse(value: bigint, modulus: bigint): bigint | undefined {
  let [rest, nextRest, factor, nextFactor] = [value, modulus, 1n, 0n];
  while (nextRest !== 0n) {
    const quotient = rest / nextRest;
    [rest, nextRest] = [nextRest, rest - quotient * nextRest];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return rest === 1n ? (factor + modulus) % modulus : undefined;
}

function bytesOf(value: bigint): Buffer {
  const digits = value.toString(16);
  return Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
}
