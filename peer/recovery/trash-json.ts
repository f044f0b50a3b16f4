// The trash as the API shows it.
import type { DeletedSongJson, TrashJson } from '../../lib/api/recovery.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Library } from '../../storage/library/library.ts';
import type { DeletedSong } from '../copies/trash.ts';

interface Context {
  readonly library: Library;
  readonly lives: (peer: PeerId) => boolean;
  readonly page: (songs: readonly DeletedSong[]) => readonly DeletedSong[];
}

function toJson({ id, deletedAtMs, bytes, copiers, vanished }: DeletedSong, context: Context): DeletedSongJson {
  const { library, lives } = context;
  const entry = library.entry(id);
  // The image of a cue sheet often has no tags of its own, so it goes by the name of its album.
  const track = library.entriesOf(id).find((each) => each.is('cueTrack'));
  const album = (track ?? entry)?.albumTags.name ?? '';
  return {
    id,
    title: track ? album : (entry?.title ?? ''),
    artist: (track ?? entry)?.credit.text ?? '',
    album,
    format: entry?.format.suffix ?? '',
    bytes,
    deletedAtMs,
    copy: copiers.some(lives) ? 'online' : copiers.length > 0 ? 'offline' : 'none',
    replaced: vanished === 0,
  };
}

export const toTrashJson = (songs: readonly DeletedSong[], context: Context): TrashJson => ({
  total: songs.length,
  withCopy: songs.filter(({ copiers }) => copiers.length > 0).length,
  songs: context.page(songs).map((song) => toJson(song, context)),
});
