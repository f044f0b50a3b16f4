// The headline and rows of a wishlist, for its own page and for the preview of an import.
import type { VNode } from 'preact';
import type { WishlistAlbumJson, WishlistJson } from '../../../lib/api/wishlist.ts';
import { NOTABLE_SHARE, TOP_ALBUMS } from '../../../lib/user-data/wishlist-summary.ts';
import { Icon } from '../../components/icon.tsx';
import { number, percent } from '../../locales/format.ts';
import { imports, wishlist as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import './wishlist.css';

const SHOPS: Readonly<Record<string, (q: string) => string>> = {
  Bandcamp: (q) => `https://bandcamp.com/search?${new URLSearchParams({ q })}`,
  Qobuz: (q) => `https://www.qobuz.com/us-en/search/albums/${encodeURIComponent(q.replace(/[/\p{Surrogate}]/gu, ' '))}`,
  Discogs: (q) => `https://www.discogs.com/search/?${new URLSearchParams({ q })}`,
};

export const nameOf = ({ album, artist }: WishlistAlbumJson): string => album || artist || common.unknownArtist;

function reasons(item: WishlistAlbumJson | WishlistAlbumJson['songs'][number], likedText: string): string {
  const all = [
    'album' in item && item.album === '' && (item.wholeArtist ? words.wholeArtist : words.albumUnknown),
    'libraryAlbum' in item && words.partlyOwned,
    item.plays > 0 && words.plays(item.plays),
    item.liked && likedText,
    'likes' in item && item.likes > 0 && words.likes(item.likes),
    item.playlistEntries > 0 && words.playlistEntries(item.playlistEntries),
  ];
  return all.filter(Boolean).join(' · ');
}

export function OwnedShare({ list }: { readonly list: WishlistJson }): VNode | null {
  if (list.plays === 0) return null;
  const owned = percent(list.ownedShare);
  const possible = percent(list.shareWithTopTen);
  const { topAlbums = Math.min(list.total, TOP_ALBUMS), unknownAlbumShare = 0 } = list;
  return (
    <>
      <p class="wishlist-share">
        {words.owned(owned)} {possible !== owned && words.withTop(topAlbums, possible)}
      </p>
      {unknownAlbumShare >= NOTABLE_SHARE && <p>{words.unknownAlbums(percent(unknownAlbumShare))}</p>}
    </>
  );
}

export function WishlistRow({ row, action }: { readonly row: WishlistAlbumJson; readonly action?: VNode }): VNode {
  const { artist, album, songs, songCount, libraryAlbum } = row;
  const search = artist === 'Various Artists' ? album : `${artist} ${album}`.trim();
  return (
    <details class="wishlist-row">
      <summary>
        <span>
          <b dir="auto">{nameOf(row)}</b> {album !== '' && <bdi>{artist}</bdi>}
          <span class="soft small">{reasons(row, album ? words.likedAlbum : words.likedArtist)}</span>
        </span>
        <Icon name="down" />
      </summary>
      <div class="line wrap">
        {search !== '' && (
          <p class="line wrap">
            {words.searchShops}
            {Object.entries(SHOPS).map(([shop, url]) => (
              <a key={shop} href={url(search)} target="_blank" rel="noreferrer">
                {shop}
              </a>
            ))}
          </p>
        )}
        {libraryAlbum && (
          <p>
            <a href={`/albums/${libraryAlbum}`}>{words.goToAlbum}</a>
          </p>
        )}
        {action}
      </div>
      <ul>
        {songs.map((song, i) => (
          <li key={i}>
            <bdi>{song.title || common.unknownTitle}</bdi> <span class="soft small">{reasons(song, common.loved)}</span>
          </li>
        ))}
        {songCount > songs.length && <li class="soft small">{imports.andMore(number(songCount - songs.length))}</li>}
      </ul>
    </details>
  );
}
