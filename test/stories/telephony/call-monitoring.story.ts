import { CARRIER_HZ, isOver, rings } from '#test/support/box/call-lab.js';
import { untilHeardTogether } from '#test/support/box/hearing.js';
import { PANEL_AGENT, story } from '#test/support/site/story.js';
import { assertRejects } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

story('a supervisor listens to a call unheard, and the audit log records it', async (site) => {
  const { lab } = site;
  const { extension } = await site.registerPhone('8006', site.otherNode);
  const {
    callId,
    callerLeg,
    agentLeg,
    agent: [, , , agentHz],
  } = await site.serveCall('13800131301');
  const request = { agentSeatId: PANEL_AGENT.seatId, seatId: `seat-${extension}`, mode: 'listen' };
  const [agent, supervisor] = [await site.panel('agent'), await site.panel('supervisor')];
  await assertRejects(agent.put(`calls/${callId}/monitor`, request), /answered 403/);

  await supervisor.put(`calls/${callId}/monitor`, request);
  const { id } = await lab.until(lab.phones, extension, undefined, rings, 'the supervisor is called');
  await lab.phones.command({ do: 'answer', call: id });
  await untilHeardTogether(lab.phones, id, [CARRIER_HZ, agentHz]);
  await Promise.all([
    untilHeardTogether(lab.trunk, callerLeg, [agentHz]),
    untilHeardTogether(lab.phones, agentLeg, [CARRIER_HZ]),
  ]);

  await lab.trunk.command({ do: 'hangUp', call: callerLeg });
  await lab.until(lab.phones, extension, id, isOver, 'the supervisor is released');
  const auditor = await site.panel('auditor');
  await eventually('the audit log names the listener', async () => {
    const { accesses } = await auditor.get<{ accesses: { actor: string }[] }>(`audit/accesses/${callId}`);
    return accesses.map(({ actor }) => actor).join() === 'demo-supervisor' || notYet(accesses);
  });
});
