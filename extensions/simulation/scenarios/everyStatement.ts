import { partitionClauses, tableClauses } from '../../../model/grammar/clauses.ts';

/** The search of a comparison for changed code that only some statement reaches: first every form in turn, then variations of the hits. */

import type { Guard } from '../../../adapters/adapter.ts';
import { inTurn, oneIn, oneOf, type Random } from '../../../engine/scenarios/random.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { changeLeader, createTable, load, times, wait } from '../../../model/commands/script.ts';
import { commonOpening, patternOf, subjectsToCompare } from '../../../model/grammar/grammar.ts';
import { names } from '../../../model/grammar/names.ts';
import { type Choice, derived, derives, type Pattern } from '../../../model/grammar/patterns.ts';
import type { Subject } from '../../../model/grammar/subject.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { stemsOf } from './cues.ts';

/** The name of the source that goes through the subjects while changed code has not been entered. */
export const EVERY_STATEMENT = 'every-statement';

/** These take an object away, or bring it back. They come last, so that the others find it. */
const REMOVING = /DROP|RECOVER|RENAME|STOP|REVOKE/;
/** No pattern is sent in more forms. */
const MOST_FORMS = 12;
/** The code that replays a statement counts as run only on a new leader. */
const election = [wait(2_000), changeLeader, wait(4_000)];

/** All statements of the nth subject, each with its alternatives. */
export function everyStatement(nth: number, { profile, suite }: WalkOptions, random: Random): Scenario {
  const subject = inTurn(subjectsToCompare, nth);
  const patterns = [...new Set(subject.statements)];
  const forms = [
    ...patterns.filter((text) => !REMOVING.test(text)).flatMap((text) => formsOf(text, random)),
    ...patterns.filter((text) => REMOVING.test(text)).flatMap((text) => formsOf(text, random, 1)),
  ];
  const commands = [
    ...[createTable({ buckets: 2 }), load('l1')],
    ...[...commonOpening, ...subject.opening].flatMap((text) => formsOf(text, random, 1)),
    ...forms.flatMap((each) => [each, ...workOf(subject)]),
    ...election,
  ];
  return { profile: profile.name, suite, topology: plainCluster(3), commands, choices: commands.map(() => []) };
}

/** The numbers of all subjects. Those come first that have a statement or a table property among these guards, and the nearest before the others. */
export function subjectsToward(guards: readonly Guard[]): readonly number[] {
  const named = guards.filter(({ kind }) => kind === 'statement' || kind === 'property');
  const wanted = named.map(({ name }) => stemsOf(name.replace(/(Stmt|Statement|Clause)$/, '')));
  const ranks = subjectsToCompare.map(({ opening, statements }) => {
    const patterns = [...opening, ...statements].map(stemsOf);
    const rank = wanted.findIndex((stems) => patterns.some((own) => stems.every((stem) => own.includes(stem))));
    return rank < 0 ? wanted.length : rank;
  });
  return [...ranks.keys()].sort((one, other) => (ranks[one] ?? 0) - (ranks[other] ?? 0));
}

/** All statements of the nth subject of optional clauses. A clause mostly adds a branch to a method that other statements enter too. */
export function everyClause(nth: number, options: WalkOptions, random: Random): Scenario {
  return everyStatement(subjectsToCompare.indexOf(inTurn([partitionClauses, tableClauses], nth)), options, random);
}

/** How many commands come before the first statement that takes an object away; undefined if none does. */
export function stepsBeforeRemoval({ commands }: Scenario): number | undefined {
  const index = commands.findIndex((each) => each.do === 'statement' && REMOVING.test(each.sql));
  return index < 0 ? undefined : index;
}

/**
 * The first steps of a scenario, with their last statement in other forms and among others of its subject. Half of the earlier statements
 * are left out: if the rest still reaches the code, the next variations are cheaper. Undefined unless the steps end with a statement's work.
 */
export function statementVariation(scenario: Scenario, length: number, random: Random): Scenario | undefined {
  const steps = scenario.commands.slice(0, length);
  const index = steps.findLastIndex((each) => each.do !== 'advance' && each.do !== 'changeLeader');
  const last = steps[index];
  const origin = last?.do === 'statement' ? originOf(last.sql) : undefined;
  if (last === undefined || origin === undefined) return undefined;
  const { subject, pattern } = origin;
  const others = () => times(random.below(3), () => formsOf(oneOf(random, subject.statements), random, 1));
  const kept = steps.slice(0, index).filter((each) => isOpening(each, subject) || oneIn(random, 2));
  const varied = [...others(), last, ...others(), ...formsOf(pattern, random, 3), last, ...others()];
  const commands = [
    ...kept,
    ...varied.flatMap((each) => [each, ...(oneIn(random, 3) ? [] : workOf(subject))]),
    ...election,
    last,
  ];
  return { ...scenario, commands, choices: commands.map(() => []) };
}

function originOf(sql: string): { readonly subject: Subject; readonly pattern: string } | undefined {
  return subjectsToCompare
    .flatMap((subject) => [...subject.statements, ...subject.opening].map((pattern) => ({ subject, pattern })))
    .find(({ pattern }) => derives(patternOf(pattern), sql));
}

function isOpening(command: Command, { opening }: Subject): boolean {
  if (command.do !== 'statement') return command.do !== 'advance';
  return [...commonOpening, ...opening].some((text) => derives(patternOf(text), command.sql));
}

function workOf({ seconds }: Subject): readonly Command[] {
  return seconds === undefined ? [] : [wait(1000 * seconds)];
}

/** Statements of a pattern, until each alternative has been in one. A name is the one that the opening has made, unless it is to be created. */
function formsOf(text: string, random: Random, most = MOST_FORMS): Command[] {
  const [pattern, taken, forms] = [patternOf(text), new Set<Pattern>(), new Set<string>()];
  const choose = (choice: Choice): Pattern => {
    if (isName(choice) && !text.startsWith('CREATE')) return inTurn(choice.among, 0);
    const open = choice.among.filter((each) => !taken.has(each) || hasUntaken(each, taken));
    const chosen = oneOf(random, open.length > 0 ? open : choice.among);
    taken.add(chosen);
    return chosen;
  };
  do forms.add(derived(pattern, choose));
  while (forms.size < most && hasUntaken(pattern, taken));
  return [...forms].map((sql) => ({ do: 'statement', sql }));
}

/** Another name or number makes no other form. */
function hasUntaken(pattern: Pattern, taken: ReadonlySet<Pattern>): boolean {
  return pattern.some(
    (part) =>
      typeof part !== 'string' &&
      !isName(part) &&
      part.rule !== 'few' &&
      part.among.some((each) => !taken.has(each) || hasUntaken(each, taken)),
  );
}

function isName({ rule = '' }: Choice): boolean {
  return rule in names;
}
