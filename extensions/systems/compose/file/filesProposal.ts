/** Guesses which of the application's files a backup script saves beside its dump, and the commands that bring them back. */

import { posix } from 'node:path';
import { shellWord } from '../../../../reports/shellWord.ts';
import { applicationFilesIn, isSameSource } from './applicationFiles.ts';
import type { BackupSite } from './restoreProposal.ts';
import { type FolderCopy, type Member, outputsOf, type ScriptOutputs, STAMP, TEMPORARY } from './scriptOutputs.ts';

/** A path that needs no quotes in a shell, and in which no variable is left. */
const PLAIN = /^[\w./@+=:,-]+$/;
/** The formats of `date` that begin with the day. */
const DAY = /^(%F|%Y[-_.]?%m[-_.]?%d)/;
/** Those that give the same text all day long. */
const WITHOUT_TIME = /^([^%]|%[FYymdaAbBjuV])+$/;

/** How the files of a backup come back. */
export interface FilesProposal {
  /** The folders for the key `files`. */
  readonly folders: readonly string[];
  /** A pattern of the shell for the finished backups. */
  readonly backups: string;
  /** The path to which the script writes its dump. */
  readonly dump: string;
  /** The commands after which `$SNAPSHOT` is that dump, if a backup is more than that. */
  readonly preparing: readonly string[];
  /** The commands that then restore the files which belong to it. */
  readonly commands: readonly string[];
}

/** How one copy is restored. */
interface Restoring {
  readonly folders: readonly string[];
  commandsFor(copy: string): readonly string[];
}

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(posix.join(folder, '/'));
const stampsIn = (path: string): readonly number[] => [...path.matchAll(STAMP)].map(([, nth]) => Number(nth));
const isPlain = (path: string): boolean => PLAIN.test(path.replace(STAMP, ''));

/** The parts of the application's folders that a copy of this path has. */
function savedWith(path: string, folders: readonly string[]): readonly string[] {
  if (!isPlain(path) || stampsIn(path).length > 0) return [];
  const isFile = /[^/]\.\w+$/.test(path);
  return folders.flatMap((folder) => {
    if (isWithin(folder, path)) return folder;
    return isWithin(path, folder) && !isFile ? path : [];
  });
}

function restoringOf(copy: FolderCopy, folders: readonly string[]): Restoring {
  if (copy.as === 'folder') {
    const saved = savedWith(copy.source, folders);
    const inCopy = (folder: string): string => posix.join('/', posix.relative(copy.source, folder), '/');
    return {
      folders: saved,
      commandsFor: (path) => saved.map((folder) => `cp -R ${path}${inCopy(folder)}. ${folder}`),
    };
  }
  const parts = copy.members.flatMap(({ name, folder: start }) => {
    const path = posix.resolve(start, name);
    // Only the application's files are unpacked, since the service may have the others read-only.
    return savedWith(path, folders).map((folder) => {
      const member = [name.replace(/^\/+/, ''), posix.relative(path, folder)].filter(Boolean).join('/');
      return {
        folder,
        place: `-C ${shellWord(name.startsWith('/') ? '/' : start)}${member === '.' ? '' : ` ${member}`}`,
      };
    });
  });
  return {
    folders: parts.map(({ folder }) => folder),
    commandsFor: (path) => parts.map(({ place }) => `tar -xf ${path} ${place}`),
  };
}

/** A name for unfinished work often has a word before or after the date, which must not match. */
function patternOf(path: string, formats: readonly string[]): string {
  return path.replace(STAMP, (_, nth: string) =>
    /^%[FYs](.*%[FTYmdHMSsN])?$/.test(formats[Number(nth)] ?? '') ? '[0-9]*[0-9]' : '*',
  );
}

/**
 * The commands that set `copy` to the copy that was made with the dump `$SNAPSHOT`. A job may keep fewer copies of its
 * files than dumps, and an operator then takes the newest. Undefined if the names do not tell which belong together.
 */
function pairing(dump: string, copy: string, formats: readonly string[]): readonly string[] | undefined {
  const [prefix = '', first, suffix = '', further] = dump.split(STAMP);
  if (first === undefined || (further !== undefined && suffix === '')) return undefined;
  const format = formats[Number(first)] ?? '';
  const isSame = (nth: number): boolean =>
    nth === Number(first) || (formats[nth] === format && WITHOUT_TIME.test(format));
  const [day = ''] = DAY.exec(format) ?? [];
  const isOfSameDay = (nth: number): boolean => day !== '' && formats[nth]?.startsWith(day) === true;
  const isExact = stampsIn(copy).every(isSame);
  if (!isExact && !stampsIn(copy).every(isOfSameDay)) return undefined;
  const dayLength = day.replace('%F', 'YYYY-MM-DD').replace('%Y', 'YYYY').length;
  const stamp = isExact
    ? `\${stamp%%${suffix}${further === undefined ? '' : '*'}}`
    : `$(printf %.${dayLength}s "$stamp")`;
  const own = copy.replace(STAMP, () => (isExact ? '"$stamp"' : '"$stamp"*'));
  return [
    `stamp=\${SNAPSHOT#${prefix}}`,
    `stamp=${stamp}`,
    `copy=$( (ls -dtr ${own} 2>/dev/null || ls -dtr ${patternOf(copy, formats)}) | tail -n 1)`,
  ];
}

