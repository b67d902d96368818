/** Loads files into a test store through two business processes, which take turns. */
import { gzipSync } from 'node:zlib';
import { SLICE_BYTES } from '#cluster/contracts/his-bulk.js';
import { encodeText } from '#appliance/business/base/hl7/charset.js';
import { FileStore } from '#appliance/business/patients/patient-index/bulk/file-store.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { HisScene } from '#test/support/business/his-scene.js';
import { fhirConfig } from '#test/support/business/web-adapters.js';
import { adtMessage, adtMessages, batchOf, EXPORTED_WALL_MS } from '#test/support/his/batch-file.js';
import { approveFile, runFileJob, untilStored, uploadFile } from '#test/support/his/load-file.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const ONE = demoPatient(1);
const LIVE = { id: ONE.id, authority: 'DEMO', name: '李弢', phones: ['13700000001'] };

function upload({ a, b }: HisScene, content: string | Buffer, interfaceId = 'his'): Promise<string> {
  return uploadFile(content, { nodes: [a, b], exportedWallMs: EXPORTED_WALL_MS, interfaceId });
}

/** Uploads and approves a file. */
async function load(
  scene: HisScene,
  content: string | Buffer,
  interfaceId = 'his',
): Promise<{ stored: number; problems: string[] }> {
  const { id, stored } = await approveFile(scene.b, await upload(scene, content, interfaceId));
  const { entries } = await scene.a.panel('fileProblems', { id, withDoubts: true, from: 0 });
  return {
    stored,
    problems: entries.map(({ line, problem }) => `${String(line)} ${problem.replace(/[:;].*/, '')}`),
  };
}

async function namesAt(scene: HisScene, number: string): Promise<string> {
  return (await scene.cards(number)).map(({ patient }) => patient.name).join();
}

