/** The test call to the duty mobile. It disturbs a person, so the go-live check does not place it by itself. */
import { useState, type ReactNode } from 'react';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { DiagnosisNote } from '../../diagnosis/ui/diagnosis-note.tsx';
import { Exchange } from './exchange.tsx';

/** Longer than the panel waits for call control. */
const TIMEOUT_MS = 125_000;

export function DutyMobileDialog({ close }: { readonly close: () => void }): ReactNode {
  const { t, trunk } = useTranslator();
  const [result, setResult] = useState<ApiResponse<'POST /api/go-live/duty-mobile'>>();
  return (
    <FormFrame<{ caller?: string }>
      title={t('dutyMobile.title')}
      saveText={t('dutyMobile.call')}
      width={800}
      send={async (values) => {
        setResult(undefined);
        setResult(
          await callApi('POST /api/go-live/duty-mobile', { body: withoutBlanks(values) }, TIMEOUT_MS),
        );
      }}
      close={close}
      onSaved={() => undefined}
    >
      <p>{t('dutyMobile.help')}</p>
      <TextField name="caller" label={t('dutyMobile.caller')} extra={t('dutyMobile.callerHelp')} />
      {result !== undefined && (
        <Notice
          type={result.outcome === 'accepted' ? 'success' : 'warning'}
          title={codeText(t, 'dutyMobileOutcome', result.outcome)}
          description={result.status === undefined ? undefined : `SIP ${String(result.status)}`}
        />
      )}
      {result?.refusals.map(({ trunkId, status, diagnosis, trace }) => (
        <div key={trunkId}>
          <DiagnosisNote
            diagnosis={diagnosis}
            trunkId={trunkId}
            evidence={`${trunk(trunkId)}: SIP ${String(status)}`}
          />
          <Exchange trace={trace} isOpen={false} />
        </div>
      ))}
    </FormFrame>
  );
}
