/** Lists the messages that were put on no patient's card, and lets staff replay, resolve or discard them. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Alert, Button, Input, Space, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Identity, ReviewContent, ReviewEntry } from '#cluster/contracts/his-review.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { FULL_MESSAGE_READERS, MASKED_MESSAGE_READERS } from '../model/roles.ts';
import type { InterfaceNames } from './parts.tsx';

const FIELDS = ['id', 'authority', 'name', 'sex', 'birthDate', 'idNumber'] as const;
const ACTIONS = ['assign', 'confirm', 'replace'] as const;

interface Decision {
  readonly action: (typeof ACTIONS)[number];
  readonly patientId?: string;
}

function Comparison({ stated, stored }: Readonly<Record<'stated' | 'stored', Identity>>): ReactNode {
  const t = useTexts();
  const show = (patient: Identity, field: (typeof FIELDS)[number]): ReactNode => {
    const value =
      field === 'sex' && patient.sex !== undefined ? t(`patientSex.${patient.sex}`) : patient[field];
    const differs =
      stated[field] !== undefined && stored[field] !== undefined && stated[field] !== stored[field];
    return differs ? <mark>{value}</mark> : (value ?? '—');
  };
  return (
    <DataTable<{ readonly field: (typeof FIELDS)[number] }>
      rowKey="field"
      className="gap-below"
      rows={FIELDS.map((field) => ({ field }))}
      columns={[
        column(t('hisReview.field'), ({ field }) => t(`hisValue.${field}`)),
        column(t('hisReview.stated'), ({ field }) => show(stated, field)),
        column(t('hisReview.stored'), ({ field }) => show(stored, field)),
      ]}
    />
  );
}

/** Asks for the reason first, because opening the message is audited. */
function ResolveDialog({
  entry,
  close,
}: {
  readonly entry: ReviewEntry;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const [opened, setOpened] = useState<ReviewContent & { readonly reason: string }>();
  const [action, setAction] = useState<Decision['action']>();
  const params = { id: entry.id };
  const title = `${entry.type} · ${t(`hisReviewReason.${entry.reason}`)}`;
  if (opened === undefined) {
    const reveal = async (body: { reason: string }): Promise<void> =>
      setOpened({ ...body, ...(await callApi('POST /api/his/reviews/:id/reveal', { params, body })) });
    return (
      <FormFrame
        key="reason"
        title={title}
        initial={{ reason: '' }}
        saveText={t('messageLog.reveal')}
        send={reveal}
        onSaved={() => undefined}
        close={close}
      >
        <p className="hint">{t('messageLog.revealed')}</p>
        <TextField name="reason" label={t('messageLog.reason')} maxLength={200} />
      </FormFrame>
    );
  }
  const { text, stated, stored, reason } = opened;
  const actions = ACTIONS.filter((one) => one === 'assign' || stored !== undefined);
  const resolve = async (decision: Decision): Promise<void> => {
    if (entry.canReplay)
      await callApi('POST /api/his/reviews/:id/resolve', { params, body: { ...decision, reason } });
  };
  return (
    <FormFrame<Decision>
      title={title}
      width={760}
      saveText={t(entry.canReplay ? 'hisReview.store' : 'common.close')}
      send={resolve}
      close={close}
    >
      {stated && stored && <Comparison stated={stated} stored={stored} />}
      <pre className="message-text wrap-anywhere">{text.replaceAll(/\r\n?/g, '\n')}</pre>
      {entry.canReplay ? (
        <RadioField
          name="action"
          label={t('hisReview.decision')}
          vertical
          options={codeOptions(t, 'hisReviewAction', actions)}
          onChange={({ target }) => setAction(target.value as Decision['action'])}
        />
      ) : (
        <p className="hint">{t('hisReview.notKept')}</p>
      )}
      {action === 'assign' ? (
        <Field name="patientId" label={t('hisValue.id')} preserve={false}>
          <Input maxLength={200} />
        </Field>
      ) : null}
      {action === 'replace' ? <Alert type="warning" showIcon title={t('hisReview.replaceWarning')} /> : null}
    </FormFrame>
  );
}

const replay = (id: string) => callApi('POST /api/his/reviews/:id/replay', { params: { id } });

async function replayAll(entries: readonly ReviewEntry[]): Promise<Record<'stored' | 'refused', number>> {
  let refused = 0;
  for (const { id } of entries)
    try {
      await replay(id);
    } catch (error) {
      if (toApiError(error).body.code !== 'HIS_STILL_REFUSED') throw error;
      refused += 1;
    }
  return { stored: entries.length - refused, refused };
}

interface Props {
  readonly query: UseQueryResult<{ readonly entries: readonly ReviewEntry[]; readonly count: number }>;
  readonly names: InterfaceNames;
}

export function ReviewList({ query, names }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const mayReplay = hasRole(account, ...MASKED_MESSAGE_READERS);
  const { isBusy, notice, send } = useSubmission();
  const [opened, setOpened] = useState<ReviewEntry>();
  const [summary, setSummary] = useState<Awaited<ReturnType<typeof replayAll>>>();
  const reload = (): void => void query.refetch();
  const run = (work: () => Promise<unknown>): void => {
    setSummary(undefined);
    send(work, reload);
  };
  const replayable =
    query.data?.entries.filter(({ canReplay, reason }) => canReplay && reason !== 'unsupported') ?? [];
  const actionsOf = (entry: ReviewEntry): ReactNode => (
    <Space>
      {hasRole(account, ...FULL_MESSAGE_READERS) ? (
        <SmallButton onClick={() => setOpened(entry)}>{t('hisReview.resolve')}</SmallButton>
      ) : null}
      <SmallButton disabled={!entry.canReplay || isBusy} onClick={() => run(() => replay(entry.id))}>
        {t('hisReview.replay')}
      </SmallButton>
      <ConfirmButton
        size="small"
        label={t('outbox.discard')}
        question={t('hisReview.discardSure')}
        onConfirm={() => run(() => callApi('DELETE /api/his/reviews/:id', { params: { id: entry.id } }))}
      />
    </Space>
  );
  const reasonOf = ({ reason, problem, canReplay }: ReviewEntry): ReactNode => (
    <>
      <Tag color={reason === 'invalid' || reason === 'unsupported' ? 'default' : 'red'}>
        {t(`hisReviewReason.${reason}`)}
      </Tag>
      <div className="hint wrap-anywhere">{problem}</div>
      {canReplay ? null : <div>{t('hisReview.notKept')}</div>}
    </>
  );
  return (
    <>
      <p className="hint">{t('hisReview.help')}</p>
      {mayReplay && replayable.length > 1 ? (
        <Button
          className="gap-below"
          loading={isBusy}
          onClick={() => run(() => replayAll(replayable).then(setSummary))}
        >
          {t('hisReview.replayAll', { count: replayable.length })}
        </Button>
      ) : null}
      {summary && <Notice type="info" title={t('hisReview.replayed', summary)} />}
      {notice}
      <QueryResult query={query} isEmpty={({ count }) => count === 0} emptyText={t('hisReview.none')}>
        {({ entries, count }) => (
          <>
            <DataTable<ReviewEntry>
              rowKey="id"
              rows={entries}
              columns={[
                column(t('common.time'), ({ wallMs }) => dateTime(wallMs)),
                column(t('interfaces.interface'), ({ interfaceId }) => names.get(interfaceId) ?? interfaceId),
                column(t('common.type'), 'type'),
                column(t('common.problem'), reasonOf, { width: '40%' }),
                column(t('common.actions'), actionsOf, { hidden: !mayReplay }),
              ]}
            />
            {count > entries.length ? (
              <p className="hint">{t('hisReview.truncated', { shown: entries.length, count })}</p>
            ) : null}
          </>
        )}
      </QueryResult>
      {opened && (
        <ResolveDialog
          entry={opened}
          close={() => {
            setOpened(undefined);
            reload();
          }}
        />
      )}
    </>
  );
}
