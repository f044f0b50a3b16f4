// An edit that was made with 0.9 outlasts another reading of its tag, and still lapses when the tag is changed.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { mp3 } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { frame, tag } from '../../fixtures/music/id3v2-frames.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, releasedMissing } from '../../fixtures/released.ts';

const options = { skip: releasedMissing() };
const tagEncoding = 'windows-1251';

/** The tags are too short to reveal their code page, so `--tag-encoding` changes how they are read. */
async function files(texts = {}) {
  const frames = Object.entries({ TIT2: 'Ян', TPE1: 'Я', TALB: 'Quay', ...texts }).map(([id, text]) =>
    frame(3, id, Buffer.concat([Buffer.of(0), encodeText(text, tagEncoding)])),
  );
  return { 'a.mp3': Buffer.concat([tag(3, frames), await mp3({ seconds: 1 })]) };
}

const songsOn = async (api: Listener): Promise<any[]> => (await api.get('search?q=&limit=100')).songs;
const shows = (api: Listener, expected: string) =>
  eventually(
    async () => (await songsOn(api)).map(({ title, artist, album }) => `${title}, ${artist}, ${album}`),
    [expected],
  );

async function editedWithNinth(t: any) {
  const old = await releasedComputer(t, NINTH, await files());
  await shows(old.api, 'ßí, ß, Quay');
  await old.api.act('corrections', { songs: [(await songsOn(old.api))[0].id], title: 'Boats' });
  await shows(old.api, 'Boats, ß, Quay');
  return old;
}

t.test('an edit outlasts a new reading and changes to other tags, but not a change to its own', options, async (t) => {
  const old = await editedWithNinth(t);
  await old.stop();

  const peer = await settledPeer(t, old, { tagEncoding });
  const api = new Listener(peer.httpUrl, old);
  t.same(...(await shows(api, 'Boats, Я, Quay')));

  await fill(old.music, await files({ TALB: 'Harbour' }));
  t.same(...(await shows(api, 'Boats, Я, Harbour')));
  t.equal((await api.get('corrections')).corrections.length, 1);

  await fill(old.music, await files({ TALB: 'Harbour', TIT2: 'Ships' }));
  t.same(...(await shows(api, 'Ships, Я, Harbour')));
});

t.test('an edit outlasts the loss of its computer, when another one reads the file differently', options, async (t) => {
  const old = await editedWithNinth(t);
  const other = await releasedComputer(t, NINTH, {});
  await shows(other.api, 'Boats, ß, Quay');
  await Promise.all([old.kill(), other.stop()]);

  const api = new Listener((await settledPeer(t, other, { tagEncoding })).httpUrl, other);
  await shows(api, 'Boats, ß, Quay');
  await fill(other.music, await files());
  t.same(...(await shows(api, 'Boats, Я, Quay')));
});

t.test('an edit outlasts deleting its file and putting it back after a restart', options, async (t) => {
  const old = await editedWithNinth(t);
  await old.stop();
  await fill(old.music, { 'other.mp3': await mp3({ seconds: 1, frequency: 600 }) });

  const first = await settledPeer(t, old, { tagEncoding });
  const titlesOn = async ({ httpUrl }: typeof first) =>
    (await songsOn(new Listener(httpUrl, old))).map(({ title, artist }) => `${title}, ${artist}`).sort();
  await eventually(() => titlesOn(first), ['Boats, Я', 'other, ']);
  await rm(join(old.music, 'a.mp3'));
  await eventually(() => titlesOn(first), ['other, ']);
  await first.stop();

  await fill(old.music, await files());
  const second = await settledPeer(t, old, { tagEncoding });
  t.same(...(await eventually(() => titlesOn(second), ['Boats, Я', 'other, '])));
});
