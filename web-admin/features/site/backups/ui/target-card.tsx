/** The backup target: where it is, what it lacks, its trial restore, and the progress of a rebuild. */
import { Alert, Card, Flex, Progress, Space, Tag } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { OperationState } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import type { TargetView } from '../schemas.ts';
import { RebuildDialog, TargetDialog } from './target-dialogs.tsx';

type Coverage = NonNullable<TargetView['status']>['kinds'][number];

const REFRESH_MS = 3000;

function HistoryProgress({ history }: { readonly history: NonNullable<TargetView['history']> }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { endedWallMs, foldersDone, folders, restored, restoredBytes, unreadable, problem } = history;
  const size = bytesText(restoredBytes);
  return (
    <div className="gap-below" role="status">
      {endedWallMs === null
        ? t('backupTarget.historyRunning', { count: restored, size })
        : t('backupTarget.historyEnded', { count: restored, size, time: dateTime(endedWallMs) })}
      {endedWallMs === null && (
        <Progress
          aria-label={t('backupTarget.restoreFiles')}
          percent={Math.floor((100 * foldersDone) / Math.max(1, folders))}
          status={problem === null ? 'active' : 'exception'}
        />
      )}
      {problem !== null && (
        <Alert type="warning" showIcon title={t('backupTarget.historyWaits')} description={problem} />
      )}
      {unreadable > 0 && (
        <Alert type="error" showIcon title={t('backupTarget.unreadable', { count: unreadable })} />
      )}
    </div>
  );
}

function Details({
  view,
  onShow,
}: {
  readonly view: TargetView;
  readonly onShow: (id: string) => void;
}): ReactNode {
  const { t, dateTime } = useTranslator();
  const texts = useOperationTexts();
  const { location, lockDays, status, history, trial, scrub } = view;
  if (location === null) return <Alert type="warning" showIcon title={t('backupTarget.none')} />;
  const { failure = null, storeWallMs = null, destroyedKeysWallMs = null, freePercent = null } = status ?? {};
  const facts = {
    where: location.share ?? location.folder ?? `${location.endpoint ?? ''}/${location.bucket ?? ''}`,
    lock: lockDays === null ? t('backupTarget.noLock') : t('backupTarget.lockDays', { days: lockDays }),
    newest: storeWallMs === null ? t('backupTarget.notYet') : dateTime(storeWallMs),
    trial:
      trial === null ? (
        t('backupTarget.notYet')
      ) : (
        <SmallButton type="link" onClick={() => onShow(trial.operationId)}>
          <OperationState state={trial.state} />
          {dateTime(trial.wallMs)}
        </SmallButton>
      ),
    free: freePercent === null ? t('backupTarget.notYet') : `${String(freePercent)}%`,
    scrub:
      scrub === null
        ? t('backupTarget.notYet')
        : `${scrub.endedWallMs === null ? t('backupTarget.scrubbing') : dateTime(scrub.endedWallMs)} · ${t('backupTarget.intact', { count: scrub.intact })}`,
  };
  const storageFacts = location.kind === 's3' ? (['scrub'] as const) : (['free', 'scrub'] as const);
  const stateOf = ({ pending, pendingBytes }: Coverage): ReactNode =>
    pending === 0 ? (
      <Tag color="success">{t('backupTarget.copied')}</Tag>
    ) : (
      <Tag color="warning">
        {t('backupTarget.pending', { count: pending })}
        {pendingBytes > 0 && ` · ${bytesText(pendingBytes)}`}
      </Tag>
    );
  return (
    <Flex vertical gap="small">
      {failure !== null && (
        <Alert
          type="error"
          showIcon
          title={
            texts.find(`error.${failure.code}`, {
              ...failure.details,
              message: failure.message,
              action: failure.action,
            }) ?? failure.message
          }
        />
      )}
      {history !== null && <HistoryProgress history={history} />}
      <FactList
        column={2}
        items={(['where', 'lock', 'newest', 'trial', ...storageFacts] as const).map((key) => ({
          key,
          label: t(`backupTarget.${key}`),
          children: facts[key],
        }))}
      />
      {scrub !== null && scrub.repaired + scrub.lost > 0 && (
        <Alert
          type={scrub.lost > 0 ? 'error' : 'warning'}
          showIcon
          title={t('backupTarget.damaged', { repaired: scrub.repaired, lost: scrub.lost })}
        />
      )}
      {destroyedKeysWallMs !== null && (
        <Alert
          type="info"
          showIcon
          title={t('backupTarget.destroyedKeys', { time: dateTime(destroyedKeysWallMs) })}
        />
      )}
      <DataTable<Coverage>
        rowKey="kind"
        rows={status?.kinds ?? []}
        emptyText={t('backupTarget.starting')}
        columns={[
          column(t('backupTarget.data'), ({ kind }) => texts.find(`backupKind.${kind}`) ?? kind),
          column(t('backupTarget.state'), stateOf),
          column(t('backupTarget.since'), ({ oldestWallMs }) =>
            oldestWallMs === null ? '' : dateTime(oldestWallMs),
          ),
          column(t('backupTarget.cause'), ({ kind, problem }) =>
            kind === 'store' && problem !== null ? t('backupTarget.noRecentBackup') : (problem ?? ''),
          ),
        ]}
      />
    </Flex>
  );
}

