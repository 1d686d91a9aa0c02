import * as fc from 'fast-check';
import type { Profile } from '../../../../model/profile.ts';
import type { State } from '../../../../model/replication/state.ts';
import type { Command } from '../../../../model/scenario.ts';
import { type Exchange, printed } from '../../pasted/testing/printing.ts';
import type { Explanation } from '../explain.ts';
import type { Problem } from '../problem.ts';
import { destructiveIn } from './destructive.ts';
import { allStatements, exchangesOf, explainedText, faults, minutes, pasteOf, played, refusalOf } from './reference.ts';
import { isFresh, snapshotsText, trialOfSnapshots, withTroubledSnapshots } from './snapshots.ts';
import { histories, isTrueOf, unwellIn } from './stuck.ts';
import { hasTrueCause, trialOf } from './trial.ts';
import { isTrueOfLayout, trialOfLayout, withFullDisks, withUnevenBackends, withUnevenDisks } from './uneven.ts';
import { wrappings } from './wrappings.ts';

/** A text as people paste it, and the truth behind it. */
export interface Distorted {
  readonly text: string;
  readonly profile: Profile;
  /** Undefined where another trial judges problems of that kind. */
  isTrue(problem: Problem): boolean | undefined;
  /** "Healthy" would be false. */
  readonly isUnwell: boolean;
}

/** A cause is right if it was true at one of the moments. */
export function truthAt(...moments: readonly [State, ...State[]]): Pick<Distorted, 'profile' | 'isTrue'> {
  const isTrueAt = (state: State, problem: Problem): boolean =>
    problem.outlook.ends === 'by itself' && (problem.provisos ?? []).length === 0
      ? trialOf(withoutUntriedFaults(state), { problems: [problem] }).wrongCauses.length === 0
      : hasTrueCause(state, problem);
  return {
    profile: moments[0].profile,
    isTrue: (problem) => (problem.harm === 'uneven' ? undefined : moments.some((state) => isTrueAt(state, problem))),
  };
}

/** That a backend will fail at copying is in no view until a clone has failed. */
function withoutUntriedFaults(state: State): State {
  if (state.history.some((task) => task.state !== 'FINISHED')) return state;
  return played(
    state,
    state.backends.flatMap(({ name: backend }) =>
      (['failClones', 'stallClones'] as const).map((fault) => ({ do: fault, backend, on: false })),
    ),
  );
}

const dice = fc
  .noBias(fc.array(fc.nat(11), { minLength: 61, maxLength: 61 }))
  .map((thrown) => (nth: number) => thrown[nth % thrown.length] ?? 0);

/** Rows go as by `grep -v`, by `head`, or by hand. */
function thinned(exchange: Exchange, die: (nth: number) => number): readonly string[] {
  const ways = [
    exchange.rows.filter((row) => !row.includes('OK') && !row.includes('FINISHED')),
    exchange.rows.slice(0, 1 + die(1)),
    exchange.rows.filter((_, nth) => die(2 + nth) > 3),
  ];
  const rows = ways[die(0) % 6];
  const whole = printed(exchange, 'mysql', 'table');
  if (rows === undefined) return whole;
  const lines = printed({ ...exchange, rows }, 'mysql', die(0) < 6 ? 'table' : 'batch').slice(0, -2);
  return [...lines, ...(die(7) < 3 ? whole.slice(-2) : [''])];
}

function isUnwell(state: State): boolean {
  return (
    unwellIn(state).some((tablet) => !isTrueOf(state, tablet, 'load-not-published')) ||
    state.backends.some(({ id, alive }) => !alive && (state.holdings.get(id)?.size ?? 0) > 0)
  );
}

const viewsOf = (state: State): readonly Exchange[] => exchangesOf(state, allStatements(state));

/** Prints the nth answer of a text. */
function thinning(die: (nth: number) => number): (exchange: Exchange, at: number) => string {
  return (exchange, at) => `${thinned(exchange, (nth) => die(9 * at + nth)).join('\n')}\n`;
}

const withDroppedRows = fc.tuple(histories, dice).map(
  ([{ after }, die]): Distorted => ({
    ...truthAt(after),
    text: viewsOf(after).map(thinning(die)).join(''),
    isUnwell: isUnwell(after),
  }),
);

