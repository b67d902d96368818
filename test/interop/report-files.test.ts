/**
 * Opens exported reports with LibreOffice and Poppler, and sends one to aiosmtpd. The files are left in
 * artefacts/report-files.
 */
import { execFile, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { parse } from 'csv-parse/sync';
import type { Report } from '#appliance/business/workforce/reports/schemas.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { PYTHON_PACKAGES } from '#test/support/interop/tools.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import {
  addMailServer,
  openReportPanel,
  planCall,
  startStore,
  STORE_MS,
} from '#test/support/reports/report-site.js';
import { assert, spec } from '#test/support/spec.js';
import type { TicketPanel, User } from '#test/support/tickets/ticket-site.js';

const FOLDER = join(projectRoot, 'artefacts/report-files');
const MONTH = { first: '2026-12-15', last: '2027-01-14' };
const TODAY = { first: '2027-01-15', last: '2027-01-15' };

/** Prints the subject of each message, and the name and SHA-256 of its attachment. */
const MAIL_SERVER = `
import email, email.policy, hashlib, json, sys, time
from aiosmtpd.controller import Controller
class Mail:
    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        file = next(message.iter_attachments())
        digest = hashlib.sha256(file.get_payload(decode=True)).hexdigest()
        print(json.dumps([message['subject'], file.get_filename(), digest]), flush=True)
        return '250 OK'
Controller(Mail(), hostname='127.0.0.1', port=int(sys.argv[1]), server_hostname='test', ready_timeout=30).start()
print('ready', flush=True)
time.sleep(300)
`;

async function runTool(program: string, args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd: FOLDER })).stdout;
}

/** Has LibreOffice write each sheet as CSV, with the cells as it shows them. It quotes text, but not numbers or dates. */
async function convert(file: string): Promise<void> {
  const filter = 'csv:Text - txt - csv (StarCalc):44,34,76,1,,0,true,true,true,false,false,-1';
  await runTool('soffice', [
    `-env:UserInstallation=file://${FOLDER}/profile`,
    '--headless',
    '--convert-to',
    filter,
    file,
  ]);
}

const readSheet = (name: string): Promise<string> => readFile(join(FOLDER, `${name}.csv`), 'utf8');

spec('report files in other programs', { deadlineMs: 180_000 }, (it, before) => {
  let panel: TicketPanel;
  let user: User;
  let report: Report;

  async function save(name: string, path: string, body: object): Promise<Buffer> {
    const { file } = await user<{ file: Buffer }>('POST', path, {
      format: name.split('.')[1],
      language: 'zh',
      ...body,
    });
    await writeFile(join(FOLDER, name), file);
    return file;
  }

  before(async (t) => {
    await mkdir(FOLDER, { recursive: true });
    const store = await startStore(t);
    panel = await openReportPanel(t, store);
    await seedPanel(panel, 'surveys', 'history');
    user = await panel.user(['dutyManager']);
    const callers = ['=1+1', '<&"\u0001𠮷', '01065129000'];
    const call = { at: '2027-01-15T00:30:05+08:00', waitSeconds: 4.5, agent: '1001', talkSeconds: 61 };
    await store.execute(
      callers.flatMap((caller, at) => planCall({ ...call, id: `c${String(at)}`, caller })),
      STORE_MS,
    );
    await panel.runTask('report-roll-up');
    report = await user<Report>('GET', `reports?first=${MONTH.first}&last=${MONTH.last}`);
  });

  it('LibreOffice reads the Chinese text, numbers and dates of a report', async () => {
    await save('report.xlsx', 'reports/export', MONTH);
    await convert('report.xlsx');
    const { offered, answeredInTime, shortAbandoned } = report.totals;
    const summary = await readSheet('report-汇总');
    assert.match(summary, '"开始日期",2026-12-15,"Asia/Shanghai"');
    assert.match(summary, '演示数据');
    assert.match(summary, `"排队量",${String(offered)},"进入队列`);
    assert.match(summary, `"服务水平",${((100 * answeredInTime) / (offered - shortAbandoned)).toFixed(1)}%,`);
    const days = parse(await readSheet('report-按时间')).slice(1);
    assert.equal(
      days.map((row) => row.slice(0, 2)),
      report.trend.map(({ id, figures }) => [id, String(figures.incoming)]),
    );
    assert.match(await readSheet('report-按坐席'), '"王芳 (1001)"');
  });

  it('LibreOffice reads every row of a streamed list, in local time, and evaluates no formula', async () => {
    await save('contacts.xlsx', 'reports/contacts/export', {
      first: '2027-01-11',
      last: TODAY.last,
      count: 'offered',
    });
    await convert('contacts.xlsx');
    const lines = (await readSheet('contacts-联络记录')).trim().split('\n');
    const offered = report.trend.slice(-4).reduce((total, { figures }) => total + figures.offered, 0);
    assert.is(lines.length, 1 + 3 + offered);
    assert.equal(
      lines.slice(1, 4).map((line) => line.split(',').slice(0, 10).join()),
      ['01065129000', '<&""𠮷', '=1+1'].map(
        (caller, at) =>
          `2027-01-15 00:30:05,"c${String(2 - at)}","排队","电话","${caller}","总机","王芳 (1001)","已接听",4.5 s,61.0 s`,
      ),
    );
  });

  it('Poppler renders the PDF in both languages without complaint', async () => {
    for (const [language, words] of [
      ['zh', ['示范医院 话务报表', '演示数据', '发热门诊']],
      ['en', ['Example Hospital: contact report', 'Demo data', 'Fever clinic']],
    ] as const) {
      await save(`${language}.pdf`, 'reports/export', { ...MONTH, language });
      const text = await runTool('pdftotext', ['-layout', `${language}.pdf`, '-']);
      for (const word of [...words, '王芳', report.totals.offered.toLocaleString('en'), MONTH.last])
        assert.match(text, word);
      assert.is(await runTool('sh', ['-c', `pdftoppm -r 70 -png ${language}.pdf ${language} 2>&1`]), '');
    }
  });

  it('aiosmtpd receives a scheduled report intact', async (t) => {
    const port = await findFreePortRange(1);
    const python = spawn('/usr/bin/python3', ['-c', MAIL_SERVER, String(port)], {
      env: { PYTHONPATH: PYTHON_PACKAGES },
    });
    t.defer(() => void python.kill());
    const lines = createInterface(python.stdout)[Symbol.asyncIterator]();
    await lines.next();
    const mailServerId = await addMailServer(panel, port);
    const settings = {
      name: '门诊月报',
      frequency: 'monthly',
      hour: 8,
      format: 'csv',
      language: 'zh',
      to: ['a@example.org'],
    };
    await user('POST', 'report-schedules/s', { ...settings, mailServerId });
    assert.is((await user<{ problem: unknown }>('POST', 'report-schedules/s/send')).problem, null);
    const file = await save('december.csv', 'reports/export', { first: '2026-12-01', last: '2026-12-31' });
    assert.equal(JSON.parse(String((await lines.next()).value)), [
      '门诊月报 2026-12-01 – 2026-12-31',
      'report-2026-12-01-2026-12-31.csv',
      createHash('sha256').update(file).digest('hex'),
    ]);
  });
});
