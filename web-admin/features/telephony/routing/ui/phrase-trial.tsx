/** What the keyword rules make of a sentence, and of their saved examples. */
import { Alert, Tag } from 'antd';
import { useMemo, type ReactNode } from 'react';
import type { Triage } from '#cluster/rules/triage/model/triage-types.ts';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { checkExamples, splitAtHits, type KeywordRule, type Trial } from '../model/edit-phrases.ts';
import './phrases.css';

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

export function RuleOutcome({ trial, active, draft }: Versions & { readonly trial: Trial }): ReactNode {
  const { t } = useI18n();
  return (
    <>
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
    </>
  );
}

/** Checks the saved examples against the draft. */
export function Examples({ active, draft, readings }: Versions & { readonly readings: Readings }): ReactNode {
  const { t } = useI18n();
  const nameOf = useRuleName();
  const { count, wrong } = useMemo(
    () => checkExamples(active.keywords, draft.keywords, readings),
    [active.keywords, draft.keywords, readings],
  );
  if (count === 0) return null;
  return (
    <>
      <Alert
        showIcon
        type={wrong.length === 0 ? 'success' : 'warning'}
        title={t(wrong.length === 0 ? 'phrases.examplesRight' : 'phrases.examplesWrong', {
          count,
          wrong: wrong.length,
        })}
      />
      <ul className="phrase-trials">
        {wrong.map((trial) => (
          <li key={`${trial.expected.id} ${trial.text}`}>
            <RuleOutcome trial={trial} active={active} draft={draft} />
            <div className="bad-text">{t('phrases.expected', { rule: nameOf(trial.expected) })}</div>
          </li>
        ))}
      </ul>
    </>
  );
}
