/**
 * Runs a store under strace while the kit writes to it, to get the recordings from which crash states are built. It
 * refuses a recording that has missed changes to the files, or whose store keeps its data outside the nodes' folders.
 */

import { formOfText } from '../../../../model/util/sampling.ts';
import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import type { Built, RecordingOptions, Summary } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { Data } from '../state/data.ts';
import { canLoseLeader, graceMs, restartsUnaided } from './design.ts';
import { catchUpWithClient } from './memory.ts';
import { NotRecorded, type RecordedFacts, RecordingFailed, scripts, startAndWrite } from './moments.ts';
import type { CrashMoment, StartOutcome } from './observations.ts';
import { NOTHING_OWED, type Owed, othersInHistory, owedAfter } from './owed.ts';
import type { Stage } from './stage.ts';
import { LARGEST_PICK, type SearchOptions } from './step.ts';
import { type Demand, takeWrites, tryState } from './trial.ts';
import type { Sent } from './writer.ts';

/** The systems whose data was shown to lie in their folders. */
const located = new WeakSet<Run>();

/** The store writes through `mmap`, which is recorded from now on. The search begins again. */
export class MappingsFound extends Error {}

/** A recording whose states can be built. */
export interface Recorded extends Summary, RecordedFacts {
  /** What was acknowledged before it began, and so must be in each of its states. */
  readonly earlier: Owed;
  readonly sent: readonly Sent[];
  readonly acknowledged: number;
  /** When the nodes were killed. */
  readonly endedMs: number;
}

/** The writes that a state must hold: those that were acknowledged while it was possible, unless a budget covers them. */
export function owedBy(driver: Store, recorded: Recorded, { untilMs, isPowerLoss }: Built): Owed {
  const grace = graceMs(driver, isPowerLoss);
  const dueMs = grace === 0 ? untilMs : Math.min(untilMs, recorded.endedMs) - grace;
  return owedAfter(recorded.earlier, recorded.sent, dueMs, untilMs);
}

/** Each recording starts from what is in the folders. */
export class Recorder {
  private readonly stage: Stage;
  private readonly options: SearchOptions;
  /** The acknowledged writes that the folders hold. */
  earlier = NOTHING_OWED;
  #leader: string | undefined;

  constructor(stage: Stage, options: SearchOptions) {
    this.stage = stage;
    this.options = options;
  }

  /** Begins with the saved folders. A budget lets the kill before the search take some writes, so those count only if they are there. */
  async takeStock(): Promise<void> {
    const { ask, run } = this.stage.servers;
    const due = run.view(Data).ids.due.filter(({ answer, excuse }) => answer === 'ok' && excuse !== 'lost');
    this.earlier = { ids: due.map(({ key }) => key), others: othersInHistory(run) };
    if (due.every(({ excuse }) => excuse === undefined)) return;
    const demand = { owed: { ...NOTHING_OWED, ids: this.earlier.ids }, wasSent: () => true, patienceMs: run.settleMs };
    const { is, items } = await tryState(this.stage, demand);
    const lacking = new Set(is === 'kept' || is === 'lost' ? items : this.earlier.ids);
    const ids = due.flatMap(({ key, excuse }) => (excuse !== undefined && lacking.has(key) ? [] : key));
    this.earlier = { ...this.earlier, ids };
    await ask('restore');
  }

  /** Whether putting the folders back is known to undo the writes of a search. */
  get hasLocatedData(): boolean {
    return located.has(this.stage.servers.run);
  }

