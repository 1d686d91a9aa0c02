import type { Command } from 'commander';
import { type Context, print } from '../../../../cli/context.ts';
import { exitOf } from '../../../../cli/exits.ts';
import type { OutputOptions } from '../../../../cli/options.ts';
import { alignedTable } from '../../../../cli/table.ts';
import { readAs } from '../../../../fixtures/fileForm.ts';
import { plain } from '../../../../reports/text.ts';
import type { BackendGroup } from '../adapters/session.ts';
import { type BackendFixture, backendFixtureFile } from '../fixture.ts';
import { needsLuck } from '../model/operations.ts';
import { stepHeads, stepRows } from '../reports/steps.ts';
import { DIFFERENCE, isAlike, runRound, sightingsIn } from '../search/round.ts';
import { copiesOf, repeat } from '../search/shrink.ts';
import { expectOnly } from './certify.ts';
import { openBackends } from './open.ts';

/** A fixture with a race or a killed task may need luck, so it gets so many rounds to fail. */
const ROUNDS = 10;

type Options = OutputOptions & { readonly target: string; readonly trace?: boolean };

/** `replay FILE... --target backend:FOLDER`. Gives the exit code. */
export async function replayOnBackends(
  paths: readonly string[],
  options: Options,
  command: Command,
  context: Context,
): Promise<number> {
  expectOnly(command, ['target', 'format', 'trace', 'config']);
  const inputs = paths.map((path) => ({ path, fixture: readAs(backendFixtureFile, path) }));
  const group = openBackends(options.target);
  const fixtures: (Awaited<ReturnType<typeof replayed>> & { readonly path: string })[] = [];
  try {
    for (const { path, fixture } of inputs) fixtures.push({ path, ...(await replayed(group, fixture, options)) });
  } finally {
    await group.close();
  }
  print(context, options.format, { target: options.target, fixtures }, () =>
    fixtures
      .flatMap(({ verdict, path, failures, notes, trace }) => {
        const lines = [...failures, ...notes].flatMap(({ property, kind, message }) =>
          `${property} (${kind}): ${message}`.split('\n'),
        );
        return [plain(`${verdict} ${path}`), ...(trace ? [trace] : []), ...lines.map((line) => `  ${plain(line)}`)];
      })
      .join('\n'),
  );
  return exitOf(
    (['fail', 'vacuous'] as const).find((worst) => fixtures.some(({ verdict }) => verdict === worst)) ?? 'pass',
  );
}

async function replayed(group: BackendGroup, { sequences }: BackendFixture, { trace }: Options) {
  let last = await attempt(group, sequences);
  for (let tried = 1; sequences.some(needsLuck) && tried < ROUNDS && last.failures.length === 0; tried += 1)
    last = await attempt(group, sequences);
  const { failures, notes, shown } = last;
  const brief = (all: typeof notes) => all.map(({ property, kind, message }) => ({ property, kind, message }));
  return {
    verdict: failures.length > 0 ? 'fail' : shown?.steps.length ? 'pass' : 'vacuous',
    ...{ failures: brief(failures), notes: brief(notes) },
    ...(trace && shown && { trace: alignedTable(stepHeads, stepRows(shown.sequence, shown.steps)) }),
  };
}

async function attempt(group: BackendGroup, sequences: BackendFixture['sequences']) {
  const stage = { group, isOver: () => false };
  const round = await runRound(stage, copiesOf(sequences));
  const kinds = sightingsIn(round).filter((each, _, all) => all.find((other) => isAlike(each, other)) === each);
  const failures: typeof kinds = [];
  for (const each of kinds.filter(({ property }) => property !== DIFFERENCE))
    if (!each.mayBeTiming || (await repeat(stage, each)).failures > 0) failures.push(each);
  const shown = round.played.find(({ sightings }) => sightings.some((each) => each === (failures[0] ?? kinds[0])));
  return { failures, notes: kinds.filter(({ property }) => property === DIFFERENCE), shown: shown ?? round.played[0] };
}
