import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { ReadOptions } from '../../adapters/clusterSnapshotFile/read.ts';
import { decodeText } from '../../adapters/documents/decode.ts';
import { refined } from '../../adapters/documents/document.ts';
import { parseJson } from '../../adapters/documents/json.ts';
import { parseYaml, topOfYaml } from '../../adapters/documents/yaml.ts';
import { containersFile } from '../../extensions/cluster/containers/file.ts';
import { acceptedFile } from '../../extensions/compare/files/accepted.ts';
import { readRecordedBase } from '../../extensions/compare/reports/recordedBase.ts';
import { readRecording } from '../../extensions/operators/pasted/recording.ts';
import { storeComparisonSchema } from '../../extensions/systems/changes/storeComparison.ts';
import { isStoreFile } from '../../extensions/systems/commands/names.ts';
import { fixtureScheme } from '../../fixtures/caseFixture.ts';
import { deviationsFile } from '../../fixtures/deviations/read.ts';
import { faultsFile } from '../../fixtures/faultHooks.ts';
import { bytesOf } from '../../fixtures/input.ts';
import { checkCheckpoint, checkShard } from '../../fixtures/parts/checks.ts';
import { checkReplayable, kindOf } from '../../fixtures/read.ts';
import { checkComparisonForm, checkExplanationForm, checkOf, checkReportForm } from '../../fixtures/schemas.ts';
import { holdsHistories } from '../../reports/cases/histories.ts';
import { oldBugFile } from '../../reports/oldBugs/entries.ts';
import { plain } from '../../reports/text.ts';
import { CASE_SHARD, caseShardFile } from '../cases/shards.ts';
import { caseTargetFor } from '../cases/targets.ts';
import type { Context } from '../context.ts';
import { type CheckedFile, checkedAs } from './checkedFile.ts';
import { companions } from './companions.ts';
import { checkRestoreFile, checkRestoreFilesInside, missingRestoreFile } from './restoreFiles.ts';
import { expectedKeys, yamlKindOf } from './yamlKinds.ts';

/**
 * Checks a file as what it is meant to be, which its name and what stands at its top tell.
 *
 * @param path the file, or compose files with commas between them; `-` is standard input.
 * @param options the leader and the profile, for a `cluster_snapshot.yaml`.
 * @throws MissingInputError when there is no such file or it cannot be read.
 * @throws DataError when it is far too large, or no good recording.
 */
export async function checkFile(path: string, options: ReadOptions, context: Context): Promise<CheckedFile> {
  if (/\.ya?ml,/i.test(path) && !existsSync(path))
    return (await import('../systems/checkCompose.ts')).checkComposeFiles(path);
  if (/\.jsonl(\.gz)?$/i.test(path) && (await holdsHistories(path))) {
    await (await import('../../extensions/systems/runner/readHistory.ts')).expectWholeHistory(path);
    return { kind: 'history' };
  }
  if (/\.(jsonl(\.gz)?|txt|log)$/i.test(path)) {
    return { kind: readRecording(path).form === 'campaign' ? 'recording' : 'recorded session' };
  }
  const decoded = decodeText(bytesOf(path));
  if ('flaws' in decoded) return decoded;
  const { text } = decoded;
  if (text.startsWith('{"kind":"tabletproof-base"') && path !== '-')
    return { kind: `recorded base of ${plain(readRecordedBase(path).target)}` };
  const companion = /"kind":\s*"tabletproof-/.test(text) ? undefined : companions.get(basename(path));
  if (companion) return checkedAs({ parse: parseJson, check: companion.check }, text, companion.kind);
  const isYaml = /\.ya?ml$/i.test(path) || (!/\.json$/i.test(path) && /^[\w-]+:(?:\s|$)/m.test(text));
  if (isConfiguration(path, text, isYaml))
    return (await import('./configuration.ts')).checkConfiguration(path, text, context);
  const inside = isYaml || /"apiVersion"|"configMaps"/.test(text) ? checkRestoreFilesInside(text, options) : undefined;
  return inside ?? (isYaml ? checkYaml(path, text, options) : checkJson(path, text, options));
}

