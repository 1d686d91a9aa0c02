/*
 * Restarts a store on each crash state that it is given, and records in the history whether the store kept its
 * acknowledged writes. To avoid false alarms, a state that fails counts only after these controls:
 *
 * - What may be a matter of time or of a busy port must happen again, on the state built anew and with more time.
 * - A store that answers no read must still do so on the folders with which the search began. Otherwise the cause is
 *   its client, which has seen a later state. If the client is known to refuse such stores, silence never counts.
 * - Without the leader, the followers must show all writes after a mere kill. If the leader is fixed, a lacking id
 *   must also be in their files after that kill, and not after the power loss.
 */

import { renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { scratchBeside } from '../../../../fixtures/files.ts';
import { formOfText } from '../../../../model/util/sampling.ts';
import { statesFolder } from '../../../../reports/cases/histories.ts';
import type { Built, StateChoice } from '../driver/crashPoints.ts';
import { asReplicated } from '../driver/design.ts';
import type { FailedState } from '../driver/library.ts';
import { Data } from '../state/data.ts';
import { someOf } from '../state/dataset.ts';
import { mayNeedOperator } from './design.ts';
import { remembers } from './memory.ts';
import type { Stage } from './moments.ts';
import { isNote, type Outcome, observed, propertyOf } from './observations.ts';
import { acknowledgedBy, type Recorded } from './recorder.ts';
import { ClientRemembers } from './servers.ts';
import type { SearchOptions } from './step.ts';
import { tryState } from './trial.ts';

/** A state, with what the store made of it. */
interface Tried {
  readonly choice: StateChoice;
  readonly built: Built;
  readonly acknowledged: readonly string[];
  readonly outcome: Outcome;
  readonly hasFailedCall: boolean;
}

/** What the judges of one search have in common. */
export class Findings {
  /** A sentence for each thing that cannot be judged. */
  readonly limits = new Set<string>();
  hasNote = false;
  /** The longest that a state has taken on which the store has kept its writes. */
  slowestMs: number | undefined;
  /** Whether a state has broken DK-3. The search goes on for worse, and spends no time on further such states. */
  hasRefusedGap = false;
}

/** The judge of one recording. */
export class Judge {
  /** Says which changes the states lack; undefined if they lack none. */
  readonly #mappings: string | undefined;

  constructor(
    private readonly stage: Stage,
    private readonly options: SearchOptions,
    private readonly recorded: Recorded,
    private readonly findings: Findings,
  ) {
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
  async judge(choice: StateChoice, failedForm?: string): Promise<{ form: string; outcome: Outcome } | undefined> {
    const { ask, driver, run } = this.stage.servers;
    // One note is enough, and each would cost the wait for a store that does not serve.
    if (this.findings.hasNote && acknowledgedBy(driver, this.recorded, await ask('build', choice)).length === 0)
      return undefined;
    const first = await this.#tryFirst(choice);
    if (this.findings.hasRefusedGap && this.#brokenBy(first) === 'DK-3')
      return { form: failedForm ?? first.built.form, outcome: first.outcome };
    const tried = this.#brokenBy(first) === undefined ? first : await this.#confirm(first);
    if (tried === undefined) return undefined;
    const { built, acknowledged, outcome, hasFailedCall } = tried;
    const { search, pick, isStrict } = this.options;
    const form = failedForm ?? first.built.form;
    const trial = {
      search,
      form,
      acknowledged: acknowledged.length,
      hasLostPage: built.hasLostPage,
      hasFailedCall,
      outcome,
    };
    const details = outcome.is === 'kept' ? {} : { ...(await this.#explain(tried)), pick, isStrict };
    if (outcome.is === 'kept' && outcome.text !== undefined) this.findings.limits.add(outcome.text);
    this.findings.hasNote ||= isNote(trial);
    this.findings.hasRefusedGap ||= this.#brokenBy(tried) === 'DK-3';
    const folder = await this.#keep(tried);
    observed.trial.record(run, { ...trial, ...details, ...(folder !== undefined && { folder }) });
    return { form, outcome };
  }

  /** A store that is only slow would pass for one that does not serve, and where that is waived, its losses would go unseen. */
  async #tryFirst(choice: StateChoice): Promise<Tried> {
    const { findings } = this;
    const beganMs = performance.now();
    const tried = await this.#try(choice, this.#patienceMs);
    if (tried.outcome.is === 'kept')
      findings.slowestMs = Math.max(findings.slowestMs ?? 0, performance.now() - beganMs);
    return tried;
  }

  get #patienceMs(): number {
    const { settleMs } = this.stage.servers.run;
    return Math.min(settleMs, Math.max(settleMs / 5, 3 * (this.findings.slowestMs ?? settleMs)));
  }

  async #try(choice: StateChoice, patienceMs: number): Promise<Tried> {
    const { servers, writer } = this.stage;
    const { ids } = servers.run.view(Data);
    const built = await servers.ask('build', choice);
    const acknowledged = acknowledgedBy(servers.driver, this.recorded, built);
    const wasSent = (id: string): boolean => writer.hasSent(id) || ids.writeOf(id) !== undefined;
    const outcome = await tryState(this.stage, { acknowledged, wasSent, absent: built.absent, patienceMs });
    return { choice, built, acknowledged, outcome, hasFailedCall: this.recorded.failures.length > 0 };
  }

  /** Gives what is left of a failure after the controls, or undefined if it proves nothing. */
  async #confirm(first: Tried): Promise<Tried | undefined> {
    const { choice, built, outcome } = first;
    const { settleMs } = this.stage.servers.run;
    const excuse = this.#excuseFor(first);
    if (excuse !== undefined) return this.#leaveUnjudged(excuse);
    const isLacking = outcome.is === 'lost' || outcome.is === 'garbled';
    const isCertain = outcome.is === 'invented' || (isLacking && !this.#mayLag(built));
    const again = isCertain ? first : await this.#try(choice, built.absent === undefined ? settleMs : settleMs / 2);
    const excuseAgain = this.#excuseFor(again);
    if (excuseAgain !== undefined) return this.#leaveUnjudged(excuseAgain);
    if (again.outcome.is === 'kept') return again;
    if (again.outcome.is === 'silent') await this.#expectServiceAsBefore(again.outcome);
    if (built.absent === undefined)
      return isCertain && built.isPowerLoss ? this.#blame(await this.#simplest(again)) : again;
    if (await this.#isDueToPowerLoss(again, built.absent)) return again;
    return this.#leaveUnjudged(
      'at some instants the followers alone showed fewer writes than their disks may have held',
    );
  }

  /** @throws ClientRemembers */
  async #expectServiceAsBefore(silence: Outcome): Promise<void> {
    const { ask, run } = this.stage.servers;
    // Such a client may word its refusal in another way.
    if (remembers(this.stage.servers)) throw new ClientRemembers(run, silence.text);
    await ask('restore');
    const { is, text } = await tryState(this.stage, {
      acknowledged: [],
      wasSent: () => true,
      patienceMs: run.settleMs,
    });
    if (is === 'silent') throw new ClientRemembers(run, text);
  }

  /** The control for a state without the leader. A follower may hold a write, and show it only when its fixed leader is back. */
  async #isDueToPowerLoss({ choice, outcome }: Tried, leader: string): Promise<boolean> {
    const { ask, driver, run } = this.stage.servers;
    const { items = [] } = outcome;
    const afterLoss = await ask('copiesOf', items, leader);
    const killed = await this.#try({ ...choice, rule: 'nothing' }, run.settleMs / 2);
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
  #excuseFor({ built, acknowledged, outcome }: Tried): string | undefined {
    const { is, items = [] } = outcome;
    const { replaced } = this.recorded;
    const hasPart = (is === 'lost' || is === 'garbled' || is === 'behind') && items.length < acknowledged.length;
    if (replaced !== undefined && built.untilMs <= replaced.filledMs && !hasPart && is !== 'invented' && is !== 'kept')
      return `${replaced.node} did not recover from some crashes before it had its copy, which an operator would make again`;
    // The error of such a client may be that of the node which is down, and then hides its refusal.
    if (is === 'silent' && built.absent !== undefined && remembers(this.stage.servers))
      return 'on some states without the leader no read was answered, which may be due to the client';
    if ((is === 'silent' || is === 'refused') && mayNeedOperator(this.stage.servers.driver))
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
    const { outcome } = await this.#try({ ...tried.choice, ifSynced: true }, this.#patienceMs);
    return { ...tried, hasFailedCall: outcome.is !== tried.outcome.is };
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

  async #explain({ choice }: Tried) {
    const { text, rule, operations } = await this.stage.servers.ask('explain', choice);
    const [failure] = this.recorded.failures;
    return {
      crash: failure === undefined || text.includes(failure) ? text : `${failure}; later, ${text}`,
      rule: this.#mappings === undefined ? rule : `${rule}; ${this.#mappings}`,
      operations,
    };
  }

  #failureOf({
    built,
    acknowledged,
    outcome,
    hasFailedCall,
  }: Tried): Omit<FailedState, 'crash' | 'rule' | 'operations'> {
    const { is, items = [] } = outcome;
    return {
      search: this.options.search,
      isPowerLoss: built.isPowerLoss,
      failedCall: hasFailedCall ? this.recorded.failures[0] : undefined,
      symptom: is === 'lost' ? is : is === 'garbled' || is === 'invented' ? 'garbled' : 'unreadable',
      written: [...new Set([...acknowledged, ...(is === 'garbled' ? items : [])])],
      invented: is === 'invented' ? items : [],
    };
  }

  /** Keeps the state of a violation in the report, and says where. The report may be replaced meanwhile, so the state is made beside it. */
  async #keep(tried: Tried): Promise<string | undefined> {
    const { servers } = this.stage;
    const { reportFolder } = servers.run;
    const property = this.#brokenBy(tried);
    if (reportFolder === undefined || property === undefined) return undefined;
    const explanation = await this.#explain(tried);
    const { crash, rule } = explanation;
    const scratch = scratchBeside(reportFolder);
    const folder = join(reportFolder, statesFolder, `${property}-${new Date().toISOString().replace(/[-:]/g, '')}`);
    try {
      await servers.ask('build', tried.choice);
      await servers.ask('keep', join(scratch, 'state'), [crash, rule], tried.acknowledged, tried.built.absent);
      await servers.driver.addProof?.(join(scratch, 'state'), { ...explanation, ...this.#failureOf(tried) });
      makeFolders(dirname(folder));
      renameSync(join(scratch, 'state'), folder);
      return folder;
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }
}
