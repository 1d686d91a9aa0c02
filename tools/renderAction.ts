import { markdownTable } from '../reports/text.ts';
import { manifest } from './action/manifest.ts';
import { page } from './page.ts';

const steps = `1. It installs Node.js 26, which stays on the \`PATH\` for the rest of the job.
2. It checks the inputs, and names each one that is missing or wrong. The contents of the files that the inputs name are checked later, in step 4, but before any frontend starts.
3. It installs and builds the kit in the action's own folder. Your repository needs no \`package.json\`.
4. It runs the kit, which writes the job summary and annotations. The step fails unless the [exit code](../reference/commands.md#exit-codes) is 0, or 3 with \`fail-on-change: false\`.
5. It uploads the report, also after a failure or a cancellation. A failed upload does not fail the job.

In a matrix of jobs, the action appends the job's index to the default name of the artifact. If one workflow uses the action in several steps, give each step a different input \`report\`, so that their artifacts do not collide.
GitHub Enterprise Server does not support the version of \`upload-artifact\` that the action uses. There, set \`upload: false\`, and upload the folder yourself.`;

const runner = `The runner needs Linux, and [a JDK, memory and disk](frontend.md#requirements) for the frontend. The action needs no permissions and no secrets of yours.
It changes no setting of the system. So on Ubuntu 24.04, it can [cut the frontend off from the network](frontend.md#what-runs-on-your-machine) only if [an earlier step has allowed user namespaces](../installation.md#github-actions).

Build StarRocks in its development image, but run the action outside it. Node.js 26 cannot start in \`dev-env-centos7\`, whose glibc is too old.
\`dev-env-ubuntu\` lacks \`ip\` and the right to make namespaces, so a frontend there would not be cut off from the network.

GitHub's artifacts do not keep the permissions of files, so a frontend's scripts would no longer be executable. To pass a frontend from one job to another, pack it with \`tar\`.`;

/** `docs/starrocksManual/action.md`: the inputs and outputs of `action.yml`. */
export function renderAction(): string {
  const inputs = Object.entries(manifest.inputs).map(([name, { description, default: usual }]) => [
    `\`${name}\``,
    usual === undefined ? description : `${description} By default \`${usual}\`.`,
  ]);
  const outputs = Object.entries(manifest.outputs).map(([name, { description }]) => [`\`${name}\``, description]);
  return page(
    'The GitHub Action',
    'This page lists the inputs and outputs of the action. There are examples for [a StarRocks frontend](frontend.md#in-your-ci) and for [your own program](../installation.md#github-actions).',
    markdownTable(['input', 'is'], inputs),
    markdownTable(['output', 'is'], outputs),
    '## What it does',
    steps,
    '## The runner',
    runner,
  );
}
