/*
 * Restarts a store on each crash state that it is given, and records in the history whether the store kept its
 * acknowledged writes. To avoid false alarms, a state that fails counts only after these controls:
 *
 * - What may be a matter of time or of a busy port must happen again, on the state built anew and with more time.
 * - A store that answers no read must still do so on the folders with which the search began. Otherwise the cause is
 *   its client, which has seen a later state. If the client is known to refuse such stores, silence never counts.
 * - A store that takes no write must take one on the folders with which the search began.
 * - Without the leader, the followers must show all writes after a mere kill. If the leader is fixed, a lacking id
 *   must also be in their files after that kill, and not after the power loss.
 */

import { renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { formOfText } from '../../../../model/util/sampling.ts';
import { statesFolder } from '../../../../reports/cases/histories.ts';
import { inReport } from '../../../../reports/folders/report.ts';
import { durations } from '../../../host/durations.ts';
import type { Explanation } from '../../../host/fileSystem/explanation.ts';
import { overloadOfMachine } from '../../history/pace.ts';
import type { Built, StateChoice } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { FailedState } from '../driver/library.ts';
import { Data } from '../state/data.ts';
import { someOf } from '../state/dataset.ts';
import { keys } from '../workloads/keys.ts';
import { valueNamed } from '../workloads/keyValues.ts';
import { mayNeedOperator } from './design.ts';
import { remembers } from './memory.ts';
import { RecordingFailed } from './moments.ts';
import { isNote, isOutage, observed, propertyOf, type StartOutcome } from './observations.ts';
import { NOTHING_OWED, type Owed, owedKeys } from './owed.ts';
import { owedBy, type Recorded, type Recorder } from './recorder.ts';
import { ClientRemembers } from './servers.ts';
import type { Stage } from './stage.ts';
import type { SearchOptions } from './step.ts';
import { takeWrites, tryState } from './trial.ts';

/** A state, with what the store made of it. */
interface Tried {
  readonly choice: StateChoice;
  readonly built: Built;
  readonly owed: Owed;
  readonly outcome: StartOutcome;
  readonly hasFailedCall: boolean;
}

/** What the judges of one search have in common. */
export class SearchFindings {
  /** A sentence for each thing that cannot be judged. */
  readonly limits = new Set<string>();
  hasNote = false;
  /** The longest that a state has taken on which the store has kept its writes. */
  slowestMs: number | undefined;
  /** The sorts of failure that were confirmed. The search goes on for others, and spends no time on further such states. */
  readonly known = new Set<string>();

  /** Whether such a failure was confirmed, or the same without a power loss. */
  knows(tried: Omit<Tried, 'choice' | 'owed'>): boolean {
    const killed = { ...tried, built: { ...tried.built, isPowerLoss: false } };
    return this.known.has(sortOf(tried)) || (!tried.hasFailedCall && this.known.has(sortOf(killed)));
  }
}

/** What makes two failures alike. What a kill shows is graver than the same after a power loss, and so is news. */
function sortOf({ built, outcome, hasFailedCall }: Omit<Tried, 'choice' | 'owed'>): string {
  const property = propertyOf({ hasFailedCall, hasLostPage: built.hasLostPage, outcome });
  return `${property} ${outcome.is} ${built.isPowerLoss}`;
}

/** @throws RecordingFailed if a starved machine could explain the outcome, which leaves the run without a verdict. */
function expectFastMachine({ is, node }: StartOutcome): void {
  // No load explains a server that has ended again after it was started once more.
  const isLate = is === 'silent' || is === 'behind' || (is === 'unwritable' && node === undefined);
  const overload = isLate ? overloadOfMachine() : undefined;
  if (overload !== undefined)
    throw new RecordingFailed(`this machine is too slow to tell whether the store serves (${overload})`);
}

function symptomOf({ is, items = [] }: StartOutcome): FailedState['symptom'] {
  if (is === 'lost') return items.some((item) => /^w\d+$/.test(item)) ? 'lost' : 'stale';
  if (is === 'garbled' || is === 'invented') return 'garbled';
  return is === 'unwritable' ? is : 'unreadable';
}

/** The judge of one recording. */
export class Judge {
  private readonly stage: Stage;
  private readonly options: SearchOptions;
  private readonly recorded: Recorded;
  private readonly findings: SearchFindings;
  private readonly earlierCrash: { readonly text: string; readonly isPowerLoss: boolean } | undefined;
  /** Says which changes the states lack; undefined if they lack none. */
  readonly #mappings: string | undefined;

  /** @param earlierCrash for a follow-up, the crash on whose state it began. */
  constructor(
    stage: Stage,
    options: SearchOptions,
    recorded: Recorded,
    findings: SearchFindings,
    earlierCrash?: { readonly text: string; readonly isPowerLoss: boolean },
  ) {
    this.stage = stage;
    this.options = options;
    this.recorded = recorded;
    this.findings = findings;
    this.earlierCrash = earlierCrash;
    const files = [...new Set(recorded.mapped.map(formOfText))];
    this.#mappings =
      files.length > 0
        ? `each state lacks what was written through mmap to ${someOf(files)} and not yet synced`
        : undefined;
    if (this.#mappings !== undefined) findings.limits.add(this.#mappings);
  }

  /**
   * Gives the form of the state and its outcome, or undefined if the state proves nothing.
   * @param failedForm that of the call which has failed in the recording.
   * @throws ClientRemembers
   */
  async judge(choice: StateChoice, failedForm?: string): Promise<{ form: string; outcome: StartOutcome } | undefined> {
    const { ask, driver } = this.stage.servers;
    // One note is enough, and each would cost the wait for a store that does not serve.
    if (this.findings.hasNote && owedBy(driver, this.recorded, await ask('build', choice)).ids.length === 0)
      return undefined;
    const first = await this.#tryFirst(choice);
    const form = failedForm ?? first.built.form;
    if (this.#isKnown(first)) return { form, outcome: first.outcome };
    const tried = this.#brokenBy(first) === undefined ? first : await this.#confirm(first);
    if (tried === undefined) return undefined;
    await this.#record(tried, form);
    if (tried.outcome.is !== 'kept' && !this.findings.hasNote) this.findings.known.add(sortOf(first));
    return { form, outcome: tried.outcome };
  }

  /**
   * Has the store take writes on a state on which it has served, and judges the crashes after them. Says whether it has.
   * @throws ClientRemembers
   */
  async followUp(nth: number, recorder: Recorder): Promise<boolean> {
    const { ask, driver, run } = this.stage.servers;
    const choice = { nth };
    const attempt = async (patienceMs: number) => {
      const { built, outcome, recorded } = await recorder.followUp(this.recorded, nth, patienceMs);
      const owed = owedBy(driver, this.recorded, built);
      return { choice, built, owed, outcome, hasFailedCall: false, recorded };
    };
    const first = await attempt(this.#patienceMs);
    if (this.#isKnown(first)) return false;
    const isSettled = this.#brokenBy(first) === undefined || this.#excuseFor(first) !== undefined;
    const tried = isSettled ? first : await attempt(durations.crashPoints.startMs(run.settleMs));
    if (tried.outcome.is !== 'kept') {
      if (!isSettled) expectFastMachine(tried.outcome);
      const excuse = this.#excuseFor(tried) ?? (isSettled ? undefined : await this.#excuseForNoWrite());
      if (excuse === undefined) await this.#record(tried, tried.built.form);
      else this.#leaveUnjudged(excuse);
      return false;
    }
    const { text } = await ask('explain', choice);
    const judge = new Judge(this.stage, this.options, tried.recorded, this.findings, { ...tried.built, text });
    for (let later = 0; later < tried.recorded.states; later += 1) await judge.judge({ nth: later, isFollowUp: true });
    return true;
  }

  async #excuseForNoWrite(): Promise<string | undefined> {
    const { servers, writer } = this.stage;
    await servers.ask('restore');
    writer.beginRecording();
    const { is } = await takeWrites(this.stage, servers.run.settleMs);
    await servers.stop();
    return is === 'kept' ? undefined : 'at times the store took no write, also on folders that had seen no crash';
  }

  /** One that is not checked is no finding, and is counted each time. */
  #isKnown(tried: Tried): boolean {
    return this.#brokenBy(tried) !== undefined && this.findings.knows(tried);
  }

  async #record(tried: Tried, form: string): Promise<void> {
    const { built, owed, outcome, hasFailedCall } = tried;
    const { search, pick, isStrict } = this.options;
    const trial = {
      search,
      form,
      acknowledged: owed.ids.length,
      hasLostPage: built.hasLostPage,
      hasFailedCall,
      ...(this.earlierCrash !== undefined && { isAfterRestart: true }),
      ...(!built.isPowerLoss && !this.earlierCrash?.isPowerLoss && { isKill: true }),
      outcome,
    };
    const details = outcome.is === 'kept' ? {} : { ...(await this.#explain(tried)), pick, isStrict };
    if (outcome.is === 'kept' && outcome.text !== undefined) this.findings.limits.add(outcome.text);
    this.findings.hasNote ||= isNote(trial);
    const folder = this.#isKnown(tried) ? undefined : await this.#keep(tried);
    if (outcome.is !== 'kept' && !isNote(trial)) this.findings.known.add(sortOf(tried));
    observed.trial.record(this.stage.servers.run, { ...trial, ...details, ...(folder !== undefined && { folder }) });
  }

  /** A store that is only slow would pass for one that does not serve, and where that is waived, its losses would go unseen. */
  async #tryFirst(choice: StateChoice): Promise<Tried> {
    const { findings } = this;
    const beganMs = performance.now();
    const tried = await this.#try(choice, this.#patienceMs, true);
    if (tried.outcome.is === 'kept')
      findings.slowestMs = Math.max(findings.slowestMs ?? 0, performance.now() - beganMs);
    return tried;
  }

  get #patienceMs(): number {
    const { settleMs } = this.stage.servers.run;
    return Math.min(
      settleMs,
      Math.max(durations.crashPoints.firstTryMs(settleMs), 3 * (this.findings.slowestMs ?? settleMs)),
    );
  }

  async #try(choice: StateChoice, patienceMs: number, isFirst = false): Promise<Tried> {
    const { servers, writer } = this.stage;
    const { sets } = servers.run.view(Data);
    const built = await servers.ask('build', choice);
    const owed = owedBy(servers.driver, this.recorded, built);
    const hasFailedCall = this.recorded.failures.length > 0;
    const outcome = await tryState(this.stage, {
      owed,
      // What a read had invented before the search is no crash's doing, and has its own finding.
      wasSent: (item) =>
        writer.hasSent(item) || sets.some((set) => set.writeOf(item) !== undefined || set.copy().invented.has(item)),
      absent: built.absent,
      patienceMs,
      isServerless: this.recorded.isServerless,
      isLossKnown: isFirst && this.findings.knows({ built, hasFailedCall, outcome: { is: 'lost' } }),
    });
    return { choice, built, owed, outcome, hasFailedCall };
  }

  /** Gives what is left of a failure after the controls, or undefined if it proves nothing. */
  async #confirm(first: Tried): Promise<Tried | undefined> {
    const { choice, built, outcome } = first;
    const { settleMs } = this.stage.servers.run;
    const excuse = this.#excuseFor(first);
    if (excuse !== undefined) return this.#leaveUnjudged(excuse);
    const isLacking = outcome.is === 'lost' || outcome.is === 'garbled';
    const isCertain = outcome.is === 'invented' || (isLacking && !this.#mayLag(built));
    const again = isCertain
      ? first
      : await this.#try(
          choice,
          built.absent === undefined ? settleMs : durations.crashPoints.withoutLeaderMs(settleMs),
        );
    const excuseAgain = this.#excuseFor(again);
    if (excuseAgain !== undefined) return this.#leaveUnjudged(excuseAgain);
    if (again.outcome.is === 'kept') return again;
    expectFastMachine(again.outcome);
    if (again.outcome.is === 'silent') await this.#expectServiceAsBefore(again.outcome);
    const isBeyondTiming = isCertain || again.outcome.is === 'refused';
    if (built.absent === undefined)
      return this.#blame(isBeyondTiming && built.isPowerLoss ? await this.#simplest(again) : again);
    if (await this.#isDueToPowerLoss(again, built.absent)) return again;
    return this.#leaveUnjudged(
      'at some instants the followers alone showed fewer writes than their disks may have held',
    );
  }

  /** @throws ClientRemembers */
  async #expectServiceAsBefore(silence: StartOutcome): Promise<void> {
    const { ask, run } = this.stage.servers;
    // Such a client may word its refusal in another way.
    if (remembers(this.stage.servers)) throw new ClientRemembers(silence.text);
    await ask('restore');
    const { is, text } = await tryState(this.stage, {
      owed: NOTHING_OWED,
      wasSent: () => true,
      patienceMs: run.settleMs,
    });
    if (is === 'silent') throw new ClientRemembers(text);
  }

  /** The control for a state without the leader. A follower may hold a write, and show it only when its fixed leader is back. */
  async #isDueToPowerLoss({ choice, outcome }: Tried, leader: string): Promise<boolean> {
    const { ask, driver, run } = this.stage.servers;
    const { items = [] } = outcome;
    const afterLoss = await ask('copiesOf', items, leader);
    const killed = await this.#try({ ...choice, rule: 'nothing' }, durations.crashPoints.withoutLeaderMs(run.settleMs));
    if (killed.outcome.is !== 'kept') return false;
    const { fixedLeader, quorum = 1 } = asReplicated(driver) ?? {};
    if (fixedLeader === undefined || outcome.is !== 'lost') return true;
    const afterKill = await ask('copiesOf', items, leader);
    return afterLoss.some((copies, nth) => copies < quorum - 1 && (afterKill[nth] ?? 0) >= quorum - 1);
  }

  /**
   * A driver's `start` is made for a node with its old data. On a disk that is still being filled, the node may
   * refuse to start or begin a cluster of its own. It only must not take a part of its copy for the whole.
   */
  #excuseFor({ built, owed, outcome }: Tried): string | undefined {
    const { is, items = [] } = outcome;
    const { replaced } = this.recorded;
    const hasPart = (is === 'lost' || is === 'garbled' || is === 'behind') && items.length < owed.ids.length;
    if (replaced !== undefined && built.untilMs <= replaced.filledMs && !hasPart && is !== 'invented' && is !== 'kept')
      return `${replaced.node} did not recover from some crashes before it had its copy, which an operator would make again`;
    // The error of such a client may be that of the node which is down, and then hides its refusal.
    if (is === 'silent' && built.absent !== undefined && remembers(this.stage.servers))
      return 'on some states without the leader no read was answered, which may be due to the client';
    if (isOutage(outcome) && mayNeedOperator(this.stage.servers.driver))
      return 'on some states the nodes did not form a quorum by themselves, which a dynamic quorum need not';
    return undefined;
  }

  #leaveUnjudged(limit: string): undefined {
    this.findings.limits.add(limit);
    return undefined;
  }

  /** A finding is easier to believe if a kill or a plain power loss at the same instant shows it too. */
  async #simplest(tried: Tried): Promise<Tried> {
    for (const rule of ['nothing', 'everything', 'all data'] as const) {
      const simpler = await this.#try({ ...tried.choice, rule }, this.#patienceMs);
      if (simpler.outcome.is === tried.outcome.is && !this.#mayLag(simpler.built)) return simpler;
    }
    return tried;
  }

  /** A store that loses writes at any power loss does so after a failed call too, which is then not the cause. */
  async #blame(tried: Tried): Promise<Tried> {
    if (!tried.hasFailedCall || !tried.built.isPowerLoss) return tried;
    const { built, outcome } = await this.#try({ ...tried.choice, ifSynced: true }, this.#patienceMs);
    return outcome.is === tried.outcome.is ? { ...tried, built, hasFailedCall: false } : tried;
  }

  /** The property that a state breaks, if that is checked. */
  #brokenBy({ built, outcome, hasFailedCall }: Tried): string | undefined {
    const property = propertyOf({ hasFailedCall, hasLostPage: built.hasLostPage, outcome });
    return property !== undefined && this.stage.servers.run.isChecked(property) ? property : undefined;
  }

  #mayLag({ absent }: Built): boolean {
    const { driver } = this.stage.servers;
    const mayBeStale = 'staleReads' in driver && driver.staleReads === true;
    return mayBeStale || (absent !== undefined && absent === asReplicated(driver)?.fixedLeader);
  }

  async #explain({ choice, outcome }: Tried) {
    const refusing: [string] | [] = outcome.is === 'refused' && outcome.node !== undefined ? [outcome.node] : [];
    const { text, rule, ...explanation } = await this.stage.servers.ask('explain', choice, ...refusing);
    const [failure] = this.recorded.failures;
    const restart = this.earlierCrash && `${this.earlierCrash.text}; the store was started again to take writes`;
    const earlier = restart ?? failure;
    return {
      crash: earlier === undefined || text.includes(earlier) ? text : `${earlier}; later, ${text}`,
      rule: this.#mappings === undefined ? rule : `${rule}; ${this.#mappings}`,
      ...explanation,
    };
  }

  #failureOf({ built, owed, outcome, hasFailedCall }: Tried): Omit<FailedState, 'crash' | keyof Explanation> {
    const { is, items = [] } = outcome;
    return {
      search: this.options.search,
      isPowerLoss: built.isPowerLoss,
      failedCall: hasFailedCall ? this.recorded.failures[0] : undefined,
      isAfterRestart: this.earlierCrash !== undefined,
      symptom: symptomOf(outcome),
      written: [...new Set([...owed.ids, ...(is === 'garbled' ? items : [])])],
      keys: owedKeys(owed, keys).map(({ key, due, allowed }) => ({
        key,
        values: [...allowed.map(({ item }) => valueNamed(item?.slice(key.length + 1) ?? '')), ...(due ? [] : [''])],
      })),
      invented: is === 'invented' ? items.map((item) => item.replace(/^(k\d+)=.*/s, '$1')) : [],
    };
  }

  /** Keeps the state of a violation in the report, and says where. It gets a new name there, and only once it is complete. */
  async #keep(tried: Tried): Promise<string | undefined> {
    const { servers } = this.stage;
    const { reportFolder } = servers.run;
    const property = this.#brokenBy(tried);
    if (reportFolder === undefined || property === undefined) return undefined;
    const explanation = await this.#explain(tried);
    const { crash, rule } = explanation;
    const scratch = inReport(reportFolder, (report) => report.scratch());
    const folder = join(reportFolder, statesFolder, `${property}-${new Date().toISOString().replace(/[-:]/g, '')}`);
    try {
      await servers.ask('build', tried.choice);
      await servers.ask('keep', join(scratch, 'state'), [crash, rule], tried.owed.ids, tried.built.absent);
      await servers.driver.addProof?.(join(scratch, 'state'), { ...explanation, ...this.#failureOf(tried) });
      makeFolders(dirname(folder));
      renameSync(join(scratch, 'state'), folder);
      return folder;
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }
}
