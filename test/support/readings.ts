/** The readings of single characters from pinyin-pro, which the voice's table is extracted from. */
import { createRequire } from 'node:module';
import type * as PinyinPro from 'pinyin-pro';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';

const require = createRequire(import.meta.url);
const known = new Map<string, string>();

export const readings: Readings = (character) => {
  if (!known.has(character)) {
    const { pinyin } = require('pinyin-pro') as typeof PinyinPro;
    const reading = pinyin(character, { toneType: 'num', v: true, toneSandhi: false });
    known.set(character, /^[a-z]+\d$/.test(reading) ? reading.replace('0', '5') : '');
  }
  return known.get(character);
};
