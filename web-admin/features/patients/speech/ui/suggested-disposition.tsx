/** The disposition that the caller's words suggest, in the wrap-up panel. */
import type { ReactNode } from 'react';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { ShortcutButton } from '../../../telephony/agents/ui/shortcut-button.tsx';
import { useContact } from '../../screen-pop/ui/use-contact.ts';
import { useSeatCommand } from '../../../telephony/agents/ui/use-seat-command.ts';
import { useTranscript } from './use-transcript.ts';

export function SuggestedDisposition(): ReactNode {
  const { t, language } = useI18n();
  const { dispositions } = useSite().directory;
  const contact = useContact();
  const { data } = useTranscript(contact?.phase === 'ringing' ? undefined : contact?.callId);
  const [isBusy, send] = useSeatCommand();
  const suggested = dispositions.find(({ code }) => code === data?.disposition);
  if (suggested === undefined) return null;
  return (
    <ShortcutButton
      className="suggested-disposition"
      size="small"
      type="primary"
      keys="Alt+0"
      label={t('transcript.suggested', { name: suggested.names[language] })}
      disabled={contact?.phase !== 'wrapUp' || isBusy}
      onPress={() => send({ kind: 'disposition', code: suggested.code })}
    />
  );
}
