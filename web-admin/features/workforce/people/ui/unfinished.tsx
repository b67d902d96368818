/** Says who cannot work yet and which role must act. A security administrator creates the missing accounts here. */
import { Checkbox } from 'antd';
import { useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { Field } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { ActionButton } from '#web-admin/ui/page-action.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { Slip } from '../../../platform/accounts/schemas.ts';
import { SLIPS_TIMEOUT_MS, SlipsDialog } from '../../../platform/accounts/ui/slips.tsx';
import type { Agent } from '../model/people.ts';
import { mayEditAccounts } from './changes.ts';
import { useUnfinished } from './todo.tsx';

export function Unfinished({ reload }: { readonly reload: () => unknown }): ReactNode {
  const { t, department } = useTranslator();
  const { account: user, directory } = useSite();
  const { withoutAccount = [], withoutAgent = 0 } = useUnfinished((all) => all).data ?? {};
  // The list stays as the user has read it.
  const [shown, setShown] = useState<readonly Agent[]>();
  const [slips, setSlips] = useState<readonly Slip[]>();
  const waiting = directory.agents.filter(({ id }) => withoutAccount.includes(id));
  const create = (ids: readonly string[]): Promise<unknown> => {
    const agents = (shown ?? []).flatMap(({ id, revision }) => (ids.includes(id) ? { id, revision } : []));
    return callApi('POST /api/people/accounts', { body: { agents } }, SLIPS_TIMEOUT_MS)
      .then(setSlips)
      .finally(reload);
  };
  return (
    <>
      {withoutAccount.length > 0 && (
        <Notice
          type="warning"
          title={t('people.withoutAccount', { count: withoutAccount.length })}
          action={
            mayEditAccounts(user) && (
              <ActionButton
                action="people.createAccounts"
                disabled={waiting.length === 0}
                onClick={() => setShown(waiting)}
              />
            )
          }
        />
      )}
      {withoutAgent > 0 && (
        <Notice type="warning" title={t('people.withoutAgent', { count: withoutAgent })} />
      )}
      {shown !== undefined && (
        <FormFrame<{ readonly agents: string[] }>
          title={t('people.withoutAccount.todo')}
          width={760}
          saveText={t('people.createAccounts')}
          initial={{ agents: shown.map(({ id }) => id) }}
          send={({ agents }) => create(agents)}
          close={() => setShown(undefined)}
        >
          <p>{t('people.createAccountsHelp')}</p>
          <Field name="agents">
            <Checkbox.Group
              className="slip-group"
              options={shown.map(({ id, name, account, departments }) => ({
                value: id,
                label: [name, account, ...departments.map(department)].join(' · '),
              }))}
            />
          </Field>
        </FormFrame>
      )}
      {slips !== undefined && (
        <SlipsDialog kind="enrolment" slips={slips} close={() => setSlips(undefined)} />
      )}
    </>
  );
}
