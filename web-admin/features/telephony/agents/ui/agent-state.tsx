/** The agent's state, with the menu that changes it. */
import { DownOutlined } from '@ant-design/icons';
import { Dropdown } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SnapshotSeat } from '#web-admin/site-state/site-snapshot.ts';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useSeatCommand } from './use-seat-command.ts';

export function AgentState({ seat }: { readonly seat: SnapshotSeat }): ReactNode {
  const { t, language } = useI18n();
  const { directory } = useSite();
  const nowMs = useNow();
  const [, send] = useSeatCommand();
  const [isOpen, setOpen] = useState(false);
  const { extension, state, isReachable, isLeaving, reason, stateSinceWallMs } = seat;
  const ready = (): void => {
    send({ kind: 'ready' });
  };
  useShortcut('Alt+R', t('seatPage.ready'), ready);
  useShortcut('Alt+B', t('seatPage.notReady'), () => {
    setOpen(!isOpen);
  });
  const why =
    reason === 'noAnswer'
      ? t('seatPage.missedCalls')
      : directory.reasons.find(({ code }) => code === reason)?.names[language];
  // During a call and its wrap-up, a reason is that of the break that follows.
  const next = isLeaving
    ? t('seatPage.logout')
    : reason === null
      ? undefined
      : (why ?? t('seatPage.notReady'));
  const note = state === 'notReady' ? why : next && t('seatPage.afterCall', { state: next });
  const breaks = [
    ...directory.reasons.map(
      ({ code, names }) => [code, `${t('seatPage.notReady')} · ${names[language]}`] as const,
    ),
    ['', t('seatPage.notReady')] as const,
  ];
  const items = [
    { key: 'ready', label: t('seatPage.ready'), extra: 'Alt+R', onClick: ready },
    ...breaks.map(([code, label]) => ({
      key: `reason ${code}`,
      label,
      onClick: () => {
        send({ kind: 'notReady', reason: code });
      },
    })),
    { type: 'divider' as const },
    {
      key: 'logout',
      label: t('seatPage.logout'),
      onClick: () => {
        send({ kind: 'logout' });
      },
    },
  ];
  return (
    <Dropdown autoFocus trigger={['click']} open={isOpen} onOpenChange={setOpen} menu={{ items }}>
      <button
        type="button"
        className="my-state"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        aria-keyshortcuts="Alt+B"
      >
        <span className="my-state-name">
          {codeText(t, 'seatState', isReachable ? state : 'unreachable')}
          {stateSinceWallMs === undefined || state === 'talking' ? null : (
            <span className="my-timer">{durationText(nowMs - stateSinceWallMs)}</span>
          )}
          <DownOutlined aria-hidden />
        </span>
        <span className="my-details hint">
          {[`${t('staff.phone')} ${extension}`, note].filter(Boolean).join(' · ')}
        </span>
      </button>
    </Dropdown>
  );
}
