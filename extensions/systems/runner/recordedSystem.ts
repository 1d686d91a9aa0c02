/**
 * Wraps one open system (an `Instance`), so that the events of all scenarios played on it go to one history file. It
 * adds to the result of each scenario the account that reports give of those events.
 */

import { findingKey, type RunOptions, type StrayRun } from '../../../engine/search/index.ts';
import { noObservations, type Observations } from '../history/checking.ts';
import type { HistoryEvent, Opened } from '../history/events.ts';
import type { HistoryFiles } from '../history/files.ts';
import { Journal } from '../history/journal.ts';
import { asEarlier, type SystemScenario } from '../scenarios/kind.ts';
import type { Instance, Played, PlayOptions } from './instance.ts';
import type { SystemRun } from './outcome.ts';

/** A system with more gets no further scenario, so that its history can be checked and its scenarios replayed. */
const MOST = { scenarios: 100, lines: 500_000 };

/** Where histories go. */
export type Histories = Pick<HistoryFiles, 'place' | 'begin' | 'append' | 'flush' | 'keepFirst'>;

/** What all systems of a run share. */
export interface Recording<Files extends Histories = Histories> {
  readonly files: Files;
  readonly checked: readonly string[];
  /** What only the search knows of each header. */
  readonly origin: Pick<Opened, 'selection' | 'planned' | 'plannedIds' | 'part' | 'parts'> & { readonly date?: string };
  /** Gets the methods that have answered on any system since its first scenario began. */
  readonly working: Set<string>;
  readonly onStep?: ((text: string) => void) | undefined;
  /** Gets what a system shows outside the result of `play`. */
  readonly strays: StrayRun<SystemScenario, SystemRun>[];
}

/** How a scenario is run. */
export type Playing = Pick<
  RunOptions<SystemRun>,
  'purpose' | 'isOver' | 'run' | 'isMeasurement' | 'isHurried' | 'onFailure'
> &
  Pick<PlayOptions, 'sampling'>;

/** A result without steps. */
export function unplayed(obstacle: string, seen: Observations = noObservations()): Played {
  return { ...seen, steps: 0, crashes: [], obstacle };
}

/** A deadline is confirmed with twice the time, so that a machine that is merely slow does not confirm it. */
const slackFor = (purpose: Playing['purpose']): number => (purpose === 'confirm' ? 2 : 1);

/** Stores a problem that has left the run without a verdict while no system was open, such as an `open` that failed. */
export function recordProblem({ files, origin }: Recording, header: Opened, problem: string): void {
  const file = files.begin();
  files.keepFirst(file, [problem]);
  files.append(file, { atMs: 0, ...header, ...origin });
  files.append(file, { atMs: 0, type: 'closed', lines: 2, problem });
}

/** Plays scenarios, and tells from its history what each has shown. */
export class RecordedSystem {
  readonly instance: Instance;
  readonly nodes: number | undefined;
  private readonly recording: Recording;
  readonly #played: SystemScenario[] = [];
  #journal: Journal | undefined;
  #playing: Playing | undefined;
  #last: HistoryEvent | undefined;
  #hasBegun = false;
  #closing: Promise<string | undefined> | undefined;

  /** @param nodes the argument with which it was opened. */
  constructor(instance: Instance, nodes: number | undefined, recording: Recording) {
    this.instance = instance;
    this.nodes = nodes;
    this.recording = recording;
  }

