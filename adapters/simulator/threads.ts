/** What is made for talking to other threads, and for noticing garbage. Both would otherwise act at moments that no seed decides. */
import threads, { MessagePort } from 'node:worker_threads';
import { builtinOf, intercept } from './intercept.ts';
import { currentProcess } from './process.ts';

export function interceptThreads(): void {
  interceptPorts();
  interceptChannels();
  interceptAtomics();
  // The language allows that a finalizer never runs.
  intercept(FinalizationRegistry.prototype, 'register', () => undefined);
}

/** A message within one thread arrives with the next pass through the event loop. */
function interceptPorts(): void {
  intercept(MessagePort.prototype, 'postMessage', (process, args, real, port) => {
    if (!process.isAlive) return undefined;
    process.world.heedNativeWork();
    return real.apply(port, args);
  });
}

/**
 * An open channel would keep its process in memory, and the real one from ending. Other ports must stay open, since the
 * thread itself talks through them.
 */
function interceptChannels(): void {
  const MessageChannel = new Proxy(threads.MessageChannel, {
    construct(real, args, newTarget) {
      const channel = Reflect.construct(real, args, newTarget);
      const process = currentProcess();
      if (process?.world.hasRealWork === false) process.onEnd(() => channel.port1.close());
      return channel;
    },
  });
  for (const owner of [globalThis, threads]) Object.assign(owner, { MessageChannel });
}

function interceptAtomics(): void {
  const notify = builtinOf(Atomics, 'notify');
  intercept(Atomics, 'notify', (process, args, real) => {
    const woken = real(...args);
    if (woken !== 0) process.world.heedNativeWork();
    return woken;
  });
  intercept(Atomics, 'wait', (process, [array, index, value, timeoutMs], real) => {
    const waitMs = durationOf(timeoutMs);
    const result = real(array, index, value, process.world.hasRealWork ? waitMs : 0);
    if (result !== 'timed-out') return result;
    if (waitMs === Infinity) process.refuse('Atomics.wait for another thread');
    process.world.spend(process.node.clock.inWorldMs(waitMs));
    return result;
  });
  intercept(Atomics, 'waitAsync', (process, [array, index, value, timeoutMs], real) => {
    const waitMs = durationOf(timeoutMs);
    const result: { async: boolean; value: unknown } = Object(real(array, index, value, waitMs === 0 ? 0 : Infinity));
    if (!result.async || waitMs === Infinity) return result;
    const { promise, resolve } = Promise.withResolvers();
    let hasTimedOut = false;
    const giveUp = (): void => {
      hasTimedOut = true;
      resolve('timed-out');
    };
    const timeout = process.schedule(process.node.clock.inWorldMs(waitMs), giveUp, { isReferenced: false });
    void Promise.resolve(result.value).then((outcome) => {
      timeout.cancel();
      resolve(outcome);
      // The real wait cannot be taken back, so it hands on a notification that was meant for another.
      if (hasTimedOut && notify(array, index, 1) !== 0) process.world.heedNativeWork();
    });
    return { async: true, value: promise };
  });
}

function durationOf(timeoutMs: unknown): number {
  const given = Number(timeoutMs);
  return Number.isNaN(given) ? Infinity : Math.max(0, given);
}
