// @ts-check
import { existsSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

// This runs before the kit is installed, so it imports nothing of it. A test keeps its lists equal to the kit's.

/** @typedef {Readonly<Record<string, string | undefined>>} Inputs those that are not empty, by their names in `action.yml` */
/** @typedef {(value: string, inputs: Inputs) => string | undefined} Check says what is wrong with a value, if anything */

/** The values of `--suite`. */
export const suites = [
  'quorum',
  'clones',
  'slots',
  'balancing',
  'retention',
  'replication',
  'operations',
  'snapshot',
  'restore',
];
/** The releases that have a profile and a list of known deviations. */
export const releases = ['3.4', '3.5', '4.0', '4.1', 'main'];

/**
 * The parameters of a frontend, without `debug` and `keep`, which wait for a person.
 * @type {Readonly<Record<string, Check>>}
 */
const parameterChecks = {
  clock: (value, inputs) =>
    oneOf(inputs.command === 'certify' && !inputs.baseline ? ['virtual', 'real'] : ['virtual'])(value, inputs),
  conf: checkFile,
  confined: matching(/^$/, 'given without a value'),
  frontends: oneOf(['1', '2', '3']),
  pauses: oneOf(['random']),
  release: (value, inputs) => oneOf(releases)(value.replace(/^starrocks-/, ''), inputs),
  timings: oneOf(['default']),
};

/**
 * The check of each input.
 * @type {Readonly<Record<string, Check>>}
 */
export const inputChecks = {
  target: checkBuild,
  base: onlyFor('compare', (value, inputs) => (isFile(value) ? undefined : checkOtherBuild(value, inputs))),
  command: oneOf(['compare', 'certify']),
  accept: onlyFor('compare', checkFile),
  'fail-on-change': oneOf(['true', 'false']),
  'fail-unchecked': onlyFor('compare', oneOf(['true', 'false'])),
  deviations: onlyFor('certify', (value) =>
    releases.some((release) => value === `starrocks-${release}`) ? undefined : checkFile(value),
  ),
  baseline: onlyFor('certify', checkOtherBuild),
  'old-bugs': (_, { baseline }) => (baseline === undefined ? 'it needs a baseline' : undefined),
  time: matching(/^(?=.*[1-9])\d{1,9}(\.\d{1,3})?[smh]?$/, 'a time such as 90s, 5m or 2h'),
  runs: (value, { time }) =>
    value === 'unlimited' && time !== undefined ? undefined : checkInteger(value, 1, 10_000_000),
  seed: (value) => checkInteger(value, -(2 ** 31), 2 ** 31 - 1),
  suite: (value) =>
    value.split(',').every((name) => suites.includes(name.trim())) ? undefined : `must be among ${suites.join(', ')}`,
  parameters: checkParameters,
  report: matching(/^\w[\w.-]*$/, 'a name of letters, digits, dots and dashes'),
  upload: oneOf(['true', 'false']),
};

/**
 * @param {string} json the runner's context `inputs`, in which one that was not given is empty.
 * @returns {Inputs}
 */
export function parseInputs(json) {
  const all = Object.entries(JSON.parse(json)).map(([name, value]) => [name, String(value ?? '').trim()]);
  return Object.fromEntries(all.filter(([, value]) => value !== ''));
}

/**
 * @param {Inputs} inputs
 * @returns {string[]} a sentence for each input that is missing or wrong.
 */
export function mistakesIn(inputs) {
  const lacksBase = inputs.command !== 'certify' && inputs.base === undefined;
  return [
    ...(inputs.target === undefined ? ['target is missing: name the folder of the built frontend'] : []),
    ...(lacksBase ? ['base is missing: name the frontend before the change, or set command: certify'] : []),
    ...mistakesBy(inputChecks, Object.entries(inputs), inputs),
  ];
}

/**
 * @param {Inputs} inputs without mistakes.
 * @returns {string} the folder of the report.
 */
export function reportOf({ report, command }) {
  return report ?? (command === 'certify' ? 'tabletproof-report' : 'tabletproof-comparison');
}

/**
 * @param {Inputs} inputs without mistakes.
 * @param {string} matrixSuffix tells the jobs of a matrix apart, since two artifacts of a run cannot have one name.
 * @returns {string} the name of the report's artifact; empty if there is none.
 */
export function artifactOf(inputs, matrixSuffix = '') {
  return inputs.upload === 'false' ? '' : (inputs.report ?? reportOf(inputs) + matrixSuffix);
}

/**
 * @param {Inputs} inputs without mistakes.
 * @returns {string[]} the command line of the kit.
 */
export function argumentsOf(inputs) {
  const { command = 'compare', base, target, accept, deviations, runs, seed, suite, parameters } = inputs;
  const options = {
    base: base && (isFile(base) ? `recording:${base}` : targetOf(base, parameters)),
    target: target && targetOf(target, parameters),
    baseline: inputs.baseline && targetOf(inputs.baseline, parameters),
    'old-bugs': inputs['old-bugs'],
    time: inputs.time ?? (runs === undefined && !runsTheList(inputs) ? '5m' : undefined),
    ...{ accept, deviations, runs, seed, suite, out: reportOf(inputs) },
  };
  const flags = { true: ['--fail-unchecked'], false: ['--no-fail-unchecked'] }[inputs['fail-unchecked'] ?? ''] ?? [];
  return [
    command,
    ...flags,
    ...Object.entries(options).flatMap(([name, value]) => (value ? [`--${name}=${value}`] : [])),
  ];
}

/**
 * Whether this is `certify` on its fixed list, which a time limit would cut at another place on each machine.
 * @param {Inputs} inputs
 */
function runsTheList({ command, seed, parameters }) {
  return command === 'certify' && seed === undefined && new URLSearchParams(parameters).get('clock') !== 'real';
}

/**
 * A frontend always names its clock. Otherwise one that cannot be simulated would be checked in real time, and far less.
 * @param {string} build
 */
function targetOf(build, parameters = '') {
  if (isOtherSystem(build)) return build;
  const clock = new URLSearchParams(parameters).has('clock') ? '' : 'clock=virtual';
  return `frontend:${build}?${[clock, parameters].filter(Boolean).join('&')}`;
}

/**
 * @param {Readonly<Record<string, Check>>} checks
 * @param {readonly (readonly [string, string | undefined])[]} given
 * @param {Inputs} inputs
 */
function mistakesBy(checks, given, inputs) {
  return given.flatMap(([name, value = '']) => {
    if (!Object.hasOwn(checks, name)) return [`${name} is unknown: expected ${Object.keys(checks).join(', ')}`];
    const mistake = checks[name]?.(value, inputs);
    return mistake === undefined ? [] : [`${name} is '${value}', but ${mistake}`];
  });
}

/** @type {Check} */
function checkParameters(value, inputs) {
  if (isOtherSystem(inputs.target ?? '')) return 'the target is no frontend';
  return mistakesBy(parameterChecks, [...new URLSearchParams(value)], inputs)[0];
}

/** @type {Check} */
function checkOtherBuild(base, { target = '' }) {
  const isSame = existsSync(base) && existsSync(target) && realpathSync(base) === realpathSync(target);
  return isSame ? 'that is the folder of the target, so no change could show' : checkBuild(base);
}

/** @param {string} build */
function checkBuild(build) {
  if (isOtherSystem(build)) return undefined;
  if (/^frontend:|\?/.test(build)) return 'must be the folder alone; the input parameters takes the rest';
  if (!existsSync(build)) return 'there is no such folder: build or download it in an earlier step';
  const lacking = ['bin/start_fe.sh', 'conf', 'lib'].find((part) => !existsSync(join(build, part)));
  return lacking && `it has no ${lacking}: name the folder fe of a build`;
}

/** @param {string} path */
function checkFile(path) {
  return isFile(path) ? undefined : 'there is no such file';
}

/** @type {(value: string, least: number, most: number) => string | undefined} */
function checkInteger(value, least, most) {
  const fits = /^-?\d+$/.test(value) && Number(value) >= least && Number(value) <= most;
  return fits ? undefined : `must be a whole number from ${least} to ${most}`;
}

/** @type {(wanted: string, check: Check) => Check} */
function onlyFor(wanted, check) {
  return (value, inputs) =>
    (inputs.command === 'certify') === (wanted === 'certify') ? check(value, inputs) : `only ${wanted} takes it`;
}

/** @type {(words: readonly string[]) => Check} */
function oneOf(words) {
  return (value) => (words.includes(value) ? undefined : `must be ${words.join(' or ')}`);
}

/** @type {(form: RegExp, expected: string) => Check} */
function matching(form, expected) {
  return (value) => (form.test(value) ? undefined : `must be ${expected}`);
}

/** @param {string} build */
function isOtherSystem(build) {
  return /^(memory$|(memory|stdio|module):)/.test(build);
}

/** @param {string} path */
function isFile(path) {
  return existsSync(path) && statSync(path).isFile();
}
