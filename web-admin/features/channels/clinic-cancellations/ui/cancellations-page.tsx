/** Lists the clinic cancellations, and shows one of them. */
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import type { CampaignProgress } from '#appliance/business/channels/campaigns/schemas.ts';
import type { StoppedSession } from '#cluster/contracts/campaigns.ts';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { REMINDER_MANAGERS } from '../../campaigns/model/roles.ts';
import { ProgressBar, REFRESH_MS, StateTag } from '../../campaigns/ui/progress.tsx';
import { CancellationDetail, countOutcome } from './cancellation-detail.tsx';
import { CancellationForm } from './cancellation-form.tsx';
import { StoppedSessions } from './stopped-sessions.tsx';
import { usePerson } from '#web-admin/ui/use-person.ts';

const PATH = '/clinic-cancellations';

function CancellationList(): ReactNode {
  const { t, minute } = useTranslator();
  const person = usePerson();
  const query = useApi('GET /api/campaigns', {
    select: (all) =>
      all.filter(({ settings }) => settings.kind === 'clinic' && settings.stopped === undefined),
    refetchInterval: REFRESH_MS,
  });
  return (
    <QueryTable<CampaignProgress>
      query={query}
      emptyText={t('clinic.none')}
      rowKey="id"
      pageSize={20}
      columns={[
        column(t('clinic.session'), (one) => <a href={`#${PATH}/${one.id}`}>{one.settings.name}</a>),
        column(t('common.state'), (one) => <StateTag campaign={one} />),
        column(t('campaign.progress'), (one) => <ProgressBar campaign={one} />, { width: 200 }),
        ...(['acknowledged', 'unreachable'] as const).map((outcome) =>
          column(t(`noticeOutcome.${outcome}`), (one: CampaignProgress) => countOutcome(one, outcome)),
        ),
        column(t('campaign.createdBy'), (one) => person(one.createdBy)),
        column(t('campaign.created'), (one) => minute(one.createdWallMs)),
      ]}
    />
  );
}

export default function CancellationsPage(): ReactNode {
  const { t } = useTranslator();
  const isManager = useHasRole(...REMINDER_MANAGERS);
  const [location, navigate] = useLocation();
  const [form, setForm] = useState<{ readonly stopped?: StoppedSession | undefined }>();
  const id = location.split('/')[2] ?? '';
  if (id !== '')
    return (
      <>
        <a href={`#${PATH}`}>← {t('nav.clinicCancellations')}</a>
        <CancellationDetail key={id} id={id} />
      </>
    );
  return (
    <>
      <PageHead title={t('nav.clinicCancellations')}>
        {isManager && <ActionButton action="clinic.new" type="primary" onClick={() => setForm({})} />}
      </PageHead>
      <p className="hint">{t('clinic.help')}</p>
      <StoppedSessions review={(stopped) => setForm({ stopped })} />
      <CancellationList />
      {form && (
        <CancellationForm
          stopped={form.stopped}
          started={(started) => navigate(`${PATH}/${started}`)}
          close={() => setForm(undefined)}
        />
      )}
    </>
  );
}
