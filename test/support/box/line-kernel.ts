/** Sets up dedicated lines in the namespaces of two nodes that run no service, and sends datagrams through them. */
import type { LinePlans } from '#cluster/base/carrier-lines.js';
import { namespaceName } from '#ops/tooling/lab/box-plan.js';
import { inNamespace } from '#ops/tooling/lab/shell.js';
import type { Execute } from '../image/debian-kernel.js';
import { projectRoot } from '../project-files.js';
import { assert } from '../spec.js';

const NODES = {
  a: { service: '10.77.0.11', partner: '10.77.0.2' },
  b: { service: '10.77.0.12', partner: '10.77.0.1' },
};

/** A datagram from a socket, written `namespace address:port`, to a target, and the socket that should receive it. */
export type Path = readonly [from: string, to: string, at: string];

/**
 * For each path, sends a small datagram, one without a checksum and one in fragments. The receiver echoes each. Prints the
 * sources that both ends saw, or `lost`.
 */
const EXCHANGE = `
import ctypes, json, os, socket, sys
def endpoint(text):
    address, port = text.split(':')
    return address, int(port)
def bound(text):
    space, own = text.split()
    assert ctypes.CDLL(None).setns(os.open('/run/netns/' + sys.argv[1] + space, os.O_RDONLY), 0) == 0
    one = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    one.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
    one.settimeout(float(sys.argv[2]))
    one.bind(endpoint(own))
    return one
for source, target, at in json.loads(sys.argv[3]):
    seen = set()
    with bound(source) as sender, bound(at) as receiver:
        try:
            for size, no_checksum in (172, 0), (172, 1), (4000, 0):
                sender.setsockopt(socket.SOL_SOCKET, 11, no_checksum)
                sender.sendto(os.urandom(size), endpoint(target))
                data, origin = receiver.recvfrom(9000)
                seen.add('%s:%d' % origin)
                receiver.sendto(data, origin)
                seen.add('%s:%d' % sender.recvfrom(9000)[1])
        except OSError: seen.add('lost')
    print(*sorted(seen))
`;

/** @param device The nodes' interface on the LAN. */
export function openLineKernel(boxId: string, execute: Execute, device = 'eth0') {
  let applied: LinePlans | undefined;

  const shell = (space: string, script: string): Promise<string> =>
    execute(inNamespace(namespaceName(boxId, space), ['sh', '-ec', script]));

  async function exchange(paths: readonly Path[], seconds: number): Promise<string[]> {
    const args = [namespaceName(boxId, ''), String(seconds), JSON.stringify(paths)];
    return (await execute(['python3', '-c', EXCHANGE, ...args])).trim().split('\n');
  }

  /** Asserts that the receiver sees the sender, and that the reply comes from the address and port that were called. */
  async function assertOpen(...paths: readonly Path[]): Promise<void> {
    const expected = paths.map(([from, to]) => [from.split(' ')[1]!, to].toSorted().join(' '));
    assert.equal(await exchange(paths, 5), expected);
  }

  /**
   * @param isProbed Leaves out a line that has no link, or whose carrier does not answer ARP.
   * @returns The addresses of each node's usable lines.
   */
  function apply(plans: LinePlans | undefined, holder: string, isProbed = false): Promise<string[]> {
    const before = applied;
    applied = plans;
    const program = `${projectRoot}/dist/test/support/box/line-network-main.js`;
    return Promise.all(
      Object.entries(NODES).map(([id, { partner }]) => {
        const request = JSON.stringify({
          plans,
          before,
          lan: { device, partner },
          isHeld: id === holder,
          isProbed,
        });
        return execute(inNamespace(namespaceName(boxId, id), [process.execPath, program, request]));
      }),
    );
  }

  /** Gives the nodes their service addresses and the kernel settings of an installation. */
  async function prepareNodes(): Promise<void> {
    const settings = [
      'ip_nonlocal_bind=1',
      'ip_forward=0',
      'conf.all.arp_ignore=1',
      'conf.all.arp_announce=2',
    ];
    for (const [id, { service }] of Object.entries(NODES))
      await shell(
        id,
        `ip address add ${service}/32 dev ${device}; sysctl -qw ${settings.map((one) => `net.ipv4.${one}`).join(' ')}`,
      );
    // Hardening guides ask for this.
    await shell('b', 'sysctl -qw net.ipv4.conf.all.rp_filter=1');
  }

  const describeNode = (): Promise<string> =>
    shell('a', 'nft list ruleset; ip -4 rule; ip -4 route show table all; ip -4 -brief address');

  return { shell, exchange, assertOpen, apply, prepareNodes, describeNode };
}
