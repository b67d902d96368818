/** A plan's draft in full, as a clinician reads it before the approval. */
import { Button, Flex } from 'antd';
import type { ReactNode } from 'react';
import { isClinical, needsClinician, stepsOf } from '#appliance/business/channels/programmes/model/plan.ts';
import { PLAN_APPROVERS, PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.ts';
import type { Plan, PlanView } from '#appliance/business/channels/programmes/schemas.ts';
import { NO_VALUE } from '#cluster/base/formats.ts';
import {
  choicesOf,
  END,
  kindOf,
  NO_EFFECT,
  type Effect,
} from '#cluster/rules/questionnaires/model/questionnaire.ts';
import type { Question } from '#cluster/schema/questionnaire.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { useI18n, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { Dialog, FactList } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useClinicOptions } from '../../../patients/access/ui/use-clinic-options.ts';
import { findReworded, titleIn } from '../model/results.ts';
import { LevelTag } from './level-tag.tsx';
import { PlanWarnings } from './plan-warnings.tsx';

/** A clinic that the HIS has not named is shown by its code. */
export function useWhoText(): (plan: Plan) => string {
  const t = useTexts();
  const clinics = useClinicOptions(useHasRole(...PLAN_MANAGERS));
  return ({ trigger, hisDepartments, diagnoses, percent = 100, everyDays }) =>
    [
      t(`programmeTrigger.${trigger}`),
      hisDepartments.map((code) => clinics.find(({ value }) => value === code)?.label ?? code).join(', '),
      diagnoses.join(', '),
      percent < 100 && trigger !== 'list' && t('programme.sample', { percent }),
      everyDays !== undefined && t('programme.every', { days: everyDays }),
    ]
      .filter(Boolean)
      .join(' · ');
}

export function channelsText(t: Texts, plan: Plan): string {
  const after = new Set(plan.rules?.map(({ channel }) => t(`programmeChannel.after.${channel}`)));
  const steps = stepsOf(plan).flatMap((one) => (one === undefined ? [] : t(`programmeChannel.${one}`)));
  return [...after].join(', ') || steps.join(' → ');
}

/** The approval covers both languages. */
const bothTexts = ({ zh, en = '' }: Question['texts']): string => `${zh} ${en}`;

function Options({ question, plan }: { readonly question: Question; readonly plan: Plan }): ReactNode {
  const t = useTexts();
  const { min, max, unit = '', ranges = [] } = question;
  const nextText = ({ next, level }: Effect): string => {
    if (next === END || level === 'emergency') return t('programme.endOfQuestionnaire');
    const number = plan.questions.findIndex(({ id }) => id === next) + 1;
    return next === undefined ? '' : t('programme.question', { number });
  };
  const spanOf = (from = 0, to = 0): string => `${String(from)}–${String(to)} ${unit}`;
  const rows =
    kindOf(question) === 'number'
      ? [
          ...ranges.map((range) => ({ ...range, key: spanOf(range.from, range.to) })),
          { ...NO_EFFECT, key: t('programme.otherwise', { span: spanOf(min, max) }) },
        ]
      : choicesOf(question).map((choice) => ({
          ...choice,
          key: `${choice.value} ${bothTexts(choice.texts)}`,
        }));
  if (rows.length === 0) return isClinical(plan) && <p className="hint">{t('programme.freeText')}</p>;
  return (
    <DataTable<Effect & { readonly key: string }>
      className="gap-below"
      rows={rows}
      columns={[
        column(t('programme.option'), 'key'),
        column(t('programme.score'), 'score', { width: 70 }),
        column(t('programme.level'), ({ level }) => <LevelTag level={level} />, { width: 110 }),
        column(t('programme.then'), (row) => nextText(row), { width: 110 }),
      ]}
    />
  );
}

/** Shows the approver what a question has replaced, and whether the editor calls that a spelling correction. */
function Rewording({ question, plan }: { readonly question: Question; readonly plan: PlanView }): ReactNode {
  const t = useTexts();
  const before = findReworded(plan.approved?.questions ?? [], question);
  if (before === undefined) return null;
  const isCorrection = plan.draft.corrections?.includes(question.id) === true;
  return (
    <Notice
      type={isCorrection ? 'warning' : 'info'}
      title={t(isCorrection ? 'programme.isCorrection' : 'programme.isReworded')}
      description={[before, ...(before.options ?? [])].map(({ texts }) => bothTexts(texts)).join(' / ')}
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
  const { t, date, department } = useTranslator();
  const { language } = useI18n();
  const whoText = useWhoText();
  const { id, revision, draft, approved, needsApproval, isAuthor } = plan;
  const mayApprove = useHasRole(...PLAN_APPROVERS) && needsApproval && needsClinician(draft);
  const { isBusy, notice, send } = useSubmission();
  const approve = (): void =>
    send(() => callApi('POST /api/programmes/:id/approve', { params: { id }, body: { revision } }), close);
  return (
    <Dialog title={titleIn(draft.name, language)} width={860} close={close}>
      {approved && (
        <p className="hint">
          {t('programme.approved', {
            version: approved.version,
            name: approved.by,
            date: date(approved.wallMs),
          })}
        </p>
      )}
      <PlanWarnings id={id} plan={draft} />
      <FactList
        className="gap-below"
        items={[
          { label: t('programme.department'), children: department(draft.department) },
          ...(draft.lowScoreDepartment === undefined
            ? []
            : [{ label: t('programme.lowScores'), children: department(draft.lowScoreDepartment) }]),
          { label: t('programme.who'), children: whoText(draft) },
          { label: t('programme.days'), children: draft.days.join(', ') },
          { label: t('programme.validDays'), children: draft.validDays },
          { label: t('programme.channels'), children: channelsText(t, draft) },
          { label: t('programme.worryingScore'), children: draft.worryingScore ?? NO_VALUE },
        ]}
      />
      {draft.questions.map((question, at) => (
        <section key={question.id}>
          <p>
            <b>
              {at + 1}. {bothTexts(question.texts)}
            </b>
          </p>
          <Rewording question={question} plan={plan} />
          <Options question={question} plan={draft} />
        </section>
      ))}
      {mayApprove && !isClinical(draft) && <Notice type="warning" title={t('programme.checkWording')} />}
      {notice}
      {mayApprove && (
        <Flex justify="space-between" align="center" gap={16}>
          <span className="hint">{t(isAuthor ? 'programme.ownDraft' : 'programme.approveHelp')}</span>
          <Button type="primary" disabled={isAuthor} loading={isBusy} onClick={approve}>
            {t('programme.approve')}
          </Button>
        </Flex>
      )}
    </Dialog>
  );
}
