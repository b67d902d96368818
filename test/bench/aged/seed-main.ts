/** Makes the seed of `npm run bench -- aged` and `aged-month` in advance. It needs no lab site. */
import process from 'node:process';
import { CALLS_PER_DAY, getSeed, YEAR_DAYS } from './seed.js';

const print = (line: string): void => void process.stdout.write(`${line}\n`);

const { folder } = await getSeed({ days: YEAR_DAYS, callsPerDay: CALLS_PER_DAY }, print);
print(`the seed is in ${folder}`);
