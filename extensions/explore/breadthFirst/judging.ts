import type { Failure } from '../../../engine/search/finding.ts';
import type { Property, Say } from '../../../properties/questions/index.ts';

/** How often a property had something to say. */
interface Counter {
  count: number;
}

/** What the properties said about one transition. */
export interface Judgement {
  readonly objections: readonly Failure[];
  readonly exercised: readonly Counter[];
}

/** Nothing is wrong. */
export const noObjections: readonly Failure[] = [];

/** Collects what properties say during a search. */
export class Verdicts {
  private readonly counters = new Map<string, Counter>();
  private objections = noObjections;
  private said: Counter[] = [];

  constructor(properties: readonly Property[]) {
    for (const { id } of properties) this.counters.set(id, { count: 0 });
  }

  /** How a property speaks. */
  readonly sayOf = ({ id }: Property): Say => {
    const counter = this.counters.get(id) ?? { count: 0 };
    return {
      exercised: () => {
        this.said.push(counter);
      },
      skipped: () => undefined,
      violated: (kind, message) => {
        this.objections = [...this.objections, { property: id, kind, message }];
      },
    };
  };

  /** What was said since the last call. It is not counted yet. */
  take(): Judgement {
    const judgement = { objections: this.objections, exercised: this.said };
    this.objections = noObjections;
    this.said = [];
    return judgement;
  }

  /** How often each property had something to say, by id. */
  exercised(): ReadonlyMap<string, number> {
    return new Map([...this.counters].map(([id, { count }]) => [id, count]));
  }
}

/** Counts a judgement for one transition, and returns what is wrong with that. */
export function counted({ objections, exercised }: Judgement): readonly Failure[] {
  for (const counter of exercised) counter.count += 1;
  return objections;
}

/** Whether a property judges single transitions of replicated tablets. Laws have none, and watchers need the whole run. */
export function judgesTransitions(property: Property): boolean {
  return property.form !== 'law' && property.form !== 'eventually' && property.of !== 'sharedData';
}
