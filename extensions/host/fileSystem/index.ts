/**
 * Exports the functions that simulate a crash at each file operation of any program that writes to a folder. They are
 * used in this order:
 *
 * 1. `new Folder(path).read()` takes an image of the folder.
 * 2. The program runs behind `straceWords`. `interpret(readCalls(...))` gives its operations.
 * 3. `new DiskModel(trace)` says what is safe when, and `unseenIn` whether the trace has missed anything.
 * 4. `crashStates` enumerates, `folder.write(model.imageAfter(state))` rebuilds, and `explain` words a finding.
 */

export { allowsBootId, bootWords } from './bootId.ts';
export { type Explanation, explain } from './explanation.ts';
export { differences, Folder } from './folder.ts';
export { type Crash, DiskModel, type Loss, type Rules } from './model.ts';
export { TooMuchData } from './pages.ts';
export { formOfPath } from './patterns.ts';
export {
  type CallPlace,
  continued,
  type Image,
  type Inode,
  type Operation,
  PAGE,
  pathsIn,
  type Recording,
} from './recording.ts';
export { type CrashState, type CrashStates, crashStates } from './states.ts';
export { readCalls } from './strace/calls.ts';
export { type Injection, injectionAt, straceObstacle, straceWords, type TraceOptions } from './strace/command.ts';
export { interpret, type Trace } from './strace/interpreter.ts';
export { SyncCounter } from './strace/syncCounter.ts';
export { Watcher } from './strace/watcher.ts';
export { unseenIn } from './unseen.ts';
