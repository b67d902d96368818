import { confirmNewKeys, deleteReplacedTokens, needsNewKeys, restoreKeys } from '#ops/console/vault-keys.js';
import { cases } from '#test/support/cases.js';
import { NAME, openDialog } from './example-dialog.js';

interface Given {
  readonly state?: string;
  readonly answers: readonly string[];
  readonly replacedTokens?: string;
}

const WRONG_NAME = 'That is not its name';

function run(step: typeof restoreKeys | typeof deleteReplacedTokens, given: Given): Promise<string> {
  const { state = 'unsealed', answers, replacedTokens } = given;
  const { dialog, steps, finish } = openDialog(answers);
  const vault = async (method: string) =>
    method === 'status' ? { state, replacedTokens } : steps.push(method);
  return finish(step(dialog, { vault } as never));
}

const STATUS = { primaryKeyLabels: ['sign', 'wrap'] };

cases(
  'a connected token needs new keys',
  ([labels, status]: readonly [string[], object | undefined]) => needsNewKeys(labels, status as never),
  [
    ["not if it has all of the vault's", [['other', 'wrap', 'sign'], STATUS], false],
    ['if it lacks one', [['sign'], STATUS], true],
    ['if it is empty', [[], STATUS], true],
    ['not if the vault has none yet', [[], { primaryKeyLabels: [] }], false],
    ['not if the vault does not respond', [[], undefined], false],
  ],
);

cases(
  'giving up the keys for new ones',
  ([peerFingerprint, answer, state = 'tokenMissing']: readonly [string | null, string, string?]) => {
    const { dialog, finish } = openDialog([answer]);
    return finish(confirmNewKeys(dialog, { peerFingerprint, state } as never));
  },
  [
    ['warns that every recording is lost', [null, NAME], 'NO EARLIER RECORDING CAN BE PLAYED AGAIN'],
    ['asks to check the other vault', ['peer', NAME, 'unsealed'], 'ALL'],
    [
      'is refused while the only token works',
      [null, NAME, 'unsealed'],
      'The present token works, and only it can decrypt the recordings',
    ],
    ["needs the machine's name", ['peer', 'yes'], `ALL, ${WRONG_NAME}`],
  ],
);

const UNUSED = { replacedTokens: 'unused', answers: [NAME, 'Li', 'Wu'] };

cases('deleting replaced tokens', (given: Given) => run(deleteReplacedTokens, given), [
  ['asks the vault', UNUSED, 'deleteReplacedTokens'],
  ["needs the machine's name", { ...UNUSED, answers: ['yes'] }, WRONG_NAME],
  [
    'needs an unlocked vault',
    { ...UNUSED, state: 'sealed' },
    'Unlock the vault first, to show that its token works',
  ],
  [
    'is refused while recordings may need one',
    { ...UNUSED, replacedTokens: 'needed' },
    'Recordings may still need a replaced token',
  ],
  ['says if there is none', { answers: [NAME] }, 'No replaced token is on this machine'],
]);

const THEN = 'wardline vault approvers list, wardline vault unlock';

cases('restoring the keys', (given: Given) => run(restoreKeys, given), [
  [
    'asks an empty vault only for the custodians',
    { state: 'uninitialised', answers: ['yes', 'Wu'] },
    `wardline vault restore, ${THEN}`,
  ],
  ['gives up no key by default', { answers: ['no', 'Li', 'Wu'] }, `wardline vault restore, ${THEN}`],
  [
    'gives up keys on request',
    { answers: ['yes', NAME, 'Li', 'Wu'] },
    `wardline vault restore --give-up-keys, ${THEN}`,
  ],
  ["needs the machine's name for that", { answers: ['yes', 'yes', 'Li', 'Wu'] }, WRONG_NAME],
]);
