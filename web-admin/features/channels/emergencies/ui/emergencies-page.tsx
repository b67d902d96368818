/** The emergencies from calls, chats and SMS: the open ones, the groups of a flood, and the latest closed ones. */
import { Alert, Button, Card, Flex, Tag, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import type {
  ClosedEmergency,
  EmergencyGroup,
  OpenEmergency,
} from '#appliance/business/channels/emergencies/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CallButton } from '../../../patients/tickets/ui/call-button.tsx';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { ClosingForm, type ClosingTarget } from './closing-form.tsx';

const REFRESH_MS = 3000;

interface Handlers {
  readonly act: (request: () => Promise<unknown>) => void;
  readonly onClose: (target: ClosingTarget) => void;
}

const isLive = ({ state }: OpenEmergency): boolean => state === 'waiting' || state === 'talking';

function Source({ entry }: { readonly entry: OpenEmergency | ClosedEmergency }): ReactNode {
  const { t, phone } = useTranslator();
  const { channel, contactId, reason } = entry;
  return (
    <>
      <Tag>{t(`emergencyChannel.${channel}`)}</Tag>{' '}
      <ContactLink contactId={contactId ?? ''} channel={channel}>
        {entry.phone === '' ? t('emergencies.noNumber') : phone(entry.phone)}
      </ContactLink>
      {reason !== 'emergency' && <div className="hint">{t(`emergencyReason.${reason}`)}</div>}
    </>
  );
}

function Actions({ entry, act, onClose }: Handlers & { readonly entry: OpenEmergency }): ReactNode {
  const { t } = useTranslator();
  const { id, phone, mayEndCall } = entry;
  const hangUp = () =>
    callApi('POST /api/emergencies/close', { body: { ids: [id], outcome: 'nuisance', endsCall: true } });
  const isAtSeat = useSeatPart(() => true) === true;
  const isWaiting = entry.state === 'waiting';
  if (isLive(entry))
    return (
      <Flex gap={8} align="center">
        {isWaiting && isAtSeat && (
          <SmallButton type="primary" href="#/seat">
            {t('emergencies.answer')}
          </SmallButton>
        )}
        {isWaiting && !isAtSeat && <b>{t('emergencies.getAnswered')}</b>}
        {mayEndCall && (
          <ConfirmButton
            size="small"
            type="link"
            label={t('emergencies.notPatient')}
            question={t(isWaiting ? 'emergencies.endWaitingSure' : 'emergencies.endCallSure')}
            description={phone}
            okText={t('emergencies.endCall')}
            onConfirm={() => act(hangUp)}
          />
        )}
      </Flex>
    );
  return (
    <span className="row-acts">
      <SmallButton onClick={() => act(() => callApi('POST /api/emergencies/:id/take', { params: { id } }))}>
        {t('emergencies.take')}
      </SmallButton>
      {phone !== '' && (
        <CallButton
          size="small"
          label={t('missedCalls.call')}
          dial={() => callApi('POST /api/emergencies/:id/call', { params: { id } })}
        />
      )}
      <SmallButton onClick={() => onClose([entry])}>{t('emergencies.close')}</SmallButton>
    </span>
  );
}

function OpenTable({
  entries,
  ...handlers
}: Handlers & { readonly entries: readonly OpenEmergency[] }): ReactNode {
  const { t, department } = useTranslator();
  const [chosen, setChosen] = useState<readonly unknown[]>([]);
  const selected = entries.filter((one) => chosen.includes(one.id) && !isLive(one));
  const ids = selected.map(({ id }) => id);
  return (
    <>
      <DataTable<OpenEmergency>
        rowKey="id"
        rows={entries}
        pageSize={50}
        emptyText={t('emergencies.none')}
        rowSelection={{
          selectedRowKeys: ids,
          onChange: (keys) => setChosen(keys),
          getCheckboxProps: (one) => ({ disabled: isLive(one), 'aria-label': t('emergencies.select') }),
        }}
        columns={[
          column(t('emergencies.age'), (one) => <Elapsed sinceWallMs={one.createdWallMs} />),
          column(t('emergencies.state'), ({ state, isNumberHelped }) => (
            <>
              <b className={state === 'waiting' || state === 'gone' ? 'bad-text' : undefined}>
                {t(`emergencyState.${state}`)}
              </b>
              {isNumberHelped && <div className="hint">{t('emergencies.numberHelped')}</div>}
            </>
          )),
          column(
            t('emergencies.from'),
            (one) => (
              <>
                <Source entry={one} />
                {one.count > 1 && <div className="hint">{t('emergencies.excess', { count: one.count })}</div>}
                {one.text !== '' && (
                  <Typography.Paragraph
                    ellipsis={{ rows: 3, expandable: true }}
                    style={{ margin: 0, overflowWrap: 'anywhere' }}
                  >
                    {one.text}
                  </Typography.Paragraph>
                )}
              </>
            ),
            { width: '30%' },
          ),
          column(t('calls.department'), (one) => department(one.department)),
          column(t('emergencies.owner'), ({ ownerName }) => ownerName ?? '—'),
          column(t('common.actions'), (one) => <Actions entry={one} {...handlers} />),
        ]}
      />
      {ids.length > 0 && (
        <Button onClick={() => handlers.onClose(selected)}>
          {t('emergencies.closeMany', { count: ids.length })}
        </Button>
      )}
    </>
  );
}

function Group(
  props: Pick<Handlers, 'onClose'> & { readonly group: EmergencyGroup; readonly onNext: () => void },
): ReactNode {
  const { group, onClose, onNext } = props;
  const { t, department } = useTranslator();
  const mayClose = useHasRole(...SUPERVISOR_ROLES);
  const words = {
    count: group.count,
    department: department(group.department),
    channel: t(`emergencyChannel.${group.channel}`),
  };
  return (
    <Alert
      type="warning"
      title={t('emergencies.group', words)}
      action={
        <span className="row-acts">
          <SmallButton onClick={onNext}>{t('emergencies.next')}</SmallButton>
          {mayClose && (
            <SmallButton onClick={() => onClose(group)}>{t('emergencies.closeGroup')}</SmallButton>
          )}
        </span>
      }
    />
  );
}

function ClosedTable({ entries }: { readonly entries: readonly ClosedEmergency[] }): ReactNode {
  const { t, department, dateTime } = useTranslator();
  return (
    <Card size="small" title={t('emergencies.closed')}>
      <DataTable<ClosedEmergency>
        rowKey="id"
        rows={entries}
        pageSize={10}
        columns={[
          column(t('emergencies.opened'), (one) => dateTime(one.createdWallMs)),
          column(t('emergencies.closedAt'), (one) => dateTime(one.closedWallMs)),
          column(t('emergencies.from'), (one) => <Source entry={one} />),
          column(t('calls.department'), (one) => department(one.department)),
          column(t('emergencies.owner'), ({ ownerName }) => ownerName ?? '—'),
          column(t('emergencies.outcome'), ({ outcome, note }) => (
            <>
              {t(`emergencyOutcome.${outcome}`)}
              <div className="hint">{note}</div>
            </>
          )),
        ]}
      />
    </Card>
  );
}

export default function EmergenciesPage(): ReactNode {
  const { t } = useTranslator();
  const { notice, send } = useSubmission();
  const [page, setPage] = useState(0);
  const [target, setTarget] = useState<ClosingTarget>();
  const query = useApi('GET /api/emergencies', { query: { page }, refetchInterval: REFRESH_MS });
  const reload = (): void => void query.refetch();
  const closeForm = (): void => {
    setTarget(undefined);
    reload();
  };
  return (
    <Page title={t('nav.emergencies')} help={t('emergencies.help')}>
      {notice}
      <QueryResult query={query}>
        {({ open, groups, closed, isStale }) => (
          <Flex vertical gap={12}>
            {isStale && <Notice type="warning" title={t('emergencies.stale')} />}
            {page > 0 && <Button onClick={() => setPage(0)}>{t('emergencies.first')}</Button>}
            {groups.map((group) => (
              <Group
                key={`${group.department} ${group.channel} ${group.reason}`}
                group={group}
                onClose={setTarget}
                onNext={() => setPage(page + 1)}
              />
            ))}
            <OpenTable entries={open} act={(request) => send(request, reload)} onClose={setTarget} />
            {closed.length > 0 && <ClosedTable entries={closed} />}
          </Flex>
        )}
      </QueryResult>
      {target !== undefined && <ClosingForm target={target} close={closeForm} />}
    </Page>
  );
}
