// Calls that send music, covers and lyrics.
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import type { StreamRequest } from '../../streaming/chosen-encodings.ts';
import { goneSignal, sendAudio, streamOf } from '../audio.ts';
import type { Content } from './response.ts';
import { albumArchive, type Archive, listArchive, playlistArchive, sendArchive } from '../archive.ts';
import { found } from '../shared.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { isFolderId } from './folder-ids.ts';
import { archiveOf, coverOfFolder } from './folders.ts';
import { playlistIdOf, songIdOf, parseSubsonicId, toSubsonicCoverId } from './ids.ts';
import { GET_ARTIST_IMAGE } from './login.ts';
import { cueLinesOf } from './lyrics-cues.ts';
import { NO_COVER, placeholder } from '../../library/placeholder.ts';
import { chosenMix } from './mixes.ts';
import { coverOfPlaylist } from './playlists.ts';
import { playbackAccessOf, scoped, viewerOf } from './viewer.ts';

const A_DAY = 'max-age=86400';
/** A cover's id is the hash of its picture. */
const FOR_EVER = 'max-age=31536000, immutable';

/** Apps are told apart by their user and name: some change their user agent between requests. */
export const streamOfCall = ({ request, parameters }: Call): StreamRequest =>
  streamOf(request, `${parameters.maybeText('u')} ${parameters.maybeText('c')}`);

/** Sends the original file, unmodified. The caller has checked the limit.
 *  @param options.exact whether only the id's own encoding will do */
export async function sendOriginal(
  call: Call,
  song: SongId,
  { download, exact }: { readonly download: boolean; readonly exact: boolean },
): Promise<null> {
  const { peer, request, reply } = call;
  const gone = goneSignal(reply);

  const { machines, providers, durationMs } = found(await peer.songs.get(song), 'song');
  // `machines` also counts computers that only have another encoding.
  const { members, streaming } = await peer.session();
  const isOnline = machines !== 0 && (!exact || providers.some((provider) => members.isOnline(provider as PeerId)));
  if (!isOnline) throw new PeerError('SONG_UNAVAILABLE', await streaming.whyUnavailable(song));

  if (!download) peer.wakeReasons.streaming(durationMs);
  const source = found(await peer.audio(song, { ...streamOfCall(call), original: true, exact, signal: gone }), 'song');
  await sendAudio(request, reply, source, { download, gone });
  return null;
}

/** @returns undefined unless the id is that of a folder, an album or a playlist */
async function archiveFor(call: Call, id: string): Promise<Archive | undefined> {
  if (isFolderId(id)) return archiveOf(call, id);

  const mix = await chosenMix(call, id);
  if (mix) return listArchive(scoped(call), mix.title, mix.songs);

  const kind = parseSubsonicId(id)?.kind;
  if (kind === 'playlist') return playlistArchive(scoped(call), await viewerOf(call), playlistIdOf(id));
  return kind === 'album' ? albumArchive(scoped(call), id) : undefined;
}

async function download(call: Call): Promise<null> {
  const id = call.parameters.text('id');
  const archive = await archiveFor(call, id);
  if (archive) return sendArchive({ ...call, core: call.peer }, archive);
  return sendOriginal(call, await playbackAccessOf(call).id(songIdOf(id)), { download: true, exact: false });
}

// --- covers

/** Resolves an id to a cover id. Apps also request covers by the ids of songs, albums, artists, playlists and
 *  folders. */
async function resolveCoverId(call: Call, shown: string): Promise<string | null> {
  const { library } = call.scope;
  const thing = parseSubsonicId(shown);
  switch (thing?.kind) {
    case 'cover':
      return thing.id;
    case 'song':
      return (await playbackAccessOf(call).song(thing.id as SongId))?.cover ?? null;
    case 'album':
      return (await library.album(thing.id))?.album.cover ?? null;
    case 'artist':
      return (await library.artist(thing.id))?.artist.cover ?? null;
    case 'playlist':
      // A deleted playlist also gets the placeholder.
      return coverOfPlaylist(call, shown).catch(() => null);
    default:
      return coverOfFolder(call, shown);
  }
}

