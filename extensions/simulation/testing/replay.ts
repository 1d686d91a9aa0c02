import { plainDisk } from '../../../model/plainCluster.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { Backends } from '../backends/backends.ts';
import { realClock } from '../backends/clock.ts';
import { Cursor } from '../wire/cursor.ts';
import { i32, type ThriftType, text } from '../wire/thrift.ts';
import { type Conversation, type Happening, perform } from './conversation.ts';
import { type MemoryConnection, MemoryNetwork, settled } from './memoryNetwork.ts';

/** The name of the method that a message of Thrift is about, and what follows its head. */
function opened(message: Buffer): { readonly name: string; readonly body: Cursor } {
  const body = new Cursor(message);
  i32.read(body);
  const name = text.read(body);
  i32.read(body);
  return { name, body };
}

/** The arguments of those calls that are of this method. */
export function argumentsOf<T>(
  method: { readonly name: string; readonly arguments: ThriftType<{ argument: T }> },
  calls: readonly Buffer[],
): T[] {
  return calls
    .map(opened)
    .flatMap(({ name, body }) => (name === method.name ? [method.arguments.read(body).argument] : []));
}

/** The calls that the backends made when a conversation was recorded. */
export function recordedCalls({ happenings }: Conversation): Buffer[] {
  return happenings.flatMap((each) => ('call' in each ? [Buffer.from(each.call, 'base64')] : []));
}

/** Three backends to which a recorded frontend speaks again. */
export class Replay {
  readonly backends: Backends;
  readonly network: MemoryNetwork;
  /** What they have called the frontend with. */
  readonly calls: Buffer[] = [];
  readonly notOffered: string[] = [];
  readonly outcomes: Outcome[] = [];
  /** By their numbers in the recording. */
  readonly lines = new Map<number, MemoryConnection | undefined>();

  private constructor({ ports, happenings }: Conversation) {
    const answers = happenings.flatMap((each) =>
      'answer' in each && each.answer !== '' ? [Buffer.from(each.answer, 'base64')] : [],
    );
    this.network = new MemoryNetwork(ports, (call) => {
      this.calls.push(call);
      const isFitting = (answer: Buffer): boolean => opened(answer).name === opened(call).name;
      const [first, ...others] = answers.filter(isFitting);
      if (first !== undefined && others.length > 0) answers.splice(answers.indexOf(first), 1);
      return first ?? Buffer.of(0);
    });
    const pace = { cloneMs: 0, reportMs: 3_600_000 };
    this.backends = new Backends({
      network: this.network,
      clock: realClock,
      ...pace,
      log: () => undefined,
      onNotOffered: (what) => this.notOffered.push(what),
    });
  }

  /** Starts the backends of a conversation. */
  static async of(conversation: Conversation): Promise<Replay> {
    const replay = new Replay(conversation);
    for (let started = 0; started < 3; started += 1) await replay.backends.start([plainDisk]);
    return replay;
  }

  /** Lets something happen again. */
  async play(happening: Happening): Promise<void> {
    if ('deed' in happening) this.outcomes.push(await perform(this.backends, happening.deed));
    else if ('bytes' in happening) {
      if (!this.lines.has(happening.connection)) this.lines.set(happening.connection, this.network.reach(happening));
      this.lines.get(happening.connection)?.connection.push(Buffer.from(happening.bytes, 'base64'));
    } else return;
    await settled();
  }
}
