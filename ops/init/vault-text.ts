/** The text that the `wardline vault` commands print. Pure. */
import { utcDayOf } from '#cluster/base/calendar.js';
import type { ApproverState, VaultKey, VaultStatus } from '#cluster/contracts/key-vault.js';
import type { CeremonyRecord, ConsoleStatus, JournalReport } from '#cluster/contracts/vault-console.js';

const DETAIL_LENGTH_MAX = 400;

/** Replaces control characters, with which an account name from the panel could forge a line on the terminal. */
function table(rows: readonly (readonly string[])[]): string {
  const clean = rows.map((row) => row.map((cell) => cell.replace(/\p{C}/gu, '?')));
  const widthOf = (column: number): number =>
    clean.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0);
  const widths = (clean[0] ?? []).map((_, column) => widthOf(column));
  return clean
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

function formatToken(token: VaultStatus['token']): string {
  if (token === null) return 'none';
  return `${token.label} (${token.model}${token.isSoftware ? ', a software key store and not an HSM' : ''})`;
}

export function formatKeys(keys: readonly VaultKey[]): string {
  return table([
    ['CLASS', 'PERIOD', 'FINGERPRINT', 'EXPIRES', 'KEPT UNTIL'],
    ...keys.map((key) => [
      key.retentionClass,
      key.period,
      key.fingerprint.toUpperCase(),
      utcDayOf(key.expiresWallMs),
      key.destroyedWallMs === null
        ? utcDayOf(key.destroyableWallMs)
        : `destroyed ${utcDayOf(key.destroyedWallMs)}`,
    ]),
  ]);
}

export function formatApprovers(approvers: readonly ApproverState[]): string {
  if (approvers.length === 0) return 'No credential is enrolled. Approvers enrol in the panel.';
  return table([
    ['FINGERPRINT', 'STATE', 'ACCOUNT', 'ACCOUNT ID', 'KIND', 'ENDORSED BY'],
    ...approvers.map(({ fingerprint, state, credential, endorsedBy }) => [
      fingerprint,
      state,
      credential.accountName,
      credential.accountId,
      credential.kind,
      endorsedBy.join(', '),
    ]),
  ]);
}

export function formatStatus(status: ConsoleStatus): string {
  const count = (state: ApproverState['state']): string =>
    `${String(status.approvers.filter((approver) => approver.state === state).length)} ${state}`;
  const retention = Object.entries(status.retentionYears).map(
    ([name, years]) => `${name} ${String(years)} years`,
  );
  const summary = table([
    ['Vault', status.vaultId],
    ['State', status.state],
    ['Token', formatToken(status.token)],
    ['Fingerprint', status.vaultFingerprint ?? 'none'],
    ['Other vault', status.peerFingerprint ?? 'not pinned'],
    ['Retention', retention.join(', ')],
    ['Approvers', `${count('pinned')}, ${count('pending')}`],
    ['Journal', `${String(status.journal.seq)} entries, head ${status.journal.hash}`],
    ...(status.hasWeakPin === true
      ? [['TO DO', 'the PIN could be guessed; choose Key vault > Change the PIN at the console']]
      : []),
    ...status.alarms.map(({ code, detail }) => ['ALARM', `${code}: ${detail}`]),
  ]);
  return status.keys.length === 0 ? summary : `${summary}\n\n${formatKeys(status.keys)}`;
}

export function formatCeremony(record: CeremonyRecord): string {
  return [
    'Key ceremony record',
    table([
      ['Site', record.siteId],
      ['Vault', record.vaultId],
      ['Time', new Date(record.wallMs).toISOString()],
      ['Token', formatToken(record.token)],
      ['Self-test', 'passed'],
      ['Vault fingerprint', record.vaultFingerprint],
    ]),
    table([
      ['CERTIFICATE', 'FINGERPRINT'],
      ...record.certificates.map(({ name, fingerprint }) => [name, fingerprint.toUpperCase()]),
    ]),
    formatKeys(record.keys),
    ...record.custodians.map((name) => `Signature of ${name}: ______________________________`),
  ].join('\n\n');
}

export function formatJournal({ entries, head, problem }: JournalReport): string {
  const lines = table(
    entries.map(({ seq, wallMs, event: { type, ...detail } }) => [
      String(seq),
      new Date(wallMs).toISOString(),
      type,
      Object.keys(detail).length === 0 ? '' : JSON.stringify(detail).slice(0, DETAIL_LENGTH_MAX),
    ]),
  );
  const verdict =
    problem === null
      ? `The hash chain is intact: ${String(head.seq)} entries, head ${head.hash}`
      : `The journal is DAMAGED: ${problem}`;
  return `${lines}\n${verdict}`.trimStart();
}
