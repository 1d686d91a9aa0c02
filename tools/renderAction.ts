import { markdownTable } from '../reports/text.ts';
import { manifest } from './action/manifest.ts';
import { page } from './page.ts';

const steps = `1. It installs Node.js 22, which stays on the \`PATH\` for the rest of the job.
2. It checks the inputs, and names each one that is missing or wrong. The contents of files are checked in step 4, before a frontend starts.
3. It installs and builds the kit in the action's own folder. Your repository needs no \`package.json\`.
4. It runs the kit, which writes the job summary and annotations. The step fails unless the [exit code](commands.md#exit-codes) is 0, or 3 with \`fail-on-change: false\`.
5. It uploads the report, also after a failure or a cancellation. A failed upload does not fail the job.

In a matrix, the default name of the artifact ends with the index of the job. If a workflow uses the action in several places, give each its own \`report\`.
GitHub Enterprise Server does not support this version of \`upload-artifact\`: set \`upload: false\`, and upload the folder yourself.`;

const runner = `The runner needs Linux, and [a JDK, memory and disk](../targets/frontendOptions.md#requirements) for the frontend. The action needs no permissions and no secrets of yours.
It changes no setting of the system, so on Ubuntu 24.04 the frontend is [confined](../targets/frontendOptions.md#what-runs-on-your-machine) only if an earlier step allows namespaces.

Build in StarRocks' development image, but run the action outside it. Node.js 22 cannot start in \`dev-env-centos7\`, whose glibc is too old.
\`dev-env-ubuntu\` lacks \`ip\` and the right to make namespaces, so a frontend would run unconfined there. Both facts are from the images' Dockerfiles.

Artifacts lose their files' permissions. To pass a frontend from one job to another, pack it with \`tar\`.`;

/** `docs/reference/action.md`: the inputs and outputs of `action.yml`. */
export function renderAction(): string {
  const inputs = Object.entries(manifest.inputs).map(([name, { description, default: usual }]) => [
    `\`${name}\``,
    usual === undefined ? description : `${description} By default \`${usual}\`.`,
  ]);
  const outputs = Object.entries(manifest.outputs).map(([name, { description }]) => [`\`${name}\``, description]);
  return page(
    'The GitHub Action',
    '[frontend.md](../targets/frontend.md#in-your-ci) has examples.',
    markdownTable(['input', 'is'], inputs),
    markdownTable(['output', 'is'], outputs),
    '## What it does',
    steps,
    '## The runner',
    runner,
  );
}
