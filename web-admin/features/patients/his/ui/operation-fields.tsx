/** A card for each operation of a mapped interface: its request, a sample, and the fields of the catalogue. */
import { AutoComplete, Button, Card, Dropdown, Form, Input, InputNumber, Switch } from 'antd';
import { useState, type ReactNode } from 'react';
import {
  DAYS_AHEAD,
  DELETING_LISTS,
  fieldsOf,
  hasTotal,
  INTERVAL_SECONDS,
  isList,
  OPERATIONS,
  operationsOf,
  placeholdersOf,
  statusesOf,
  type OperationName,
} from '#cluster/schema/his-catalogue.ts';
import { needsOwner } from '#cluster/schema/his-keys.ts';
import type { MappedConfig } from '#cluster/schema/interfaces.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { WST846_ACTIONS } from '../model/wst846-preset.ts';
import type { Sample } from '../schemas.ts';
import { ConfigField, TemplateField } from './fields.tsx';
import { SamplePaths, SampleRecords, SampleRequest } from './mapping-sample.tsx';
import { ProfileButtons } from './profile-buttons.tsx';

interface Props {
  readonly kind: MappedConfig['kind'];
  readonly syntax: 'xml' | 'json' | 'sql';
}

interface CardProps extends Props {
  readonly index: number;
  readonly name: OperationName;
  readonly remove: () => void;
}

function OperationCard({ kind, syntax, index, name, remove }: CardProps): ReactNode {
  const { t, language } = useTranslator();
  const [sample, setSample] = useState<Sample>();
  const row = ['operations', index] as const;
  const fields = Object.entries(fieldsOf(name));
  const isPolled = OPERATIONS[name].mode === 'poll';
  const paths = sample?.paths.map(({ path }) => ({ value: path })) ?? [];
  return (
    <Card
      size="small"
      className="gap-below"
      title={t(`hisOperation.${name}`)}
      extra={<SmallButton onClick={remove}>{t('common.delete')}</SmallButton>}
    >
      <Field hidden name={[index, 'name']}>
        <Input />
      </Field>
      {isPolled ? <p className="hint">{t('polling.help')}</p> : null}
      {kind === 'soap' && <ConfigField row={row} name="action" />}
      {kind === 'http' && <ConfigField row={row} name="path" />}
      {kind !== 'push' && (
        <TemplateField
          name={[index, 'template']}
          label={t(`mappingTemplate.${syntax}`)}
          placeholders={placeholdersOf(kind, name)}
        />
      )}
      {kind !== 'sql' && fields.length > 0 && <ConfigField row={row} name="itemsPath" />}
      {hasTotal(kind, name) && <ConfigField row={row} name="totalPath" />}
      {isList(name) && <SampleRequest kind={kind} index={index} name={name} done={setSample} />}
      {sample && <SamplePaths sample={sample} />}
      {sample && <SampleRecords sample={sample} name={name} />}
      <div className="form-grid">
        {fields.map(([field, { isRequired = false, [language]: label }]) => (
          <Field
            key={field}
            name={[index, 'fields', field]}
            label={
              isRequired || (field === 'patientId' && needsOwner(name))
                ? label
                : t('mapping.optional', { label })
            }
          >
            <AutoComplete options={paths} />
          </Field>
        ))}
        {statusesOf(name).map((status) => (
          <TextField
            key={status}
            name={[index, 'statuses', status]}
            label={t('interfaces.codesOf', { status: codeText(t, 'mappedStatus', status) })}
          />
        ))}
        {fields.map(
          ([field, { codes, [language]: label }]) =>
            codes !== undefined && (
              <TextField
                key={field}
                name={[index, 'translations', field]}
                label={t('mapping.translation', { label })}
                placeholder={codes}
              />
            ),
        )}
        {isPolled || name === 'listSlots' ? (
          <Field
            name={[index, 'intervalSeconds']}
            label={t('polling.interval')}
            extra={isPolled ? undefined : t('polling.slotsHelp')}
          >
            <InputNumber precision={0} placeholder={isPolled ? String(INTERVAL_SECONDS) : ''} />
          </Field>
        ) : null}
        {name === 'pollPatients' && (
          <ConfigField row={row} name="daysBack">
            <InputNumber precision={0} />
          </ConfigField>
        )}
        {name === 'pollAppointments' && (
          <ConfigField row={row} name="daysAhead">
            <InputNumber precision={0} placeholder={String(DAYS_AHEAD)} />
          </ConfigField>
        )}
        {DELETING_LISTS.includes(name) && (
          <ConfigField row={row} name="cancelsByDeleting">
            <Switch />
          </ConfigField>
        )}
      </div>
    </Card>
  );
}

export function Operations({ kind, syntax }: Props): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance();
  const nameAt = (index: number) => form.getFieldValue(['operations', index, 'name']) as OperationName;
  const addUse = (name: OperationName): void => {
    const uses = (form.getFieldValue('uses') ?? []) as readonly string[];
    form.setFieldValue('uses', [...new Set(uses.concat(OPERATIONS[name].use ?? []))]);
  };
  return (
    <>
      <h2 className="form-heading">{t('interfaces.operations')}</h2>
      <p className="hint">
        {t(`mappingHelp.${syntax}`)} {t('mapping.constantHelp')}
      </p>
      <ProfileButtons kind={kind} />
      <Form.List name="operations">
        {(rows, { add, remove }) => {
          const items = operationsOf(kind)
            .filter((name) => kind === 'push' || rows.every((row) => nameAt(row.name) !== name))
            .map((name) => ({
              key: name,
              label: t(`hisOperation.${name}`),
              onClick: () => {
                add({ name, action: kind === 'soap' ? WST846_ACTIONS[name] : undefined });
                addUse(name);
              },
            }));
          return (
            <>
              {rows.map(({ key, name: index }) => (
                <OperationCard
                  key={`${key} ${nameAt(index)}`}
                  kind={kind}
                  syntax={syntax}
                  index={index}
                  name={nameAt(index)}
                  remove={() => remove(index)}
                />
              ))}
              <Dropdown trigger={['click']} disabled={items.length === 0} menu={{ items }}>
                <Button size="small">{t('interfaces.addOperation')}</Button>
              </Dropdown>
            </>
          );
        }}
      </Form.List>
    </>
  );
}
