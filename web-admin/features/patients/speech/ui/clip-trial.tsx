/** Judges each node's recogniser on the hospital's own clips. The clips and the results stay in this page. */
import { Alert, Button, Card, Flex, Input, Progress } from 'antd';
import { useState, type ReactNode } from 'react';
import { NO_VALUE, numberText, percentText } from '#cluster/base/formats.ts';
import { sum } from '#cluster/base/lists.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { FileButton } from '#web-admin/ui/file-button.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { toBase64 } from '#web-admin/ui/upload.ts';
import {
  SoundError,
  toTelephoneSound,
  type SoundProblem,
} from '../../../telephony/prompts/ui/telephone-sound.ts';
import { WavPlayer } from '../../../telephony/prompts/ui/wav-player.tsx';
import { CLIP_SECONDS_MAX, CLIP_TEXT_LENGTH_MAX, lettersOf, type ClipScore } from '../model/score-clips.ts';
import type { ClipTestView } from '../schemas.ts';

interface Clip {
  readonly name: string;
  readonly wav: Uint8Array;
  readonly text: string;
  readonly nodes?: readonly ClipTestView[] | undefined;
}

const TEST_TIMEOUT_MS = 60_000;

function Totals({ clips }: { readonly clips: readonly Clip[] }): ReactNode {
  const t = useTexts();
  const views = clips.flatMap(({ nodes = [] }) => nodes);
  const rows = [...new Map(views.map((view) => [view.nodeId, view])).values()].map(({ nodeId, model }) => {
    const results = views.flatMap((view) => (view.nodeId === nodeId ? (view.result ?? []) : []));
    const total = (name: keyof ClipScore): number => sum(results.map(({ score }) => score[name]));
    const speed = sum(results.map(({ ms }) => ms)) / sum(results.map(({ audioMs }) => audioMs));
    const isEmpty = results.length === 0;
    return {
      nodeId,
      node: [t('common.nodeTitle', { node: nodeId.toUpperCase() }), model ?? []].flat().join(' · '),
      clips: `${String(results.length)} / ${String(clips.length)}`,
      errors: isEmpty ? NO_VALUE : percentText((100 * total('characterErrors')) / total('characters'), 0),
      keywords: isEmpty
        ? NO_VALUE
        : t('clips.found', {
            found: total('keywordsFound'),
            said: total('keywords'),
            extra: total('falseKeywords'),
          }),
      emergencies: isEmpty
        ? NO_VALUE
        : t('clips.found', {
            found: total('emergenciesFound'),
            said: total('emergencies'),
            extra: total('falseEmergencies'),
          }),
      speed: isEmpty ? NO_VALUE : t('clips.speedValue', { seconds: numberText(speed, 2) }),
    };
  });
  const names = ['node', 'clips', 'errors', 'keywords', 'emergencies', 'speed'] as const;
  return rows.length === 0 ? null : (
    <DataTable<(typeof rows)[number]>
      rowKey="nodeId"
      rows={rows}
      columns={names.map((name) => column(t(`clips.total.${name}`), name))}
    />
  );
}

export function ClipTrial(): ReactNode {
  const t = useTexts();
  const [clips, setClips] = useState<readonly Clip[]>([]);
  const [refused, setRefused] = useState<Readonly<Record<string, SoundProblem>>>({});
  const { isBusy, notice, send } = useSubmission();
  const change = (name: string, fields: Partial<Clip>): void =>
    setClips((all) => all.map((clip) => (clip.name === name ? { ...clip, ...fields } : clip)));
  const remove = (name: string): void => setClips((all) => all.filter((clip) => clip.name !== name));
  const add = async (file: File): Promise<void> => {
    const { name } = file;
    setRefused({});
    try {
      const wav = await toTelephoneSound(file, CLIP_SECONDS_MAX);
      // A file that is named after its words needs no typing.
      const text = /^\p{Script=Han}[^.]*/u.exec(name)?.[0] ?? '';
      setClips((all) => [...all.filter((clip) => clip.name !== name), { name, wav, text }]);
    } catch (error) {
      setRefused((all) => ({ ...all, [name]: error instanceof SoundError ? error.problem : 'unreadable' }));
    }
  };
  const run = (): void =>
    send(async () => {
      setClips(clips.map((clip) => ({ ...clip, nodes: undefined })));
      for (const { name, wav, text } of clips) {
        const body = { wav: await toBase64(new Blob([wav.slice()])), text };
        change(name, { nodes: await callApi('POST /api/speech/test/clip', { body }, TEST_TIMEOUT_MS) });
      }
    });
  const lacksText = ({ text }: Clip): boolean => lettersOf(text).length === 0;
  const percent = Math.floor((100 * clips.filter(({ nodes }) => nodes !== undefined).length) / clips.length);
  return (
    <Card size="small" title={t('clips.title')} className="speech-clips">
      <Flex vertical gap="small">
        <div className="hint">{t('clips.help', { seconds: CLIP_SECONDS_MAX })}</div>
        {Object.entries(refused).map(([name, problem]) => (
          <Alert key={name} type="error" title={t(`clips.${problem}`, { name, seconds: CLIP_SECONDS_MAX })} />
        ))}
        <Totals clips={clips} />
        {clips.length > 0 && (
          <DataTable<Clip>
            rowKey="name"
            rows={clips}
            columns={[
              column(t('clips.file'), ({ name, wav }) => (
                <>
                  <div>{name}</div>
                  <WavPlayer wav={wav} />
                </>
              )),
              column(t('clips.said'), (clip) => (
                <Input
                  aria-label={`${t('clips.said')}: ${clip.name}`}
                  placeholder={t('clips.saidHelp')}
                  maxLength={CLIP_TEXT_LENGTH_MAX}
                  status={lacksText(clip) ? 'warning' : ''}
                  disabled={isBusy}
                  value={clip.text}
                  onChange={({ target }) => change(clip.name, { text: target.value, nodes: undefined })}
                />
              )),
              column(t('clips.heard'), ({ nodes = [] }) =>
                nodes.map(({ nodeId, result }) => (
                  <div key={nodeId}>
                    {nodeId.toUpperCase()} ·{' '}
                    {result === null ? t('speechTest.noAnswer') : result.heard || t('clips.nothing')}
                  </div>
                )),
              ),
              column(t('common.actions'), ({ name }) => (
                <Button size="small" disabled={isBusy} onClick={() => remove(name)}>
                  {t('clips.remove')}
                </Button>
              )),
            ]}
          />
        )}
        {isBusy && <Progress aria-label={t('clips.run')} percent={percent} />}
        {notice}
        <Flex gap="small">
          <FileButton label={t('clips.add')} accept="audio/*" isMultiple disabled={isBusy} onFile={add} />
          <Button
            type="primary"
            loading={isBusy}
            disabled={clips.length === 0 || clips.some(lacksText)}
            onClick={run}
          >
            {t('clips.run')}
          </Button>
        </Flex>
      </Flex>
    </Card>
  );
}
