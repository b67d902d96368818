import { BreakGlassLimit } from '#appliance/key-vault/access/break-glass-limit.js';
import { reviewStatementOf } from '#cluster/contracts/key-vault.js';
import { cases } from '#test/support/cases.js';
import { findErrorCode } from '#test/support/error-code.js';

/** Each follows three accesses by li, whose grants are g1 to g3. */
type Step =
  | { readonly by: string }
  | { readonly event: object }
  | { readonly reviews: string; readonly signer?: string; readonly signed?: string };

const LI = { by: 'li' };
const REFUSED = 'VAULT_REFUSED';

cases(
  'after three break-glass accesses, the vault',
  async (steps: readonly Step[]) => {
    let notify: (event: object, wallMs: number) => void = () => undefined;
    const journal = {
      subscribe: (listener: typeof notify) => (notify = listener),
      append: (event: object) => notify(event, 7),
    };
    const findSigners = (
      statement: unknown,
      [approval]: readonly { signer?: string; statement: unknown }[],
    ) =>
      approval?.signer !== undefined && JSON.stringify(approval.statement) === JSON.stringify(statement)
        ? [{ accountId: approval.signer }]
        : [];
    const limit = new BreakGlassLimit(journal as never, { findSigners } as never);
    const codes = [];
    for (const [index, step] of [LI, LI, LI, ...steps].entries()) {
      const work = (): void => {
        if ('event' in step) journal.append(step.event);
        else if ('by' in step)
          limit.count({ grantId: `g${index + 1}`, requesterId: step.by, callId: 'c', grantSha256: '' });
        else {
          const statement = reviewStatementOf({
            grantId: step.signed ?? step.reviews,
            requesterId: 'li',
            callId: 'c',
            wallMs: 7,
          } as never);
          limit.review(step.reviews, { signer: step.signer, statement } as never);
        }
      };
      codes.push(await findErrorCode(work));
    }
    return [...codes.filter(Boolean), limit.limit, ...limit.unreviewed.map(({ grantId }) => grantId)].join(
      ' ',
    );
  },
  [
    ['refuses a fourth', [LI], `${REFUSED} 3 g1 g2 g3`],
    ["allows another person's", [{ by: 'wu' }], '3 g1 g2 g3 g4'],
    [
      'follows a new limit',
      [{ event: { type: 'breakGlassLimitSet', limit: 4 } }, LI, LI],
      `${REFUSED} 4 g1 g2 g3 g5`,
    ],
    ['frees none by other events of a grant', [{ event: { type: 'other', grantId: 'g1' } }], '3 g1 g2 g3'],
    ['allows one more after a review', [{ reviews: 'g2', signer: 'wu' }, LI, LI], `${REFUSED} 3 g1 g3 g5`],
    ["refuses the requester's own review", [{ reviews: 'g2', signer: 'li' }], `${REFUSED} 3 g1 g2 g3`],
    ['refuses a review without a pinned key', [{ reviews: 'g2' }], `${REFUSED} 3 g1 g2 g3`],
    [
      'refuses the review of another access',
      [{ reviews: 'g2', signer: 'wu', signed: 'g1' }],
      `${REFUSED} 3 g1 g2 g3`,
    ],
    ['ignores the review of an unknown access', [{ reviews: 'g9', signer: 'wu' }], '3 g1 g2 g3'],
  ],
);
