import { newRows } from '../../../adapters/views.ts';
import { done } from '../../../model/replication/outcomes.ts';
import type { State } from '../../../model/replication/state.ts';
import type { StepResult } from '../../../model/replication/step.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { Digest } from '../keys/digest.ts';
import { exact, record } from '../keys/encoders.ts';
import { type Fingerprint, mix, mixPrint, mixWord, restart, wordOf } from '../keys/fingerprint.ts';
import { type Asked, ledgerFields, viewParts } from './asking.ts';
import type { History } from './history.ts';
import type { Interned } from './interning.ts';
import type { Answers } from './recall.ts';
import { sharedParts, ViewPrints } from './viewPrints.ts';

const hintField = ledgerFields.indexOf('hints');
const loaded = record<Extract<Outcome, { kind: 'loaded' }>, ViewPrints>({});

/** Everything that can be asked about one transition, as fingerprints. */
export class Scene implements Answers {
  /** What every judgement depends on: how the step ended, how long it took, what it touched. */
  readonly about = new Digest<ViewPrints>();
  private readonly before: ViewPrints;
  private readonly after: ViewPrints;
  private history: History;
  private outcome: Outcome = done;
  /** The views that the step has left as they were, as bits. */
  private shared = 0;
  private isSeen = false;

  constructor(first: State, history: History) {
    this.before = new ViewPrints(first);
    this.after = new ViewPrints(first);
    this.history = history;
  }

  /** Turns to a transition; `isSeen`: it has changed what a client sees. */
  turnTo(
    from: Interned,
    history: History,
    { state, outcome, touched }: StepResult,
    canonical: State,
    isSeen: boolean,
  ): void {
    const { about } = this;
    if (from.canonical !== this.before.state) this.before.turnTo(from.canonical);
    this.history = history;
    this.outcome = outcome;
    this.isSeen = isSeen;
    restart(about);
    // The reason for a refusal is a question of its own.
    if (outcome.kind === 'refused' || outcome === done) mixWord(about, Number(outcome === done));
    else if (outcome.kind === 'loaded') loaded(outcome, about);
    else exact(outcome, about);
    if (!isSeen) return;
    this.after.turnTo(canonical);
    this.shared = sharedParts(state, from.state);
    mixWord(about, this.shared);
    mix(about, state.nowMs - from.state.nowMs);
    for (const ordinal of touched) mixWord(about, ordinal);
  }

  mixAnswers(print: Fingerprint, asked: Asked): void {
    const { fields, ledger } = this.history;
    for (let rest = asked.viewParts; rest !== 0; rest &= rest - 1) this.mixAnswer(print, lowestBit(rest));
    for (let rest = asked.ledger; rest !== 0; rest &= rest - 1) {
      const field = fields[lowestBit(rest)];
      if (field !== undefined) mixPrint(print, field);
    }
    // The ledger has the absolute times of hints.
    if ((asked.ledger & (1 << hintField)) !== 0 && ledger.hints.size > 0) mix(print, this.before.state.nowMs);
  }

  private mixAnswer(print: Fingerprint, question: number): void {
    const { before, after, outcome } = this;
    if (question < viewParts.after) mixPrint(print, before.of(question));
    else if (question < viewParts.ended) {
      const view = question - viewParts.after;
      mixPrint(print, ((this.shared & (1 << view)) !== 0 ? before : after).of(view));
    } else if (question === viewParts.message) mixWord(print, outcome.kind === 'refused' ? wordOf(outcome.message) : 0);
    else if (this.isSeen && after.state.history !== before.state.history) {
      mixPrint(print, after.ofTasks(newRows(after.state.history, before.state.history)));
    }
  }
}

function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}
