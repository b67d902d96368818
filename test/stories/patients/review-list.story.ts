import type { ReviewContent, ReviewEntry } from '#cluster/contracts/his-review.js';
import { hl7, obr, obx, pid } from '#test/support/his/hl7-text.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually } from '#test/support/wait.js';

story("a report under another patient's ID is held until a compliance officer assigns it", async (site) => {
  const send = async (message: string) => (await site.hospital.his.ask('send', { message })).code;
  const reportsOf = async (identifier: string) =>
    (await site.box.requestBusiness('a', 'patientCards', { identifier, refresh: false })).cards[0]?.reports;
  assert.is(await send(hl7(1, 'ADT^A04', pid('R1', '赵^东'), pid('R2', '钱^南'))), 'AA');
  assert.is(await send(hl7(2, 'ORU^R01', pid('R1', '钱^南'), obr('F'), obx('K', '6.8', 'F'))), 'AA');
  await site.hospital.his.untilIndexed();

  const officer = await site.panel('complianceOfficer', site.otherNode);
  const findHeld = async () =>
    (await officer.get<{ entries: ReviewEntry[] }>('his/reviews')).entries.find(
      ({ type }) => type === 'ORU^R01',
    );
  const path = `his/reviews/${(await findHeld())!.id}`;
  const reason = 'Checked with the laboratory';
  const { stated, stored } = await officer.post<ReviewContent>(`${path}/reveal`, { reason });
  assert.equal([stated?.name, stored?.name], ['钱南', '赵东']);
  await officer.post(`${path}/resolve`, { action: 'assign', patientId: 'R2', reason });

  await eventually('the report is on the right card', async () => (await reportsOf('R2'))?.[0]);
  assert.equal([await reportsOf('R1'), await findHeld()], [[], undefined]);
});
