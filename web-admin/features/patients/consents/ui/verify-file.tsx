/** Verifies an uploaded PDF. */
import { Alert, Button, Descriptions } from 'antd';
import { useRef, useState, type ReactNode } from 'react';
import { VERIFIED_BYTES_MAX } from '#firmware-config/schema/consent-types.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { toBase64 } from '#web-admin/ui/upload.ts';

type Checked = ApiResponse<'POST /api/consents/verify'> & { readonly name: string };

function Report({ checked: { name, verification, issued } }: { readonly checked: Checked }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { result, signer, issuer, timeStampAuthority, timeStampWallMs, isDemo } = verification;
  const record = issued && (
    <a href={`#/consents/${issued.id}`}>
      {t(`consentDocument.${issued.kind}`)}: {t(`consentState.${issued.state}`)}
    </a>
  );
  const items = [
    { label: t('consents.file'), children: name },
    { label: t('consents.signer'), children: signer },
    { label: t('consents.issuer'), children: issuer },
    {
      label: t('consents.timeStamp'),
      children: timeStampWallMs === null ? '' : timeText(timeStampWallMs, zone, true),
    },
    { label: t('consents.timeStampAuthority'), children: timeStampAuthority },
    { label: t('consents.record'), children: record ?? t('consents.notIssued') },
  ];
  return (
    <>
      <Alert
        showIcon
        className="gap-below"
        type={result === 'valid' ? 'success' : 'error'}
        title={t(`pdfResult.${result}`)}
      />
      {issued?.state === 'withdrawn' && (
        <Alert showIcon className="gap-below" type="warning" title={t('consents.wasWithdrawn')} />
      )}
      {isDemo && <Alert showIcon className="gap-below" type="warning" title={t('consents.demo')} />}
      <Descriptions
        bordered
        size="small"
        column={1}
        items={items.filter(({ children }) => children !== '')}
      />
    </>
  );
}

export function VerifyFile(): ReactNode {
  const t = useTexts();
  const input = useRef<HTMLInputElement>(null);
  const { isBusy, notice, send } = useSubmission();
  const [checked, setChecked] = useState<Checked | 'tooLarge'>();
  const verify = (file: File): void => {
    const isTooLarge = file.size > VERIFIED_BYTES_MAX;
    setChecked(isTooLarge ? 'tooLarge' : undefined);
    if (isTooLarge) return;
    send(
      async () => callApi('POST /api/consents/verify', { body: { base64: await toBase64(file) } }),
      (answer) => setChecked({ ...answer, name: file.name }),
    );
  };
  return (
    <>
      <p>{t('consents.verifyHelp')}</p>
      <input
        ref={input}
        hidden
        type="file"
        accept="application/pdf"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) verify(file);
          target.value = '';
        }}
      />
      <Button type="primary" className="gap-below" loading={isBusy} onClick={() => input.current?.click()}>
        {t('consents.chooseFile')}
      </Button>
      {notice}
      {checked === 'tooLarge' ? (
        <Alert showIcon type="error" title={t('consents.tooLarge')} />
      ) : (
        checked && <Report checked={checked} />
      )}
    </>
  );
}
