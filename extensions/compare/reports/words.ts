import { commandOf, type Disagreement } from '../../../adapters/adapter.ts';
import { disagreementFolder } from '../../../reports/stepped/disagreements.ts';
import { counted } from '../../../reports/text.ts';
import { type ComparisonResult, isUnchecked } from '../index.ts';
import { codeLines, codeShare, uncheckedShare, untriedLines } from './code.ts';

/** The verdict in one line. */
export function verdictLine(result: ComparisonResult): string {
  const { verdict, changes, accepted, reason, code, runs, upgrades } = result;
  if (code !== undefined && isUnchecked(result)) return `not checked: ${uncheckedShare(code)}`;
  const nothing = runs === 0 && upgrades !== undefined ? 'no incompatibility' : 'no change';
  const lines = {
    unchanged: accepted.length === 0 ? nothing : `${nothing} but what is accepted`,
    changed: `changed: ${counted(changes.length, 'change')} to review`,
    violates: 'violates: the target breaks a promise that the base keeps',
    unknown: `no verdict: ${reason}`,
  };
  return verdict === 'unchanged' && code !== undefined ? `${lines.unchanged}; ${codeShare(code)}` : lines[verdict];
}

const tones = { unchanged: 'good', changed: 'warn', violates: 'bad', unknown: 'warn' } as const;

/** The colour of the verdict. */
export function verdictTone(result: ComparisonResult): 'good' | 'warn' | 'bad' {
  return isUnchecked(result) ? 'warn' : tones[result.verdict];
}

/** What stands above `scopeLines`. */
export const SCOPE = 'What was compared';

/** What was compared, and what was not. The changed code that was not tried comes first, since it limits what the verdict means. */
export function scopeLines(result: ComparisonResult): string[] {
  const { base, target, profile, seed, runs, commands, compared, cosmetic, freeChoices, accepted, reason } = result;
  const { upgrades } = result;
  const held = result.code === undefined ? '' : ' or a thread was held';
  const fixtures = result.replayed === undefined ? '' : ` and ${counted(result.replayed, 'fixture')} of fixed bugs`;
  const parted = compared < commands ? `, of which ${compared} came before the builds parted${held}` : '';
  // Races and shrinking are not measured, so a finding can come from a line that does not count as tried.
  const untried = result.code === undefined || result.changes.length > 0 ? [] : untriedLines(result.code);
  return [
    ...untried,
    `base ${base}, target ${target}, profile ${profile}, seed ${seed}`,
    (runs > 0 || upgrades === undefined) &&
      `${counted(runs - (result.replayed ?? 0), 'scenario')}${fixtures} with ${counted(commands, 'command')}${parted}`,
    result.leftOut !== undefined &&
      `left out, because the base has their bugs: ${counted(result.leftOut, 'more fixture')}`,
    result.races !== undefined && `a thread was held in ${counted(result.races, 'race')}`,
    result.workloads !== undefined && `repair and balancing were measured in ${counted(result.workloads, 'workload')}`,
    upgrades !== undefined &&
      `one build read the other's journal and image ${counted(upgrades.readings, 'time')}, and took over as the leader in ${upgrades.takeOvers} of them`,
    (upgrades?.restores ?? 0) > 0 &&
      `one build was started from the other's snapshot ${counted(upgrades?.restores ?? 0, 'time')}`,
    cosmetic + freeChoices > 0 &&
      `harmless differences: ${counted(freeChoices, 'scenario')} with another free choice, ${cosmetic} with other ids, wording, columns or order`,
    result.incomparable !== undefined &&
      `${counted(result.incomparable, 'more scenario')} could not be compared, because the kit has changed`,
    accepted.length > 0 && `accepted: ${[...new Set(accepted.map(({ kind }) => kind))].join('; ')}`,
    result.verdict === 'violates' && reason !== undefined && `the search ended early: ${reason}`,
    ...(result.code === undefined ? [] : codeLines(result.code)),
    ...unrepeatableLines(result.unrepeatable),
    ...result.remarks,
  ].filter((line) => line !== false);
}

/** One sentence for each scenario in which a build has differed from itself, with its place in the report. */
function unrepeatableLines(all: readonly Disagreement[] = []): string[] {
  return all.map((each, nth) => {
    const [{ target = 'a build', step, answers }, command] = [each, commandOf(each)];
    const when = command === undefined ? 'at its start' : `after step ${step} (${command.do})`;
    return `a scenario was left out, because two runs of ${target} disagree on ${answers[0]?.about} ${when}; the report keeps it with both answers in ${disagreementFolder(nth)}`;
  });
}
