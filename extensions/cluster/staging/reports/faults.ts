import type { Command } from '../../../../model/scenario.ts';

/** The bytes with which a task of the type PUBLISH_VERSION begins in Thrift. */
const PUBLICATION = '|080002000000100a0003|';

/** What keeps a backend from its work, as rules of iptables on its machine. */
const rules: Readonly<Record<string, readonly string[]>> = {
  stallClones: ['OUTPUT -p tcp --dport 8040 -j DROP'],
  failClones: [
    'OUTPUT -p tcp --dport 8040 -j REJECT --reject-with tcp-reset',
    'INPUT -p tcp --dport 8040 -m string --algo bm --string _download -j REJECT --reject-with tcp-reset',
  ],
  stallPublish: [
    `INPUT -p tcp --dport 9060 -m string --algo bm --hex-string "${PUBLICATION}" -j REJECT --reject-with tcp-reset`,
  ],
};

/** The default of `tablet_max_versions`. With 0, no tablet takes a load. */
const MOST_VERSIONS = 1000;

/**
 * How an operator makes or ends a fault of a backend; undefined for one that needs the kit.
 * @param host the variable that holds its address
 */
export function faultLines(command: Command, host: string): readonly string[] | undefined {
  if (command.do === 'crashBackend') return [`on_host ${host} 'kill -9 $(cat be/bin/be.pid)'`];
  if (command.do === 'restartBackend')
    return [`on_host ${host} 'be/bin/start_be.sh --daemon 2>/dev/null'`, `wait_for 0 shown_dead ${host}`];
  if (!('on' in command)) return undefined;
  if (command.do !== 'failWrites')
    return rules[command.do]?.map((rule) => `on_host ${host} 'iptables ${command.on ? '-A' : '-D'} ${rule}'`);
  const setting = `tablet_max_versions=${command.on ? 0 : MOST_VERSIONS}`;
  return [`curl -sS -o /dev/null -u root: -X POST "http://${host}:8040/api/update_config?${setting}"`];
}

/** Kills the only frontend, and starts it again. */
export const leaderRestart: readonly string[] = [
  `on_host "$FE" 'kill -9 $(cat fe/bin/fe.pid); sleep 2; fe/bin/start_fe.sh --daemon'`,
  `wait_for true columns 'SHOW FRONTENDS' Alive`,
];
