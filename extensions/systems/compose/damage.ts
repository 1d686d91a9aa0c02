/**
 * Flips a bit in a data file of a Compose node, or truncates the file, by Perl scripts in a helper container. This is
 * the fault `corruption` for containers, and it chooses the place as `host/disks/damage.ts` does for local processes.
 */

import type { Shell } from '../../host/containers/shell.ts';
import { type Contents, describeDamage, NO_DATA, placeOf, RECORD } from '../../host/disks/damage.ts';

/** For each file on its input, prints a line with the name, the size and the two lists of `Contents`. */
const SURVEY = String.raw`
  my ($record, $no_data) = @ARGV;
  local $/ = "\0";
  while (my $file = <STDIN>) {
    chomp $file;
    next if $file =~ /$no_data|[\t\n]/ or not open(my $handle, "<:raw", $file);
    my (@used, @records);
    for (my $start = 0; read($handle, my $sector, 512); $start += 512) {
      next unless $sector =~ /[^\0]/;
      push @used, $start + $-[0];
      push @records, $start + $-[0] if $sector =~ /$record/;
    }
    print join("\t", $file, -s $file, "@used", "@records"), "\n";
  }`;

const DAMAGE = String.raw`
  my ($file, $how, $offset, $bit) = @ARGV;
  my @times = (stat $file)[8, 9];
  open(my $handle, "+<:raw", $file) or die "$file: $!\n";
  if ($how eq "truncate") { truncate($handle, $offset) or die "$file: $!\n" }
  else {
    sysseek($handle, $offset, 0) and sysread($handle, my $byte, 1) or die "$file: $!\n";
    sysseek($handle, $offset, 0) and syswrite($handle, $byte ^ chr(1 << $bit)) or die "$file: $!\n";
  }
  utime(@times, $file);`;

/** The files that may be damaged. */
export interface Candidates {
  /** By their paths in the shell's container, the paths in the node's. */
  readonly folders: ReadonlyMap<string, string>;
  /** Only files that were changed since then, in seconds since 1970. */
  readonly since: string;
}

function surveyed(line: string): Contents & { readonly size: number } {
  const [file = '', size, used, records] = line.split('\t');
  const offsets = (list = '') => (list === '' ? [] : list.split(' ').map(Number));
  return { file, size: Number(size), used: offsets(used), records: offsets(records) };
}

/** Flips a bit of a file or cuts it short, durably. Says where, or nothing if no file holds data. */
export async function damageIn(
  shell: Shell,
  { folders, since }: Candidates,
  how: 'flip' | 'truncate',
  pick: number,
): Promise<string | undefined> {
  const find = `find ${[...folders.keys()].join(' ')} -type f -size +0 -newermt @${since} ! -name '.tabletproof-*' -print0`;
  const listing = await shell.run(`${find} | sort -z | perl -e "$@"`, SURVEY, RECORD.source, NO_DATA.source);
  const all = listing.split('\n').map(surveyed);
  const place = placeOf(all, pick);
  if (place === undefined) return undefined;
  const { file, offset } = place;
  await shell.run('perl -e "$@"; sync "$2"', DAMAGE, file, how, `${offset}`, `${pick % 8}`);
  const [inShell = '', inNode = ''] = [...folders].find(([folder]) => file.startsWith(`${folder}/`)) ?? [];
  const size = all.find((each) => each.file === file)?.size ?? 0;
  return describeDamage(inNode + file.slice(inShell.length), { size, offset }, how, pick);
}
