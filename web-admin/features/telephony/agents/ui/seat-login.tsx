/** Logs the agent in at a phone. The panel's login is enough, so no PIN is asked. */
import { Card, Form } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SubmitButton } from '#web-admin/ui/buttons.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useLive } from '#web-admin/ui/live.ts';
import { findDeskSeatId, rememberDeskSeat, takeNewLogin } from '#web-admin/ui/own-phone.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface LoginValues {
  readonly seatId: string;
}

export function SeatLogin(): ReactNode {
  const { t, agent } = useTranslator();
  const seats = useLive().snapshot?.seats ?? [];
  const [form] = Form.useForm<LoginValues>();
  const { isBusy, notice, send } = useSubmission({ form });
  const desk = seats.find(({ seatId }) => seatId === findDeskSeatId());
  const { account, directory } = useSite();
  const usualId = directory.agents.find((one) => one.account?.toLowerCase() === account.name)?.seatId;
  const usual = directory.seats.find(({ id }) => id === usualId);
  const isDeskFree = desk?.isReachable === true && desk.agentId === null;
  useEffect(() => {
    if (takeNewLogin() && isDeskFree) form.submit();
  }, [form, isDeskFree]);
  const logIn = ({ seatId }: LoginValues): void => {
    send(
      () => callApi('POST /api/seat', { body: { kind: 'login', seatId } }),
      ({ outcome }) => {
        if (outcome === 'loginOk') rememberDeskSeat(seatId);
        else form.setFields([{ name: 'seatId', errors: [codeText(t, 'seatOutcome', outcome)] }]);
      },
    );
  };
  // Include phones where another agent is still logged in. As at the phone, a login replaces an agent who is not ready.
  const phones = seats.map(({ seatId, extension, state, isReachable, agentId }) => ({
    value: seatId,
    label: [
      extension,
      ...(agentId === null
        ? []
        : [
            t(state === 'notReady' ? 'seatPage.stillIn' : 'seatPage.worksThere', {
              name: agent(agentId),
            }),
          ]),
      ...(isReachable ? [] : [t('seatState.unreachable')]),
    ].join(' · '),
  }));
  return (
    <Card className="seat-login" title={t('seatPage.where')}>
      <Form
        form={form}
        layout="vertical"
        requiredMark={false}
        initialValues={{ seatId: desk?.seatId ?? usual?.id }}
        onFinish={logIn}
      >
        <SelectField
          name="seatId"
          label={t('staff.phone')}
          extra={t('seatPage.whereHelp')}
          required
          autoFocus
          showSearch={{ optionFilterProp: 'label' }}
          options={phones}
        />
        {notice}
        <SubmitButton size="large" block loading={isBusy}>
          {t('seatPage.login')}
        </SubmitButton>
      </Form>
    </Card>
  );
}
