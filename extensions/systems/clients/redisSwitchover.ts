/** Proposes the switchover of Redis or Valkey. */

import type { Protocol, Recognised, Switchover } from './protocol.ts';
import { optionWith, type ServiceView } from './recognition.ts';

/** The block must have no password, so one that no variable of the container holds is left to the user. */
function redisCli(view: ServiceView, { recognition }: Protocol, port: string | undefined): string {
  const source = view.setting(recognition.logins?.[0]?.password)?.source;
  const variable = source !== undefined && source in view.variables ? source : 'REDIS_PASSWORD';
  const login = source === undefined ? '' : `REDISCLI_AUTH="$$${variable}" `;
  return `${login}${/valkey/.test(view.image) ? 'valkey' : 'redis'}-cli${optionWith(port, '-p')}`;
}

/** By a Sentinel if there is one, and otherwise by the primary itself. */
export function redisSwitchover({ protocol, leader, voters: [sentinel] }: Recognised): Switchover | undefined {
  if (leader === undefined) return undefined;
  const cli = redisCli(leader, protocol, leader.setting(protocol.recognition.portFrom)?.value);
  const hasSteppedDown = { service: leader.name, until: `${cli} role | grep -q slave` };
  const login = cli.includes('AUTH') ? ' The variable must hold the password.' : '';
  if (sentinel === undefined) {
    const steps = [{ service: leader.name, run: `${cli} failover timeout 5000 | grep OK` }, hasSteppedDown];
    return { remark: `The primary pauses its writes, and hands over to a replica.${login}`, steps };
  }
  const port = sentinel.setting(protocol.locators?.portFrom)?.value ?? `${protocol.locators?.port}`;
  const name = sentinel.setting(['REDIS_MASTER_SET', /sentinel[ \t]+monitor[ \t]+(\S+)/i])?.value ?? 'mymaster';
  const run = `${redisCli(sentinel, protocol, port)} sentinel failover ${name} | grep OK`;
  const remark = `From Valkey 9 on, the word coordinated after ${name} makes the primary hand over.${login}`;
  return { remark, steps: [{ service: sentinel.name, run }, hasSteppedDown] };
}
