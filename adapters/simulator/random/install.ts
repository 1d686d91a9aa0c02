import { interceptForNow } from '../intercept.ts';
import { interceptThreadPool } from '../threadPool.ts';
import { interceptKeys } from './keys.ts';
import { interceptRandomness } from './randomness.ts';

let isInstalled = false;
let whileLoading: Disposable | undefined;

function interceptAll(): void {
  // Node's `WebSocket` must keep the real `randomFillSync`, with which it fills one pool of masks for all processes.
  void globalThis.Response;
  interceptThreadPool();
  interceptRandomness();
  interceptKeys();
}

/** Only for `installSimulator`. */
export function installRandomness(): void {
  whileLoading?.[Symbol.dispose]();
  isInstalled = true;
  interceptAll();
}

/**
 * Packages such as uuid copy the functions of `node:crypto` when they are loaded, and such a copy would escape the seed. So hold this
 * while an adapter is loaded, which may ask for a simulation later. Afterwards the builtins are Node's own again.
 */
export function seedingCopies(): Disposable {
  whileLoading?.[Symbol.dispose]();
  whileLoading = isInstalled ? new DisposableStack() : interceptForNow(interceptAll);
  return whileLoading;
}
