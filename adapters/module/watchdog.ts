/**
 * Ends code that never lets go of the thread, such as an endless loop. No timer fires beside such code, so a second thread watches
 * for signs of life, and interrupts the first through the inspector when they stop.
 */

import { executionAsyncId } from 'node:async_hooks';
import { writeSync } from 'node:fs';
import type { Session } from 'node:inspector';
import { threadId, Worker } from 'node:worker_threads';
import { leaveProcess, unsimulated } from '../simulator/process.ts';
import { endProcess, NO_VERDICT } from './exiting.ts';

/** How often a waiting call is looked at. */
export const TICK_MS = 100;

/** Why the running code is to be ended, and whether it is simulated. */
export interface Overdue {
  readonly reason: Error;
  readonly isSimulated: boolean;
}

/** Called in the middle of the running code, with its stack. */
type Interrupt = (stack: string | undefined) => Overdue | undefined;

/** Each copy of the kit in a process has a hook of its own. */
const HOOK = `tabletproof watchdog of ${import.meta.url}`;

/**
 * It is a text, because the thread must start alike from the sources and from the built kit. The inspector reaches only the main thread,
 * which hands messages on to the others.
 */
const program = `
Promise.all([import('node:worker_threads'), import('node:inspector')]).then(([threads, { Session }]) => {
  const { signs, hook, tickMs, threadId } = threads.workerData;
  const ask = (session, method, params, done) => {
    if (threadId === 0) return session.post(method, params, done);
    session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
      if (!workerInfo.title.startsWith('[worker ' + threadId + ']')) return;
      session.once('NodeWorker.receivedMessageFromWorker', done);
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method, params }) });
    });
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  };
  let last = 0;
  let isAsking = false;
  setInterval(() => {
    const now = Atomics.load(signs, 0);
    const isSilent = now !== 0 && now === last;
    last = now;
    if (!isSilent || isAsking) return;
    isAsking = true;
    const session = new Session();
    session.connectToMainThread();
    const expression = 'globalThis[Symbol.for(' + JSON.stringify(hook) + ')]()';
    ask(session, 'Runtime.evaluate', { expression }, () => {
      session.disconnect();
      isAsking = false;
    });
  }, tickMs);
});
`;

/** Its one number changes with each sign of life, and is 0 while no code of the user's is awaited. */
const signs = new Int32Array(new SharedArrayBuffer(4));
let beats = 0;
let isStarted = false;
let ownSession: Session | undefined;

/** Tells the watchdog that the thread is not stuck, and whether it has anything to watch. */
export function beat(isWatched: boolean): void {
  beats = (beats % 2 ** 30) + 1;
  Atomics.store(signs, 0, isWatched ? beats : 0);
}

/** Starts the watchdog, once. When it ends code, all promise callbacks that were due at that moment are lost. */
export function startWatchdog(interrupt: Interrupt): void {
  if (isStarted || !process.features.inspector) return;
  isStarted = true;
  const hook = (): void => {
    const session = unsimulated(() => sessionToEnd(interrupt, hook));
    // Node.js stays in the context of code that is ended, and the native callbacks of the real process would inherit it.
    if (session !== undefined) leaveProcess();
    // This must be the hook's last call, or the hook would be ended in place of the code. The thread asks for it itself, so that
    // the code cannot open another scope first.
    session?.post('Runtime.terminateExecution');
  };
  Object.defineProperty(globalThis, Symbol.for(HOOK), { value: hook, configurable: true });
  const workerData = { signs, hook: HOOK, tickMs: TICK_MS, threadId };
  const worker = new Worker(program, { eval: true, workerData, execArgv: [], env: {} });
  // Without the watchdog, everything but endless loops is still found.
  worker.on('error', () => undefined).unref();
}

/** Prepares the end of the running code, if that is overdue, and gives the session by which to end it. */
function sessionToEnd(interrupt: Interrupt, hook: () => void): Session | undefined {
  const running: { stack?: string } = {};
  Error.captureStackTrace(running, hook);
  const overdue = interrupt(running.stack);
  if (overdue === undefined) return undefined;
  const { reason, isSimulated } = overdue;
  if (isSimulated) leaveAsyncScopes(reason);
  // Node.js aborts if code is ended within the callback of a real timer or socket, so the run ends here instead.
  if (executionAsyncId() > 1) {
    writeSync(2, `tabletproof: ${reason.message}\n${running.stack?.replace(/^.*?<anonymous>:1:\d+\n/s, '')}\n`);
    endProcess(NO_VERDICT);
  }
  if (ownSession === undefined) {
    ownSession = new (process.getBuiltinModule('node:inspector').Session)();
    ownSession.connect();
  }
  return ownSession;
}

/** Node.js forgets the open scopes of callbacks when an uncaught error has been handled, and offers no other way to that. */
function leaveAsyncScopes(reason: Error): void {
  const { emit } = process;
  process.emit = () => true;
  Reflect.apply(Reflect.get(process, '_fatalException'), process, [reason]);
  process.emit = emit;
}
