/** Creates, imports, exports and deletes flows. Everything except an export changes only the draft. */
import { DownOutlined } from '@ant-design/icons';
import { Button, Dropdown } from 'antd';
import { useRef, type ReactNode } from 'react';
import type { Flow, Flows } from '#cluster/rules/flows/model/flow-types.ts';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.ts';
import { saveFile } from '#web-admin/ui/api.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { readFlowsFile } from './find-problems.ts';

export const EMPTY_FLOW: Flow = {
  id: 'flow-1',
  names: { zh: '新流程', en: 'New flow' },
  language: 'zh',
  start: 'start',
  steps: [],
};

export function FlowMenu(props: {
  readonly flow: Flow | undefined;
  readonly mayChange: boolean;
  /** A number leads to the flow, so it cannot be deleted. */
  readonly isInUse: boolean;
  readonly add: (flows: readonly Flow[]) => void;
  readonly remove: () => void;
  /** Receives the problems of an imported file, or undefined if it is valid. */
  readonly fail: (problems: readonly string[] | undefined) => void;
}): ReactNode {
  const { flow, mayChange, isInUse, add, remove, fail } = props;
  const { t, language } = useI18n();
  const picker = useRef<HTMLInputElement>(null);
  const open = flow === undefined ? [] : [flow];
  const exportFlow = (): void => {
    const config: Flows = { version: 1, flows: open };
    saveFile(new Blob([JSON.stringify(config, undefined, 2)]), `flow-${flow?.id ?? ''}.json`);
  };
  const importFile = async (file: File): Promise<void> => {
    const read = readFlowsFile(await file.text().catch(() => ''), language);
    fail('problems' in read ? read.problems : undefined);
    if ('flows' in read) add(read.flows);
  };
  const adding = (flows: readonly Flow[]) => () => {
    add(flows);
  };
  const exportItem = {
    key: 'export',
    label: t('flows.export'),
    disabled: flow === undefined,
    onClick: exportFlow,
  };
  const items = [
    { key: 'template', label: t('flows.fromTemplate'), onClick: adding([HOSPITAL_FLOW]) },
    { key: 'empty', label: t('flows.empty'), onClick: adding([EMPTY_FLOW]) },
    { key: 'duplicate', label: t('flows.duplicate'), disabled: flow === undefined, onClick: adding(open) },
    { type: 'divider' as const },
    { key: 'import', label: t('flows.import'), onClick: () => picker.current?.click() },
    exportItem,
    { type: 'divider' as const },
    {
      key: 'remove',
      label: t(isInUse ? 'flows.inUse' : 'flows.remove'),
      disabled: flow === undefined || isInUse,
      onClick: remove,
    },
  ];
  return (
    <>
      <Dropdown trigger={['click']} menu={{ items: mayChange ? items : [exportItem] }}>
        <Button icon={<DownOutlined aria-hidden="true" />} iconPlacement="end">
          {t('flows.manage')}
        </Button>
      </Dropdown>
      <input
        ref={picker}
        hidden
        type="file"
        accept=".json,application/json"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) void importFile(file);
          target.value = '';
        }}
      />
    </>
  );
}
