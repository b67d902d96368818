/** Asks the agent how an emergency has ended, and shows the earlier emergencies of the number that is on the line. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import { useState, type ReactNode } from 'react';
import type { OpenEmergency } from '#appliance/business/channels/emergencies/schemas.ts';
import { listOutcomeCodes } from '#cluster/schema/emergencies.ts';
import { findSeatCall } from '#web-admin/site-state/model/own-seat.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSeatCommand } from '../../../telephony/agents/ui/use-seat-command.ts';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';
import { ClosingForm } from './closing-form.tsx';

const REFRESH_MS = 3000;
const SHOWN_MAX = 3;

interface SeatCall {
  readonly callId: string;
  readonly isLive: boolean;
  readonly isEmergency: boolean;
  /** Whether any emergency is open. The list is not read for every ordinary call. */
  readonly hasOpen: boolean;
}

function Words({ onSaid }: { readonly onSaid: () => void }): ReactNode {
  const { t } = useTranslator();
  const { dispositions } = useSite().directory;
  const [isBusy, send] = useSeatCommand(onSaid);
  return (
    <Flex gap={8} wrap align="center">
      <b>{t('outcomePrompt.ask')}</b>
      {listOutcomeCodes(dispositions).map(({ outcome, code }) => {
        const say = (): void => send({ kind: 'disposition', code });
        const label = t(`outcomePrompt.${outcome}`);
        return outcome === 'nuisance' ? (
          <ConfirmButton
            key={outcome}
            size="small"
            label={label}
            question={t('outcomePrompt.nuisanceSure')}
            onConfirm={say}
          />
        ) : (
          <SmallButton key={outcome} disabled={isBusy} onClick={say}>
            {label}
          </SmallButton>
        );
      })}
    </Flex>
  );
}

function Earlier(props: {
  readonly entry: OpenEmergency;
  readonly isAsked: boolean;
  readonly reload: () => void;
}): ReactNode {
  const { entry, isAsked, reload } = props;
  const { t, dateTime } = useTranslator();
  const { notice, send } = useSubmission();
  const [isClosing, setClosing] = useState(false);
  const isCovered = isAsked && entry.channel === 'call' && entry.ownerName === null;
  const take = () => callApi('POST /api/emergencies/:id/take', { params: { id: entry.id } });
  const closeForm = (): void => {
    setClosing(false);
    reload();
  };
  return (
    <Flex gap={8} wrap align="center">
      {t('outcomePrompt.earlier', { time: dateTime(entry.createdWallMs) })}{' '}
      {isCovered && t('outcomePrompt.covers')}
      {isCovered ? (
        <SmallButton onClick={() => send(take, reload)}>{t('outcomePrompt.keep')}</SmallButton>
      ) : (
        <SmallButton onClick={() => setClosing(true)}>{t('emergencies.close')}</SmallButton>
      )}
      {notice}
      {isClosing && <ClosingForm target={[entry]} close={closeForm} />}
    </Flex>
  );
}

function OfCall({ callId, isLive, isEmergency, hasOpen }: SeatCall): ReactNode {
  // The snapshot no longer has the call during wrap-up, so what was known of it is kept.
  const [wasEmergency, setWasEmergency] = useState(isEmergency);
  const [earlierIds, setEarlierIds] = useState<readonly string[]>([]);
  const [isSaid, setSaid] = useState(false);
  if (isLive && isEmergency !== wasEmergency) {
    setWasEmergency(isEmergency);
    if (isEmergency) setSaid(false);
  }
  const isAsked = wasEmergency && !isSaid;
  const { data: open = [], refetch } = useQuery({
    queryKey: ['emergencies-of-call', callId],
    queryFn: async () => (await callApi('GET /api/emergencies', { query: {} })).open,
    enabled: hasOpen,
    refetchInterval: isAsked ? REFRESH_MS : false,
  });
  const earlier = open.filter(({ id, isOwnCaller }) => isOwnCaller || earlierIds.includes(id));
  if (earlier.some(({ id }) => !earlierIds.includes(id))) setEarlierIds(earlier.map(({ id }) => id));
  if (isSaid || (!isAsked && earlier.length === 0)) return null;
  return (
    <Alert
      type="warning"
      title={
        <Flex wrap gap="4px 24px">
          {isAsked && <Words onSaid={() => setSaid(true)} />}
          {earlier.slice(-SHOWN_MAX).map((entry) => (
            <Earlier key={entry.id} entry={entry} isAsked={isAsked} reload={() => void refetch()} />
          ))}
        </Flex>
      }
    />
  );
}

export function EmergencyOutcomePrompt(): ReactNode {
  const call = useSeatPart(({ seatId, callId }, { calls, emergencies }): SeatCall | undefined => {
    if (callId === undefined) return undefined;
    const live = calls.find((one) => one.callId === callId) ?? findSeatCall(calls, seatId);
    return {
      callId,
      isLive: live !== undefined && live.state !== 'ended',
      isEmergency: live !== undefined && live.emergency !== null,
      hasOpen: emergencies.unattended !== undefined,
    };
  });
  return call && <OfCall key={call.callId} {...call} />;
}
