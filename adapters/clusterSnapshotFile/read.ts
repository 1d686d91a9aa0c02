import type { Profile } from '../../model/profile.ts';
import { restoreFileWarnings } from '../../model/restore/file/checks.ts';
import type { RestoreFile, RestoreFileAnswer } from '../../model/restore/file/file.ts';
import { interpretRestoreFile } from '../../model/restore/file/reading.ts';
import { type RestoreFileRules, referenceRestoreFileRules, restoreFileForm } from '../../model/restore/file/rules.ts';
import type { Checked } from '../../model/util/flaw.ts';
import type { PlacedFlaw } from '../documents/document.ts';
import { parseVerbatimYaml } from '../documents/yaml.ts';

/** How a file is read. */
export interface ReadOptions {
  /** Host of the leader FE, which must not be listed; unknown when absent. */
  readonly leaderHost?: string | undefined;
  /** What may stand in the file; the documents' form when absent. */
  readonly profile?: Pick<Profile, 'name'> | undefined;
  /** The decisions; the reference's unless a fault is planted. */
  readonly rules?: RestoreFileRules;
}

/** What a file says, with what is allowed but seldom meant; or all that is wrong with it, in the order of the lines. */
export type ReadRestoreFile =
  { readonly value: RestoreFile; readonly warnings: readonly PlacedFlaw[] } | { readonly flaws: readonly PlacedFlaw[] };

/**
 * Reads `cluster_snapshot.yaml` strictly (Appendix; S13 to S16; interpretations 28 and 29). An empty file is one without
 * sections. Never throws; no message repeats the value of a property or a URI.
 *
 * @param text the file, untrusted.
 */
export function readClusterSnapshotFile(text: string, options: ReadOptions = {}): ReadRestoreFile {
  const { leaderHost, profile, rules = referenceRestoreFileRules } = options;
  const parsed = parseVerbatimYaml(text);
  if ('flaws' in parsed) return parsed;
  const form = restoreFileForm(profile?.name ?? 'documented-3.4');
  const read: Checked<RestoreFile> = interpretRestoreFile(parsed.value, rules, form, leaderHost);
  return 'flaws' in read
    ? { flaws: parsed.placed(read.flaws) }
    : { ...read, warnings: parsed.placed(restoreFileWarnings(read.value)) };
}

/** What the pure decision `readRestoreFile` answers: the reference's, or a mutant's when its rules are given. */
export function answerRestoreFile(text: string, options: ReadOptions): RestoreFileAnswer {
  const read = readClusterSnapshotFile(text, options);
  if ('value' in read) return { accepted: true, file: read.value };
  const [first] = read.flaws;
  return {
    accepted: false,
    reason: first === undefined ? 'the file is refused' : `line ${first.line}: ${first.found}`,
  };
}