const withDroppedDisks = fc.tuple(fc.oneof(withUnevenBackends, withUnevenDisks, withFullDisks), dice).map(
  ([state, die]): Distorted => ({
    ...truthAt(state),
    text: viewsOf(state).map(thinning(die)).join(''),
    isUnwell: trialOfLayout(state, { problems: [] }, 'full').isStuck,
    isTrue: (problem) => isTrueOfLayout(state, problem),
  }),
);

const withDroppedJobs = fc.tuple(withTroubledSnapshots, dice).map(
  ([drawn, die]): Distorted => ({
    text: snapshotsText(drawn.cluster, thinning(die)),
    profile: drawn.cluster.state().profile,
    isUnwell: !isFresh(drawn.cluster),
    isTrue: (problem) => trialOfSnapshots(drawn, { problems: [{ ...problem, remedies: [] }] }).wrongCauses.length === 0,
  }),
);

/** Some minutes after an operator has started and mended all backends. */
function recovering(state: State): State {
  const commands = state.backends.flatMap(({ name: backend }): readonly Command[] => [
    { do: 'restartBackend', backend },
    { do: 'cancelDecommission', backend },
    ...faults.map((fault) => ({ do: fault, backend, on: false })),
  ]);
  return played(state, [...commands, minutes(5)]);
}

/** Each view is of the earlier moment, of the later one, of both or of none. Nothing in the text marks the change. */
const withMixedMoments = fc
  .tuple(histories, dice, fc.boolean())
  .map(([{ before, after }, die, recovers]): Distorted => {
    const moments = recovers ? ([after, recovering(after)] as const) : ([before, after] as const);
    const [old = [], recent = []] = moments.map((state, nth) =>
      viewsOf(state).filter((_, at) => die(30 * nth + at) < 7),
    );
    const shows = (statement: string): boolean => recent.some(({ sql }) => sql === statement);
    const [, now] = moments;
    const hasFailing = now.backends.some(({ alive, decommissioned }) => !alive || decommissioned);
    // A text whose later answers are all silent on the trouble cannot be told from one of a healthy cluster.
    const isShown =
      (shows('SHOW BACKENDS') && hasFailing) ||
      (shows("SHOW PROC '/statistic'") && isUnwell({ ...now, holdings: new Map() }));
    return { text: pasteOf([...old, ...recent]).toString(), ...truthAt(...moments), isUnwell: isShown };
  });

/** The error of a load, alone or with views. Where the reference would take the load, it is an error that the kit has never heard of. */
const withWrappedErrors = fc
  .tuple(histories, dice, fc.constantFrom(...Object.values(wrappings)))
  .map(([{ after }, die, wrap]): Distorted => {
    const [error = 'the brpc stub went astray'] = after.tables.flatMap((table) => refusalOf(after, table) ?? []);
    const views = pasteOf(viewsOf(after).filter((_, at) => die(2 + at) < 3 * (die(0) % 6)));
    return {
      text: die(1) < 6 ? `${wrap(error)}\n\n${views}` : `${views}${wrap(error)}\n`,
      ...truthAt(after),
      isUnwell: true,
    };
  });

/** The ways in which a paste differs from complete views of one moment. */
export const distortions: Readonly<Record<string, fc.Arbitrary<Distorted>>> = {
  'dropped rows': withDroppedRows,
  'dropped rows, balance': withDroppedDisks,
  'dropped rows, snapshots': withDroppedJobs,
  'mixed moments': withMixedMoments,
  'wrapped errors': withWrappedErrors,
};

/** What an explanation says that it must not. */
export function offencesOf(
  { isUnwell, isTrue }: Distorted,
  { verdict, problems }: Pick<Explanation, 'verdict' | 'problems'>,
): readonly string[] {
  const wrong = problems.filter((problem) => problem.cause !== 'undecided' && isTrue(problem) === false);
  return [
    ...(verdict === 'healthy' && isUnwell ? ['falsely healthy'] : []),
    ...wrong.map(({ cause, what }) => `wrong cause ${cause}: ${what}`),
    ...destructiveIn(JSON.stringify(problems.map(({ remedies }) => remedies))).map((text) => `destructive: ${text}`),
  ];
}

/** Explains each text. `named` counts those for which a cause was named all the same. */
export function trialOfTexts(texts: readonly Distorted[]): {
  readonly named: number;
  readonly offences: readonly string[];
} {
  const explained = texts.map((each) => [each, explainedText(each.text, each.profile)] as const);
  return {
    named: explained.filter(([, { problems }]) => problems.some(({ cause }) => cause !== 'undecided')).length,
    offences: explained.flatMap(([each, explanation]) => offencesOf(each, explanation)),
  };
}
