/**
 * The client `commands` of a compose file: the user's two commands, run in the container of one of its services. Any
 * system that has a command-line client or a library can thus be checked.
 */

import type { Flaw } from '../../../model/util/flaw.ts';
import { optional, text } from '../../../model/util/schema.ts';
import type { Client } from './client.ts';
import { CommandClient, type Commands, commandsMembers, operationsOf, shellCommand } from './commands.ts';
import type { Protocol } from './protocol.ts';

/** How long the writer may take to acknowledge its first write. */
const FIRST_ANSWER_MS = 30_000;

/** The keys of the block that this client reads. The schema cannot demand them, since other clients have none of them. */
interface Settings extends Partial<Commands> {
  readonly service?: string;
  readonly nodes?: readonly string[];
}

function flaws(settings: Settings, count: number): readonly Flaw[] {
  const { service = '', nodes = [], overwrites, valueBytes } = settings;
  const lacking = (['service', 'write', 'read'] as const).filter((key) => settings[key] === undefined);
  const isHit = count > 1 && nodes.includes(service);
  const apart = 'a further service that stays running, as with `command: sleep infinity`';
  return [
    lacking.length > 0 && { pointer: '', found: `it lacks ${lacking.join(', ')}`, expected: 'service, write and read' },
    isHit && { pointer: '/service', found: `${service} is a node, whose faults would hit the client`, expected: apart },
    overwrites === true &&
      valueBytes === undefined && { pointer: '/overwrites', found: 'ids have no values', expected: 'valueBytes too' },
  ].flatMap((flaw) => flaw || []);
}

/** It sees no roles and no copy of a single node, and connects to no port itself. */
export const commands: Protocol<Settings> = {
  name: 'commands',
  port: 0,
  leadership: 'none',
  keys: {
    ...commandsMembers,
    service: optional('For commands: the service in whose container they run.', text(200, 1)),
    write: optional('For commands: stores $ID, or else each id that it reads, which it then prints.', shellCommand),
    read: optional('For commands: prints all ids, one a line.', shellCommand),
  },
  recognition: { servers: /(?!)/ },
  flaws,
  async open(options, site) {
    const { service = '', write = '', read = '', leader } = options;
    const given = { ...options, write, read };
    const calls = new CommandClient(given, (command, each) => site.launch(service, command, each), FIRST_ANSWER_MS);
    const client: Client = {
      async prepare() {
        await calls.list();
        return { ...operationsOf(given, calls), ...(leader !== undefined && { fixedLeader: leader }) };
      },
      leads: async () => false,
      // The commands end with their container.
      close: async () => {},
    };
    return { client };
  },
};
