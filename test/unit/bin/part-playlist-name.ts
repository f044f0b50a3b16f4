// Where a playlist's name ends, for people who type no quotes.
import t from 'tap';
import { program } from '../../../bin/program.ts';
import { splitPlaylistName } from '../../../bin/resolve/playlist-name.ts';

const PLAYLISTS = ['Rain', 'Road trip', 'Road trip home', 'Sunday', 'Sunday morning', "Ben's mix"];

const part = (typed: string, { isTerminal = true } = {}): unknown => {
  const parted = splitPlaylistName(typed.split('|'), { isPlaylist: (name) => PLAYLISTS.includes(name), isTerminal });
  return parted && [parted.name, ...parted.words];
};

t.test('the first words that are a playlist are its name', async (t) => {
  t.same(part('Rain|first|bus'), ['Rain', 'first', 'bus']);
  t.same(part('Road|trip|first|bus'), ['Road trip', 'first', 'bus']);
  t.same(part('Road trip|first|bus'), ['Road trip', 'first', 'bus'], 'with quotes');
  t.same(part('Road|trip|home'), ['Road trip', 'home'], 'a name takes no song away');
  t.equal(part('Road|first|bus'), undefined);
});

t.test(
  'a person is told what to type if several playlists fit, and a script gets that of its first word',
  async (t) => {
    const says = (typed: string): string => {
      try {
        return `took ${part(typed)}`;
      } catch (error) {
        return (error as Error).message.replaceAll(`${program} playlist `, '');
      }
    };
    t.equal(
      says('Sunday|morning|first|bus'),
      "this matches 2 playlists; run one of: add Sunday 'morning first bus', or add 'Sunday morning' 'first bus'",
    );
    t.same(part('Sunday|morning first bus'), ['Sunday', 'morning first bus'], 'each of them is understood');
    t.same(part('Sunday morning|first bus'), ['Sunday morning', 'first bus']);
    t.same(part('Sunday|morning|first|bus', { isTerminal: false }), ['Sunday', 'morning', 'first', 'bus']);
    t.match(says('Road|trip|home|bus'), /^this matches 2 playlists/);
    t.throws(
      () => part('Road|trip|home|bus', { isTerminal: false }),
      { code: 'BAD_USAGE' },
      'no released version took two words',
    );
    t.equal(says("Ben's|mix"), "specify a song, for example: add 'Ben'\\''s mix' SONG");
  },
);
