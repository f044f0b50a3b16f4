// Calls for songs that are alike, by which apps make radio and an "instant mix".
import type { SuggestionJson } from '../../../lib/api/recommendations.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { codeOf } from '../../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import { SUGGESTIONS_MAX } from '../../../lib/limits.ts';
import type { Content } from './response.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { exampleIdOf } from './folders.ts';
import { songIdOf, parseSubsonicId } from './ids.ts';
import { chosenMix } from './mixes.ts';
import { suggestedTo } from './music-folders.ts';
import { toSubsonicSongs } from './to-subsonic.ts';
import { viewerOf } from './viewer.ts';

/** The default numbers of songs for getSimilarSongs, getSonicSimilarTracks and findSonicPath, in that order. */
const SIMILAR = 50;
const ALIKE = 10;
const PATH = 25;
/** How far the songs stray from the seed, from 0 to 1. Apps mix a whole evening, so a little variety does no harm. */
const FAR = 0.2;

const countIn = ({ parameters }: Call, usual: number): number =>
  Math.min(SUGGESTIONS_MAX, parameters.maybeWhole('count') ?? usual);

/** Songs that resemble a song, album, artist or playlist. A seed song is left out, because apps play it first. An
 *  unknown id gives an empty list, because some apps ask about everything that they list, and stop at an error. */
async function similarSongs(call: Call): Promise<readonly SongJson[]> {
  const { peer, parameters } = call;
  const thing = parseSubsonicId(await exampleIdOf(call, parameters.text('id')));
  const limit = countIn(call, SIMILAR);
  if (thing === undefined || limit === 0) return [];

  const isVisible = async (id: string): Promise<boolean> => {
    const current = await peer.people(({ playlists }) => playlists.currentId(id as PlaylistId));
    return (await viewerOf(call)).playlists().some((one) => one.id === current);
  };
  const mix = await chosenMix(call, parameters.text('id'));
  if (thing.kind === 'playlist' && !mix && !(await isVisible(thing.id))) return [];

  const begin = thing.kind === 'playlist' ? `pl-${thing.id}` : thing.id;
  // The limit is raised by one, in case the seed is among the results.
  const query = {
    from: mix?.songs ?? [begin],
    heard: [],
    liked: [],
    skipped: [],
    far: FAR,
    limit: limit + 1,
    ...suggestedTo(call),
  };
  const { suggestions, catalog } = await peer.session();
  const found = await suggestions.radio(query).catch((error: unknown) => {
    if (codeOf(error) === 'NOT_FOUND') return [];
    throw error;
  });

  const seed = thing.kind === 'song' ? catalog.recordings.idOf(thing.id as SongId) : undefined;
  return found.flatMap(({ song }) => ((song.recordingId ?? song.id) === seed ? [] : song)).slice(0, limit);
}

/** Converts suggestions to sonic matches. A similarity is between 0 and 1, or -1 if it is unknown. */
async function matches(call: Call, suggestions: readonly SuggestionJson[]): Promise<Content> {
  const songs = await toSubsonicSongs(
    call,
    suggestions.map(({ song }) => song),
  );
  const similarityOf = ({ likeness = null }: SuggestionJson): number =>
    likeness === null ? -1 : Math.min(1, Math.max(0, likeness));
  return {
    sonicMatch: songs.map((entry, i) => ({ entry, similarity: similarityOf(suggestions[i] as SuggestionJson) })),
  };
}

export const similar: Endpoints = {
  getSimilarSongs: async (call) => ({ similarSongs: { song: await toSubsonicSongs(call, await similarSongs(call)) } }),
  getSimilarSongs2: async (call) => ({
    similarSongs2: { song: await toSubsonicSongs(call, await similarSongs(call)) },
  }),
  getSonicSimilarTracks: async (call) => {
    const { peer, parameters } = call;
    const query = { limit: countIn(call, ALIKE), ...suggestedTo(call), bySound: true };
    const { suggestions } = await peer.session();
    return matches(call, await suggestions.similar(songIdOf(parameters.text('id')), query));
  },
  findSonicPath: async (call) => {
    const { peer, parameters } = call;
    const from = songIdOf(parameters.text('startSongId'));
    const to = songIdOf(parameters.text('endSongId'));
    const { suggestions } = await peer.session();
    return matches(call, await suggestions.path(from, to, { limit: countIn(call, PATH), ...suggestedTo(call) }));
  },
};
