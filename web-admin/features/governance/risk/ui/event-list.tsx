/** The events that the rules have raised. */
import { Button, Checkbox, Flex, Form, Segmented, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { DETECTORS } from '#firmware-config/schema/risk.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LoadOlder, useLongList } from '#web-admin/ui/long-list.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { RiskEvent } from '../api.ts';
import { useRisk } from './use-risk.ts';

const FILTERS = ['all', 'restrictions', 'shadow'] as const;

const isInForce = ({ isShadow, liftedBy, untilWallMs }: RiskEvent): boolean =>
  !isShadow && liftedBy === null && untilWallMs > nodeNowMs();

function LiftDialog({ event, close }: { readonly event: RiskEvent; readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { eventId, subject, rule } = event;
  return (
    <FormFrame<{ isAllowed?: boolean }>
      title={`${t('risk.lift')}: ${subject}`}
      saveText={t('risk.lift')}
      initial={{}}
      send={({ isAllowed = false }) =>
        callApi('POST /api/risk/events/:eventId/lift', { params: { eventId }, body: { isAllowed } })
      }
      close={close}
    >
      <p>{t('risk.liftHelp')}</p>
      {DETECTORS[rule.detector] === 'caller' && (
        <Form.Item name="isAllowed" valuePropName="checked">
          <Checkbox>{t('risk.liftAllow')}</Checkbox>
        </Form.Item>
      )}
    </FormFrame>
  );
}

export function EventList({ restrictions }: { readonly restrictions: number }): ReactNode {
  const { t, language } = useI18n();
  const { zone } = useSite().settings;
  const { mayEdit, reload } = useRisk();
  const [only, setOnly] = useState<(typeof FILTERS)[number]>('all');
  const [lifted, setLifted] = useState<RiskEvent>();
  const list = useLongList<RiskEvent>(
    ['risk', 'events', only],
    async (last) => {
      const query = { ...(only !== 'all' && { only }), ...(last && { untilWallMs: last.wallMs }) };
      return (await callApi('GET /api/risk/events', { query })).events;
    },
    ({ eventId }) => eventId,
  );
  const stateOf = (event: RiskEvent): string => {
    if (event.isShadow) return t('risk.notApplied');
    if (event.liftedBy !== null) return t('risk.liftedBy', { name: event.liftedBy });
    return isInForce(event)
      ? t('risk.until', { time: timeText(event.untilWallMs, zone, true) })
      : t('risk.ended');
  };
  return (
    <>
      <Flex gap={8} className="gap-below">
        <Segmented
          aria-label={t('risk.events')}
          value={only}
          onChange={setOnly}
          options={FILTERS.map((value) => ({
            value,
            label: t(`riskFilter.${value}`, { count: restrictions }),
          }))}
        />
        <Button onClick={reload}>{t('risk.reload')}</Button>
      </Flex>
      <QueryResult
        query={list.query}
        isEmpty={(events) => events.length === 0}
        emptyText={t('risk.noEvents')}
      >
        {() => (
          <>
            <Table<RiskEvent>
              size="small"
              rowKey="eventId"
              pagination={false}
              dataSource={list.found}
              columns={[
                { title: t('risk.time'), render: (_, { wallMs }) => timeText(wallMs, zone, true) },
                { title: t('risk.rule'), render: (_, { rule }) => rule.names[language] },
                { title: t('risk.subject'), dataIndex: 'subject' },
                {
                  title: t('risk.found'),
                  render: (_, { rule, count }) =>
                    t(`riskDetector.${rule.detector}`, { count, minutes: rule.windowMinutes }),
                },
                {
                  title: t('risk.action'),
                  render: (_, { rule }) => <Tag>{t(`riskAction.${rule.action}`)}</Tag>,
                },
                { title: t('risk.state'), render: (_, event) => stateOf(event) },
                {
                  title: t('risk.handle'),
                  render: (_, event) =>
                    mayEdit && (
                      <Flex gap={8} align="center">
                        {isInForce(event) && (
                          <Button size="small" onClick={() => setLifted(event)}>
                            {t('risk.lift')}
                          </Button>
                        )}
                        {event.ticketId !== null && (
                          <a href={`#/tickets/${event.ticketId}`}>{t('risk.case')}</a>
                        )}
                      </Flex>
                    ),
                },
              ]}
            />
            <LoadOlder {...list} />
          </>
        )}
      </QueryResult>
      {lifted && (
        <LiftDialog
          event={lifted}
          close={() => {
            setLifted(undefined);
            reload();
          }}
        />
      )}
    </>
  );
}
