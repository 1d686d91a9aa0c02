import { messageOf } from '../../fixtures/errors.ts';
import { ConfigurationError, UsageError } from '../errors.ts';
import { Redis } from './bundled.ts';

/** Where Redis or Valkey is, for whoever wants no password on the command line. */
export const REDIS_VARIABLE = 'TABLETPROOF_REDIS_URL';

/** A connection that breaks is tried again for a minute, which is time for a server to restart. */
const retries = { most: 60, everyMs: 1_000 };
const GREETING_MS = 10_000;

/**
 * Lends a connection to some work, and closes it afterwards.
 *
 * @throws UsageError when there is no URL of a server.
 * @throws ConfigurationError when the server cannot be reached, is lost, or refuses; no message holds the password.
 */
export async function withRedis<T>(url: string | undefined, work: (redis: Redis) => Promise<T>): Promise<T> {
  if (url === undefined || !/^rediss?:\/\/./.test(url) || !URL.canParse(url)) {
    throw new UsageError(`--redis or ${REDIS_VARIABLE} must name a server, such as redis://localhost:6379`);
  }
  let wasReady = false;
  let cause: unknown;
  const retryStrategy = (times: number) => (wasReady && times <= retries.most ? retries.everyMs : null);
  const redis = new Redis(url, { lazyConnect: true, maxRetriesPerRequest: null, retryStrategy });
  redis.on('error', (error) => {
    cause = error;
  });
  try {
    await connectSoon(redis);
    wasReady = true;
    return await work(redis);
  } catch (error) {
    const isRefusal = error instanceof Error && error.name === 'ReplyError';
    if (redis.status === 'ready' && !isRefusal) throw error;
    const why = messageOf(isRefusal ? error : (cause ?? error)) || 'nothing listens there';
    throw new ConfigurationError(`Redis at ${new URL(url).host} cannot be used: ${why}`);
  } finally {
    if (redis.status !== 'end') redis.disconnect();
  }
}

/** Another kind of server may accept the connection and never answer. */
async function connectSoon(redis: Redis): Promise<void> {
  const timer = setTimeout(() => redis.disconnect(), GREETING_MS);
  await redis.connect().finally(() => clearTimeout(timer));
}
