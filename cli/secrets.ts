import type { Stack, Transcript } from '../adapters/adapter.ts';
import type {
  CampaignResult,
  Counterexample,
  PropertyResult,
  Row,
  Tally,
  Timeline,
  TraceStep,
  Witness,
} from '../engine/index.ts';
import type { Interruption } from '../engine/search/index.ts';
import type { Outcome } from '../model/scenario.ts';
import { isOrdinary, redactor, secretsIn } from '../reports/redactor.ts';
import type { Redact } from '../reports/text.ts';

export { redactor };

/** The password of a MySQL target that is not in its URL. */
export const PASSWORD_VARIABLE = 'TABLETPROOF_MYSQL_PASSWORD';

/** Hides the secrets of the kit's environment, which the user's code and programs inherit, and may repeat in an error. */
export function redactorOfEnvironment(): Redact {
  return redactor(secretsIn(process.env).filter((secret) => !isOrdinary(secret)));
}

/** A result in which nothing that the target said holds a secret: a system may repeat what it was told. */
export function withoutSecrets(result: CampaignResult, redact: Redact): CampaignResult {
  const { interrupted, setAside, remarks, baseline } = result;
  return {
    ...result,
    ...goalsWithout(result, redact),
    target: redact(result.target),
    ...(baseline && { baseline: baselineWithout(baseline, redact) }),
    ...(remarks === undefined ? {} : { remarks: remarks.map(redact) }),
    properties: result.properties.map((property) => propertyWithout(property, redact)),
    ...(setAside === undefined ? {} : { setAside: setAside.map((each) => counterexampleWithout(each, redact)) }),
    counterexamples: result.counterexamples.map((counterexample) => counterexampleWithout(counterexample, redact)),
    ...(interrupted === undefined ? {} : { interrupted: interruptionWithout(interrupted, redact) }),
  };
}

/** The same for a tally, before it goes into a file or a queue. */
export function tallyWithoutSecrets(tally: Tally, redact: Redact): Tally {
  const { interrupted } = tally;
  return {
    ...tally,
    ...goalsWithout(tally, redact),
    unanswered: Object.fromEntries(Object.entries(tally.unanswered).map(([id, why]) => [id, redact(why)])),
    found: tally.found.map((found) => ({
      ...found,
      failure: failureWithout(found.failure, redact),
    })),
    ...(tally.old && { old: tally.old.map((counterexample) => counterexampleWithout(counterexample, redact)) }),
    counterexamples: tally.counterexamples.map((counterexample) => counterexampleWithout(counterexample, redact)),
    ...(interrupted === undefined ? {} : { interrupted: interruptionWithout(interrupted, redact) }),
  };
}

function interruptionWithout({ fault, message, disagreement }: Interruption, redact: Redact): Interruption {
  const told = { fault, message: redact(message) };
  if (disagreement === undefined) return told;
  const { target, answers } = disagreement;
  return {
    ...told,
    disagreement: {
      ...disagreement,
      ...(target !== undefined && { target: redact(target) }),
      answers: answers.map(({ about, first, second }) => ({
        about: redact(about),
        first: redact(first),
        second: redact(second),
      })),
    },
  };
}

function goalsWithout({ goals }: Pick<Tally, 'goals'>, redact: Redact): Pick<Tally, 'goals'> {
  if (goals === undefined) return {};
  return { goals: goals.map((goal) => (goal.reason === undefined ? goal : { ...goal, reason: redact(goal.reason) })) };
}

function baselineWithout({ verdict, target, oldBugs }: NonNullable<CampaignResult['baseline']>, redact: Redact) {
  return {
    ...(verdict && { verdict }),
    target: redact(target),
    ...(oldBugs && { oldBugs: oldBugs.map((bug) => ({ ...bug, ...harmWithout(bug, redact) })) }),
  };
}

function harmWithout({ harm }: Pick<Counterexample, 'harm'>, redact: Redact): Pick<Counterexample, 'harm'> {
  return harm === undefined ? {} : { harm: { ...harm, symptoms: harm.symptoms.map(redact) } };
}

