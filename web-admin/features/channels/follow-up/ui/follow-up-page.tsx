/** The follow-up plans, their patients and their settings. */
import { Flex, Switch, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { OBSTACLE_HINTS } from '#appliance/business/channels/campaigns/model/obstacles.ts';
import type { PlanView } from '#appliance/business/channels/follow-up/schemas.ts';
import { NO_VALUE } from '#cluster/base/formats.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { Patients } from './patients.tsx';
import { PlanForm } from './plan-form.tsx';
import { criteriaText, PlanReview } from './plan-review.tsx';
import { SettingsForm } from './settings-form.tsx';
import { fixText } from '#web-admin/ui/i18n.tsx';

function Approval({ plan: { isExample, needsApproval, approved } }: { readonly plan: PlanView }): ReactNode {
  const { t, date } = useTranslator();
  return (
    <Flex wrap gap={4}>
      {approved &&
        t('followUp.approved', { version: approved.version, name: approved.by, date: date(approved.wallMs) })}
      {isExample && <Tag>{t('followUp.example')}</Tag>}
      {needsApproval && <Tag color="warning">{t('followUp.needsApproval')}</Tag>}
    </Flex>
  );
}

export default function FollowUpPage(): ReactNode {
  const { t, department, language } = useTranslator();
  const query = useApi('GET /api/follow-up/plans');
  const { isBusy, send } = useAction({ reload: query.refetch });
  const [edited, setEdited] = useState<PlanView | 'new'>();
  const [reviewed, setReviewed] = useState<PlanView>();
  const close = (): void => {
    setEdited(undefined);
    setReviewed(undefined);
    void query.refetch();
  };
  const setEnrolling = (id: string, isEnrolling: boolean): void =>
    send(() => callApi('POST /api/follow-up/plans/:id/enrolling', { params: { id }, body: { isEnrolling } }));
  const plans = (
    <>
      <p className="hint">{t('followUp.help')}</p>
      <QueryTable<PlanView>
        query={query}
        rowKey="id"
        columns={[
          column(t('followUp.plan'), ({ draft }) => draft.name),
          column(t('followUp.department'), ({ draft }) =>
            draft.department === '' ? NO_VALUE : department(draft.department),
          ),
          column(t('followUp.enrols'), ({ draft }) => criteriaText(t, draft)),
          column(t('followUp.days'), ({ draft }) => draft.days.join(', ')),
          column(t('common.state'), (plan) => (
            <>
              <Approval plan={plan} />
              {plan.lacksClinics && <Tag color="orange">{t('followUp.lacksClinics')}</Tag>}
              {plan.obstacle !== null && (
                <div>
                  <Tag color="red">{t('followUp.blocked')}</Tag>{' '}
                  {fixText(language, { fix: OBSTACLE_HINTS[plan.obstacle].en })}
                </div>
              )}
            </>
          )),
          column(t('followUp.following'), 'patients'),
          column(t('followUp.enrolling'), ({ id, isEnrolling, approved }) => (
            <Switch
              size="small"
              aria-label={t('followUp.enrolling')}
              checked={isEnrolling}
              disabled={isBusy || approved === null}
              onChange={(isOn) => setEnrolling(id, isOn)}
            />
          )),
          column(t('common.actions'), (plan) => (
            <Flex gap={8}>
              <SmallButton onClick={() => setReviewed(plan)}>{t('followUp.review')}</SmallButton>
              <SmallButton onClick={() => setEdited(plan)}>{t('common.edit')}</SmallButton>
            </Flex>
          )),
        ]}
      />
    </>
  );
  return (
    <>
      <PageHead title={t('nav.followUp')}>
        <ActionButton type="primary" action="followUp.newPlan" onClick={() => setEdited('new')} />
      </PageHead>
      <Tabs
        destroyOnHidden
        items={[
          { key: 'plans', label: t('followUp.plans'), children: plans },
          { key: 'patients', label: t('followUp.patients'), children: <Patients plans={query.data ?? []} /> },
          { key: 'settings', label: t('followUp.settings'), children: <SettingsForm /> },
        ]}
      />
      {edited !== undefined && <PlanForm plan={edited === 'new' ? undefined : edited} close={close} />}
      {reviewed !== undefined && <PlanReview plan={reviewed} close={close} />}
    </>
  );
}
