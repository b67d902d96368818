/** The importer as a whole, on the phones and trunks that call control validates. */
import { readFileSync } from 'node:fs';
import type { RuntimeConfig } from '#appliance/call-control/config/open-config.js';
import { cellReader } from '#cluster/tabular/read-cell.js';
import type { ImportResponse } from '#web-admin/http/run-import.js';
import { fixInChinese } from '#test/support/panel/chinese-hints.js';
import { importFile, placesOf, workbookOf } from '#test/support/panel/import-file.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { serveRealDevices } from '#test/support/panel/real-devices.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec('an import of phones or trunks', { deadlineMs: 60_000 }, (it, before) => {
  let panel: OpenedPanel;
  let config: RuntimeConfig;
  let cookie: string;
  const poster = (path: string) => async (payload: object) =>
    (
      await panel.server.inject({
        method: 'POST',
        url: `/api/devices/${path}`,
        headers: panel.headers(cookie),
        payload,
      })
    ).json<ImportResponse<unknown>>();
  const post = poster('import/phones');
  const send = (csv: string, more = {}) => post({ fileBase64: Buffer.from(csv).toString('base64'), ...more });
  const phone = (extension: string) => config.telephony.seats.find((one) => one.extension === extension);
  const version = (): number => config.devices.accepted.version;

  before({ deadlineMs: 60_000 }, async (t) => {
    panel = await openPanel();
    t.defer(() => panel.server.close());
    config = await serveRealDevices(panel, makeFolder(t));
    cookie = await panel.logIn(['operations']);
  });

  it('changes nothing until this very preview is accepted, and nothing when it is repeated', async () => {
    const [csv, first] = ['分机\n8201\n8202', version()];
    const accept = (await send(csv)).preview.digest;
    await send('分机\n8201\n8203', { accept });
    assert.is(version(), first);
    await send(csv, { accept });
    const { password } = phone('8201')!;
    for (const { preview, result } of [await send(csv, { accept }), await importFile(post, csv)])
      assert.equal([preview.counts.unchanged, result, version()], [2, undefined, first + 1]);
    const { preview } = await importFile(post, `${csv}\n8203`);
    assert.equal(preview.counts, { add: 1, change: 0, unchanged: 2, problems: 0 });
    assert.is(phone('8201')?.password, password);
    assert.equal(
      panel.store.entries.flatMap(({ action, subject }) => (action === 'phonesImported' ? subject : [])),
      ['2', '1'],
    );
  });

  it('lists the problems of cells, of rows and with the site at once, and imports no row', async () => {
    const first = version();
    const rows = [
      '分机号,MAC,品牌,科室,急救,密码',
      '8210',
      'x,1.56512E+11,华为,总机、天文科,也许,short',
      '8210',
      '8211,80:5e:c0:00:80:12,思科',
      '8001,,,用药咨询',
      ',,,#N/A',
      '8212,,,,,,surplus',
      '8213,020000000001',
    ];
    const response = await importFile(post, rows.join('\n'));
    assert.is(
      placesOf(response).join(' '),
      '3:extension 3:departments 3:mac 3:vendor 3:takesEmergencies 3:password 4:extension 5:vendor 5:mac 6:departments 7:extension 7:departments 8: 9:vendor',
    );
    assert.equal(
      response.preview.problems.filter((one) => fixInChinese(one) === undefined),
      [],
    );
    assert.not.match(JSON.stringify(response), /short|\[hint:/);
    assert.is(version(), first);
  });

  it('reads values as people write them', async () => {
    const file = await workbookOf([
      ['分機號 *', '部门', '名称', '位置', 'mac 地址', '厂家', '直线', '是否加密'],
      [
        '８２２０',
        '總機，pharmacy',
        'T31',
        '三楼（东）',
        '００：１５：６５：AA：BB：CC',
        '/',
        '010-65128220',
        '否',
      ],
      ['8221', '无', '', '', '0200.0000.0002', '潮流（Grandstream）'],
    ]);
    assert.equal(placesOf(await importFile(post, file)), []);
    assert.equal(phone('8220'), {
      ...phone('8220'),
      departments: ['reception', 'pharmacy'],
      label: '三楼（东）',
      mac: '001565aabbcc',
      vendor: 'yealink',
      directNumber: '+861065128220',
      media: 'rtp',
    });
    assert.is(phone('8221')?.vendor, 'grandstream');
    assert.is((await importFile(post, file)).preview.counts.unchanged, 2);
  });

  it('does not guess between two departments with one name', () => {
    const names = { en: 'Internal medicine', zh: '内科' };
    const read = cellReader({ title: names, choices: ['east', 'west'].map((id) => ({ id, names })) }, {});
    assert.match(read('内科').fixes?.join() ?? '', 'east, west');
    assert.equal(read('west'), { value: 'west' });
  });

  it("takes the user's mapping for unknown or missing headings", async () => {
    for (const csv of ['甲,乙\n总机,8230', '总机,8230']) {
      assert.equal(placesOf(await send(csv)), ['0:extension']);
      const { preview } = await send(csv, { columns: ['departments', 'extension'] });
      assert.equal(preview.counts, { add: 1, change: 0, unchanged: 0, problems: 0 });
    }
    assert.equal(placesOf(await send('分机,MAC\n8230,020000000003\n8231,020000000004')), ['0:vendor']);
    assert.equal(placesOf(await send('分机,分机\n8230,8231')), ['0:extension']);
    assert.equal(placesOf(await send('分机\n8230', { columns: ['__proto__'] })), ['0:extension']);
    assert.equal(placesOf(await send(`分机${'\n8230'.repeat(2001)}`)), ['0:']);
  });

  it('recognises every column of its own templates', async () => {
    for (const ask of [post, poster('import/trunks')])
      for (const language of ['zh', 'en']) {
        const { fields, templateBase64 } = (await ask({ language })).preview;
        const { columns } = (await ask({ fileBase64: templateBase64 })).preview;
        assert.equal(
          columns.map(({ field }) => field),
          fields.map(({ key }) => key),
        );
      }
  });

  it("adds the pilot guide's trunk once, and refuses and audits a forbidden address", async () => {
    const csv = readFileSync(`${projectRoot}/docs/administrator/pilot/trunk.csv`, 'utf8');
    const upload = (file: string) => importFile(poster('import/trunks'), file);
    const forbidden = await upload(csv.replace('10.77.0.30', '127.0.0.9'));
    assert.equal([placesOf(forbidden), panel.store.entries.at(-1)?.action], [['2:host'], 'outboundRefused']);
    assert.match(fixInChinese(forbidden.preview.problems[0]!) ?? '', /root/);
    assert.equal(placesOf(await upload(csv.replace('+861065129114', '1380013800'))), ['2:callerId']);
    assert.match(await upload(csv).then(() => '', String), 'PANEL_APPROVAL_REQUIRED');
    await approvePending(panel);
    assert.equal(placesOf(await upload(csv)), []);
    assert.is((await upload(csv)).preview.counts.unchanged, 1);
  });

  it('is taken back by deleting its phones together, in one version or not at all', async () => {
    await importFile(post, '分机\n8240\n8241');
    const [first, ids] = [version(), ['seat-8240', 'seat-8241']];
    await poster('delete/phones')({ ids: [...ids, 'seat-9999'] });
    assert.is(version(), first);
    await poster('delete/phones')({ ids });
    assert.equal([version(), phone('8240'), phone('8241')], [first + 1, undefined, undefined]);
  });
});
