// The results at the top of a search, which have a Play button: an artist, an album or a decade.
import type { VNode } from 'preact';
import { RoundButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { PageMark } from '../../components/download-mark.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { showError } from '../../components/toast.tsx';
import { genrePages, search as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { inAllLibraries } from '../../state/library/all-libraries.ts';
import { playArtist } from '../../state/library/artist-play.ts';
import { shuffleAlbums, useDecadeAlbums } from '../../state/library/decades.ts';
import { playAlbum } from '../../widgets/library/album-play.ts';
import { ArtistPicture } from '../../widgets/library/artist-tile.tsx';
import { decadeIn } from './decade-words.ts';
import type { Found } from './search-chips.tsx';

export interface BestResult {
  readonly href: string;
  readonly kind: string;
  readonly name: string;
  readonly detail: string;
  readonly picture: VNode;
  readonly play: () => Promise<void>;
}

/** The artist or album that somebody most likely means: one whose name begins with the words. */
export function bestOf({ artists = [], albums = [] }: Found, query: string): BestResult | undefined {
  const begins = ({ name }: { readonly name: string }): boolean => name.toLowerCase().startsWith(query.toLowerCase());
  const artist = artists.find(begins);
  if (artist)
    return {
      href: `/artists/${artist.id}`,
      kind: words.artist,
      name: artist.name,
      detail: common.songs(artist.songs),
      picture: <ArtistPicture artist={artist} />,
      play: () => playArtist(artist),
    };

  const album = albums.find(begins);
  return (
    album && {
      href: `/albums/${album.id}`,
      kind: words.album,
      name: album.name,
      detail: album.artist,
      picture: <Cover id={album.cover} name={album.name} />,
      play: () => playAlbum(album),
    }
  );
}

export interface FoundDecade {
  /** Absent unless the words name a decade of which the library has albums. */
  readonly result?: BestResult;
  readonly isWaiting?: boolean;
}

export function useFoundDecade(query: string): FoundDecade {
  const decade = decadeIn(query);
  const { value: albums, error } = useDecadeAlbums(decade, true);
  if (!decade || !albums?.length) return { isWaiting: decade !== undefined && !albums && !error };

  const source = { name: genrePages.decade(decade), href: inAllLibraries(`/decades/${decade}`) };
  const picture = <Cover id={albums.find(({ cover }) => cover)?.cover} name={source.name} />;
  const play = (): Promise<void> => shuffleAlbums(albums, source);
  return { result: { ...source, kind: words.decade, detail: common.albums(albums.length), picture, play } };
}

export const Best = ({
  href,
  kind,
  name,
  detail,
  picture,
  play,
  query,
}: BestResult & { readonly query: string }): VNode => (
  <div class="best">
    <a href={href}>
      {picture}
      <span>
        <span class="soft small">{kind}</span>
        <b dir="auto">
          <Highlighted text={name} words={query} />
        </b>
        <span class="soft" dir="auto">
          {kind === words.album && <PageMark href={href} />}
          {detail}
        </span>
      </span>
    </a>
    <RoundButton aria-label={`${common.play}: ${name}`} onClick={() => void play().catch(showError)} />
  </div>
);
