import { describe, expect, test } from 'vitest';
import { answerRestoreFile } from '../../../adapters/clusterSnapshotFile/read.ts';
import { restoreFileMutants } from '../../../adapters/mutants/clusterSnapshotFile.ts';
import { sampled, testSeed } from '../../../adapters/testing/effort.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import type { RestoreFileAnswer } from '../../../model/restore/file/file.ts';
import { type RestoreFileRules, referenceRestoreFileRules } from '../../../model/restore/file/rules.ts';
import { sample } from '../../fastCheck.ts';
import type { LawProperty } from '../../questions/index.ts';
import { restoreFileLaws } from './laws.ts';

const documented = profiles['documented-3.4'];

/** The first sample whose answers are wrong, in words. */
function alarm(law: LawProperty, rules: RestoreFileRules, profile: Profile, samples: number): string | undefined {
  for (const calls of sample(law.questions(profile), { seed: testSeed, numRuns: samples })) {
    const answers = calls.map(({ args: [text, leader] }) =>
      answerRestoreFile(String(text), { leaderHost: String(leader), rules, profile }),
    );
    const wrong = law.judge(calls, answers, profile);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

/** Ids of the properties, of those that are asked, that notice a faulty reader. */
function noticedBy(rules: RestoreFileRules, asked: readonly string[], samples: number): readonly string[] {
  const isAlarmed = (law: LawProperty) => alarm(law, rules, documented, samples) !== undefined;
  return restoreFileLaws
    .filter(({ id }) => asked.includes(id))
    .filter(isAlarmed)
    .map(({ id }) => id);
}

const all = restoreFileLaws.map(({ id }) => id);

const others = Object.values(profiles).filter((profile) => profile !== documented);

describe.each([documented, ...sampled(others, 1)].map((profile) => [profile.name, profile] as const))(
  'in the profile %s',
  (_, profile) => {
    test.each(restoreFileLaws.map((law) => [law.id, law] as const))(
      'the reference keeps %s',
      { tags: 'long' },
      (_id, law) => {
        expect(alarm(law, referenceRestoreFileRules, profile, 50)).toBe(undefined);
      },
    );
  },
);

const noticed = new Set<string>();

test.each(restoreFileMutants.map((mutant) => [mutant.name, mutant] as const))(
  '%s is noticed',
  { tags: 'long' },
  (_, { expected, restoreFileRules: rules = referenceRestoreFileRules }) => {
    const by = noticedBy(rules, expected, 100);
    expect(by).not.toEqual([]);
    for (const id of by) noticed.add(id);
  },
);

test('every property notices a fault that it is meant for', { tags: 'long' }, () => {
  expect([...noticed].sort()).toEqual([...all].sort());
});

describe('what the documents leave open is no alarm', () => {
  test.each<[string, Partial<RestoreFileRules>]>([
    ['unknown keys are ignored', { isKnownKey: () => true }],
    [
      'quoted ports are refused',
      { portOf: (port) => (typeof port === 'number' ? referenceRestoreFileRules.portOf(port) : undefined) },
    ],
    [
      'a type that is left empty is the default',
      { frontendType: (written) => referenceRestoreFileRules.frontendType(written || undefined) },
    ],
    ['types are compared letter by letter', { frontendType: exactType }],
    [
      'only texts are properties',
      {
        propertyOf: (key, value) =>
          typeof value === 'string' ? referenceRestoreFileRules.propertyOf(key, value) : undefined,
      },
    ],
  ])('%s', { tags: 'long' }, (_, lenient) => {
    expect(noticedBy({ ...referenceRestoreFileRules, ...lenient }, all, 15)).toEqual([]);
  });

  type File = Extract<RestoreFileAnswer, { accepted: true }>['file'];
  const refused = { accepted: false, reason: 'not like the template' } as const;

  /** The laws of the documentation that object to a reader which makes this of what the reference accepts. */
  function objectingTo(reader: (file: File, text: string) => RestoreFileAnswer): readonly string[] {
    const isAlarmed = (law: LawProperty): boolean =>
      sample(law.questions(documented), { seed: testSeed, numRuns: 60 }).some((calls) => {
        const answers = calls.map(({ args: [text, leader] }) => {
          const answer = answerRestoreFile(String(text), { leaderHost: String(leader), profile: documented });
          return answer.accepted ? reader(answer.file, String(text)) : answer;
        });
        return law.judge(calls, answers, documented) !== undefined;
      });
    return restoreFileLaws.filter((law) => law.basis?.is !== 'convention' && isAlarmed(law)).map(({ id }) => id);
  }

  test('a reader may refuse all that the template does not show', { tags: 'long' }, () => {
    const isOdd = ({ type, comment, properties }: NonNullable<File['storageVolumes']>[number]): boolean =>
      comment === undefined ||
      properties.length < 2 ||
      properties.some(({ key }) => key.startsWith('aws.') !== (type === 'S3'));
    const strict = (file: File, text: string): RestoreFileAnswer =>
      file.clusterSnapshot === undefined ||
      /meta(\/image\/\w+)?\/+(?!\w)/.test(text) ||
      file.frontends?.length === 0 ||
      file.storageVolumes?.some(isOdd) === true
        ? refused
        : { accepted: true, file };
    expect(objectingTo(strict)).toEqual([]);
    expect(objectingTo(() => refused)).toEqual(['YM-1', 'YM-4', 'YM-11']);
  });

  test('a section of compute nodes without an entry may keep the old ones, or drop them', { tags: 'long' }, () => {
    const reader =
      (none: [] | undefined) =>
      (file: File, text: string): RestoreFileAnswer => {
        const isEmpty = text.includes('compute_nodes') && (file.computeNodes ?? []).length === 0;
        return { accepted: true, file: isEmpty ? { ...file, computeNodes: none } : file };
      };
    expect([objectingTo(reader([])), objectingTo(reader(undefined))]).toEqual([[], []]);
  });

  test('a target may ignore the leader, forget empty lists, and refuse a file without content', () => {
    const [ym9, ym10] = ['YM-9', 'YM-10'].map((id) => restoreFileLaws.find((law) => law.id === id));
    const call = { law: 'readRestoreFile', args: ['', 'leader.example.com'] } as const;
    const judge = (law: LawProperty | undefined, answer: unknown) => law?.judge([call], [answer], documented);
    expect(judge(ym9, { accepted: true, file: { frontends: [{ host: 'a' }] } })).toBe(undefined);
    expect(judge(ym10, { accepted: true, file: { frontends: [], storageVolumes: [] } })).toBe(undefined);
    expect(judge(ym10, { accepted: false, reason: 'no content' })).toBe(undefined);
    expect(judge(ym10, { accepted: true, file: { computeNodes: [] } })).toMatch(
      /computeNodes is \[\], expected absent/,
    );
  });

  test.each([undefined, null, 7, 'x', [], {}, { accepted: true }, { accepted: true, file: [] }, { accepted: false }])(
    'the answer %j is nonsense',
    (answer) => {
      const wrong = restoreFileLaws.map((law) =>
        documented === undefined
          ? undefined
          : law.judge([{ law: 'readRestoreFile', args: ['{}', 'a'] }], [answer], documented),
      );
      expect(wrong).not.toContain(undefined);
    },
  );
});

function exactType(written: unknown) {
  const isExact = written === undefined || written === String(written).toLowerCase();
  return isExact ? referenceRestoreFileRules.frontendType(written) : undefined;
}
