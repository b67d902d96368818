import { writeFile } from 'node:fs/promises';
import { wardline } from '#test/support/backup/backup-commands.js';
import { untilPassed } from '#test/support/site/operations.js';
import { MAIN_NUMBER, story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

story(
  'a shadow drill passes during a call, and its reports verify offline',
  { needs: 'dr' },
  async (site, t) => {
    const { box, lab } = site;
    const operator = await site.panel('operations');
    const call = await site.answer(
      await site.logInAgent('8005'),
      await site.dial(MAIN_NUMBER, '13800137201'),
    );

    await operator.post('drills/shadow');
    const { operationId, steps } = await untilPassed(operator, 'shadow');

    const found = Object.fromEntries(steps.map(({ id, findings }) => [id, findings]));
    assert.is(found['placeQueueCall']?.['department'], 'reception');
    assert.is(found['placeEmergencyCall']?.['department'], 'emergency');
    assert.match(await wardline(box, 'd', 'vault', 'journal'), 'drillKeyUsed');
    assert.is((await box.requestNode('d', 'drStatus')).own.phase, 'waiting');
    await lab.waitForTwoWayAudio(call.caller, call.agent);

    const file = `${makeFolder(t)}/report`;
    for (const name of ['report.json', 'report.pdf?language=zh', 'report.pdf?language=en']) {
      // A report is available once the result is in the audit log.
      const report = await waitFor(name, () => operator.download(`operations/${operationId}/${name}`), {
        deadlineMs: 20_000,
        intervalMs: 300,
      });
      if (name === 'report.json') assert.match(report.toString(), /"rtoMs": [1-9]\d*,\s+"rpoMs": [1-9]/);
      await writeFile(file, report);
      assert.match(
        await wardline(box, 'd', 'report', 'verify', file, '--ca', '/etc/wardline/pki/ca.pem'),
        /^Valid/,
      );
    }
  },
);
