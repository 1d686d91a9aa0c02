import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { makeFolders } from '../../adapters/folders.ts';
import type { ContainerDefinition } from '../../extensions/cluster/containers/definition.ts';
import type { EngineCalls, EngineContainer } from '../../extensions/cluster/containers/engineCalls.ts';
import type { ClusterNetwork } from '../../extensions/cluster/containers/network.ts';

const HOME = '/opt/starrocks';

/** The network of which all containers of the stand-in are members. */
export const standInNetwork: ClusterNetwork = { id: 'net', name: 'net', nextAddress: () => '' };

/** What stands in for the machines of a cluster with shared data. */
export interface StandIn {
  /** Takes the place of `/opt/starrocks` in all containers. */
  readonly folder: string;
  /** Of the reference server that plays the FE. */
  readonly controlPort: number;
  /** The containers `fe` and `cn1`. */
  readonly definitions: Readonly<Record<'fe' | 'cn1', ContainerDefinition>>;
}

/**
 * An engine without containers. It runs the real commands of their definitions in a folder, and unpacks archives with the real
 * tar. The scripts that those commands end with are its own: that of the FE starts or restores the reference server.
 * @returns it, and what it was asked to do, in order
 */
export function standInEngine(standIn: StandIn): { readonly engine: EngineCalls; readonly done: readonly string[] } {
  install(standIn);
  const done: string[] = [];
  const containers = new Map((['fe', 'cn1'] as const).map((name) => [String(name), containerOf(standIn, name, done)]));
  const getContainer = (id: string): EngineContainer => containers.get(id) ?? missing(`container ${id}`);
  return { engine: { container: { dockerode: { getContainer, getNetwork: () => missing('network') } } }, done };
}

function missing(what: string): never {
  throw new Error(`the stand-in has no ${what}`);
}

function install({ folder, controlPort }: StandIn): void {
  const post = `curl -sS --noproxy '*' --fail-with-body -X POST http://127.0.0.1:${controlPort}`;
  const scripts = {
    fe: `if [ "$1" = --cluster_snapshot ]; then ${post}/restore --data-binary @${folder}/fe/conf/cluster_snapshot.yaml; else ${post}/restart_frontend; fi`,
    cn: `[ -z "$(ls ${folder}/cn/storage)" ]`,
  };
  for (const [kind, script] of Object.entries(scripts)) {
    for (const part of ['bin', 'conf', 'storage']) makeFolders(join(folder, kind, part));
    writeFileSync(join(folder, kind, 'conf', `${kind}.conf`), '');
    writeFileSync(join(folder, kind, 'storage', 'cache'), '');
    writeFileSync(join(folder, kind, 'bin', `start_${kind}.sh`), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  }
}

function containerOf(
  { folder, controlPort, definitions }: StandIn,
  name: 'fe' | 'cn1',
  done: string[],
): EngineContainer {
  const { image, command = [] } = definitions[name];
  const here = (text: string): string => text.replaceAll(HOME, folder);
  let isRunning = true;
  return {
    start: async () => {
      done.push(`start ${name}`);
      const [program = '', ...args] = command.map(here);
      await promisify(execFile)(program, args);
      isRunning = true;
    },
    kill: async () => {
      done.push(`kill ${name}`);
      isRunning = false;
      if (name === 'fe')
        await (await fetch(`http://127.0.0.1:${controlPort}/crash_frontend`, { method: 'POST' })).text();
    },
    pause: () => missing('pause'),
    unpause: () => missing('pause'),
    putArchive: async (archive, { path }) => {
      done.push(`put a file into ${name}`);
      execFileSync('tar', ['-x', '-f', '-', '-C', here(path)], { input: archive });
    },
    logs: async () => Buffer.alloc(0),
    inspect: async () => ({
      State: { Running: isRunning, Paused: false, OOMKilled: false, ExitCode: isRunning ? 0 : 137 },
      Config: { Image: image },
      NetworkSettings: { Networks: { [standInNetwork.name]: {} } },
    }),
  };
}
