/** Edits what a step says: a sequence of prompts and values. */
import { ArrowUpOutlined, CaretRightOutlined, DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Select } from 'antd';
import type { ReactNode } from 'react';
import { CALL_VARIABLES, variablesSet } from '#cluster/rules/flows/model/flow-steps.ts';
import type { SayPart } from '#cluster/rules/flows/model/flow-types.ts';
import { DialogButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { CUSTOM_PREFIX } from '../../prompts/model/custom-prompt.ts';
import { PromptDialog } from '../../prompts/ui/prompt-dialog.tsx';
import { useEditor } from './editor-context.ts';
import { variableName } from './flow-texts.ts';
import { useSpeaker } from './use-speaker.ts';

const READINGS = ['date', 'time', 'number', 'digits', 'name'] as const;

/** Returns the variables that the call or any step of the flow sets, as options of a select. */
export function useVariableOptions(): { value: string; label: string }[] {
  const t = useTexts();
  const names = new Set([...CALL_VARIABLES, ...useEditor().flow.steps.flatMap(variablesSet)]);
  return [...names].map((value) => ({ value, label: variableName(t, value) }));
}

/** Chooses the way of reading that suits a variable. */
function readingOf(variable: string): SayPart {
  const [, field] = variable.split('.');
  if (field === undefined) return { kind: 'digits', variable };
  if (field === 'fee') return { kind: 'number', variable };
  return { kind: field === 'date' || field === 'time' ? field : 'name', variable };
}

/** Orders the hospital's own prompts first, then those written for flows. */
function usePromptOptions(): { value: string; label: string }[] {
  const { prompts, promptText } = useEditor();
  const rankOf = (id: string): number => (id.startsWith(CUSTOM_PREFIX) ? 0 : id.startsWith('ivr') ? 1 : 2);
  return [...new Set(prompts.filter(({ language }) => language !== 'music').map(({ name }) => name))]
    .filter((id) => !/^(number|wait)-\d+$/.test(id))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((value) => ({ value, label: promptText(value) }));
}

function PromptSelect(props: {
  readonly value: string | null;
  readonly choose: (part: SayPart) => void;
}): ReactNode {
  const t = useTexts();
  return (
    <Select<string | null>
      className="say-prompt"
      classNames={{ popup: { root: 'say-options' } }}
      aria-label={t(props.value === null ? 'flowField.addPrompt' : 'flowField.prompt')}
      placeholder={t('flowField.addPrompt')}
      showSearch={{ optionFilterProp: 'label' }}
      virtual={false}
      value={props.value}
      options={usePromptOptions()}
      onChange={(prompt) => {
        if (prompt !== null) props.choose({ kind: 'prompt', prompt });
      }}
    />
  );
}

function PartFields({
  part,
  put,
}: {
  readonly part: SayPart;
  readonly put: (part: SayPart) => void;
}): ReactNode {
  const t = useTexts();
  const variables = useVariableOptions();
  if (part.kind === 'prompt') return <PromptSelect value={part.prompt} choose={put} />;
  return (
    <>
      <Select
        aria-label={t('flowField.variable')}
        popupMatchSelectWidth={false}
        value={part.variable}
        options={variables}
        onChange={(variable) => {
          put(readingOf(variable));
        }}
      />
      <Select
        className="say-reading"
        aria-label={t('flowField.reading')}
        popupMatchSelectWidth={false}
        value={part.kind}
        options={codeOptions(t, 'flowReading', READINGS)}
        onChange={(kind) => {
          put({ ...part, kind });
        }}
      />
    </>
  );
}

export function SayField(props: {
  readonly say: readonly SayPart[];
  readonly change: (say: readonly SayPart[]) => void;
}): ReactNode {
  const { say, change } = props;
  const t = useTexts();
  const { mayChange } = useEditor();
  const speak = useSpeaker();
  const prompts = say.flatMap((part) => (part.kind === 'prompt' ? { kind: part.kind, id: part.prompt } : []));
  const add = (part: SayPart): void => {
    change([...say, part]);
  };
  return (
    <div className="say">
      {say.map((part, at) => (
        <div key={at} className="say-part">
          <PartFields
            part={part}
            put={(changed) => {
              change(say.with(at, changed));
            }}
          />
          <SmallButton
            type="text"
            icon={<ArrowUpOutlined />}
            aria-label={t('flowField.moveUp')}
            disabled={at === 0 || !mayChange}
            onClick={() => change(say.toSpliced(at, 1).toSpliced(at - 1, 0, part))}
          />
          <SmallButton
            type="text"
            icon={<DeleteOutlined />}
            aria-label={t('common.remove')}
            onClick={() => change(say.toSpliced(at, 1))}
          />
        </div>
      ))}
      {mayChange ? <PromptSelect value={null} choose={add} /> : null}
      <div className="flow-buttons">
        <SmallButton
          icon={<CaretRightOutlined />}
          disabled={prompts.length === 0}
          onClick={() => speak(prompts)}
        >
          {t('flowField.listen')}
        </SmallButton>
        <SmallButton icon={<PlusOutlined />} onClick={() => add(readingOf('caller'))}>
          {t('flowField.addValue')}
        </SmallButton>
        <DialogButton size="small" icon={<PlusOutlined />} label={t('flowField.newPrompt')}>
          {(close) => (
            <PromptDialog
              onClose={close}
              onSaved={(prompt) => {
                add({ kind: 'prompt', prompt });
                close();
              }}
            />
          )}
        </DialogButton>
      </div>
    </div>
  );
}
