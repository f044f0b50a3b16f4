// A song's optional tags in the HTTP API and in music apps.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { artistIdOf } from '../../../storage/library/names.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const RECORDING = '01234567-89ab-cdef-0123-456789abcdef';
const TAGGED = {
  TITLE: 'The Tagged',
  TITLESORT: 'Tagged, The',
  MUSICBRAINZ_TRACKID: RECORDING,
  BPM: '96',
  COMMENT: 'Take <2>',
  ISRC: 'DEAB11500001',
  MOOD: 'Calm',
  GROUPING: 'Late works',
  ITUNESADVISORY: '1',
  COMPOSER: 'Ida Feld',
  PERFORMER: 'Kit Arden (piano)',
  WORK: 'Sinfonia',
  MOVEMENTNAME: 'Adagio',
  MOVEMENT: '2',
};
const IN_BOTH = {
  musicBrainzId: RECORDING,
  bpm: 96,
  comment: 'Take <2>',
  moods: ['Calm'],
  groupings: ['Late works'],
  movements: [{ name: 'Adagio', number: 2 }],
};
const IN_API = {
  ...IN_BOTH,
  sortTitle: 'Tagged, The',
  isrcs: ['DEAB11500001'],
  explicit: 'explicit',
  works: ['Sinfonia'],
  contributors: [{ role: 'performer', name: 'Kit Arden', subRole: 'piano' }],
};
const artist = (name: string) => ({ id: artistIdOf(name), name });
const IN_APPS = {
  ...IN_BOTH,
  sortName: 'Tagged, The',
  isrc: ['DEAB11500001'],
  explicitStatus: 'explicit',
  works: [{ name: 'Sinfonia' }],
  contributors: [
    { role: 'composer', artist: artist('Ida Feld') },
    { role: 'performer', subRole: 'piano', artist: artist('Kit Arden') },
  ],
};

const pick = (song: object, like: object): object =>
  Object.fromEntries(Object.entries(song).filter(([name]) => name in like));

t.test('a song shows the tags that its file has, and no empty fields for the others', async (t) => {
  const { music, data } = await home(t);
  await writeFile(join(music, 'tagged.flac'), flacFile(TAGGED, 300));
  await writeFile(join(music, 'plain.flac'), flacFile({ TITLE: 'Plain' }, 400));
  const peer = await settledPeer(t, { music, data });
  const app = await MusicApp.of(peer);
  const inApp = await app.songs(2);
  const inApi = await songsOf(peer);
  for (const [title, api, apps] of [
    ['The Tagged', IN_API, IN_APPS],
    ['Plain', {}, {}],
  ] as const) {
    const response = await fetch(`${peer.httpUrl}/api/songs/${inApi.find((song) => song.title === title)?.id}`);
    t.strictSame(pick((await response.json()) as object, IN_API), api);
    t.strictSame(
      pick(
        inApp.find((song) => song.title === title),
        IN_APPS,
      ),
      apps,
    );
  }

  const { id } = inApp.find(({ title }) => title === 'The Tagged');
  const xml = await (await app.send('getSong', { id, f: 'xml' })).text();
  const parts = ['bpm="96"', 'comment="Take &lt;2&gt;"', '<isrc>DEAB11500001</isrc>', '<works name="Sinfonia">'];
  for (const part of parts) t.ok(xml.includes(part), part);
  t.notMatch(xml, /<artist /, 'XML has no contributors, whom some apps would list as artists');
});
