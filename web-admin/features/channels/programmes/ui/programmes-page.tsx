/** Lists every programme: questionnaires, reminders, clinic cancellations and broadcasts. */
import { Flex, Select, Switch, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { OBSTACLE_HINTS } from '#appliance/business/channels/campaigns/model/obstacles.ts';
import { isClinical, needsClinician } from '#appliance/business/channels/programmes/model/plan.ts';
import { manages, PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.ts';
import { isSurvey } from '#appliance/business/channels/programmes/model/survey.ts';
import type { Plan, PlanView } from '#appliance/business/channels/programmes/schemas.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { fixText, useI18n, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { SidePanelButton } from '#web-admin/ui/side-panel.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { CAMPAIGN_VIEWERS } from '../../campaigns/model/roles.ts';
import { CampaignDetail } from '../../campaigns/ui/campaign-detail.tsx';
import { countOf, ProgressBar, REFRESH_MS, StateTag } from '../../campaigns/ui/progress.tsx';
import { CancellationDetail, countOutcome } from '../../clinic-cancellations/ui/cancellation-detail.tsx';
import { StoppedSessions } from '../../clinic-cancellations/ui/stopped-sessions.tsx';
import { PROGRAMME_READERS, titleIn } from '../model/results.ts';
import { EnrolButton, ImportPatients } from './enrol.tsx';
import { Patients } from './patients.tsx';
import { channelsText, PlanReview, useWhoText } from './plan-review.tsx';
import { PlanForm } from './programme-form.tsx';
import { NewProgramme } from './templates.tsx';
import './programmes.css';

const KINDS = ['satisfaction', 'clinical', 'survey', 'reminder', 'clinic', 'broadcast'] as const;

type Row = Readonly<Record<'name' | 'who' | 'how' | 'state' | 'progress' | 'actions', ReactNode>> & {
  readonly key: string;
  readonly kind: (typeof KINDS)[number];
};

/** Names the channels of a survey that the site has switched off. */
function SurveyWaits({ rules = [] }: Pick<Plan, 'rules'>): ReactNode {
  const t = useTexts();
  const isOn = {
    chat: useApi('GET /api/chat/settings').data?.settings.isEnabled,
    sms: useApi('GET /api/sms/settings').data?.settings.isEnabled,
  };
  return (['chat', 'sms'] as const)
    .filter((one) => isOn[one] === false && rules.some(({ channel }) => channel === one))
    .map((one) => <Tag key={one}>{t(`surveyWaits.${one}`)}</Tag>);
}

function PlanState(props: {
  readonly plan: PlanView;
  readonly mayEdit: boolean;
  readonly reload: () => void;
}): ReactNode {
  const { plan, mayEdit, reload } = props;
  const { t, language } = useI18n();
  const { isBusy, send } = useAction({ reload });
  const { id, draft, needsApproval, approved, lacksClinics, obstacle } = plan;
  const setEnrolling = (isEnrolling: boolean): void =>
    send(() => callApi('POST /api/programmes/:id/enrolling', { params: { id }, body: { isEnrolling } }));
  return (
    <Flex wrap gap={4} align="center">
      {approved && (
        <label className="programme-switch">
          <Switch
            size="small"
            checked={plan.isEnrolling}
            disabled={isBusy || !mayEdit}
            onChange={setEnrolling}
          />{' '}
          {t(isSurvey(draft) ? 'surveys.asking' : 'programme.enrolling')}
        </label>
      )}
      {isSurvey(draft) && <SurveyWaits rules={draft.rules ?? []} />}
      {approved && !plan.isEnrolling && plan.patients > 0 && (
        <ConfirmButton
          danger
          size="small"
          label={t('programme.end')}
          question={t('programme.endSure')}
          onConfirm={() => send(() => callApi('POST /api/programmes/:id/end', { params: { id } }))}
        />
      )}
      {needsApproval && (
        <Tag color="warning">
          {t(needsClinician(draft) ? 'programme.needsApproval' : 'campaignState.draft')}
        </Tag>
      )}
      {lacksClinics && <Tag color="orange">{t('programme.lacksClinics')}</Tag>}
      {obstacle !== null && (
        <div>
          <Tag color="red">{t('programme.blocked')}</Tag>{' '}
          {fixText(language, { fix: OBSTACLE_HINTS[obstacle].en })}
        </div>
      )}
    </Flex>
  );
}

function usePlanRows(plans: readonly PlanView[], reload: () => void): readonly Row[] {
  const { t, language } = useI18n();
  const { account } = useSite();
  const whoText = useWhoText();
  const button = { size: 'small', onClosed: reload } as const;
  return plans.map((plan) => {
    const { id, draft, approved, isEnrolling, patients } = plan;
    const name = titleIn(draft.name, language);
    const purpose = isClinical(draft) ? 'clinical' : 'satisfaction';
    const mayEdit = !isSurvey(draft) || manages(account, draft.department);
    return {
      key: id,
      kind: isSurvey(draft) ? 'survey' : purpose,
      name: approved === null ? name : <a href={`#/results/${id}`}>{name}</a>,
      who: whoText(draft),
      how: channelsText(t, draft),
      state: <PlanState plan={plan} mayEdit={mayEdit} reload={reload} />,
      progress: approved && !isSurvey(draft) && t('programme.following', { count: patients }),
      actions: mayEdit && (
        <>
          {!isSurvey(draft) && (
            <DialogButton {...button} label={t('programme.review')}>
              {(close) => <PlanReview plan={plan} close={close} />}
            </DialogButton>
          )}
          <DialogButton {...button} label={t('common.edit')}>
            {(close) => <PlanForm plan={plan} close={close} />}
          </DialogButton>
          {isEnrolling && draft.trigger === 'list' && (
            <ImportPatients id={id} percent={draft.percent} reload={reload} />
          )}
        </>
      ),
    };
  });
}

function campaignRow(t: Texts, campaign: ApiResponse<'GET /api/campaigns'>[number]): Row {
  const { id, settings, needsDepartment } = campaign;
  const { kind, name, channels } = settings;
  const failed =
    kind === 'clinic'
      ? countOutcome(campaign, 'unreachable')
      : countOf(campaign, ({ state }) => state === 'failed');
  return {
    key: id,
    kind: kind === 'clinic' || kind === 'broadcast' ? kind : 'reminder',
    name: <a href={`#/programmes/${id}`}>{name}</a>,
    who: t(`campaignKind.${kind}`),
    how: channels.map((channel) => t(`campaignChannel.${channel}`)).join(', '),
    state: (
      <Flex wrap gap={4}>
        <StateTag campaign={campaign} />
        {needsDepartment && <Tag color="orange">{t('campaign.noDepartment')}</Tag>}
        {failed > 0 && <Tag color="orange">{t('programme.unreached', { count: failed })}</Tag>}
      </Flex>
    ),
    progress: <ProgressBar campaign={campaign} />,
    actions: <SmallButton href={`#/programmes/${id}`}>{t('programme.review')}</SmallButton>,
  };
}

function ProgrammeList(): ReactNode {
  const t = useTexts();
  const [kind, setKind] = useState<Row['kind']>();
  const [seesPlans, seesCampaigns] = [useHasRole(...PLAN_MANAGERS), useHasRole(...CAMPAIGN_VIEWERS)];
  const plans = useApi('GET /api/programmes', { enabled: useHasRole(...PROGRAMME_READERS) });
  const campaigns = useApi('GET /api/campaigns', { enabled: seesCampaigns, refetchInterval: REFRESH_MS });
  const queries = [plans, campaigns].filter(({ isEnabled }) => isEnabled);
  const reload = (): void => {
    for (const query of queries) void query.refetch();
  };
  const rows = [
    ...usePlanRows(plans.data ?? [], reload),
    ...(campaigns.data ?? [])
      .filter(({ settings }) => settings.stopped === undefined)
      .map((one) => campaignRow(t, one)),
  ];
  return (
    <>
      <PageHead title={t('nav.programmes')}>
        <Flex wrap gap={8}>
          <Select
            allowClear
            className="programme-filter"
            aria-label={t('programme.kind')}
            placeholder={t('programme.kind')}
            options={codeOptions(t, 'programmeKind', KINDS)}
            onChange={setKind}
          />
          {plans.data?.some(({ isEnrolling, draft }) => isEnrolling && draft.trigger === 'list') && (
            <EnrolButton reload={reload} />
          )}
          {seesPlans && (
            <SidePanelButton path="programmes/patients" title={t('programme.patients')}>
              <Patients plans={(plans.data ?? []).filter(({ draft }) => !isSurvey(draft))} />
            </SidePanelButton>
          )}
          <NewProgramme reload={reload} />
        </Flex>
      </PageHead>
      {seesCampaigns && <StoppedSessions />}
      {queries.map((query, at) => (
        <QueryResult<unknown> key={at} query={query}>
          {() => null}
        </QueryResult>
      ))}
      <DataTable<Row>
        rows={rows.filter((row) => kind === undefined || row.kind === kind)}
        pageSize={20}
        emptyText={t('programme.none')}
        columns={[
          column(t('campaignField.name'), 'name'),
          column(t('programme.kind'), (row) => t(`programmeKind.${row.kind}`)),
          column(t('programme.who'), 'who'),
          column(t('programme.how'), 'how'),
          column(t('common.state'), 'state'),
          column(t('campaign.progress'), 'progress', { width: 160 }),
          column(t('common.actions'), ({ actions }) => <Flex gap={8}>{actions}</Flex>),
        ]}
      />
    </>
  );
}

function Detail({ id }: { readonly id: string }): ReactNode {
  const t = useTexts();
  const [, navigate] = useLocation();
  const query = useApi('GET /api/campaigns/:id', { params: { id } });
  return (
    <>
      <a href="#/programmes">← {t('nav.programmes')}</a>
      <QueryResult query={query}>
        {({ settings }) =>
          settings.kind === 'clinic' ? (
            <CancellationDetail id={id} />
          ) : (
            <CampaignDetail id={id} show={(shown) => navigate(`/programmes/${shown}`)} />
          )
        }
      </QueryResult>
    </>
  );
}

export default function ProgrammesPage(): ReactNode {
  const [location] = useLocation();
  const id = location.split('/')[2] ?? '';
  return id === '' || id === 'patients' ? <ProgrammeList /> : <Detail key={id} id={id} />;
}
