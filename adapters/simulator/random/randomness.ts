/** `Math.random` and the random bytes, numbers and ids of `node:crypto` and WebCrypto, drawn from the seed of the calling process. */
import crypto from 'node:crypto';
import { type Builtin, intercept, isCallable } from '../intercept.ts';
import type { SimulatedProcess } from '../process.ts';
import { answerLater, later } from '../threadPool.ts';

/** Each fake first calls the real function, which checks the arguments, and then replaces what that has drawn. */
export function interceptRandomness(): void {
  intercept(Math, 'random', ({ random }) => random.fraction());
  const { randomFillSync } = crypto;
  for (const name of ['randomBytes', 'pseudoRandomBytes']) interceptBytes(name);
  intercept(crypto, 'randomFillSync', (process, args, real) => fill(process, args, real));
  intercept(crypto, 'randomFill', (process, args, real) => {
    const callback = args.at(-1);
    if (!isCallable(callback)) return real(...args);
    const check = (...given: unknown[]): unknown => Reflect.apply(randomFillSync, crypto, given);
    return answerLater(process, callback, fill(process, args.slice(0, -1), check));
  });
  intercept(crypto, 'randomInt', (process, args, real) => {
    const callback = args.find(isCallable);
    const bounds = args.filter((each) => each !== callback && each !== undefined);
    real(...bounds);
    const drawn = process.random.integer(bounds.length > 1 ? Number(bounds[0]) : 0, Number(bounds.at(-1)) - 1);
    return callback === undefined ? drawn : later(process, () => callback(undefined, drawn));
  });
  const webCrypto: object = Object.getPrototypeOf(crypto.webcrypto);
  intercept(webCrypto, 'getRandomValues', (process, [array], real, self) =>
    fill(process, [array], () => real.call(self, array)),
  );
  for (const owner of [crypto, webCrypto]) intercept(owner, 'randomUUID', (process) => uuid(process, 4));
  // Early releases of Node.js 26 lack it.
  if (Object.hasOwn(crypto, 'randomUUIDv7')) intercept(crypto, 'randomUUIDv7', (process) => uuid(process, 7));
}

function interceptBytes(name: string): void {
  intercept(crypto, name, (process, [size, callback], real) => {
    if (callback !== undefined && !isCallable(callback)) return real(size, callback);
    const bytes = fill(process, [real(size)], (buffer) => buffer);
    return callback === undefined ? bytes : answerLater(process, callback, bytes);
  });
}

/** The arguments are those of `randomFillSync`, whose offset and size count elements. */
function fill(process: SimulatedProcess, args: unknown[], check: Builtin): unknown {
  const result = check(...args);
  const [target, offset = 0, size] = args;
  const elementBytes = Number(Reflect.get(Object(target), 'BYTES_PER_ELEMENT') ?? 1);
  const start = Number(offset) * elementBytes;
  process.random.fill(
    bytesOf(target).subarray(start, size === undefined ? undefined : start + Number(size) * elementBytes),
  );
  return result;
}

function bytesOf(target: unknown): Uint8Array {
  if (ArrayBuffer.isView(target)) return new Uint8Array(target.buffer, target.byteOffset, target.byteLength);
  return Reflect.construct(Uint8Array, [target]);
}

/** As RFC 9562 lays it out. */
function uuid(process: SimulatedProcess, version: 4 | 7): string {
  const bytes = Buffer.alloc(16);
  process.random.fill(bytes);
  if (version === 7) bytes.writeUIntBE(Date.now(), 0, 6);
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | (version << 4), 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
