/** The commands of the installation guide. The container tests run these, so that a wrong guide fails them. */
import { readFileSync } from 'node:fs';
import { projectRoot } from '../project-files.js';

const GUIDE = 'docs/administrator/installation.md';

/** Returns the first match of the pattern in the section with that title. */
function getCommand(title: string, pattern: RegExp): string {
  const sections = readFileSync(`${projectRoot}/${GUIDE}`, 'utf8').split(/^## /m);
  const [command] = pattern.exec(sections.find((text) => text.startsWith(`${title}\n`)) ?? '') ?? [];
  if (command === undefined) throw new Error(`"${title}" in ${GUIDE} has no command like ${String(pattern)}`);
  return command;
}

/** The words in capitals are placeholders. */
export const GUIDE_COMMANDS = {
  installFirst: getCommand('The first node', /apt-get .*/),
  init: getCommand('The first node', /^wardline .*/m),
  initUnattended: getCommand('The first node', /wardline init [^`\n]*FILE/),
  keepCa: getCommand('The first node', /--\S+ FOLDER/),
  installMore: getCommand('More machines', /apt-get .*/),
  join: getCommand('More machines', /wardline .*TOKEN.*/),
};
