/** The Site keys page: the keys in use, the request for a rotation, and its progress. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Card, Descriptions, Flex, Form, Input } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi, saveFile } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { OperationPreview, OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import type { SiteKeysView } from '../api.ts';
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
    <FormFrame<{ readonly reason: string }>
      title={t('operationKind.keyRotation')}
      initial={{}}
      send={({ reason }) =>
        callApi('POST /api/approvals', { body: { kind: KIND, subject, reason, hours: VALID_HOURS } })
      }
      close={done}
      saveText={t('approval.send')}
    >
      <p>{t('siteKeys.requestHelp')}</p>
      <Alert
        type="warning"
        showIcon
        className="gap-below"
        title={t('siteKeys.recipients', { hosts: view.hostIds.join(', ').toUpperCase() })}
      />
      <Form.Item
        name="reason"
        label={t('approval.why')}
        rules={[{ required: true, message: t('login.needed') }]}
      >
        <Input.TextArea rows={2} maxLength={500} />
      </Form.Item>
    </FormFrame>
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
    isShown ? (
      <Alert key={name} type={type} showIcon className="gap-below" title={t(`siteKeys.${name}`)} />
    ) : null,
  );
}

function KeysCard({ view, done }: Props): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const [isRequesting, setRequesting] = useState(false);
  const { isManaged, isRunning, isUnfinished, rotatedWallMs } = view;
  return (
    <Card size="small" className="gap-below" title={t('siteKeys.current')}>
      <Descriptions
        size="small"
        column={1}
        items={[
          { label: t('siteKeys.dataKey'), children: <code>{view.dataKeyId}</code> },
          { label: t('siteKeys.ca'), children: <code>{view.caFingerprint}</code> },
          {
            label: t('siteKeys.rotated'),
            children: rotatedWallMs === null ? t('siteKeys.never') : timeText(rotatedWallMs, zone, true),
          },
        ]}
      />
      <p className="hint gap-above">{t('siteKeys.help')}</p>
      <Flex gap="small">
        <Button
          type="primary"
          disabled={!isManaged || isRunning}
          onClick={() => {
            setRequesting(true);
          }}
        >
          {t(isUnfinished && !isRunning ? 'siteKeys.continue' : 'siteKeys.request')}
        </Button>
        <Button
          disabled={isUnfinished}
          onClick={() => {
            saveFile(new Blob([view.ca]), 'ca.pem');
          }}
        >
          {t('siteKeys.downloadCa')}
        </Button>
      </Flex>
      {isRequesting ? (
        <RequestDialog
          view={view}
          done={() => {
            setRequesting(false);
            done();
          }}
        />
      ) : null}
    </Card>
  );
}

export default function SiteKeysPage(): ReactNode {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['site-keys'],
    queryFn: () => callApi('GET /api/site-keys'),
    refetchInterval: REFRESH_MS,
  });
  const approvals = useQuery({
    queryKey: ['rotation-approvals'],
    queryFn: () => callApi('GET /api/approvals', { query: { limit: 50 } }),
    refetchInterval: REFRESH_MS,
  });
  const refresh = (): void => {
    for (const one of [query, approvals]) void one.refetch();
  };
  return (
    <>
      <h1>{t('nav.siteKeys')}</h1>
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
