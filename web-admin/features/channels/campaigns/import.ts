/** Imports the recipients of a list. The business process checks the cells, because it knows the number plan and the HIS. */
import Type from 'typebox';
import type { ServiceContext } from '#appliance/business/base/context.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { text } from '#appliance/business/base/schemas.js';
import { createCampaign, identifyList } from '#appliance/business/channels/campaigns/index.js';
import { campaignHints } from '#appliance/business/channels/campaigns/model/hints.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { LIST_COLUMNS, type ListColumn } from '#cluster/schema/campaign-states.js';
import type { Problem } from '#cluster/schema/problems.js';
import { decideLayout, mapRows, type ImportRow } from '#cluster/tabular/map-table.js';
import { readUpload, runImport, type ImportCall } from '#web-admin/http/run-import.js';

type Cells = Partial<Record<ListColumn, string>>;

const cell = text(64, campaignHints.valueTooLong.en);
const titled = (en: string, zh: string, ...aliases: string[]) => ({ title: { en, zh }, aliases });
const wording = (en: string, zh: string, ...aliases: string[]) => ({
  ...titled(en, zh, ...aliases),
  isVerbatim: true,
});

const RECIPIENTS = {
  schema: Type.Object({
    ...Object.fromEntries(LIST_COLUMNS.map((column) => [column, Type.Optional(cell)])),
    number: cell,
  }),
  fields: {
    number: titled(
      'Phone number',
      '手机号',
      '手机号码',
      '手机',
      '患者手机号',
      '患者电话',
      '联系电话',
      '电话号码',
      '电话',
      '联系方式',
      '号码',
      'mobile',
      'phone',
    ),
    name: wording('Name', '姓名', '患者姓名', '病人姓名', '患者', '就诊人'),
    date: titled('Date', '日期', '预约日期', '就诊日期', '复诊日期', 'Appointment date'),
    time: titled(
      'Time',
      '时间',
      '预约时间',
      '就诊时间',
      '复诊时间',
      '时段',
      '预约时段',
      '就诊时段',
      'Appointment time',
    ),
    department: wording('Department', '科室', '预约科室', '就诊科室', '复诊科室', '科室名称'),
    doctor: wording('Doctor', '医生', '预约医生', '就诊医生', '医生姓名', '医师'),
    location: wording('Location', '地点', '就诊地点', '诊室'),
    note: wording('Instructions', '注意事项', '备注'),
    patientId: titled('Patient ID', '患者 ID', '患者编号', '病人ID'),
    appointmentId: titled('Appointment ID', '预约 ID', '预约编号'),
  },
  subjects: ['患者', '病人', '就诊人', '联系', 'patient'],
  rowsMax: 10_000,
};

function linesOf(rows: readonly ImportRow<Cells>[]) {
  return rows.map(({ line, value }) => ({ line, cells: LIST_COLUMNS.map((column) => value[column] ?? '') }));
}

/** Reads a list for a program that creates the draft in one request. */
export async function readRecipients(workers: ImportCall['workers'], fileBase64: string) {
  const layout = decideLayout(await readUpload({ workers, body: { fileBase64 } }), RECIPIENTS);
  const problems: { line: number; column: string; problem: string; fix: string }[] = [];
  const rows = await mapRows(layout, RECIPIENTS, (line, column, fix) =>
    problems.push({ line, column, problem: 'is not valid', fix }),
  );
  return { rows: linesOf(rows), problems: problems.slice(0, 500), totalLines: layout.totalLines };
}

/** Without a file, it checks only the settings. */
export async function importRecipients(
  context: ServiceContext,
  actor: Actor,
  settings: CampaignSettings,
  call: ImportCall,
) {
  const check = (rows: readonly ImportRow<Cells>[]) =>
    createCampaign(context, actor, settings, { rows: linesOf(rows), isDryRun: true });
  const identify = (rows: readonly ImportRow<Cells>[]) =>
    identifyList(
      context,
      actor,
      settings,
      rows.map(({ value }) => value),
    );
  if (call.body.fileBase64 === undefined) await check([]);
  return runImport(call, {
    ...RECIPIENTS,
    async plan(rows, report) {
      await check(rows).catch((error: unknown) => {
        if (!isOperatingError(error, 'CAMPAIGN_BAD_CSV')) throw error;
        for (const { path, fix } of error.details['problems'] as readonly Problem[]) {
          const [line, column = ''] = path.split(':');
          report(Number(line), column, fix);
        }
      });
      const { exists } = await identify(rows);
      return rows.map(() => (exists ? 'unchanged' : 'add'));
    },
    async apply(rows) {
      const { id } = await identify(rows);
      return { id: await createCampaign(context, actor, settings, { id, rows: linesOf(rows) }) };
    },
  });
}