/** The folders in which a backup service has the files of the application. */
function applicationFoldersOf({ project, job }: Pick<BackupSite, 'project' | 'job'>): readonly string[] {
  const ofApplication = applicationFilesIn(project).filter(({ service }) => service !== job);
  return (job.service.volumes ?? [])
    .filter((own) => ofApplication.some(({ mount }) => isSameSource(mount, own)))
    .map(({ target }) => posix.resolve(target));
}

/** The commands that restore the folders of some copies. `find` gives undefined for a copy that it cannot find again. */
function fromCopies(
  copies: readonly FolderCopy[],
  ofApplication: readonly string[],
  find: (path: string) => { readonly commands: readonly string[]; readonly word: string } | undefined,
): Pick<FilesProposal, 'folders' | 'commands'> {
  const folders: string[] = [];
  const commands: string[] = [];
  // A script may copy a folder both before and after its dump, and the later copy counts.
  for (const copy of copies.toReversed()) {
    const restoring = restoringOf(copy, ofApplication);
    const found = find(copy.path);
    const isNew = restoring.folders.length > 0 && restoring.folders.every((folder) => !folders.includes(folder));
    if (!isNew || found === undefined) continue;
    folders.unshift(...restoring.folders);
    commands.unshift(...found.commands, ...restoring.commandsFor(found.word));
  }
  return { folders, commands };
}

/** Where a path lies once an archive is unpacked into `$unpacked`, as a pattern of the shell. */
function placeIn(members: readonly Member[], path: string): string | undefined {
  const member = members.find(({ name, folder }) => isWithin(path, posix.resolve(folder, name)));
  if (member === undefined) return undefined;
  const inside = posix.join('/', member.name, posix.relative(posix.resolve(member.folder, member.name), path));
  return isPlain(inside) && !inside.includes(TEMPORARY) ? `"$unpacked"${inside.replace(STAMP, '*')}` : undefined;
}

/** A backup that is one archive, with the dump and either the folders themselves or copies of them. */
function inOneArchive(
  archive: FolderCopy & { readonly as: 'archive' },
  { dump = '', copies, formats }: ScriptOutputs,
  ofApplication: readonly string[],
): FilesProposal {
  const { members, path } = archive;
  const direct = members.map(({ name, folder }): FolderCopy => {
    const source = posix.resolve(folder, name);
    return { as: 'folder', path: source, source };
  });
  const saved = fromCopies([...copies, ...direct], ofApplication, (each) => {
    const word = placeIn(members, each);
    return word === undefined ? undefined : { commands: [], word };
  });
  const unpacking = ['unpacked=$(mktemp -d)', 'tar -xf "$SNAPSHOT" -C "$unpacked"'];
  const preparing = [...unpacking, `SNAPSHOT=$(ls -d ${placeIn(members, dump)})`];
  return { ...saved, backups: patternOf(path, formats), dump, preparing };
}

/** A backup whose copies of the files lie beside its dump. */
function besideDump(
  { dump = '', formats }: ScriptOutputs,
  kept: readonly FolderCopy[],
  ofApplication: readonly string[],
): FilesProposal {
  const saved = fromCopies(kept, ofApplication, (path) => {
    if (stampsIn(path).length === 0) return { commands: [], word: path };
    const commands = pairing(dump, path, formats);
    return commands && { commands, word: '"$copy"' };
  });
  return { ...saved, backups: patternOf(dump, formats), dump, preparing: [] };
}

/** Undefined if the script saves none of the application's files, or in a way that cannot be followed. */
export function filesProposalFor(site: BackupSite): FilesProposal | undefined {
  const { script, job } = site;
  const mounted = (job.service.volumes ?? []).map(({ target }) => posix.resolve(target));
  const outputs = outputsOf(script, job.variables, mounted);
  const { dump, copies } = outputs;
  if (dump === undefined) return undefined;
  const isKept = (path: string): boolean => isPlain(path) && mounted.some((folder) => isWithin(path, folder));
  const kept = copies.filter(({ path }) => isKept(path));
  const ofApplication = applicationFoldersOf(site);
  const archive = kept.filter((copy) => copy.as === 'archive').find(({ members }) => placeIn(members, dump));
  if (archive === undefined && !isKept(dump)) return undefined;
  const proposal = archive ? inOneArchive(archive, outputs, ofApplication) : besideDump(outputs, kept, ofApplication);
  // A folder that gets the backups cannot be restored from them.
  const isApart = proposal.folders.every((folder) => !isWithin(proposal.backups, folder));
  return proposal.folders.length > 0 && isApart ? proposal : undefined;
}
