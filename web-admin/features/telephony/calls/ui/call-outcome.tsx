/** Who ended a call, what went wrong and how each leg sounded, as a part of the contact's page. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { CallReport, LegAudio } from '#cluster/schema/call-report.ts';
import { DIAGNOSES, POOR_MOS } from '#cluster/schema/diagnosis.ts';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { DiagnosisNote } from '../../diagnosis/ui/diagnosis-note.tsx';
import { describeEnd, describeEvidence, describeParty } from '../model/describe-report.ts';

function Findings({ report }: { readonly report: CallReport }): ReactNode {
  const translator = useTranslator();
  return report.findings.map((finding) => {
    // A node with a later release may know further diagnoses.
    const diagnosis = DIAGNOSES.find((known) => known === finding.diagnosis);
    return diagnosis === undefined ? null : (
      <DiagnosisNote
        key={JSON.stringify(finding)}
        diagnosis={diagnosis}
        trunkId={finding.trunk}
        seatId={finding.seat}
        evidence={describeEvidence(finding, report, translator)}
      />
    );
  });
}

function Legs({ legs }: Pick<CallReport, 'legs'>): ReactNode {
  const translator = useTranslator();
  const { t } = translator;
  if (legs.length === 0) return null;
  const figure = (leg: LegAudio, value: number | undefined, unit = ''): ReactNode =>
    value === undefined ? (
      <span className="hint">{t('callReport.notMeasured')}</span>
    ) : (
      `${leg.jitterMs === undefined ? '≈ ' : ''}${String(value)}${unit}`
    );
  return (
    <>
      <DataTable<LegAudio & { readonly key: number }>
        rowKey="key"
        rows={legs.map((leg, key) => ({ ...leg, key }))}
        columns={[
          column(t('callReport.leg'), (leg) => describeParty(leg, translator)),
          column(t('callReport.codec'), (leg) => leg.codec),
          column(t('callReport.loss'), (leg) => figure(leg, leg.lossPercent, ' %')),
          column(t('callReport.jitter'), (leg) => figure(leg, leg.jitterMs, ' ms')),
          column('MOS', (leg) => (
            <>
              {figure(leg, leg.mos)}{' '}
              {leg.mos !== undefined && leg.mos < POOR_MOS && <Tag color="red">{t('callReport.poor')}</Tag>}
            </>
          )),
        ]}
      />
      <div className="hint gap-above">
        {t('callReport.scale', { mos: POOR_MOS })}{' '}
        {legs.some(({ jitterMs }) => jitterMs === undefined) && t('callReport.noRtcp')}
      </div>
    </>
  );
}

export default function CallOutcome({ contact }: ContactProps): ReactNode {
  const translator = useTranslator();
  const query = useApi('GET /api/calls/:callId', { params: { callId: contact.contactId } });
  return (
    <QueryResult query={query}>
      {({ steps, report }) => {
        const wasAdopted = steps.some(({ kind }) => kind === 'adopted');
        // A party may have hung up during the takeover, when no process saw it.
        const isEndUnseen = wasAdopted && report?.endedBy === undefined;
        return (
          <>
            <div className="gap-below">
              <b>{describeEnd(contact, isEndUnseen ? undefined : report, translator)}</b>
            </div>
            {report && (
              <>
                <Findings report={report} />
                <Legs legs={report.legs} />
                {wasAdopted && <div className="hint">{translator.t('callReport.sinceTakeover')}</div>}
              </>
            )}
          </>
        );
      }}
    </QueryResult>
  );
}
