import { useState, type ReactNode } from 'react';
import type { ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import type { SpecialtySuggestion } from '#appliance/business/patients/specialties/schemas.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { DeskPanel } from '../../../patients/desk/ui/desk-panel.tsx';
import { useContact } from '../../../patients/screen-pop/ui/use-contact.ts';
import { useSuggestion } from '../../../patients/specialties/ui/suggestion.tsx';
import { usePatientLines } from './use-suggestions.ts';

const LINES_USED = 10;
const TEXT_MAX = 1000;

/** The appointment desk, with the specialty that the patient's words point to. It stays until another one is found. */
export function GuidedDesk({
  conversation,
}: {
  readonly conversation: ConversationSummary | undefined;
}): ReactNode {
  const callId = useContact()?.callId;
  const text = usePatientLines(conversation).slice(-LINES_USED).join('\n').slice(-TEXT_MAX);
  const codes = useLivePart(
    ({ snapshot }) => snapshot?.calls.find((one) => one.callId === callId)?.specialties,
  );
  const suggestion = useSuggestion(text, codes);
  const [last, setLast] = useState<{
    readonly callId: string | undefined;
    readonly suggestion: SpecialtySuggestion;
  }>();
  if (suggestion?.offers[0] !== undefined && (suggestion !== last?.suggestion || callId !== last.callId))
    setLast({ callId, suggestion });
  return (
    <DeskPanel
      isCall={conversation === undefined}
      suggestion={last?.callId === callId ? last?.suggestion : undefined}
    />
  );
}
