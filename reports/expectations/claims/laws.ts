import type { LawCall } from '../../../adapters/adapter.ts';
import type { Profile } from '../../../model/profile.ts';
import type { LawProperty } from '../../../properties/questions/index.ts';
import { cellOf, type Match, type Pattern } from '../expectation.ts';

/** Whether the law is broken when the answer to one question is this one, and the others are those of the reference. */
type Forbids = (answer: unknown) => boolean;

/** The laws whose first file must be refused. Any other that the reference refuses may be accepted. */
const refusing = ['YM-2', 'YM-3', 'YM-4'];

/**
 * What the answer to each question of a law must match; undefined where the documentation leaves it open.
 *
 * @param answers of the reference.
 */
export function lawClaims(
  law: LawProperty,
  calls: readonly LawCall[],
  answers: readonly unknown[],
  profile: Profile,
): readonly (Match | undefined)[] {
  const { judge } = law.basis?.is === 'convention' ? (law.essence ?? law) : law;
  return calls.map((call, nth) => {
    const forbids: Forbids = (answer) => judge(calls, answers.with(nth, answer), profile) !== undefined;
    return claimOf(call, answers[nth], forbids, nth === 0 && refusing.includes(law.id));
  });
}

function claimOf({ law, args }: LawCall, answer: unknown, forbids: Forbids, isFlawed: boolean): Match | undefined {
  switch (law) {
    case 'quorumSize':
    case 'loadSucceeds':
    case 'capacityCoefficient':
      return typeof answer === 'number' || typeof answer === 'boolean' ? answer : undefined;
    case 'compareTasks':
      if (!forbids(0)) return undefined;
      return Number(answer) < 0 ? { not: { min: 0 } } : { not: { max: 0 } };
    case 'diagnose': {
      const isHealthy = cellOf(answer, 'status') === 'HEALTHY';
      const contrary = { status: isHealthy ? 'REPLICA_MISSING' : 'HEALTHY', priority: 'NORMAL' };
      return forbids(contrary) ? { with: { status: isHealthy ? 'HEALTHY' : { not: 'HEALTHY' } } } : undefined;
    }
    case 'readRestoreFile':
      return fileClaim(String(args[0]), answer, forbids, isFlawed);
    default:
      return undefined;
  }
}

function fileClaim(text: string, answer: unknown, forbids: Forbids, isFlawed: boolean): Match | undefined {
  const refused: Match = { with: { accepted: false } };
  if (cellOf(answer, 'accepted') !== true) return isFlawed ? refused : undefined;
  if (!forbids({ accepted: true, file: {} })) return undefined;
  const read: Match = { with: { accepted: true, ...contentOf(text, answer) } };
  return forbids({ accepted: false, reason: 'no' }) ? read : [read, refused];
}

/** What a file says. Slashes behind the path, the letter case of a type and the order of properties are left open. */
function contentOf(text: string, answer: unknown): Pattern {
  const valueAt = (path: string): readonly (string | number)[] => {
    const value = cellOf(answer, path);
    return typeof value === 'string' || typeof value === 'number' ? [value] : [];
  };
  const itemsOf = (path: string): readonly string[] => {
    const list = cellOf(answer, path);
    return Array.isArray(list) ? list.map((_, nth) => `${path}.${nth}`) : [];
  };
  const cells = (items: readonly string[], ...columns: string[]) =>
    items.flatMap((item) => columns.map((column) => `${item}.${column}`));
  const [frontends, volumes] = [itemsOf('file.frontends'), itemsOf('file.storageVolumes')];
  const exact = [
    'file.clusterSnapshot.storageVolumeName',
    ...['file.clusterSnapshot.path'].filter((path) => !text.includes(`${valueAt(path)[0]}/`)),
    ...cells(frontends, 'host', 'editLogPort'),
    ...cells(itemsOf('file.computeNodes'), 'host', 'heartbeatServicePort'),
    ...cells(volumes, 'name', 'location'),
  ];
  const spellings = (word: string) => [
    ...new Set([word, word.toUpperCase(), ...(text.match(new RegExp(word, 'gi')) ?? [])]),
  ];
  const settings = volumes.flatMap((volume) =>
    ['key', 'value'].map((column) => cells(itemsOf(`${volume}.properties`), column)),
  );
  return Object.fromEntries([
    ...exact.flatMap((path) => valueAt(path).map((value) => [path, value])),
    ...cells(frontends, 'type').map((path) => [path, spellings(String(valueAt(path)[0]))]),
    ...settings.flatMap((paths) => paths.map((path) => [path, paths.flatMap(valueAt)])),
  ]);
}