/** By its name, or by keys that no other file has. The files of the kit that are large say their kind. */
function isConfiguration(path: string, text: string, isYaml: boolean): boolean {
  if (/^tabletproof\.config\.|\.[cm]?[jt]s$/.test(basename(path))) return true;
  if (!isYaml && text.includes('"kind"')) return false;
  const top = /\b(?:target|suites|reporters|runs)"?:/.test(text) ? topOfYaml(text) : new Map();
  return (
    !top.has('kind') && !top.has('commands') && ['target', 'suites', 'reporters', 'runs'].some((key) => top.has(key))
  );
}

/** Any of the JSON files, by what it says itself. JSON is YAML, too, so that faults and known deviations may be saved as either. */
async function checkJson(path: string, text: string, options: ReadOptions): Promise<CheckedFile> {
  const parsed = parseJson(text);
  if ('flaws' in parsed) return parsed;
  const { value } = parsed;
  const kind = kindOf(value);
  if (kind === 'tabletproof-faults' || kind === 'tabletproof-deviations') return checkYaml(path, text, options);
  if (kind === 'tabletproof-shard') return checkedAs({ parse: parseJson, check: checkShard }, text, 'shard');
  if (kind === 'tabletproof-checkpoint')
    return checkedAs({ parse: parseJson, check: checkCheckpoint }, text, 'checkpoint');
  if (kind === 'tabletproof-accepted') return checkYaml(path, text, options);
  if (kind === CASE_SHARD) return checkedAs(caseShardFile, text, 'shard');
  const scheme = fixtureScheme(kind) ?? '';
  const owner = await caseTargetFor(scheme)?.load();
  if (owner) return checkedAs({ parse: parseJson, check: owner.kind.fixture.check }, text, `${scheme} fixture`);
  if (kind === 'tabletproof-old-bug') return checkedAs(oldBugFile, text, 'old bug');
  if (kind === 'tabletproof-comparison')
    return checkedAs({ parse: parseJson, check: checkComparisonForm }, text, 'comparison');
  if (kind === 'tabletproof-store-comparison')
    return checkedAs({ parse: parseJson, check: checkOf(storeComparisonSchema.json) }, text, 'comparison of stores');
  if (kind === 'tabletproof-explanation')
    return checkedAs({ parse: parseJson, check: checkExplanationForm }, text, 'explanation');
  const checked =
    kind === 'tabletproof-report'
      ? refined(checkReportForm(value), noFlaws, () => 'report')
      : refined(checkReplayable(value, path), noFlaws, ({ form }) => form);
  return 'flaws' in checked ? { flaws: parsed.placed(checked.flaws) } : { kind: checked.value };
}

function noFlaws(): readonly [] {
  return [];
}

async function checkYaml(path: string, text: string, options: ReadOptions): Promise<CheckedFile> {
  const top = topOfYaml(text);
  if (['keep', 'backup', 'list', 'restore'].filter((key) => top.has(key)).length > 1)
    return (await import('../systems/checkJob.ts')).checkJob(path, text);
  if (isStoreFile(top))
    return checkedAs((await import('../../extensions/systems/commands/file.ts')).storeFile, text, 'store');
  if (path !== '-' && !top.has('kind') && (top.has('services') || top.has('x-tabletproof')))
    return (await import('../systems/checkCompose.ts')).checkCompose(path, text);
  if (top.get('kind') === 'tabletproof-accepted') return checkedAs(acceptedFile, text, 'accepted changes');
  const missing = missingRestoreFile(text, top);
  if (missing !== undefined) return missing;
  const kind = yamlKindOf(path, top);
  switch (kind) {
    case 'known deviations':
      return checkedAs(deviationsFile, text, kind);
    case 'faults by hooks':
      return checkedAs(faultsFile, text, kind);
    case 'cluster in containers':
      return checkedAs(containersFile, text, kind);
    case 'cluster snapshot file':
      return checkRestoreFile(text, options);
    case undefined:
      return unknownFile(text, [...top.keys()]);
    default:
      return kind satisfies never;
  }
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
