/** The site's cryptographic profile, its algorithms, and the progress of the re-encryption. */
import { Button, Card, Flex, Popconfirm, Progress, Tag } from 'antd';
import type { ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { ProfileView } from '../schemas.ts';

interface Props {
  readonly view: ProfileView;
  readonly done: () => void;
}

const POLL_INTERVAL_MS = 4000;
const ALGORITHMS = [
  { data: 'fields', international: 'AES-256-GCM', sm: 'SM4-CTR + HMAC-SM3' },
  { data: 'recordings', international: 'OpenPGP AES-256-GCM', sm: 'OpenPGP + SM4-CTR + HMAC-SM3' },
  { data: 'recordingKeys', international: 'OpenPGP ECDH P-384', sm: 'OpenPGP + SM2' },
  { data: 'auditHeads', international: 'ECDSA P-256', sm: 'ECDSA P-256 + SM2' },
] as const;

function ProfileCard({ view, done }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const { profile, changedWallMs, obstacles } = view;
  const other = profile === 'sm' ? 'international' : 'sm';
  const isBlocked = obstacles.length > 0;
  const switchProfile = (): void => {
    send(() => callApi('PUT /api/crypto-profile', { body: { profile: other } }), done);
  };
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('cryptoProfile.active', { profile: t(`cryptoProfile.${profile}`) })}
      extra={
        hasRole(account, 'securityAdministrator') ? (
          <Popconfirm
            title={t(`cryptoProfile.switch.${other}`)}
            description={t(`cryptoProfile.sure.${other}`)}
            styles={{ root: { maxWidth: 420 } }}
            placement="bottomRight"
            onConfirm={switchProfile}
            disabled={isBlocked}
          >
            <Button size="small" disabled={isBlocked} loading={isBusy}>
              {t(`cryptoProfile.switch.${other}`)}
            </Button>
          </Popconfirm>
        ) : (
          <span className="hint">{t('cryptoProfile.whoSwitches')}</span>
        )
      }
    >
      {notice}
      {isBlocked ? (
        <Notice
          type="warning"
          title={t('cryptoProfile.blocked')}
          description={obstacles.map(({ code, id }) => (
            <div key={`${code} ${id}`}>{t(`profileObstacle.${code}`, { id: id.toUpperCase() })}</div>
          ))}
        />
      ) : null}
      <DataTable<(typeof ALGORITHMS)[number]>
        rowKey="data"
        rows={ALGORITHMS}
        columns={[
          column(t('cryptoProfile.data'), ({ data }) => t(`profileData.${data}`)),
          ...(['international', 'sm'] as const).map((name) => ({
            title: (
              <>
                {t(`cryptoProfile.${name}`)}{' '}
                {name === profile ? <Tag color="green">{t('cryptoProfile.inUse')}</Tag> : null}
              </>
            ),
            dataIndex: name,
          })),
        ]}
      />
      <p className="hint gap-above">
        {changedWallMs === null
          ? t('cryptoProfile.neverSwitched')
          : t('cryptoProfile.switchedAt', { time: dateTime(changedWallMs) })}
      </p>
    </Card>
  );
}

function FieldProgress({ fields }: Pick<ProfileView, 'fields'>): ReactNode {
  const { t, dateTime } = useTranslator();
  if (fields === null) return <p>{t('reencryption.waiting')}</p>;
  const { rows, examinedRows, convertedValues, unreadableValues, finishedWallMs } = fields;
  const share = Math.min(99, Math.floor((100 * examinedRows) / Math.max(1, rows)));
  return (
    <>
      <Progress aria-label={t('reencryption.title')} percent={finishedWallMs === null ? share : 100} />
      <p>
        {t('reencryption.counts', { rows: examinedRows, values: convertedValues })}{' '}
        {finishedWallMs === null ? '' : t('reencryption.finishedAt', { time: dateTime(finishedWallMs) })}
      </p>
      {unreadableValues === 0 ? null : (
        <Notice type="warning" title={t('reencryption.unreadable', { count: unreadableValues })} />
      )}
    </>
  );
}

function ReencryptionCard({ view, done }: Props): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const { isBusy, notice, send } = useSubmission();
  const { profile, fields, nodes, isApplied } = view;
  const mayRepeat = hasRole(account, 'securityAdministrator') && typeof fields?.finishedWallMs === 'number';
  const repeat = (): void => {
    send(() => callApi('PUT /api/crypto-profile', { body: { profile } }), done);
  };
  return (
    <Card
      size="small"
      title={
        <Flex gap={8} align="center">
          {t('reencryption.title')}
          <Tag color={isApplied ? 'green' : 'gold'}>
            {t(isApplied ? 'reencryption.complete' : 'reencryption.incomplete')}
          </Tag>
        </Flex>
      }
      extra={
        mayRepeat ? (
          <SmallButton loading={isBusy} onClick={repeat}>
            {t('reencryption.repeat')}
          </SmallButton>
        ) : null
      }
    >
      {notice}
      <FieldProgress fields={fields} />
      <DataTable<ProfileView['nodes'][number]>
        rowKey="nodeId"
        rows={nodes}
        columns={[
          column(t('common.node'), ({ nodeId }) => nodeId.toUpperCase()),
          column(t('reencryption.newRecordings'), ({ recordingProfile: used }) =>
            t(used === null ? 'common.notResponding' : `cryptoProfile.${used}`),
          ),
          column(
            t('reencryption.attachmentsLeft'),
            ({ attachmentsLeft }) => attachmentsLeft ?? t('reencryption.notCounted'),
          ),
        ]}
      />
      <p className="hint gap-above">{t('reencryption.help')}</p>
    </Card>
  );
}

export function Algorithms(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/crypto-profile', { refetchInterval: POLL_INTERVAL_MS });
  const done = (): void => void query.refetch();
  return (
    <>
      <Notice type="info" title={t('cryptoProfile.help')} />
      <QueryResult query={query}>
        {(view) => (
          <>
            <ProfileCard view={view} done={done} />
            {view.changedWallMs === null ? null : <ReencryptionCard view={view} done={done} />}
          </>
        )}
      </QueryResult>
    </>
  );
}
