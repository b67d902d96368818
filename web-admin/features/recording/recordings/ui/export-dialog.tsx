/** Exports a recording as a WAV file, or encrypted to a recipient's OpenPGP key. */
import { Alert, Form } from 'antd';
import { useRef, useState, type ReactNode } from 'react';
import { callApi, urlOf } from '#web-admin/ui/api.ts';
import { RadioField, TextAreaField } from '#web-admin/ui/fields.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Dialog } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { GapList } from './player.tsx';

const KEY_LENGTH_MAX = 100_000;

interface ExportValues {
  readonly format: 'encrypted' | 'wav';
  readonly recipientKey: string;
}

/** Polls the gaps, because the download itself is what finds corrupt segments. */
function Started({
  playbackId,
  close,
}: {
  readonly playbackId: string;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/playbacks/:playbackId', { params: { playbackId }, refetchInterval: 2000 });
  return (
    <Dialog title={t('callAudio.export')} close={close}>
      <p>{t('audioExport.started')}</p>
      <QueryResult query={query}>{(playback) => <GapList playback={playback} />}</QueryResult>
    </Dialog>
  );
}

export function ExportDialog({
  callId,
  close,
}: {
  readonly callId: string;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<ExportValues>();
  const isWav = Form.useWatch('format', form) === 'wav';
  const [startedId, setStartedId] = useState<string>();
  /** The form also closes itself after a successful export, when the dialog must stay open. */
  const isStarted = useRef(false);
  const send = async ({ format, recipientKey }: ExportValues): Promise<void> => {
    const { playbackId } = await callApi('POST /api/recordings/:callId/playbacks', {
      params: { callId },
      body: { action: 'export', ...(format === 'wav' ? {} : { recipientKey }) },
    });
    // A link lets the browser stream the file instead of holding it in memory.
    const link = document.createElement('a');
    link.href = urlOf('/api/playbacks/:playbackId/export', { params: { playbackId } });
    link.download = '';
    link.click();
    isStarted.current = true;
    setStartedId(playbackId);
  };
  if (startedId !== undefined) return <Started playbackId={startedId} close={close} />;
  return (
    <FormFrame<ExportValues>
      title={t('callAudio.export')}
      form={form}
      initial={{ format: 'encrypted' }}
      send={send}
      close={() => {
        if (!isStarted.current) close();
      }}
      saveText={t('callAudio.export')}
    >
      <RadioField
        name="format"
        label={t('audioExport.format')}
        options={codeOptions(t, 'audioExport', ['encrypted', 'wav'])}
      />
      {isWav ? (
        <Alert type="warning" showIcon title={t('audioExport.wavWarning')} />
      ) : (
        <>
          <TextAreaField
            name="recipientKey"
            label={t('audioExport.key')}
            required
            rows={5}
            maxLength={KEY_LENGTH_MAX}
            placeholder="-----BEGIN PGP PUBLIC KEY BLOCK-----"
          />
          <FileButton
            label={t('audioExport.keyFile')}
            onFile={async (file) =>
              form.setFieldValue('recipientKey', await file.slice(0, KEY_LENGTH_MAX).text())
            }
          />
          <p>
            <a href="/api/export-certificates" download>
              {t('audioExport.certificate')}
            </a>
          </p>
        </>
      )}
    </FormFrame>
  );
}
