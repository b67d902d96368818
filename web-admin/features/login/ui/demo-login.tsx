/** One-click login to the lab's demo accounts. */
import { Button, Typography } from 'antd';
import { useState, type ReactNode } from 'react';
import type { SessionView } from '../api.ts';
import type { DemoRole } from '../../../auth/model/roles.ts';
import { callApi } from '../../../ui/api.ts';
import { useSubmission } from '../../../ui/form-frame.tsx';
import { useTexts } from '../../../ui/i18n.tsx';

interface DemoLoginProps {
  readonly roles: readonly DemoRole[];
  readonly setSession: (session: SessionView) => void;
}

export function DemoLogin({ roles, setSession }: DemoLoginProps): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const [chosen, setChosen] = useState<DemoRole>();
  const logIn = (role: DemoRole): void => {
    if (isBusy) return;
    setChosen(role);
    send(() => callApi('POST /api/session/demo', { body: { role } }), setSession);
  };
  return (
    <>
      <Typography.Paragraph>{t('demo.intro')}</Typography.Paragraph>
      <div className="demo-accounts gap-below">
        {roles.map((role, index) => (
          <Button
            key={role}
            type={index === 0 ? 'primary' : 'default'}
            loading={isBusy && role === chosen}
            onClick={() => {
              logIn(role);
            }}
          >
            {t(`role.${role}`)}
          </Button>
        ))}
      </div>
      {notice}
      <p className="hint">{t('demo.approvals')}</p>
    </>
  );
}
