import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { forgetSecrets, secret } from '../../adapters/secrets/known.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { type Suite, suites } from '../../properties/questions/index.ts';
import type { Findings } from '../findings.ts';
import { hostile, told } from '../testing/planted.ts';
import { campaignView, jobSummary, reportPage } from '../testing/rendered.ts';
import { errorsOf, itfSchema, junitSchema, sarifSchema } from '../testing/schemas.ts';
import { badgeSvg } from './badge.ts';
import { annotations } from './github.ts';
import { itfJson } from './itf.ts';
import { junitXml } from './junit.ts';
import { sarifJson } from './sarif.ts';

let findings: Findings;
beforeAll(async () => {
  findings = told({ ...(await hostile()), interrupted: { fault: 'timeout', message: 'no <answer>' } });
});

test('JUnit passes its schema, and nothing that forbids a certificate is green', { tags: 'long' }, async () => {
  const xml = junitXml(campaignView(findings));
  expect((await validateXML({ xml, schema: junitSchema })).errors).toEqual([]);
  const open = findings.result.properties.filter(({ level, verdict }) => level === 'must' && verdict === 'vacuous');
  expect(xml).toContain(`failures="${findings.stories.length}" errors="${open.length + 1}">`);
});

test('JUnit is not green if no required promise was checked', () => {
  const { interrupted: _, ...result } = findings.result;
  const properties = result.properties.map((each) => ({ ...each, verdict: 'fail', tolerated: true }) as const);
  const known = told({ ...result, verdict: 'unknown', properties, counterexamples: [] });
  expect(junitXml(campaignView(known))).toContain('failures="0" errors="1">');
});

test('SARIF passes the schema of OASIS, with clauses as rules', { tags: 'long' }, () => {
  const log = JSON.parse(sarifJson(campaignView(findings), '.', '1.0.0'));
  expect(errorsOf(sarifSchema(), log)).toBeNull();
  const [{ results, tool, properties }] = log.runs;
  expect(properties.summary).toHaveLength(5);
  expect(properties.subjects).toContainEqual(expect.objectContaining({ verdict: 'fail' }));
  expect(findings.stories[0]?.counterexample.clauses).toContain(tool.driver.rules[results[0].ruleIndex].id);
  const counterexamples = findings.result.counterexamples.map((each) => ({ ...each, tolerated: true as const }));
  const known = JSON.parse(sarifJson(campaignView(told({ ...findings.result, counterexamples })), '.', '1.0.0'));
  expect(errorsOf(sarifSchema(), known)).toBeNull();
  // A result would open an alert.
  expect(known.runs[0].results).toEqual([]);
  expect(known.runs[0].invocations[0].toolExecutionNotifications).toHaveLength(results.length);
});

test.each([
  ['memory:x', 'out/counterexamples/DU-1/fixture.json'],
  ['module:./examples/typescript/adapter.ts#mine', 'examples/typescript/adapter.ts'],
  ['stdio:python3 -u examples/python/main.py README.md', 'examples/python/main.py'],
])('a finding on %s is located at %s', (target, file) => {
  const named = campaignView({ ...findings, named: { target, profile: 'documented-3.4' } });
  expect(
    JSON.parse(sarifJson(named, '.', '1')).runs[0].results[0].locations[0].physicalLocation.artifactLocation.uri,
  ).toBe(file);
  expect(annotations(named, '.')).toEqual([
    expect.stringMatching(`^::error file=${file},title=[^:]+ \\(DU-1\\)::[^\n]*%250A[^\n]*$`),
  ]);
});

test('ITF passes its schema, with every variable in every state', () => {
  const trace = JSON.parse(itfJson(campaignView(findings).traces()[0] ?? expect.unreachable()));
  expect(errorsOf(itfSchema, trace)).toBeNull();
  expect(trace.states.at(-1)['mbt::actionTaken']).toBe('query');
  for (const state of trace.states) expect(Object.keys(state)).toEqual(['#meta', ...trace.vars]);
});

test('a table named <script> is text in page and summary', () => {
  expect(reportPage(findings).match(/<script|<img/g)).toEqual(['<script']);
  expect(jobSummary(findings)).toContain('&lt;script');
  expect(jobSummary(findings)).not.toMatch(/<script|<img/);
});

test('the badge tells the verdict, and the subjects of a run that was not about all', () => {
  const badgeOf = (chosen: readonly Suite[]): string =>
    badgeSvg(
      campaignView({
        ...findings,
        result: {
          ...findings.result,
          properties: propertiesOf(chosen).map((each) => ({ ...each, verdict: 'fail', exercised: 1 })),
        },
      }),
    );
  expect(badgeOf(suites)).toContain('<title>tabletproof documented-3.4: violates</title>');
  expect(badgeOf(['quorum'])).toContain('<title>tabletproof documented-3.4, quorum: violates</title>');
});

test('an annotation hides a secret that a URL has encoded', () => {
  onTestFinished(forgetSecrets);
  const text = `GET /?p=${encodeURIComponent(secret('Mark%x@1 &<z>'))}`;
  const view = campaignView(findings);
  const [line] = annotations({ ...view, verdict: { ...view.verdict, problem: { level: 'error', text } } }, '.');
  expect(line).toMatch(/::GET \/\?p=\*\*\*$/);
});

test('JUnit and SARIF name a declared design, and none where there is none', () => {
  const designed = campaignView(told({ ...findings.result, design: { reads: 'quorum', keep: 3 } }));
  const designIn = (view: typeof designed) => JSON.parse(sarifJson(view, '.', '1')).runs[0].properties.design;
  expect(junitXml(designed)).toContain(`<property name="design" value="reads: 'quorum', keep: 3"/>`);
  expect(designIn(designed)).toEqual({ reads: 'quorum', keep: 3 });
  expect(junitXml(campaignView(findings))).not.toContain('name="design"');
  expect(designIn(campaignView(findings))).toBeUndefined();
});
