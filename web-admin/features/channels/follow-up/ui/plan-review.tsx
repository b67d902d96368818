/** A plan's draft in full, as a clinician reads it before the approval. */
import { Button, Flex } from 'antd';
import type { ReactNode } from 'react';
import { FOLLOW_UP_CHANNELS } from '#appliance/business/channels/follow-up/model/codes.ts';
import { END } from '#appliance/business/channels/follow-up/model/questionnaire.ts';
import { PLAN_APPROVERS } from '#appliance/business/channels/follow-up/model/roles.ts';
import type { Plan, PlanView, Question } from '#appliance/business/channels/follow-up/schemas.ts';
import { NO_VALUE } from '#cluster/base/formats.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { Dialog, FactList } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { LevelTag } from './level-tag.tsx';

type Option = Question['options'][number];

export function criteriaText(t: Texts, { trigger, hisDepartments, diagnoses }: Plan): string {
  const lists = [hisDepartments, diagnoses].map((list) => list.join(', '));
  return [t(`followUpTrigger.${trigger}`), ...lists].filter(Boolean).join(' · ');
}

/** The approval covers both languages. */
const bothTexts = ({ zh, en = '' }: Question['texts']): string => `${zh} ${en}`;

function Options({ question, plan }: { readonly question: Question; readonly plan: Plan }): ReactNode {
  const t = useTexts();
  const nextText = ({ next, level }: Option): string => {
    if (next === END || level === 'emergency') return t('followUp.end');
    const number = plan.questions.findIndex(({ id }) => id === next) + 1;
    return next === undefined ? '' : t('followUp.question', { number });
  };
  if (question.options.length === 0) return <p className="hint">{t('followUp.freeText')}</p>;
  return (
    <DataTable<Option>
      className="gap-below"
      rows={question.options}
      rowKey={(option) => question.options.indexOf(option)}
      columns={[
        column(t('followUp.option'), ({ texts }) => bothTexts(texts)),
        column(t('followUp.score'), 'score', { width: 70 }),
        column(t('followUp.level'), ({ level }) => <LevelTag level={level} />, { width: 110 }),
        column(t('followUp.then'), nextText, { width: 110 }),
      ]}
    />
  );
}

export function PlanReview({
  plan,
  close,
}: {
  readonly plan: PlanView;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const { id, revision, draft, isExample, needsApproval, isAuthor } = plan;
  const mayApprove = useHasRole(...PLAN_APPROVERS) && needsApproval && revision > 0;
  const { isBusy, notice, send } = useSubmission();
  const approve = (): void =>
    send(
      () => callApi('POST /api/follow-up/plans/:id/approve', { params: { id }, body: { revision } }),
      close,
    );
  const channels = FOLLOW_UP_CHANNELS.filter((one) => draft.channels.includes(one));
  return (
    <Dialog title={draft.name} width={860} close={close}>
      {isExample && <Notice type="warning" title={t('followUp.exampleHelp')} />}
      <FactList
        className="gap-below"
        items={[
          { label: t('followUp.enrols'), children: criteriaText(t, draft) },
          { label: t('followUp.days'), children: draft.days.join(', ') },
          { label: t('followUp.validDays'), children: draft.validDays },
          {
            label: t('followUp.channels'),
            children: channels.map((one) => t(`followUpChannel.${one}`)).join(' → '),
          },
          { label: t('followUp.worryingScore'), children: draft.worryingScore ?? NO_VALUE },
        ]}
      />
      {draft.questions.map((question, at) => (
        <section key={question.id}>
          <p>
            <b>
              {at + 1}. {bothTexts(question.texts)}
            </b>
          </p>
          <Options question={question} plan={draft} />
        </section>
      ))}
      {notice}
      {mayApprove && (
        <Flex justify="space-between" align="center" gap={16}>
          <span className="hint">{t(isAuthor ? 'followUp.ownDraft' : 'followUp.approveHelp')}</span>
          <Button type="primary" disabled={isAuthor} loading={isBusy} onClick={approve}>
            {t('followUp.approve')}
          </Button>
        </Flex>
      )}
    </Dialog>
  );
}
