import { join } from 'node:path';
import type { CampaignResult, Counterexample } from '../engine/index.ts';
import { withDesign } from '../model/design.ts';
import { type Profile, profileNamed } from '../model/profile.ts';
import { isCustomId } from '../properties/custom/index.ts';
import { checkOf } from '../properties/incidents.ts';
import { kitCommand, type NamedTarget, needsPermission, replayCommand } from './namedTarget.ts';
import type { Session } from './recorded/sessions.ts';
import { foldersOf, replayFileOf } from './report.ts';
import { type Cause, causesOf } from './story/causes.ts';
import { type Story, storyOf } from './story/story.ts';

/** What reports need to know beside the result. */
export interface Setting {
  /** The report's folder, as commands name it. */
  readonly out: string;
  /** Undefined when the command line has no name for the target. */
  readonly named: NamedTarget | undefined;
  /** Whether the run has ended. Until then nothing is compared with the reference. */
  readonly complete: boolean;
  /** The numbers that were in force on the target, where they are not those of the named profile. */
  readonly inForce?: Profile | undefined;
  /** When the certificate was given. Without it, the same result gives the same bytes in every file. */
  readonly date?: Date;
  /** What a real cluster was sent while it showed each counterexample. */
  readonly sessions?: ReadonlyMap<Counterexample, Session>;
}

/** A line to copy into a shell. */
export interface ShellCommand {
  readonly purpose: string;
  readonly line: string;
}

/** A story with its place in a report. */
export interface FiledStory extends Story {
  /** Its folder within the report. */
  readonly folder: string;
  /** The file that replays it, from the working directory. */
  readonly path: string;
  /** The first one shows it again on the target. */
  readonly commands: readonly ShellCommand[];
}

/** What every report is made from. */
export interface Findings extends Setting {
  readonly result: CampaignResult;
  /** In the order of the counterexamples. */
  readonly stories: readonly FiledStory[];
  readonly causes: readonly Cause<FiledStory>[];
}

/** The most harmful scenario of a finding, within its folder. */
export const worstFile = 'worst.json';

/** The scenario that shows a finding with StarRocks' default timings, within its folder. */
export const defaultTimingsFile = 'default-timings.json';

/** Tells every counterexample of a result, and groups them by cause. */
export function findingsOf(result: CampaignResult, setting: Setting): Findings {
  const named = setting.complete ? (setting.inForce ?? profileNamed(result.profile)) : undefined;
  const profile = named && withDesign(named, result.design);
  const folders = foldersOf(result.counterexamples);
  const stories = result.counterexamples.map((counterexample, nth) => {
    const title = result.properties.find(({ id }) => id === counterexample.property)?.title ?? counterexample.property;
    const folder = folders[nth] ?? '';
    const path = join(setting.out, folder, replayFileOf(counterexample));
    const worst = counterexample.worst && join(setting.out, folder, worstFile);
    const slow = counterexample.withDefaultTimings?.scenario && join(setting.out, folder, defaultTimingsFile);
    return {
      ...storyOf(counterexample, title, profile),
      folder,
      path,
      commands: commandsFor({ path, worst, slow }, setting.named, result, counterexample.property),
    };
  });
  return { ...setting, result, stories, causes: causesOf(stories, result.bailed) };
}

/** The causes that are not known deviations. */
export function newCauses({ causes }: Findings): readonly Cause<FiledStory>[] {
  return causes.filter(([{ counterexample }]) => counterexample.tolerated !== true);
}

/** The causes that are. */
export function knownCauses({ causes }: Findings): readonly Cause<FiledStory>[] {
  return causes.filter(([{ counterexample }]) => counterexample.tolerated === true);
}

function commandsFor(
  {
    path,
    worst,
    slow,
  }: { readonly path: string; readonly worst: string | undefined; readonly slow: string | undefined },
  named: NamedTarget | undefined,
  { profile }: CampaignResult,
  property: string,
): ShellCommand[] {
  // A session that somebody has recorded cannot be had again.
  if (named?.target.startsWith('recording:')) return [];
  const [purpose, judged] = seeingAgain(named, profile);
  // Code that has passed its definitions as objects has named no file.
  const customProperties = named?.customProperties ?? (isCustomId(property) ? 'PROPERTIES_FILE' : undefined);
  const target = { ...judged, customProperties };
  return [
    { purpose, line: replayCommand(path, target) },
    ...(worst === undefined ? [] : [{ purpose: 'See the worst case', line: replayCommand(worst, target) }]),
    ...(slow === undefined
      ? []
      : [{ purpose: "See it with StarRocks' default timings", line: replayCommand(slow, target) }]),
    ...(checkOf({ property }) !== undefined
      ? []
      : [
          {
            purpose: 'Run it on the reference',
            line: `${replayCommand(path, { target: 'memory', profile, customProperties })} --trace`,
          },
        ]),
    { purpose: 'Keep it as a regression test', line: kitCommand(['promote', path]) },
  ];
}

function seeingAgain(named: NamedTarget | undefined, profile: string): [purpose: string, target: NamedTarget] {
  if (named === undefined) return ['See it again, where FILE exports your adapter', { target: 'module:FILE', profile }];
  if (named.isRecorded) return ['See it again, where TARGET is a system for tests', { target: 'TARGET', profile }];
  return [needsPermission(named) ? 'See it again, with --allow-destructive added' : 'See it again', named];
}
