// Fetches the songs that a download should have now.
import type { SongJson } from '../../../lib/api/songs.ts';
import { HTTP_PAGE_SONGS_MAX as limit } from '../../../lib/limits.ts';
import { allowedVersions } from '../../../lib/playback/allowed-versions.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import type { Download } from '../../storage/downloads.ts';
import { withoutHidden } from '../library/marks.ts';
import { isExplicitOff } from '../player/explicit.ts';

async function pageOf(
  { href, name }: Download,
  offset: number,
): Promise<{ name: string; items: readonly { song: SongJson | null }[] }> {
  const [, kind, id = ''] = href.split('/');
  if (kind === 'playlists') return api('GET /api/playlists/:id', { params: { id }, query: { offset, limit } });
  if (kind === 'liked')
    return { name, items: (await api('GET /api/stars', { query: { profile: profile.peek(), offset, limit } })).stars };
  const { album, tracks } = await api('GET /api/albums/:id', { params: { id } });
  return { name: album.name, items: tracks.slice(offset, offset + limit).map((song) => ({ song })) };
}

export async function currentList(download: Download): Promise<Download> {
  const pages = [await pageOf(download, 0)];
  while (pages.at(-1)?.items.length === limit) pages.push(await pageOf(download, pages.length * limit));
  const songs = withoutHidden(pages.flatMap(({ items }) => items.flatMap(({ song }) => song ?? [])));
  const allowed =
    isExplicitOff.peek() === false
      ? songs
      : await allowedVersions(songs, (ids) =>
          api('POST /api/explicit/check', { body: { profile: profile.peek(), songs: ids } }),
        );
  return { href: download.href, name: pages[0]?.name ?? download.name, songs: allowed.filter((song) => song !== null) };
}
