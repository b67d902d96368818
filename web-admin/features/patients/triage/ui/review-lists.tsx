/** The cases, examples and phrases that a clinician reviews. */
import { useQueryClient } from '@tanstack/react-query';
import { Flex, Form, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type {
  Example,
  NewExample,
  TriageCase,
  TriageDraft,
} from '#appliance/business/patients/triage/schemas.ts';
import { TRIAGE_CATEGORIES } from '#cluster/rules/triage/model/triage-types.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { RadioField, SelectField, TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { listChanges, type Change } from '../model/compare-versions.ts';
import { ShortId } from '#web-admin/ui/short-id.tsx';

const PAGE_ROWS = 10;
const CHANGE_ELEMENTS = { added: 'mark', removed: 'del', kept: 'span' } as const;

const closeCase = (id: string) => callApi('DELETE /api/triage/cases/:id', { params: { id } });

export function useReload(): () => Promise<void> {
  const client = useQueryClient();
  return () => client.invalidateQueries({ queryKey: ['triage'] });
}

/** Saving an example also closes the case that it comes `from`. */
export function ExampleForm({
  from,
  close,
}: {
  readonly from?: TriageCase;
  readonly close: () => void;
}): ReactNode {
  const { t } = useTranslator();
  const reload = useReload();
  const [form] = Form.useForm<NewExample>();
  const isRoutine = Form.useWatch('verdict', form) === 'routine';
  const save = async (body: NewExample): Promise<void> => {
    await callApi('POST /api/triage/examples', { body });
    if (from !== undefined) await closeCase(from.id);
    await reload();
  };
  return (
    <FormFrame<NewExample>
      form={form}
      title={t('triage.add')}
      initial={{
        text: from?.text ?? '',
        verdict: from?.kind === 'falseAlarm' ? 'routine' : 'emergency',
        category: 'other',
      }}
      send={save}
      close={close}
    >
      <TextAreaField
        notBlank
        name="text"
        rows={3}
        label={t('triage.sentence')}
        extra={t('triage.sentenceHelp')}
      />
      <RadioField
        name="verdict"
        label={t('triage.verdict')}
        options={codeOptions(t, 'triageVerdict', ['emergency', 'routine'])}
      />
      <SelectField
        name="category"
        label={t('triage.category')}
        disabled={isRoutine}
        options={codeOptions(t, 'triageCategory', TRIAGE_CATEGORIES)}
      />
    </FormFrame>
  );
}

export function Cases(): ReactNode {
  const { t, dateTime, department } = useTranslator();
  const { account } = useSite();
  const query = useApi('GET /api/triage/cases');
  const { send } = useAction({ reload: query.refetch });
  const [used, setUsed] = useState<TriageCase>();
  return (
    <>
      <QueryTable<TriageCase>
        query={query}
        rowKey="id"
        pageSize={PAGE_ROWS}
        emptyText={t(account.departments.length === 0 ? 'triage.noDepartments' : 'triage.noCases')}
        columns={[
          column(t('common.type'), ({ kind }) => (
            <Tag color={kind === 'miss' ? 'red' : 'blue'}>{t(`triageCase.${kind}`)}</Tag>
          )),
          column(t('triage.words'), ({ text, contactId }) =>
            text === '' ? (
              <span className="hint">
                {t('triage.noWords')} <ShortId id={contactId} />
              </span>
            ) : (
              text.split('\n').map((line, at) => <div key={at}>{line}</div>)
            ),
          ),
          column(
            t('triage.source'),
            (one) => `${t(`triageChannel.${one.channel}`)} · ${department(one.department)}`,
          ),
          column(t('common.time'), ({ wallMs }) => dateTime(wallMs)),
          column(t('common.actions'), (one) => (
            <Flex gap="small">
              <SmallButton onClick={() => setUsed(one)}>{t('triage.use')}</SmallButton>
              <ConfirmButton
                size="small"
                label={t('common.close')}
                question={t('triage.closeSure')}
                onConfirm={() => send(() => closeCase(one.id))}
              />
            </Flex>
          )),
        ]}
      />
      {used && <ExampleForm from={used} close={() => setUsed(undefined)} />}
    </>
  );
}

export function Examples({ approved, draft }: TriageDraft): ReactNode {
  const { t } = useTranslator();
  const { send } = useAction({ reload: useReload() });
  return (
    <DataTable<Change<Example>>
      rows={listChanges(approved.examples, draft.examples)}
      rowKey={({ item, change }) => `${change} ${item.id}`}
      pageSize={PAGE_ROWS}
      emptyText={t('triage.noExamples')}
      columns={[
        column(t('triage.sentence'), ({ item, change }) =>
          change === 'removed' ? <del>{item.text}</del> : item.text,
        ),
        column(t('triage.verdict'), ({ item }) => t(`triageVerdict.${item.verdict}`)),
        column(
          t('triage.category'),
          ({ item }) => item.verdict === 'emergency' && t(`triageCategory.${item.category}`),
        ),
        column(t('common.state'), ({ change }) => t(`triageChange.${change}`)),
        column(
          t('common.actions'),
          ({ item: { id }, change }) =>
            change !== 'removed' && (
              <ConfirmButton
                size="small"
                label={t('common.remove')}
                question={t('triage.removeSure')}
                onConfirm={() => send(() => callApi('DELETE /api/triage/examples/:id', { params: { id } }))}
              />
            ),
        ),
      ]}
    />
  );
}

export function Phrases({ approved, draft }: TriageDraft): ReactNode {
  const { t } = useTranslator();
  return (
    <>
      <p className="hint">{t('triage.phrasesHelp')}</p>
      {(['keywords', 'exceptions', 'examples'] as const).map((list) => (
        <Flex key={list} wrap gap="2px 16px" className="gap-below">
          <b>{t(`rule.${list}`)}</b>
          {listChanges(
            approved.rules.flatMap((rule) => rule[list]),
            draft.rules.flatMap((rule) => rule[list]),
          ).map(({ item, change }, at) => {
            const Phrase = CHANGE_ELEMENTS[change];
            return <Phrase key={at}>{item}</Phrase>;
          })}
        </Flex>
      ))}
    </>
  );
}
