// Artists whose songs are like those of one artist.
import type { ArtistJson } from '../../../lib/api/library.ts';
import type { SuggestionJson } from '../../../lib/api/recommendations.ts';
import { useQuery } from '../../api/use-query.ts';
import { profile } from '../../api/session.ts';
import { Tile, Tiles } from '../../components/lists/tile.tsx';
import { sayWhy } from './why.tsx';
import { near as words } from '../../locales/later-texts.ts';

const SONGS = 60;
const ARTISTS = 6;

/** Renders nothing if nobody is close.
 *  @param song one of the artist's songs, which speaks for all */
export function SimilarArtists({ artist, song }: { readonly artist: ArtistJson; readonly song: string }) {
  const found =
    useQuery(
      'GET /api/songs/:id/similar',
      { params: { id: song }, query: { limit: SONGS, profile: profile.value } },
      [],
    ).value.value ?? [];
  const artists = new Map<string, SuggestionJson & { readonly name: string }>();
  for (const suggestion of found) {
    const [first] = suggestion.song.artists ?? [];
    const isClose = suggestion.reason.kind !== 'rest';
    if (first !== undefined && first.id !== artist.id && isClose && !artists.has(first.id))
      artists.set(first.id, { ...suggestion, name: first.name });
  }
  if (artists.size === 0) return null;
  return (
    <section class="similar-artists">
      <h2>{words.artists(artist.name)}</h2>
      <Tiles>
        {[...artists].slice(0, ARTISTS).map(([id, { name, song: like, reason }]) => (
          <Tile
            key={id}
            href={`/artists/${id}`}
            name={name}
            detail={sayWhy(reason, like)}
            cover={like.cover ?? null}
            isPerson={!like.cover}
          />
        ))}
      </Tiles>
    </section>
  );
}
