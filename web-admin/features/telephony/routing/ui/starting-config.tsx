/** Shows what the starting configuration would change, and applies it. */
import { useQueryClient } from '@tanstack/react-query';
import { Form } from 'antd';
import { useState, type ReactNode } from 'react';
import { RESERVED_KEYS } from '#cluster/rules/flows/model/flow-steps.ts';
import { CONCERNS } from '#cluster/rules/flows/model/starting-menu.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useConfirmLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { readActive } from './read-routing.ts';
import type { StartingPreview, StartingRequest } from '../schemas.ts';

/** Call control validates up to three configs, one after the other. */
const TIMEOUT_MS = 60_000;

function StartingDialog({
  preview,
  close,
}: {
  readonly preview: StartingPreview;
  readonly close: () => void;
}): ReactNode {
  const { version, addedKeys, movedKeys, menuNumber, isMenuUsed } = preview;
  const { t, language } = useI18n();
  const confirmLive = useConfirmLive('routing');
  const queryClient = useQueryClient();
  const options = namedOptions(useSite().directory.departments, language);
  const [form] = Form.useForm<Partial<StartingRequest>>();
  const hasMenu = Form.useWatch('hasMenu', form) === true;
  const apply = async ({ departments = {} }: Partial<StartingRequest>): Promise<void> => {
    await callApi(
      'POST /api/routing/starting-config',
      { body: { version, hasMenu, departments } },
      TIMEOUT_MS,
    );
    void queryClient.invalidateQueries();
    await confirmLive(callApi('GET /api/routing').then(readActive));
  };
  return (
    <FormFrame
      title={t('starting.title')}
      form={form}
      width={600}
      initial={{ hasMenu: !isMenuUsed, departments: preview.departments }}
      saveText={t('starting.apply')}
      send={apply}
      close={close}
    >
      <ul>
        {addedKeys.map((kind) => (
          <li key={kind}>{t(`starting.adds.${kind}`)}</li>
        ))}
        <li>{t('starting.phrases')}</li>
      </ul>
      {movedKeys
        .filter(({ from }) => hasMenu || from === RESERVED_KEYS.emergency)
        .map(({ from, to }) => (
          <Notice
            key={from}
            type="warning"
            title={to === null ? t('starting.removed', { from }) : t('starting.moved', { from, to })}
          />
        ))}
      {menuNumber !== null && (
        <CheckboxField name="hasMenu" label={t('starting.menu', { number: menuNumber })} />
      )}
      {(hasMenu || isMenuUsed) && (
        <>
          <p className="hint">{t('starting.menuHelp')}</p>
          {CONCERNS.map(({ id, key }) => (
            <SelectField
              key={id}
              name={['departments', id]}
              label={t(`starting.concern.${id}`, { key })}
              placeholder={t('starting.ownDepartment')}
              options={options}
            />
          ))}
        </>
      )}
    </FormFrame>
  );
}

export function StartingConfigButton(): ReactNode {
  const [preview, setPreview] = useState<StartingPreview>();
  const { isBusy, notice, send } = useSubmission();
  return (
    <>
      {notice}
      <ActionButton
        action="starting.title"
        loading={isBusy}
        onClick={() => send(() => callApi('GET /api/routing/starting-config'), setPreview)}
      />
      {preview !== undefined && <StartingDialog preview={preview} close={() => setPreview(undefined)} />}
    </>
  );
}
