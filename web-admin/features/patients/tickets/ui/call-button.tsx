import { PhoneOutlined } from '@ant-design/icons';
import { App, Button } from 'antd';
import { useState, type ReactNode } from 'react';
import { errorText } from '#web-admin/ui/error-text.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';

interface CallButtonProps {
  readonly label: string;
  readonly size?: 'small';
  readonly dial: () => Promise<{ readonly outcome: string }>;
}

/** Has the server dial a number that the user may only see masked, from the user's desk phone. */
export function CallButton({ label, size, dial }: CallButtonProps): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const isAtPhone = useSeatPart(() => true) === true;
  const [isBusy, setBusy] = useState(false);
  const call = async (): Promise<void> => {
    setBusy(true);
    try {
      const { outcome } = await dial();
      if (outcome === 'done') void message.success(t('tickets.dialling'));
      else void message.warning(codeText(t, 'seatOutcome', outcome));
    } catch (error) {
      void message.error(errorText(t, error));
    }
    setBusy(false);
  };
  return (
    <Button
      size={size}
      icon={<PhoneOutlined aria-hidden />}
      loading={isBusy}
      onClick={() => void (isAtPhone ? call() : message.warning(t('tickets.noSeat')))}
    >
      {label}
    </Button>
  );
}
