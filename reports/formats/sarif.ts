import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { SarifBuilder, SarifResultBuilder, SarifRuleBuilder, SarifRunBuilder } from 'node-sarif-builder';
import { gateVerdict, subjectResults } from '../../engine/index.ts';
import { jsonText } from '../../fixtures/write.ts';
import { checkOf } from '../../properties/incidents.ts';
import type { FiledStory, Findings } from '../findings.ts';
import { type Citation, citationsOf } from '../story/citations.ts';
import { headingOf } from '../story/markdown.ts';
import { storyText } from '../story/plainText.ts';
import { subjectLines } from '../subjects.ts';
import { plain } from '../text.ts';
import { fromRoot, locationOf } from './location.ts';

/**
 * `report.sarif`, in SARIF 2.1.0: a clause is a rule, and a finding a result. A known deviation is only a notification, because
 * GitHub opens an alert for every result, suppressed or not.
 *
 * @param root the folder from which tools resolve paths.
 * @param version of the kit.
 */
export function sarifJson(findings: Findings, root: string, version: string): string {
  const { properties, interrupted } = findings.result;
  const run = new SarifRunBuilder().initSimple({ toolDriverName: 'tabletproof', toolDriverVersion: version });
  const stories = findings.causes.flat();
  const known = stories.filter(({ counterexample }) => counterexample.tolerated);
  run.run.invocations = [
    {
      executionSuccessful: gateVerdict(findings.result) !== 'unknown' && interrupted === undefined,
      ...(known.length === 0 ? {} : { toolExecutionNotifications: known.map(notificationOf) }),
    },
  ];
  // Not in `automationDetails`: GitHub's uploader gives a run its category only where that is absent.
  run.run.properties = { summary: subjectLines(findings.result), subjects: subjectResults(findings.result) };
  // A finding may rest on a clause that is not its property's.
  const cited = stories.flatMap(({ citations }) => citations.map(({ clause }) => clause));
  for (const citation of citationsOf([...new Set([...properties.flatMap(({ clauses }) => clauses), ...cited])].sort()))
    run.addRule(ruleOf(citation));
  for (const { id, title } of properties.filter((each) => checkOf({ property: each.id }) !== undefined))
    run.addRule(new SarifRuleBuilder().initSimple({ ruleId: id, shortDescriptionText: title }));
  for (const story of stories.filter((each) => !known.includes(each))) run.addResult(resultOf(story, findings, root));
  const log = new SarifBuilder();
  log.addRun(run);
  return jsonText(log.buildSarifOutput());
}

function ruleOf({ clause, promise, heading, url }: Citation): SarifRuleBuilder {
  const builder = new SarifRuleBuilder().initSimple({
    ruleId: clause,
    shortDescriptionText: promise,
    fullDescriptionText: literal(promise),
    helpUri: url,
  });
  builder.rule.help = { text: literal(`The documentation of StarRocks promises this under "${heading}": ${url}`) };
  return builder;
}

function resultOf(story: FiledStory, findings: Findings, root: string): SarifResultBuilder {
  const { property, kind, clauses } = story.counterexample;
  const builder = new SarifResultBuilder().initSimple({
    level: 'error',
    ruleId: story.citations[0]?.clause ?? citationsOf(clauses)[0]?.clause ?? property,
    messageText: literal(`${plain(headingOf(story))}.\n${storyText(story)}`),
    fileUri: uriOf(locationOf(story, findings, root)),
    startLine: 1,
  });
  builder.result.partialFingerprints = { 'finding/v1': `${property}/${kind}` };
  builder.result.attachments = [{ artifactLocation: { uri: uriOf(fromRoot(story.path, root)) } }];
  builder.result.properties = { property, kind, clauses };
  return builder;
}

function notificationOf(story: FiledStory) {
  return { level: 'note', message: { text: literal(`A known deviation: ${plain(headingOf(story))}.`) } } as const;
}

/** In a message of SARIF, braces make placeholders and brackets make links. */
function literal(text: string): string {
  return text.replace(/[{}]/g, '$&$&').replaceAll('](', '] (');
}

function uriOf(path: string): string {
  return isAbsolute(path) ? pathToFileURL(path).href : path.split('/').map(encodeURIComponent).join('/');
}
