import { isDeepStrictEqual } from 'node:util';
import { type AsyncSession, DisagreementError, type Observation } from '../../../adapters/adapter.ts';
import type { ProfileName } from '../../../model/profile.ts';
import type { Command, Scenario, Topology } from '../../../model/scenario.ts';
import { SO_USE_REAL_TIME } from '../stepping/realTimeAdvice.ts';
import { unlike } from './unlike.ts';

/** The first scenario is repeated, and then one in so many. */
const ONE_IN = 25;
/** The first few differences show the cause, and the others its effects. */
const MOST_ANSWERS = 20;

/** A command and its outcome, or an observation. */
interface Event {
  readonly command?: Command;
  readonly result: object;
}

interface Sample {
  readonly topology: Topology;
  readonly events: Event[];
}

/** Runs a sample of the scenarios a second time, to prove that the target is deterministic. */
export class Repeats {
  /** How many have gone the same way twice. */
  count = 0;
  readonly #due: Sample[] = [];
  readonly #profile: ProfileName;
  #opened = 0;

  /** @param profile is named in a scenario that goes another way */
  constructor(profile: ProfileName) {
    this.#profile = profile;
  }

  /** The session, recorded if it belongs to the sample. */
  sampled(topology: Topology, session: AsyncSession): AsyncSession {
    this.#opened += 1;
    if (this.#opened % ONE_IN !== 1) return session;
    const events: Event[] = [];
    let isUsual = true;
    const noted = <T extends object>(result: T, cause: Pick<Event, 'command'> = {}): T => {
      events.push({ ...cause, result });
      return result;
    };
    return {
      ...session,
      apply: async (command, choices) => noted(await session.apply(command, choices), { command }),
      observe: async () => {
        const seen = await session.observe();
        noted(comparable(seen));
        return seen;
      },
      reschedule: async (schedule) => {
        isUsual = false;
        await session.reschedule?.(schedule);
      },
      handOver: async (order) => {
        isUsual = false;
        return session.handOver?.(order);
      },
      close: () => {
        if (isUsual) this.#due.push({ topology, events });
        return session.close();
      },
    };
  }

  /**
   * Repeats those that have ended.
   * @throws DisagreementError with the step at which one goes another way
   */
  async check(open: (topology: Topology) => Promise<AsyncSession>): Promise<void> {
    for (const { topology, events } of this.#due.splice(0)) {
      const session = await open(topology);
      const suite = topology.sharedData === undefined ? 'replication' : 'snapshot';
      await repeat(session, events, { profile: this.#profile, suite, topology }).finally(() => session.close());
      this.count += 1;
    }
  }
}

/** The images in a snapshot hold the ports of their JVM, so only the names of its files are compared. */
function comparable({ sharedData, parts, ...rest }: Observation): object {
  if (parts !== undefined) return { ...rest, parts: parts.map(({ indices: _, ...part }) => part) };
  const folders = sharedData?.bucket.folders.map((folder) => ({
    ...folder,
    files: folder.files.map(({ path }) => path),
  }));
  return sharedData === undefined ? rest : { ...rest, ...sharedData, bucket: { ...sharedData.bucket, folders } };
}

async function repeat(
  session: AsyncSession,
  events: readonly Event[],
  setting: Omit<Scenario, 'commands' | 'choices'>,
): Promise<void> {
  const commands: Command[] = [];
  for (const { command, result } of events) {
    // It would start a JVM.
    if (command?.do === 'restore') break;
    if (command !== undefined) commands.push(command);
    const again = await (command === undefined ? session.observe().then(comparable) : session.apply(command, []));
    const [before, now] = [new Map(Object.entries(result)), new Map(Object.entries(again))];
    // All observations of a session share one map of indices, which goes on growing.
    const fields = [...new Set([...before.keys(), ...now.keys()])].filter((key) => key !== 'indices');
    const field = [...before.keys()].find(
      (key) => fields.includes(key) && !isDeepStrictEqual(before.get(key), now.get(key)),
    );
    if (field === undefined) continue;
    const answers = fields.flatMap((key) => unlike(key, before.get(key), now.get(key))).slice(0, MOST_ANSWERS);
    const place = `in '${field}' after step ${commands.length} (${commands.at(-1)?.do ?? 'the start'})`;
    throw new DisagreementError(
      `the frontend is not deterministic: two runs of a scenario differ ${place}${SO_USE_REAL_TIME}`,
      { scenario: { ...setting, commands, choices: commands.map(() => []) }, step: commands.length, answers },
    );
  }
  await session.confirm?.([]);
}
