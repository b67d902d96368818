import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import type { CallReport } from '#ops/softphone/ua-call.js';
import { provisionPhone } from '#test/support/phones/provisioned-phone.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

const VENDORS = ['yealink', 'fanvil', 'grandstream', 'poly'] as const;
const isUp = ({ progress }: CallReport): boolean => progress === 'up';

for (const [index, vendor] of VENDORS.entries())
  story(
    `an agent logs in and escalates a call with the keys of a provisioned ${vendor} phone`,
    async (site, t) => {
      const { lab } = site;
      const extension = `8${String(index + 1)}12`;
      // A Grandstream that an earlier release has provisioned still challenges the resync.
      const more = vendor === 'grandstream' ? { challengesResync: true } : {};
      const { id, device, phone, panel } = await provisionPhone(site, t, vendor, extension, more);
      const [emergencyKey = '', loginKey = ''] = Object.values(device.keys);
      const untilAgent = (agentId: string | null) =>
        eventually(`the seat's agent is ${String(agentId)}`, async () => {
          const seats = await lab.request<readonly { extension: string; agentId?: string }[]>('a', 'seats');
          const seat = seats.find((one) => one.extension === extension);
          return (seat?.agentId ?? null) === agentId || notYet(seat);
        });

      const login = await lab.phones.call(extension, loginKey);
      await lab.until(lab.phones, extension, login, isUp, 'the login key is answered');
      await lab.phones.command({ do: 'press', call: login, keys: `1005#${examplePin('1005')}#` });
      await untilAgent('1005');
      await lab.phones.command({ do: 'hangUp', call: login });

      const caller = `1380013179${String(index)}`;
      const { agentLeg, callerLeg } = await site.answer(phone, await site.dial(MAIN_NUMBER, caller));
      if (device.transfersWithKeys)
        await lab.phones.command({ do: 'refer', call: agentLeg, to: emergencyKey });
      else await lab.dialCode(phone, emergencyKey);
      await site.untilCall(caller, 'is an emergency', ({ isEmergency }) => isEmergency === true);
      await lab.confirmConversations();
      await lab.trunk.command({ do: 'hangUp', call: callerLeg });
      assert.is(await lab.dialCode(phone, device.dial('*12')!), 200);
      await untilAgent(null);

      const { needsRestart } = await panel.post<{ needsRestart: boolean }>(`phones/${id}/password`);
      assert.is(needsRestart, false);
      assert.match(
        JSON.stringify(await lab.phones.command({ do: 'notices', agent: extension })),
        'check-sync',
      );
    },
  );
