import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';
import { parseJson } from '../../adapters/documents/json.ts';
import { redactDocument } from '../../adapters/secrets/redact.ts';
import {
  addShrunk,
  findingKey,
  type ScenarioFinding,
  sumOf,
  type Tally,
  type Totals,
  tallyOf,
} from '../../engine/index.ts';
import { checkAs, expectValue } from '../../fixtures/fileForm.ts';
import { checkManifest, checkTally } from '../../fixtures/parts/checks.ts';
import type { Manifest } from '../../fixtures/parts/format.ts';
import type { Check } from '../../fixtures/schemas.ts';
import { UsageError } from '../errors.ts';
import { expectSameCampaign, thisKit } from '../sharding/manifest.ts';

/** Adds the counts of a job unless its bit is set. A script is atomic, so a job counts once however often it is done. */
const COUNT_ONCE = `
if redis.call('SETBIT', KEYS[1], ARGV[1], 1) == 1 then return end
for nth = 2, #ARGV, 2 do redis.call('HINCRBY', KEYS[2], ARGV[nth], ARGV[nth + 1]) end`;

/** Stores a value unless one of a lower or equal rank is there under its name. A rank is some numbers, the weightiest first. */
const KEEP_LOWEST = `
local rank = redis.call('HGET', KEYS[1], ARGV[1])
if rank then
  local old, new, nth = cjson.decode('[' .. rank .. ']'), cjson.decode('[' .. ARGV[2] .. ']'), 1
  while nth < #old and old[nth] == new[nth] do nth = nth + 1 end
  if old[nth] <= new[nth] then return end
end
redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
redis.call('HSET', KEYS[2], ARGV[1], ARGV[3])
redis.call('INCR', KEYS[3])`;

/** Keeps the names that every job so far has missed. The first job also says how many there are in all. */
const KEEP_MISSED = `
local isFirst, missed = redis.call('SETNX', KEYS[1], ARGV[1]) == 1, {}
for nth = 2, #ARGV do
  if isFirst then redis.call('SADD', KEYS[2], ARGV[nth]) end
  missed[ARGV[nth]] = true
end
for _, name in ipairs(redis.call('SMEMBERS', KEYS[2])) do
  if not missed[name] then redis.call('SREM', KEYS[2], name) end
end`;

const parts = [
  'manifest',
  'done',
  'counts',
  'known',
  'missed',
  'ranks',
  'findings',
  'shrunk',
  'revision',
  'shards',
] as const;
const nothing: Tally = tallyOf(sumOf([]));

/** The `kind` of what stands in the place of the manifest, in a campaign on a simulated system. */
export const CASE_CAMPAIGN = 'tabletproof-case-campaign';

/** How far a queued campaign has come. */
export interface Standing {
  /** How many of its numbered jobs are done. */
  readonly done: number;
  readonly totals: Totals;
  /** Failures that nobody has shrunk yet. */
  readonly waiting: readonly ScenarioFinding[];
}

/** The name of the job that shrinks a failure. */
export function shrinkingId(found: ScenarioFinding): string {
  return `shrink-${createHash('sha256').update(JSON.stringify(found)).digest('hex')}`;
}

/** The results of a queued campaign in Redis: a bit for each job, sums, and one failure for each property and kind. */
export class CampaignStore {
  readonly redis: Redis;
  readonly name: string;
  /** Findings are large and seldom change, so they are read again only when their revision has. */
  #read: { revision: string | null; findings: Map<string, Tally>; shrunk: Map<string, Tally> } | undefined;

  constructor(redis: Redis, name: string) {
    this.redis = redis;
    this.name = name;
  }

