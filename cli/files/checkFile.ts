import { type FileInside, fileInConfigMap } from '../../adapters/clusterSnapshotFile/configMap.ts';
import { type ReadOptions, readClusterSnapshotFile } from '../../adapters/clusterSnapshotFile/read.ts';
import { decodeText } from '../../adapters/documents/decode.ts';
import { checkText, type PlacedFlaw, refined, textFlaws } from '../../adapters/documents/document.ts';
import { parseJson } from '../../adapters/documents/json.ts';
import { parseYaml, topOfYaml } from '../../adapters/documents/yaml.ts';
import { containersFile } from '../../fixtures/containers.ts';
import { deviationsFile } from '../../fixtures/deviations/read.ts';
import { faultsFile } from '../../fixtures/faultHooks.ts';
import type { FileForm } from '../../fixtures/fileForm.ts';
import { bytesOf } from '../../fixtures/input.ts';
import { checkCheckpoint, checkShard } from '../../fixtures/parts/checks.ts';
import { checkReplayable, kindOf } from '../../fixtures/read.ts';
import { readRecording } from '../../fixtures/runs/read.ts';
import { checkReportForm } from '../../fixtures/schemas.ts';
import { plain } from '../../reports/text.ts';
import { expectedKeys, yamlKindOf } from './yamlKinds.ts';

/** What a file is, or all that is wrong with it; and what is allowed but seldom meant. */
export type CheckedFile =
  | { readonly kind: string; readonly warnings?: readonly PlacedFlaw[] }
  | { readonly flaws: readonly PlacedFlaw[] };

/**
 * Checks a file as what it is meant to be, which its name and what stands at its top tell.
 *
 * @param path the file.
 * @param options the leader and the profile, for a `cluster_snapshot.yaml`.
 * @throws MissingInputError when there is no such file or it cannot be read.
 * @throws DataError when it is far too large, or no good recording.
 */
export function checkFile(path: string, options: ReadOptions): CheckedFile {
  if (/\.(jsonl(\.gz)?|txt)$/i.test(path)) {
    return { kind: readRecording(path).form === 'campaign' ? 'recording' : 'recorded session' };
  }
  const decoded = decodeText(bytesOf(path));
  if ('flaws' in decoded) return decoded;
  return /\.ya?ml$/i.test(path) ? checkYaml(path, decoded.text, options) : checkJson(path, decoded.text, options);
}

/** Any of the JSON files, by what it says itself. JSON is YAML, too, so that faults and known deviations may be saved as either. */
function checkJson(path: string, text: string, options: ReadOptions): CheckedFile {
  const parsed = parseJson(text);
  if ('flaws' in parsed) return parsed;
  const { value } = parsed;
  const kind = kindOf(value);
  if (kind === 'tabletproof-faults' || kind === 'tabletproof-deviations') return checkYaml(path, text, options);
  if (kind === 'tabletproof-shard') return checkedAs({ parse: parseJson, check: checkShard }, text, 'shard');
  if (kind === 'tabletproof-checkpoint')
    return checkedAs({ parse: parseJson, check: checkCheckpoint }, text, 'checkpoint');
  const checked =
    kind === 'tabletproof-report'
      ? refined(checkReportForm(value), noFlaws, () => 'report')
      : refined(checkReplayable(value, path), noFlaws, ({ form }) => form);
  return 'flaws' in checked ? { flaws: parsed.placed(checked.flaws) } : { kind: checked.value };
}

function noFlaws(): readonly [] {
  return [];
}

function checkedAs<T>({ parse, check }: FileForm<T>, text: string, kind: string): CheckedFile {
  const checked = checkText(text, parse, check);
  return 'flaws' in checked ? checked : { kind };
}

function checkYaml(path: string, text: string, options: ReadOptions): CheckedFile {
  const inside = fileInConfigMap(text);
  if (inside !== undefined) return checkInside(text, inside, options);
  const top = topOfYaml(text);
  const kind = yamlKindOf(path, top);
  switch (kind) {
    case 'known deviations':
      return checkedAs(deviationsFile, text, kind);
    case 'faults by hooks':
      return checkedAs(faultsFile, text, kind);
    case 'cluster in containers':
      return checkedAs(containersFile, text, kind);
    case 'cluster snapshot file':
      return checkClusterSnapshot(text, options);
    case undefined:
      return unknownFile(text, [...top.keys()]);
    default:
      return kind satisfies never;
  }
}

function checkClusterSnapshot(text: string, options: ReadOptions): CheckedFile {
  const read = readClusterSnapshotFile(text, options);
  return 'flaws' in read ? read : { kind: 'cluster snapshot file', warnings: read.warnings };
}

function checkInside(manifest: string, { text, offset }: FileInside, options: ReadOptions): CheckedFile {
  const checked = checkClusterSnapshot(text, options);
  if (offset === undefined) return checked;
  const moved = (flaws: readonly PlacedFlaw[] = []) =>
    textFlaws(
      manifest,
      flaws.map(({ line, found, expected }) => ({ offset, found: `in line ${line} of this text: ${found}`, expected })),
    );
  return 'flaws' in checked ? moved(checked.flaws) : { ...checked, warnings: moved(checked.warnings).flaws };
}

/** What cannot be read as YAML says why; nobody guesses what an empty file was meant to be. */
function unknownFile(text: string, keys: readonly string[]): CheckedFile {
  const parsed = parseYaml(text);
  if ('flaws' in parsed) return parsed;
  const found =
    keys.length === 0
      ? `${parsed.value === null ? 'the file is empty: nothing' : 'nothing in the file'} says what it is meant to be`
      : `it is none of the files that can be checked: at its top it has ${plain(keys.slice(0, 5).join(', '))}`;
  return { flaws: parsed.placed([{ pointer: '', found, expected: expectedKeys() }]) };
}
