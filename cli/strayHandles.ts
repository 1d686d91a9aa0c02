const GRACE_MS = 500;

let areExpected = false;

/** Notes that code of the user's runs in this process, whose clients may go on reconnecting after the command. */
export function expectStrayHandles(): void {
  areExpected = true;
}

/** Ends a process that only such handles keep alive, once its output has been written. */
export function exitDespiteStrayHandles(): void {
  if (!areExpected) return;
  // The verdict is out, and a client that has lost its server must not change the exit code.
  process.on('uncaughtException', () => {});
  const exit = () => process.stdout.write('', () => process.stderr.write('', () => process.exit()));
  setTimeout(exit, GRACE_MS).unref();
}
