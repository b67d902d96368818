/** The disposition that the desk has filled in for a contact. */
import { skipToken, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { HOUR_MS } from '#cluster/base/durations.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ShortcutButton } from '../../../telephony/agents/ui/shortcut-button.tsx';
import { useSeatCommand } from '../../../telephony/agents/ui/use-seat-command.ts';
import { useContact } from '../../screen-pop/ui/use-contact.ts';

export const dispositionKey = (callId: string | undefined) => ['deskDisposition', callId] as const;

export function useFilledDisposition(callId: string | undefined): string | undefined {
  return useQuery<string>({ queryKey: dispositionKey(callId), queryFn: skipToken, gcTime: HOUR_MS }).data;
}

/** Ends wrap-up with that disposition. */
export function FilledDisposition(): ReactNode {
  const { t, disposition } = useTranslator();
  const contact = useContact();
  const code = useFilledDisposition(contact?.callId);
  const [isBusy, send] = useSeatCommand();
  if (code === undefined) return null;
  return (
    <ShortcutButton
      className="desk-disposition"
      size="small"
      type="primary"
      keys="Alt+Z"
      label={t('desk.filledIn', { name: disposition(code) })}
      disabled={contact?.phase !== 'wrapUp' || isBusy}
      onPress={() => send({ kind: 'disposition', code })}
    />
  );
}
