import * as fc from 'fast-check';
import type { LawCall } from '../../../adapters/adapter.ts';
import { type Basis, convention, implied, type LawProperty, type Level, stated } from '../../questions/index.ts';
import { leaderHost } from './documents.ts';
import { at, itemsOf, type Written } from './edits.ts';
import { difference, effectOf, type Said, type Sections, saidIn, sectionsOf } from './meaning.ts';
import {
  blankFiles,
  brokenFiles,
  documentOf,
  leaderListed,
  partialFiles,
  scalars,
  slashes,
  strayKeys,
  twins,
  typeless,
} from './questions.ts';
import { isLikeTemplate } from './template.ts';

interface Law {
  readonly id: string;
  readonly title: string;
  readonly clauses: readonly string[];
  readonly basis: Basis;
  readonly level: Level;
  readonly questions: fc.Arbitrary<readonly LawCall[]>;
  /** What is wrong with what was said to one sample, or undefined. */
  judge(said: readonly Said[], calls: readonly LawCall[]): string | undefined;
}

/** A whole file is drawn, written and read for each. */
const SAMPLES = 100;

function law({ questions, judge, ...described }: Law): LawProperty {
  return {
    ...described,
    suite: 'restore',
    needs: ['laws'],
    form: 'law',
    samples: SAMPLES,
    questions: () => questions,
    judge: (calls, answers) => {
      const said = calls.map((_, nth) => saidIn(answers[nth]));
      const nonsense = said.find(({ kind }) => kind === 'nonsense');
      const wrong = nonsense?.kind === 'nonsense' ? nonsense.why : judge(said, calls);
      return wrong === undefined
        ? undefined
        : `${wrong}: ${calls.map(({ args }) => JSON.stringify(args[0])).join(' and ')}`;
    },
  };
}

/** Files with any of the flaws that this property forbids must be refused. */
function refusal(id: string, level: Level, clauses: readonly string[], basis: Basis, title: string): LawProperty {
  const judge = ([said]: readonly Said[]) => (said?.kind === 'refused' ? undefined : 'the file is accepted');
  return law({ id, level, clauses, basis, title, questions: brokenFiles(id), judge });
}

/** A file must be accepted, and say what the document does. */
function mustSay(said: Said | undefined, document: Written): string | undefined {
  return said?.kind === 'accepted' ? mayOnlySay(said, document) : 'a good file is refused';
}

/** A file may be refused, but if it is accepted it must say what the document does. */
function mayOnlySay(said: Said | undefined, document: Written): string | undefined {
  if (said?.kind !== 'accepted') return undefined;
  const differences = readingsOf(document).map((reading) => difference(said.sections, reading));
  return differences.includes(undefined) ? undefined : differences[0];
}

/** A file says what the document does, and is accepted if the page shows that it is good. */
function says(said: Said | undefined, document: Written): string | undefined {
  return isLikeTemplate(document) ? mustSay(said, document) : mayOnlySay(said, document);
}

/** The page does not say whether a section of compute nodes without an entry keeps the old ones, or drops them. */
function readingsOf(document: Written): readonly Sections[] {
  const sections = sectionsOf(document);
  const isOpen = document.compute_nodes !== undefined && itemsOf(document.compute_nodes).length === 0;
  return isOpen ? [sections, { ...sections, computeNodes: [] }, { ...sections, computeNodes: undefined }] : [sections];
}

/**
 * What a target's reading of `cluster_snapshot.yaml` must be (Appendix; restore.md#what-the-kit-demands). Where the
 * documents leave a choice, as between refusing an unknown key and ignoring it, both are right.
 */
