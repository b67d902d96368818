/** Builds the panel's pages as self-contained files with content-hashed names and no external resources. */
import { resolve } from 'node:path';
import { defineConfig } from 'vite';

const here = import.meta.dirname;
const folder = resolve(here, 'web-admin/ui');

export default defineConfig({
  root: folder,
  base: '/',
  publicDir: false,
  cacheDir: resolve(here, 'node_modules/.vite-panel'),
  oxc: { jsx: { runtime: 'automatic' } },
  html: { cspNonce: '__NONCE__' },
  build: {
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
