import type { Command } from 'commander';
import { drawableSuites, findingKey, jobsOf, suitesForTarget, unshrunk } from '../../engine/index.ts';
import type { Profile } from '../../model/profile.ts';
import { counted, plain } from '../../reports/text.ts';
import { withSimulate } from '../cases/simulate.ts';
import { caseTargetFor } from '../cases/targets.ts';
import { withConfiguredTarget } from '../certifying/configuredTarget.ts';
import { type DeviationOptions, givenDeviations, promisedBy } from '../certifying/deviations.ts';
import { type Context, print } from '../context.ts';
import {
  type CustomOptions,
  customPropertiesFor,
  loadCustomProperties,
  withCustomProperties,
} from '../customProperties.ts';
import { UsageError } from '../errors.ts';
import { busyWorkers, queueJobs, withQueue } from '../fleet/queue.ts';
import { REDIS_VARIABLE, withRedis } from '../fleet/redis.ts';
import { CampaignStore } from '../fleet/store.ts';
import { CampaignWorker } from '../fleet/worker.ts';
import {
  type DrawOptions,
  MOST_RUNS,
  type OutputOptions,
  type ProfileOptions,
  withDrawing,
  withFormat,
  withProfile,
  withTarget,
} from '../options.ts';
import { campaignOf, expectDivisible, expectSameCampaign, judgedWith, manifestOf } from '../sharding/manifest.ts';
import { termsOf } from '../sharding/terms.ts';
import { giveVerdict, type VerdictOptions, withVerdict } from '../sharding/verdict.ts';
import { openTarget, parseTarget } from '../targets/registry.ts';
import type { OpenTarget } from '../targets/target.ts';
import { type TargetOptions, wishesOf } from '../targets/wishes.ts';
import { profileValue } from '../values.ts';

type Action<Options> = (store: CampaignStore, options: Options, context: Context, command: Command) => Promise<void>;

const ofCases = async () => await import('../fleet/cases.ts');

/** `campaign submit | work | status | report | remove`: a campaign that any number of workers take from a queue. */
export function defineCampaign(command: Command, context: Context): void {
  const define = <Options>(name: string, description: string, action: Action<Options>): Command =>
    command
      .command(name)
      .description(description)
      .argument('[name]', 'name of the campaign', nameValue, 'default')
      .option('--redis <url>', `the Redis or Valkey server that holds the queue (default: ${REDIS_VARIABLE})`)
      .action((campaign: string, options: Options & { redis?: string }, self: Command) =>
        withRedis(options.redis ?? context.env[REDIS_VARIABLE], (redis) =>
          action(new CampaignStore(redis, campaign), options, context, self),
        ),
      );
  const withAnyTarget = (each: Command): Command => withConfiguredTarget(withCustomProperties(withTarget(each)));
  const submitting = define('submit', 'put the runs of a campaign into the queue', submit);
  withDrawing(withProfile(withSimulate(withAnyTarget(submitting)))).option(
    '--deviations <file>',
    'known deviations to tolerate, as for certify',
  );
  withAnyTarget(define('work', 'do jobs until the campaign is finished; start one worker for each core', work));
  withFormat(define('status', 'show how far the campaign has come, and what it has found', status));
  withVerdict(define('report', 'write the report and give the verdict', report));
  define('remove', 'delete the campaign and its findings from the server; stop its workers first', remove);
}

function nameValue(text: string): string {
  if (/^[\w.-]{1,100}$/.test(text)) return text;
  throw new UsageError('the name of a campaign must be at most 100 letters, digits, dots, dashes and underscores');
}

/** Opens the target, and closes it again when `check` objects to it. */
async function opened(options: TargetOptions, profile: Profile, { env }: Context, check: (target: OpenTarget) => void) {
  const wishes = await wishesOf(options, env);
  const target = await openTarget(parseTarget(options.target, env), profile, options.allowDestructive === true, wishes);
  try {
    check(target);
    return target;
  } catch (error) {
    await target.close();
    throw error;
  }
}

type SubmitOptions = TargetOptions &
  CustomOptions &
  DrawOptions &
  ProfileOptions &
  Pick<DeviationOptions, 'deviations'>;