  /** Whether it can play a further scenario, with the deadlines that this purpose has. */
  serves(purpose: Playing['purpose']): boolean {
    const isFull = this.#played.length >= MOST.scenarios || (this.#journal?.line ?? 0) >= MOST.lines;
    return this.instance.isReusable && !isFull && slackFor(this.#playing?.purpose ?? purpose) === slackFor(purpose);
  }

  /** Whether its last scenario has checked all of these properties. What it has overlooked would be blamed on the next. */
  hasChecked(properties = this.recording.checked): boolean {
    const { checked } = this.recording;
    const { only = checked } = this.#played.at(-1) ?? {};
    return properties.every((id) => only.includes(id) || !checked.includes(id));
  }

  /** Whether it has played this very scenario, and no other. */
  hasOnlyPlayed({ steps }: SystemScenario): boolean {
    return this.#played.length > 0 && this.#played.every((each) => each.steps === steps);
  }

  /**
   * Gives undefined if a late answer to the last scenario had broken a promise, so that this one did not begin.
   * @throws DriverError
   */
  async play(scenario: SystemScenario, playing: Playing): Promise<SystemRun | undefined> {
    const { checked, files, strays } = this.recording;
    this.#playing = playing;
    this.#journal ??= new Journal(files.begin());
    const [journal, previous] = [this.#journal, this.#played.at(-1)];
    const onEvent = (event: HistoryEvent): void => this.#take(journal, event);
    const options = {
      checked,
      onEvent,
      out: files.place.out,
      isOver: playing.isOver,
      // A simulated run must be the same whatever its purpose.
      slack: this.instance.driver.isSimulated ? 1 : slackFor(playing.purpose),
      isMeasurement: playing.isMeasurement,
      isHurried: playing.isHurried,
      sampling: playing.sampling,
      outlastsLoss: playing.purpose === 'search',
      onFailure: (soFar: Played): void => {
        files.flush(journal.file);
        const played = [...this.#played, scenario].map(asEarlier);
        playing.onFailure?.({ ...soFar, account: journal.accountSoFar(soFar), played });
      },
    };
    const played = await this.instance.play(scenario, options).catch((error: unknown) => {
      strays.push({ scenario, run: this.#told(journal, unplayed('the run broke off')) });
      throw error;
    });
    const run = this.#told(journal, played, scenario);
    if (previous === undefined || run.account?.scenario !== undefined || run.violations.length === 0) return run;
    strays.push({ scenario: previous, run });
    return undefined;
  }

  /**
   * Ends the system and its history, and gives the problem that the last event names.
   * @param problemOf says why the run has no verdict. It gets the problem with the driver's `close`.
   */
  close(problemOf?: (closing: string | undefined) => string | undefined): Promise<string | undefined> {
    this.#closing ??= this.#close(problemOf);
    return this.#closing;
  }

  /** Ends the history of a system that needs no closing, since its world ends. */
  end(): void {
    const journal = this.#journal;
    this.instance.endHistory();
    if (journal && this.#last?.type === 'closed')
      this.recording.files.append(journal.file, { ...this.#last, lines: journal.line });
  }

  async #close(problemOf: Parameters<RecordedSystem['close']>[0]): Promise<string | undefined> {
    const [closing, journal, scenario] = [this.instance.close(), this.#journal, this.#played.at(-1)];
    const { afterwards } = this.instance;
    if (journal && scenario && afterwards?.violations.length)
      this.recording.strays.push({ scenario, run: this.#told(journal, unplayed('it had ended', afterwards)) });
    const problem = problemOf?.(await closing);
    if (journal && this.#last?.type === 'closed')
      this.recording.files.append(journal.file, { ...this.#last, lines: journal.line, ...(problem && { problem }) });
    await closing;
    return problem;
  }

  #take(journal: Journal, given: HistoryEvent): void {
    this.#last = this.#withOrigin(given);
    journal.take(this.#last);
    if (given.type === 'step') this.recording.onStep?.(given.text);
    if (given.type === 'answer' && given.error === undefined && this.#hasBegun)
      this.recording.working.add(journal.methodAt(given.call));
    this.#hasBegun ||= given.type === 'scenario';
    if (given.type !== 'closed') this.recording.files.append(journal.file, this.#last);
  }

  /** Adds what only the search knows. */
  #withOrigin(event: HistoryEvent): HistoryEvent {
    if (event.type === 'opened')
      return { ...event, ...this.recording.origin, ...(this.nodes && { nodes: this.nodes }) };
    if (event.type !== 'scenario' || this.#playing === undefined) return event;
    const { purpose, run } = this.#playing;
    return { ...event, purpose, ...(run && { run }) };
  }

  #told(journal: Journal, played: Played, scenario?: SystemScenario): SystemRun {
    const account = journal.account(played);
    if (scenario && account.scenario) this.#played.push(scenario);
    const { purpose, outcome, isFixed } = account.summary;
    // A report may cite any fixed scenario, any step of shrinking, and the shortest case of each kind of failure.
    const isCited = purpose === 'search' ? isFixed : purpose === 'shrink' && played.violations.length > 0;
    const shown = [...played.violations.map((each) => `${findingKey(each)} ${each.step}`), ...played.situations.keys()];
    const keys = shown.map((each) => `${each} ${outcome} ${purpose}`);
    this.recording.files.keepFirst(journal.file, isCited ? [...keys, journal.file] : keys);
    return { ...played, account, played: this.#played.map(asEarlier) };
  }
}
