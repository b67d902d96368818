import type { BackupInfo } from '#ops/backup/contract.js';
import { decideKept } from '#ops/backup/decide-kept.js';
import { assert, spec } from '#test/support/spec.js';

function backupAt(time: string, more: Partial<BackupInfo> = {}): BackupInfo {
  const wallMs = Date.parse(`${time}:00Z`);
  return {
    backupId: time.replaceAll('-', ''),
    origin: 'scheduled',
    createdWallMs: wallMs,
    addedWallMs: wallMs,
    release: '0.1.0',
    keyId: 'own',
    calls: 0,
    bytes: 0,
    sha256: '',
    ...more,
  };
}

function keptOf(backups: readonly BackupInfo[], keyId: string | undefined): readonly string[] {
  return decideKept(backups, { keepDays: 2, keepMonths: 2, keyId }).map(({ backupId }) => backupId);
}

spec('backup retention', (it) => {
  it('keeps the newest backup of each day and month, and all of the last hours', () => {
    const times = [
      '03-20T18',
      '03-20T17',
      '03-20T01',
      '03-10T01',
      '03-09T01',
      '02-28T01',
      '02-27T01',
      '01-31T01',
    ];
    assert.equal(
      keptOf(
        times.map((time) => backupAt(`2026-${time}`)),
        'own',
      ),
      ['20260320T18', '20260320T17', '20260310T01', '20260228T01'],
    );
  });

  it('lets no backup that was made under a wrong clock displace another', () => {
    const backups = [
      ...['2046-04-01T01', '2046-03-21T01', '2026-03-20T01', '2026-03-19T01'].map((time) => backupAt(time)),
      backupAt('2026-03-01T01', { origin: 'safety' }),
    ];
    const nowWallMs = Date.parse('2026-03-22T00:00Z');
    assert.equal(decideKept(backups, { keepDays: 2, keepMonths: 2, keyId: 'own', nowWallMs }), backups);
  });

  it('keeps safety backups for 30 days, and those of a lost store for a year', () => {
    const backups = [
      backupAt('2026-03-20T01'),
      backupAt('2026-03-01T01', { origin: 'safety' }),
      backupAt('2026-02-01T01', { origin: 'safety' }),
      backupAt('2025-06-01T01', { keyId: 'former' }),
      backupAt('2025-01-01T01', { keyId: 'former' }),
    ];
    assert.equal(keptOf(backups, 'own'), ['20260320T01', '20260301T01', '20250601T01']);
    assert.is(keptOf(backups, undefined).length, 5, 'an empty store deletes nothing');
  });

  it('keeps the monthly backups of a key that a writer of the store has marked as foreign', () => {
    const backups = [backupAt('2026-03-20T01'), backupAt('2024-06-01T01', { keyId: 'former' })];
    assert.equal(decideKept(backups, { keepDays: 2, keepMonths: 36, keyId: 'own' }), backups);
  });
});
