import { confirmNewKeys, deleteReplacedTokens, needsNewKeys, restoreKeys } from '#ops/console/vault-keys.js';
import { cases } from '#test/support/cases.js';
import { NAME, openDialog } from './example-dialog.js';

interface Given {
  readonly state?: string;
  readonly answers: readonly string[];
  readonly listing?: string;
}

const WRONG_NAME = 'That is not its name';

function run(step: typeof restoreKeys | typeof deleteReplacedTokens, given: Given): Promise<string> {
  const {
    state = 'unsealed',
    answers,
    listing = 'pin\nreplaced-1\nreplaced-22\nreplaced-3.tar\nnot-replaced-4\ntokens\n',
  } = given;
  const { dialog, steps, finish } = openDialog(answers);
  const inFolder = async (...command: string[]) =>
    command[0] === 'ls' ? listing : steps.push(command.join(' '));
  const vault = async (method: string) => method === 'status' && { state };
  return finish(step(dialog, { vault, inFolder } as never));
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
  ([peerFingerprint, answer]: readonly [string | null, string]) => {
    const { dialog, finish } = openDialog([answer]);
    return finish(confirmNewKeys(dialog, { peerFingerprint } as never));
  },
  [
    ['warns that every recording is lost', [null, NAME], 'NO EARLIER RECORDING CAN BE PLAYED AGAIN'],
    ['asks to check the other vault', ['peer', NAME], 'ALL'],
    ["needs the machine's name", ['peer', 'yes'], `ALL, ${WRONG_NAME}`],
  ],
);

cases('deleting replaced tokens', (given: Given) => run(deleteReplacedTokens, given), [
  ['deletes only those', { answers: [NAME] }, 'rm -r -- "$@" replaced-1 replaced-22'],
  ["needs the machine's name", { answers: ['yes'] }, WRONG_NAME],
  [
    'needs an unlocked vault',
    { answers: [NAME], state: 'sealed' },
    'Unlock the vault first, to show that its token works',
  ],
  [
    'needs a vault with keys',
    { answers: [NAME], state: 'uninitialised' },
    'Unlock the vault first, to show that its token works',
  ],
  ['says if there is none', { answers: [NAME], listing: 'tokens\n' }, 'No replaced token is on this machine'],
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
