// Answers of peers about playlists, as types only.
import type { ItemJson, PlaylistJson, PlaylistPageJson } from '../../lib/api/playlists.ts';

export type {
  CreatedJson as Created,
  AddedJson as Added,
  PreviewJson as Preview,
} from '../../peer/http/routes/playlists.ts';
export type { ImportedJson as Imported } from '../../peer/http/routes/playlist-files.ts';

export type Playlist = PlaylistJson;
export type PlaylistPage = PlaylistPageJson;
export type Item = ItemJson;
