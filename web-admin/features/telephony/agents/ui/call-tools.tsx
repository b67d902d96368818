/** The buttons for the current call that do not operate the phone: emergency, symptoms and recording. */
import { Button, Popconfirm, Popover } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { CallActions } from '../../calls/ui/call-actions.tsx';
import { RecordingTag } from '../../calls/ui/recording-tag.tsx';
import { usePhoneState } from './phone-bar.tsx';
import { ShortcutButton } from './shortcut-button.tsx';
import { useSeatCommand } from './use-seat-command.ts';

/** F2 has no browser shortcut. */
const EMERGENCY_KEY = 'F2';

/** Escalates the call to an emergency. It takes two clicks or key presses, to guard against accidents. */
function EmergencyButton({ isEnabled }: { readonly isEnabled: boolean }): ReactNode {
  const t = useTexts();
  const [, send] = useSeatCommand();
  const [isConfirming, setConfirming] = useState(false);
  const escalate = (): void => {
    send({ kind: 'emergency' });
  };
  const press = (): void => {
    setConfirming(!isConfirming);
    if (isConfirming) escalate();
  };
  useShortcut(EMERGENCY_KEY, t('seatPage.emergency'), press, isEnabled);
  return (
    <Popconfirm
      placement="bottomLeft"
      title={t('seatPage.emergency')}
      description={t('seatPage.emergencyHelp', { key: EMERGENCY_KEY })}
      open={isConfirming && isEnabled}
      onOpenChange={setConfirming}
      onConfirm={escalate}
    >
      <Button danger type="primary" disabled={!isEnabled} aria-keyshortcuts={EMERGENCY_KEY}>
        <span>{t('seatPage.emergency')}</span>
        <kbd aria-hidden="true">{EMERGENCY_KEY}</kbd>
      </Button>
    </Popconfirm>
  );
}

function SymptomsButton({ call }: { readonly call: SnapshotCall | undefined }): ReactNode {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const content = call && (
    <div
      className="my-symptoms"
      onKeyDown={({ key }) => {
        if (key === 'Escape') setOpen(false);
      }}
    >
      <CallActions call={call} />
    </div>
  );
  const toggle = (): void => {
    setOpen(!isOpen);
  };
  useShortcut('Alt+G', t('calls.complaint'), toggle, call !== undefined);
  return (
    <Popover
      trigger="click"
      placement="bottomLeft"
      content={content}
      open={isOpen}
      onOpenChange={setOpen}
      afterOpenChange={(isShown) => {
        if (isShown) document.querySelector<HTMLElement>('.my-symptoms textarea')?.focus();
      }}
    >
      <Button disabled={call === undefined} aria-keyshortcuts="Alt+G">
        <span>{t('calls.complaint')}</span>
        <kbd aria-hidden="true">Alt+G</kbd>
      </Button>
    </Popover>
  );
}

/** The button that each recording status offers. */
const RECORDING_BUTTONS: Readonly<Record<string, readonly [TextKey, 'record' | 'pauseRecording']>> = {
  off: ['seatPage.startRecording', 'record'],
  declined: ['seatPage.askAgain', 'record'],
  recording: ['seatPage.pauseRecording', 'pauseRecording'],
  paused: ['seatPage.resumeRecording', 'record'],
  failed: ['seatPage.startRecording', 'record'],
};

function RecordingControl({ call: { recording, emergency } }: { readonly call: SnapshotCall }): ReactNode {
  const t = useTexts();
  const [isBusy, send] = useSeatCommand();
  if (recording === undefined) return null;
  // The recording of an emergency call cannot be changed.
  const button = emergency === null ? RECORDING_BUTTONS[recording] : undefined;
  return (
    <span className="my-recording">
      {button === undefined ? null : (
        <ShortcutButton
          keys="Alt+U"
          label={t(button[0])}
          disabled={isBusy}
          onPress={() => {
            send({ kind: button[1] });
          }}
        />
      )}
      <span role="status">
        <RecordingTag status={recording} />
      </span>
    </span>
  );
}

export function CallTools(): ReactNode {
  const { active, waiting } = usePhoneState() ?? {};
  const call = waiting ?? active?.call;
  const isConnected = waiting !== undefined || active?.phase === 'talking' || active?.phase === 'held';
  return (
    <>
      <EmergencyButton
        key={`emergency ${call?.callId ?? ''}`}
        isEnabled={isConnected && call?.emergency === null}
      />
      <SymptomsButton
        key={`symptoms ${call?.callId ?? ''}`}
        call={call?.callback === undefined ? call : undefined}
      />
      {active?.call.other ? <RecordingControl call={active.call} /> : null}
    </>
  );
}
