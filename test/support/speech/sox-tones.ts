/** DTMF tones that sox generates, as 8 kHz mu-law, so that the detector is not tested against our own generator. */
import { execFileSync } from 'node:child_process';

export interface ToneShape {
  readonly toneMs?: number;
  readonly pauseMs?: number;
  /** The level of the row tone. */
  readonly dbm0?: number;
  /** How much louder the column tone is. */
  readonly twistDb?: number;
  /** Multiplies both frequencies. */
  readonly detune?: number;
}

const KEYS = '123A456B789C*0#D';
const ROWS_HZ = [697, 770, 852, 941];
const COLUMNS_HZ = [1209, 1336, 1477, 1633];
/** The level of a full-scale sine wave (ITU-T G.711 table 2). */
const FULL_SCALE_DBM0 = 3.17;

/** Returns each key's tone followed by a pause. */
export function soxTones(keys: string, shape: ToneShape = {}): Buffer {
  const { toneMs = 120, pauseMs = 80, dbm0 = -10, twistDb = 0, detune = 1 } = shape;
  const gain = (db: number): string => String(10 ** ((dbm0 + db - FULL_SCALE_DBM0) / 20));
  const chains = Array.from(keys, (key) => {
    const index = KEYS.indexOf(key);
    const pair = [ROWS_HZ[index >> 2] ?? 0, COLUMNS_HZ[index & 3] ?? 0];
    const waves = pair.map((hz) => `sine ${String(hz * detune)}`).join(' ');
    const mix = `remix 1v${gain(0)},2v${gain(twistDb)}`;
    return `synth ${String(toneMs / 1000)} ${waves} ${mix} pad 0 ${String(pauseMs / 1000)}`;
  });
  return execFileSync('sox', `-V1 -D -r 8000 -c 2 -n -r 8000 -c 1 -t ul - ${chains.join(' : ')}`.split(' '));
}
