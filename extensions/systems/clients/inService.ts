/**
 * The client `commands` of a compose file: the user's two commands, run in the container of one of its services. Any
 * system that has a command-line client or a library can thus be checked.
 */

import type { Flaw } from '../../../model/util/flaw.ts';
import { optional, text } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import type { Client } from './client.ts';
import {
  type CommandCalls,
  CommandClient,
  type Commands,
  commandsMembers,
  operationsOf,
  shellCommand,
} from './commands.ts';
import type { Protocol } from './protocol.ts';

/** Begins the id by which the kit finds the test's data in a node's files. Other ids are so short that any large file has them. */
const MARK = 'w86420975';

/** Follows the first write that succeeds with that of a long id, which no listing shows. */
export function withMark(calls: CommandCalls, valueBytes: number | undefined): CommandCalls {
  let tries = 0;
  let isDue = true;
  return {
    async send(id, value) {
      const answer = await calls.send(id, value);
      if (!isDue) return answer;
      isDue = false;
      // A write that has failed may have taken effect, so each try has an id of its own.
      await calls.send(`${MARK}${tries++}`, valueBytes === undefined ? undefined : 'x'.repeat(valueBytes)).catch(() => {
        isDue = true;
      });
      return answer;
    },
    list: async () => new Map([...(await calls.list())].filter(([id]) => !id.startsWith(MARK))),
  };
}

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
  mark: () => MARK,
  async open(options, site) {
    const { service = '', write = '', read = '', leader } = options;
    const given = { ...options, write, read };
    const calls = new CommandClient(
      given,
      (command, each) => site.launch(service, command, each),
      durations.commands.firstAnswerMs,
    );
    const client: Client = {
      async prepare() {
        await calls.list();
        return {
          ...operationsOf(given, withMark(calls, given.valueBytes)),
          ...(leader !== undefined && { fixedLeader: leader }),
        };
      },
      leads: async () => false,
      // The commands end with their container.
      close: async () => {},
    };
    return { client };
  },
};
