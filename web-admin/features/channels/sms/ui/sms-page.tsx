/** Page for SMS: the state of the gateway, the messages and the settings. */
import { Alert, Badge, Card, Flex, Space, Statistic, Tabs } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { Abilities } from './abilities.tsx';
import { SecondHalf, SmsTasks } from './callback-token.tsx';
import { Catalogue } from './catalogue.tsx';
import { MessageList, REFRESH_MS } from './message-list.tsx';
import { SettingsForm } from './settings-form.tsx';
import { problemText } from './problem-text.ts';

const BADGES = {
  up: 'success',
  degraded: 'error',
  down: 'error',
  unknown: 'default',
  disabled: 'default',
  standby: 'default',
} as const;
const COUNTED = ['sent', 'delivered', 'failed', 'unknown', 'expired', 'received'] as const;

function Status(): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const query = useApi('GET /api/sms/status', { refetchInterval: REFRESH_MS });
  return (
    <Card size="small" className="gap-below">
      <QueryResult query={query}>
        {({ nodes, counts }) => {
          const { waiting = 0, oldestWallMs = null } =
            nodes.find(({ result }) => result !== null)?.result ?? {};
          const unreadable = nodes.reduce((sum, { result }) => sum + (result?.unreadable ?? 0), 0);
          return (
            <Flex wrap gap={32}>
              <Space orientation="vertical" size={0}>
                {nodes.map(({ nodeId, result }) => (
                  <Badge
                    key={nodeId}
                    status={result === null ? 'warning' : BADGES[result.health]}
                    text={`${nodeId.toUpperCase()}: ${t(`smsHealth.${result?.health ?? 'silent'}`)} ${problemText(t, result?.problem)}`}
                  />
                ))}
              </Space>
              <Statistic
                value={waiting}
                title={
                  oldestWallMs === null
                    ? t('smsState.waiting')
                    : t('sms.waitingSince', { time: timeText(oldestWallMs, settings.zone) })
                }
              />
              {COUNTED.map((state) => (
                <Statistic key={state} title={t(`smsState.${state}`)} value={counts[state] ?? 0} />
              ))}
              {unreadable > 0 && <Statistic title={t('sms.unreadable')} value={unreadable} />}
            </Flex>
          );
        }}
      </QueryResult>
    </Card>
  );
}

function Unsendable({ count }: { readonly count: number }): ReactNode {
  const t = useTexts();
  return count > 0 && <Notice type="warning" title={t('sms.unsendable', { count })} />;
}

export default function SmsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/sms/settings');
  return (
    <Page title={t('nav.sms')} help={t('sms.help')}>
      <QueryResult query={query}>
        {(view) => (
          <>
            {view.settings.isEnabled ? <Status /> : <Alert type="info" showIcon title={t('sms.disabled')} />}
            {hasRole(account, ...OPERATOR_ROLES) && <SmsTasks view={view} />}
            {view.callback.secondHalf === 'yours' && <SecondHalf done={() => void query.refetch()} />}
            <Unsendable count={view.catalogue.filter(({ state }) => state !== 'approved').length} />
            <Tabs
              items={[
                {
                  key: 'messages',
                  label: t('sms.messages'),
                  children: <MessageList settings={view.settings} />,
                },
                ...(view.settings.isEnabled
                  ? [
                      {
                        key: 'abilities',
                        label: t('sms.abilities'),
                        children: <Abilities abilities={view.abilities} />,
                      },
                    ]
                  : []),
                ...(view.catalogue.length > 0
                  ? [
                      {
                        key: 'catalogue',
                        label: t('sms.catalogue'),
                        children: <Catalogue rows={view.catalogue} settings={view.settings} />,
                      },
                    ]
                  : []),
                ...(hasRole(account, ...OPERATOR_ROLES)
                  ? [
                      {
                        key: 'settings',
                        label: t('sms.settings'),
                        children: <SettingsForm view={view} catalogue={view.catalogue} />,
                      },
                    ]
                  : []),
              ]}
            />
          </>
        )}
      </QueryResult>
    </Page>
  );
}
