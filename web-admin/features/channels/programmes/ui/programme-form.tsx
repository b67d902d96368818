/** The form of a programme: who, when, what and how. */
import { Form, Row } from 'antd';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { PROGRAMME_CHANNELS, PATIENT_TRIGGERS } from '#appliance/business/channels/programmes/model/codes.ts';
import { isClinical, needsClinician, stepsOf } from '#appliance/business/channels/programmes/model/plan.ts';
import { manages } from '#appliance/business/channels/programmes/model/roles.ts';
import { isSurvey, SURVEY_PREFIX } from '#appliance/business/channels/programmes/model/survey.ts';
import type { Plan, PlanView } from '#appliance/business/channels/programmes/schemas.ts';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.ts';
import type { Question } from '#cluster/schema/questionnaire.ts';
import { SURVEY_CHANNELS } from '#cluster/schema/survey-types.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, IntegerField, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useClinicOptions } from '../../../patients/access/ui/use-clinic-options.ts';
import { FORM_WIDTH, Section } from '../../campaigns/ui/section.tsx';
import { findReworded, titleIn } from '../model/results.ts';
import { FormWarnings } from './plan-warnings.tsx';
import { newId, Questions, withOwnFields } from './questions.tsx';

const TAGS = { mode: 'tags', tokenSeparators: [',', '，'] as string[] } as const;
const TYPED_TAGS = { ...TAGS, open: false, suffixIcon: null } as const;

const withKinds = (questions: readonly Question[]) => questions.map((one) => ({ ...one, kind: kindOf(one) }));

function WhoFields({ hasDiagnoses }: { readonly hasDiagnoses: boolean }): ReactNode {
  const t = useTexts();
  const clinics = useClinicOptions();
  const isList = Form.useWatch<Plan['trigger']>('trigger') === 'list';
  return (
    <Row gutter={16}>
      <SelectField
        span={6}
        name="trigger"
        label={t('programme.trigger')}
        extra={isList && t('programme.listHelp')}
        options={codeOptions(t, 'programmeTrigger', PATIENT_TRIGGERS)}
      />
      {!isList && (
        <SelectField
          span={6}
          name="hisDepartments"
          label={t('programme.hisDepartments')}
          placeholder={t('programme.ownClinics')}
          options={clinics}
          notFoundContent={null}
          {...TAGS}
        />
      )}
      {!isList && hasDiagnoses && (
        <SelectField
          span={6}
          name="diagnoses"
          label={t('programme.diagnoses')}
          extra={t('programme.criteriaHelp')}
          {...TYPED_TAGS}
        />
      )}
      <IntegerField span={3} name="percent" label={t('surveys.percent')} placeholder="100" suffix="%" />
      {!isList && <IntegerField span={3} name="restDays" label={t('programme.restDays')} />}
    </Row>
  );
}

function SurveyRules(): ReactNode {
  const { t, language } = useI18n();
  const departments = namedOptions(useSite().directory.departments, language);
  return (
    <>
      <p className="hint">{t('surveys.samplingHelp')}</p>
      <FormRows name="rules" add="surveys.addRule" fresh={{ channel: 'call', percent: 100 }}>
        {(at) => (
          <>
            <SelectField
              name={[at, 'channel']}
              aria-label={t('programme.how')}
              options={codeOptions(t, 'programmeChannel.after', SURVEY_CHANNELS)}
            />
            <SelectField
              name={[at, 'departmentId']}
              aria-label={t('rated.department')}
              allowClear
              placeholder={t('surveys.allDepartments')}
              options={departments}
            />
            <IntegerField
              name={[at, 'percent']}
              aria-label={t('surveys.percent')}
              min={0}
              max={100}
              suffix="%"
            />
          </>
        )}
      </FormRows>
    </>
  );
}

/** Offers the questions whose text differs from that in force. */
function Corrections({ inForce }: { readonly inForce: readonly Question[] }): ReactNode {
  const t = useTexts();
  const questions = Form.useWatch<readonly Question[] | undefined>('questions', { preserve: true }) ?? [];
  const options = questions.flatMap((question, at) => {
    const isReworded = findReworded(inForce, withOwnFields(question)) !== undefined;
    return isReworded ? { value: question.id, label: t('programme.question', { number: at + 1 }) } : [];
  });
  return (
    options.length > 0 && (
      <SelectField
        name="corrections"
        mode="multiple"
        label={t('programme.corrections')}
        extra={t('programme.correctionsHelp')}
        options={options}
      />
    )
  );
}

function OwnWording({ onChange }: { readonly onChange: (isOwn: boolean) => void }): ReactNode {
  const t = useTexts();
  const corrections = Form.useWatch<readonly string[] | undefined>('corrections') ?? [];
  const questions = Form.useWatch<readonly Question[] | undefined>('questions', { preserve: true }) ?? [];
  // A question or an option that has just been added has no texts yet.
  const isBlank = questions.some((one) =>
    [one, ...(withOwnFields(one).options ?? [])].some((part) => !('texts' in part)),
  );
  const isOwn =
    isBlank ||
    needsClinician({ purpose: 'satisfaction', corrections, questions: questions.map(withOwnFields) });
  useEffect(() => onChange(isOwn), [isOwn, onChange]);
  return isOwn && <Notice type="info" title={t('programme.ownWording')} />;
}

