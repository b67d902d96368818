import { LAN } from '#test/support/box/test-box.js';
import { MAIN_NUMBER, story, type StorySite } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';
import {
  judgePhone,
  listSourceCauses,
  type NodeStatus,
} from '#web-admin/features/telephony/phones/model/judge-phone.js';

/** Returns a function that waits until the Phones page would show these nodes and causes for a phone. */
async function watchPhone(site: StorySite, extension: string, provisionedAt: readonly string[] = []) {
  const operator = await site.panel('operations');
  return (nodes: readonly string[], ...causes: readonly string[]) =>
    eventually(`${extension} shows ${[...nodes, ...causes].join(', ')}`, async () => {
      const statuses = await operator.get<readonly NodeStatus[]>('devices/status');
      const verdict = judgePhone(`seat-${extension}`, statuses, listSourceCauses(statuses), provisionedAt);
      const texts: readonly string[] = verdict.causes.map(({ text }) => text);
      const isAsExpected =
        causes.length === 0 ? texts.length === 0 : causes.every((one) => texts.includes(one));
      return isAsExpected && verdict.nodes.join() === nodes.join() ? verdict : notYet(verdict);
    });
}

story(
  'the Phones page follows a phone from a wrong transport through Do Not Disturb to an answered call',
  async (site) => {
    const { lab, otherNode } = site;
    const address = `${LAN}.111`;
    const server = { address: site.addressOf(otherNode), port: site.box.site.ports.sipTls };
    const until = await watchPhone(site, '8011', [address]);

    await lab.phones.open({ agent: 'miswired', user: '8011', address, protocol: 'tcp', server });
    void lab.phones.register('miswired').catch(() => 0);
    await until([], 'phoneSource.notTls');
    await lab.phones.command({ do: 'close', agent: 'miswired' });

    const phone = await site.logInAgent('8011', otherNode, { address, protocol: 'tls', server });
    const { devices } = await until([otherNode]);
    assert.equal(
      devices.map((device) => [device.address, device.transport, device.userAgent]),
      [[address, 'tls', 'Wardline softphone']],
    );

    await lab.phones.command({ do: 'policy', agent: '8011', policy: { kind: 'refuse', status: 486 } });
    const callerLeg = await site.dial(MAIN_NUMBER, '13800132221');
    await until([otherNode], 'phoneCall.declined');
    await lab.trunk.command({ do: 'hangUp', call: callerLeg });

    await lab.phones.command({ do: 'policy', agent: '8011', policy: { kind: 'ring' } });
    await site.answer(phone, await site.dial(MAIN_NUMBER, '13800132222'));
    await until([otherNode]);

    const statuses = await (await site.panel('operations')).get<readonly NodeStatus[]>('devices/status');
    const own = [site.addressOf(otherNode), ...site.box.site.nodes.map((node) => node.address)];
    assert.equal(
      listSourceCauses(statuses).filter((cause) => own.includes(cause.address!)),
      [],
    );
  },
);
