/** The site keys in use, the request for a rotation, and its progress. */
import { Button, Card, Flex } from 'antd';
import type { ReactNode } from 'react';
import { saveFile } from '#web-admin/ui/api.ts';
import { ApprovalRequest } from '#web-admin/ui/approval-request.tsx';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { OperationPreview, OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import type { SiteKeysView } from '../schemas.ts';
import { Approval } from '../../../platform/accounts/ui/approval.tsx';

interface Props {
  readonly view: SiteKeysView;
  readonly done: () => void;
}

const KIND = 'keyRotation';
const REFRESH_MS = 5000;
const VALID_HOURS = 4;

function RequestDialog({ view, done }: Props): ReactNode {
  const t = useTexts();
  const subject = String(view.rotation);
  return (
    <ApprovalRequest
      title={t('operationKind.keyRotation')}
      request={{ kind: KIND, subject, hours: VALID_HOURS }}
      close={done}
    >
      <p>{t('siteKeys.requestHelp')}</p>
      <Notice
        type="warning"
        title={t('siteKeys.recipients', { hosts: view.hostIds.join(', ').toUpperCase() })}
      />
    </ApprovalRequest>
  );
}

function Notices({ view }: Pick<Props, 'view'>): ReactNode {
  const t = useTexts();
  const notices = [
    ['unmanaged', 'info', !view.isManaged],
    ['stopped', 'warning', view.isUnfinished && !view.isRunning],
    ['replaced', 'warning', view.hasReplacedHost],
    ['needsKit', 'warning', view.needsKit && !view.isRunning],
  ] as const;
  return notices.map(([name, type, isShown]) =>
    isShown ? <Notice key={name} type={type} title={t(`siteKeys.${name}`)} /> : null,
  );
}

function KeysCard({ view, done }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const { isManaged, isRunning, isUnfinished, rotatedWallMs } = view;
  return (
    <Card size="small" className="gap-below" title={t('siteKeys.current')}>
      <FactList
        items={[
          { label: t('siteKeys.dataKey'), children: <code>{view.dataKeyId}</code> },
          { label: t('siteKeys.ca'), children: <code>{view.caFingerprint}</code> },
          {
            label: t('siteKeys.rotated'),
            children: rotatedWallMs === null ? t('siteKeys.never') : dateTime(rotatedWallMs),
          },
        ]}
      />
      <p className="hint gap-above">{t('siteKeys.help')}</p>
      <Flex gap="small">
        <DialogButton
          type="primary"
          disabled={!isManaged || isRunning}
          label={t(isUnfinished && !isRunning ? 'siteKeys.continue' : 'siteKeys.request')}
          onClosed={done}
        >
          {(close) => <RequestDialog view={view} done={close} />}
        </DialogButton>
        <Button
          disabled={isUnfinished}
          onClick={() => {
            saveFile(new Blob([view.ca]), 'ca.pem');
          }}
        >
          {t('siteKeys.downloadCa')}
        </Button>
      </Flex>
    </Card>
  );
}

export function SiteKeys(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/site-keys', { refetchInterval: REFRESH_MS });
  const approvals = useApi('GET /api/approvals', { query: { limit: 50 }, refetchInterval: REFRESH_MS });
  const refresh = (): void => {
    for (const one of [query, approvals]) void one.refetch();
  };
  return (
    <>
      {approvals.data
        ?.filter(({ kind, state }) => kind === KIND && state === 'pending')
        .map((one) => (
          <Approval key={one.approvalId} one={one} done={refresh} />
        ))}
      <QueryResult query={query}>
        {(view) => (
          <>
            <Notices view={view} />
            <KeysCard view={view} done={refresh} />
            <Card size="small" title={t(view.operationId === null ? 'siteKeys.steps' : 'siteKeys.latest')}>
              {view.operationId === null ? (
                <OperationPreview kind={KIND} params={{ rotationHosts: view.hostIds.join(' ') }} />
              ) : (
                <OperationProgress operationId={view.operationId} onFinished={refresh} />
              )}
            </Card>
          </>
        )}
      </QueryResult>
    </>
  );
}
