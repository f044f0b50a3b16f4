// The stored forms of a reference's witnesses (lib/music/references.ts).
import { hex, ID_BYTES, idToBytes, type SongId } from '../ids.ts';
import { WITNESSES_MAX } from '../limits.ts';
import type { Witnesses } from '../music/references.ts';
import * as codec from './codecs.ts';

const ID_DIGITS = 2 * ID_BYTES;
const SUBJECT_FIELDS = { id: codec.text('al-'.length + ID_DIGITS), total: codec.count };

/** One string of bytes, because every start decodes every mark, and a list would take an object for each id. */
const joinedSongs: codec.Codec<readonly SongId[]> = {
  encode: (songs) => idToBytes(songs.join('')),
  decode(wire) {
    const digits = hex(codec.check.bytes(wire, { atMost: WITNESSES_MAX * ID_BYTES }));
    if (digits === '' || digits.length % ID_DIGITS !== 0) return codec.check.fail('song IDs');

    const songs: SongId[] = [];
    for (let at = 0; at < digits.length; at += ID_DIGITS) songs.push(digits.slice(at, at + ID_DIGITS) as SongId);
    return songs;
  },
};

/** For the value of a register. */
export const witnessesField: codec.Codec<Witnesses> = codec.tuple({ ...SUBJECT_FIELDS, songs: joinedSongs });

/** For a line of a backup. */
export const witnessesInLine: codec.Codec<Witnesses | undefined> = codec.lenient(
  codec.object<Witnesses>({
    ...SUBJECT_FIELDS,
    songs: codec.list(codec.hexId<SongId>(), { least: 1, most: WITNESSES_MAX }),
  }),
);
