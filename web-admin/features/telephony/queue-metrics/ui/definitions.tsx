/** Explains how the queue metrics are calculated. */
import { QuestionCircleOutlined } from '@ant-design/icons';
import { Button, Modal } from 'antd';
import { useState, type ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { FactList } from '#web-admin/ui/layout.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { SHORT_ABANDON_SECONDS } from '#appliance/business/telephony/queue-metrics/model/queue-metrics.ts';

const METRICS = [
  'offered',
  'abandoned',
  'serviceLevel',
  'abandonment',
  'asa',
  'longestWait',
  'other',
] as const;

export function DefinitionsButton(): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const [isOpen, setOpen] = useState(false);
  const items = METRICS.map((name) => ({
    label: t(`metric.${name}`),
    children: t(`metricHelp.${name}`, { seconds: SHORT_ABANDON_SECONDS }),
  }));
  return (
    <>
      <Button icon={<QuestionCircleOutlined />} onClick={() => setOpen(true)}>
        {t('today.definitions')}
      </Button>
      <Modal
        open={isOpen}
        title={t('today.definitions')}
        width={780}
        footer={null}
        onCancel={() => setOpen(false)}
      >
        <p>{t('today.definitionsIntro', { zone })}</p>
        <FactList bordered items={items} />
      </Modal>
    </>
  );
}
