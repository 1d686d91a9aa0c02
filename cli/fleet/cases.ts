/** A queued campaign on a simulated system. Each entry of the queue is one shard, and the report merges them as `merge` does. */

import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { makeFolders } from '../../adapters/folders.ts';
import { findingKey, mergeResults } from '../../engine/search/index.ts';
import { checkOf } from '../../fixtures/schemas.ts';
import {
  between,
  count,
  exactly,
  type Fitting,
  integer,
  listOf,
  oneOf,
  open,
  optional,
  record,
  words,
} from '../../model/util/schema.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { historiesIn } from '../../reports/cases/histories.ts';
import type { TargetChoices } from '../../reports/cases/kind.ts';
import { caseRecordSchema } from '../../reports/cases/record.ts';
import { historyName } from '../../reports/cases/summarySchema.ts';
import { casePlaces } from '../../reports/cases/view.ts';
import { historyPlace, openReport } from '../../reports/folders/report.ts';
import { counted, plain } from '../../reports/text.ts';
import { version as kit } from '../../reports/version.ts';
import { searchShard } from '../cases/certify.ts';
import { withSession } from '../cases/session.ts';
import { publishMerged } from '../cases/shards.ts';
import { type CaseTargetEntry, caseTargetFor, nameAfterScheme } from '../cases/targets.ts';
import { listForParts } from '../certifying/deviations.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { type DrawOptions, expectOnly, type OutputOptions } from '../options.ts';
import type { VerdictOptions } from '../sharding/verdict.ts';
import { busyWorkers, queueShards, shardIn, takeEntries, withQueue } from './queue.ts';
import { CASE_CAMPAIGN, type CampaignStore } from './store.ts';

/** Each shard starts the simulation anew, and a killed worker loses one. This many scenarios take about half a minute. */
const RUNS_OF_A_SHARD = 1000;
const LOOK_EVERY_MS = 1000;

/** What all workers must agree on. */
interface Plan {
  readonly kind: typeof CASE_CAMPAIGN;
  readonly kit: string;
  readonly target: string;
  readonly seed: number;
  readonly runs: number;
  readonly shrink?: number;
  readonly choices: Pick<TargetChoices, 'suite' | 'length'>;
}

const planSchema = open<Plan>({
  kind: exactly(CASE_CAMPAIGN),
  kit: words,
  target: words,
  seed: integer(),
  runs: count,
  shrink: optional(count),
  choices: open<Plan['choices']>({
    suite: optional(listOf(oneOf(suiteNames))),
    length: optional(between(1, 1_000_000)),
  }),
});

/** Of its histories, a shard keeps those that prove its findings. */
const shardSchema = record({
  content: caseRecordSchema,
  histories: listOf(record({ name: historyName, text: words })),
});

const shardsOf = ({ runs }: Plan): number => Math.ceil(runs / RUNS_OF_A_SHARD);

function entryFor(target: string): CaseTargetEntry {
  const entry = caseTargetFor(target);
  if (entry !== undefined) return entry;
  throw new UsageError(
    'this campaign simulates a driver, and a worker never starts what the queue names: pass --target system:DRIVER',
  );
}

async function planIn(store: CampaignStore): Promise<Plan> {
  const plan = await store.plan<Plan>(checkOf(planSchema.json));
  if (plan.kit === kit) return plan;
  throw new UsageError(`${store.name} was submitted by tabletproof ${plan.kit}, but this is ${kit}`);
}

/** `campaign submit`. The driver is opened once, so that a mistake shows here and not on each worker. */
export async function submit(store: CampaignStore, command: Command, { stdout }: Context): Promise<void> {
  const { target, simulate, seed, runs, shrink, suite, length } = command.opts<
    DrawOptions & { target: string; simulate?: true }
  >();
  const entry = entryFor(target);
  if (!simulate) throw new UsageError(`a queue takes ${entry.form} only with --simulate; otherwise use --shard`);
  expectOnly(command, 'redis config target simulate seed runs shrink suite length'.split(' '), entry.form);
  const isGiven = (name: string): boolean => command.getOptionValueSource(name) !== 'default';
  const choices = { ...(isGiven('suite') && { suite }), ...(isGiven('length') && { length }) };
  await withSession((await entry.load()).kind, (session) =>
    session.open(nameAfterScheme(target, entry), { ...choices, simulate, purpose: 'list' }),
  );
  const plan: Plan = { kind: CASE_CAMPAIGN, kit, target, seed, runs, ...(shrink !== undefined && { shrink }), choices };
  await store.createPlan(plan);
  if (!isDeepStrictEqual(await planIn(store), plan))
    throw new UsageError(`the name ${store.name} belongs to a campaign with other options`);
  await withQueue(store, (queue) => queueShards(queue, shardsOf(plan)));
  stdout.write(`${store.name}: ${counted(runs, 'run')} submitted\n`);
}

