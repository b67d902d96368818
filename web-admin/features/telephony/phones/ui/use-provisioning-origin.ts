import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';

/** Returns the browser's origin, unless that is a tunnel which no phone can reach. */
export function useProvisioningOrigin(): string {
  const { ports } = useSite().settings;
  const address = useLivePart(({ snapshot }) => snapshot?.addresses[0]?.address);
  const isTunnel = ['localhost', '127.0.0.1'].includes(location.hostname);
  return isTunnel && address !== undefined ? `https://${address}:${String(ports['panel'])}` : location.origin;
}