export const restoreFileLaws: readonly LawProperty[] = [
  law({
    id: 'YM-1',
    title: 'a good cluster_snapshot.yaml is accepted and read as it was written, however it is laid out',
    clauses: ['S13', 'S14', 'S15', 'S16'],
    basis: stated('Appendix', 'the template gives the sections and keys of the file', 'S13', 'S16'),
    level: 'must',
    questions: twins,
    judge: (said, calls) => {
      const document = documentOf(calls[1]);
      return says(said[0], document) ?? says(said[1], document);
    },
  }),
  refusal(
    'YM-2',
    'must',
    ['S13'],
    stated('Appendix', 'the volume of the snapshot must be defined in storage_volumes', 'S13'),
    'a storage volume name that storage_volumes does not define is refused',
  ),
  refusal(
    'YM-3',
    'must',
    ['S13'],
    implied('Appendix', 'only the path says which snapshot to restore'),
    'a file whose cluster_snapshot_path is missing or empty is refused',
  ),
  law({
    id: 'YM-4',
    title: 'an FE is a follower unless its type says observer, and any other type is refused',
    clauses: ['S14'],
    basis: stated('Appendix', 'the type of an FE is follower, the default, or observer', 'S14'),
    level: 'must',
    questions: fc.tuple(brokenFiles('YM-4'), typeless).map(([broken, typed]) => [...broken, ...typed]),
    judge: (said, calls) => {
      const [broken, bare, typed] = said;
      if (broken !== undefined && broken.kind !== 'refused') return 'an unknown type is accepted';
      return says(bare, documentOf(calls[1])) ?? mayOnlySay(typed, documentOf(calls[2]));
    },
  }),
  refusal(
    'YM-5',
    'should',
    ['S14', 'S15'],
    convention('SystemInfoService', 'ALTER SYSTEM adds no node whose port is outside 1 to 65535'),
    'a port that is no whole number from 1 to 65535 is refused',
  ),
  refusal(
    'YM-6',
    'should',
    ['S16'],
    convention('ClusterSnapshotConfig', 'properties as a mapping, or without a key or a value, are refused'),
    'properties of a volume that are not a list of entries with key and value are refused',
  ),
  law({
    id: 'YM-7',
    title: 'a key that is not in the template is refused or has no effect',
    clauses: ['S13', 'S14', 'S15', 'S16'],
    basis: convention('ClusterSnapshotConfig', 'a key that it does not know is refused'),
    level: 'should',
    questions: strayKeys,
    judge: (said, calls) => {
      const document = documentOf(calls[0]);
      return says(said[0], document) ?? mayOnlySay(said[1], document);
    },
  }),
  refusal(
    'YM-8',
    'should',
    ['S14', 'S15', 'S16'],
    convention('RestoreClusterSnapshotMgr', 'a node or a volume can be added only once'),
    'a host or a storage volume that is listed twice is refused',
  ),
  law({
    id: 'YM-9',
    title: 'the leader among the frontends is refused or ignored, so that no FE is there twice',
    clauses: ['S14'],
    basis: implied('Appendix', 'the leader must not be listed, so listing it cannot add an FE'),
    level: 'must',
    questions: leaderListed,
    judge: ([said]) => {
      if (said?.kind !== 'accepted') return undefined;
      const hosts = itemsOf(said.sections.frontends).map((item) => at(item, ['host']));
      if (hosts.includes(leaderHost)) return 'the leader becomes a frontend beside itself';
      return new Set(hosts).size === hosts.length ? undefined : 'a frontend is there twice';
    },
  }),
  law({
    id: 'YM-10',
    title: 'an empty restore file or section is treated as absent, or is refused',
    clauses: ['S13', 'S14', 'S15', 'S16'],
    basis: implied('Appendix', 'a section without content names no node and no volume'),
    level: 'should',
    questions: blankFiles,
    judge: ([styled, plain], calls) => {
      const document = documentOf(calls.at(-1));
      return mayOnlySay(styled, document) ?? mayOnlySay(plain, document);
    },
  }),
  law({
    id: 'YM-11',
    title: 'leaving out an optional section changes nothing about the others',
    clauses: ['S14', 'S15', 'S16'],
    basis: stated('Appendix', 'the sections of nodes are optional', 'S14'),
    level: 'must',
    questions: partialFiles,
    judge: ([said], [call]) => says(said, documentOf(call)),
  }),
  law({
    id: 'YM-12',
    title: 'slashes at the end of the path do not matter, and a path that ends elsewhere is refused',
    clauses: ['S13'],
    basis: convention('RestoreClusterSnapshotMgr', 'slashes at the end of the path are cut off'),
    level: 'should',
    questions: slashes,
    judge: ([slashed, wrong], [call]) => {
      const differing = mustSay(slashed, documentOf(call));
      if (differing !== undefined) return differing;
      return wrong?.kind === 'accepted'
        ? `a path that is no snapshot is accepted as ${effectOf('clusterSnapshot', wrong.sections)}`
        : undefined;
    },
  }),
  law({
    id: 'YM-13',
    title: 'a port in quotes, or a number or truth value as a property, is taken as it is written or refused',
    clauses: ['S14', 'S16'],
    basis: convention('ClusterSnapshotConfig', 'digits in quotes are a port, and a number as a property is its text'),
    level: 'should',
    questions: scalars,
    judge: ([quoted, bare], calls) => {
      const document = documentOf(calls[0]);
      return says(quoted, document) ?? mayOnlySay(bare, document);
    },
  }),
];
