import { play } from '../adapters/play.ts';
import { SimulatedSession } from '../adapters/simulated.ts';
import { diskFaultOf, placeName, type Sequence, type TableKind } from '../model/operations.ts';
import type { Answer, Request, Step } from '../model/steps.ts';

/** The first step in which a backend and the simulator differ. */
export interface Difference {
  readonly kind: string;
  readonly message: string;
  readonly index: number;
}

/** How the simulator has followed the steps of a backend. */
export interface Agreement {
  /** How many steps were alike. */
  readonly alike: number;
  readonly difference?: Difference;
}

/** Beyond so many killed tasks, trying both outcomes of each takes too long. */
const MOST_KILLS = 6;

/**
 * Plays a sequence on the simulator, and compares that with the steps of a backend. A killed task may have taken effect or not. The
 * comparison ends at the first race, whose outcome is open.
 * @param wasAlone no other tablet had loads meanwhile. Those sync the disk, so otherwise it also ends at the first fault of a disk
 */
export async function compareWithSimulator(
  sequence: Sequence,
  steps: readonly Step[],
  version: string,
  wasAlone = false,
): Promise<Agreement> {
  const kills = steps.filter(
    ({ operation, exchanges }) => operation.do === 'kill' && operation.at !== 100 && exchanges.length > 0,
  );
  const isOpen = ({ operation }: Step): boolean =>
    operation.do === 'race' || (!wasAlone && diskFaultOf(operation) !== undefined);
  const end = steps.findIndex((step) => isOpen(step) || step === kills[MOST_KILLS]);
  const compared = end < 0 ? steps : steps.slice(0, end);
  let best: Agreement = { alike: -1 };
  for (const survivals of outcomesOf(kills.slice(0, MOST_KILLS))) {
    const simulated = await play(new SimulatedSession(sequence, { version, survivals }), sequence);
    const agreement = agreementOf(sequence, compared, simulated);
    if (agreement.difference === undefined) return agreement;
    if (agreement.alike > best.alike) best = agreement;
  }
  return best;
}

function outcomesOf([first, ...rest]: readonly Step[]): readonly (readonly boolean[])[] {
  if (first === undefined) return [[]];
  const own = wasKilled(first) ? [true, false] : [true];
  return outcomesOf(rest).flatMap((later) => own.map((each) => [each, ...later]));
}

function wasKilled({ exchanges }: Step): boolean {
  return exchanges.some(({ answer }) => answer.status === 'killed');
}

function agreementOf(table: TableKind, steps: readonly Step[], simulated: readonly Step[]): Agreement {
  for (const [alike, step] of steps.entries()) {
    const other = simulated[alike];
    const expected = new Map(other && factsOf(table, other).map(([name, about, value]) => [`${name} ${about}`, value]));
    for (const [name, about, value] of factsOf(table, wasKilled(step) ? { ...step, exchanges: [] } : step)) {
      const wanted = expected.get(`${name} ${about}`);
      if (value === wanted) continue;
      const message = `${name} of ${about}: the backend has ${value}, the simulator ${wanted ?? 'none'}`;
      return { alike, difference: { kind: `${name} after ${step.operation.do}`, message, index: step.index } };
    }
  }
  return { alike: steps.length };
}

type Fact = readonly [name: string, about: string, value: string];

/** With primary keys, the sizes of files decide what a compaction merges, so rowsets and files are not counted. */
function factsOf({ keys }: TableKind, { exchanges, replicas }: Step): readonly Fact[] {
  const counts = keys === 'duplicate';
  // A publication does not wait until its primary keys are applied, if one of its tablets is an unfilled shadow.
  const isEarly = (request: Request): boolean =>
    !counts && request.do === 'publish' && replicas.some(({ on, query }) => on === request.on && !query);
  const facts = (about: string, values: Readonly<Record<string, unknown>>): Fact[] =>
    Object.entries(values).map(([name, value]) => [name, about, String(value ?? 'none') || 'none']);
  return [
    ...exchanges.flatMap(({ request, answer }, nth) =>
      facts(`${request.do}${nth > 0 ? ` ${nth + 1}` : ''}`, {
        ...toldBy(isEarly(request) ? { status: answer.status } : answer),
        ...(counts && { files: answer.files }),
      }),
    ),
    ...facts('the tablet', { replicas: replicas.map(placeName) }),
    ...replicas.flatMap((each) =>
      facts(placeName(each), {
        ...{ version: each.version, gap: each.hasGap, disk: each.disk, 'oldest readable version': each.oldest },
        ...{ query: each.query?.status, rows: each.query?.rows },
        ...(counts && { rowsets: each.rowsets, 'row count': each.rowCount }),
      }),
    ),
  ];
}

function toldBy({ status, claims, stored, rows }: Answer) {
  const versions = claims?.map((each) => `${placeName(each)} at ${each.version}`);
  return { status, versions, acknowledgements: stored?.map(placeName), rows };
}
