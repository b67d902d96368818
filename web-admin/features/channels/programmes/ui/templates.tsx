/** Offers the kinds of programme that the user may start, and opens the form of the chosen one. */
import { Button, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.ts';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.ts';
import { isClinical } from '#appliance/business/channels/programmes/model/plan.ts';
import { PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { ActionButton, usePageAction } from '#web-admin/ui/page-action.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { BROADCAST_MANAGERS, REMINDER_MANAGERS } from '../../campaigns/model/roles.ts';
import { CampaignForm, newSettings } from '../../campaigns/ui/campaign-form.tsx';
import { CancellationForm } from '../../clinic-cancellations/ui/cancellation-form.tsx';
import { titleIn } from '../model/results.ts';
import { useWhoText } from './plan-review.tsx';
import { PlanForm } from './programme-form.tsx';

export function NewProgramme({ reload }: { readonly reload: () => void }): ReactNode {
  const { t, language } = useI18n();
  const whoText = useWhoText();
  const [, navigate] = useLocation();
  const [chosen, choose] = useState<string>();
  const [mayPlan, mayRemind] = [useHasRole(...PLAN_MANAGERS), useHasRole(...REMINDER_MANAGERS)];
  const [mayBroadcast, maySurvey] = [useHasRole(...BROADCAST_MANAGERS), useHasRole('dutyManager')];
  usePageAction('campaign.newReminder', () => choose('reminder'), mayRemind);
  usePageAction('campaign.newBroadcast', () => choose('broadcast'), mayBroadcast);
  const close = (): void => {
    choose(undefined);
    reload();
  };
  const show = (id: string): void => navigate(`/programmes/${id}`);
  const plans = [...(mayPlan ? EXAMPLE_PLANS : [])].map(([key, plan]) => {
    const name = titleIn(plan.name, language);
    const about = `${t(`programmeKind.${isClinical(plan) ? 'clinical' : 'satisfaction'}`)} · ${whoText(plan)}`;
    return {
      key,
      name,
      about,
      isUnreviewed: isClinical(plan),
      form: <PlanForm plan={{ draft: { ...plan, name } }} close={close} />,
    };
  });
  const other = (key: 'survey' | 'reminder' | 'broadcast' | 'clinic', mayUse: boolean, form: ReactNode) =>
    mayUse
      ? [
          {
            key,
            name: t(`programmeKind.${key}`),
            about: t(`programmeAbout.${key}`),
            isUnreviewed: false,
            form,
          },
        ]
      : [];
  const templates = [
    ...plans,
    ...other(
      'survey',
      maySurvey,
      <PlanForm plan={{ draft: { ...STANDARD_SURVEY, name: '', rules: [] } }} close={close} />,
    ),
    ...other(
      'reminder',
      mayRemind,
      <CampaignForm initial={newSettings('appointment')} saved={show} close={close} />,
    ),
    ...other('clinic', mayRemind, <CancellationForm started={show} close={close} />),
    ...other(
      'broadcast',
      mayBroadcast,
      <CampaignForm initial={newSettings('broadcast')} saved={show} close={close} />,
    ),
  ];
  return (
    <>
      {mayRemind && <ActionButton action="clinic.new" onClick={() => choose('clinic')} />}
      {templates.length > 0 && (
        <ActionButton type="primary" action="programme.new" onClick={() => choose('')} />
      )}
      {chosen === '' && (
        <Dialog title={t('programme.choose')} width={900} close={close}>
          <div className="programme-templates">
            {templates.map(({ key, name, about, isUnreviewed }) => (
              <Button key={key} onClick={() => choose(key)}>
                <b>{name}</b>
                <span className="hint">{about}</span>
                {isUnreviewed && <Tag>{t('programme.notReviewed')}</Tag>}
              </Button>
            ))}
          </div>
        </Dialog>
      )}
      {templates.find(({ key }) => key === chosen)?.form}
    </>
  );
}
