/**
 * Finds the smallest set of proposals that ends each harm, by repeating its scenario on the changed compose file, which
 * starts from empty volumes. That set is then rehearsed on a copy of the unchanged cluster that has data.
 */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TargetError } from '../../../adapters/adapter.ts';
import { DataError } from '../../../fixtures/errors.ts';
import { Guard } from '../../host/processes/guard.ts';
import { loadCompose, loadWithRunbooks } from '../compose/open.ts';
import { harmOf } from '../runner/harms.ts';
import type { TargetOptions } from '../runner/target.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { undisturbedName } from '../stores/procedures/scenarios.ts';
import { Bench, type Repeat } from './bench.ts';
import { type Harm, hasUnacceptedLoss, isLoss } from './harms.ts';
import { type Migration, migrationOf } from './migration.ts';
import { availabilityOf, type Speed, speedOf } from './price.ts';
import { APPLYING, rehearsalOf, UNDOING } from './rehearsal.ts';
import { nodesOf, type Proposal, saferFile } from './saferFile.ts';
import type { TrialSite } from './site.ts';

/** A harm may stay away once by chance. */
const REPEATS = 2;

/** What trials need of the command. */
export interface TrialOptions extends Pick<TargetOptions, 'nemesis'> {
  isOver(): boolean;
  /** Gets what is being done, in words. */
  onStep(text: string): void;
  /** The fixed scenario of this name in the search. */
  named(name: string | undefined): SystemScenario | undefined;
}

/** What the cluster costs with some proposals. */
export interface Price {
  readonly speed?: Speed | undefined;
  /** When writes stop. */
  readonly availability?: string | undefined;
}

/** The titles of some proposals as one. */
export const titleOf = (proposals: readonly Proposal[]): string => proposals.map(({ title }) => title).join(', ');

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

/** Keeps one cluster open, for as long as the same proposals are tried. */
export class Trials {
  readonly #folder = mkdtempSync(join(tmpdir(), 'tabletproof-'));
  /** It removes the folder, also if the kit is killed. */
  readonly #guard = new Guard(this.#folder);
  #filesWritten = 0;
  /** By the text of a file, what has gone wrong in each scenario that it was tried with. */
  readonly #problems = new Map<string, Map<unknown, Problem | undefined>>();
  #open: { readonly file: string; readonly bench: Promise<Bench> } | undefined;

  constructor(
    private readonly site: TrialSite,
    private readonly options: TrialOptions,
  ) {}

  /** What still goes wrong with these proposals. Undefined if the harm stays away. */
  async problemWith(proposals: readonly Proposal[], harm: Harm): Promise<Problem | undefined> {
    const file = saferFile(this.site, proposals);
    const known = this.#problems.get(file) ?? new Map<unknown, Problem | undefined>();
    const key = harm.name ?? harm;
    this.#problems.set(file, known);
    this.options.onStep(`trying ${titleOf(proposals)} ${harm.when}`);
    if (!known.has(key)) known.set(key, await this.#repeat(proposals, harm).catch(problemOfFailure));
    return known.get(key);
  }

  /** What goes wrong when a migration is applied to a cluster that has data, or is taken back. */
  async problemOfRehearsing(migration: Migration): Promise<Problem | undefined> {
    // A change of the application's own settings touches no server.
    if (migration.proposals.flatMap(nodesOf).length === 0) return undefined;
    await this.#closeBench();
    return this.#rehearse(migration).catch(problemOfFailure);
  }

  /** It uses the cluster up. What cannot be measured is absent. */
  async priceOf(proposals: readonly Proposal[], withAvailability: boolean): Promise<Price> {
    this.options.onStep(`measuring the price of ${titleOf(proposals) || 'the file as it is'}`);
    try {
      const store = await (await this.#benchWith(proposals)).store();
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
    const bench = await this.#benchWith(proposals);
    // Another quorum has other fixed scenarios.
    const scenario = bench.named(harm.name) ?? harm.scenario ?? this.options.named(harm.name);
    if (scenario === undefined) return { is: 'not tried', text: 'its scenario cannot be repeated' };
    for (let repeats = 0; repeats < REPEATS; repeats += 1) {
      const problem = problemOf(await bench.repeat(scenario), harm);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  async #rehearse(migration: Migration): Promise<Problem | undefined> {
    const { isOver, onStep } = this.options;
    if (isOver()) return TIME_OVER;
    const { cluster, runbooks } = await rehearsalOf(this.site.cluster, migration, (some) => this.#write(some));
    const open = await loadWithRunbooks(cluster, runbooks, this.site.blueprint);
    const bench = await Bench.open(open, { nemesis: 'none', isOver });
    try {
      for (const name of [APPLYING, UNDOING]) {
        onStep(`rehearsing the change on a cluster that has data: ${name}`);
        const scenario = bench.named(undisturbedName(name));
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

  async #benchWith(proposals: readonly Proposal[]): Promise<Bench> {
    const file = saferFile(this.site, proposals);
    if (this.#open?.file === file) return this.#open.bench;
    await this.#closeBench();
    const { nemesis, isOver } = this.options;
    if (isOver()) throw new TargetError('unable', 'the time was over');
    const merged = proposals.length > 0 ? [this.#write(migrationOf(this.site, proposals).proposals)] : [];
    const target = [...this.site.cluster.files.paths, ...merged].join(',');
    this.#open = { file, bench: loadCompose(target).then((open) => Bench.open(open, { nemesis, isOver })) };
    return this.#open.bench;
  }

  async #closeBench(): Promise<void> {
    const bench = await this.#open?.bench.catch(() => undefined);
    this.#open = undefined;
    await bench?.close();
  }
}

/**
 * A changed file that Compose refuses, or whose cluster does not come up, is the result of its trial.
 * @throws any other error.
 */
function problemOfFailure(error: unknown): Problem {
  if (error instanceof TargetError || error instanceof DataError) return { is: 'not tried', text: error.message };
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
