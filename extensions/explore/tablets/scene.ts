import { newRows } from '../../../adapters/views.ts';
import { done } from '../../../model/replication/outcomes.ts';
import type { State } from '../../../model/replication/state.ts';
import type { StepResult } from '../../../model/replication/step.ts';
import type { Outcome, TabletContent } from '../../../model/scenario.ts';
import { Digest, type KeyContext } from '../keys/digest.ts';
import { exact, list, record } from '../keys/encoders.ts';
import { mix, mixWord, restart, wordOf } from '../keys/fingerprint.ts';
import { Numbering } from '../keys/numbering.ts';
import { Facts } from '../keys/recall.ts';
import type { Numbered, Row, Rows } from '../keys/rows.ts';
import { ledgerFields, QUESTIONS, questions } from './asking.ts';
import type { History } from './keys/history.ts';
import { sharedParts } from './looking.ts';
import { ViewNumbers } from './viewNumbers.ts';

const hintField = ledgerFields.indexOf('hints');
const contents = list(record<TabletContent, KeyContext>({ loads: list(exact) }));
const NONE = -1;

/** The answers to all `questions` about one transition. */
export class Scene {
  readonly facts = new Facts(QUESTIONS);
  private readonly views: ViewNumbers;
  private readonly course = new Digest();
  private readonly timedHints = new Numbering(exact);
  private from: Numbered<State> | undefined;
  private history: History | undefined;

  constructor(rows: Rows<State>) {
    this.views = new ViewNumbers(rows);
  }

  /** Turns to the transitions that leave a state. */
  leave(from: Numbered<State>, history: History): void {
    if (from === this.from && history === this.history) return;
    const { answers } = this.facts;
    const { nowMs } = from.record;
    this.views.write(from.row, answers, questions.before);
    if (history !== this.history) answers.set(history.row, questions.ledger);
    answers[questions.wholeLedger] = history.number;
    answers[questions.nowMs] = wordOf(nowMs);
    // The ledger has the absolute times of hints.
    if (history.ledger.hints.size > 0)
      answers[questions.ledger + hintField] = -1 - this.timedHints.numberOf([history.row[hintField], nowMs]);
    this.from = from;
    this.history = history;
  }

  /** Turns to one that changes nothing that a client sees, so that only `before` is asked. */
  turnToUnseen(outcome: Outcome): void {
    this.begin(outcome);
    this.finish(NONE);
  }

  /** Turns to any other. `row` is that of the state after it. */
  turnToSeen(before: State, { state, outcome, touched }: StepResult, row: Row): void {
    const { course, views } = this;
    this.begin(outcome);
    mixWord(course, sharedParts(state, before));
    mix(course, state.nowMs - before.nowMs);
    for (const ordinal of touched) mixWord(course, ordinal);
    views.write(row, this.facts.answers, questions.after);
    this.finish(state.history === before.history ? NONE : views.numberOfTasks(newRows(state.history, before.history)));
  }

  /** What was asked since the last call, and what every result depends on. */
  takeAsked(): readonly number[] {
    this.facts.ask(questions.course);
    this.facts.ask(questions.course + 1);
    return this.facts.takeAsked();
  }

  private begin(outcome: Outcome): void {
    const { course } = this;
    restart(course);
    // The reason for a refusal is a question of its own.
    this.facts.answers[questions.message] = outcome.kind === 'refused' ? wordOf(outcome.message) : NONE;
    if (outcome.kind === 'refused' || outcome === done) mixWord(course, outcome === done ? -1 : -2);
    else if (outcome.kind === 'loaded') mix(course, outcome.status);
    else if (outcome.kind === 'answered') contents(outcome.contents, course);
    else exact(outcome, course);
  }

  private finish(ended: number): void {
    const { answers } = this.facts;
    answers[questions.course] = this.course.left;
    answers[questions.course + 1] = this.course.right;
    answers[questions.ended] = ended;
  }
}
