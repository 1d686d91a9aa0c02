import { clauses } from '../../properties/clauses.ts';
import type { Basis, Section } from '../../properties/questions/index.ts';

/** A promise of the documentation in our own words, and where it is made. */
export interface Citation {
  readonly clause: string;
  readonly promise: string;
  /** The heading under which it stands, and the address of that heading. */
  readonly heading: string;
  readonly url: string;
}

const replicaPage = 'https://docs.starrocks.io/docs/administration/management/resource_management/Replica/';
const snapshotPage = 'https://docs.starrocks.io/docs/administration/management/cluster_snapshot/';

/** The clauses that each section promises. */
const clausesIn: Readonly<Record<Section, readonly string[]>> = {
  Overview: ['R01'],
  'Loading data into a multi-replica table': ['R02'],
  'Write quorum': ['R03', 'R04'],
  'Automatic replica repair': ['R05', 'R06', 'R07', 'R08', 'R09', 'R10', 'R11', 'R12', 'R13', 'R14'],
  'Check replica status': ['R15', 'R16', 'R17', 'R18', 'R19', 'R20'],
  'Set replica priority level': ['R21', 'R22'],
  'Replica balancing': ['R01', 'R23', 'R24'],
  'BE load': ['R25', 'R26'],
  'Balancing policy': ['R27'],
  'View System Balance Status': ['R32', 'R33', 'R34'],
  'Check tablet scheduling tasks': ['R28'],
  'Resource control': ['R29', 'R30', 'R31'],
  'Cluster Snapshot': ['S01', 'S06', 'S10', 'S11'],
  'Automated cluster snapshot': ['S01', 'S02', 'S03', 'S04', 'S05', 'S07', 'S17', 'S18', 'S19', 'S20'],
  'View cluster snapshot': ['S08'],
  'View cluster snapshot job': ['S09'],
  'Restore the cluster': ['S12', 'S16', 'S21'],
  Appendix: ['S13', 'S14', 'S15', 'S16'],
};

const sections: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(clausesIn));

/**
 * Where these clauses are promised. Those of a user's own properties are left out.
 *
 * @param preferred the heading to name for a clause that stands under several.
 */
export function citationsOf(ids: readonly string[], preferred = ''): readonly Citation[] {
  return [...new Set(ids)].flatMap((clause) => {
    const promise = clauses.find(({ id }) => id === clause)?.promise;
    const heading = [preferred, ...sections.keys()].find((each) => sections.get(each)?.includes(clause));
    return promise === undefined || heading === undefined
      ? []
      : [{ clause, promise, heading, url: urlOf(heading, clause) }];
  });
}

function urlOf(heading: string, clause: string): string {
  // This one is the title of its page, and what it promises stands in the overview.
  const anchor = heading === 'Cluster Snapshot' ? 'overview' : heading.toLowerCase().replaceAll(' ', '-');
  return `${clause.startsWith('S') ? snapshotPage : replicaPage}#${anchor}`;
}

/**
 * The promises that a finding rests on. What is stated names its clauses. For what is implied they are those of the property's
 * clauses that stand in the section of the basis, or else the nearest that there are. A convention has none.
 */
export function citationsFor(ids: readonly string[], basis: Basis | undefined): readonly Citation[] {
  if (basis === undefined) return citationsOf(ids);
  if (basis.is === 'convention') return [];
  // Stored reports name a part of a clause, as in `R03-values`.
  if (basis.sentences !== undefined)
    return citationsOf(
      basis.sentences.map((name) => name.replace(/-.*/, '')),
      basis.source,
    );
  const inSection = sections.get(basis.source) ?? [];
  const cited = ids.filter((id) => inSection.includes(id));
  const ofAllEditions = inSection.filter((id) => clauses.some((each) => each.id === id && each.edition === undefined));
  const nearest = ofAllEditions.length > 0 && ofAllEditions.length <= 2 ? ofAllEditions : ids;
  return citationsOf(cited.length > 0 ? cited : nearest, basis.source);
}