  /** @throws NotRecorded */
  async record(moment: CrashMoment): Promise<Recorded> {
    const { servers } = this.stage;
    const { delayMs, play } = scripts[moment];
    await this.begin({ delayMs });
    await startAndWrite(this.stage, moment === 'first-start');
    await this.findLeader();
    const followers = servers.driver.nodes.filter((node) => node !== this.#leader);
    const played = await play(this.stage, followers[this.options.pick % followers.length] ?? '');
    await this.findLeader();
    const recorded = await this.finish(played);
    await this.expectDataInFolders(recorded);
    return recorded;
  }

  begin(options: RecordingOptions): Promise<Built | undefined> {
    this.stage.writer.beginRecording();
    return this.stage.servers.ask('record', options);
  }

  /**
   * Records how the store takes writes on a state of the latest recording.
   * @returns the state and what the store made of it; and the new recording, whose states are built with `isFollowUp`.
   */
  async followUp(recorded: Recorded, nth: number, patienceMs: number) {
    const built = await this.begin({ delayMs: 0, after: nth });
    if (built === undefined) throw new RangeError('the follow-up has no state');
    const outcome = await takeWrites(this.stage, patienceMs);
    // A power loss follows, and a budget may let that take more than the kill has.
    const earlier = owedBy(this.stage.servers.driver, recorded, { ...built, isPowerLoss: !this.options.isKillOnly });
    return { built, outcome, recorded: { ...(await this.finish()), earlier, mapped: recorded.mapped } };
  }

  async findLeader(): Promise<void> {
    this.#leader = (await this.stage.servers.leader()) ?? this.#leader;
  }

  /**
   * Kills the nodes, and has the states enumerated.
   * @throws NotRecorded if the rebuilt last state is not what the folders hold.
   * @throws MappingsFound
   */
  async finish(played: RecordedFacts = {}): Promise<Recorded> {
    const { servers, writer } = this.stage;
    const { driver } = servers;
    const endedMs = Date.now();
    await servers.stop();
    const acknowledged = [...writer.acknowledged];
    // An answer that comes later must not change what the states owe.
    const sent = writer.sent.map((each) => ({ ...each }));
    const summary = await servers.ask('finish', {
      acknowledged,
      quorum: asReplicated(driver)?.quorum ?? 1,
      canLoseLeader: canLoseLeader(driver) && this.#leader !== undefined && played.replaced === undefined,
      isKillOnly: this.options.isKillOnly,
      fromMs: played.fromMs,
      leader: this.#leader,
      rules: this.options.isStrict ? 'posix' : 'linux',
      offset: this.options.pick / (LARGEST_PICK + 1),
      form: this.options.form,
    });
    if ('reason' in summary) throw new (summary.isFailure ? RecordingFailed : NotRecorded)(summary.reason);
    if (summary.mustBeRepeated) throw new MappingsFound();
    return { ...summary, ...played, earlier: this.earlier, sent, acknowledged: acknowledged.length, endedMs };
  }

  /**
   * With the saved folders put back, the store must have forgotten the writes of a recording.
   * @throws NotRecorded otherwise.
   */
  async expectDataInFolders({ sent }: Recorded): Promise<void> {
    const { servers } = this.stage;
    if (this.hasLocatedData) return;
    const later = new Set(sent.flatMap(({ item, acknowledgedMs }) => (Number.isFinite(acknowledgedMs) ? item : [])));
    const { is, text } = await this.#setBack((id) => !later.has(id));
    if (is === 'invented')
      throw new NotRecorded(
        "the data does not lie in the nodes' folders: with the folders set back, the store still had later writes",
      );
    if (is !== 'kept')
      throw new RecordingFailed(`the store does not serve on a copy of its folders${text ? `: ${text}` : ''}`);
    located.add(servers.run);
  }

  /** Starts the store on the saved folders. A further start comes first, so that a client which remembers elections shows that now. */
  async #setBack(wasSent: Demand['wasSent']): Promise<StartOutcome> {
    const { servers } = this.stage;
    const { settleMs } = servers.run;
    const beganMs = performance.now();
    const anything = { owed: NOTHING_OWED, wasSent: () => true, patienceMs: settleMs };
    const hasServed = restartsUnaided(servers.driver) && (await tryState(this.stage, anything)).is === 'kept';
    const startMs = performance.now() - beganMs;
    await servers.ask('restore');
    const demand = { owed: NOTHING_OWED, wasSent, patienceMs: durations.crashPoints.startMs(settleMs) };
    const outcome = await tryState(this.stage, demand);
    if (!hasServed || outcome.is !== 'silent' || outcome.text === undefined) return outcome;
    await servers.ask('restore');
    await catchUpWithClient(servers, { form: formOfText(outcome.text), startMs });
    return tryState(this.stage, demand);
  }
}