spec('bulk load', { deadlineMs: 30_000 }, (it, before) => {
  let store: StorePort;
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('stores every record of several slices, past one that is too large, and may be repeated', async (t) => {
    const scene = await HisScene.open(t, store);
    const messages = adtMessages(0, 200).map((one) => `${one}ZPD|${'x'.repeat(6000)}\r`);
    messages[180] = `${adtMessage(demoPatient(180))}ZPD|${'x'.repeat(2 * SLICE_BYTES)}\r`;
    messages[190] = messages[190]!.replace('PID|', 'ZID|');
    const problems = ['903 the record is larger than 1048576 bytes', '953 PID'];
    for (const end of ['\r', '\r\n'])
      assert.equal(await load(scene, batchOf(messages).replaceAll('\r', end)), { stored: 198, problems });
    assert.equal(await store.query(['SELECT COUNT(*) AS n FROM his_patients'], 'weak', 5000), [{ n: 198 }]);
  });

  it('reads GB18030, a byte order mark, blank lines and a capture with MLLP frames', async (t) => {
    const messages = adtMessages(0, 2);
    for (const file of [
      encodeText(batchOf(messages).replaceAll('2.5.1', '2.5.1||||||GB 18030-2000'), 'gb18030'),
      `\ufeff${messages.join('\r')}`.replaceAll('\r', '\n'),
      messages.map((one) => `\v${one}\x1c\r`).join(''),
    ]) {
      const scene = await HisScene.open(t, store);
      assert.equal(await load(scene, file), { stored: 2, problems: [] });
      assert.is(await namesAt(scene, '13900000001'), '李弢');
    }
  });

  it('reports a batch that is cut off or lacks messages, and stores no half message', async (t) => {
    const scene = await HisScene.open(t, store);
    const file = batchOf(adtMessages(0, 2));
    assert.equal(await load(scene, file.slice(0, file.lastIndexOf(ONE.id) + 5)), {
      stored: 1,
      problems: ['7 BTS'],
    });
    assert.equal(await load(scene, file.replace('BTS|2', 'BTS|3')), { stored: 2, problems: ['11 BTS-1'] });
  });

  it('overwrites older data but no live change, whatever time its messages state', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(1000, { kind: 'patient', patient: { ...LIVE, regionCode: '310101' } });
    await scene.feed(EXPORTED_WALL_MS + 1, { kind: 'patient', patient: LIVE });
    const messages = ['20250301080000', '20250301', '', '20250601080000'].map((time) =>
      adtMessage(ONE, time, 'A08'),
    );
    await load(scene, batchOf(messages));
    assert.equal(await load(scene, batchOf(messages)), { stored: 4, problems: [] });
    assert.is(await namesAt(scene, '13900000001'), '');
    assert.is((await scene.cards('13700000001'))[0]?.patient.regionCode, ONE.regionCode);
  });

  it('leaves out a record of another person', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.feed(EXPORTED_WALL_MS + 1, { kind: 'patient', patient: LIVE });
    const file = batchOf([adtMessage({ ...demoPatient(2), id: ONE.id }, ''), ...adtMessages(3, 1)]);
    assert.equal(await load(scene, file), { stored: 1, problems: ['3 PID-5'] });
    assert.is((await scene.b.panel('reviews')).count, 0);
    assert.is(await namesAt(scene, '13700000001'), '李弢');
  });

  it('applies the same rules to FHIR NDJSON, and accounts for every line', async (t) => {
    const scene = await HisScene.open(t, store, true);
    await scene.a.panel('putInterface', {
      config: fhirConfig('https://his.example', { id: 'fhir', uses: ['reports'] }),
      by: 'test',
    });
    await scene.feed(EXPORTED_WALL_MS - 1000, { kind: 'patient', patient: LIVE });
    const line = (id: string, text: string, more = {}): string =>
      JSON.stringify({
        resourceType: 'Patient',
        id,
        name: [{ text }],
        telecom: [{ system: 'phone', value: '13600000000' }],
        ...more,
      });
    const lines = [
      line(ONE.id, '李弢', { meta: { lastUpdated: '2024-01-01T00:00:00Z' } }),
      line(ONE.id, '赵敏'),
      '{"name":"赵敏',
      '',
      line('F2', '赵敏', { resourceType: 'Practitioner' }),
      line('F3', '赵敏', { birthDate: 1980 }),
      line('F4', '赵敏', { active: false }),
      line('F5', '周静'),
    ];
    assert.equal(await load(scene, lines.join('\r\n'), 'fhir'), {
      stored: 2,
      problems: [
        '2 the name is not that of the patient who has this ID',
        '3 the line is not JSON',
        '5 the line is Practitioner, but Patient was expected',
        '6 Patient.birthDate in the line is missing or invalid',
        '7 Patient.active or Patient.link',
      ],
    });
    assert.is(await namesAt(scene, '13600000000'), '周静');
  });

  it('is stored to the end by the other node if the first is lost on the way', async (t) => {
    const scene = await HisScene.open(t, store);
    const { a, b } = scene;
    const id = await upload(scene, batchOf(adtMessages(0, 200)));
    await a.panel('approveFile', {
      id,
      version: (await a.panel('filePreview', { id })).version,
      approverName: 'li',
    });
    let writes = 0;
    a.beforeWrite = async () => {
      if ((writes += 1) === 2) a.storeState = 'lost';
    };
    await assertRejects(runFileJob(a), /./);
    // Both test nodes have the same ID.
    const table = new FileStore(b.admin as never);
    const [{ stored }, statement] = table.planPut({ ...(await table.get(id, 'storing')), nodeId: 'lost' });
    await store.execute([statement], 5000);
    assert.ok(stored > 0 && stored < 200);
    await runFileJob(b);
    assert.is((await table.get(id)).stored, stored);
    b.clock.skipMs(15_000);
    assert.is((await untilStored(b, id)).stored, 200);
    assert.equal(await store.query(['SELECT file_id FROM his_file_parts'], 'weak', 5000), []);
  });

  it('fails as a whole for a wrong file, without the store and on standby', async (t) => {
    const scene = await HisScene.open(t, store);
    const file = batchOf(adtMessages(0, 2));
    for (const wrong of [gzipSync(file), '{"resourceType":"Patient"}', Buffer.from(file, 'utf16le')])
      await assertRejects(load(scene, wrong), /uncompressed file of HL7/);
    await store.execute(
      [["CREATE TRIGGER full BEFORE INSERT ON his_patients BEGIN SELECT RAISE(ABORT, 'no room'); END"]],
      5000,
    );
    t.defer(() => store.execute([['DROP TRIGGER full']], 5000));
    await assertRejects(load(scene, file), /no room/);
    scene.a.isServing = false;
    await assertRejects(load(scene, file), /standby/);
  });
});
