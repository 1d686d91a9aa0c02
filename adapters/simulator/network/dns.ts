/** Names are resolved as on a machine without a name server: only its own names have an address. */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { promisify } from 'node:util';
import { intercept } from '../intercept.ts';
import { currentContext, type SimulatedProcess } from '../process.ts';
import { isLocal } from './addresses.ts';
import { binding, errno, type Request } from './bindings.ts';

/** An answer takes no time, but like a real one it comes in a later turn. */
function answer(process: SimulatedProcess, request: unknown, status: number | string, ...results: unknown[]): number {
  const complete: Request['oncomplete'] = Reflect.get(Object(request), 'oncomplete');
  process.schedule(0, () => complete && Reflect.apply(complete, request, [status, ...results]), {
    context: currentContext(),
  });
  return 0;
}

export function addressOf(name: string, family: unknown): string | undefined {
  if (isIP(name) !== 0) return name;
  const plain = name.toLowerCase().replace(/\.$/, '');
  if (plain !== 'localhost' && !plain.endsWith('.localhost') && plain !== hostname().toLowerCase()) return undefined;
  return family === 6 ? '::1' : '127.0.0.1';
}

export function interceptDns(): void {
  const cares = binding('cares_wrap');
  intercept(cares, 'getaddrinfo', (process, [request, name, family]) => {
    const address = addressOf(String(name), family);
    return address === undefined
      ? answer(process, request, errno('EAI_NONAME'))
      : answer(process, request, 0, [address]);
  });
  intercept(cares, 'getnameinfo', (process, [request, address, port]) => {
    if (!isLocal(String(address))) return answer(process, request, errno('EAI_NONAME'));
    return answer(process, request, 0, 'localhost', String(port));
  });

  // The promises have copied the two real functions when they were loaded, so they are sent through the callbacks.
  intercept(dns.promises, 'lookup', (_process, args) => Reflect.apply(promisify(dns.lookup), dns, args.slice(0, 2)));
  intercept(dns.promises, 'lookupService', (_process, args) => Reflect.apply(promisify(dns.lookupService), dns, args));

  const { prototype } = cares.ChannelWrap;
  for (const name of Object.getOwnPropertyNames(prototype).filter((each) => /^(query|getHostBy)/.test(each))) {
    intercept(prototype, name, (process, [request]) => answer(process, request, 'ENOTFOUND'));
  }
}
