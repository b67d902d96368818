/** The end of the wizard. The ceremony record is to be printed, so the secrets are on a page of their own. */
import { Button, Checkbox, Flex, Result, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import type { CeremonyRecord } from '#cluster/contracts/vault-console.ts';
import type { SetupResult } from '#ops/init/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { CeremonySheet } from './ceremony-sheet.tsx';
import { callSetup } from './setup-api.ts';

function CeremonyPage(props: { readonly record: CeremonyRecord; readonly next: () => void }): ReactNode {
  const t = useTexts();
  return (
    <>
      <div className="setup-unprinted">
        <Notice type="success" title={t('setup.ceremony')} />
      </div>
      <CeremonySheet record={props.record} />
      <Flex gap="small" justify="end" className="setup-unprinted">
        <Button onClick={() => window.print()}>{t('setup.print')}</Button>
        <Button type="primary" onClick={props.next}>
          {t('setup.next')}
        </Button>
      </Flex>
    </>
  );
}

export function SetupOutcome(props: {
  readonly result: SetupResult;
  readonly finished: () => void;
}): ReactNode {
  const { ceremonyRecord: ceremony, joinKey, recoveryCode, firstCode, founderCodes = [] } = props.result;
  const t = useTexts();
  const [isPrinted, setPrinted] = useState(false);
  const [isSaved, setSaved] = useState(false);
  const { isBusy, notice, send } = useSubmission();
  if (ceremony !== undefined && !isPrinted)
    return <CeremonyPage record={ceremony} next={() => setPrinted(true)} />;
  const all = [
    { id: 'joinKey', codes: [joinKey] },
    { id: 'recoveryCode', codes: [recoveryCode] },
    { id: 'firstCode', codes: [firstCode] },
    { id: 'founders', codes: founderCodes },
  ] as const;
  const secrets = all.filter(({ codes }) => codes[0] !== undefined);
  return (
    <Flex vertical gap="small">
      <Notice
        type={secrets.length > 0 ? 'warning' : 'success'}
        title={t(secrets.length > 0 ? 'setup.secrets' : 'setup.joined')}
      />
      {secrets.map(({ id, codes }) => (
        <section key={id} className="setup-secret" id={id}>
          <h2>{t(`setup.secret.${id}`)}</h2>
          {codes.map((code) => (
            <Typography.Text key={code} code copyable>
              {code}
            </Typography.Text>
          ))}
          <p className="hint">{t(`setup.secretHelp.${id}`)}</p>
        </section>
      ))}
      {secrets.length > 0 && (
        <Checkbox checked={isSaved} onChange={({ target }) => setSaved(target.checked)}>
          {t('setup.saved')}
        </Checkbox>
      )}
      {notice}
      <Flex gap="small" justify="end">
        {ceremony !== undefined && <Button onClick={() => setPrinted(false)}>{t('setup.back')}</Button>}
        <Button
          type="primary"
          loading={isBusy}
          disabled={secrets.length > 0 && !isSaved}
          onClick={() => send(() => callSetup('finish'), props.finished)}
        >
          {t('setup.finish')}
        </Button>
      </Flex>
    </Flex>
  );
}

export function SetupEnd({ panelUrl }: { readonly panelUrl: string | undefined }): ReactNode {
  const { t, language } = useI18n();
  return (
    <Result
      status="success"
      title={t('setup.ended')}
      subTitle={t(panelUrl === undefined ? 'setup.endedJoin' : 'setup.endedFirst', { url: panelUrl ?? '' })}
      extra={
        panelUrl !== undefined && (
          <Button type="primary" href={`${panelUrl}?lang=${language}`}>
            {t('setup.openPanel')}
          </Button>
        )
      }
    />
  );
}
