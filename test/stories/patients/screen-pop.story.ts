import { patientSegment } from '#ops/tooling/lab/his/demo-messages.js';
import type { PopView } from '#web-admin/features/patients/screen-pop/schemas.js';
import { clock } from '#test/support/box/test-box.js';
import { PATIENTS } from '#test/support/site/hospital.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';

const NOTE = '已告知患者明早空腹复查';

story('a patient from an HL7 message pops up on a call, and the note reaches the HIS', async (site) => {
  // A query to the HIS does not find this number, so only the message can identify the caller.
  const number = '13800131001';
  const patient = { ...PATIENTS.screenPop, phones: [number] };
  const sent = `${new Date(clock.wallMs()).toISOString().replaceAll(/\D/g, '').slice(0, 14)}+0000`;
  const header = `MSH|^~\\&|DEMO-HIS|示范医院|WARDLINE||${sent}||ADT^A04^ADT_A01|screen-pop|P|2.5.1`;
  const message = `${header}\rEVN||${sent}\r${patientSegment(patient)}PV1|1|O\r`;
  const { code, text } = await site.hospital.his.ask('send', { message });
  assert.is(code, 'AA', text);
  await site.hospital.his.untilIndexed();

  const { callId } = await site.serveCall(number);
  const agent = await site.panel('agent');
  const card = await eventually('the patient card appears', async () => {
    const pop = await agent.get<PopView>(`calls/${callId}/patient`);
    return pop.card ?? notYet(pop);
  });
  assert.is(card.patient.name, patient.name);
  assert.not.match(JSON.stringify(card), new RegExp(`${number}|${patient.idNumber}`));

  await agent.post(`calls/${callId}/patients/${card.patient.ref}/notes`, { text: NOTE });
  assert.match(await site.hospital.untilHisMessage('MDM^T02', patient), NOTE);
});
