/** Dialog for editing one rule. The routing page puts it into the draft, and a department's page activates it. */
import { Button, Form, InputNumber, Select } from 'antd';
import { useEffect, type ReactNode } from 'react';
import type { Routing } from '#cluster/schema/routing.ts';
import {
  CheckboxField,
  Field,
  IntegerField,
  SelectField,
  SwitchField,
  TextAreaField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { readPhraseValues, toPhraseValues } from '../model/edit-phrases.ts';
import {
  completeRow,
  nextRuleId,
  type Row,
  type RowProblem,
  type RuleSection,
} from '../model/edit-routing.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { fixText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useFlowNames } from './flow-name.tsx';

/** Mirrors the schema (cluster/schema/routing.ts), so that most mistakes are shown while typing. */
const NUMBER = /^(\+\d{3,15}|\+\d{1,14}\*|\d{2,15}|\d{1,14}\*|\+?\*)$/;

type Values = Readonly<Record<string, unknown>>;

function DepartmentSelect(props: {
  readonly name: string | readonly string[];
  readonly label: TextKey;
  readonly routing: Routing;
  readonly isNeeded?: boolean;
  /** Placeholder that explains what an empty selection means. */
  readonly none?: TextKey;
}): ReactNode {
  const { name, label, routing, isNeeded = false, none = 'rule.everywhere' } = props;
  const { t, language } = useI18n();
  return (
    <SelectField
      name={typeof name === 'string' ? name : [...name]}
      label={t(label)}
      required={isNeeded}
      allowClear={!isNeeded}
      {...(isNeeded ? {} : { placeholder: t(none) })}
      options={namedOptions(routing.departments, language)}
    />
  );
}

function NumberField({ label, taken }: { readonly label: TextKey; readonly taken: ReadonlySet<string> }) {
  const t = useTexts();
  return (
    <TextField
      name="number"
      label={t(label)}
      extra={t('rule.numberHelp')}
      rules={[
        { required: true, pattern: NUMBER, message: t('rule.numberHelp') },
        {
          validator: (_, value: string) =>
            taken.has(value) ? Promise.reject(new Error(t('rule.numberTaken'))) : Promise.resolve(),
        },
      ]}
      maxLength={17}
      autoComplete="off"
    />
  );
}

function PriorityField(props: { readonly name?: readonly string[]; readonly help?: TextKey }): ReactNode {
  const { name = ['priority'], help = 'rule.priorityHelp' } = props;
  const t = useTexts();
  return <IntegerField name={[...name]} label={t('rule.priority')} extra={t(help)} min={0} max={9} />;
}

function SkillsField({ name = ['skills'] }: { readonly name?: readonly string[] }): ReactNode {
  const { t, skill } = useTranslator();
  const { directory } = useSite();
  const skills = new Set([...directory.seats, ...directory.agents].flatMap((one) => one.skills));
  return (
    <SelectField
      name={[...name]}
      label={t('staff.skills')}
      extra={t('staff.skillsHelp')}
      mode="tags"
      options={[...skills].map((value) => ({ value, label: skill(value) }))}
    />
  );
}

function FlowField(): ReactNode {
  const { t, language } = useI18n();
  const flows = useFlowNames();
  const isEmergency = Form.useWatch<boolean | undefined>('isEmergency') === true;
  return (
    <Field
      name="flowId"
      label={t('rule.flow')}
      extra={t('rule.flowHelp')}
      dependencies={['isEmergency']}
      rules={isEmergency ? [{ max: 0, message: t('rule.flowOfEmergency') }] : []}
    >
      <Select allowClear placeholder={t('rule.noFlow')} options={namedOptions(flows, language)} />
    </Field>
  );
}

function ActionFields({ routing }: { readonly routing: Routing }): ReactNode {
  const t = useTexts();
  const kinds = [
    ['emergency', 'rule.emergency'],
    ['callback', 'rule.callback'],
    ['department', 'rule.toDepartment'],
  ] as const;
  return (
    <>
      <SelectField
        name={['action', 'kind']}
        label={t('rule.action')}
        required
        options={kinds.map(([value, text]) => ({ value, label: t(text) }))}
      />
      <Form.Item noStyle dependencies={[['action', 'kind']]}>
        {({ getFieldValue }) =>
          getFieldValue(['action', 'kind']) === 'department' ? (
            <>
              <DepartmentSelect
                name={['action', 'departmentId']}
                label="rule.department"
                routing={routing}
                isNeeded
              />
              <PriorityField name={['action', 'priority']} />
              <SkillsField name={['action', 'skills']} />
            </>
          ) : null
        }
      </Form.Item>
    </>
  );
}

function PhraseFields({ routing }: { readonly routing: Routing }): ReactNode {
  const { t, language } = useI18n();
  const { dispositions } = useSite().directory;
  const isEmergency = Form.useWatch<string | undefined>(['action', 'kind']) === 'emergency';
  return (
    <div className="phrases">
      <div>
        {(['keywords', 'exceptions', 'examples'] as const).map((name) => (
          <TextAreaField
            key={name}
            name={name}
            label={t(`rule.${name}`)}
            extra={t(`rule.${name}Help`)}
            rules={[
              { required: name === 'keywords', whitespace: name === 'keywords', message: t('login.needed') },
            ]}
            rows={name === 'keywords' ? 6 : 3}
            spellCheck={false}
          />
        ))}
      </div>
      <div>
        <TextField name={['names', 'zh']} label={t('rule.nameZh')} maxLength={64} autoComplete="off" />
        <TextField name={['names', 'en']} label={t('rule.nameEn')} maxLength={64} autoComplete="off" />
        <ActionFields routing={routing} />
        {isEmergency ? null : (
          <CheckboxField
            name="isOnlyWhenAsked"
            extra={t('rule.onlyWhenAskedHelp')}
            label={t('phrases.whenAsked')}
          />
        )}
        <SelectField
          name="disposition"
          label={t('rule.disposition')}
          allowClear
          options={dispositions.map(({ code, names }) => ({ value: code, label: names[language] }))}
        />
        <Field name="confidenceMin" label={t('rule.confidence')} extra={t('rule.confidenceHelp')}>
          <InputNumber min={0} max={1} step={0.1} />
        </Field>
      </div>
    </div>
  );
}

function Fields(props: {
  readonly section: RuleSection;
  readonly routing: Routing;
  readonly taken: ReadonlySet<string>;
}): ReactNode {
  const { section, routing, taken } = props;
  const t = useTexts();
  const { directory } = useSite();
  switch (section) {
    case 'numbers':
      return (
        <>
          <NumberField label="rule.dialled" taken={taken} />
          <DepartmentSelect name="departmentId" label="rule.department" routing={routing} isNeeded />
          <FlowField />
          <SwitchField name="isEmergency" label={t('rule.emergency')} />
          <PriorityField />
          <SkillsField />
        </>
      );
    case 'callers':
      return (
        <>
          <NumberField label="rule.caller" taken={taken} />
          <PriorityField help="rule.callerPriorityHelp" />
          <DepartmentSelect
            name="departmentId"
            label="rule.department"
            routing={routing}
            none="rule.asDialled"
          />
        </>
      );
    case 'dtmf':
      return (
        <>
          <TextField
            name="key"
            label={t('rule.key')}
            rules={[{ required: true, pattern: /^[0-9*#]$/, message: t('rule.keyHelp') }]}
            maxLength={1}
            className="input-short"
            autoComplete="off"
          />
          <DepartmentSelect name="departmentId" label="rule.waitsFor" routing={routing} />
          <ActionFields routing={routing} />
        </>
      );
    case 'keywords':
      return <PhraseFields routing={routing} />;
    case 'outbound':
      return (
        <>
          <NumberField label="rule.external" taken={taken} />
          <SelectField
            name="trunkIds"
            label={t('rule.trunks')}
            extra={t('rule.trunksHelp')}
            mode="multiple"
            placeholder={t('rule.forbidden')}
            options={directory.trunks.map(({ id, name }) => ({ value: id, label: name ?? id }))}
          />
        </>
      );
  }
}

const NEW_ROWS: Readonly<Record<RuleSection, Values>> = {
  numbers: { priority: 0, skills: [], isEmergency: false },
  callers: { priority: 1 },
  dtmf: { action: { kind: 'department' } },
  keywords: { action: { kind: 'emergency' }, confidenceMin: 0.5 },
  outbound: {},
};

/** A list of phrases is one text in the form. */
function formFieldOf(name: RowProblem['name']): RowProblem['name'] {
  return typeof name[1] === 'number' ? name.slice(0, 1) : name;
}

function numbersOf(routing: Routing, section: RuleSection): readonly string[] {
  return section === 'numbers' || section === 'callers' || section === 'outbound'
    ? routing[section].map(({ number }) => number)
    : [];
}

export function RuleForm(props: {
  readonly section: RuleSection;
  readonly routing: Routing;
  /** Index of the rule; undefined for a new one. */
  readonly at: number | undefined;
  readonly preset?: Values;
  readonly problems: readonly RowProblem[];
  readonly isLive?: boolean;
  readonly put: (row: object) => unknown;
  readonly remove: () => unknown;
  readonly close: () => void;
}): ReactNode {
  const { section, routing, at, preset, problems, isLive = false, put, remove, close } = props;
  const { t, language } = useI18n();
  const [form] = Form.useForm<Values>();
  const row: Row | undefined = at === undefined ? undefined : routing[section][at];
  const taken = new Set(numbersOf(routing, section).filter((_, index) => index !== at));
  const [toForm, toRow] = section === 'keywords' ? [toPhraseValues, readPhraseValues] : [];
  const removal = useAction();
  const removeRule = (): void => removal.send(() => Promise.resolve(remove()), close);
  const initial = { ...(row ?? NEW_ROWS[section]), ...preset };
  const id = row?.id ?? preset?.['id'] ?? nextRuleId(routing, section);
  useEffect(() => {
    form.setFields(
      problems.map(({ name, ...fix }) => ({
        name: [...formFieldOf(name)],
        errors: [fixText(language, fix)],
      })),
    );
    // Show the problems only when the dialog opens, because later input may have fixed them.
  }, []);
  return (
    <FormFrame<Values>
      title={t(row === undefined ? 'rule.new' : 'rule.change')}
      form={form}
      initial={toForm?.(initial) ?? initial}
      width={section === 'keywords' ? 880 : 520}
      send={(values) => Promise.resolve(put(completeRow(section, { ...(toRow?.(values) ?? values), id })))}
      close={close}
      saveText={t(isLive ? 'rollout.save' : 'rule.keep')}
      extra={
        row === undefined ? null : isLive ? (
          <ConfirmButton
            danger
            className="left-act"
            loading={removal.isBusy}
            label={t('common.delete')}
            question={t('rule.deleteSure')}
            onConfirm={removeRule}
          />
        ) : (
          <Button danger className="left-act" onClick={removeRule}>
            {t('common.delete')}
          </Button>
        )
      }
    >
      <Fields section={section} routing={routing} taken={taken} />
    </FormFrame>
  );
}
