/** The seats, as a section of the People page: who is logged in where, and whether the phone is reachable. */
import { EditOutlined } from '@ant-design/icons';
import { Empty, Skeleton, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SeatForm } from './seat-form.tsx';

interface SeatProps {
  readonly seat: SnapshotSeat;
  readonly call: SnapshotCall | undefined;
  readonly nowMs: number;
  /** Undefined if the user may not edit. */
  readonly edit: (() => void) | undefined;
}

function SeatCard({ seat, call, nowMs, edit }: SeatProps): ReactNode {
  const { t, language, agent, department } = useTranslator();
  const { directory } = useSite();
  const { extension, agentId, state, isReachable, takesEmergencies, reason, departmentIds, node } = seat;
  const shown = isReachable ? state : 'unreachable';
  const why = directory.reasons.find(({ code }) => code === reason)?.names[language];
  return (
    <li className={`seat seat-${shown}`}>
      <div className="seat-head">
        <b>{extension}</b>
        {takesEmergencies ? <Tag color="red">{t('common.emergency')}</Tag> : null}
        <span className="seat-node">{node === null ? '' : node.toUpperCase()}</span>
        {edit === undefined ? null : (
          <SmallButton
            type="text"
            icon={<EditOutlined />}
            aria-label={`${t('staff.editSeat')} ${extension}`}
            onClick={edit}
          />
        )}
      </div>
      <div className="seat-who">{agentId === null ? t('seat.noAgent') : agent(agentId)}</div>
      <div className="seat-state">
        {codeText(t, 'seatState', shown)}
        {why === undefined || state !== 'notReady' ? '' : ` · ${why}`}
        {call === undefined ? '' : ` · ${durationText(nowMs - call.openedWallMs)}`}
      </div>
      <div className="hint">{departmentIds.map(department).join(' · ')}</div>
    </li>
  );
}

/** Warns about departments served by only one node, so that the effect of a seat change is visible at once. */
function OneSided(): ReactNode {
  const { t, department } = useTranslator();
  const { directory } = useSite();
  return (directory.oneSided ?? []).map(({ departmentId, node, isOfEmergencies }) => (
    <Notice
      key={departmentId}
      type="warning"
      title={t(isOfEmergencies ? 'staff.oneSidedEmergencies' : 'staff.oneSided', {
        department: department(departmentId),
        node: node.toUpperCase(),
      })}
    />
  ));
}

export default function AgentsPage(): ReactNode {
  const { t } = useTranslator();
  const { account } = useSite();
  const { snapshot } = useLive();
  const nowMs = useNow();
  const [seatId, setSeatId] = useState<string>();
  const mayChange = hasRole(account, ...OPERATOR_ROLES);
  if (snapshot === undefined) return <Skeleton active />;
  const callOf = (seatId: string): SnapshotCall | undefined =>
    snapshot.calls.find(({ caller, other }) => caller.seatId === seatId || other?.seatId === seatId);
  const chosen = snapshot.seats.find((seat) => seat.seatId === seatId);
  return (
    <Page title={t('nav.staff')}>
      <OneSided />
      {snapshot.seats.length === 0 ? <Empty description={t('seat.none')} /> : null}
      <ul className="seats">
        {snapshot.seats.map((seat) => (
          <SeatCard
            key={seat.seatId}
            seat={seat}
            call={callOf(seat.seatId)}
            nowMs={nowMs}
            edit={
              mayChange
                ? () => {
                    setSeatId(seat.seatId);
                  }
                : undefined
            }
          />
        ))}
      </ul>
      {chosen === undefined ? null : (
        <SeatForm
          key={chosen.seatId}
          seat={chosen}
          close={() => {
            setSeatId(undefined);
          }}
        />
      )}
    </Page>
  );
}