async function sendCover(call: Call, shown: string): Promise<null> {
  const { peer, parameters, reply } = call;
  const size = parameters.maybeWhole('size') || undefined;
  const id = shown === NO_COVER ? null : await resolveCoverId(call, shown);
  const isSeen = id !== null && (await playbackAccessOf(call).seesCover(id));

  const { pictures, thumbnails } = (await peer.session()).sharing;
  const read = (cover: string): Promise<Uint8Array | null> =>
    size === undefined ? pictures.cover(cover, goneSignal(reply)) : thumbnails.get(cover, size);
  const picture = isSeen ? await read(id).catch(() => null) : null;

  const type = picture === null ? undefined : pictureTypeOf(picture);
  // This is false if the placeholder has to be sent instead of the requested picture.
  const isMeant = picture !== null && type !== undefined;
  // The placeholder for a cover on an offline machine isn't cached, because the cover will be available again.
  if (isMeant || id === null) reply.header('cache-control', isMeant && shown === `co-${id}` ? FOR_EVER : A_DAY);
  if (isMeant) reply.type(type).send(picture);
  else reply.type('image/png').send(placeholder());
  return null;
}

/** Takes the id of an artist's picture, or of an artist. The id of a cover gets the placeholder. */
async function sendArtistImage(call: Call): Promise<null> {
  const id = call.parameters.text('id');
  if (parseSubsonicId(id)?.kind === 'artist') return sendCover(call, id);

  const library = await (await call.peer.session()).catalog.soFar();
  return sendCover(call, library.isArtistPicture(id) ? toSubsonicCoverId(id) : NO_COVER);
}

// --- lyrics

/** Credits the source of lyrics that were found online. The protocol has no field for that, so it becomes the last
 *  line. */
function withCredit(lyrics: LyricsJson, durationMs: number): LyricsJson {
  const startMs = lyrics.synced ? Math.max(durationMs, lyrics.lines.at(-1)?.startMs ?? 0) : null;
  return { ...lyrics, lines: [...lyrics.lines, { startMs, text: 'Lyrics from LRCLIB' }] };
}

async function lyricsOf(call: Call, song: SongJson): Promise<LyricsJson | null> {
  const { privateListener } = await viewerOf(call);
  const session = await call.peer.session();
  try {
    const lyrics = await session.lyrics.get(
      song.id as SongId,
      { from: 'app', privateListener },
      goneSignal(call.reply),
    );
    return lyrics?.source ? withCredit(lyrics, song.durationMs) : lyrics;
  } catch (error) {
    // Lyrics that are out of reach count as none, because apps request them for every song.
    if (error instanceof PeerError) return null;
    throw error;
  }
}

async function lyricsByNames(call: Call): Promise<Content> {
  const { scope, parameters } = call;
  const artist = parameters.maybeText('artist') ?? '';
  const title = parameters.maybeText('title') ?? '';
  const { songs } =
    title === '' ? { songs: [] } : await scope.songs.search(`${artist} ${title}`, { limit: 1, offset: 0 });
  const [song] = songs;
  const lyrics = song && (await lyricsOf(call, song));

  return {
    artist: song?.artist || undefined,
    title: song?.title,
    value: lyrics?.lines.map(({ text }) => text).join('\n') ?? '',
  };
}

async function structuredLyrics(call: Call): Promise<Content[]> {
  const song = found(await playbackAccessOf(call).song(songIdOf(call.parameters.text('id'))), 'song');
  const isEnhanced = call.parameters.flag('enhanced', false);
  const lyrics = await lyricsOf(call, song);
  if (lyrics === null) return [];

  const line = lyrics.lines.map(({ text, startMs }) => ({
    start: startMs === null ? undefined : Math.round(startMs),
    value: text,
  }));
  const names = { displayArtist: song.artist || UNKNOWN_ARTIST, displayTitle: song.title };
  const enhanced = isEnhanced && { kind: 'main', cueLine: cueLinesOf(lyrics, song.durationMs) };
  return [{ lang: lyrics.language || 'und', synced: lyrics.synced, ...names, line, ...enhanced }];
}

export const media: Endpoints = {
  download,
  getCoverArt: (call) => sendCover(call, call.parameters.text('id')),
  [GET_ARTIST_IMAGE]: sendArtistImage,
  getLyrics: async (call) => ({ lyrics: await lyricsByNames(call) }),
  getLyricsBySongId: async (call) => ({ lyricsList: { structuredLyrics: await structuredLyrics(call) } }),
};
