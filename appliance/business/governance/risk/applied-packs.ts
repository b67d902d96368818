/** Reads the rule packs that apply. */
import type { Store } from '#cluster/store/store.js';
import { BUILT_IN_PACK, BUILT_IN_PACK_ID, type RulePack } from '#cluster/schema/risk.js';

export interface AppliedPack {
  readonly packId: string;
  readonly pack: RulePack;
  readonly isShadow: boolean;
  /** When the pack was approved or entered shadow mode. */
  readonly sinceWallMs: number;
}

export const ACTIVE_PACK_ID = `(SELECT pack_id FROM risk_packs WHERE state = 'approved' ORDER BY approved_wall_ms DESC LIMIT 1)`;

const APPLIED = `SELECT pack_id, state, pack, COALESCE(approved_wall_ms, shadow_wall_ms) AS since FROM risk_packs
  WHERE state = 'shadow' OR pack_id = ${ACTIVE_PACK_ID}`;
const BUILT_IN: AppliedPack = {
  packId: BUILT_IN_PACK_ID,
  pack: BUILT_IN_PACK,
  isShadow: false,
  sinceWallMs: 0,
};

/** Returns the active pack, followed by those in shadow mode. */
export async function readAppliedPacks(store: Store): Promise<readonly [AppliedPack, ...AppliedPack[]]> {
  const packs = (await store.readReplica([APPLIED])).map((row) => ({
    packId: row.pack_id,
    pack: JSON.parse(row.pack) as RulePack,
    isShadow: row.state === 'shadow',
    sinceWallMs: Number(row.since),
  }));
  return [packs.find(({ isShadow }) => !isShadow) ?? BUILT_IN, ...packs.filter(({ isShadow }) => isShadow)];
}
