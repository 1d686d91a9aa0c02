import { execFile } from 'node:child_process';

/** Runs a program of the system. Rejects with what it has printed if it fails. */
export function run([program = '', ...words]: readonly string[], input = ''): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = execFile(program, words, (error) => (error === null ? resolve() : reject(error)));
    child.stdin?.on('error', () => {}).end(input);
  });
}

/** Mounts an empty file system of this capacity. It takes memory only for what is written, and vanishes with the namespace. */
export function mountInMemory(path: string, bytes: number): Promise<void> {
  return run(['mount', '--no-mtab', '-t', 'tmpfs', '-o', `size=${bytes}`, 'tabletproof', path]);
}
