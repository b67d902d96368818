/** The Upgrade page: the release of each machine, the upload of a package, and the progress of an upgrade. */
import { Alert, Button, Card, Flex, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { NO_VALUE } from '#cluster/base/formats.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { ApiError, callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, TextAreaField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { ErrorNotice, Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { uploadInChunks } from '#web-admin/ui/upload.ts';
import { describeFault } from '../../../platform/operations/model/describe-operation.ts';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import type { UpgradeView } from '../schemas.ts';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';
import { SupportCard } from '../../end-of-support/ui/support-card.tsx';

const REFRESH_MS = 5000;
const VALID_HOURS = 4;

type Machine = UpgradeView['machines'][number];

function Machines({ machines, isManaged }: Pick<UpgradeView, 'machines' | 'isManaged'>): ReactNode {
  const t = useTexts();
  const texts = useOperationTexts();
  const kindOf = ({ role, location }: Machine) => (role === 'full' && location === 'dr' ? 'dr' : role);
  const healthOf = ({ release, faults }: Machine): ReactNode => {
    if (isManaged && release === null) return <Tag color="error">{t('common.notResponding')}</Tag>;
    return (
      <Tag color={faults.length === 0 ? 'success' : 'warning'}>
        {faults.map((fault) => describeFault(fault, texts)).join(', ') || t('upgrade.healthy')}
      </Tag>
    );
  };
  return (
    <DataTable<Machine>
      rowKey="id"
      rows={machines}
      columns={[
        column(t('upgrade.machine'), ({ id }) => id.toUpperCase()),
        column(t('upgrade.role'), (machine) => t(`upgrade.role.${kindOf(machine)}`)),
        column(t('upgrade.release'), ({ release }) => release ?? NO_VALUE),
        column(t('upgrade.health'), healthOf),
      ]}
    />
  );
}

interface StartValues {
  readonly acceptsInterruption?: boolean;
  readonly reason: string;
}

/** Starts the upgrade or, if it is refused, requests an override. */
function StartDialog(props: {
  readonly view: UpgradeView;
  readonly version: string;
  readonly close: () => void;
}): ReactNode {
  const { view, version, close } = props;
  const t = useTexts();
  // The dialog keeps its purpose when the view is refreshed.
  const [isOverride] = useState(view.refusals.length > 0);
  const send = ({ acceptsInterruption = false, reason }: StartValues): Promise<unknown> =>
    isOverride
      ? callApi('POST /api/approvals', {
          body: { kind: 'upgradeOverride', subject: version, reason, hours: VALID_HOURS },
        })
      : callApi('POST /api/upgrade', { body: { version, acceptsInterruption } });
  const mustAccept = { type: 'enum' as const, enum: [true], required: true, message: t('login.needed') };
  return (
    <FormFrame<StartValues>
      title={t('operationKind.upgrade', { release: version })}
      send={send}
      close={close}
      saveText={t(isOverride ? 'approval.send' : 'upgrade.start')}
    >
      <p>{t('upgrade.startHelp')}</p>
      <p>{t('upgrade.vaultHelp')}</p>
      {view.interruptsCalls ? (
        <>
          <Notice type="warning" title={t('upgrade.interruptsCalls')} />
          <CheckboxField
            name="acceptsInterruption"
            rules={[mustAccept]}
            label={t('upgrade.acceptInterruption')}
          />
        </>
      ) : null}
      {isOverride ? (
        <TextAreaField name="reason" label={t('approval.why')} required rows={2} maxLength={500} />
      ) : null}
    </FormFrame>
  );
}

function PackageCard({
  view,
  refresh,
}: {
  readonly view: UpgradeView;
  readonly refresh: () => void;
}): ReactNode {
  const { isManaged, version, refusals, interruptsCalls } = view;
  const t = useTexts();
  const [percent, setPercent] = useState(0);
  const [isStarting, setStarting] = useState(false);
  const { isBusy, notice, send } = useSubmission({ reload: refresh });
  const upload = (file: File): void =>
    send(async () => {
      await uploadInChunks(file, (body) => callApi('PUT /api/upgrade/package', { body }), setPercent);
      await callApi('POST /api/upgrade/package/finish');
    });
  const chooser = (
    <FileButton
      loading={isBusy}
      label={isBusy ? t('upgrade.uploading', { percent }) : t('upgrade.upload')}
      accept=".deb"
      disabled={!isManaged || isBusy}
      onFile={upload}
    />
  );
  return (
    <Card size="small" className="gap-below" title={t('upgrade.package')} extra={chooser}>
      <Flex vertical gap="small">
        {notice}
        {version === null ? (
          <div className="hint">{t(isManaged ? 'upgrade.noPackage' : 'upgrade.unmanaged')}</div>
        ) : (
          <>
            <Alert type="success" showIcon title={t('upgrade.verified', { version })} />
            {refusals.map((refusal) => (
              <ErrorNotice key={refusal.code} error={new ApiError(0, { ...refusal, retryable: false })} />
            ))}
            {interruptsCalls ? <Alert type="warning" showIcon title={t('upgrade.interruptsCalls')} /> : null}
            <div>
              <Button
                type={refusals.length === 0 ? 'primary' : 'default'}
                disabled={isBusy || refusals.some(({ isOverridable }) => !isOverridable)}
                onClick={() => {
                  setStarting(true);
                }}
              >
                {t(refusals.length === 0 ? 'upgrade.start' : 'upgrade.requestOverride')}
              </Button>
            </div>
          </>
        )}
      </Flex>
      {isStarting && version !== null ? (
        <StartDialog
          view={view}
          version={version}
          close={() => {
            setStarting(false);
            refresh();
          }}
        />
      ) : null}
    </Card>
  );
}

export default function UpgradePage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/upgrade', {
    refetchInterval: ({ state }) => (state.data?.isManaged === false ? false : REFRESH_MS),
  });
  const approvals = useApi('GET /api/approvals', {
    query: { limit: 50 },
    refetchInterval: REFRESH_MS,
    enabled: query.data?.isManaged === true && !query.data.isRunning,
  });
  const refresh = (): void => {
    for (const one of [query, approvals]) void one.refetch();
  };
  return (
    <Page title={t('nav.upgrade')}>
      {approvals.data
        ?.filter(({ kind, state }) => kind === 'upgradeOverride' && state === 'pending')
        .map((one) => (
          <Approval key={one.approvalId} one={one} done={refresh} />
        ))}
      <QueryResult query={query}>
        {(view) => (
          <>
            {view.isRunning ? null : <PackageCard view={view} refresh={refresh} />}
            <Card size="small" className="gap-below" title={t('upgrade.machines')}>
              <Machines machines={view.machines} isManaged={view.isManaged} />
            </Card>
            {view.operationId === null ? null : (
              <Card size="small" className="gap-below" title={t('upgrade.latest')}>
                <OperationProgress operationId={view.operationId} onFinished={refresh} />
              </Card>
            )}
          </>
        )}
      </QueryResult>
      <SupportCard />
    </Page>
  );
}
