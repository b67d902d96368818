/** Compiles the SIP engine's configuration schema into a module that runs without typebox. */
import { join } from 'node:path';
import { Build } from 'typebox/schema';
import { CONFIG_SCHEMA } from '#appliance/sip-engine/config/config-schema.js';
import { FORMATS } from '#appliance/sip-engine/config/string-formats.js';
import { projectRoot } from '../project-files.js';

export const PRECOMPILED_FILE = join(projectRoot, 'appliance/sip-engine/config/precompiled-check.ts');

/** Returns the source text for a value that the compiled code refers to. */
function sourceOf(external: unknown): string {
  if (external instanceof RegExp) return String(external);
  const [name] = Object.entries(FORMATS).find(([, format]) => format === external) ?? [];
  if (name === undefined) throw new Error('the schema uses a refinement that is not in FORMATS');
  return `FORMATS.${name}`;
}

export function precompileConfigSchema(): string {
  const build = Build(CONFIG_SCHEMA);
  const { identifier, variables } = build.External();
  const functions = build.Functions().join(';\n');
  if (/\b(Guard|Hashing)\./.test(functions)) throw new Error('a schema keyword needs typebox at run time');
  return `// Generated from config-schema.ts by test/support/sip/precompile-config-main.ts. Do not edit.
// @ts-nocheck
import { FORMATS } from './string-formats.js';
const ${identifier} = [${variables.map(sourceOf).join(', ')}];
${functions};
export const matchesSchema = (value: unknown): boolean => ${build.Entry()};
`;
}
