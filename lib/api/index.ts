// Every route of the HTTP API. The server registers this table, /api/openapi.json prints it, and clients take their types from it.
import { alarmRoutes } from './alarms.ts';
import { artworkRoutes } from './artwork.ts';
import { backupDiskRoutes } from './backup-disks.ts';
import { composerRoutes } from './composers.ts';
import { computerRoutes } from './computer.ts';
import { copyRoutes } from './copies.ts';
import { correctionRoutes } from './corrections.ts';
import { demoRoutes } from './demo.ts';
import { eventRoutes } from './events.ts';
import { hiddenRoutes } from './hidden.ts';
import { houseRoutes } from './house.ts';
import { importRoutes, playlistFileRoutes } from './imports.ts';
import { invitationRoutes } from './invitations.ts';
import { libraryLimitRoutes } from './library-limits.ts';
import { libraryRoutes } from './library.ts';
import { logRoutes } from './log.ts';
import { machineRoutes } from './machines.ts';
import { networkRoutes } from './network.ts';
import { partyRoutes } from './party.ts';
import { controlRoutes } from './control.ts';
import { playbackRoutes } from './playback.ts';
import { placementRoutes, playlistRoutes } from './playlists.ts';
import { playRoutes } from './plays.ts';
import { queueRoutes } from './queues.ts';
import { ratingRoutes } from './ratings.ts';
import { recommendationRoutes } from './recommendations.ts';
import { backupRoutes } from './backups.ts';
import { recoveryRoutes } from './recovery.ts';
import { replacementRoutes } from './replacement.ts';
import { restoreOfferRoutes } from './restore-offers.ts';
import { scanRoutes } from './scans.ts';
import { scrobblingRoutes } from './scrobbling.ts';
import { searchRoutes } from './search.ts';
import { sessionRoutes } from './session.ts';
import { songListRoutes } from './song-list.ts';
import { rendererRoutes, songRoutes } from './songs.ts';
import { starRoutes } from './stars.ts';
import { startAtLoginRoutes } from './start-at-login.ts';
import { stationRelayRoutes } from './station-relay.ts';
import { stationRoutes } from './stations.ts';
import { statusRoutes } from './status.ts';
import { treeRoutes } from './tree.ts';
import { uploadRoutes } from './uploads.ts';
import { userRoutes } from './users.ts';
import { wishlistRoutes } from './wishlist.ts';

export const routes = {
  ...alarmRoutes,
  ...artworkRoutes,
  ...computerRoutes,
  ...copyRoutes,
  ...correctionRoutes,
  ...demoRoutes,
  ...eventRoutes,
  ...hiddenRoutes,
  ...houseRoutes,
  ...importRoutes,
  ...invitationRoutes,
  ...libraryLimitRoutes,
  ...libraryRoutes,
  ...composerRoutes,
  ...logRoutes,
  ...machineRoutes,
  ...networkRoutes,
  ...partyRoutes,
  ...placementRoutes,
  ...playbackRoutes,
  ...controlRoutes,
  ...playlistFileRoutes,
  ...playlistRoutes,
  ...playRoutes,
  ...queueRoutes,
  ...ratingRoutes,
  ...recommendationRoutes,
  ...recoveryRoutes,
  ...replacementRoutes,
  ...restoreOfferRoutes,
  ...backupRoutes,
  ...backupDiskRoutes,
  ...rendererRoutes,
  ...searchRoutes,
  ...scanRoutes,
  ...scrobblingRoutes,
  ...sessionRoutes,
  ...songListRoutes,
  ...songRoutes,
  ...starRoutes,
  ...startAtLoginRoutes,
  ...stationRelayRoutes,
  ...stationRoutes,
  ...statusRoutes,
  ...treeRoutes,
  ...uploadRoutes,
  ...userRoutes,
  ...wishlistRoutes,
} as const;

export type Api = typeof routes;
