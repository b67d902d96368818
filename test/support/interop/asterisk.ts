/** Runs the unpacked Asterisk with its own dynamic loader and libraries, which are newer than the machine's. */
import { readdirSync, writeFileSync } from 'node:fs';
import { ASTERISK } from './tools.js';

/**
 * Writes `asterisk.conf` into a folder that holds the other configuration files and receives all of Asterisk's state.
 * @returns The command line, to which `-f` adds the server and `-rx` a console command.
 */
export function prepareAsterisk(folder: string): readonly [string, ...string[]] {
  const triplet = readdirSync(`${ASTERISK}/usr/lib`).find((name) => name.endsWith('-linux-gnu')) ?? '';
  const libraries = `${ASTERISK}/usr/lib/${triplet}`;
  const loader = readdirSync(libraries).find((name) => name.startsWith('ld-linux')) ?? '';
  const lines = [
    '[directories]',
    `astmoddir => ${libraries}/asterisk/modules`,
    `astdatadir => ${ASTERISK}/usr/share/asterisk`,
    ...['etc', 'varlib', 'db', 'key', 'spool', 'run', 'log', 'cache'].map(
      (name) => `ast${name}dir => ${folder}`,
    ),
    '[options]',
    'maxfiles = 16384',
  ];
  writeFileSync(`${folder}/asterisk.conf`, `${lines.join('\n')}\n`);
  return [
    `${libraries}/${loader}`,
    '--library-path',
    `${libraries}:${ASTERISK}/usr/lib`,
    `${ASTERISK}/usr/sbin/asterisk`,
    '-C',
    `${folder}/asterisk.conf`,
  ];
}
