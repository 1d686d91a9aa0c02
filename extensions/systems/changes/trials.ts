/**
 * Finds the smallest set of proposals that ends each harm, by repeating its scenario on the changed compose file, which
 * starts from empty volumes. That set is then rehearsed on a copy of the unchanged cluster that has data.
 */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TargetError } from '../../../adapters/adapter.ts';
import { idWithinPart } from '../../../engine/search/index.ts';
import { DataError, messageOf } from '../../../fixtures/errors.ts';
import type { Migration } from '../../../reports/cases/changes.ts';
import { ComposeFailure } from '../../host/containers/compose.ts';
import { Guard } from '../../host/processes/guard.ts';
import { type ComposeSystem, loadStore } from '../compose/open.ts';
import { harmOf } from '../runner/harms.ts';
import type { TargetOptions } from '../runner/plannedTarget.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { undisturbedId } from '../stores/procedures/scenarios.ts';
import { Bench, type Repeat } from './bench.ts';
import { type Harm, hasUnacceptedLoss, isLoss } from './harms.ts';
import { invocationOf } from './migration/invocation.ts';
import { type MigrationPlan, planOf } from './migration/plan.ts';
import {
  APPLYING,
  expectPatchAsTried,
  type MigrationRehearsal,
  openRehearsed,
  UNDOING,
} from './migration/rehearsal.ts';
import { NoScript, scriptsOf } from './migration/script.ts';
import { availabilityOf, type Speed, speedOf } from './price.ts';
import { missingSetting } from './readBack.ts';
import { nodesOf, type Proposal, saferFile, titleOf } from './saferFile.ts';
import type { TrialSite } from './site.ts';

/** A harm may stay away once by chance. */
const REPEATS = 2;

/** What trials need of the command. */
export interface TrialOptions extends Pick<TargetOptions, 'nemesis'> {
  isOver(): boolean;
  /** Gets what is being done, in words. */
  onStep(text: string): void;
  /** The fixed scenario with this id in the search. */
  fixedScenario(id: string | undefined): SystemScenario | undefined;
}

/** What the cluster costs with some proposals. */
export interface Price {
  readonly speed?: Speed | undefined;
  /** When writes stop. */
  readonly availability?: string | undefined;
}

/** What has gone wrong in a trial. */
export interface Problem {
  readonly text: string;
  /**
   * Only `refuted` speaks against the proposals. With `another violation`, a trial against a loss has shown none, but
   * has broken another promise. With `not tried`, it has not come to its end.
   */
  readonly is: 'refuted' | 'another violation' | 'not tried';
}

const TIME_OVER: Problem = { is: 'not tried', text: 'the time was over' };

/** What has gone wrong when the scenario of a harm was repeated. Undefined if nothing has. */
export function problemOf({ violations, rows, obstacle }: Repeat, harm: Pick<Harm, 'kind'>): Problem | undefined {
  const loss = violations.find(({ kind }) => isLoss(kind));
  if (loss === undefined && rows.some(hasUnacceptedLoss))
    return { is: 'refuted', text: 'acknowledged writes are lost' };
  const violation = loss ?? violations[0];
  if (violation === undefined) return obstacle === undefined ? undefined : { is: 'not tried', text: obstacle };
  const isAnotherViolation = harm.kind === undefined && loss === undefined;
  return { is: isAnotherViolation ? 'another violation' : 'refuted', text: harmOf(violation.kind) ?? violation.kind };
}

/** A cluster with some proposals, and what it has told of itself. */
interface Opened {
  readonly bench: Bench;
  readonly seen: ComposeSystem['seen'];
}

/** The end of a rehearsal. A change of the application's own settings touches no server, and has neither. */
export interface Rehearsed {
  readonly migration?: Migration;
  readonly problem?: Problem;
}

/** Keeps one cluster open, for as long as the same proposals are tried. */
export class Trials {
  private readonly site: TrialSite;
  private readonly options: TrialOptions;
  readonly #folder = mkdtempSync(join(tmpdir(), 'tabletproof-'));
  /** It removes the folder, also if the kit is killed. */
  readonly #guard = new Guard(this.#folder);
  #filesWritten = 0;
  /** By the text of a file, what has gone wrong in each scenario that it was tried with. */
  readonly #problems = new Map<string, Map<unknown, Problem | undefined>>();
  #open: { readonly file: string; readonly opened: Promise<Opened> } | undefined;

