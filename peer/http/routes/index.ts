// The handlers of the core's routes. Each feature in peer/features/ brings its own.
import { artworkHandlers } from './artwork.ts';
import { backupDiskHandlers } from './backup-disks.ts';
import { composerHandlers } from './composers.ts';
import { computerHandlers } from './computer.ts';
import { copyHandlers } from './copies.ts';
import { correctionHandlers } from './corrections.ts';
import { demoHandlers } from './demo.ts';
import { eventHandlers } from './events.ts';
import { hiddenHandlers } from './hidden.ts';
import { houseHandlers } from './house.ts';
import { invitationHandlers } from './invitations.ts';
import { libraryLimitHandlers } from './library-limits.ts';
import { libraryHandlers } from './library.ts';
import { logHandlers } from './log.ts';
import { machineHandlers } from './machines.ts';
import { networkHandlers } from './network.ts';
import { partyHandlers } from './party.ts';
import { placementHandlers } from './placements.ts';
import { controlHandlers } from './control.ts';
import { playbackHandlers } from './playback.ts';
import { playlistHandlers } from './playlists.ts';
import { playHandlers } from './plays.ts';
import { queueHandlers } from './queues.ts';
import { ratingHandlers } from './ratings.ts';
import { recommendationHandlers } from './recommendations.ts';
import { backupHandlers } from './backups.ts';
import { recoveryHandlers } from './recovery.ts';
import { replacementHandlers } from './replacement.ts';
import { rendererHandlers } from './renderers.ts';
import { scanHandlers } from './scans.ts';
import { searchHandlers } from './search.ts';
import { sessionHandlers } from './session.ts';
import { songListHandlers } from './song-list.ts';
import { songHandlers } from './songs.ts';
import { starHandlers } from './stars.ts';
import { startAtLoginHandlers } from './start-at-login.ts';
import { statusHandlers } from './status.ts';
import { treeHandlers } from './tree.ts';
import { userHandlers } from './users.ts';

export const coreHandlers = {
  ...artworkHandlers,
  ...computerHandlers,
  ...copyHandlers,
  ...correctionHandlers,
  ...demoHandlers,
  ...eventHandlers,
  ...hiddenHandlers,
  ...houseHandlers,
  ...invitationHandlers,
  ...libraryLimitHandlers,
  ...libraryHandlers,
  ...composerHandlers,
  ...logHandlers,
  ...machineHandlers,
  ...networkHandlers,
  ...partyHandlers,
  ...placementHandlers,
  ...playbackHandlers,
  ...controlHandlers,
  ...playlistHandlers,
  ...playHandlers,
  ...queueHandlers,
  ...ratingHandlers,
  ...recommendationHandlers,
  ...recoveryHandlers,
  ...replacementHandlers,
  ...backupHandlers,
  ...backupDiskHandlers,
  ...rendererHandlers,
  ...scanHandlers,
  ...searchHandlers,
  ...sessionHandlers,
  ...songListHandlers,
  ...songHandlers,
  ...starHandlers,
  ...startAtLoginHandlers,
  ...statusHandlers,
  ...treeHandlers,
  ...userHandlers,
};