const submit: Action<SubmitOptions> = async (store, given, context, command) => {
  if (given.runs > MOST_RUNS) throw new UsageError(`a queued campaign can have at most ${MOST_RUNS} runs`);
  if (caseTargetFor(given.target)) return (await ofCases()).submit(store, command, context);
  const custom = await loadCustomProperties(given);
  const deviations = givenDeviations(given, given.profile.name);
  const options = promisedBy(deviations, given, command.getOptionValueSource('profile') !== 'default');
  const target = await opened(options, options.profile, context, (each) => expectDivisible('a queue', each));
  await target.close();
  const isChosen = command.getOptionValueSource('suite') !== 'default';
  const wanted = suitesForTarget(target.adapter, options.suite, isChosen);
  const suite = isChosen ? wanted : drawableSuites(wanted, target.adapter.capabilities);
  const manifest = manifestOf(parseTarget(options.target, context.env).name, target, { ...options, suite, custom });
  await store.create({ ...manifest, terms: termsOf(options, deviations) });
  await withQueue(store, (queue) => queueJobs(queue, jobsOf(campaignOf(manifest)).count));
  context.stdout.write(`${store.name}: ${counted(manifest.runs, 'run')} submitted, about ${suite.join(', ')}\n`);
};

const work: Action<TargetOptions & CustomOptions> = async (store, options, context, command) => {
  if (await store.hasPlan()) return (await ofCases()).work(store, options.target, context);
  const manifest = await store.manifest();
  const target = command.getOptionValueSource('target') === 'default' ? builtIn(manifest.target) : options.target;
  const { name } = parseTarget(target, context.env);
  const check = (own: OpenTarget): void =>
    expectSameCampaign('this worker', { ...manifest, ...judgedWith(name, own) }, manifest);
  const without = options.without ?? manifest.terms?.without ?? [];
  const open = () => opened({ ...options, target, without }, profileValue(manifest.profile), context, check);
  const runs = await new CampaignWorker(store, manifest, open, await customPropertiesFor(manifest, options)).work();
  context.stdout.write(`${store.name} is finished; this worker made ${counted(runs, 'run')}\n`);
};

/** Whoever can write to the server must not be able to start programs on the workers. */
function builtIn(target: string): string {
  if (/^memory(?::|$)/.test(target)) return target;
  throw new UsageError(
    `a worker never starts what the queue names: pass --target yourself. The campaign is about ${target}`,
  );
}

const status: Action<OutputOptions> = async (store, { format }, context) => {
  if (await store.hasPlan()) return (await ofCases()).status(store, { format }, context);
  const { manifest, totals, isFinished, waiting } = await resultsOf(store);
  const { runs, commands } = totals;
  const findings = totals.counterexamples.map(({ property, kind, message }) => ({ property, kind, message }));
  const workers = await busyWorkers(store);
  const counts = { runs, of: manifest.runs, commands, workers, shrinking: waiting.length };
  print(context, format, { name: store.name, finished: isFinished, ...counts, findings }, () =>
    [
      `${store.name}: ${isFinished ? 'finished' : `${counted(workers, 'worker')} busy`}, ${runs} of ${manifest.runs} runs`,
      `${counted(findings.length, 'finding')}, ${waiting.length} still to be shrunk`,
      ...findings.map((finding) => `  ${plain(findingKey(finding))}`),
    ].join('\n'),
  );
};

const report: Action<VerdictOptions> = async (store, options, context) => {
  if (await store.hasPlan()) return context.exitWith(await (await ofCases()).report(store, options, context));
  const { manifest, totals, isFinished } = await resultsOf(store);
  const message = `the campaign is not finished: ${totals.runs} of ${manifest.runs} runs are done`;
  if (!isFinished) totals.interrupted ??= { fault: 'unfinished', message };
  context.exitWith(await giveVerdict(manifest, totals, options, context));
};

/** What has not been shrunk yet is shown as it was met. */
async function resultsOf(store: CampaignStore) {
  const manifest = await store.manifest();
  const campaign = campaignOf(manifest);
  const { done, totals, waiting } = await store.standing();
  totals.counterexamples.push(...waiting.map((found) => unshrunk(found, campaign.properties)));
  return { manifest, totals, waiting, isFinished: done >= jobsOf(campaign).count && waiting.length === 0 };
}

const remove: Action<object> = async (store, _options, { stdout }) => {
  await withQueue(store, (queue) => queue.obliterate({ force: true }));
  stdout.write((await store.remove()) ? `${store.name} was removed\n` : `there is no campaign ${store.name}\n`);
};