  constructor(site: TrialSite, options: TrialOptions) {
    this.site = site;
    this.options = options;
  }

  /** What still goes wrong with these proposals. Undefined if the harm stays away. */
  async problemWith(proposals: readonly Proposal[], harm: Harm): Promise<Problem | undefined> {
    const file = saferFile(this.site, proposals);
    const known = this.#problems.get(file) ?? new Map<unknown, Problem | undefined>();
    const key = harm.scenarioId ?? harm;
    this.#problems.set(file, known);
    this.options.onStep(`trying ${titleOf(proposals)} ${harm.when}`);
    if (!known.has(key)) known.set(key, await this.#repeat(proposals, harm).catch(problemOfFailure));
    return known.get(key);
  }

  /** Writes the scripts of a migration, and runs them on a cluster that has data. */
  async rehearse(plan: MigrationPlan): Promise<Rehearsed> {
    if (plan.proposals.flatMap(nodesOf).length === 0) return {};
    await this.#closeBench();
    try {
      const { site } = this;
      const invocation = await invocationOf(site.cluster.files);
      const scripts = scriptsOf(site, invocation, plan);
      const rehearsal = { site, invocation, plan, scripts, folder: this.#folder, guard: this.#guard };
      await expectPatchAsTried(rehearsal, this.#write(plan.proposals));
      const problem = await this.#problemOfRehearsing(rehearsal);
      return problem === undefined ? { migration: scripts.migration } : { problem };
    } catch (error) {
      return { problem: problemOfFailure(error) };
    }
  }

  /** It uses the cluster up. What cannot be measured is absent. */
  async priceOf(proposals: readonly Proposal[], withAvailability: boolean): Promise<Price> {
    this.options.onStep(`measuring the price of ${titleOf(proposals) || 'the file as it is'}`);
    try {
      const store = await (await this.#openWith(proposals)).bench.store();
      const speed = store && (await speedOf(store));
      return { speed, availability: store && speed && withAvailability ? await availabilityOf(store) : undefined };
    } catch (error) {
      problemOfFailure(error);
      return {};
    } finally {
      await this.#closeBench();
    }
  }

  async close(): Promise<void> {
    await this.#closeBench().finally(() => this.#guard.close());
  }

  async #repeat(proposals: readonly Proposal[], harm: Harm): Promise<Problem | undefined> {
    const { bench, seen } = await this.#openWith(proposals);
    const missing = missingSetting(proposals, seen.first?.settings ?? new Map());
    if (missing !== undefined) return { is: 'not tried', text: missing };
    // Another quorum has other fixed scenarios.
    const { scenarioId: id } = harm;
    const found = bench.fixedScenario(id && idWithinPart(id)) ?? harm.scenario ?? this.options.fixedScenario(id);
    if (found === undefined) return { is: 'not tried', text: 'its scenario cannot be repeated' };
    // The bench has only the store that the scenario is for.
    const { part: _, ...scenario } = found;
    for (let repeats = 0; repeats < REPEATS; repeats += 1) {
      const problem = problemOf(await bench.repeat(scenario), harm);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  async #problemOfRehearsing(rehearsal: MigrationRehearsal): Promise<Problem | undefined> {
    const { isOver, onStep } = this.options;
    if (isOver()) return TIME_OVER;
    const bench = await Bench.open(() => openRehearsed(rehearsal), { nemesis: 'none', isOver });
    try {
      for (const name of rehearsal.scripts.migration.undoScript === undefined ? [APPLYING] : [APPLYING, UNDOING]) {
        onStep(`rehearsing the change on a cluster that has data: ${name}`);
        const scenario = bench.fixedScenario(undisturbedId(name));
        if (scenario === undefined) return { is: 'not tried', text: 'this store cannot rehearse a procedure' };
        const problem = problemOf(await bench.repeat(scenario), {});
        if (isOver()) return TIME_OVER;
        if (problem !== undefined) return { ...problem, text: `after ${name}, ${problem.text}` };
      }
      return undefined;
    } finally {
      await bench.close();
    }
  }

  /** Gives the path of a new file with these proposals. */
  #write(proposals: readonly Proposal[]): string {
    this.#filesWritten += 1;
    const path = join(this.#folder, `safer-${this.#filesWritten}.yaml`);
    writeFileSync(path, saferFile(this.site, proposals));
    return path;
  }

  async #openWith(proposals: readonly Proposal[]): Promise<Opened> {
    const file = saferFile(this.site, proposals);
    if (this.#open?.file === file) return this.#open.opened;
    await this.#closeBench();
    const { nemesis, isOver } = this.options;
    if (isOver()) throw new TargetError('unable', 'the time was over');
    const merged = proposals.length > 0 ? [this.#write(planOf(this.site, proposals).proposals)] : [];
    const target = [...this.site.cluster.files.paths, ...merged].join(',');
    const withBench = async (open: ComposeSystem) => ({
      bench: await Bench.open(open, { nemesis, isOver }),
      seen: open.seen,
    });
    this.#open = { file, opened: loadStore(target, this.site.cluster.files.store).then(withBench) };
    return this.#open.opened;
  }

  async #closeBench(): Promise<void> {
    const opened = await this.#open?.opened.catch(() => undefined);
    this.#open = undefined;
    await opened?.bench.close();
  }
}

/**
 * A change that no script can make, that Compose refuses, or whose cluster does not come up, is the result of its trial.
 * @throws any other error.
 */
function problemOfFailure(error: unknown): Problem {
  if ([TargetError, DataError, ComposeFailure, NoScript].some((kind) => error instanceof kind))
    return { is: 'not tried', text: messageOf(error) };
  throw error;
}

/** The result of the trials. */
export interface TrialsOutcome {
  readonly accepted: readonly Proposal[];
  /** The harms that stay away with all accepted proposals. */
  readonly ended: readonly Harm[];
  /** For each other harm that was tried: the last proposals that were tried on it, and what went wrong with them. */
  readonly stayed: ReadonlyMap<Harm, { readonly proposals: readonly Proposal[]; readonly problem: Problem }>;
}

/**
 * Tries on each harm what is accepted already, then each further proposal, and then all of them.
 * @param proposalsFor gives those that may help, the smallest first.
 */
export async function smallestChange(
  harms: readonly Harm[],
  proposalsFor: (harm: Harm) => readonly Proposal[],
  trials: Pick<Trials, 'problemWith'>,
  isOver: () => boolean,
): Promise<TrialsOutcome> {
  let accepted: readonly Proposal[] = [];
  const helped: Harm[] = [];
  const stayed = new Map<Harm, { proposals: readonly Proposal[]; problem: Problem }>();
  async function isEndedBy(proposals: readonly Proposal[], harm: Harm): Promise<boolean> {
    const problem = isOver() ? TIME_OVER : await trials.problemWith(proposals, harm);
    if (problem === undefined) stayed.delete(harm);
    // A trial that the time has cut short says nothing against its proposals.
    else if (isOver()) stayed.delete(harm);
    else stayed.set(harm, { proposals, problem });
    return problem === undefined;
  }
  for (const harm of harms) {
    const own = proposalsFor(harm);
    const further = own.filter((each) => !accepted.includes(each));
    const additions = [
      ...(further.length < own.length ? [[]] : []),
      ...further.map((each) => [each]),
      ...(further.length > 1 ? [further] : []),
    ];
    for (const added of additions) {
      if (!(await isEndedBy([...accepted, ...added], harm))) continue;
      accepted = [...accepted, ...added];
      helped.push(harm);
      break;
    }
  }
  // A later proposal may undo what an earlier one has gained.
  const ended: Harm[] = [];
  for (const harm of helped) if (isOver() || (await isEndedBy(accepted, harm))) ended.push(harm);
  return { accepted: ended.length > 0 ? accepted : [], ended, stayed };
}