function propertyWithout(property: PropertyResult, redact: Redact): PropertyResult {
  const { reason, notes } = property;
  return {
    ...property,
    ...(reason === undefined ? {} : { reason: redact(reason) }),
    ...(notes === undefined ? {} : { notes: notes.map((note) => failureWithout(note, redact)) }),
  };
}

/** Ids and the names of snapshots come from the target, as messages do. */
function failureWithout<Failed extends Pick<Counterexample, 'message' | 'subject' | 'stacks'>>(
  failed: Failed,
  redact: Redact,
): Failed {
  const parts = Object.entries(failed.subject ?? {}).map(([part, value]: [string, string | readonly string[]]) => [
    part,
    typeof value === 'string' ? redact(value) : value.map(redact),
  ]);
  return {
    ...failed,
    message: redact(failed.message),
    ...(failed.stacks && { stacks: failed.stacks.map((stack) => stackWithout(stack, redact)) }),
    ...(failed.subject && { subject: Object.fromEntries(parts) }),
  };
}

function stackWithout({ title, frames }: Stack, redact: Redact): Stack {
  return { title: redact(title), frames: frames.map(redact) };
}

function transcriptWithout({ version, configuration, statements }: Transcript, redact: Redact): Transcript {
  return {
    version,
    configuration: configuration.map(redact),
    statements: statements.map((sent) =>
      sent.map(({ sql, error }) => ({ sql: redact(sql), ...(error && { error: redact(error) }) })),
    ),
  };
}

/** The same for one counterexample. */
export function counterexampleWithout(given: Counterexample, redact: Redact): Counterexample {
  const counterexample = failureWithout(given, redact);
  const { evidence } = counterexample;
  if (evidence.form === 'law') {
    const calls = evidence.calls.map((call) => ({ ...call, answer: answerWithout(call.answer, redact) }));
    return { ...counterexample, evidence: { form: 'law', calls } };
  }
  const worst = counterexample.worst === undefined ? {} : { worst: witnessWithout(counterexample.worst, redact) };
  const harm = harmWithout(counterexample, redact);
  const transcript = given.transcript && { transcript: transcriptWithout(given.transcript, redact) };
  return { ...counterexample, evidence: witnessWithout(evidence, redact), ...worst, ...harm, ...transcript };
}

function witnessWithout<Seen extends Witness>(seen: Seen, redact: Redact): Seen {
  const timeline = seen.timeline === undefined ? {} : { timeline: timelineWithout(seen.timeline, redact) };
  return { ...seen, trace: seen.trace.map((step) => stepWithout(step, redact)), ...timeline };
}

function timelineWithout({ moments, aliases, ...flags }: Timeline, redact: Redact): Timeline {
  const rowWithout = ({ subject, name, owners, cells }: Row): Row => ({
    subject,
    name: redact(name),
    owners: owners.map(redact),
    cells: Object.fromEntries(Object.entries(cells).map(([column, cell]) => [column, redact(cell)])),
  });
  return {
    moments: moments.map((moment) => ({
      ...moment,
      changed: moment.changed.map(rowWithout),
      gone: moment.gone.map(redact),
    })),
    aliases: aliases.map(({ noun, id, name }) => ({ noun, id: redact(id), name: redact(name) })),
    ...flags,
  };
}

/** Answers are untrusted: a secret may stand anywhere in them. */
function answerWithout(answer: unknown, redact: Redact): unknown {
  if (typeof answer === 'string') return redact(answer);
  if (Array.isArray(answer)) return answer.map((each) => answerWithout(each, redact));
  if (typeof answer !== 'object' || answer === null) return answer;
  return Object.fromEntries(Object.entries(answer).map(([key, value]) => [redact(key), answerWithout(value, redact)]));
}

function stepWithout(step: TraceStep, redact: Redact): TraceStep {
  return { ...step, outcome: outcomeWithout(step.outcome, redact), changes: step.changes.map(redact) };
}

function outcomeWithout(outcome: Outcome, redact: Redact): Outcome {
  if (outcome.kind !== 'listed')
    return 'message' in outcome ? { ...outcome, message: redact(outcome.message) } : outcome;
  const results = outcome.results.map(({ columns, rows }) => ({
    columns,
    rows: rows.map((row) => row.map((cell) => (cell === null ? null : redact(cell)))),
  }));
  return { ...outcome, results };
}
