/** Builds the panel's pages as self-contained files with content-hashed names and no external resources. */
import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { defineConfig } from 'vite';
import { readPageTexts } from './ops/tooling/setup/page-texts.mjs';
import { findSettingLabels } from './ops/tooling/setup/setting-labels.mjs';
import { checkBundle, STAFF } from './ops/tooling/setup/browser-support.mjs';

const here = import.meta.dirname;
const folder = resolve(here, 'web-admin/ui');

/** The sources have both languages side by side. A browser fetches only the file of its own (web-admin/ui/page-texts.ts). */
const textFiles = Object.entries(await readPageTexts(here)).map(([language, texts]) => {
  const source = JSON.stringify({ ...texts, labels: findSettingLabels(here, texts.messages) });
  const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
  return { language, source, fileName: `assets/texts-${language}-${hash}.json` };
});

const emitTexts = {
  name: 'emit-texts',
  generateBundle() {
    for (const { fileName, source } of textFiles) this.emitFile({ type: 'asset', fileName, source });
  },
};

export default defineConfig({
  root: folder,
  base: '/',
  publicDir: false,
  cacheDir: resolve(here, 'node_modules/.vite-panel'),
  oxc: { jsx: { runtime: 'automatic' } },
  plugins: [
    // The check relies on minified names.
    { ...checkBundle(STAFF), apply: ({ build }) => String(build?.minify) !== 'false' },
    emitTexts,
  ],
  define: {
    TEXT_FILES: Object.fromEntries(textFiles.map(({ language, fileName }) => [language, `/${fileName}`])),
  },
  html: { cspNonce: '__NONCE__' },
  build: {
    target: STAFF.target,
    outDir: resolve(here, 'artefacts/panel'),
    emptyOutDir: true,
    assetsDir: 'assets',
    // Inlining would require the content security policy to allow data: URLs for every file type.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 2000,
    sourcemap: false,
    rolldownOptions: {
      output: {
        // By default, the start takes 50 requests and a page up to 20, over a browser's six connections.
        codeSplitting: {
          groups: [
            { name: 'shell', tags: ['$initial'], priority: 1 },
            { name: 'kit', test: /node_modules|web-admin\/ui\//, minShareCount: 5 },
          ],
        },
      },
      // "use client" directives only matter for server-side rendering, which is not used.
      onLog: (level, log, handle) => {
        if (log.code !== 'MODULE_LEVEL_DIRECTIVE') handle(level, log);
      },
    },
  },
});
