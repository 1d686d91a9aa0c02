import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Command, CommandKind } from '../../model/scenario.ts';
import type { FaultInjector, FaultyBackend } from '../starrocks/live/faultInjector.ts';

const kinds: readonly CommandKind[] = [
  'crashBackend',
  'restartBackend',
  'failWrites',
  'failDisk',
  'replaceDisk',
  'changeLeader',
  'heal',
];

interface Controlled {
  readonly controlPort?: number | undefined;
}

/** What the control port of a server of a test answers. */
export function postTo({ controlPort }: Controlled, path: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { method: 'POST', agent: false };
    request(`http://127.0.0.1:${controlPort}/${path}`, options, (answer) => resolve(text(answer)))
      .on('error', reject)
      .end();
  });
}

/** Faults by the control port of a server of a test, without a program in between. */
export function controlPortFaults(server: Controlled): FaultInjector {
  const inject = async (command: Command, backend: FaultyBackend | undefined): Promise<void> => {
    const name = command.do.replace(/[A-Z]/, (letter) => `_${letter.toLowerCase()}`);
    const parts = [
      name,
      backend?.id,
      'on' in command ? command.on : undefined,
      'disk' in command ? command.disk : undefined,
    ];
    const path = parts.filter((part) => part !== undefined).join('/');
    await postTo(server, path);
  };
  return {
    commands: new Set(kinds),
    inject,
    nameOfInjector: () => 'the control port',
    heal: () => inject({ do: 'heal' }, undefined),
  };
}
