import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { frontendHost, ports, RELAY_SUBNET, ROUTER, relayHostOf, SUBNET } from '../addresses.ts';
import { run } from './system.ts';

/** Their calls of each other are not relayed: a leader takes statements only from the addresses of its followers. */
const FRONTENDS = `${frontendHost(1)}-${frontendHost(3)}`;

/** The filter comes before the redirection, so that a partition also holds for what the relay carries. */
const rules = `table ip cluster {
  chain partitions { type filter hook prerouting priority -300; }
  chain relayed { type nat hook prerouting priority -100; ip saddr ${FRONTENDS} ip daddr ${FRONTENDS} accept; }
}
`;

/** A network namespace for each node, with this process as the router between them. No link leads anywhere else. */
export class Network {
  readonly #folder: string;

  /** @param folder gets a file for each namespace, named after its host */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Makes this process the router. */
  async open(): Promise<void> {
    await configure([], ['link set lo up', `addr add ${ROUTER}/32 dev lo`, `route add local ${RELAY_SUBNET} dev lo`]);
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
    await run(['nft', '-f', '-'], rules);
  }

  /** The words before a command that run it on a host. */
  on(host: string): readonly string[] {
    return ['nsenter', `--net=${join(this.#folder, host)}`];
  }

  /** Connects a host, unless it is there. */
  async add(host: string): Promise<void> {
    const [file, link] = [join(this.#folder, host), `node${host.split('.').at(-1)}`];
    if (existsSync(file)) return;
    writeFileSync(file, '');
    await run(['unshare', `--net=${file}`, 'true']);
    await configure(
      [],
      [`link add ${link} up type veth peer name eth0 netns ${file}`, `route add ${host} dev ${link} src ${ROUTER}`],
    );
    await configure(this.on(host), [
      'link set lo up',
      'link set eth0 up',
      `addr add ${host}/32 dev eth0`,
      `route add ${SUBNET} via ${ROUTER} dev eth0 onlink`,
    ]);
    const relayed = `ip daddr ${host} tcp dport { ${ports.agent}, ${ports.backendHttp}, ${ports.frontendRpc} }`;
    await run(['nft', `add rule ip cluster relayed ${relayed} dnat to ${relayHostOf(host)}`]);
  }

  /** Drops the packets between exactly these pairs of hosts or subnets. */
  partition(pairs: readonly (readonly [string, string])[]): Promise<void> {
    const drop = (from: string, to: string) => `add rule ip cluster partitions ip saddr ${from} ip daddr ${to} drop`;
    const drops = pairs.flatMap(([one, other]) => [drop(one, other), drop(other, one)]);
    return run(['nft', '-f', '-'], ['flush chain ip cluster partitions', ...drops, ''].join('\n'));
  }
}

function configure(where: readonly string[], commands: readonly string[]): Promise<void> {
  return run([...where, 'ip', '-batch', '-'], `${commands.join('\n')}\n`);
}
