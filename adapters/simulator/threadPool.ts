/**
 * Work that Node.js does on other threads, such as hashing and compression. It really is done, but the world stands still meanwhile, and
 * the answer comes as an event whose time was fixed when the work began.
 */
import crypto from 'node:crypto';
import zlib from 'node:zlib';
import { type Builtin, type Fake, intercept, isCallable } from './intercept.ts';
import { currentContext, type SimulatedProcess, unsimulated } from './process.ts';

/** Only the types of browsers describe it. */
declare const WebAssembly: object;

/** Calls back, as work does that has succeeded. */
export function answerLater(process: SimulatedProcess, callback: Builtin, result: unknown): void {
  later(process, () => callback(null, result));
}

/** Such work takes up to a millisecond, so that it can be overtaken. Beside real work it takes no time, as that does. */
export function later(process: SimulatedProcess, callback: () => void): void {
  const { world } = process;
  process.schedule(world.hasRealWork ? 0 : world.draws('thread pool').integer(0, 1), callback, {
    context: currentContext(),
  });
}

/** Begins real work, which calls `done` with what is to run within the process. What `begin` throws goes to the caller. */
function offload(process: SimulatedProcess, begin: (done: (answer: () => void) => void) => void): void {
  let answer: (() => void) | undefined;
  const release = process.world.hold();
  try {
    unsimulated(() =>
      begin((given) => {
        answer = given;
        release();
      }),
    );
  } catch (error) {
    release();
    throw error;
  }
  later(process, () => answer?.());
}

/** For a function whose last argument may be a callback. */
export const withCallback: Fake<unknown> = (process, args, real, self) => {
  const callback = args.at(-1);
  if (!isCallable(callback)) return real.apply(self, args);
  return offload(process, (done) =>
    real.call(self, ...args.slice(0, -1), (...results: unknown[]) => done(() => callback(...results))),
  );
};

/** For a function that gives a promise. */
export const withPromise: Fake<unknown> = (process, args, real, self) => {
  const { promise, resolve, reject } = Promise.withResolvers();
  offload(process, (done) => {
    Promise.resolve(real.apply(self, args)).then(
      (value) => done(() => resolve(value)),
      (error: unknown) => done(() => reject(error)),
    );
  });
  return promise;
};

const cryptoWork = [
  'argon2',
  'checkPrime',
  'decapsulate',
  'diffieHellman',
  'encapsulate',
  'generateKey',
  'generateKeyPair',
  'generatePrime',
  'hkdf',
  'pbkdf2',
  'scrypt',
  'sign',
  'verify',
];

export function interceptThreadPool(): void {
  for (const name of cryptoWork) intercept(crypto, name, withCallback);
  const subtle: object = Object.getPrototypeOf(crypto.subtle);
  for (const name of Object.getOwnPropertyNames(subtle))
    if (name !== 'constructor') intercept(subtle, name, withPromise);
  intercept(WebAssembly, 'compile', withPromise);
  intercept(WebAssembly, 'instantiate', withPromise);
  interceptCompression();
}

/** The native object behind a stream of `node:zlib`. */
interface Compressor {
  onerror: Builtin;
  writeSync: Builtin;
}

/** Each chunk is worked on synchronously, within an event. That costs no switch of threads. */
function interceptCompression(): void {
  const streams = [
    zlib.createGzip,
    zlib.createBrotliCompress,
    zlib.createBrotliDecompress,
    zlib.createZstdCompress,
    zlib.createZstdDecompress,
  ].map((create) => create());
  const callbacks = new WeakMap<Compressor, Builtin>();
  const closed = new WeakSet<Compressor>();
  for (const stream of streams) {
    const prototype: Compressor = Object.getPrototypeOf(Reflect.get(stream, '_handle'));
    stream.close();
    intercept(prototype, 'init', (_, args, real, handle) => {
      const callback = args.find(isCallable);
      if (callback !== undefined) callbacks.set(handle, callback);
      return real.apply(handle, args);
    });
    intercept(prototype, 'close', (_, args, real, handle) => {
      closed.add(handle);
      return real.apply(handle, args);
    });
    intercept(prototype, 'write', (process, args, real, handle) => {
      const callback = callbacks.get(handle);
      if (callback === undefined) return real.apply(handle, args);
      return later(process, () => {
        if (closed.has(handle) || isWritten(handle, args)) callback.call(handle);
      });
    });
  }
}

function isWritten(handle: Compressor, args: unknown[]): boolean {
  const { onerror } = handle;
  let failure: unknown[] | undefined;
  handle.onerror = (...given) => {
    failure = given;
  };
  handle.writeSync(...args);
  handle.onerror = onerror;
  if (failure !== undefined) onerror.apply(handle, failure);
  return failure === undefined;
}
