/** What the patient has already told the assistant, so that the agent need not ask again. */
import { Alert, Descriptions, Tag } from 'antd';
import type { ReactNode } from 'react';
import { writeValues } from '#appliance/business/patients/assistant/model/lines.ts';
import type { KnownFacts, KnownVisit } from '#appliance/business/patients/assistant/schemas.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import { useContact } from '../../screen-pop/ui/use-contact.ts';

function Facts({ facts }: { readonly facts: KnownFacts }): ReactNode {
  const { t, language } = useTranslator();
  const { intent, isForOther, departments, doctors, when, slot, appointment, changes } = facts;
  const dayText = (date: string): string => writeValues([{ kind: 'date', date }], language);
  const visitText = (visit: KnownVisit | undefined): string =>
    visit === undefined ? '' : [dayText(visit.date), visit.time, visit.department, visit.doctor].join(' ');
  const days = [...new Set([when?.from, when?.to])].flatMap((day) => (day === undefined ? [] : dayText(day)));
  const time = when?.time ?? (when?.period && t(`knownFacts.period.${when.period}`)) ?? '';
  const rows = [
    [t('knownFacts.request'), intent === undefined ? '' : t(`knownFacts.intent.${intent}`)],
    [t('knownFacts.department'), departments.join(' / ')],
    [t('knownFacts.doctor'), doctors.join(' / ')],
    [
      t('knownFacts.when'),
      when === undefined ? '' : `${days.join(' – ')} ${time}`.trim() || t('knownFacts.earliest'),
    ],
    [t('knownFacts.appointment'), visitText(appointment)],
    [t('knownFacts.slot'), visitText(slot)],
    ...changes.map((change) => {
      const kind =
        change.slot === undefined ? 'cancelled' : change.appointment === undefined ? 'booked' : 'moved';
      return [
        t(`knownFacts.${change.isConfirmed ? kind : 'unconfirmed'}`),
        visitText(change.slot ?? change.appointment),
      ];
    }),
  ].filter(([, text]) => text !== '');
  return (
    <WorkspacePanel
      title={t('knownFacts.title')}
      isCompact
      extra={isForOther && <Tag color="orange">{t('knownFacts.forOther')}</Tag>}
    >
      {facts.isPatientUnconfirmed === true && (
        <Alert type="warning" showIcon title={t('knownFacts.askPatient')} />
      )}
      <Descriptions
        size="small"
        column={1}
        items={rows.map(([label, children], key) => ({ key, label, children }))}
      />
      {changes.some(({ isConfirmed }) => !isConfirmed) && (
        <Alert type="warning" showIcon title={t('knownFacts.checkDesk')} />
      )}
    </WorkspacePanel>
  );
}

function ContactFacts({ callId }: { readonly callId: string }): ReactNode {
  const facts = useApi('GET /api/calls/:callId/assistant', { params: { callId } }).data?.facts ?? null;
  return facts && <Facts facts={facts} />;
}

/** Takes no room unless the assistant has something to tell. */
export function KnownFactsPanel(): ReactNode {
  const contact = useContact();
  return contact === undefined || contact.phase === 'ringing' ? null : (
    <ContactFacts callId={contact.callId} />
  );
}
