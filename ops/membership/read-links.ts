/** Reads the state of the machine's interfaces and time sources from iproute2 and chrony. */
import type { NetworkStatus } from '#cluster/contracts/network.js';

export type Run = (...command: [string, ...string[]]) => Promise<string>;

/** An entry of `ip -json -details address`. */
interface Link {
  readonly ifname: string;
  readonly link_type: string;
  readonly address?: string;
  /** Set on a bond member, whose `address` is the bond's. */
  readonly permaddr?: string;
  readonly flags: readonly string[];
  readonly linkinfo?: { readonly info_kind?: string };
  readonly addr_info: readonly {
    readonly family: string;
    readonly local: string;
    readonly prefixlen: number;
  }[];
}

export async function readLinks(
  run: Run,
): Promise<Pick<NetworkStatus, 'ports' | 'addresses'> & { readonly devices: readonly string[] }> {
  const all = JSON.parse(await run('ip', '-json', '-details', 'address')) as Link[];
  const links = all.filter((link) => link.link_type === 'ether');
  return {
    devices: links.map(({ ifname }) => ifname),
    ports: links
      // A container's port is a veth.
      .filter(({ linkinfo }) => (linkinfo?.info_kind ?? 'veth') === 'veth')
      .map(({ ifname, address = '', permaddr = address, flags }) => ({
        name: ifname,
        macAddress: permaddr,
        hasLink: flags.includes('LOWER_UP'),
      })),
    addresses: links.flatMap((link) =>
      link.addr_info
        .filter(({ family }) => family === 'inet')
        .map(({ local, prefixlen }) => ({
          interface: link.ifname,
          address: `${local}/${String(prefixlen)}`,
        })),
    ),
  };
}

export async function findDefaultRoute(run: Run): Promise<{ gateway: string; device: string } | undefined> {
  const routes = JSON.parse(await run('ip', '-json', '-4', 'route', 'show', 'default')) as {
    gateway?: string;
    dev?: string;
  }[];
  const { gateway, dev: device } = routes[0] ?? {};
  return gateway === undefined || device === undefined ? undefined : { gateway, device };
}

export async function readTimeSources(run: Run): Promise<NetworkStatus['timeSources']> {
  // Over UDP, because the Unix socket needs a folder that the host service cannot write.
  const output = await run('chronyc', '-h', '127.0.0.1', '-n', '-c', 'sources').catch(() => undefined);
  if (output === undefined) return null;
  return output
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [, mark, name = '', , , reach] = line.split(',');
      if (reach === '0') return { name, state: 'unreachable' };
      return { name, state: mark === '*' ? 'selected' : 'reachable' };
    });
}
