/** Plays a voicemail, in its ticket or in the mailbox. */
import { App, Button } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import { fetchBlob } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';

/** A button that turns into a player. The audio is kept only in memory. */
export function PlayMessage({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const [url, setUrl] = useState<string>();
  const [isLoading, setLoading] = useState(false);
  useEffect(
    () => () => {
      if (url !== undefined) URL.revokeObjectURL(url);
    },
    [url],
  );
  const load = async (): Promise<void> => {
    setLoading(true);
    try {
      setUrl(
        URL.createObjectURL(await fetchBlob('POST /api/voicemails/:callId/audio', { params: { callId } })),
      );
    } catch (error) {
      void message.error(errorText(t, error));
    }
    setLoading(false);
  };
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
    <Button size="small" loading={isLoading} onClick={() => void load()}>
      {t('voicemail.play')}
    </Button>
  );
}
