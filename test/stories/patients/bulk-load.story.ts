import type { FilePreview, LoadedSlice } from '#cluster/contracts/his-bulk.js';
import { encodeText } from '#appliance/business/base/hl7/charset.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { adtMessages, batchOf, EXPORTED_WALL_MS } from '#test/support/his/batch-file.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually } from '#test/support/wait.js';

story('an operator loads a batch file of patients, which a duty manager approves', async (site) => {
  const broken = 'MSH|^~\\&|DEMO-HIS||||20250301080000||ADT^A28|broken|P|2.5.1\r';
  const file = encodeText(batchOf([broken, ...adtMessages(9000, 20)]), 'gb18030');
  const operator = await site.panel('operations', site.otherNode);
  const { next, records, unreadable } = await operator.post<LoadedSlice>('his/interfaces/demo-his/load', {
    exportedWallMs: EXPORTED_WALL_MS,
    position: { offset: 0 },
    base64: file.toString('base64'),
    isLast: true,
  });
  assert.equal([next.offset, records, unreadable], [file.length, 20, 1]);
  const manager = await site.panel('dutyManager');
  const { version } = await manager.get<FilePreview>(`his/files/${next.fileId}/preview`);
  await manager.post(`his/files/${next.fileId}/approve`, { version });

  const { phones, family, given } = demoPatient(9019);
  const query = { number: phones[0]!, refresh: false };
  const card = await eventually(
    'the index has the last patient',
    async () => (await site.box.requestBusiness('a', 'patientCards', query)).cards[0],
  );
  assert.is(card.patient.name, family + given);
});
