// Reads ListenBrainz's listens and feedback. Feedback has only ids, so a like takes its names from a listen.
import { PeerError } from '../../../../lib/errors.ts';
import { IMPORT_SONGS_MAX } from '../../../../lib/limits.ts';
import { countField, fieldsOf, playTimeField, songOf, textField, timeField } from './fields.ts';
import { isJsonWith, jsonItems } from './json.ts';
import { playRecord } from './records.ts';
import { headOf, type Reader, type Source } from './source.ts';

/** Older exports are one array, and newer ones have a value on each line. */
const pathsOf = async (source: Source): Promise<string[]> => [/^\s*\[/.test(await headOf(source)) ? '$.*' : '$'];

export const listenBrainz: Reader = {
  format: 'ListenBrainz',
  recognises: (head) => isJsonWith(head, 'listened_at', 'track_metadata'),
  async *read(source, { loved }) {
    for await (const { item } of jsonItems(source, await pathsOf(source))) {
      const track = fieldsOf(item.track_metadata);
      const info = fieldsOf(track.additional_info);
      const mapping = fieldsOf(track.mbid_mapping);
      const song = songOf({
        title: track.track_name,
        artist: track.artist_name,
        album: track.release_name,
        durationMs: info.duration_ms ?? countField(info.duration) * 1_000,
      });
      yield playRecord(song, song ? playTimeField(item.listened_at) : 0);
      if (song === undefined) continue;
      for (const holder of [item, track, info, mapping]) {
        for (const id of [holder.recording_mbid, holder.recording_msid]) {
          const like = typeof id === 'string' ? loved.get(id) : undefined;
          if (like === undefined || like.isNamed) continue;
          like.isNamed = true;
          yield { type: 'like', song, at: like.at };
        }
      }
    }
  },
};

export const listenBrainzFeedback: Reader = {
  format: 'ListenBrainz',
  recognises: (head) => isJsonWith(head, 'score', 'recording_msid') || isJsonWith(head, 'score', 'recording_mbid'),
  async *read(source, { loved, isArchive }) {
    let hasNames = false;
    for await (const { item } of jsonItems(source, await pathsOf(source))) {
      // A score of 1 means that the recording is loved.
      if (countField(item.score) !== 1) continue;
      const track = fieldsOf(item.track_metadata);
      const song = songOf({ title: track.track_name, artist: track.artist_name, album: track.release_name });
      const like = { at: timeField(item.created), isNamed: false };
      hasNames ||= song !== undefined;
      if (song) yield { type: 'like', song, at: like.at };
      else for (const id of [item.recording_mbid, item.recording_msid]) if (id) loved.set(textField(id), like);
      if (loved.size > 2 * IMPORT_SONGS_MAX) throw new PeerError('TOO_LARGE', 'it has too many liked songs');
    }

    if (!isArchive && !hasNames && loved.size > 0)
      throw new PeerError('UNSUPPORTED', 'it has no song names; import the whole ZIP file instead');
  },
};
