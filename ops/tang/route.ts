/** Finds the route to the Tang servers. It asks the kernel and not the settings, because that route can be tested. */
import { basename } from 'node:path';
import type { Pipe, RouteToken } from './header.js';

/** The network drivers in the initrd. A machine from an older image lacks this file, and cannot use Tang. */
export const DRIVERS_FILE = '/usr/lib/dracut/modules.d/70wardline-tang/drivers';

interface Hop {
  readonly dst: string;
  readonly dev: string;
  readonly prefsrc: string;
  readonly gateway?: string;
}

interface Device {
  readonly ifname: string;
  readonly address: string;
  /** Present if the port has taken the address of its bond. */
  readonly permaddr?: string;
  readonly master?: string;
  /** The device that carries this VLAN. */
  readonly link?: string;
  readonly linkinfo?: { readonly info_data?: { readonly id?: number; readonly mode?: string } };
  readonly addr_info: readonly {
    readonly local: string;
    readonly prefixlen: number;
    readonly dynamic?: true;
  }[];
}

export const hostOf = (server: string): string => server.replace(/:\d+$/, '');

/** @throws With the reason why the initrd could not take this route. */
export async function readRoute(pipe: Pipe, servers: readonly string[]): Promise<RouteToken> {
  const hops: Hop[] = [];
  for (const server of servers)
    hops.push(...(JSON.parse(await pipe('', 'ip', '-json', 'route', 'get', hostOf(server))) as Hop[]));
  if (hops.some(({ dev }) => dev === 'lo')) throw new Error('Tang cannot run on this machine.');
  const devices = JSON.parse(await pipe('', 'ip', '-json', '-details', 'address')) as Device[];
  const top = devices.find(({ ifname }) => hops.every(({ dev }) => dev === ifname));
  if (top === undefined) throw new Error('Both servers must be reached through the same interface.');
  const own = top.addr_info.find(({ local }) => local === hops[0]?.prefsrc);
  if (own === undefined || own.dynamic === true)
    throw new Error('This machine needs a fixed address. Choose Network settings.');

  const carrier = devices.find(({ ifname }) => ifname === top.link) ?? top;
  const bondMode = carrier.linkinfo?.info_data?.mode ?? '';
  const ports = bondMode === '' ? [carrier] : devices.filter(({ master }) => master === carrier.ifname);
  const drivers = new Set((await pipe('', 'cat', DRIVERS_FILE)).split('\n'));
  for (const { ifname } of ports) {
    const driver = basename(
      (await pipe('', 'realpath', `/sys/class/net/${ifname}/device/driver/module`)).trim(),
    );
    if (!drivers.has(driver))
      throw new Error(`The driver of ${ifname} (${driver}) is not available at the start. Use another card.`);
  }
  return {
    type: 'wardline-route',
    keyslots: [],
    ports: ports.map(({ ifname, address, permaddr }) => `${ifname}=${permaddr ?? address}`).join(' '),
    bondMode,
    vlan: String(top.linkinfo?.info_data?.id ?? ''),
    address: `${own.local}/${String(own.prefixlen)}`,
    gateways: hops
      .flatMap(({ dst, gateway }) => (gateway === undefined ? [] : `${dst}=${gateway}`))
      .join(' '),
  };
}
