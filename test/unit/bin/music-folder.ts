// Which folder `start` shares when it is given none.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { musicFolder } from '../../../bin/start/music-folder.ts';

/** A home folder with the folders Music and Musik, and with what the desktop says of its music folder. */
function homeOf(t: Test, named?: string): string {
  const home = t.testdir({ house: { ann: { Music: {}, Musik: {}, 'Voice memos': {}, '.config': {} } } });
  const ann = join(home, 'house', 'ann');
  if (named !== undefined)
    writeFileSync(
      join(ann, '.config', 'user-dirs.dirs'),
      `# comment\nXDG_DESKTOP_DIR="$HOME/"\nXDG_MUSIC_DIR="${named}"\n`,
    );
  return ann;
}

/** These need symbolic links, and names that Windows doesn't allow. */
const XDG = { skip: process.platform === 'win32' && 'Windows has no XDG folders' };

const found = (home: string): Promise<string | undefined> => musicFolder({ home, config: undefined });

t.test('the folder that the desktop names is shared, else the one called Music', XDG, async (t) => {
  const home = homeOf(t, '$HOME/Musik');
  t.equal(await found(home), join(home, 'Musik'));
  writeFileSync(join(home, '.config', 'user-dirs.dirs'), `XDG_MUSIC_DIR="${join(home, 'Voice memos')}"`);
  t.equal(await found(home), join(home, 'Voice memos'), 'also by its whole path');
  const line = 'XDG_MUSIC_DIR="$HOME/The \\"\\$HOME\\" tapes"\n';
  const quoted = join(home, 'The "$HOME" tapes');
  mkdirSync(quoted);
  writeFileSync(join(home, '.config', 'user-dirs.dirs'), line);
  t.equal(await found(home), quoted, 'as a shell reads it');
  t.equal(await found(homeOf(t)), join(home, 'Music'));
});

t.test('the home folder is never shared by itself, whatever path leads to it', XDG, async (t) => {
  const paths = [
    '$HOME',
    '$HOME/',
    '$HOME//',
    '$HOME/.',
    '$HOME/Music/..',
    '$HOME/../ann/',
    '$HOME/link',
    '$HOME/link/',
    '$HOME/../by-link',
  ];
  for (const path of paths) {
    const home = homeOf(t, path);
    symlinkSync(home, join(home, 'link'), 'junction');
    symlinkSync(home, join(home, '..', 'by-link'), 'junction');
    t.equal(await found(home), undefined, path);
    t.equal(await found(join(home, '..', 'by-link')), undefined, `${path}, where the home folder is reached by a link`);
  }
  const home = homeOf(t);
  t.equal(await found(`${home}/`), join(home, 'Music'));
});

t.test('a folder that contains the home folder is not shared by itself either', XDG, async (t) => {
  for (const path of ['/', '//', '$HOME/..', '$HOME/../..', dirname(homeOf(t))])
    t.equal(await found(homeOf(t, path)), undefined, path);
  t.equal(
    await musicFolder({ home: '/nowhere/ann', config: join(homeOf(t, '/'), '.config') }),
    undefined,
    'also where there is no home folder',
  );
});

t.test('a variable that is not set leads nowhere', async (t) => {
  const home = homeOf(t, '$XDG_MEDIA/Musik');
  t.equal(await found(home), join(home, 'Music'), 'what the file may not say counts as not said');
  t.equal(await found(homeOf(t, '$HOMEWORK/')), join(home, 'Music'));
  t.equal(await found(''), undefined, 'an empty HOME is not the current folder');
});

t.test('on Windows it is the folder that the system names, wherever it was moved', async (t) => {
  const home = homeOf(t);
  const moved = join(home, 'OneDrive', 'Música');
  mkdirSync(moved, { recursive: true });
  const answering = (path?: string) => musicFolder({ home, config: undefined, powershell: async () => path });
  t.equal(await answering(moved), moved);
  t.equal(await answering(home), undefined, 'but never the home folder');
  t.equal(await answering(''), join(home, 'Music'));
  t.equal(await answering(undefined), join(home, 'Music'), 'where PowerShell is blocked');
});

t.test('what is no folder is not shared', async (t) => {
  const home = homeOf(t, '$HOME/Musik/tape.mp3');
  writeFileSync(join(home, 'Musik', 'tape.mp3'), '');
  t.equal(await found(home), undefined);
  t.equal(await found(homeOf(t, '$HOME/gone')), undefined);
});
