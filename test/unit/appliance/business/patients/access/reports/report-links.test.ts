import { createLink, findLink } from '#appliance/business/patients/access/reports/report-links.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Statement } from '#cluster/store/store-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';

const LINK = { patientRef: 'p', number: '138' };

cases(
  'a link to reports',
  async ({ afterMs = 0, token, forgery }: { afterMs?: number; token?: string; forgery?: Statement }, t) => {
    const context = await openTableContext(t, ['report_links']);
    const created = await createLink(context, 'call', LINK);
    if (forgery !== undefined) await context.store.write([forgery]);
    context.clock.jumpWall(afterMs);
    const found = await findLink(context, token ?? created);
    return found && { patientRef: found.patientRef, number: found.number };
  },
  [
    ['is valid for 30 minutes', { afterMs: 1_799_999 }, LINK],
    ['expires then', { afterMs: 1_800_000 }, undefined],
    ['cannot be invented', { token: 'other' }, undefined],
    [
      'cannot be prolonged in the store',
      { afterMs: 1_800_000, forgery: ['UPDATE report_links SET expires_wall_ms = 9e12'] },
      undefined,
    ],
    [
      'cannot get another token in the store',
      { token: 'other', forgery: ['UPDATE report_links SET token_hash = ?', sha256Of('other')] },
      undefined,
    ],
  ],
);

cases(
  'the token of a second link',
  async (
    { callId = 'call', afterMs = 0, ...link }: Partial<typeof LINK> & { callId?: string; afterMs?: number },
    t,
  ) => {
    const context = await openTableContext(t, ['report_links']);
    const first = await createLink(context, 'call', LINK);
    context.clock.jumpWall(afterMs);
    const second = await createLink(context, callId, { ...LINK, ...link });
    return [second === first, /^[\w-]{20}$/.test(second)];
  },
  [
    ['is the same if the contact asks again', { afterMs: 60_000 }, [true, true]],
    ['differs half an hour later', { afterMs: 1_800_000 }, [false, true]],
    ['differs for another contact', { callId: 'other' }, [false, true]],
    ['differs for another patient', { patientRef: 'q' }, [false, true]],
    ['differs for another number', { number: '139' }, [false, true]],
  ],
);
