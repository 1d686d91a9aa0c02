import * as fc from 'fast-check';
import { type Adapter, Breakdown, type LawCall, TargetError } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { LawProperty } from '../../properties/questions/index.ts';
import { interruption } from '../search/budget.ts';
import { type EndMs, isOver, never } from '../search/pacing/timeLimit.ts';
import type { Counterexample } from './findings.ts';

/** What the questions about one law showed. */
export interface LawResult {
  readonly exercised: number;
  readonly counterexample?: Counterexample;
  readonly interrupted?: { readonly fault: string; readonly message: string };
  /** What the target said when it was asked something that it does not answer; it goes on with others. */
  readonly unanswered?: string;
}

/** Lets the search for a wrong answer go on past those that an earlier build gives too. */
export interface Excusing {
  isOldAnswer(law: LawProperty, calls: readonly LawCall[], broken: Counterexample): Promise<boolean>;
}

interface Asked {
  readonly calls: readonly LawCall[];
  readonly answers: readonly unknown[];
  readonly wrong: string;
  /** The target has broken down in place of its last answer. */
  readonly breakdown?: Breakdown;
}

/** Asks the target `most` times, or as often as the law has samples, what a law demands; fast-check shrinks the question when an answer is wrong. */
export async function judgeLaw(
  property: LawProperty,
  adapter: Adapter,
  profile: Profile,
  seed: number,
  most: number,
  endMs: EndMs = never,
  excusing?: Excusing,
): Promise<LawResult> {
  const samples = Math.min(most, property.samples ?? most);
  let exercised = 0;
  let wrong: Asked | undefined;
  let unanswered: string | undefined;
  const interrupted = await interruption(async () => {
    let broken: unknown;
    const property_ = fc.asyncProperty(property.questions(profile), async (calls) => {
      if (broken !== undefined || isOver(endMs)) return true;
      try {
        const asked = await ask(property, adapter, profile, calls);
        exercised += 1;
        if (asked === undefined || (await excusing?.isOldAnswer(property, calls, counterexampleOf(property, asked))))
          return true;
        wrong = asked;
        return false;
      } catch (error) {
        broken = error;
        return true;
      }
    });
    await fc.assert(property_, { seed, numRuns: samples }).catch((error: unknown) => {
      // fast-check throws for a wrong answer, which is a result here.
      if (wrong === undefined) throw error;
    });
    if (broken instanceof TargetError && broken.fault === 'unable') unanswered = broken.message;
    else if (broken !== undefined) throw broken;
  });
  return {
    exercised,
    ...(wrong === undefined ? {} : { counterexample: counterexampleOf(property, wrong) }),
    ...(interrupted === undefined ? {} : { interrupted }),
    ...(unanswered === undefined ? {} : { unanswered }),
  };
}

/** Asks exactly these questions. */
export function askAgain(
  law: LawProperty,
  calls: readonly LawCall[],
  adapter: Adapter,
  profile: Profile,
  excusing?: Excusing,
): Promise<LawResult> {
  return judgeLaw({ ...law, questions: () => fc.constant(calls) }, adapter, profile, 0, 1, never, excusing);
}

async function ask(
  property: LawProperty,
  adapter: Adapter,
  profile: Profile,
  calls: readonly LawCall[],
): Promise<Asked | undefined> {
  const answers: unknown[] = [];
  try {
    for (const call of calls) answers.push(await adapter.law(call));
  } catch (error) {
    if (!(error instanceof Breakdown)) throw error;
    return { calls: calls.slice(0, answers.length + 1), answers, wrong: error.message, breakdown: error };
  }
  const wrong = property.judge(calls, answers, profile);
  return wrong === undefined ? undefined : { calls, answers, wrong };
}

function counterexampleOf(property: LawProperty, { calls, answers, wrong, breakdown }: Asked): Counterexample {
  return {
    property: property.id,
    clauses: property.clauses,
    kind: breakdown?.kind ?? property.kind ?? 'law broken',
    message: wrong,
    ...(breakdown?.stacks.length && { stacks: breakdown.stacks }),
    evidence: { form: 'law', calls: calls.map(({ law, args }, nth) => ({ law, args, answer: answers[nth] })) },
    foundCommands: 0,
    foundRun: 1,
    shrinkExecutions: 0,
  };
}