  /** Starts the campaign, unless it is there. Throws a UsageError when another one has its name. */
  async create(manifest: Manifest): Promise<void> {
    await this.redis.set(this.#key('manifest'), redactDocument(JSON.stringify(manifest)), 'NX');
    if (await this.hasPlan()) throw new UsageError(`the name ${this.name} belongs to a campaign on another target`);
    expectSameCampaign(`the name ${this.name}`, await this.manifest(), manifest);
  }

  /** Throws a UsageError when there is no such campaign, or another version of the kit has submitted it. */
  async manifest(): Promise<Manifest> {
    const text = await this.redis.get(this.#key('manifest'));
    if (text === null) throw new UsageError(`there is no campaign ${this.name}; \`campaign submit\` starts one`);
    const manifest = this.#parsed(checkManifest, text);
    if (manifest.kit === thisKit) return manifest;
    throw new UsageError(`${this.name} was submitted by tabletproof ${manifest.kit}, but this is ${thisKit}`);
  }

  /** Whether the campaign is on a simulated system. Such a one has a plan and shards, and nothing else. */
  async hasPlan(): Promise<boolean> {
    return (await this.redis.get(this.#key('manifest')))?.startsWith(`{"kind":"${CASE_CAMPAIGN}"`) === true;
  }

  /** Starts such a campaign, unless one has its name. */
  async createPlan(plan: { readonly kind: typeof CASE_CAMPAIGN }): Promise<void> {
    await this.redis.set(this.#key('manifest'), redactDocument(JSON.stringify(plan)), 'NX');
    if (!(await this.hasPlan())) throw new UsageError(`the name ${this.name} belongs to a campaign on another target`);
  }

  async plan<Plan>(check: Check<Plan>): Promise<Plan> {
    return this.#parsed(check, (await this.redis.get(this.#key('manifest'))) ?? '');
  }

  /** A shard counts once, however often it is done. */
  async addShard(index: number, shard: object): Promise<void> {
    await this.redis.hsetnx(this.#key('shards'), String(index), redactDocument(JSON.stringify(shard)));
  }

  shardsDone(): Promise<number> {
    return this.redis.hlen(this.#key('shards'));
  }

  /** Those that are done, in their order. */
  async shards<Shard>(check: Check<Shard>): Promise<readonly Shard[]> {
    const texts = Object.entries(await this.redis.hgetall(this.#key('shards')));
    return texts.sort(([one], [other]) => Number(one) - Number(other)).map(([, text]) => this.#parsed(check, text));
  }

  async isDone(job: number): Promise<boolean> {
    return (await this.redis.getbit(this.#key('done'), job)) === 1;
  }

  /** Enters a job. Its findings go first: it must not count as done while a kill could still lose them. */
  async add(job: number, tally: Tally): Promise<void> {
    const { runs, commands, exercised, counterexamples, unanswered, interrupted, reach, goals } = tally;
    await this.addFailures(tally.found);
    if (counterexamples.length + Object.keys(unanswered).length > 0) {
      await this.#keep('findings', `law ${job}`, [job], { counterexamples, unanswered });
    }
    if (goals !== undefined) await this.#keep('findings', 'goals', [job], { goals });
    if (interrupted !== undefined) await this.#keep('findings', 'interrupted', [job], { interrupted });
    if (reach !== undefined)
      await this.redis.eval(KEEP_MISSED, 2, this.#key('known'), this.#key('missed'), reach.known, ...reach.missed);
    const counts = Object.entries({ ...exercised, ...skipCounts(tally), runs, commands }).filter(
      ([, count]) => count > 0,
    );
    await this.redis.eval(COUNT_ONCE, 2, this.#key('done'), this.#key('counts'), job, ...counts.flat());
  }

  /** Of each property and kind, the failure of the earliest run stays, and that with the most harm. */
  async addFailures(failures: readonly ScenarioFinding[]): Promise<void> {
    await Promise.all(failures.map((found) => this.#addFailure(found)));
  }

  async #addFailure(found: ScenarioFinding): Promise<void> {
    // One that a list excuses, or a false alarm, must not take the place of one that counts.
    const { circumstances } = found.failure;
    const key = `${findingKey(found.failure)}${circumstances === undefined ? '' : JSON.stringify(circumstances)}`;
    const place = found.soundSystem === undefined ? key : `false alarm ${key}`;
    await this.#keep('findings', place, [found.run], { found: [found] });
    if (found.worst === undefined) return;
    const { harm, run } = found.worst;
    await this.#keep('findings', `worst ${key}`, [-harm.lostLoads, -harm.outageMs, run], { found: [found] });
  }

  async addShrunk(found: ScenarioFinding, tally: Tally): Promise<void> {
    await this.#keep('shrunk', shrinkingId(found), [0], tally);
  }

  async standing(): Promise<Standing> {
    // First, so that everything is read that the jobs counted here have found.
    const done = await this.redis.bitcount(this.#key('done'));
    const revision = await this.redis.get(this.#key('revision'));
    if (this.#read?.revision !== revision) {
      this.#read = { revision, findings: await this.#tallies('findings'), shrunk: await this.#tallies('shrunk') };
    }
    const { findings, shrunk } = this.#read;
    const totals = sumOf([await this.#counts(), ...findings.values()]);
    return { done, totals, waiting: addShrunk(totals, (found) => shrunk.get(shrinkingId(found))) };
  }

  /** @returns whether there was anything to remove. */
  async remove(): Promise<boolean> {
    return (await this.redis.del(parts.map((part) => this.#key(part)))) > 0;
  }

  async #keep(
    part: 'findings' | 'shrunk',
    name: string,
    rank: readonly number[],
    tally: Partial<Tally>,
  ): Promise<void> {
    const keys = [this.#key('ranks'), this.#key(part), this.#key('revision')];
    await this.redis.eval(
      KEEP_LOWEST,
      keys.length,
      ...keys,
      name,
      rank.join(),
      redactDocument(JSON.stringify({ ...nothing, ...tally })),
    );
  }

  async #counts(): Promise<Tally> {
    const texts = Object.entries(await this.redis.hgetall(this.#key('counts')));
    const counts = texts.map(([name, text]) => [name, Number(text)] as const);
    const {
      runs = 0,
      commands = 0,
      ...exercised
    } = Object.fromEntries(counts.filter(([name]) => !name.includes(SKIPPED)));
    const { [UNJUDGED]: unjudged = {}, [OVERLAPS]: met, [UNSHOWN]: unshown = {}, ...skipped } = skippedIn(counts);
    const tally = {
      ...nothing,
      runs,
      commands,
      exercised,
      skipped,
      unjudged,
      ...(met && { overlaps: Object.keys(met).sort() }),
      unshown: Object.keys(unshown).filter((kind) => unshown[kind] === commands),
      ...(await this.#reach()),
    };
    return expectValue(this.#key('counts'), checkTally(tally));
  }

  async #reach(): Promise<Pick<Tally, 'reach'>> {
    const known = await this.redis.get(this.#key('known'));
    if (known === null) return {};
    return { reach: { known: Number(known), missed: (await this.redis.smembers(this.#key('missed'))).sort() } };
  }

  async #tallies(part: 'findings' | 'shrunk'): Promise<Map<string, Tally>> {
    const texts = Object.entries(await this.redis.hgetall(this.#key(part)));
    return new Map(texts.map(([name, text]) => [name, this.#parsed(checkTally, text)]));
  }

  #parsed<T>(check: Check<T>, text: string): T {
    return expectValue(`campaign ${this.name} in Redis`, checkAs({ parse: parseJson, check }, Buffer.from(text)));
  }

  #key(part: (typeof parts)[number]): string {
    return `tabletproof:results:${this.name}:${part}`;
  }
}

/** Stands between a property and a reason in the name of a count. */
const SKIPPED = ' skipped: ';

/** Stands in the place of a property for the subjects that known deviations have left unjudged. */
const UNJUDGED = 'subjects';
/** The same for the events that have happened during activities. */
const OVERLAPS = 'overlaps';
/** The same for the commands of those jobs that have seen no row of some kind. */
const UNSHOWN = 'unshown';

/** How often each property declined for each reason, as counts that can be added up by their names. */
function skipCounts({
  skipped = {},
  unjudged = {},
  overlaps = [],
  unshown = [],
  commands,
}: Tally): Readonly<Record<string, number>> {
  return Object.fromEntries(
    Object.entries({
      ...skipped,
      [UNSHOWN]: Object.fromEntries(unshown.map((kind) => [kind, commands])),
      [UNJUDGED]: unjudged,
      [OVERLAPS]: Object.fromEntries(overlaps.map((goal) => [goal, 1])),
    }).flatMap(([id, reasons]) =>
      Object.entries(reasons).map(([reason, count]) => [`${id}${SKIPPED}${reason}`, count] as const),
    ),
  );
}

function skippedIn(
  counts: readonly (readonly [name: string, count: number])[],
): Record<string, Record<string, number>> {
  const skipped: Record<string, Record<string, number>> = {};
  for (const [name, count] of counts) {
    const [id = '', reason] = name.split(SKIPPED);
    if (reason !== undefined) skipped[id] = { ...skipped[id], [reason]: count };
  }
  return skipped;
}
