/** The disposition codes. One can be chosen during wrap-up, and later until the next queue call has ended. */
import type { ReactNode } from 'react';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { durationText, useNow } from '#web-admin/ui/clock.ts';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useSeatCommand } from './use-seat-command.ts';
import { WorkspacePanel } from './workspace-panel.tsx';
import { useOwnSeat } from './use-seat.ts';

const SHORTCUTS_MAX = 9;

interface DispositionProps {
  readonly label: string;
  readonly keys: string | undefined;
  readonly isEnabled: boolean;
  readonly choose: () => void;
}

function Disposition({ label, keys, isEnabled, choose }: DispositionProps): ReactNode {
  const t = useTexts();
  useShortcut(keys, t('seatPage.disposition', { name: label }), choose, isEnabled);
  return (
    <SmallButton disabled={!isEnabled} aria-keyshortcuts={keys} onClick={choose}>
      <span>{label}</span>
      {keys === undefined ? null : <kbd aria-hidden="true">{keys}</kbd>}
    </SmallButton>
  );
}

function Countdown({ untilWallMs }: { readonly untilWallMs: number }): ReactNode {
  const t = useTexts();
  return t('seatPage.wrapUpLeft', { time: durationText(untilWallMs - useNow()) });
}

export function WrapUpPanel({ children }: { readonly children?: ReactNode }): ReactNode {
  const { t, language } = useI18n();
  const { dispositions, wrapUpMs } = useSite().directory;
  const seat = useOwnSeat();
  const [isBusy, send] = useSeatCommand();
  if (seat === undefined || dispositions.length === 0) return null;
  const { state, hasCallToNote, stateSinceWallMs } = seat;
  const isDue = state === 'wrapUp' || (hasCallToNote && state !== 'talking');
  const hint =
    state === 'wrapUp' && wrapUpMs !== undefined && stateSinceWallMs !== undefined ? (
      <Countdown untilWallMs={stateSinceWallMs + wrapUpMs} />
    ) : (
      t('seatPage.wrapUpDue')
    );
  return (
    <div className={isDue ? 'wrap-up wrap-up-due' : 'wrap-up'}>
      <WorkspacePanel
        title={t('seatPage.wrapUp')}
        extra={<span className="hint">{hint}</span>}
        isCompact
        isHidden={!isDue}
      >
        {children}
        <div className="wrap-up-codes">
          {dispositions.map(({ code, names }, index) => (
            <Disposition
              key={code}
              label={names[language]}
              keys={index < SHORTCUTS_MAX ? `Alt+${String(index + 1)}` : undefined}
              isEnabled={isDue && !isBusy}
              choose={() => {
                send({ kind: 'disposition', code });
              }}
            />
          ))}
        </div>
      </WorkspacePanel>
    </div>
  );
}