export function TargetCard(props: {
  /** Opens an operation. */
  readonly onShow: (operationId: string) => void;
  /** Called when a request for approval may have been filed. */
  readonly onRequested: () => void;
}): ReactNode {
  const { t } = useTranslator();
  const query = useApi('GET /api/backup-target', { refetchInterval: REFRESH_MS });
  const { isBusy, notice, send } = useSubmission();
  const mayOperate = useHasRole(...OPERATOR_ROLES);
  const location = query.data?.location ?? null;
  const refresh = (): void => {
    void query.refetch();
    props.onRequested();
  };
  const check = (): void =>
    send(
      () => callApi('POST /api/backup-target/check'),
      ({ operationId }) => props.onShow(operationId),
    );
  const buttons = (
    <Space wrap>
      {location !== null && (
        <>
          <SmallButton disabled={isBusy} onClick={check}>
            {t('backupTarget.check')}
          </SmallButton>
          <ConfirmButton
            size="small"
            label={t('backupTarget.restoreFiles')}
            question={t('backupTarget.restoreFilesSure')}
            onConfirm={() => send(() => callApi('POST /api/backup-target/history'), refresh)}
          />
          <ConfirmButton
            size="small"
            label={t('backupTarget.remove')}
            question={t('backupTarget.removeSure')}
            onConfirm={() => send(() => callApi('DELETE /api/backup-target').finally(refresh))}
          />
        </>
      )}
      {/* Space identifies an item without a key by its position, so the buttons above would close an open dialog. */}
      <DialogButton
        key="rebuild"
        size="small"
        type="default"
        label={t('backupTarget.rebuild')}
        onClosed={refresh}
      >
        {(close) => <RebuildDialog hasTarget={location !== null} close={close} />}
      </DialogButton>
      <DialogButton
        key="target"
        size="small"
        type={location === null ? 'primary' : 'default'}
        label={t(location === null ? 'backupTarget.setUp' : 'backupTarget.change')}
        onClosed={refresh}
      >
        {(close) => <TargetDialog saved={location} revision={query.data?.revision} close={close} />}
      </DialogButton>
    </Space>
  );
  return (
    <Card
      size="small"
      className="gap-above"
      title={t('backupTarget.title')}
      extra={mayOperate ? buttons : null}
    >
      {notice}
      <QueryResult query={query}>{(view) => <Details view={view} onShow={props.onShow} />}</QueryResult>
    </Card>
  );
}
