/**
 * The one box for trying sentences: whether each is an emergency, its intent and its department. The drafts of the rules and
 * the specialties are tried in the browser, so a sentence is sent only when the user presses a button.
 */
import type { UseQueryResult } from '@tanstack/react-query';
import { Button, Card, Flex, Input, Spin } from 'antd';
import { useDeferredValue, useState, type ReactNode } from 'react';
import { INSIGHT_READERS } from '#appliance/business/patients/insights/model/insights.ts';
import { SPECIALTY_READERS } from '#appliance/business/patients/specialties/model/roles.ts';
import { percentText } from '#cluster/base/formats.ts';
import type { Trial } from '#cluster/contracts/insights.ts';
import type { When } from '#cluster/rules/assistant/model/understanding.ts';
import { findSpecialty } from '#cluster/rules/specialties/model/catalogue.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { CALL_MANAGERS } from '#web-admin/ui/feature.ts';
import { FactList } from '#web-admin/ui/layout.tsx';
import type { Translator } from '#web-admin/ui/messages.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { splitList, trySentence } from '../model/edit-phrases.ts';
import { RuleOutcome } from './phrase-trial.tsx';
import { readActive } from './read-routing.ts';
import { useReadings } from './use-classifier.ts';
import { useSpecialtyOutcome } from './specialty-trial.tsx';

type Texts = Translator['t'];

function whenText(t: Texts, { from, to, period, time }: When = {}): string {
  const days = [...new Set([from, to])].filter(Boolean).join(' – ');
  return [days, period && t(`insightPeriod.${period}`), time].filter(Boolean).join(' ');
}

function answerText(
  t: Texts,
  { quoted, offered, confidence, isMedication }: NonNullable<Trial['answer']>,
): string {
  const score = t('insights.confidence', { percent: percentText(100 * confidence, 0) });
  if (quoted !== undefined) return `${t('insights.quoted', { title: quoted.title })} · ${score}`;
  if (offered.length === 0) return t(isMedication ? 'insights.toPharmacy' : 'insights.toAgent');
  return `${t('insights.offered', { titles: offered.map(({ title }) => title).join(' / ') })} · ${score}`;
}

function Understood({ trial }: { readonly trial: Trial }): ReactNode {
  const { t, language } = useTranslator();
  const { verdict, understanding, offers, answer } = trial;
  if (verdict === 'emergency') return <Notice type="error" title={t('insights.tryEmergency')} />;
  const { intent, alsoIntent, guidance, when, oldWhen, doctors, patient } = understanding;
  const specialties = guidance.matches.map(({ code }) => {
    const name = findSpecialty(code)?.[language] ?? code;
    return offers.includes(code) ? name : t('insights.notOffered', { name });
  });
  const facts = [
    [
      'insights.intent',
      [intent, alsoIntent].flatMap((one) => (one ? t(`insightIntent.${one}`) : [])).join(' + '),
    ],
    ['insights.specialty', specialties.join(' / ')],
    ['insights.when', whenText(t, when)],
    ['insights.oldWhen', whenText(t, oldWhen)],
    ['insights.doctor', doctors && (doctors.join(' / ') || t('insights.unknownDoctor'))],
    ['common.patient', patient === 'other' && t('insights.forOther')],
    ['insights.answer', answer && answerText(t, answer)],
    ['insights.spoken', answer?.quoted && (answer.quoted.spoken ?? t('insights.notSpoken'))],
  ] as const;
  return (
    <>
      {verdict === 'unsure' && <Notice type="warning" title={t('insights.tryUnsure')} />}
      <FactList
        items={facts
          .filter(([, value]) => value)
          .map(([key, children]) => ({ key, label: t(key), children }))}
      />
    </>
  );
}

/** Each node places a call, plays the sentence and waits for the recogniser. */
const SPEECH_TIMEOUT_MS = 60_000;
const SENTENCES_MAX = 200;
/** The assistant may ask a language model about each. */
const ASKED_MAX = 10;
const NO_READINGS = (): undefined => undefined;

interface TryProps {
  /** The routing that is being edited. */
  readonly draft?: Routing;
  readonly initial?: string;
  /** Offers a test call, in which the recogniser hears the sentence. */
  readonly canHear?: boolean;
  readonly children?: ReactNode;
}

