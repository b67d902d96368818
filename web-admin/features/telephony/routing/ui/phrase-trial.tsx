/** Tries sentences and the saved examples against the draft. It runs in the browser, so no sentence is sent or stored. */
import { Alert, Card, Input, Tag } from 'antd';
import { useDeferredValue, useMemo, useState, type ReactNode } from 'react';
import type { Triage } from '#cluster/rules/triage/model/triage-types.ts';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import {
  checkExamples,
  splitAtHits,
  splitList,
  trySentence,
  type KeywordRule,
  type Trial,
} from '../model/edit-phrases.ts';

const SENTENCES_MAX = 200;

export function useRuleName(): (rule: Pick<KeywordRule, 'id' | 'names'>) => string {
  const { language } = useI18n();
  return ({ id, names }) => names?.[language] ?? id;
}

export function ActionTag(props: { readonly rule: KeywordRule; readonly routing: Routing }): ReactNode {
  const { t, language } = useI18n();
  const { action } = props.rule;
  if (action.kind === 'emergency') return <Tag color="red">{t('rule.emergency')}</Tag>;
  if (action.kind === 'callback') return <Tag>{t('rule.callback')}</Tag>;
  const department = props.routing.departments.find(({ id }) => id === action.departmentId);
  return <Tag color="blue">{department?.names[language] ?? action.departmentId}</Tag>;
}

function Outcome(props: { readonly result: Triage<KeywordRule>; readonly routing: Routing }): ReactNode {
  const { result, routing } = props;
  const { t } = useI18n();
  const nameOf = useRuleName();
  const [intent] = result.intents;
  if (result.category !== undefined && (result.source !== 'phrase' || !result.isEmergency))
    return (
      <>
        <Tag color={result.isEmergency ? 'red' : 'processing'}>
          {t(result.isEmergency ? 'rule.emergency' : 'phrases.unsure')}
        </Tag>{' '}
        {t('phrases.byPhrase', {
          rule: t(`triageCategory.${result.category}`),
          phrase: result.words.join(' '),
        })}
      </>
    );
  if (intent === undefined)
    return <Tag>{t(result.hits.length === 0 ? 'phrases.noIntent' : 'phrases.negated')}</Tag>;
  const values = { rule: nameOf(intent.rule), phrase: intent.phrase };
  return (
    <>
      <ActionTag rule={intent.rule} routing={routing} />{' '}
      {t(intent.phrase === '' ? 'phrases.byExample' : 'phrases.byPhrase', values)}
    </>
  );
}

interface Versions {
  readonly active: Routing;
  readonly draft: Routing;
}

function TrialRow(props: Versions & { readonly trial: Trial; readonly note?: string }): ReactNode {
  const { trial, active, draft, note } = props;
  const { t } = useI18n();
  return (
    <li>
      <div className="phrase-sentence">
        {splitAtHits(trial.text, trial.result.hits).map(({ text, hit }, at) => {
          if (hit === undefined) return text;
          return hit.isNegated ? <s key={at}>{text}</s> : <mark key={at}>{text}</mark>;
        })}
      </div>
      <div>
        <Outcome result={trial.result} routing={draft} />
      </div>
      {trial.before === undefined ? null : (
        <div className={trial.before.isEmergency && !trial.result.isEmergency ? 'bad-text' : 'hint'}>
          {t('phrases.before')} <Outcome result={trial.before} routing={active} />
        </div>
      )}
      {note === undefined ? null : <div className="bad-text">{note}</div>}
    </li>
  );
}

export function PhraseTrial(props: Versions & { readonly readings: Readings }): ReactNode {
  const { active, draft, readings } = props;
  const { t } = useI18n();
  const nameOf = useRuleName();
  const [typed, setTyped] = useState('');
  const sentences = splitList('examples', useDeferredValue(typed));
  const trials = sentences
    .slice(0, SENTENCES_MAX)
    .map((text) => trySentence(active.keywords, draft.keywords, text, readings));
  const { count, wrong } = useMemo(
    () => checkExamples(active.keywords, draft.keywords, readings),
    [active.keywords, draft.keywords, readings],
  );
  return (
    <Card size="small" title={<label htmlFor="phrase-trial">{t('phrases.try')}</label>}>
      <Input.TextArea
        id="phrase-trial"
        rows={4}
        spellCheck={false}
        autoComplete="off"
        placeholder={t('phrases.tryPlaceholder')}
        value={typed}
        onChange={({ target }) => {
          setTyped(target.value);
        }}
      />
      <p className="hint">{t('phrases.tryHelp')}</p>
      {sentences.length > SENTENCES_MAX ? (
        <p className="bad-text">{t('phrases.tooMany', { count: SENTENCES_MAX })}</p>
      ) : null}
      <ul className="phrase-trials" aria-live="polite">
        {trials.map((trial) => (
          <TrialRow key={trial.text} trial={trial} active={active} draft={draft} />
        ))}
      </ul>
      {count === 0 ? null : (
        <Alert
          showIcon
          type={wrong.length === 0 ? 'success' : 'warning'}
          title={t(wrong.length === 0 ? 'phrases.examplesRight' : 'phrases.examplesWrong', {
            count,
            wrong: wrong.length,
          })}
        />
      )}
      <ul className="phrase-trials">
        {wrong.map((trial) => (
          <TrialRow
            key={`${trial.expected.id} ${trial.text}`}
            trial={trial}
            active={active}
            draft={draft}
            note={t('phrases.expected', { rule: nameOf(trial.expected) })}
          />
        ))}
      </ul>
    </Card>
  );
}
