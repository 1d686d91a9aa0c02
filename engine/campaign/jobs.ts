import { holdsIn } from '../../model/editions.ts';
import { type LawProperty, missingFor, type Property } from '../../properties/questions/index.ts';
import { OPENING_RUNS } from '../scenarios/sources.ts';
import { drawableSuites } from '../scenarios/walking/suites.ts';
import type { Campaign } from '../tolerating/terms.ts';
import type { Job } from './options.ts';

/** Few enough that all cores finish at about the same time, and that a killed process loses little. */
const RUNS_OF_A_JOB = 5;

type Judged = Pick<Campaign, 'adapter' | 'profile' | 'properties'>;

/** The laws that the target can be asked about. */
export function lawsOf(campaign: Judged): readonly LawProperty[] {
  return ableOf(campaign).filter((property) => property.form === 'law');
}

/** The properties by which scenarios on the target are judged. */
export function judgedOf(campaign: Judged): readonly Property[] {
  return ableOf(campaign).filter((property) => property.form !== 'law');
}

function ableOf({ properties, adapter, profile }: Judged): readonly Property[] {
  return properties.filter((property) => holdsIn(profile, property) && missingFor(property, adapter).length === 0);
}

/** The jobs of a campaign before shrinking, numbered from 0: one for each law, then ranges of runs. */
export interface Jobs {
  readonly count: number;
  /** How many of them ask about a law. */
  readonly laws: number;
  at(number: number): Exclude<Job, { do: 'shrink' }>;
}

/** Cuts a campaign into jobs. The cut does not depend on who does them, so neither does the result. */
export function jobsOf(campaign: Campaign): Jobs {
  const laws = lawsOf(campaign);
  // A target without shared-data clusters can run no scenario of the suites about them.
  const runs = drawableSuites(campaign.suites, campaign.adapter.capabilities).length === 0 ? 0 : campaign.runs;
  const ranges = runs === 0 ? 0 : 1 + Math.ceil(Math.max(0, runs - OPENING_RUNS) / RUNS_OF_A_JOB);
  const lastOf = (range: number): number => (range < 0 ? 0 : Math.min(runs, OPENING_RUNS + range * RUNS_OF_A_JOB));
  return {
    count: laws.length + ranges,
    laws: laws.length,
    at: (number) => {
      const law = laws[number];
      if (law !== undefined) return { do: 'law', property: law.id };
      const range = number - laws.length;
      return { do: 'scenarios', first: lastOf(range - 1) + 1, last: lastOf(range) };
    },
  };
}
