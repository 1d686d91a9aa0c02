import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { pages, root } from '../pages/pages.ts';
import { manifest } from './manifest.ts';

const IN_THE_MANUAL = 'YOUR-ORG/tabletproof@main';
let project: string;

/** What actionlint says against a workflow in which `./` is the action. */
function complaints(workflow: string): string {
  const file = join(project, '.github/workflows/linted.yml');
  writeFileSync(file, workflow);
  const { status, stdout, stderr } = spawnSync('actionlint', [file], { cwd: project, encoding: 'utf8' });
  return status === 0 ? '' : `${status}: ${stdout}${stderr}`;
}

function workflowOf(job: object, on: unknown = 'push'): string {
  return stringify({ on, jobs: { job: { 'runs-on': 'ubuntu-latest', ...job } } });
}

describe.skipIf(spawnSync('actionlint', ['-version']).status !== 0)('actionlint, where it is installed,', () => {
  beforeAll(() => {
    project = tempFolder();
    // It reads a local action only in a repository that has both folders.
    for (const folder of ['.git', '.github/workflows']) mkdirSync(join(project, folder), { recursive: true });
    cpSync(join(root, 'action.yml'), join(project, 'action.yml'));
  });

  // It does not look into a composite action, so it gets the same steps as a reusable workflow.
  test('accepts the steps and outputs of the action', () => {
    const inputs = Object.fromEntries(Object.keys(manifest.inputs).map((name) => [name, { type: 'string' }]));
    const outputs = Object.fromEntries(Object.entries(manifest.outputs).map(([name, { value }]) => [name, value]));
    const workflow = workflowOf({ outputs, steps: manifest.runs.steps }, { workflow_call: { inputs } });
    expect(complaints(workflow)).toBe('');
    expect(complaints(workflow.replace('id: run', 'id: other'))).toContain('"run" is not defined');
  });

  test('accepts the workflow of this repository', () => {
    expect(complaints(readFileSync(join(root, '.github/workflows/ci.yml'), 'utf8'))).toBe('');
  });

  test('accepts each use of the action in the manual', () => {
    const uses = pages.flatMap(({ fences }) => fences).filter(({ text }) => text.includes(IN_THE_MANUAL));
    const workflow = workflowOf({ steps: uses.flatMap(({ text }) => parse(text.replaceAll(IN_THE_MANUAL, './'))) });
    expect(complaints(workflow)).toBe('');
    expect(complaints(workflow.replace('base:', 'before:'))).toContain('"before" is not defined');
  });

  test.each(['shards/github.yml', 'github/pull-request.yml', 'github/nightly.yml'])('accepts examples/%s', (name) => {
    expect(complaints(readFileSync(join(root, 'examples', name), 'utf8').replaceAll(IN_THE_MANUAL, './'))).toBe('');
  });
});
