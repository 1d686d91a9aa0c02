import { type FileInside, filesInside } from '../../adapters/clusterSnapshotFile/inside.ts';
import { leftoversIn } from '../../adapters/clusterSnapshotFile/leftovers.ts';
import { unmountedIn } from '../../adapters/clusterSnapshotFile/mounts.ts';
import { type ReadOptions, readClusterSnapshotFile } from '../../adapters/clusterSnapshotFile/read.ts';
import { type PlacedFlaw, textFlaws } from '../../adapters/documents/document.ts';
import { type ProfileName, profileNames } from '../../model/profile.ts';
import type { CheckedFile } from './checkedFile.ts';

const KIND = 'cluster snapshot file';

/** Checks a `cluster_snapshot.yaml`. What else is wrong in a line with a leftover of a template follows from that. */
export function checkRestoreFile(text: string, options: ReadOptions): CheckedFile {
  const read = readClusterSnapshotFile(text, options);
  const left = leftoversIn(text);
  const others = 'flaws' in read ? read.flaws.filter(({ line }) => left.flaws.every((each) => each.line !== line)) : [];
  if ('flaws' in read || left.flaws.length > 0)
    return { flaws: inOrder([...left.flaws, ...withProfiles(others, text, options)]) };
  return { kind: KIND, warnings: inOrder([...left.warnings, ...read.warnings]) };
}

/** Releases allow more than the documents do. A flaw that one of them does not have names the first such. */
function withProfiles(flaws: readonly PlacedFlaw[], text: string, options: ReadOptions): readonly PlacedFlaw[] {
  const under = flaws.length === 0 ? [] : profileNames.map((name) => ({ name, left: flawsUnder(name, text, options) }));
  return flaws.map((flaw) => {
    const allowing = under.find(
      ({ left }) => !left.some(({ line, column }) => line === flaw.line && column === flaw.column),
    );
    return allowing === undefined
      ? flaw
      : { ...flaw, expected: `${flaw.expected}; --profile ${allowing.name} allows it` };
  });
}

function flawsUnder(name: ProfileName, text: string, options: ReadOptions): readonly PlacedFlaw[] {
  const read = readClusterSnapshotFile(text, { ...options, profile: { name } });
  return 'flaws' in read ? read.flaws : [];
}

/** Checks every `cluster_snapshot.yaml` inside another file, with the lines of that one; undefined when there is none. */
export function checkRestoreFilesInside(outer: string, options: ReadOptions): CheckedFile | undefined {
  const { files, flaws: own } = filesInside(outer);
  if (files.length + own.length === 0) return undefined;
  const checked = files.map((file) => checkInside(outer, file, options));
  const inner = checked.flatMap((each) => ('flaws' in each ? each.flaws : []));
  if (inner.length + own.length > 0) return { flaws: inOrder([...textFlaws(outer, own).flaws, ...inner]) };
  const warnings = checked.flatMap((each) => ('kind' in each ? (each.warnings ?? []) : []));
  return { kind: KIND, warnings: [...textFlaws(outer, unmountedIn(outer)).flaws, ...warnings] };
}

function checkInside(outer: string, { text, offset }: FileInside, options: ReadOptions): CheckedFile {
  const checked = checkRestoreFile(text, options);
  if (offset === undefined) return checked;
  const moved = (flaws: readonly PlacedFlaw[] = []) =>
    textFlaws(
      outer,
      flaws.map(({ line, found, expected }) => ({ offset, found: `in line ${line} of this text: ${found}`, expected })),
    );
  return 'flaws' in checked ? moved(checked.flaws) : { ...checked, warnings: moved(checked.warnings).flaws };
}

function inOrder(flaws: readonly PlacedFlaw[]): readonly PlacedFlaw[] {
  return flaws.toSorted((one, other) => one.line - other.line);
}

/** What is said of a file for Kubernetes or Helm that does not hold the file; undefined for any other. */
export function missingRestoreFile(text: string, top: ReadonlyMap<string, unknown>): CheckedFile | undefined {
  if (![...top.keys()].some((key) => /^(?:apiVersion$|starrocks|configMaps$)/.test(key))) return undefined;
  const offset = Math.max(0, text.search(/\bdisasterRecovery:|cluster_snapshot\.ya?ml/));
  const expected = 'the ConfigMap or the Helm values that have it under the key cluster_snapshot.yaml';
  return textFlaws(text, [{ offset, found: 'no cluster_snapshot.yaml stands in this file', expected }]);
}
