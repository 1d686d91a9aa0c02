import type { Repetition } from '../../../../engine/search/index.ts';
import { type CaseOptions, type CaseResult, type FindingStatus, searchCases } from '../../../../engine/search/index.ts';
import type { Sighting } from './round.ts';
import type { BackendCase, BackendCaseFailure, BackendRun, BackendSetup } from './target.ts';
import { backendTarget } from './target.ts';

/** One kind of failure or difference, with its shortest sequence. */
export interface BackendFinding extends Sighting {
  readonly status: FindingStatus;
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

/** How a finding bears on the verdict. */
export function standingOf({ status }: BackendFinding): FindingStatus {
  return status;
}

/** The result of the search loop, in the terms of a backend's report. */
export function backendResultOf({
  runs,
  steps,
  counts,
  exercised,
  findings,
  interrupted,
}: CaseResult<BackendCase, BackendCaseFailure>): BackendResult {
  return {
    ...{ runs, operations: steps, alike: counts.alike ?? 0, exercised: new Map(Object.entries(exercised)) },
    findings: findings.map(({ failure, run, foundSize, scenario: _, ...rest }) => ({
      ...failure,
      ...rest,
      foundRun: run,
      foundLength: foundSize,
    })),
    ...(interrupted && { interrupted }),
  };
}

/** How backends are searched. */
export type BackendSearch = BackendSetup & CaseOptions<BackendCase, BackendRun, BackendCaseFailure>;

/** Generates sequences, runs them on backends, and shrinks what fails or differs. */
export async function searchBackends(search: BackendSearch): Promise<BackendResult> {
  return backendResultOf(await searchCases(backendTarget(search), search));
}