export function TryBox({ draft, initial = '', canHear = false, children }: TryProps): ReactNode {
  const { t } = useTranslator();
  const { isBusy, notice, send } = useSubmission();
  const [typed, setTyped] = useState(initial);
  const [asked, setAsked] = useState<ReadonlyMap<string, Trial>>();
  const [heard, setHeard] = useState<ApiResponse<'POST /api/speech/test'>>([]);
  const sentences = splitList('examples', useDeferredValue(typed));
  const mayAsk = useHasRole(...INSIGHT_READERS);
  const hasText = sentences.length > 0;
  const routing = useApi('GET /api/routing', {
    enabled: useHasRole(...CALL_MANAGERS) && hasText,
    select: readActive,
  });
  const specialties = useApi('GET /api/specialties', {
    enabled: useHasRole(...SPECIALTY_READERS) && hasText,
  });
  const characters = useReadings(hasText);
  const readings = characters.data;
  const failed: UseQueryResult | undefined = [routing, specialties, characters].find(
    ({ isError }) => isError,
  );
  const specialtyOf = useSpecialtyOutcome(readings && specialties.data, readings ?? NO_READINGS);
  const active = routing.data?.routing;
  const ask = async (): Promise<void> => {
    const trials = new Map<string, Trial>();
    for (const text of sentences.slice(0, ASKED_MAX)) {
      trials.set(text, await callApi('POST /api/insights/trials', { body: { text } }));
      setAsked(new Map(trials));
    }
  };
  const say = (): void => {
    setHeard([]);
    send(
      () => callApi('POST /api/speech/test', { body: { text: sentences[0] ?? '' } }, SPEECH_TIMEOUT_MS),
      setHeard,
    );
  };
  const rowOf = (text: string): ReactNode => {
    const trial =
      active && readings && trySentence(active.keywords, (draft ?? active).keywords, text, readings);
    const understood = asked?.get(text);
    return (
      <li key={text}>
        {trial ? (
          <RuleOutcome trial={trial} active={active} draft={draft ?? active} />
        ) : (
          <div className="phrase-sentence">{text}</div>
        )}
        {/* An emergency is never guided to a clinic. */}
        {trial?.result.isEmergency !== true && understood?.verdict !== 'emergency' && specialtyOf(text)}
        {understood && <Understood trial={understood} />}
      </li>
    );
  };
  return (
    <Card size="small" title={<label htmlFor="try-sentence">{t('insights.try')}</label>}>
      <Input.TextArea
        id="try-sentence"
        rows={4}
        spellCheck={false}
        autoComplete="off"
        placeholder={t('insights.tryPlaceholder')}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <p className="hint">
        {t('insights.tryHelp')} {mayAsk && t('insights.askHelp', { count: ASKED_MAX })}{' '}
        {canHear && t('speechTest.help')}
      </p>
      <Flex gap={8} className="gap-below">
        {mayAsk && (
          <Button disabled={!hasText || isBusy} onClick={() => send(ask)}>
            {t('insights.tryButton')}
          </Button>
        )}
        {canHear && (
          <Button disabled={!hasText || isBusy} onClick={say}>
            {t('speechTest.say')}
          </Button>
        )}
        {isBusy && <Spin />}
      </Flex>
      {notice}
      {failed && <QueryResult query={failed}>{() => null}</QueryResult>}
      {sentences.length > SENTENCES_MAX && (
        <p className="bad-text">{t('phrases.tooMany', { count: SENTENCES_MAX })}</p>
      )}
      <ul className="phrase-trials" aria-live="polite">
        {heard.map(({ nodeId, result }) => (
          <li key={nodeId}>
            {t('common.nodeTitle', { node: nodeId.toUpperCase() })} ·{' '}
            {result === null
              ? t('speechTest.noAnswer')
              : t(result.isEmergency ? 'speechTest.emergency' : 'speechTest.routine', {
                  heard: result.heard,
                  ms: result.ms,
                })}
          </li>
        ))}
        {sentences.slice(0, SENTENCES_MAX).map(rowOf)}
      </ul>
      {children}
    </Card>
  );
}
