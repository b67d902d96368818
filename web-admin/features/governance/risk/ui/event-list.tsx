/** The events that the rules have raised. */
import { Button, Flex, Segmented, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { RiskEvent } from '#appliance/business/governance/risk/schemas.ts';
import { DETECTORS } from '#cluster/schema/risk.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { CheckboxField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { LongListResult, useLongList } from '#web-admin/ui/long-list.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useRisk } from './use-risk.ts';

const FILTERS = ['all', 'restrictions', 'shadow'] as const;

const isInForce = ({ isShadow, liftedBy, untilWallMs }: RiskEvent): boolean =>
  !isShadow && liftedBy === null && untilWallMs > nodeNowMs();

/** The subject is a phone number, a seat, an IP address or a person, depending on the detector. */
function subjectText({ subject, rule }: RiskEvent, phone: (number: string) => string): string {
  return DETECTORS[rule.detector] === 'caller' || rule.detector === 'tollFraud' ? phone(subject) : subject;
}

function LiftDialog({ event, close }: { readonly event: RiskEvent; readonly close: () => void }): ReactNode {
  const { t, phone } = useTranslator();
  const { eventId, rule } = event;
  return (
    <FormFrame<{ isAllowed?: boolean }>
      title={`${t('risk.lift')}: ${subjectText(event, phone)}`}
      saveText={t('risk.lift')}
      send={({ isAllowed = false }) =>
        callApi('POST /api/risk/events/:eventId/lift', { params: { eventId }, body: { isAllowed } })
      }
      close={close}
    >
      <p>{t('risk.liftHelp')}</p>
      {DETECTORS[rule.detector] === 'caller' && (
        <CheckboxField name="isAllowed" label={t('risk.liftAllow')} />
      )}
    </FormFrame>
  );
}

export function EventList({ restrictions }: { readonly restrictions: number }): ReactNode {
  const { t, language, dateTime, period, phone } = useTranslator();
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
    return isInForce(event) ? t('risk.until', { time: dateTime(event.untilWallMs) }) : t('risk.ended');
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
        <Button onClick={reload}>{t('common.refresh')}</Button>
      </Flex>
      <LongListResult list={list} emptyText={t('risk.noEvents')}>
        <DataTable<RiskEvent>
          rowKey="eventId"
          rows={list.found}
          columns={[
            column(t('common.time'), ({ wallMs }) => dateTime(wallMs)),
            column(t('risk.rule'), ({ rule }) => rule.names[language]),
            column(t('risk.subject'), (event) => subjectText(event, phone)),
            column(t('risk.found'), ({ rule, count }) =>
              t(`riskDetector.${rule.detector}`, { count, period: period(rule.windowMinutes) }),
            ),
            column(t('risk.action'), ({ rule }) => <Tag>{t(`riskAction.${rule.action}`)}</Tag>),
            column(t('common.state'), stateOf),
            column(
              t('risk.handle'),
              (event) =>
                mayEdit && (
                  <Flex gap={8} align="center">
                    {isInForce(event) && (
                      <SmallButton onClick={() => setLifted(event)}>{t('risk.lift')}</SmallButton>
                    )}
                    {event.ticketId !== null && <a href={`#/tickets/${event.ticketId}`}>{t('risk.case')}</a>}
                  </Flex>
                ),
            ),
          ]}
        />
      </LongListResult>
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
