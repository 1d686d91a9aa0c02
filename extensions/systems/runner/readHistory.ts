/** Feeds a stored history to its checkers. The file is untrusted, and never in memory as a whole. */
import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import { DataError, messageOf } from '../../../fixtures/errors.ts';
import { eachLine, lineError } from '../../../fixtures/lines.ts';
import type { Flaw } from '../../../model/util/flaw.ts';
import { plain } from '../../../reports/text.ts';
import type { Checking, Observations } from '../history/checking.ts';
import type { Ended, HistoryEvent, Opened, ScenarioBegins } from '../history/events.ts';
import { Journal } from '../history/journal.ts';
import { historyEventSchema } from '../history/schema.ts';
import { givenUpByWording } from '../scenarios/advice.ts';
import { asEarlier, type SystemScenario } from '../scenarios/kind.ts';
import { systemFixture } from './fixture.ts';
import { checkingFor, promisesIn } from './header.ts';
import type { SystemRun } from './outcome.ts';

/** The kit ends its own histories far earlier. */
const LIMITS = { lines: 2_000_000, lineLength: 2 ** 25, length: 2 ** 29 };
const AS_WRITTEN = 'a history as the kit has written it';

const asEvent = validatorOf(historyEventSchema, 'event');

/** Gets what each scenario has shown. */
export type OnRun = (scenario: SystemScenario, run: SystemRun) => void;

/** How a history ends. */
export interface HistoryEnd {
  /** What has left its run without a verdict. */
  readonly problem?: string | undefined;
  /** It lacks its end. What it shows until then holds all the same. */
  readonly cutOff?: DataError;
}

/** Checks the order of events, and passes on the results of each scenario. */
class Reader {
  private readonly onRun: OnRun;
  last: HistoryEvent | undefined;
  readonly #checking: Checking;
  readonly #journal: Journal;
  readonly #empty: SystemScenario;
  readonly #played: SystemScenario[] = [];
  #isPlaying = false;

  constructor(header: Opened, name: string, onRun: OnRun) {
    this.onRun = onRun;
    if (Number.isNaN(Date.parse(header.date))) throw new RangeError(`${header.date} is no date`);
    [this.#checking, this.#journal] = [checkingFor(header), new Journal(name)];
    this.#empty = { system: promisesIn(header).kind.name, ...(header.nodes && { nodes: header.nodes }), steps: [] };
  }

  /** @throws Error if the event does not fit. */
  take(event: HistoryEvent): void {
    const problem = this.#misfit(event);
    if (problem !== undefined) throw new RangeError(problem);
    this.last = event;
    if (event.type === 'scenario') this.#begin(event);
    const seen = this.#checking.take(event);
    this.#journal.take(event);
    if (seen && event.type === 'ended') this.#end(seen, event.obstacle, tellsOfViolation(event));
    else if (seen && (this.#isPlaying || seen.violations.length > 0)) this.#end(seen, 'the history ends first');
  }

  #misfit(event: HistoryEvent): string | undefined {
    const [{ last }, line] = [this, this.#journal.line + 1];
    if (last?.type === 'closed') return 'an event follows "closed"';
    if (last && event.type === 'opened') return 'a second history begins';
    if (last && event.atMs < last.atMs) return `the time goes back from ${last.atMs} to ${event.atMs}`;
    if (event.type === 'scenario' && this.#isPlaying) return 'a scenario begins before the last has ended';
    if (event.type === 'waited' && event.since >= line) return `the wait is said to begin at line ${event.since}`;
    if (event.type === 'closed' && (event.lines ?? line) !== line)
      return `this was line ${event.lines}, so lines were removed or added`;
    return undefined;
  }

  #begin({ name, only, steps }: ScenarioBegins): void {
    const scenario = { ...this.#empty, ...(name && { name }), ...(only && { only }), steps };
    const checked = systemFixture.check(systemFixture.write(scenario));
    if ('flaws' in checked) throw new RangeError(checked.flaws.map(({ found }) => found).join());
    this.#played.push(scenario);
    this.#isPlaying = true;
  }

  #end(seen: Observations, obstacle: string | undefined, isSaidToFail = false): void {
    const [scenario, account] = [this.#played.at(-1) ?? this.#empty, this.#journal.account(seen)];
    const steps = Math.min(scenario.steps.length, account.stepTexts.length);
    const played = seen.violations.length > 0 ? this.#played.map(asEarlier) : [];
    this.#isPlaying = false;
    this.onRun(scenario, { ...seen, steps, crashes: [], obstacle, account, played, isSaidToFail });
  }
}

/** Histories of the version 0.1.0 say so only in their words of that time. */
function tellsOfViolation({ violated, obstacle = '' }: Ended): boolean {
  return violated !== undefined || /^\S+ failed before/.test(obstacle);
}

/** Adds what earlier releases have said only in words. Within one run, the title of a scenario can stand for its id. */
function withIds(event: HistoryEvent): HistoryEvent {
  if (event.type === 'opened')
    return { ...event, driver: { givenUp: givenUpByWording(event.driver.unavailable), ...event.driver } };
  return event.type === 'scenario' && event.name !== undefined ? { id: event.name, ...event } : event;
}

function eventIn(text: string): { readonly value: HistoryEvent } | { readonly flaw: Flaw } {
  try {
    return asEvent(JSON.parse(text));
  } catch {
    return { flaw: { pointer: '', found: 'this line is no JSON', expected: 'one event on each line' } };
  }
}

/**
 * @param name by which results cite the history.
 * @param follow gets the header.
 * @throws DataError with the line, if the history is damaged or too large.
 * @throws MissingInputError
 */
export async function readHistory(path: string, name: string, follow: (header: Opened) => OnRun): Promise<HistoryEnd> {
  let [reader, lines]: [Reader | undefined, number] = [undefined, 0];
  const take = (event: HistoryEvent): void => {
    try {
      if (event.type === 'opened') reader ??= new Reader(event, name, follow(event));
      if (reader === undefined) throw new RangeError('the first event is not "opened"');
      reader.take(event);
    } catch (error) {
      throw error instanceof DataError ? error : lineError(path, lines + 1, plain(messageOf(error)), AS_WRITTEN);
    }
  };
  const isClosed = (): boolean => reader?.last?.type === 'closed';
  await eachLine(path, LIMITS, (text, line, isEnded) => {
    if (text.trim() === '') return;
    if (line > lines + 1)
      throw lineError(path, lines + 1, 'this line is empty', 'an event, since events cite each other by line');
    const event = eventIn(text);
    if ('value' in event) take(withIds(event.value));
    else if (!isEnded && reader && !isClosed()) return;
    else throw lineError(path, line, plain(`${event.flaw.pointer.slice(1)} ${event.flaw.found}`), event.flaw.expected);
    lines = line;
  });
  return endOf(
    reader,
    take,
    lineError(path, lines + 1, 'the history is cut off here', 'the event "closed" at its end'),
  );
}

function endOf(reader: Reader | undefined, take: (event: HistoryEvent) => void, cutOff: DataError): HistoryEnd {
  if (reader?.last === undefined) throw cutOff;
  if (reader.last.type === 'closed') return { problem: reader.last.problem };
  take({ type: 'ended', atMs: reader.last.atMs, obstacle: 'the history is cut off' });
  return { cutOff };
}

/**
 * `validate`: reads a history to its end.
 * @throws DataError also if it is cut off.
 */
export async function expectWholeHistory(path: string): Promise<void> {
  const { cutOff } = await readHistory(path, path, () => () => {});
  if (cutOff !== undefined) throw cutOff;
}
