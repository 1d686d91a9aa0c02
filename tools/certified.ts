import { execFile } from 'node:child_process';
import { builtProgram } from '../cli/testing/builtProgram.ts';

/** How a `certify` of the built program has ended. */
export interface Certified {
  readonly code: number | null;
  /** Its line that begins with the verdict; all that it has said when there is none. */
  readonly verdict: string;
}

/** Runs `certify` as a user does, in a folder that gets the report. */
export function certified(folder: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Certified> {
  return new Promise((resolve) => {
    const options = { cwd: folder, env: { ...process.env, XDG_STATE_HOME: folder, ...env } };
    const kit = execFile(process.execPath, [builtProgram, 'certify', ...args], options, (_error, out, err) =>
      resolve({ code: kit.exitCode, verdict: /^conforms.*/m.exec(out)?.[0] ?? err + out }),
    );
  });
}
