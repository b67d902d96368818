/** The properties of the selected step or, if there is none, of the flow. */
import { CopyOutlined, DeleteOutlined, FlagOutlined } from '@ant-design/icons';
import { Alert, Form, Input, Select } from 'antd';
import type { ReactNode } from 'react';
import { exitsOf } from '#cluster/rules/flows/model/flow-steps.ts';
import type { FlowStep } from '#cluster/rules/flows/model/flow-types.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { connect, copyStep, findStep, putStep, removeStep } from '../model/edit-flow.ts';
import { findFreePlace } from './auto-layout.ts';
import { useEditor } from './editor-context.ts';
import { stepName } from '../../routing/ui/flow-name.tsx';
import { exitName } from './flow-texts.ts';
import { StepFields, TextField } from './step-fields.tsx';
import { KINDS, StepIcon } from './step-kinds.tsx';

/** Connects an exit without dragging, to an existing step or a new one. */
function ExitField({ step, exit }: { readonly step: FlowStep; readonly exit: string }): ReactNode {
  const t = useTexts();
  const { flow, change, addStep, problems } = useEditor();
  const from = { stepId: step.id, exit };
  const isWrong = problems.some((problem) => problem.stepId === step.id && problem.exit === exit);
  const existing = flow.steps.map((one) => ({ value: one.id, label: stepName(t, one) }));
  // No step ID starts with "+".
  const fresh = KINDS.map((kind) => ({ value: `+${kind}`, label: `+ ${t(`flowKind.${kind}`)}` }));
  return (
    <label className="flow-exit">
      <span>{exitName(t, exit)}</span>
      <Select<string | undefined>
        allowClear
        showSearch={{ optionFilterProp: 'label' }}
        status={isWrong ? 'error' : ''}
        placeholder={t('flows.notConnected')}
        value={step.exits[exit]}
        options={[
          { label: t('flows.existingStep'), options: existing },
          { label: t('flows.newStep'), options: fresh },
        ]}
        onChange={(to) => {
          const kind = KINDS.find((one) => `+${one}` === to);
          if (kind === undefined) change(connect(flow, from, to));
          else addStep(kind, { after: from });
        }}
      />
    </label>
  );
}

function StepActions({ step }: { readonly step: FlowStep }): ReactNode {
  const t = useTexts();
  const { flow, change, select, reveal } = useEditor();
  const duplicate = (): void => {
    const copy = copyStep(flow, step, findFreePlace(flow, step, step.position ?? { x: 0, y: 0 }));
    change(putStep(flow, copy));
    select(copy.id);
    reveal(copy.id);
  };
  return (
    <div className="flow-buttons gap-above">
      <SmallButton
        icon={<FlagOutlined />}
        disabled={flow.start === step.id}
        onClick={() => change({ ...flow, start: step.id })}
      >
        {t('flows.makeStart')}
      </SmallButton>
      <SmallButton icon={<CopyOutlined />} onClick={duplicate}>
        {t('flows.duplicateStep')}
      </SmallButton>
      <SmallButton icon={<DeleteOutlined />} onClick={() => change(removeStep(flow, step.id))}>
        {t('common.delete')}
      </SmallButton>
    </div>
  );
}

function StepProperties({ step }: { readonly step: FlowStep }): ReactNode {
  const t = useTexts();
  const { problems, mayChange } = useEditor();
  const own = problems.filter(({ stepId, field }) => stepId === step.id && field === undefined);
  const exits = exitsOf(step);
  return (
    <>
      <h2 className="flow-kind">
        <StepIcon kind={step.kind} /> {t(`flowKind.${step.kind}`)}
      </h2>
      <p className="hint">{t(`flowHelp.${step.kind}`)}</p>
      <TextField step={step} name="name" placeholder={stepName(t, { id: step.id })} />
      <StepFields step={step} />
      {exits.length === 0 ? null : <h3>{t('flows.exits')}</h3>}
      {exits.map((exit) => (
        <ExitField key={exit} step={step} exit={exit} />
      ))}
      {own.length === 0 ? null : (
        <Alert
          type="error"
          role="status"
          className="gap-above"
          title={own.map(({ text }) => (
            <div key={text}>{text}</div>
          ))}
        />
      )}
      {mayChange ? <StepActions step={step} /> : null}
    </>
  );
}

function FlowProperties(): ReactNode {
  const t = useTexts();
  const { flow, change } = useEditor();
  const languages = ['zh', 'en'] as const;
  return (
    <>
      <p className="hint">{t('flows.selectHelp')}</p>
      {languages.map((language) => (
        <Form.Item
          key={language}
          label={t(`flows.name.${language}`)}
          htmlFor={`flow-name-${language}`}
          validateStatus={flow.names[language] === '' ? 'error' : ''}
        >
          <Input
            id={`flow-name-${language}`}
            maxLength={64}
            value={flow.names[language]}
            onChange={({ target }) => {
              change({ ...flow, names: { ...flow.names, [language]: target.value } }, `name ${language}`);
            }}
          />
        </Form.Item>
      ))}
      <Form.Item label={t('flows.language')} htmlFor="flow-language">
        <Select
          id="flow-language"
          value={flow.language}
          options={codeOptions(t, 'flows.language', languages)}
          onChange={(language) => {
            change({ ...flow, language });
          }}
        />
      </Form.Item>
      <p className="hint">{t('flows.reserved')}</p>
    </>
  );
}

export function Properties(): ReactNode {
  const { flow, selectedId, mayChange } = useEditor();
  const step = findStep(flow, selectedId);
  return (
    <Form layout="vertical" disabled={!mayChange} className="flow-form">
      {step === undefined ? <FlowProperties /> : <StepProperties key={step.id} step={step} />}
    </Form>
  );
}
