/** Runs a deployment, and follows the kit's advice as it is printed, with a plain shell and none of the kit's code. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished } from 'vitest';
import { makeFolders } from '../../../../adapters/folders.ts';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { builtProgram } from '../../../../cli/testing/builtProgram.ts';
import type { UsersDeployment } from './deployments.ts';

const PATIENTLY = { timeout: 180_000, interval: 500 };
const EITHER_COMPOSE = 'if docker compose version >/dev/null 2>&1; then c="docker compose"; else c=docker-compose; fi';

/** What a report tells its reader to run or to apply. */
export interface Advice {
  readonly said: string;
  readonly patch: string;
  readonly migrate: string;
  readonly undo: string | undefined;
}

export class ShellOperator {
  readonly deployment: UsersDeployment;
  readonly folder = join(tempFolder(), 'store');

  constructor(deployment: UsersDeployment) {
    this.deployment = deployment;
    this.writeFiles();
    onTestFinished(async () => void (await this.attempt('compose down --volumes --timeout 0')));
  }

  writeFiles(): void {
    for (const [path, content] of Object.entries(this.deployment.files)) {
      makeFolders(dirname(join(this.folder, path)));
      writeFileSync(join(this.folder, path), content);
    }
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  /** The present texts of the deployment's files. */
  get files(): readonly string[] {
    return Object.keys(this.deployment.files).map((path) => this.read(path));
  }

  /** Runs a line that may call `compose`. */
  async attempt(line: string, more: NodeJS.ProcessEnv = {}) {
    const { options, variables } = this.deployment;
    const script = `compose() { ${EITHER_COMPOSE}; $c ${options} "$@"; }\n${line}`;
    const env = { ...process.env, ...variables, ...more };
    const shell = spawn('sh', ['-ec', script], { cwd: this.folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
    const [out, errors] = await Promise.all([text(shell.stdout), text(shell.stderr), once(shell, 'close')]);
    return { code: shell.exitCode, out, errors };
  }

  async run(line: string): Promise<string> {
    const { code, out, errors } = await this.attempt(line);
    expect(code, `${line}\n${out}${errors}`).toBe(0);
    return out;
  }

  /** The variables with which `docker` and `docker-compose` first pass their words through this branch of a `case`. */
  withDocker(branch: string): NodeJS.ProcessEnv {
    const [programs, TMPDIR] = [tempFolder(), tempFolder()];
    const script = `#!/bin/sh\ncase $* in ${branch} esac\nPATH='${process.env.PATH}' exec "\${0##*/}" "$@"\n`;
    for (const name of ['docker', 'docker-compose']) writeFileSync(join(programs, name), script, { mode: 0o755 });
    return { PATH: `${programs}:${process.env.PATH}`, TMPDIR };
  }

  /** Runs the kit, which must find a violation. */
  async certify(more = ''): Promise<Advice> {
    const { target, scenarios, choosing } = this.deployment;
    const chosen = scenarios.map((id) => `--scenario ${id}`).join(' ');
    const line = `'${process.execPath}' '${builtProgram}' certify --target 'system:${target}' ${chosen} --shrink 0 ${more}`;
    const { code, out, errors } = await this.attempt(line, choosing);
    expect(code, `${out}${errors}`).toBe(1);
    const printed = [...out.matchAll(/^ {4}(\S.*)$/gm)].map(([, each = '']) => each);
    const [migrate = '', undo] = printed.filter((each) => /^(sh|\(cd) /.test(each));
    const patch = printed.filter((each) => /^[-+@\\]/.test(each)).map((each) => `${each}\n`);
    return { said: out.replace(/\s+/g, ' '), patch: patch.join(''), migrate, undo };
  }

  async expectAllRows(): Promise<void> {
    const counts = async () => [...new Set((await this.attempt(this.deployment.count)).out.trim().split(/\s+/))];
    await expect.poll(counts, PATIENTLY).toEqual(['1000']);
  }

  async startAndFill(): Promise<void> {
    await this.run('compose up --detach');
    await expect.poll(() => this.attempt(this.deployment.fill), PATIENTLY).toMatchObject({ code: 0 });
    await this.expectAllRows();
  }

  /** Makes the change on the filled deployment, and takes it back. The printed patch must be what the script applies. */
  async follow({ said, patch, migrate, undo }: Advice): Promise<void> {
    expect(migrate, said).not.toBe('');
    await this.run(migrate);
    await this.expectAllRows();
    const changed = this.files;
    if (undo !== undefined) await this.run(undo);
    await this.expectAllRows();
    this.writeFiles();
    await this.run(`cd '${dirname(this.deployment.target.split(',')[0] ?? '')}'; patch -p0 <<'END'\n${patch}END`);
    expect(this.files).toEqual(changed);
  }
}
