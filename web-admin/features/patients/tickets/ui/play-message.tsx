/** Plays a voicemail, in its ticket or in the mailbox. */
import { useEffect, useState, type ReactNode } from 'react';
import { useAction } from '#web-admin/ui/actions.tsx';
import { fetchBlob } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** A button that turns into a player. The audio is kept only in memory. */
export function PlayMessage({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const [url, setUrl] = useState<string>();
  const { isBusy, send } = useAction();
  useEffect(
    () => () => {
      if (url !== undefined) URL.revokeObjectURL(url);
    },
    [url],
  );
  const load = (): void =>
    send(
      () => fetchBlob('POST /api/voicemails/:callId/audio', { params: { callId } }),
      (audio) => setUrl(URL.createObjectURL(audio)),
    );
  if (url !== undefined)
    return (
      <audio
        controls
        autoPlay
        controlsList="nodownload"
        className="voicemail-player"
        aria-label={t('nav.voicemail')}
        src={url}
      />
    );
  return (
    <SmallButton loading={isBusy} onClick={load}>
      {t('voicemail.play')}
    </SmallButton>
  );
}
