/** The patients of the plans, and each one's answers. */
import { Card, Flex, Input, Select, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { ENROLLERS, PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.ts';
import { isClinical } from '#appliance/business/channels/programmes/model/plan.ts';
import type {
  ContactView,
  EnrolmentSummary,
  PlanView,
} from '#appliance/business/channels/programmes/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { Dialog, FactList } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { titleIn } from '../model/results.ts';
import { EnrolButton } from './enrol.tsx';
import { LevelTag } from './level-tag.tsx';

/** A recurring programme has ever more questionnaires. */
const SHOWN_MAX = 12;
const STATE_COLOURS = {
  scheduled: 'default',
  open: 'processing',
  answered: 'success',
  partial: 'default',
  missed: 'default',
  cancelled: 'default',
  duplicate: 'success',
} as const;

function writeTextOf(state: string) {
  if (state === 'done' || state === 'settled') return 'programme.written';
  return state === 'waiting' || state === 'sending' ? 'programme.writing' : 'programme.unwritten';
}

function Questionnaire({ contact }: { readonly contact: ContactView }): ReactNode {
  const { t, date } = useTranslator();
  const { day, opensWallMs, state, channel, problem, score, lines, ticketId, writeState } = contact;
  const facts = [
    t(`programmeState.${state}`),
    channel && t(`programmeChannel.${channel}`),
    lines.length > 0 && t('programme.total', { score }),
    problem && t(`programmeProblem.${problem}`),
    writeState !== null && t(writeTextOf(writeState)),
  ];
  return (
    <Card
      size="small"
      className="gap-below"
      title={`${t('programme.day', { day })} · ${date(opensWallMs)}`}
      extra={
        ticketId !== null && <SmallButton href={`#/tickets/${ticketId}`}>{t('programme.ticket')}</SmallButton>
      }
    >
      <p className="hint">{facts.filter(Boolean).join(' · ')}</p>
      <FactList
        colon={false}
        items={lines.map(({ id, question, answer, level }) => ({
          key: id,
          label: question,
          children: (
            <Flex gap={8} align="start">
              {answer}
              <LevelTag level={level} />
            </Flex>
          ),
        }))}
      />
    </Card>
  );
}

function Answers({
  enrolment,
  close,
}: {
  readonly enrolment: EnrolmentSummary;
  readonly close: () => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { id, patientName, planName, status } = enrolment;
  const query = useApi('GET /api/enrolments/:id', { params: { id }, query: { language } });
  const { isBusy, notice, send } = useSubmission();
  const mayWithdraw = useHasRole(...PLAN_MANAGERS);
  return (
    <Dialog
      title={[patientName, titleIn(planName, language)].filter(Boolean).join(' · ')}
      width={760}
      close={close}
    >
      <QueryResult query={query} emptyText={t('programme.noQuestionnaires')}>
        {(contacts) => contacts.map((contact) => <Questionnaire key={contact.day} contact={contact} />)}
      </QueryResult>
      {notice}
      {mayWithdraw && (status === 'reportedDead' || status === 'wrongNumber') && (
        <ConfirmButton
          loading={isBusy}
          label={t('programme.resume')}
          question={t('programme.resumeSure')}
          onConfirm={() => send(() => callApi('POST /api/enrolments/:id/resume', { params: { id } }), close)}
        />
      )}
      {status === 'stopped' && (
        <ConfirmButton
          loading={isBusy}
          label={t('programme.restart')}
          question={t('programme.restartSure')}
          onConfirm={() => send(() => callApi('POST /api/enrolments/:id/restart', { params: { id } }), close)}
        />
      )}
      {status === 'active' && (
        <ConfirmButton
          danger
          loading={isBusy}
          label={t('programme.stop')}
          question={t('programme.stopSure')}
          onConfirm={() => send(() => callApi('POST /api/enrolments/:id/stop', { params: { id } }), close)}
        />
      )}
    </Dialog>
  );
}

export function Patients({ plans }: { readonly plans: readonly PlanView[] }): ReactNode {
  const { t, language } = useI18n();
  const [filter, setFilter] = useState({ planId: '', patientId: '' });
  const [shown, setShown] = useState<EnrolmentSummary>();
  const query = useApi('POST /api/enrolments/search', { body: withoutBlanks(filter) });
  const approved = plans.filter((plan) => plan.approved !== null && isClinical(plan.draft));
  const close = (): void => {
    setShown(undefined);
    void query.refetch();
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        {approved.length > 0 && (
          <Select
            aria-label={t('programme.plan')}
            popupMatchSelectWidth={false}
            value={filter.planId}
            options={[
              { value: '', label: t('programme.allPlans') },
              ...approved.map(({ id, draft }) => ({ value: id, label: titleIn(draft.name, language) })),
            ]}
            onChange={(planId) => setFilter({ ...filter, planId })}
          />
        )}
        <div>
          <Input.Search
            allowClear
            aria-label={t('programme.patientId')}
            placeholder={t('programme.patientId')}
            onSearch={(typed) => setFilter({ ...filter, patientId: typed.trim() })}
          />
        </div>
        <span className="hint">{t('programme.latest')}</span>
      </Flex>
      <QueryTable<EnrolmentSummary>
        query={query}
        rowKey="id"
        pageSize={10}
        emptyText={t('programme.noPatients')}
        columns={[
          column(t('common.patient'), 'patientName'),
          column(t('programme.plan'), ({ planName }) => titleIn(planName, language)),
          column(t('programme.anchorDay'), 'day'),
          column(t('common.state'), ({ status }) => t(`programmeStatus.${status}`)),
          column(t('programme.questionnaires'), ({ contacts }) => (
            <Flex wrap gap={4}>
              {contacts.slice(-SHOWN_MAX).map(({ day, state, hasTicket }) => (
                <Tag key={day} color={hasTicket ? 'warning' : STATE_COLOURS[state]}>
                  {t('programme.day', { day })} · {t(`programmeState.${state}`)}
                  {hasTicket && ` · ${t('programme.hasTask')}`}
                </Tag>
              ))}
            </Flex>
          )),
          column(t('common.action'), (enrolment) => (
            <SmallButton onClick={() => setShown(enrolment)}>{t('common.details')}</SmallButton>
          )),
        ]}
      />
      {shown !== undefined && <Answers enrolment={shown} close={close} />}
    </>
  );
}

/** What a nurse does from the task list. Shows nothing while her departments have no clinical programme and no list. */
export function NurseTools(): ReactNode {
  const { t } = useI18n();
  const { data: lists } = useApi('GET /api/programme-lists', { enabled: useHasRole(...ENROLLERS) });
  if (lists === undefined || lists.length === 0) return null;
  return (
    <>
      <EnrolButton />
      <DialogButton label={t('programme.patients')}>
        {(close) => (
          <Dialog title={t('programme.patients')} width={1040} close={close}>
            <Patients plans={[]} />
          </Dialog>
        )}
      </DialogButton>
    </>
  );
}
