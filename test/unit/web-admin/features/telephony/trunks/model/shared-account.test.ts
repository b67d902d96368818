import { cases } from '#test/support/cases.js';
import { mayKeepOneRegistration } from '#web-admin/features/telephony/trunks/model/shared-account.js';

const alone = (homeNodeId: string) => ({ homeNodeId, isRegistered: true, listsOthers: false });
const [A, B] = [alone('a'), alone('b')];

cases<readonly Parameters<typeof mayKeepOneRegistration>[0][number]['registrations'][]>(
  'whether a carrier may keep one registration',
  (nodes) => mayKeepOneRegistration(nodes.map((registrations) => ({ registrations }))),
  [
    ['each node is listed alone', [[A], [B]], true],
    ['one node holds both addresses, and each is listed alone', [[], [A, B]], true],
    ['the later response lists both', [[A], [{ ...B, listsOthers: true }]], false],
    ['a dedicated line', [[A], []], false],
    ["both nodes report a dedicated line's registration while it moves", [[A], [A]], false],
    ['one registration is refused, which has its own alarm', [[A], [{ ...B, isRegistered: false }]], false],
    [
      'the partner runs a release that does not tell',
      [[A], [{ homeNodeId: 'b', isRegistered: true }]],
      false,
    ],
  ],
);
