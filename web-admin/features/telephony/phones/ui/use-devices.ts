/** Queries and helpers that the pages for phones and trunks share. */
import { useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { Answers, Applied, DevicesView } from '../schemas.ts';
import { DEVICE_READERS } from '../model/roles.ts';

export type Phone = DevicesView['phones'][number];
export type Trunk = DevicesView['trunks'][number];

export const REFRESH_MS = 3000;

export function useDevices() {
  const enabled = hasRole(useSite().account, ...DEVICE_READERS);
  return useApi('GET /api/devices', { query: {}, enabled });
}

export function useDeviceStatus() {
  return useApi('GET /api/devices/status', {
    refetchInterval: REFRESH_MS,
    enabled: hasRole(useSite().account, ...DEVICE_READERS),
  });
}

/** Waits for a change and reports where it has been applied. Reloads even on failure, which may be a conflict. */
export function useSaving(): <T extends Applied>(work: Promise<T>) => Promise<T> {
  const t = useTexts();
  const { refresh } = useSite();
  const { message } = App.useApp();
  const client = useQueryClient();
  return async (work) => {
    const saved = await work.finally(() => {
      refresh();
      void client.invalidateQueries({ queryKey: ['devices'] });
    });
    const nodes = saved.pendingNodes.join(', ').toUpperCase();
    void (nodes === ''
      ? message.success(t('devices.saved'))
      : message.warning(t('devices.pending', { nodes }), 8));
    return saved;
  };
}

/** Returns a function that shows how a phone or carrier answered each node. */
export function useShowAnswers(): (answers: Answers) => void {
  const t = useTexts();
  const { message } = App.useApp();
  return (answers) => {
    if (answers.length === 0) void message.warning(t('devices.notRegistered'), 6);
    for (const { node, status, ms } of answers) {
      const values = { node: node.toUpperCase(), status, ms };
      if (status === 408 || status === 503) void message.error(t('devices.noAnswer', values), 6);
      else void (status < 300 ? message.success : message.warning)(t('devices.answered', values), 6);
    }
  };
}

/** Removes the fields that the user left empty, which the API expects to be absent. */
export function withoutEmpty<T extends object>(values: T): T {
  const isEmpty = (value: unknown): boolean =>
    (value ?? '') === '' || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(values).filter(([, value]) => !isEmpty(value))) as T;
}
