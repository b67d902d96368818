/** The agent's conference controls: add a party or the on-call doctor, and see who else is in the call. */
import { CloseOutlined } from '@ant-design/icons';
import { Button, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { PhoneDestination } from '#cluster/contracts/phone-control.ts';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { DirectoryPicker } from '../../agents/ui/directory-picker.tsx';
import { ShortcutButton } from '../../agents/ui/shortcut-button.tsx';
import { describeStep } from '../../calls/model/describe-call.ts';
import { findOnCallDepartment, isConnectedAt, type SnapshotGuest } from '../model/conference-rules.ts';
import { useSeatPart } from '../../agents/ui/use-seat.ts';
import './conference.css';

type OwnCall = Pick<SnapshotCall, 'callId' | 'conference'>;

function Guests({ callId, conference }: OwnCall): ReactNode {
  const translator = useTranslator();
  const { t, seat, phone } = translator;
  const { send } = useAction({ errorSeconds: 8 });
  if (conference === undefined) return null;
  const { guests, failure, isMixerDown } = conference;
  const nameOf = ({ isOnCall, party }: SnapshotGuest): string => {
    if (isOnCall) return t('conference.onCall');
    return party.kind === 'seat' ? seat(party.seatId) : phone(party.number);
  };
  const show = (guest: SnapshotGuest): ReactNode => {
    const { guestId, role, isAnswered } = guest;
    if (role === 'whisper' || role === 'barge')
      return isAnswered ? (
        <Tag key={guestId} className="guest-ringing">
          {t(`conference.${role}`)}
        </Tag>
      ) : null;
    if (role !== 'participant') return null;
    const name = nameOf(guest);
    return (
      <Tag key={guestId} className={isAnswered ? 'guest-joined' : 'guest-ringing'}>
        {t(isAnswered ? 'conference.joined' : 'conference.ringing', { name })}
        <SmallButton
          type="text"
          icon={<CloseOutlined aria-hidden />}
          aria-label={t('conference.remove', { name })}
          title={t('conference.remove', { name })}
          onClick={() =>
            send(() => callApi('DELETE /api/calls/:callId/guests/:guestId', { params: { callId, guestId } }))
          }
        />
      </Tag>
    );
  };
  return (
    <>
      {guests.map(show)}
      {failure === undefined ? null : (
        <Tag className="guest-failed">
          {t('conference.failed', {
            name: nameOf(failure.guest),
            reason: describeStep({ detail: { status: String(failure.status) } }, translator),
          })}
        </Tag>
      )}
      {isMixerDown ? <Tag className="guest-failed">{t('conference.mixerDown')}</Tag> : null}
    </>
  );
}

interface AddDialogProps {
  readonly callId: string;
  readonly isRecorded: boolean;
  readonly onClose: () => void;
}

function AddDialog({ callId, isRecorded, onClose }: AddDialogProps): ReactNode {
  const t = useTexts();
  const { isBusy, send } = useAction({ errorSeconds: 8 });
  const add = (to: PhoneDestination | undefined): void => {
    if (to === undefined || !('number' in to)) return;
    send(async () => {
      await callApi('POST /api/calls/:callId/guests', { params: { callId }, body: { number: to.number } });
      onClose();
    });
  };
  return (
    <Dialog width={600} title={t('conference.title')} close={onClose}>
      <p className="hint">{t('conference.help')}</p>
      {isRecorded ? <Notice type="info" title={t('conference.recorded')} /> : null}
      <DirectoryPicker
        hasDepartments={false}
        onPick={add}
        actions={(to) => (
          <Button
            type="primary"
            loading={isBusy}
            disabled={to === undefined}
            onClick={() => {
              add(to);
            }}
          >
            <span>{t('conference.ring')}</span>
            <kbd aria-hidden="true">Enter</kbd>
          </Button>
        )}
      />
    </Dialog>
  );
}

export function ConferenceControls(): ReactNode {
  const t = useTexts();
  const { directory } = useSite();
  const { isBusy, send } = useAction({ errorSeconds: 8 });
  const [addingTo, setAddingTo] = useState<string>();
  const call = useSeatPart((seat, { calls }) => {
    const consultations = calls.map(({ consultationCallId }) => consultationCallId);
    const own = calls.filter((one) => isConnectedAt(one, seat.seatId) && !consultations.includes(one.callId));
    // With a second call on the phone, the guests join the patient.
    const one = own.find(({ departmentId }) => departmentId !== null) ?? own[0];
    if (one === undefined) return undefined;
    const { callId, conference, recording, emergency } = one;
    return {
      own: { callId, ...(conference === undefined ? {} : { conference }) },
      isRecorded: recording === 'recording',
      isEmergency: emergency !== null,
      hasOnCall: findOnCallDepartment(directory, one, seat) !== undefined,
    };
  });
  const callId = call?.own.callId;
  const openDialog = (): void => {
    setAddingTo(callId);
  };
  const addOnCall = (): void => {
    if (callId !== undefined) send(() => callApi('POST /api/calls/:callId/on-call', { params: { callId } }));
  };
  return (
    <>
      <ShortcutButton
        keys="Alt+C"
        label={t('conference.add')}
        disabled={call === undefined}
        onPress={openDialog}
      />
      <ShortcutButton
        keys="Alt+M"
        label={t('conference.onCall')}
        danger={call?.isEmergency === true}
        loading={isBusy}
        disabled={call?.hasOnCall !== true}
        onPress={addOnCall}
      />
      <div role="status" className="conference-guests">
        {call === undefined ? null : <Guests {...call.own} />}
      </div>
      {call === undefined || addingTo !== call.own.callId ? null : (
        <AddDialog
          callId={addingTo}
          isRecorded={call.isRecorded}
          onClose={() => {
            setAddingTo(undefined);
          }}
        />
      )}
    </>
  );
}
