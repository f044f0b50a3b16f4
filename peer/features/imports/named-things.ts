// Finds the albums and artists that an export names. A name may fit several: versions of an album, or namesakes.
import { bothSpellings, inEitherSpelling } from '../../../lib/music/typed-letters.ts';
import type { Album, Artist } from '../../../storage/library/album-artist-genre.ts';
import { artistIdOf, withoutEdition } from '../../../storage/library/names.ts';
import { isSameName, matchName } from '../../user-data/playlists/files/match-name.ts';
import { latinKeysOf, latinName, namesIn } from '../../user-data/playlists/files/artist-names.ts';
import { plainAlbum } from '../../user-data/playlists/files/store-title.ts';
import type { PlanOptions } from './step.ts';

type Among = Pick<PlanOptions, 'library' | 'artistsByKey'>;

/** Matches the ending that stores give a single's name, as in "Title - Single". */
const SINGLE = /[-([] ?single\W*$/i;
const SINGLE_SONGS_MAX = 3;

export function artistsNamed(name: string, { library, artistsByKey }: Among): Artist[] {
  const exact = library.artist(artistIdOf(name));
  const others = bothSpellings(name)
    .map(matchName)
    .flatMap((key) => artistsByKey(key).filter((one) => isSameName(one.name, name) || latinKeysOf(one).includes(key)));
  return [...new Set(exact ? [exact, ...others] : others)];
}

/** Navidrome appends an album's version tag to its name. */
function nameWithVersion({ name, songs: [first] }: Album): string {
  return first?.albumTags.version ? `${name} (${first.albumTags.version})` : '';
}

/** Tries the exact name first, and then other editions, which will do if the library lacks the one that is named. */
export function albumsNamed(
  { artist, album }: { readonly artist: string; readonly album: string },
  among: Among,
): Album[] {
  const named = artistsNamed(artist, among);
  const artists =
    named.length > 0
      ? named
      : bothSpellings(artist).flatMap((spelled) => among.artistsByKey(namesIn(spelled)[0] ?? ''));
  const spellings = artists.flatMap(({ songs, albums }) => [
    ...[...songs].flatMap((song) => song.album ?? []),
    ...[...albums.keys()].flatMap((of) =>
      [of.name, latinName(of.name, () => of.sortName), nameWithVersion(of)].map((text) => ({ of, text })),
    ),
  ]);
  const find = (key: (text: string) => string): Album[] => {
    const isSame = inEitherSpelling((one, other) => key(one) === key(other));
    return spellings.flatMap(({ of, text }) => (text !== '' && isSame(text, album) ? of : []));
  };
  const exact = find(matchName);
  const editions = exact.length > 0 ? exact : find((text) => matchName(withoutEdition(text)));
  if (editions.length > 0) return [...new Set(editions)];
  // A single often has the name of its album.
  return [...new Set(find((text) => matchName(plainAlbum(text))))].filter(({ name, songs }) =>
    SINGLE.test(album) ? [...songs].length <= SINGLE_SONGS_MAX : !SINGLE.test(name),
  );
}
