/** The site's speech pack: its installation, each node's copy, and a box to try it. */
import { Alert, Button, Card, Flex, Progress } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { bytesText } from '#cluster/base/bytes-text.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { uploadInChunks } from '#web-admin/ui/upload.ts';
import { TryBox } from '../../../telephony/routing/ui/try-box.tsx';
import { TEST_SENTENCE } from '../model/test-sentence.ts';
import type { PackProgress, SpeechPackView } from '../schemas.ts';
import { ClipTrial } from './clip-trial.tsx';

const REFRESH_MS = 2000;

function Models({ id, bytes, models }: NonNullable<SpeechPackView['pack']>): ReactNode {
  const t = useTexts();
  return (
    <div>
      {models.map(({ part, name, licence }) => (
        <div key={part}>{t(`speechPack.part.${part}`, { name, licence })}</div>
      ))}
      <div className="hint">{t('speechPack.identity', { size: bytesText(bytes), id: id.slice(0, 32) })}</div>
    </div>
  );
}

function Failure({ code = '', problem = '' }: PackProgress): ReactNode {
  const { t, language } = useI18n();
  if (language === 'en') return problem;
  return (
    <>
      {codeText(t, 'error', code)}
      <details>
        <summary>{t('speechPack.detail')}</summary>
        {problem}
      </details>
    </>
  );
}

function Step({
  label,
  progress,
}: {
  readonly label: string;
  readonly progress: PackProgress | null;
}): ReactNode {
  const t = useTexts();
  const title = `${label} · ${t(`speechPack.state.${progress?.state ?? 'unknown'}`)}`;
  if (progress?.state === 'failed' || progress?.state === 'waiting')
    return (
      <Alert
        type="error"
        showIcon
        title={title}
        description={progress.state === 'failed' && <Failure {...progress} />}
      />
    );
  return (
    <div>
      {title}
      {progress?.state === 'copying' && <Progress aria-label={title} percent={progress.percent} />}
    </div>
  );
}

function Actions({
  view,
  reload,
}: {
  readonly view: SpeechPackView;
  readonly reload: () => unknown;
}): ReactNode {
  const { offers, installation, isDeclined } = view;
  const t = useTexts();
  const [percent, setPercent] = useState<number>();
  const { isBusy, notice, send } = useSubmission({ reload });
  const isLocked = isBusy || (installation !== null && installation.state !== 'failed');
  const upload = (file: File): void =>
    send(() =>
      uploadInChunks(file, (body) => callApi('PUT /api/speech/pack/upload', { body }), setPercent)
        .then(() => callApi('POST /api/speech/pack/upload/finish'))
        .finally(() => setPercent(undefined)),
    );
  const toggle = (): void =>
    send(() => callApi('POST /api/speech/decision', { body: { isDeclined: !isDeclined } }));
  return (
    <>
      {offers.map(({ origin, pack }) => (
        <Alert
          key={origin}
          type="info"
          title={t(`speechPack.origin.${origin}`)}
          description={<Models {...pack} />}
          action={
            <Button
              type="primary"
              disabled={isLocked}
              onClick={() => send(() => callApi('POST /api/speech/pack', { body: { id: pack.id } }))}
            >
              {t('speechPack.install')}
            </Button>
          }
        />
      ))}
      {installation !== null && <Step label={t('speechPack.new')} progress={installation} />}
      {percent !== undefined && <Progress aria-label={t('speechPack.upload')} percent={percent} />}
      {notice}
      <Flex gap="small" wrap>
        <FileButton label={t('speechPack.upload')} accept=".pack" disabled={isLocked} onFile={upload} />
        {isDeclined ? (
          <Button disabled={isBusy} onClick={toggle}>
            {t('speechPack.accept')}
          </Button>
        ) : (
          <ConfirmButton
            label={t('speechPack.decline')}
            question={t('speechPack.declineQuestion')}
            disabled={isBusy}
            onConfirm={toggle}
          />
        )}
      </Flex>
    </>
  );
}

export function PackCards({ canHear }: { readonly canHear: boolean }): ReactNode {
  const t = useTexts();
  const isOperator = hasRole(useSite().account, ...OPERATOR_ROLES);
  const query = useApi('GET /api/speech/pack', { refetchInterval: REFRESH_MS });
  return (
    <>
      <div className="speech-cards">
        <Card size="small" title={t('speechPack.title')}>
          <QueryResult query={query}>
            {(view) => (
              <Flex vertical gap="small">
                {view.isDeclined && <Alert type="warning" showIcon title={t('speechPack.declined')} />}
                {view.pack === null ? (
                  <div className="hint">{t(canHear ? 'speechPack.otherRecogniser' : 'speechPack.none')}</div>
                ) : (
                  <Models {...view.pack} />
                )}
                {view.isUnsigned && <Alert type="info" showIcon title={t('speechPack.unsigned')} />}
                {view.nodes.map(({ nodeId, progress }) => (
                  <Step
                    key={nodeId}
                    label={t('common.nodeTitle', { node: nodeId.toUpperCase() })}
                    progress={progress}
                  />
                ))}
                {isOperator && <Actions view={view} reload={query.refetch} />}
              </Flex>
            )}
          </QueryResult>
        </Card>
        {isOperator && canHear && <TryBox initial={TEST_SENTENCE} canHear />}
      </div>
      {isOperator && canHear && <ClipTrial />}
    </>
  );
}