interface EditedProgramme {
  readonly id?: string;
  /** Absent for a template. */
  readonly revision?: number;
  readonly draft: Plan;
  readonly approved?: PlanView['approved'];
}

export function PlanForm({
  plan,
  close,
}: {
  readonly plan: EditedProgramme;
  readonly close: () => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { account, directory } = useSite();
  const [{ id, draft }] = useState({ id: (isSurvey(plan.draft) ? SURVEY_PREFIX : '') + newId(), ...plan });
  // A programme that cannot start has been saved all the same, and the next attempt edits that draft.
  const revision = useRef(plan.revision ?? 0);
  const purpose = isClinical(draft) ? 'clinical' : 'satisfaction';
  const kind = isSurvey(draft) ? 'survey' : purpose;
  const hasPatients = kind !== 'survey';
  const [needsApproval, setNeedsApproval] = useState(() => needsClinician(draft));
  const departments = directory.departments.filter((one) => manages(account, one.id));
  const save = async ({
    hisDepartments = [],
    diagnoses = [],
    days = [],
    questions = [],
    ...values
  }: Partial<Plan>): Promise<void> => {
    // The control gives the days that were typed as text.
    const sorted = [...new Set(days.map(Number))].toSorted((a, b) => a - b);
    const fields = {
      ...(!hasPatients && { trigger: draft.trigger, channels: [], rules: [] }),
      ...values,
      // An unchanged built-in name keeps both languages.
      name: values.name === titleIn(draft.name, language) ? draft.name : values.name,
      purpose,
      hisDepartments,
      diagnoses,
      days: sorted,
      questions: questions.map(withOwnFields),
    } as Plan;
    await callApi('POST /api/programmes/:id', {
      params: { id },
      body: { ...withoutBlanks(fields), ...(!hasPatients && { department: '' }), revision: revision.current },
    });
    revision.current += 1;
    if (!needsClinician(fields))
      await callApi('POST /api/programmes/:id/start', {
        params: { id },
        body: { revision: revision.current },
      });
  };
  return (
    <FormFrame<Plan>
      title={t(`programmeKind.${kind}`)}
      width={FORM_WIDTH}
      initial={{
        ...draft,
        name: titleIn(draft.name, language),
        department: draft.department || (departments.length === 1 ? (departments[0]?.id ?? '') : ''),
        channels: stepsOf(draft).filter((one) => one !== undefined),
        questions: withKinds(draft.questions),
      }}
      saveText={t(needsApproval ? 'programmeSave.clinical' : 'programmeSave.satisfaction')}
      send={save}
      close={close}
    >
      {plan.revision === undefined &&
        hasPatients &&
        (purpose === 'clinical' ? (
          <Notice
            type="warning"
            title={t('programme.notReviewed')}
            description={t('programmeHelp.clinical')}
          />
        ) : (
          <Notice type="info" title={t('programmeHelp.satisfaction')} />
        ))}
      {hasPatients && <FormWarnings id={id} draft={draft} />}
      <Row gutter={16}>
        <TextField span={8} name="name" label={t('campaignField.name')} notBlank />
        {hasPatients && (
          <SelectField
            span={8}
            name="department"
            label={t('programme.department')}
            extra={t('programme.departmentHelp')}
            required
            options={namedOptions(departments, language)}
          />
        )}
        {purpose === 'satisfaction' && (
          <SelectField
            span={8}
            name="lowScoreDepartment"
            label={t('programme.lowScores')}
            extra={t('programme.lowScoresHelp')}
            required={hasPatients}
            allowClear={!hasPatients}
            placeholder={hasPatients ? undefined : t('surveys.complaintsOffice')}
            options={namedOptions(directory.departments, language)}
          />
        )}
      </Row>
      <Section name="who" />
      {hasPatients ? <WhoFields hasDiagnoses={purpose === 'clinical'} /> : <SurveyRules />}
      <Section name="when" />
      <Row gutter={16}>
        {hasPatients ? (
          <>
            <SelectField
              span={12}
              name="days"
              label={t('programme.days')}
              extra={t('programme.daysHelp')}
              {...TYPED_TAGS}
            />
            <IntegerField
              span={6}
              name="everyDays"
              label={t('programme.everyDays')}
              placeholder={t('programme.once')}
            />
          </>
        ) : (
          <IntegerField span={12} name="restDays" label={t('surveys.repeatAfterDays')} />
        )}
        <IntegerField span={6} name="validDays" label={t('programme.validDays')} required />
      </Row>
      <Section name="what" />
      {kind === 'satisfaction' && <OwnWording onChange={setNeedsApproval} />}
      {kind === 'survey' && <p className="hint">{t('surveys.editorHelp')}</p>}
      <Questions purpose={kind} />
      {plan.approved && <Corrections inForce={plan.approved.questions} />}
      {hasPatients && (
        <>
          <IntegerField name="worryingScore" label={t('programme.worryingScore')} />
          <Section name="how" />
          <Row gutter={16} align="bottom">
            <SelectField
              span={12}
              name="channels"
              mode="multiple"
              label={t('programme.channels')}
              options={codeOptions(t, 'programmeChannel', PROGRAMME_CHANNELS)}
            />
            <CheckboxField span={12} name="reportsUnreached" label={t('programme.reportsUnreached')} />
          </Row>
        </>
      )}
    </FormFrame>
  );
}
