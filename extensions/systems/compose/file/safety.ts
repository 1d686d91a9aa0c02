/**
 * Finds the settings for which the kit refuses to start a compose file, such as `privileged` or `network_mode: host`.
 * They would let a container reach the user's machine and data, and no rewriting of the file could prevent that.
 */

import type { Flaw } from '../../../../model/util/flaw.ts';
import { isObject } from '../../../../model/util/json.ts';
import type { Project, Service } from './project.ts';

/** The settings that stay as they are, or that `copy/` rewrites. One that Compose adds in future is refused until it is here. */
const harmless = new Set(
  `annotations attach blkio_config build cap_drop command configs container_name cpu_count cpu_percent cpu_period cpu_quota
  cpu_shares cpus cpuset depends_on develop dns dns_opt dns_search domainname entrypoint env_file environment expose
  extra_hosts group_add healthcheck hostname image init isolation label_file labels links logging mac_address mem_limit
  mem_reservation mem_swappiness memswap_limit networks oom_kill_disable oom_score_adj pids_limit platform ports profiles
  pull_policy pull_refresh_after read_only restart runtime scale secrets shm_size stdin_open stop_grace_period stop_signal
  storage_opt sysctls tmpfs tty ulimits user volumes working_dir`.split(/\s+/),
);

/** Docker's default capabilities, and those that reach no further than the container's own processes and network. */
const harmlessCapabilities = new Set(
  `AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID IPC_LOCK KILL MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW SETFCAP
  SETGID SETPCAP SETUID SYS_CHROOT SYS_NICE SYS_PTRACE SYS_RESOURCE`.split(/\s+/),
);

/**
 * A capability as the copy has it. Hardened files grant DAC_READ_SEARCH to read any file, but it also opens files of
 * the host by their handles. DAC_OVERRIDE, which Docker grants by default, does only the former.
 */
export function confinedCapability(given: string): string {
  const name = given.toUpperCase().replace(/^CAP_/, '');
  return name === 'DAC_READ_SEARCH' ? 'DAC_OVERRIDE' : name;
}

/** Gives why a setting is refused, if it is. */
type Rule = (value: unknown, service: Service) => string | undefined;

function sharing(what: string): Rule {
  return (value) => {
    if (value === 'host') return `shares the ${what} of the host`;
    return String(value).startsWith('container:') ? `shares the ${what} of a container outside this file` : undefined;
  };
}

const privilegedHooks: Rule = (hooks) =>
  Array.isArray(hooks) && hooks.some((hook) => isObject(hook) && hook.privileged)
    ? 'runs a privileged command'
    : undefined;

const rules: Readonly<Record<string, Rule>> = {
  privileged: () => 'gives access to all devices of the host',
  devices: () => 'gives access to devices of the host',
  device_cgroup_rules: () => 'gives access to devices of the host',
  use_api_socket: () => 'gives access to the Docker socket',
  volumes_from: () => 'mounts what another container has, which the kit cannot replace',
  external_links: () => 'reaches containers outside this file',
  network_mode: sharing('network'),
  pid: sharing('processes'),
  ipc: sharing('shared memory'),
  uts: sharing('name'),
  cgroup: sharing('control groups'),
  userns_mode: sharing('users'),
  post_start: privilegedHooks,
  pre_stop: privilegedHooks,
  cap_add(_, { cap_add = [] }) {
    const unsafe = cap_add.filter((name) => !harmlessCapabilities.has(confinedCapability(name)));
    return unsafe.length > 0 ? `grants ${unsafe.join(', ')}, which reaches the host` : undefined;
  },
  security_opt: (_, { security_opt = [] }) =>
    security_opt.some((option) => option.startsWith('systempaths')) ? "opens the host's /proc and /sys" : undefined,
  deploy(_, { deploy }) {
    const reserved = deploy?.resources?.reservations;
    return isObject(reserved) && reserved.devices ? 'reserves devices of the host' : undefined;
  },
  build: (_, { build }) =>
    build?.privileged || build?.entitlements ? 'is privileged, and so reaches the host' : undefined,
};

function reasonAgainst(key: string, service: Service): string | undefined {
  const value = service[key];
  if (value === false || value === null || key.startsWith('x-')) return undefined;
  if (key in rules) return rules[key]?.(value, service);
  return harmless.has(key) ? undefined : 'is a setting that the kit cannot confine';
}

/** A refusal of one setting of a service. */
export function refusal(service: string, key: string, reason: string, nodes: readonly string[]): Flaw {
  const otherwise = nodes.includes(service)
    ? `as a further file does with \`${key}: !override\` or \`${key}: !reset null\``
    : `or list ${service} under skip in x-tabletproof`;
  return {
    pointer: `/services/${service}`,
    key,
    found: `${service}: ${key} ${reason}`,
    expected: `a service without it. Remove it for the test, ${otherwise}`,
  };
}

/** All that is unsafe in the services and their secrets. `copy/storage.ts` judges what they mount. */
export function unsafeSettings(
  { services, configs, secrets }: Project,
  nodes: readonly string[] = [],
): readonly Flaw[] {
  return Object.entries(services).flatMap(([name, service]) => {
    const isExternal = (kind: 'configs' | 'secrets') =>
      service[kind]?.some(({ source }) => 'external' in ({ configs, secrets }[kind]?.[source] ?? {}));
    const external = (['configs', 'secrets'] as const).filter(isExternal);
    return [
      ...Object.keys(service).flatMap((key) => {
        const reason = reasonAgainst(key, service);
        return reason === undefined ? [] : refusal(name, key, reason, nodes);
      }),
      ...external.map((key) => refusal(name, key, 'names an external one, which only a swarm has', nodes)),
    ];
  });
}