/** `campaign work`, in one thread. */
export async function work(store: CampaignStore, target: string, context: Context): Promise<void> {
  const [entry, plan] = [entryFor(target), await planIn(store)];
  if (target !== plan.target)
    throw new UsageError(`this worker has the target ${target}, but the campaign has ${plan.target}`);
  const { kind } = await entry.load();
  let runs = 0;
  async function take(index: number): Promise<void> {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'tabletproof-'));
    using _report = openReport(folder.path, [...casePlaces, historyPlace]);
    const choices = { ...plan.choices, simulate: true, jobs: 1 };
    const wishes = { ...plan, choices, out: folder.path, shard: { index, count: shardsOf(plan) } };
    const content = await withSession(kind, async (session) => {
      const searched = await searchShard(kind, nameAfterScheme(target, entry), wishes, session, context);
      // Another worker takes the shard over.
      session.signal.throwIfAborted();
      return searched;
    });
    const cited = content.result.findings.flatMap(({ scenario }) => scenario.proof?.file ?? []);
    const histories = [...historiesIn(folder.path, cited)].map(([name, path]) => ({
      name,
      text: readFileSync(path, 'utf8'),
    }));
    await store.addShard(index, { content, histories });
    runs += content.result.runs;
  }
  const failed = new AbortController();
  const entries = takeEntries(store, (name) => take(shardIn(name))).on('failed', (_, error) => failed.abort(error));
  try {
    while ((await store.shardsDone()) < shardsOf(plan)) {
      await setTimeout(LOOK_EVERY_MS);
      failed.signal.throwIfAborted();
    }
  } finally {
    await entries.close(store.redis.status !== 'ready');
  }
  context.stdout.write(`${store.name} is finished; this worker made ${counted(runs, 'run')}\n`);
}

async function resultsOf(store: CampaignStore) {
  const plan = await planIn(store);
  const shards = await store.shards<Fitting<typeof shardSchema>>(checkOf(shardSchema.json));
  const result = mergeResults(shards.map(({ content }) => content.result));
  return { plan, shards, result, isFinished: shards.length >= shardsOf(plan) };
}

/** `campaign status`. */
export async function status(store: CampaignStore, { format }: OutputOptions, context: Context): Promise<void> {
  const { plan, result, isFinished } = await resultsOf(store);
  const violations = result.findings.filter((each) => each.status === 'violation');
  const findings = violations.map(({ failure: { property, kind, message } }) => ({ property, kind, message }));
  const workers = await busyWorkers(store);
  const counts = { runs: result.runs, of: plan.runs, commands: result.steps, workers, shrinking: 0 };
  print(context, format, { name: store.name, finished: isFinished, ...counts, findings }, () =>
    [
      `${store.name}: ${isFinished ? 'finished' : `${counted(workers, 'worker')} busy`}, ${result.runs} of ${plan.runs} runs`,
      counted(findings.length, 'finding'),
      ...findings.map((finding) => `  ${plain(findingKey(finding))}`),
    ].join('\n'),
  );
}

/** `campaign report`. Gives the exit code. */
export async function report(store: CampaignStore, options: VerdictOptions, context: Context): Promise<number> {
  const { plan, shards, result, isFinished } = await resultsOf(store);
  const message = `the campaign is not finished: ${result.runs} of ${plan.runs} runs are done`;
  const [first] = shards;
  if (first === undefined) throw new UsageError(message);
  if (!isFinished) result.interrupted ??= { fault: 'unfinished', message };
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'tabletproof-'));
  const stored = shards.flatMap(({ histories }) => histories);
  for (const { name, text } of stored) {
    makeFolders(dirname(join(scratch.path, name)));
    writeFileSync(join(scratch.path, name), text);
  }
  const histories = historiesIn(
    scratch.path,
    stored.map(({ name }) => name),
  );
  const merged = { record: { ...first.content, result }, histories, list: listForParts(options, undefined) };
  return await publishMerged(entryFor(plan.target), merged, options, context);
}
