// The handlers of all routes. A route without a handler is a compile error here.
import type { Api } from '../../../lib/api/index.ts';
import type { Handlers } from '../route.ts';
import { alarmHandlers } from './alarms.ts';
import { artworkHandlers } from './artwork.ts';
import { backupDiskHandlers } from './backup-disks.ts';
import { computerHandlers } from './computer.ts';
import { copyHandlers } from './copies.ts';
import { correctionHandlers } from './corrections.ts';
import { demoHandlers } from './demo.ts';
import { eventHandlers } from './events.ts';
import { hiddenHandlers } from './hidden.ts';
import { houseHandlers } from './house.ts';
import { importHandlers } from './imports.ts';
import { invitationHandlers } from './invitations.ts';
import { libraryHandlers } from './library.ts';
import { logHandlers } from './log.ts';
import { machineHandlers } from './machines.ts';
import { networkHandlers } from './network.ts';
import { partyHandlers } from './party.ts';
import { placementHandlers } from './placements.ts';
import { playbackHandlers } from './playback.ts';
import { playlistFileHandlers } from './playlist-files.ts';
import { playlistHandlers } from './playlists.ts';
import { playHandlers } from './plays.ts';
import { queueHandlers } from './queues.ts';
import { ratingHandlers } from './ratings.ts';
import { recommendationHandlers } from './recommendations.ts';
import { backupHandlers } from './backups.ts';
import { recoveryHandlers } from './recovery.ts';
import { replacementHandlers } from './replacement.ts';
import { rendererHandlers } from './renderers.ts';
import { restoreOfferHandlers } from './restore-offers.ts';
import { scrobblingHandlers } from './scrobbling.ts';
import { searchHandlers } from './search.ts';
import { sessionHandlers } from './session.ts';
import { songListHandlers } from './song-list.ts';
import { songHandlers } from './songs.ts';
import { starHandlers } from './stars.ts';
import { startAtLoginHandlers } from './start-at-login.ts';
import { stationRelayHandlers } from './station-relay.ts';
import { stationHandlers } from './stations.ts';
import { statusHandlers } from './status.ts';
import { uploadHandlers } from './uploads.ts';
import { userHandlers } from './users.ts';
import { wishlistHandlers } from './wishlist.ts';

export const handlers: Handlers<Api> = {
  ...alarmHandlers,
  ...artworkHandlers,
  ...computerHandlers,
  ...copyHandlers,
  ...correctionHandlers,
  ...demoHandlers,
  ...eventHandlers,
  ...hiddenHandlers,
  ...houseHandlers,
  ...importHandlers,
  ...invitationHandlers,
  ...libraryHandlers,
  ...logHandlers,
  ...machineHandlers,
  ...networkHandlers,
  ...partyHandlers,
  ...placementHandlers,
  ...playbackHandlers,
  ...playlistFileHandlers,
  ...playlistHandlers,
  ...playHandlers,
  ...queueHandlers,
  ...ratingHandlers,
  ...recommendationHandlers,
  ...recoveryHandlers,
  ...replacementHandlers,
  ...restoreOfferHandlers,
  ...backupHandlers,
  ...backupDiskHandlers,
  ...rendererHandlers,
  ...searchHandlers,
  ...scrobblingHandlers,
  ...sessionHandlers,
  ...songListHandlers,
  ...songHandlers,
  ...starHandlers,
  ...startAtLoginHandlers,
  ...stationRelayHandlers,
  ...stationHandlers,
  ...statusHandlers,
  ...uploadHandlers,
  ...userHandlers,
  ...wishlistHandlers,
};
