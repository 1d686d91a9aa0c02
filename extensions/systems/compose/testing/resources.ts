/** Lists what the kit may leave behind in a test's engine. */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const linesOf = (program: string, words: string): readonly string[] =>
  execFileSync(program, words.split(' '), { encoding: 'utf8' }).split('\n').filter(Boolean);

/** @param gigabytes loop devices belong to the whole machine, so each test gives its disks a size of their own. */
export function resourcesWith(gigabytes: number) {
  const disks = linesOf('losetup', '--list --noheadings --raw --output NAME,BACK-FILE').filter((line) => {
    const [, name, file] = /^\/dev\/(\w+) \/(?:images\/)?(?:tabletproof-[\w-]+-)?(disk\d+|trial)\b/.exec(line) ?? [];
    if (file === undefined) return false;
    return file === 'trial' || Number(readFileSync(`/sys/block/${name}/size`, 'utf8')) * 512 === gigabytes * 2 ** 30;
  });
  return {
    containers: linesOf('docker', 'ps --all --quiet'),
    volumes: linesOf('docker', 'volume ls --quiet'),
    networks: linesOf('docker', 'network ls --quiet'),
    disks,
  };
}
