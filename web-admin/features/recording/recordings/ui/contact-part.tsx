import type { ReactNode } from 'react';
import type { ContactProps } from '#web-admin/ui/feature.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { RecordingAccess } from './recording-detail.tsx';

export default function ContactRecording({ contact: { contactId } }: ContactProps): ReactNode {
  const t = useTexts();
  return (
    <>
      <RecordingAccess callId={contactId} />
      <a href={`#/recordings/${contactId}`}>{t('callAudio.custody')}</a>
    </>
  );
}
