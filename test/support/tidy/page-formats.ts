import type { ProjectFiles } from '../project-files.js';
import { positionOf, select } from './tidy-check.js';

const RULES = [
  [/\.toFixed\(|\.toLocale\w*String\(|new Intl\.(?:Number|DateTime)Format/g, 'use cluster/base/formats.ts'],
  [
    /\b(?:dateTime|dateTimeText|timeText|minuteText|minute)\([^()]*\)\.slice\(/g,
    'use minute(), date() or axisTimeText()',
  ],
  [/type="(?:date|time|datetime-local|month|week)"/g, 'use ui/date-fields.tsx'],
  [/\} (?:s|min|秒)`/g, 'use durationText()'],
  [
    /column\(t\('[\w.]+'\), '(?:number|phone|caller|callerId|dialled)'|(?<!=)\{[\w.?]*\b(?:caller|dialled)\}/g,
    'use phone()',
  ],
  [
    /column\(t\('[\w.]+'\), '(?:agent|department|seat)Id'|\bskills\.join\(|skills\]\.join\(/g,
    'show the name, not the ID',
  ],
  [
    /column\(t\('[\w.]+'\), '(?:call|contact)Id'|(?<![=$])\{(?:call|contact)Id\}(?=\s*<)|children: (?:call|contact)Id\b/g,
    'use ShortId or shortenIds()',
  ],
] as const;

/** Finds pages that format a value by themselves. The long test `demo-pages` checks the text that they show. */
export function findOwnFormats(files: ProjectFiles): string[] {
  return select(files, (path) => /^web-admin\/(?:.*\/)?(?:ui|model)\/.*\.tsx?$/.test(path)).flatMap(
    ([path, text]) =>
      RULES.flatMap(([pattern, fix]) =>
        [...text.matchAll(pattern)].map((match) => `${positionOf(path, text, match.index)}: ${fix}`),
      ),
  );
}
