name: tabletproof
description: Compares two built StarRocks frontends, or certifies one, in a deterministic simulation.
branding: { icon: check-circle, color: blue }

inputs:
  target:
    description: The folder of the frontend under test, such as `output/fe`. A `stdio:`, `module:` or `memory` target works too.
    required: true
  base:
    description: The folder of the frontend before the change, or a file of `compare --record`. Required for `compare`.
  command:
    description: Either `compare`, for a pull request, or `certify`, for a release or a night.
    default: compare
  accept:
    description: For `compare`, a file of accepted changes, copied from the `accept.yaml` of a report.
  fail-on-change:
    description: Whether a change that breaks no promise (exit code 3) fails the step, `true` or `false`.
    default: 'true'
  fail-unchecked:
    description: For `compare`, whether a change that was not tried fails the step (exit code 2), `true` or `false`. By default it does so in the code of the five subjects.
  deviations:
    description: For `certify`, a file of known deviations, or the name of a shipped list.
  baseline:
    description: For `certify`, the folder of a frontend that you ship. A failure then counts only if that frontend does not have it.
  old-bugs:
    description: With `baseline`, the folder in which the kit keeps the failures that the baseline has too. Cache it between runs.
  time:
    description: The time limit, such as `90s` or `2h`. The default is `5m`. There is no default limit if you set `runs`, or if `certify` runs its fixed list of scenarios.
  runs:
    description: The number of scenarios, or `unlimited` together with `time`.
  seed:
    description: The seed of the scenarios.
  suite:
    description: The suites, separated by commas, such as `snapshot,restore`. Without it, `compare` chooses the suites by the code that has changed.
  parameters:
    description: Parameters for each frontend, such as `release=3.5&confined`. The clock is virtual unless you add `clock=real`.
  report:
    description: The name of the report's folder and artifact. By default `tabletproof-comparison`, or `tabletproof-report` for `certify`.
  upload:
    description: Whether the report is uploaded as an artifact, `true` or `false`.
    default: 'true'

outputs:
  exit-code:
    description: The exit code of the kit, whatever `fail-on-change` says.
    value: ${{ steps.run.outputs.exit-code }}
  report:
    description: The folder of the report.
    value: ${{ steps.run.outputs.report }}

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with: { node-version: 26, package-manager-cache: false }
    # Inputs go through the environment, so that no shell reads them.
    - name: Check the inputs
      shell: bash
      env:
        INPUTS: ${{ toJSON(inputs) }}
      run: node "$GITHUB_ACTION_PATH/tools/action/main.js" check
    - name: Install the kit
      shell: bash
      run: cd "$GITHUB_ACTION_PATH" && npm ci --include=dev && npm run build
    - name: Run the kit
      id: run
      shell: bash
      env:
        INPUTS: ${{ toJSON(inputs) }}
        MATRIX_SUFFIX: ${{ strategy.job-total > 1 && format('-{0}', strategy.job-index) || '' }}
      # The runner cancels a step by signalling its shell alone.
      run: exec node "$GITHUB_ACTION_PATH/tools/action/main.js" run
    - name: Keep the report
      if: always() && steps.run.outputs.artifact != ''
      # A failed upload must not change the verdict.
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.run.outputs.artifact }}
        path: ${{ steps.run.outputs.report }}
        if-no-files-found: ignore
