// The JSON that peers answer with. These are types only: the web app knows a peer by its HTTP and by nothing else.
export type { SongJson as Song, StatusJson as Status, MemberJson as Member } from '../../peer/http/schemas.ts';
export type { PartyJson as Party } from '../../peer/http/party-schemas.ts';
export type {
  DeviceJson as Device,
  QueueJson as HouseQueue,
  WholeQueueJson as WholeQueue,
} from '../../peer/http/remote-schemas.ts';
export type { HouseJson as HouseNow, OffJson as Off, TimeJson as HouseTime } from '../../peer/http/house-schemas.ts';
export type {
  AlbumJson as Album,
  AlbumPageJson as AlbumPage,
  AlbumsJson as Albums,
  ArtistJson as Artist,
  ArtistPageJson as ArtistPage,
  ArtistsJson as Artists,
  GenreJson as Genre,
  GenrePageJson as GenrePage,
  GenresJson as Genres,
  TrackJson as Track,
  TracksJson as Tracks,
} from '../../peer/http/library-schemas.ts';
