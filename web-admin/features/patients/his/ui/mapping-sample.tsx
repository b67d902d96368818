/** Fetches a masked sample for one operation, and shows its columns or paths and the records that would result. */
import { Button, Flex, Form, Input, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import { fieldsOf, OPERATIONS, type OperationName } from '#cluster/schema/his-catalogue.ts';
import type { MappedConfig } from '#cluster/schema/interfaces.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText, hasCodeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { findMappedField } from '../model/field-label.ts';
import { configOf, type FormValues } from '../model/form-values.ts';
import type { Sample } from '../schemas.ts';
import { Diagnosis } from './parts.tsx';

/** The members of a record that do not have the name of their field. */
const FIELD_OF_MEMBER: Readonly<Record<string, string>> = {
  startWallMs: 'start',
  endWallMs: 'end',
  wallMs: 'time',
  'department.code': 'departmentCode',
  'department.name': 'departmentName',
  departments: 'departmentName',
  title: 'name',
  instructions: 'text',
  isDeceased: 'deceased',
  isInpatient: 'class',
};

export function SampleRequest(props: {
  readonly kind: MappedConfig['kind'];
  readonly index: number;
  readonly name: OperationName;
  readonly done: (sample: Sample | undefined) => void;
}): ReactNode {
  const { kind, index, name, done } = props;
  const t = useTexts();
  const form = Form.useFormInstance<FormValues>();
  // The form is long, so the fixes are listed beside the button and not on their fields.
  const { isBusy, notice, send } = useSubmission();
  const [input, setInput] = useState('');
  const [answer, setAnswer] = useState('');
  const answerLabel = t(kind === 'sql' ? 'mapping.rows' : 'mapping.answer');
  const [key = 'message'] = OPERATIONS[name].takes ?? [];
  const take = (): void => {
    const body = {
      config: configOf(kind, form.getFieldsValue()),
      index,
      ...(input.trim() !== '' && { input }),
      ...(answer.trim() !== '' && { answer }),
    };
    done(undefined);
    send(() => callApi('POST /api/his/sample', { body }), done);
  };
  return (
    <>
      {kind !== 'push' && (
        <Input.TextArea
          rows={2}
          className="gap-below"
          aria-label={answerLabel}
          placeholder={answerLabel}
          spellCheck={false}
          value={answer}
          onChange={({ target }) => setAnswer(target.value)}
        />
      )}
      <Flex gap={8} className="gap-below">
        {hasCodeText('sampleInput', key) && (
          <Input.TextArea
            rows={kind === 'push' ? 3 : 1}
            aria-label={codeText(t, 'sampleInput', key)}
            placeholder={codeText(t, 'sampleInput', key)}
            spellCheck={false}
            value={input}
            onChange={({ target }) => setInput(target.value)}
          />
        )}
        <Button loading={isBusy} onClick={take}>
          {t('mapping.sample')}
        </Button>
      </Flex>
      {notice}
    </>
  );
}

export function SamplePaths({ sample: { problem, count, paths } }: { readonly sample: Sample }): ReactNode {
  const t = useTexts();
  if (problem !== null)
    return (
      <div className="gap-below" role="alert">
        <div className="bad-text">{t('mapping.noSample')}</div>
        <Diagnosis problem={problem} />
      </div>
    );
  return (
    <>
      <p className="hint">{t('mapping.sampleCount', { count })}</p>
      {count > 0 && (
        <DataTable<Sample['paths'][number]>
          className="gap-below"
          rowKey="path"
          rows={paths}
          columns={[
            column(t('mapping.path'), ({ path }) => <span className="code wrap-anywhere">{path}</span>),
            column(t('mapping.examples'), ({ examples }) => examples.join(' | ')),
          ]}
        />
      )}
    </>
  );
}

export function SampleRecords({
  sample,
  name,
}: {
  readonly sample: Sample;
  readonly name: OperationName;
}): ReactNode {
  const { t, language, minute } = useTranslator();
  const fields = fieldsOf(name);
  const textOf = (member: string, text = ''): string => {
    if (member === 'status') return codeText(t, 'mappedStatus', text);
    return hasCodeText('sampleValue', `${member}.${text}`)
      ? codeText(t, 'sampleValue', `${member}.${text}`)
      : text;
  };
  return (
    <ol className="sample-records">
      {sample.records.map(({ values, unusable, problem, sms }, index) => (
        <li key={index} className="gap-below">
          <Space wrap size={[16, 0]}>
            {values.map(({ name: member, text, wallMs }) => {
              const field = fields[FIELD_OF_MEMBER[member] ?? member];
              return (
                field && (
                  <span key={member}>
                    <span className="hint">{field[language]}</span>{' '}
                    {wallMs === undefined ? textOf(member, text) : minute(wallMs)}
                  </span>
                )
              );
            })}
            {values.length === 0 && <span>{t('mapping.leftOut')}</span>}
            {unusable.map((location) => (
              <span key={location} className="bad-text">
                {t('mapping.unusable', { label: findMappedField(location)?.field[language] ?? location })}
              </span>
            ))}
            {problem !== null && <span className="hint">{problem}</span>}
          </Space>
          {sms !== undefined && (
            <div>
              <span className="hint">{t('mapping.sms')}</span> <span lang="zh-CN">{sms}</span>
            </div>
          )}
        </li>
      ))}
    </ol>
  );
}
