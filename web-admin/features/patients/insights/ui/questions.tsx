/** The unanswered questions, from which staff make articles and examples. */
import { keepPreviousData, useQueryClient } from '@tanstack/react-query';
import { App, Card } from 'antd';
import { useState, type ReactNode } from 'react';
import { useLocation } from 'wouter';
import { draftTextOf, EXAMPLE_AUTHORS } from '#appliance/business/patients/insights/model/insights.ts';
import type { UnansweredQuestion } from '#appliance/business/patients/insights/schemas.ts';
import { ARTICLE_EDITORS } from '#appliance/business/patients/knowledge/model/articles.ts';
import { SPECIALTIES } from '#cluster/rules/specialties/model/catalogue.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSettled } from '../../knowledge/ui/article-parts.tsx';

type Action = 'draftArticle' | 'addToArticle' | 'addToSpecialty';

interface Chosen {
  readonly action: Action;
  readonly question: UnansweredQuestion;
}

function ArticleField(): ReactNode {
  const { t } = useTranslator();
  const [typed, setTyped] = useState('');
  const { data } = useApi('POST /api/articles/search', {
    body: { text: useSettled(typed.trim().slice(0, 100)), isPublic: true },
    placeholderData: keepPreviousData,
  });
  return (
    <SelectField
      name="articleId"
      label={t('insights.article')}
      rules={[{ required: true }]}
      showSearch={{ filterOption: false, onSearch: setTyped }}
      options={(data?.articles ?? []).map(({ articleId, title }) => ({ value: articleId, label: title }))}
    />
  );
}

function DraftDialog({ action, question, close }: Chosen & { readonly close: () => void }): ReactNode {
  const { t, language } = useTranslator();
  const { message } = App.useApp();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const params = { questionKey: question.questionKey };
  const send = async ({
    code,
    ...body
  }: {
    text: string;
    articleId?: string;
    code?: string;
  }): Promise<void> => {
    if (code === undefined) {
      const saved = await callApi('POST /api/insights/questions/:questionKey/article', { params, body });
      if (action === 'draftArticle') navigate(`/knowledge/${saved.articleId}/${String(saved.versionId)}`);
      else void message.info(t('insights.articleExampleAdded'));
    } else {
      await callApi('POST /api/insights/questions/:questionKey/specialty', {
        params,
        body: { ...body, code },
      });
      void message.info(t('insights.specialtyExampleAdded'));
    }
    for (const queryKey of [['insights', 'questions'], ['articles'], ['specialties']])
      void client.invalidateQueries({ queryKey });
  };
  return (
    <FormFrame
      title={t(`insights.${action}`)}
      initial={{ text: draftTextOf(question.text) }}
      send={send}
      close={close}
    >
      <TextField
        name="text"
        label={t('insights.question')}
        extra={t('insights.textHelp')}
        maxLength={100}
        autoFocus
      />
      {action === 'addToArticle' && <ArticleField />}
      {action === 'addToSpecialty' && (
        <SelectField
          name="code"
          label={t('insights.specialty')}
          rules={[{ required: true }]}
          showSearch={{ optionFilterProp: 'label' }}
          options={SPECIALTIES.map((one) => ({ value: one.code, label: one[language] }))}
        />
      )}
    </FormFrame>
  );
}

export function Questions(): ReactNode {
  const { t, date } = useTranslator();
  const { account } = useSite();
  // Each read is audited, so the list is not reloaded unasked.
  const query = useApi('GET /api/insights/questions', { refetchOnWindowFocus: false });
  const [chosen, setChosen] = useState<Chosen>();
  const { send } = useAction();
  const dismiss = (questionKey: string): Promise<unknown> =>
    callApi('POST /api/insights/questions/:questionKey/dismissal', { params: { questionKey } }).finally(
      () => void query.refetch(),
    );
  const actionsFor = ({ kind }: UnansweredQuestion): readonly Action[] => [
    ...(kind !== 'specialty' && hasRole(account, ...ARTICLE_EDITORS)
      ? (['draftArticle', 'addToArticle'] as const)
      : []),
    ...((kind === 'specialty' || kind === 'request') && hasRole(account, ...EXAMPLE_AUTHORS)
      ? (['addToSpecialty'] as const)
      : []),
  ];
  return (
    <Card size="small" title={t('insights.questions')}>
      <p className="hint">{t('insights.questionsHelp')}</p>
      <QueryTable<UnansweredQuestion>
        query={query}
        emptyText={t('insights.noQuestions')}
        rowKey="questionKey"
        pageSize={10}
        columns={[
          column(t('insights.question'), 'text'),
          column(t('insights.missing'), ({ kind }) => t(`questionKind.${kind}`)),
          column(t('insights.contacts'), 'contacts'),
          column(t('insights.lastAsked'), ({ lastWallMs }) => date(lastWallMs), { width: 120 }),
          column(t('common.actions'), (question) => (
            <span className="row-acts">
              {actionsFor(question).map((action) => (
                <SmallButton key={action} onClick={() => setChosen({ action, question })}>
                  {t(`insights.${action}`)}
                </SmallButton>
              ))}
              <ConfirmButton
                size="small"
                label={t('common.delete')}
                question={t('insights.dismissSure')}
                onConfirm={() => send(() => dismiss(question.questionKey))}
              />
            </span>
          )),
        ]}
      />
      {chosen !== undefined && <DraftDialog {...chosen} close={() => setChosen(undefined)} />}
    </Card>
  );
}
