import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../../fixtures/errors.ts';
import { DriverError } from '../../run.ts';
import type { ComparedSnapshot, SourceFault } from '../driver.ts';
import type { JobBucket } from './bucket.ts';
import { DAY_MS, hasRealTime, type JobClock } from './clock.ts';
import { Restores } from './restores.ts';
import type { CommandName, JobShell, LoadedJob } from './shell.ts';
import type { Comparison, Source } from './source.ts';

/** The job does not work even without faults, so its file is more likely wrong than its design. */
class JobError extends DriverError {
  constructor(problem: string) {
    super('backup', problem);
    this.message = `the job cannot be checked: ${problem}`;
  }
}

/** What a job runs in. */
export interface Surroundings extends LoadedJob {
  readonly shell: JobShell;
  readonly clock: JobClock;
  readonly source: Source;
  readonly bucket: JobBucket;
  /** A folder that may be emptied at any time. */
  readonly scratch: string;
}

const MOST_SNAPSHOTS = 1000;

const linesOf = (output: string): readonly string[] =>
  [...new Set(output.split('\n').map((line) => line.trim()))].filter(Boolean);

/** The methods of a driver, by the commands of a job file. */
export class CommandJob {
  readonly restores = new Restores((id) => this.#restore(id));
  #runs = 0;
  #fault: SourceFault | undefined;
  /** Whether its names come from the real clock. Each run then gets a second of its own. */
  #usesRealTime: boolean;
  #lastRequestMs = 0;
  #listing: Promise<readonly ComparedSnapshot[]> | undefined;
  #firstId: string | undefined;

  constructor(private readonly its: Surroundings) {
    this.#usesRealTime = !its.clock.isMoved;
    its.bucket.watchers.push(this.restores.watch, ({ kind, keys }) => {
      if (its.bucket.runs > 0) this.#lastRequestMs = Date.now();
      this.#usesRealTime ||= this.#runs === 1 && kind === 'put' && keys.some((key) => hasRealTime(key));
    });
  }

  readonly renewSource = async (days: number, fault?: SourceFault): Promise<number> => {
    const { clock, source, shell } = this.its;
    await this.#nextSecond();
    clock.advance(days);
    source.write(clock.day, new Date(clock.nowMs), fault);
    shell.dateLocks(new Date(Date.now() - days * DAY_MS));
    this.#fault = fault;
    return clock.day;
  };

  readonly backup = async (): Promise<void> => {
    const { bucket, clock, shell } = this.its;
    this.#runs += 1;
    if (bucket.runs > 0) {
      this.#lastRequestMs = Date.now();
      await this.#nextSecond();
      clock.tick();
      shell.dateLocks(new Date(clock.nowMs));
    }
    bucket.runs += 1;
    try {
      await this.run('backup');
    } finally {
      bucket.runs -= 1;
    }
  };

  /** A listing that is overdue is joined: a second one would empty its destination. */
  readonly list = (): Promise<readonly ComparedSnapshot[]> => {
    this.#listing ??= this.#list().finally(() => {
      this.#listing = undefined;
    });
    return this.#listing;
  };

  async #list(): Promise<readonly ComparedSnapshot[]> {
    const ids = linesOf(await this.run('list', this.#withoutCache()));
    if (ids.length > MOST_SNAPSHOTS)
      throw new JobError(`list prints ${ids.length} lines, and the limit is ${MOST_SNAPSHOTS}`);
    const snapshots = await this.restores.of(ids);
    if (this.#runs === 1) this.#expectFirst(snapshots);
    if (this.#runs === 2) this.#expectSecond(ids);
    // A search for leftovers may fail on a damaged snapshot, which is the finding.
    const leftovers = snapshots.every(({ restorable }) => restorable) ? linesOf(await this.#leftovers()) : [];
    return [...snapshots, ...leftovers.map((id) => ({ id, restorable: false, partial: true }))];
  }

  /** @throws JobError if it fails before the job has worked once. */
  async run(name: CommandName, more: Readonly<Record<string, string>> = {}): Promise<string> {
    const variables = { SOURCE: this.its.source.path, RUN: `${this.#runs}`, ...more };
    try {
      return await this.its.shell.run(name, variables, name === 'backup' && this.#fault === 'unreadable');
    } catch (error) {
      const given = more.SNAPSHOT === undefined ? '' : ` and with SNAPSHOT="${more.SNAPSHOT}"`;
      throw this.#runs > 1 ? error : new JobError(`without any fault${given}, ${messageOf(error)}`);
    }
  }

  #leftovers(): Promise<string> {
    return this.run('leftovers').catch((error: unknown) => {
      throw error instanceof JobError ? error : new JobError(messageOf(error));
    });
  }

  async #nextSecond(): Promise<void> {
    if (this.#usesRealTime) await sleep(Math.max(0, 1000 * Math.floor(this.#lastRequestMs / 1000) + 1020 - Date.now()));
  }

  /** A cache would hide that the store has lost something. */
  #withoutCache(): Readonly<Record<string, string>> {
    rmSync(this.its.scratch, { recursive: true, force: true });
    const cache = join(this.its.scratch, 'cache');
    mkdirSync(cache, { recursive: true });
    return { XDG_CACHE_HOME: cache };
  }

  async #restore(id: string): Promise<Comparison> {
    const { source, scratch } = this.its;
    const variables = { ...this.#withoutCache(), SNAPSHOT: id, DESTINATION: join(scratch, 'destination') };
    if (!source.isFile) mkdirSync(variables.DESTINATION);
    try {
      await this.run('restore', variables);
    } catch (error) {
      if (error instanceof JobError) throw error;
      return { restorable: false, problem: messageOf(error) };
    }
    return source.compare(variables.DESTINATION);
  }

  #expectFirst(snapshots: readonly ComparedSnapshot[]): void {
    const { placeOf, bucket } = this.its;
    const [first] = snapshots;
    if (bucket.objects.size === 0)
      throw new JobError(`backup (${placeOf('backup')}) has stored nothing in $BUCKET at $AWS_ENDPOINT_URL`);
    if (first === undefined) throw new JobError(`after the first run, list (${placeOf('list')}) prints nothing`);
    // A restore that gives a part of the source is set up rightly, and shows a flaw.
    if (snapshots.every(({ version }) => version === undefined))
      throw new JobError(
        `after the first run, restore (${placeOf('restore')}) of "${first.id}" fails: ${first.problem}`,
      );
    this.#firstId = first.id;
    this.#usesRealTime ||= hasRealTime(first.id);
  }

  #expectSecond([id = '', ...others]: readonly string[]): void {
    if (id === this.#firstId && others.length === 0 && hasRealTime(id))
      throw new JobError(`two runs got the id "${id}" from the real clock; take it from \`date\`, $NOW or $RUN`);
  }
}
