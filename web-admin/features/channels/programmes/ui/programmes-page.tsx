/** Lists every programme: questionnaires, reminders, clinic cancellations and broadcasts. */
import { Flex, Select, Switch, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { OBSTACLE_HINTS } from '#appliance/business/channels/campaigns/model/obstacles.ts';
import { isClinical, needsClinician } from '#appliance/business/channels/programmes/model/plan.ts';
import {
  PLAN_MANAGERS,
  RESULT_READERS,
  SURVEY_VIEWERS,
} from '#appliance/business/channels/programmes/model/roles.ts';
import type { PlanView, SurveySettingsView } from '#appliance/business/channels/programmes/schemas.ts';
import { SURVEY_PREFIX } from '#appliance/business/channels/programmes/model/figures.ts';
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
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { CAMPAIGN_VIEWERS } from '../../campaigns/model/roles.ts';
import { CampaignDetail } from '../../campaigns/ui/campaign-detail.tsx';
import { countOf, ProgressBar, REFRESH_MS, StateTag } from '../../campaigns/ui/progress.tsx';
import { CancellationDetail, countOutcome } from '../../clinic-cancellations/ui/cancellation-detail.tsx';
import { StoppedSessions } from '../../clinic-cancellations/ui/stopped-sessions.tsx';
import { titleIn } from '../model/results.ts';
import { EnrolButton, ImportPatients } from './enrol.tsx';
import { Patients } from './patients.tsx';
import { channelsText, PlanReview, useWhoText } from './plan-review.tsx';
import { PlanForm, SurveyForm } from './programme-form.tsx';
import { NewProgramme } from './templates.tsx';
import './programmes.css';

const KINDS = ['satisfaction', 'clinical', 'survey', 'reminder', 'clinic', 'broadcast'] as const;

type Row = Readonly<Record<'name' | 'who' | 'how' | 'state' | 'progress' | 'actions', ReactNode>> & {
  readonly key: string;
  readonly kind: (typeof KINDS)[number];
};

function PlanState({ plan, reload }: { readonly plan: PlanView; readonly reload: () => void }): ReactNode {
  const { t, language } = useI18n();
  const { isBusy, send } = useAction({ reload });
  const { id, draft, needsApproval, approved, lacksClinics, obstacle } = plan;
  const setEnrolling = (isEnrolling: boolean): void =>
    send(() => callApi('POST /api/programmes/:id/enrolling', { params: { id }, body: { isEnrolling } }));
  return (
    <Flex wrap gap={4} align="center">
      {approved && (
        <label className="programme-switch">
          <Switch size="small" checked={plan.isEnrolling} disabled={isBusy} onChange={setEnrolling} />{' '}
          {t('followUp.enrolling')}
        </label>
      )}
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
          {t(needsClinician(draft) ? 'followUp.needsApproval' : 'campaignState.draft')}
        </Tag>
      )}
      {lacksClinics && <Tag color="orange">{t('followUp.lacksClinics')}</Tag>}
      {obstacle !== null && (
        <div>
          <Tag color="red">{t('followUp.blocked')}</Tag>{' '}
          {fixText(language, { fix: OBSTACLE_HINTS[obstacle].en })}
        </div>
      )}
    </Flex>
  );
}

function usePlanRows(plans: readonly PlanView[], reload: () => void): readonly Row[] {
  const { t, language } = useI18n();
  const whoText = useWhoText();
  const button = { size: 'small', onClosed: reload } as const;
  return plans.map((plan) => {
    const { id, draft, approved, isEnrolling, patients } = plan;
    const name = titleIn(draft.name, language);
    return {
      key: id,
      kind: isClinical(draft) ? 'clinical' : 'satisfaction',
      name: approved === null ? name : <a href={`#/results/${id}`}>{name}</a>,
      who: whoText(draft),
      how: channelsText(t, draft),
      state: <PlanState plan={plan} reload={reload} />,
      progress: approved && t('programme.following', { count: patients }),
      actions: (
        <>
          <DialogButton {...button} label={t('followUp.review')}>
            {(close) => <PlanReview plan={plan} close={close} />}
          </DialogButton>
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

function useSurveyRows(view: SurveySettingsView | undefined, reload: () => void): readonly Row[] {
  const { t, language } = useI18n();
  const [mayEdit, mayRead] = [useHasRole(...OPERATOR_ROLES), useHasRole(...RESULT_READERS)];
  const enabled = view !== undefined;
  const isOn = {
    call: true,
    chat: useApi('GET /api/chat/settings', { enabled }).data?.settings.isEnabled,
    sms: useApi('GET /api/sms/settings', { enabled }).data?.settings.isEnabled,
  };
  return (view?.settings.questionnaires ?? []).map((survey) => {
    const rules =
      view?.settings.rules.filter((one) => one.questionnaireId === survey.id && one.percent > 0) ?? [];
    const channels = [...new Set(rules.map(({ channel }) => channel))];
    const key = `${SURVEY_PREFIX}${survey.id}`;
    const name = titleIn(survey.name, language);
    return {
      key,
      kind: 'survey',
      name: mayRead ? <a href={`#/results/${key}`}>{name}</a> : name,
      who: t('programme.afterContact'),
      how: channels.map((channel) => t(`followUpChannel.after.${channel}`)).join(', '),
      state: (
        <Flex wrap gap={4}>
          {channels.length === 0 && <Tag>{t('campaignState.paused')}</Tag>}
          {channels.some((one) => isOn[one]) && <Tag color="blue">{t('campaignState.running')}</Tag>}
          {channels.map(
            (one) => one !== 'call' && isOn[one] === false && <Tag key={one}>{t(`surveyWaits.${one}`)}</Tag>,
          )}
        </Flex>
      ),
      progress: null,
      actions: mayEdit && view && (
        <DialogButton size="small" label={t('common.edit')} onClosed={reload}>
          {(close) => <SurveyForm view={view} survey={survey} close={close} />}
        </DialogButton>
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
    actions: <SmallButton href={`#/programmes/${id}`}>{t('followUp.review')}</SmallButton>,
  };
}

function ProgrammeList(): ReactNode {
  const t = useTexts();
  const [kind, setKind] = useState<Row['kind']>();
  const [seesPlans, seesCampaigns] = [useHasRole(...PLAN_MANAGERS), useHasRole(...CAMPAIGN_VIEWERS)];
  const plans = useApi('GET /api/programmes', { enabled: seesPlans });
  const surveys = useApi('GET /api/surveys/settings', { enabled: useHasRole(...SURVEY_VIEWERS) });
  const campaigns = useApi('GET /api/campaigns', { enabled: seesCampaigns, refetchInterval: REFRESH_MS });
  const queries = [plans, surveys, campaigns].filter(({ isEnabled }) => isEnabled);
  const reload = (): void => {
    for (const query of queries) void query.refetch();
  };
  const rows = [
    ...usePlanRows(plans.data ?? [], reload),
    ...useSurveyRows(surveys.data, reload),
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
            <SidePanelButton path="programmes/patients" title={t('followUp.patients')}>
              <Patients plans={plans.data ?? []} />
            </SidePanelButton>
          )}
          <NewProgramme surveys={surveys.data} reload={reload} />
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
