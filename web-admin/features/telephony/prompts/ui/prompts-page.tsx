/** Page for listening to prompts and for adding, editing and replacing them. */
import { CaretRightOutlined, PauseOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { App, Button, Popconfirm, Segmented, Table, Tag, Upload } from 'antd';
import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import type { PromptView } from '../api.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi, toApiError, urlOf, type ApiError } from '#web-admin/ui/api.ts';
import { durationText, timeText } from '#web-admin/ui/clock.ts';
import { useTexts, codeText } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { ErrorNotice, QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { findSpokenLanguage, isCustomPrompt } from '../model/custom-prompt.ts';
import { PromptDialog } from './prompt-dialog.tsx';
import { SoundError, toTelephoneSound } from './telephone-sound.ts';

const keyOf = ({ language, name }: PromptView): string => `${language}/${name}`;

/** Plays one prompt at a time. */
function usePlayer(): readonly [playing: string, play: (prompt: PromptView) => void] {
  const [playing, setPlaying] = useState('');
  const sound = useRef<HTMLAudioElement | undefined>(undefined);
  const stop = useCallback(() => {
    sound.current?.pause();
    setPlaying('');
  }, []);
  useEffect(() => stop, [stop]);
  const play = (prompt: PromptView): void => {
    stop();
    if (playing === keyOf(prompt)) return;
    const { language, name } = prompt;
    const next = new Audio(urlOf('/api/prompts/:language/:name', { params: { language, name } }));
    next.addEventListener('ended', stop);
    sound.current = next;
    setPlaying(keyOf(prompt));
    next.play().catch(stop);
  };
  return [playing, play];
}

interface ChangeProps {
  readonly prompt: PromptView;
  readonly edit: () => void;
  readonly again: () => void;
  readonly fail: (error: ApiError | undefined) => void;
}

/** Buttons to edit, replace, reset or delete a prompt. An unusable file leaves the current prompt in place. */
function Change({ prompt, edit, again, fail }: ChangeProps): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const { language, name } = prompt;
  const params = { language, name };
  const isCustom = isCustomPrompt(name);
  const run = (work: () => Promise<unknown>, done: string): void => {
    setBusy(true);
    fail(undefined);
    work()
      .then(
        () => {
          void message.success(done);
          again();
        },
        (error: unknown) => {
          if (error instanceof SoundError) void message.error(t(`prompt.${error.problem}`), 8);
          else fail(toApiError(error));
        },
      )
      .finally(() => {
        setBusy(false);
      });
  };
  const replace = async (file: Blob): Promise<unknown> =>
    callApi('POST /api/prompts/:language/:name', { params, body: await toTelephoneSound(file) });
  return (
    <span className="row-acts">
      {findSpokenLanguage(language) === undefined ? null : (
        <Button size="small" disabled={isBusy} aria-label={`${t('prompt.edit')} ${name}`} onClick={edit}>
          {t('prompt.edit')}
        </Button>
      )}
      <Upload
        accept="audio/*"
        showUploadList={false}
        beforeUpload={(file) => {
          run(() => replace(file), t('prompt.replaced'));
          return false;
        }}
      >
        <Button size="small" loading={isBusy} aria-label={`${t('prompt.replace')} ${name}`}>
          {t('prompt.replace')}
        </Button>
      </Upload>
      {prompt.recording === null ? null : (
        <Popconfirm
          title={t(isCustom ? 'prompt.deleteSure' : 'prompt.resetSure')}
          onConfirm={() => {
            run(
              () => callApi('DELETE /api/prompts/:language/:name', { params }),
              t(isCustom ? 'prompt.deleted' : 'prompt.resetDone'),
            );
          }}
        >
          <Button size="small" disabled={isBusy}>
            {t(isCustom ? 'prompt.delete' : 'prompt.reset')}
          </Button>
        </Popconfirm>
      )}
    </span>
  );
}

function PromptSource({ prompt }: { readonly prompt: PromptView }): ReactNode {
  const t = useTexts();
  const { settings } = useSite();
  const { recording } = prompt;
  const missing = useLivePart(({ snapshot }) =>
    (snapshot?.nodes ?? [])
      .flatMap(({ nodeId, promptsAwaited }) => (promptsAwaited.includes(keyOf(prompt)) ? nodeId : []))
      .join(' '),
  );
  if (recording === null) return <span className="hint">{t('prompt.builtIn')}</span>;
  return (
    <>
      <Tag color="cyan">{t(recording.isTyped ? 'prompt.typed' : 'prompt.recording')}</Tag>
      <span className="hint">
        {recording.by} · {timeText(recording.wallMs, settings.zone, true)}
      </span>
      {missing
        .split(' ')
        .filter(Boolean)
        .map((nodeId) => (
          <Tag key={nodeId} color="gold">
            {t('prompt.awaited', { node: nodeId.toUpperCase() })}
          </Tag>
        ))}
    </>
  );
}

export default function PromptsPage(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useQuery({ queryKey: ['prompts'], queryFn: () => callApi('GET /api/prompts') });
  const again = (): void => void query.refetch();
  const [language, setLanguage] = useState('zh-CN');
  const [error, setError] = useState<ApiError>();
  const [playing, play] = usePlayer();
  const mayChange = hasRole(account, ...OPERATOR_ROLES);
  const { message } = App.useApp();
  const [dialog, setDialog] = useState<{ readonly prompt?: PromptView }>();
  const closeDialog = (): void => {
    setDialog(undefined);
  };
  const textOf = ({ language: folder, name, text }: PromptView): string =>
    folder === 'music' ? t(name === 'beep' ? 'prompt.beep' : 'prompt.music') : text;
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.prompts')}</h1>
        {mayChange ? (
          <Button
            type="primary"
            onClick={() => {
              setDialog({});
            }}
          >
            {t('prompt.add')}
          </Button>
        ) : null}
      </div>
      {dialog === undefined ? null : (
        <PromptDialog
          {...dialog}
          onClose={closeDialog}
          onSaved={() => {
            void message.success(t('prompt.saved'));
            closeDialog();
          }}
        />
      )}
      <p className="hint">{t('prompt.help')}</p>
      {error === undefined ? null : <ErrorNotice error={error} />}
      <QueryResult query={query} isEmpty={(prompts) => prompts.length === 0} emptyText={t('prompt.none')}>
        {(prompts) => (
          <>
            <Segmented
              className="gap-below"
              aria-label={t('prompt.language')}
              value={language}
              onChange={setLanguage}
              options={[...new Set(prompts.map((one) => one.language))]
                .sort((a, b) => b.localeCompare(a))
                .map((value) => ({ value, label: codeText(t, 'promptLanguage', value) }))}
            />
            <Table<PromptView>
              size="small"
              rowKey={keyOf}
              dataSource={prompts.filter((one) => one.language === language)}
              pagination={{ pageSize: 25, hideOnSinglePage: true, showSizeChanger: false }}
              columns={[
                {
                  title: t('prompt.listen'),
                  key: 'listen',
                  width: 60,
                  render: (_, prompt) => (
                    <Button
                      type="text"
                      aria-label={`${t('prompt.listen')} ${prompt.name}`}
                      icon={playing === keyOf(prompt) ? <PauseOutlined /> : <CaretRightOutlined />}
                      onClick={() => {
                        play(prompt);
                      }}
                    />
                  ),
                },
                {
                  title: t('prompt.text'),
                  key: 'text',
                  render: (_, prompt) => (
                    <>
                      {textOf(prompt)} <span className="hint">{prompt.name}</span>
                    </>
                  ),
                },
                { title: t('prompt.length'), dataIndex: 'ms', render: (ms: number) => durationText(ms) },
                {
                  title: t('prompt.heard'),
                  key: 'heard',
                  render: (_, prompt) => <PromptSource prompt={prompt} />,
                },
                ...(mayChange
                  ? [
                      {
                        title: '',
                        key: 'change',
                        render: (_: unknown, prompt: PromptView) => (
                          <Change
                            prompt={prompt}
                            edit={() => {
                              setDialog({ prompt });
                            }}
                            again={again}
                            fail={setError}
                          />
                        ),
                      },
                    ]
                  : []),
              ]}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
