/** Counts the unseen outcomes of the user's requests for recordings. */
import { Badge } from 'antd';
import type { ReactNode } from 'react';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { useOutcomes } from '../../../platform/accounts/ui/use-outcomes.ts';
import { KINDS } from '../model/access-request.ts';

export function RecordingsBadge({ route }: FrameProps): ReactNode {
  const count = useOutcomes(
    'wardline.recordingOutcomes',
    (kind) => kind === KINDS.request,
    route === 'recordings',
  );
  return <Badge count={count} size="small" />;
}
