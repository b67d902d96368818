/** The appointment desk. It opens by itself during a call, unless a transcript has the room and names no clinic. */
import './desk.css';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState, type ReactNode } from 'react';
import type { SpecialtySuggestion } from '#appliance/business/patients/specialties/schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasSpeech } from '#web-admin/ui/use-has-speech.ts';
import { ShortcutButton } from '../../../telephony/agents/ui/shortcut-button.tsx';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import { useContact } from '../../screen-pop/ui/use-contact.ts';
import { SuggestedSpecialties } from '../../specialties/ui/suggestion.tsx';
import { BookingStep } from './booking-step.tsx';
import { Suggested } from './slot-finder.tsx';
import { TypeAhead } from './type-ahead.tsx';

const POLL_MS = 2000;

interface DeskPanelProps {
  readonly suggestion: SpecialtySuggestion | undefined;
  readonly isCall: boolean;
}

export function DeskPanel({ suggestion, isCall }: DeskPanelProps): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const { callId = '', phase = 'ringing', patientRef, isIdentifying = true } = useContact() ?? {};
  const isAnswered = phase !== 'ringing';
  const [wish, setWish] = useState<{ readonly callId: string; readonly isOpen: boolean }>();
  const wanted = isAnswered && wish?.callId === callId ? wish.isOpen : undefined;
  const isInUse = wanted === true;
  const hasRoom = !useHasSpeech() || suggestion !== undefined;
  const isOffered = wanted === undefined && isCall && hasRoom && phase === 'talking' && !isIdentifying;
  const query = useApi('GET /api/calls/:callId/desk', {
    params: { callId },
    queryKey: ['desk', callId],
    enabled: isInUse || isOffered,
    refetchInterval: ({ state: { data, status } }) =>
      ((isInUse && status === 'error') ||
        data?.patient?.openChanges.some(({ state }) => state !== 'refused') === true) &&
      POLL_MS,
  });
  // Choosing another patient on the card ends the confirmation of the previous one.
  useEffect(() => {
    if (patientRef !== undefined)
      void client.invalidateQueries({ queryKey: ['desk', callId] }, { cancelRefetch: false });
  }, [client, callId, patientRef]);
  const refetch = async (): Promise<void> => {
    void client.invalidateQueries({ queryKey: ['pop', callId] });
    // A slot that has just been taken must not stay in the week while the HIS is asked again.
    void client.resetQueries({ queryKey: ['calls', callId, 'desk', 'slots'] });
    await query.refetch({ throwOnError: true });
  };
  const isOpen = isInUse || (isOffered && query.data?.canBook === true);
  const head = (
    <>
      {suggestion && <SuggestedSpecialties {...suggestion} />}
      <ShortcutButton
        size="small"
        type={isInUse ? 'default' : 'primary'}
        keys="Alt+A"
        label={t(isInUse ? 'common.close' : 'desk.open')}
        disabled={!isAnswered}
        onPress={() => setWish({ callId, isOpen: !isInUse })}
      />
    </>
  );
  return (
    <div className={isOpen ? 'desk-panel desk-open' : 'desk-panel'}>
      <WorkspacePanel title={t('desk.title')} extra={head} isCompact={!isOpen} isHidden={!isAnswered}>
        {isOpen && (
          <Suggested key={callId} value={suggestion}>
            <TypeAhead isLoading={!query.isFetched}>
              {/* Once the agent has used it, the desk stays open during wrap-up. */}
              <div className="desk" onFocus={() => isInUse || setWish({ callId, isOpen: true })}>
                <QueryResult query={query}>
                  {(view) => (
                    <BookingStep callId={callId} view={view} isFocused={isInUse} refetch={refetch} />
                  )}
                </QueryResult>
              </div>
            </TypeAhead>
          </Suggested>
        )}
      </WorkspacePanel>
    </div>
  );
}
