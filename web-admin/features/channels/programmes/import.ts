/** Imports the patients of a programme. Their numbers are those that the HIS has registered. */
import type { ServiceContext } from '#appliance/business/base/context.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { enrolPatients } from '#appliance/business/channels/programmes/index.js';
import { programmeHints } from '#appliance/business/channels/programmes/model/hints.js';
import { ListedPatient } from '#appliance/business/channels/programmes/schemas.js';
import { LIST_SKIPS } from '#cluster/contracts/programmes.js';
import { runImport, type ImportCall } from '#web-admin/http/run-import.js';

export function importPatients(
  context: ServiceContext,
  actor: Actor,
  planId: string,
  isSampled: boolean,
  call: ImportCall,
) {
  return runImport(call, {
    schema: ListedPatient,
    fields: {
      patientId: { title: { en: 'Patient ID', zh: '患者编号' }, aliases: ['患者 ID', '病人ID', '病人编号'] },
      name: { title: { en: 'Name', zh: '姓名' }, aliases: ['患者姓名', '病人姓名'], isVerbatim: true },
    },
    rowsMax: 5000,
    async plan(rows, report) {
      const patients = rows.map(
        ({ value: { patientId = '', name = '' } }: { value: Partial<ListedPatient> }) => ({
          patientId,
          name,
        }),
      );
      const verdicts = await enrolPatients(context, actor, planId, patients, 'checkList', isSampled);
      const seen = new Set<string>();
      return rows.map(({ line, value: { patientId } }, at) => {
        const verdict = seen.has(patientId) ? 'repeatedPatient' : (verdicts[at] ?? 'unknown');
        seen.add(patientId);
        if (verdict === 'add') return verdict;
        if (LIST_SKIPS.some((one) => one === verdict)) return { skipped: programmeHints[verdict] };
        report(line, 'patientId', programmeHints[verdict].en);
        return 'add';
      });
    },
    async apply(rows) {
      const verdicts = await enrolPatients(
        context,
        actor,
        planId,
        rows.map(({ value }) => value),
        'enrolPatients',
      );
      return { count: verdicts.filter((one) => one === 'add').length };
    },
  });
}
