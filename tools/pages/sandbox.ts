import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { reservedPort } from '../../adapters/testing/ports.ts';
import { builtProgram } from '../../cli/testing/builtProgram.ts';

const root = join(import.meta.dirname, '..', '..');

/** Ports that pages use. Others may run on this machine at the same time, so that free ones take their places. */
const shownPorts = [9030, 8031, 9031, 9051, 9464];

/** What README's commands leave in a clone. */
const written = ['tabletproof-report', 'conformance', 'cases'];

/** How a command ended and everything that it said. */
export interface Ending {
  readonly code: number | null;
  readonly said: string;
}

/** A folder in which the commands of the pages are run. */
export interface Sandbox {
  readonly folder: string;
  /** Runs commands as a shell does. */
  run(commands: string): Promise<Ending>;
  /** Starts a server and resolves with what it said when it listens. One that was started the same way before is ended. */
  serve(commands: string): Promise<Ending>;
  /** Ends all servers. */
  stop(): Promise<void>;
  /** Ends everything and removes the folder. */
  close(): Promise<void>;
}

/** A sandbox that looks like a clone of the repository. Its `npx` starts the built program at once. */
export function openSandbox(): Promise<Sandbox> {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-samples-'));
  for (const name of readdirSync(root)) if (!written.includes(name)) symlinkSync(join(root, name), join(folder, name));
  const tools = join(folder, '.tools');
  mkdirSync(tools);
  const npx = join(tools, 'npx');
  writeFileSync(
    npx,
    `#!/bin/sh\n[ "$1" = tabletproof ] || exit 127\nshift\nexec "${process.execPath}" "${builtProgram}" "$@"\n`,
  );
  chmodSync(npx, 0o755);
  return sandboxIn(folder, { ...process.env, PATH: `${tools}${delimiter}${process.env.PATH}` });
}

/** A sandbox in a folder that the caller has prepared, with these variables. */
export async function sandboxIn(folder: string, variables: NodeJS.ProcessEnv): Promise<Sandbox> {
  const ports = new Map<number, number>();
  for (const port of shownPorts) ports.set(port, await reservedPort());
  const servers = new Map<string, ChildProcess>();
  const env = { ...variables, XDG_STATE_HOME: join(folder, '.state') };

  const start = (commands: string): ChildProcess => {
    const script = withPorts(commands.replace(/tabletproof serve(?= |$)(?!.* --port )/gm, '$& --port 9030'), ports);
    // A group of its own, so that it can be ended with everything that it has started.
    return spawn('bash', ['-ec', script], { cwd: folder, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  };
  const run = async (commands: string): Promise<Ending> => {
    const child = start(commands);
    const text = listen(child);
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    return { code, said: withoutPorts(text.said, ports) };
  };
  const stop = async (): Promise<void> => {
    await Promise.all([...servers.values()].map(end));
    servers.clear();
  };
  return {
    folder,
    run,
    serve: async (commands) => {
      const kind = /tabletproof (\S+)/.exec(commands)?.[1] ?? '';
      const former = servers.get(kind);
      if (former !== undefined) await end(former);
      const child = start(commands);
      servers.set(kind, child);
      const text = listen(child);
      while (!text.said.includes('listening') && child.exitCode === null) await new Promise((go) => setTimeout(go, 20));
      return { code: child.exitCode, said: withoutPorts(text.said, ports) };
    },
    stop,
    close: async () => {
      await stop();
      rmSync(folder, { recursive: true });
    },
  };
}

function listen({ stdout, stderr }: ChildProcess): { said: string } {
  const text = { said: '' };
  for (const stream of [stdout, stderr]) {
    stream?.setEncoding('utf8').on('data', (part: string) => {
      text.said += part;
    });
  }
  return text;
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.pid === undefined) return;
  const gone = new Promise((resolve) => child.once('close', resolve));
  process.kill(-child.pid, 'SIGTERM');
  await gone;
}

function withPorts(text: string, ports: ReadonlyMap<number, number>): string {
  return text.replace(/\b\d{4}\b/g, (port) => String(ports.get(Number(port)) ?? port));
}

function withoutPorts(text: string, ports: ReadonlyMap<number, number>): string {
  return [...ports].reduce((said, [shown, used]) => said.replaceAll(`:${used}`, `:${shown}`), text);
}
