import t from 'tap';
import { firstArtist } from '../../../peer/user-data/playlists/files/artist-names.ts';
import { plainTitle } from '../../../lib/music/title-notes.ts';
import { plainAlbum } from '../../../peer/user-data/playlists/files/store-title.ts';

t.test('a plain title has no guests or editions', async (t) => {
  const notes = [
    '(2011 Remaster)',
    '- Remastered',
    '- 2012 - Remaster',
    '- Remastered - 2012',
    '[Explicit]',
    '(Album Version)',
    '(feat. Bo Lund) - 2011 Remaster',
    'ft. Bo Lund [Explicit]',
  ];
  for (const note of notes) t.equal(plainTitle(`Café Swan ${note}`), 'Café Swan', note);
});

t.test('a plain title keeps whatever may name another recording', async (t) => {
  const titles = ['Swan (Instrumental)', 'Swan - Live', 'Swan - 2012', 'Swan - Radio Edit', '(Bonus)', '6 Ft. Deep'];
  for (const title of titles) t.equal(plainTitle(title), title);
  t.equal(plainTitle('Swan feat. Bo Lund (Remix)'), 'Swan (Remix)');
  t.equal(plainTitle('Swan - Live / 2011 Remaster'), 'Swan (Live)');
  t.equal(plainTitle('1999 - Remaster'), '1999');
});

t.test("a plain album name has no disc, edition or store's suffix", async (t) => {
  const notes = [
    '- EP',
    '(feat. Bo Lund) - Single',
    '[Explicit]',
    '[Disc 1] (Remastered)',
    '- Deluxe CD2',
    '(Super Deluxe Edition) [Remastered]',
  ];
  for (const note of notes) t.equal(plainAlbum(`Frost ${note}`), 'Frost', note);
  const others = ['Frost (Live)', 'Frost - Remixes', 'Frost (Acoustic Edition)', 'Frost (With Strings)', 'Single', ''];
  for (const album of others) t.equal(plainAlbum(album), album);
});

t.test('the first artist keeps their spelling', async (t) => {
  for (const rest of ['', '/Bo', ', Bo', ' feat. Bo', ' & Bo']) t.equal(firstArtist(`Åda Reed${rest}`), 'Åda Reed');
  t.equal(firstArtist('&ME'), '&ME');
});
