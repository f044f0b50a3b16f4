// Builds the web app into build/web, from where every peer serves it. For work on the app, `npm run web` serves it with
// live reloading and asks the peer on this machine.
//
// The app is built in two forms:
// - The served app's code comes in three chunks. `boot` loads the language, `first` has the home and login pages, and
//   `rest` has all other pages. The texts of each language but English have chunks of their own.
// - The stored app (stored-app.ts) is the whole app in one script. A browser keeps it in its storage, to play downloads
//   when no computer is in reach.
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { build, defineConfig, type Plugin, type Rolldown } from 'vite';
import { notices } from '../scripts/notices.mjs';
import { APP_END } from './storage/launch.ts';

const PEER = process.env['SPOTIFY_PEER_URL'] ?? 'http://127.0.0.1:7700';

/** The peer only accepts changes from its own origin, so the proxy sends that. */
const peer = { target: PEER, changeOrigin: true, headers: { origin: PEER } };

// Phones of the last five years. Lightning CSS writes plain colours beside `light-dark()` for them.
// Firefox supports `:has()` from version 121.
const BROWSERS = ['chrome109', 'firefox121', 'safari16'];
const TARGETS = { target: ['es2022', ...BROWSERS], cssTarget: BROWSERS };
const oxc = { jsx: { runtime: 'automatic', importSource: 'preact' } } as const;

/** All builds share this plugin, so that LICENSES.txt covers the stored app too. */
const licences = notices();
/** On a slow computer, the table of plugin timings would look like a fault in `npm install`. */
const checks = { bundlerTimings: false };

/** Bundles a module into a script that needs no other file. */
async function standalone(name: string, define: Record<string, string> = {}): Promise<string> {
  const entry = fileURLToPath(new URL(name, import.meta.url));
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'warn',
    oxc,
    define,
    plugins: [licences],
    build: {
      ...TARGETS,
      write: false,
      lib: { entry, formats: ['es'], cssFileName: 'unused' },
      rolldownOptions: { checks, output: { minify: true, codeSplitting: false } },
    },
  })) as [Rolldown.RolldownOutput];
  return output[0].code;
}

/** Adds the files that open the app offline: the stored app, the launcher page that runs it, and the service worker
 *  that shows the launcher when a page can't be loaded. */
const offlineFiles: Plugin = {
  name: 'offline-files',
  enforce: 'post',
  async generateBundle(_options, bundle) {
    // The stored app gets the served app's style sheets. Sorting by name puts that of the chunk `first` before that of
    // `rest`, so that the same rules win in both apps.
    const style = Object.values(bundle)
      .flatMap((file) => (file.type === 'asset' && file.fileName.endsWith('.css') ? file : []))
      .sort((a, b) => a.fileName.localeCompare(b.fileName))
      .map(({ source }) => source)
      .join('');
    const page = await readFile(new URL('index.html', import.meta.url), 'utf8');
    const launcher = `<script type="module">${await standalone('offline/launcher.ts')}</script>`;
    const files = {
      'launcher.html': page.replace(/<script.*<\/script>/, () => launcher),
      // A browser only stores a script that ends with APP_END, so that it never keeps a truncated one.
      'offline-player.js': `${await standalone('stored-app.ts', { APP_STYLE: JSON.stringify(style) })}\n${APP_END}`,
      'service-worker.js': await standalone('offline/service-worker.ts'),
    };
    for (const [fileName, source] of Object.entries(files)) this.emitFile({ type: 'asset', fileName, source });
  },
};

/** Lists the app's first scripts and style in the page, so that they download while boot.ts loads the language. */
const preloadApp: Plugin = {
  name: 'preload-app',
  transformIndexHtml: (_html, { bundle = {} }) =>
    Object.keys(bundle)
      .filter((file) => /^assets\/(first|rolldown-runtime)-/.test(file))
      .map((file) => ({
        tag: 'link',
        attrs: { rel: file.endsWith('.css') ? 'stylesheet' : 'modulepreload', crossorigin: true, href: `/${file}` },
        injectTo: 'head',
      })),
};

/** Gives each language but English one file for this part of its texts, such as texts-es-first. */
function textFiles(part: 'first' | 'later'): { debugName: string; name: (moduleId: string) => string | undefined } {
  const entry = new RegExp(`/locales/(?!en/)(\\w+)/${part}\\.ts$`);
  return {
    debugName: `texts-${part}`,
    name(moduleId) {
      const code = entry.exec(moduleId)?.[1];
      return code && `texts-${code}-${part}`;
    },
  };
}

export default defineConfig({
  root: fileURLToPath(new URL('.', import.meta.url)),
  publicDir: 'public',
  logLevel: 'warn',
  plugins: [preloadApp, offlineFiles, { ...licences, enforce: 'post' }],
  build: {
    outDir: '../build/web',
    emptyOutDir: true,
    ...TARGETS,
    // The page's content security policy allows no `data:` URLs.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // All later pages are one script on purpose. test/smoke/web-weight.ts limits what the first page waits for.
    chunkSizeWarningLimit: 700,
    // Pages are split into only two chunks, `first` and `rest`, because a request costs a phone more than the few
    // kilobytes of a page.
    rolldownOptions: {
      checks,
      output: {
        postBanner: '/*! Third-party licences: /LICENSES.txt */',
        codeSplitting: {
          groups: [
            // Texts load before the app runs, so whatever they share with it belongs to the boot script.
            {
              name: 'boot',
              test: /web[\\/](index\.html|locales[\\/]shared[\\/])|lib[\\/](system[\\/]command|api[\\/]later-values)\.ts$/,
              priority: 4,
            },
            { ...textFiles('first'), priority: 3 },
            { ...textFiles('later'), priority: 2 },
            { name: 'first', test: /web[\\/](main\.tsx|pages[\\/](home[\\/]home|login[\\/]login)\.tsx)$/, priority: 1 },
            { name: 'rest' },
          ],
        },
      },
    },
  },
  oxc,
  server: { proxy: { '/api': peer, '/play/': peer } },
});
