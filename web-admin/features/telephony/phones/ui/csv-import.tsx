/** Imports phones or trunks from a CSV file, and lists every bad line. */
import { Alert, Button, Modal } from 'antd';
import { useState, type ReactNode } from 'react';
import { decodeText } from '#cluster/base/decode-text.ts';
import { callApi, saveFile, toApiError, type ApiError } from '#web-admin/ui/api.ts';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { fixText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice, Notice } from '#web-admin/ui/notice.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import type { Credentials } from '../schemas.ts';
import { useSaving } from './use-devices.ts';

const SAMPLES = {
  phones: [
    'extension,label,mac,vendor,media,departments,takesEmergencies,allowExternalCalls',
    '8101,Ward 3,80:5e:c0:12:34:56,yealink,srtp,,no,yes',
  ],
  trunks: [
    'id,kind,host,port,transport,allowedSources,user,password,callsMax,callerId,drWay',
    'carrier,static,203.0.113.10,5060,udp,203.0.113.10,,,30,+861012345678,manual',
  ],
};

const saveCsv = (lines: readonly string[], name: string): void => {
  saveFile(new Blob([`${lines.join('\r\n')}\r\n`], { type: 'text/csv' }), name);
};

export function CsvProblems({ error }: { readonly error: ApiError }): ReactNode {
  const { t, language } = useI18n();
  if (!error.body.code.endsWith('_BAD_CSV')) return <ErrorNotice error={error} />;
  const rows = (error.body.fields ?? []).map(({ path, problem, ...advice }, key) => {
    const [line, heading] = path.split(':');
    return {
      key,
      line,
      heading,
      text: language === 'en' ? `${problem}. ${advice.fix}` : fixText(language, advice),
    };
  });
  return (
    <>
      <Notice type="error" role="alert" title={t('error.DEVICES_BAD_CSV')} />
      <DataTable<(typeof rows)[number]>
        rows={rows}
        pagination={{ hideOnSinglePage: true }}
        columns={[
          column(t('common.line'), 'line'),
          column(t('csv.column'), 'heading'),
          column(t('common.problem'), 'text'),
        ]}
      />
    </>
  );
}

function Imported({ phones }: { readonly phones: readonly Credentials[] }): ReactNode {
  const t = useTexts();
  const lines = phones.map(({ extension, user, password }) => [extension, user, password].join(','));
  const save = (): void => {
    saveCsv(['extension,user,password', ...lines], 'phone-passwords.csv');
  };
  return (
    <Alert
      showIcon
      type="success"
      title={t('csv.imported', { count: phones.length })}
      action={<Button onClick={save}>{t('csv.passwords')}</Button>}
    />
  );
}

export function CsvImport({ kind }: { readonly kind: keyof typeof SAMPLES }): ReactNode {
  const t = useTexts();
  const saving = useSaving();
  const [state, setState] = useState<'closed' | 'open' | 'busy'>('closed');
  const [result, setResult] = useState<ReactNode>();
  const show = (next: typeof state, content?: ReactNode): void => {
    setState(next);
    setResult(content);
  };
  const upload = async (file: File): Promise<void> => {
    show('busy');
    try {
      const body = { csv: decodeText(await file.arrayBuffer()) };
      if (kind === 'phones') {
        const { phones } = await saving(callApi('POST /api/devices/import/phones', { body }));
        show('open', <Imported phones={phones} />);
      } else {
        await saving(callApi('POST /api/devices/import/trunks', { body }));
        show('closed');
      }
    } catch (error) {
      show('open', <CsvProblems error={toApiError(error)} />);
    }
  };
  return (
    <>
      <Button
        onClick={() => {
          show('open');
        }}
      >
        {t('csv.import')}
      </Button>
      <Modal
        open={state !== 'closed'}
        width={760}
        title={t('csv.import')}
        footer={null}
        onCancel={() => {
          show('closed');
        }}
      >
        <p>{t('csv.help')}</p>
        <pre className="config sample">{SAMPLES[kind].join('\n')}</pre>
        <div className="row-acts gap-below">
          <FileButton
            type="primary"
            loading={state === 'busy'}
            label={t('common.chooseFile')}
            accept=".csv,text/csv"
            onFile={upload}
          />
          <Button
            onClick={() => {
              saveCsv(SAMPLES[kind], `${kind}.csv`);
            }}
          >
            {t('csv.sample')}
          </Button>
        </div>
        {result}
      </Modal>
    </>
  );
}
