/** Exports a recording as a WAV file, or encrypted to a recipient's OpenPGP key. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Form, Input, Modal, Radio, Upload } from 'antd';
import { useRef, useState, type ReactNode } from 'react';
import { callApi, urlOf } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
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
  const query = useQuery({
    queryKey: ['playback', playbackId],
    queryFn: () => callApi('GET /api/playbacks/:playbackId', { params: { playbackId } }),
    refetchInterval: 2000,
  });
  return (
    <Modal open title={t('callAudio.export')} footer={null} onCancel={close}>
      <p>{t('audioExport.started')}</p>
      <QueryResult query={query}>{({ gaps }) => <GapList gaps={gaps} />}</QueryResult>
    </Modal>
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
      <Form.Item name="format" label={t('audioExport.format')}>
        <Radio.Group
          options={(['encrypted', 'wav'] as const).map((value) => ({
            value,
            label: t(`audioExport.${value}`),
          }))}
        />
      </Form.Item>
      {isWav ? (
        <Alert type="warning" showIcon title={t('audioExport.wavWarning')} />
      ) : (
        <>
          <Form.Item
            name="recipientKey"
            label={t('audioExport.key')}
            rules={[{ required: true, message: t('login.needed') }]}
          >
            <Input.TextArea
              rows={5}
              maxLength={KEY_LENGTH_MAX}
              placeholder="-----BEGIN PGP PUBLIC KEY BLOCK-----"
            />
          </Form.Item>
          <Upload
            showUploadList={false}
            beforeUpload={async (file) => {
              form.setFieldValue('recipientKey', await file.slice(0, KEY_LENGTH_MAX).text());
              return false;
            }}
          >
            <Button>{t('audioExport.keyFile')}</Button>
          </Upload>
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
