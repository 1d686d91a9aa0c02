import { TargetError } from '../../../../adapters/adapter.ts';
import type { BackendGroup } from '../adapters/session.ts';
import { drawRound } from './draw.ts';
import { isCaseOf, type KnownBackendBug } from './known.ts';
import { DIFFERENCE, isAlike, type Round, runRound, type Sighting, sightingsIn } from './round.ts';
import { lengthOf, type Repetition, repeat, Shrinker } from './shrink.ts';

/** So many tablets share each kill and sweep, which take seconds. */
const ROUND_SIZE = 96;
/** The share of the time after which the search ends, by what is to be shrunk then. */
const searchShares = { nothing: 0.85, difference: 0.75, failure: 0.4 };

/** How backends are searched. */
export interface BackendSearch {
  readonly group: BackendGroup;
  readonly seed: number;
  /** How many sequences. */
  readonly runs: number;
  /** The share of the time that has passed. */
  readonly spent: () => number;
  /** How many candidates may be tried for each finding. */
  readonly shrink: number;
  readonly bail?: boolean | undefined;
  readonly known: readonly KnownBackendBug[];
  /** Told whenever the result has changed, and of the round that has changed it. */
  readonly onProgress?: (soFar: BackendResult, round?: Round) => void;
}

/** One kind of failure or difference, with its shortest sequence. */
export interface BackendFinding extends Sighting {
  readonly times: number;
  readonly foundRun: number;
  readonly foundLength: number;
  readonly shrinkExecutions: number;
  readonly repetition?: Repetition;
  /** The title of the known bug that it is. */
  readonly known?: string | undefined;
}

/** What a search has shown. */
export interface BackendResult {
  runs: number;
  /** Those that were sent. Reports, and the queries after each operation, are not counted. */
  operations: number;
  /** In so many of them the simulator agrees. */
  alike: number;
  readonly exercised: Map<string, number>;
  readonly findings: BackendFinding[];
  interrupted?: { readonly fault: string; readonly message: string };
}

/** How a finding bears on the verdict. One that is `untried` may be an accident of timing, and there was no time to run it again. */
export function standingOf({ property, known, mayBeTiming, repetition }: BackendFinding) {
  if (property === DIFFERENCE) return 'note';
  if (known !== undefined) return 'known';
  if (!mayBeTiming || (repetition?.failures ?? 0) > 0) return 'violation';
  return repetition?.runs ? 'unconfirmed' : 'untried';
}

/** Draws sequences, runs them on backends, and shrinks what fails or differs. */
export async function searchBackends(search: BackendSearch): Promise<BackendResult> {
  const result: BackendResult = { runs: 0, operations: 0, alike: 0, exercised: new Map(), findings: [] };
  try {
    for (let round = 0; result.runs < search.runs && search.spent() < searchShare(search, result); round += 1) {
      await searchRound(search, result, round);
      await revise(search, result, 'untried', repeated);
    }
    await revise(search, result, 'violation', shrunk);
    await revise(search, result, 'note', shrunk);
  } catch (error) {
    if (!(error instanceof TargetError) || result.runs === 0) throw error;
    result.interrupted = { fault: error.fault, message: error.message };
  }
  return result;
}

function searchShare({ bail }: BackendSearch, { findings }: BackendResult): number {
  const standings = findings.map(standingOf);
  if (standings.includes('violation')) return bail ? 0 : searchShares.failure;
  return standings.includes('note') ? searchShares.difference : searchShares.nothing;
}

async function searchRound(search: BackendSearch, result: BackendResult, nth: number): Promise<void> {
  const share = searchShare(search, result);
  const knownAs = (sighting: Sighting) => search.known.find((bug) => isCaseOf(sighting, bug))?.title;
  const stage = {
    ...(search.bail && { isEnough: (failure: Sighting) => knownAs(failure) === undefined }),
    group: search.group,
    exercised: result.exercised,
    isOver: () => search.spent() >= share,
  };
  const round = await runRound(stage, drawRound(search.seed, nth, Math.min(ROUND_SIZE, search.runs - result.runs)));
  for (const sighting of sightingsIn(round)) {
    const run =
      result.runs +
      1 +
      Math.max(
        0,
        round.played.findIndex(({ sightings }) => sightings.includes(sighting)),
      );
    note(result, sighting, run, knownAs(sighting));
  }
  for (const { steps, alike } of round.played) {
    result.runs += 1;
    result.operations += steps.length;
    result.alike += alike;
  }
  search.onProgress?.(result, round);
}

function note({ findings }: BackendResult, sighting: Sighting, foundRun: number, known: string | undefined): void {
  const before = findings.find((each) => isAlike(each, sighting) && each.known === known);
  const times = (before?.times ?? 0) + 1;
  const found = { ...sighting, known, times, foundRun, foundLength: lengthOf(sighting), shrinkExecutions: 0 };
  if (before === undefined) return void findings.push(found);
  // An accident of timing must not stand for a later failure of its kind.
  const isBetter = before.repetition ? before.repetition.failures === 0 : lengthOf(found) < lengthOf(before);
  findings[findings.indexOf(before)] = isBetter ? found : { ...before, times };
}

async function revise(
  search: BackendSearch,
  result: BackendResult,
  standing: ReturnType<typeof standingOf>,
  change: (search: BackendSearch, finding: BackendFinding) => Promise<BackendFinding>,
): Promise<void> {
  const chosen = result.findings.filter((each) => standingOf(each) === standing);
  for (const finding of chosen.sort((one, other) => lengthOf(one) - lengthOf(other))) {
    result.findings[result.findings.indexOf(finding)] = await change(search, finding);
    search.onProgress?.(result);
  }
}

function stageOf({ group, spent }: BackendSearch) {
  return { group, isOver: () => spent() >= 1 };
}

async function repeated(search: BackendSearch, finding: BackendFinding): Promise<BackendFinding> {
  return { ...finding, repetition: await repeat(stageOf(search), finding) };
}

async function shrunk(search: BackendSearch, finding: BackendFinding): Promise<BackendFinding> {
  if (search.shrink === 0) return finding;
  const repetition = finding.repetition ?? (await repeat(stageOf(search), finding));
  const shrinker = new Shrinker(stageOf(search), finding, repetition, search.shrink);
  await shrinker.run();
  return { ...finding, ...shrinker.best, repetition, shrinkExecutions: shrinker.executions };
}
