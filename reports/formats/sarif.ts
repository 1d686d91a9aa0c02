import { isAbsolute } from 'node:path';
import { pathToFileURL } from 'node:url';
import { SarifBuilder, SarifResultBuilder, SarifRuleBuilder, SarifRunBuilder } from 'node-sarif-builder';
import { jsonText } from '../../fixtures/write.ts';
import type { FindingView, Level, ReportView, RuleView } from '../view.ts';
import { fromRoot, locationOf } from './location.ts';

/**
 * The report in SARIF 2.1.0. A tolerated finding is only a notification, because GitHub opens an alert for every result,
 * suppressed or not.
 *
 * @param root the folder from which tools resolve paths.
 * @param version of the kit.
 */
export function sarifJson(
  { verdict, rules, findings, sources = [] }: ReportView,
  root: string,
  version: string,
): string {
  const run = new SarifRunBuilder().initSimple({ toolDriverName: 'tabletproof', toolDriverVersion: version });
  const notes = findings
    .filter(({ level }) => level === 'tolerated')
    .map(({ message }) => ({ level: 'note', message: { text: literal(message) } }) as const);
  run.run.invocations = [
    { executionSuccessful: verdict.isConclusive, ...(notes.length > 0 && { toolExecutionNotifications: notes }) },
  ];
  // Not in `automationDetails`: GitHub's uploader gives a run its category only where that is absent.
  run.run.properties = verdict.properties;
  for (const rule of rules) run.addRule(ruleOf(rule));
  for (const each of findings) if (each.level !== 'tolerated') run.addResult(resultOf(each, each.level, sources, root));
  const log = new SarifBuilder();
  log.addRun(run);
  return jsonText(log.buildSarifOutput());
}

function ruleOf({ id, title, help }: RuleView): SarifRuleBuilder {
  const builder = new SarifRuleBuilder().initSimple({
    ruleId: id,
    shortDescriptionText: title,
    ...(help && { fullDescriptionText: literal(title), helpUri: help.url }),
  });
  if (help !== undefined) builder.rule.help = { text: literal(help.text) };
  return builder;
}

function resultOf(finding: FindingView, level: Level, sources: readonly string[], root: string): SarifResultBuilder {
  const { rule, message, path, identity } = finding;
  const builder = new SarifResultBuilder().initSimple({
    level: level === 'notice' ? 'note' : level,
    ruleId: rule,
    messageText: literal(message),
    fileUri: uriOf(locationOf(path, sources, root)),
    startLine: 1,
  });
  builder.result.partialFingerprints = { 'finding/v1': `${identity.property}/${identity.kind}` };
  builder.result.attachments = [{ artifactLocation: { uri: uriOf(fromRoot(path, root)) } }];
  builder.result.properties = identity;
  return builder;
}

/** In a message of SARIF, braces make placeholders and brackets make links. */
function literal(text: string): string {
  return text.replace(/[{}]/g, '$&$&').replaceAll('](', '] (');
}

function uriOf(path: string): string {
  return isAbsolute(path) ? pathToFileURL(path).href : path.split('/').map(encodeURIComponent).join('/');
}
