// Which folders and settings a start uses, given what was asked for and what the last start left behind.
import { mkdirSync, realpathSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import t, { type Test } from 'tap';
import { expandHome } from '../../../lib/system/home-path.ts';
import type { StartSettings } from '../../../peer/core/settings/settings-format.ts';
import { planStart, type StartRequest } from '../../../peer/core/startup/start-plan.ts';
import { inferRoots } from '../../../peer/core/migrations/infer-roots.ts';
import { stall } from '../../fixtures/faults/faulty-disk.ts';

/** A disk with music files, of which `shared` are known from an earlier run. */
function computer(t: Test, shared: readonly string[], unshared: readonly string[] = []) {
  const root = realpathSync(t.testdir());
  const at = (path: string) => join(root, path);
  for (const file of [...shared, ...unshared]) {
    mkdirSync(dirname(at(file)), { recursive: true });
    writeFileSync(at(file), 'x');
  }
  const files = shared.map(at);
  const known = {
    async *paths() {
      yield files;
    },
    hasFilesIn: async (folder: string) => files.some((file) => file.startsWith(folder + sep)),
  };
  const short = (paths: readonly string[]) => paths.map((path) => relative(root, path).replaceAll(sep, '/'));
  let last: StartSettings = {};
  return {
    at,
    inferred: async (home = at('nobody')) =>
      short(await inferRoots([...new Set(files.map((file) => dirname(file)))], home)),
    editSettings: (settings: StartSettings) => void (last = settings),
    async start({ folders, ...request }: StartRequest = {}) {
      const plan = await planStart(
        { defaultFolder: async () => at('Music'), ...request, folders: folders?.map(at) },
        last,
        known,
      );
      last = JSON.parse(JSON.stringify(plan.settings));
      return { ...plan, folders: short(plan.folders) };
    },
  };
}

t.test('a plain start reuses everything, and what is given replaces only itself', async (t) => {
  const { start } = computer(t, [], ['a/1.mp3', 'b/2.mp3', 'Music/3.mp3']);
  const settings = { name: 'kitchen', cacheBytes: 0, speaker: true, soundCard: 'alsa/hdmi', cloudFiles: true };
  t.same((await start({ folders: ['a', 'b'], ...settings })).reused, []);
  const plain = await start();
  t.same(plain.folders, ['a', 'b']);
  t.has(plain.settings, settings);
  t.same(plain.reused, ['folders', 'name', 'cacheBytes', 'speaker', 'soundCard', 'cloudFiles']);
  const changed = await start({ folders: ['b'], name: 'hall', speaker: false });
  t.same([changed.folders, changed.reused], [['b'], ['cacheBytes', 'cloudFiles']]);
  t.has(
    (await start({ speaker: true })).settings,
    { ...settings, name: 'hall' },
    'the sound card outlasts a speaker that was off',
  );
});

t.test('each setting can be reset by itself, for good', async (t) => {
  const { start } = computer(t, ['a/1.mp3'], ['Music/3.mp3']);
  const settings = { name: 'kitchen', cacheBytes: 5, speaker: true, soundCard: 'alsa/hdmi', cloudFiles: true };
  for (const name of Object.keys(settings) as (keyof typeof settings)[]) {
    await start({ folders: ['a'], ...settings });
    await start({ reset: [name] });
    const { folders: _, ...after } = (await start()).settings;
    t.same(after, { realPaths: undefined, ...settings, [name]: undefined }, name);
  }
  await start({ reset: ['folders'] });
  t.same((await start()).folders, ['Music']);
});

t.test('resetting the folders where there is no default one does not bring the old ones back', async (t) => {
  const { start } = computer(t, ['a/1.mp3']);
  const defaultFolder = async () => undefined;
  await start({ folders: ['a'] });
  t.same((await start({ reset: ['folders'], defaultFolder })).folders, []);
  t.same((await start({ defaultFolder })).folders, [], 'even if that start ended before it had forgotten their files');
});

t.test('a sound card needs a speaker, given or remembered', async (t) => {
  const { start } = computer(t, []);
  await t.rejects(start({ soundCard: 'x' }), { code: 'BAD_USAGE' });
  await start({ speaker: true });
  t.equal((await start({ soundCard: 'x' })).settings.soundCard, 'x');
});

t.test('a mistyped folder withdraws nothing, and is forgotten at the next start', async (t) => {
  const { start } = computer(t, ['a/1.mp3', 'b/2.mp3']);
  await start({ folders: ['a', 'b'] });
  t.match(await start({ folders: ['a', 'bb'] }), {
    folders: ['a', 'bb', 'b'],
    warnings: [/can't find a folder at .*bb/],
  });
  const next = await start();
  t.same(next.folders, ['a', 'b']);
  t.match(next.warnings, [/forgot the folder .*bb/]);
  t.same((await start({ folders: ['a/1.mp3'] })).folders, ['a/1.mp3', 'a', 'b'], 'a file is no folder either');
});

t.test('the default folder is never a stand-in for folders that are missing', async (t) => {
  const first = computer(t, [], ['Music/private.mp3']);
  await first.start({ folders: ['disk'] });
  t.same((await first.start()).folders, ['disk']);

  const { start, at, editSettings } = computer(t, ['usb/1.mp3'], ['Music/private.mp3']);
  editSettings({ folders: [at('usbb')] });
  t.same((await start()).folders, ['usbb', 'usb'], 'a typo in settings.json withdraws nothing');
  editSettings({ folders: [] });
  t.same((await start()).folders, []);
});

t.test('the default folder is suggested while only a mistyped one is shared', async (t) => {
  const { start, at } = computer(t, [], ['Music/1.mp3', 'other/2.mp3']);
  t.equal((await start({ folders: ['Muisc'] })).suggestedFolder, at('Music'));
  t.equal((await start()).suggestedFolder, at('Music'));
  await start({ folders: ['Music'] });
  t.same((await start()).folders, ['Music'], 'following the advice drops the typo');
  t.equal((await start({ folders: ['Music', 'Muisc'] })).suggestedFolder, undefined);
});

t.test('an unplugged folder stays shared, also behind a link, and others can be dropped meanwhile', async (t) => {
  const { start, at } = computer(t, ['usb/music/1.mp3', 'b/2.mp3']);
  symlinkSync(at('usb/music'), at('link'), 'junction');
  await start({ folders: ['link', 'b'] });
  renameSync(at('usb'), at('away'));
  t.same((await start()).folders, ['usb/music', 'b'], 'under the path that its songs are recorded with');
  t.same((await start({ folders: ['link'] })).folders, ['usb/music']);
  renameSync(at('away'), at('usb'));
  t.same((await start()).folders, ['link']);
});

t.test('after an upgrade the folders follow from the songs that were shared', async (t) => {
  const shared = ['Music/Jazz/1.mp3', 'nas/A/One/1.mp3', 'nas/B/Two/2.mp3'];
  t.match(await computer(t, shared).start(), { folders: ['Music', 'nas'], folderSource: 'inferred' });
  t.same(
    (await computer(t, shared.slice(1), ['Music/private.mp3']).start()).folders,
    ['nas'],
    'the default folder is not added',
  );
  const typo = await computer(t, shared, ['Music/Private/3.mp3']).start({ folders: ['Musik'] });
  t.same(typo.folders, ['Musik', 'Music/Jazz', 'nas'], 'a typo withdraws nothing here either, and shares nothing new');
  t.match(await computer(t, [], ['Music/1.mp3']).start(), { folders: ['Music'], folderSource: 'default' });
});

t.test('inferred folders cover every known song, and no music that was not shared', async (t) => {
  const library = ['lib/A/1.mp3', 'lib/B/CD1/2.mp3', 'lib/B/CD2/3.mp3', 'lib/C/4.mp3'];
  const artists = ['lib/A', 'lib/B', 'lib/C'];
  t.same(await computer(t, library, ['lib/Playlists/a.m3u']).inferred(), ['lib']);
  t.same(await computer(t, library, ['lib/Private/deep/memo.m4a']).inferred(), artists);
  t.same(await computer(t, library, ['lib/memo.m4a']).inferred(), artists);
  t.same(
    await computer(t, [...library, 'lib/5.mp3'], ['lib/New/6.mp3']).inferred(),
    ['lib'],
    'a folder with a known song was shared whole',
  );
  t.same(await computer(t, ['docs/a/1.mp3', 'docs/b/2.mp3'], ['docs/tax/1.pdf']).inferred(), ['docs/a', 'docs/b']);
  const home = computer(t, library);
  t.same(await home.inferred(home.at('lib')), artists, 'never the home folder');
  const unplugged = computer(t, library);
  rmSync(unplugged.at('lib/C'), { recursive: true });
  t.same(await unplugged.inferred(), artists, 'a missing folder stays a music folder, so that its songs are kept');
});

t.test('a leading tilde is the home folder', async (t) => {
  const home = t.testdir();
  t.same(
    ['~', '~/Music', '~ann/Music', 'a/~/b'].map((path) => expandHome(path, home)),
    [home, join(home, 'Music'), '~ann/Music', 'a/~/b'],
  );
});

t.test('music folders are not guessed while their share hangs', async (t) => {
  const { at, inferred } = computer(t, ['nas/a/1.mp3', 'nas/b/2.mp3']);
  const share = stall(at('nas'));
  const skipping = setInterval(() => share.skip(), 10);
  await t.rejects(inferred(), { code: 'TIMED_OUT', message: /nas is not responding/ });
  clearInterval(skipping);
  share.resume();
});

t.test('a start names the folders that it stops sharing, unless a parent still shares them', async (t) => {
  const { start, at, editSettings } = computer(t, ['a/rock/1.mp3', 'a/.hidden/2.mp3', 'b/3.mp3'], ['Music/4.mp3']);
  const dropped = async (request: StartRequest) => (await start(request)).dropped;
  const folder = (path: string, ...except: string[]) => ({ path: at(path), isMissing: false, except: except.map(at) });
  t.strictSame(await dropped({ folders: ['a'] }), [folder('b')], 'even if no folders were recorded');
  t.strictSame(await dropped({ folders: ['a/rock', 'a/.hidden'] }), [folder('a', 'a/rock', 'a/.hidden')]);
  t.strictSame(await dropped({ folders: ['a'] }), [folder('a/.hidden')]);
  t.strictSame(await dropped({}), []);
  t.strictSame(await dropped({ folders: ['typo'] }), [], 'a typo drops nothing');
  t.strictSame(await dropped({ folders: ['a', 'b'] }), [], 'and was never shared');

  editSettings({ folders: [at('a')], addedFolders: [at('b')] });
  t.strictSame(await dropped({ folders: ['Music'] }), [folder('a')], 'an added folder stays');
  rmSync(at('b'), { recursive: true });
  t.strictSame(await dropped({ reset: ['folders'] }), [{ ...folder('b'), isMissing: true }]);
});

t.test('the default folder is not a setting that is reused', async (t) => {
  const { start, at, editSettings } = computer(t, [], ['Music/1.mp3', 'b/2.mp3']);
  await start();
  t.has(await start(), { folders: ['Music'] });
  t.strictSame((await start()).reused, []);
  editSettings({ folders: [at('Music')], addedFolders: [at('b')] });
  t.strictSame((await start()).reused, ['folders']);
});
