// Downloads.
import { number } from './intl.ts';

export const downloads = {
  download: 'Download to this device',
  progress: (done: number, total: number) => `${number(done)} of ${number(total)} downloaded`,
  partly: (percent: string) => `${percent} downloaded`,
  failed: (count: number) => `${number(count)} unavailable right now`,
  gone: 'No longer in your library. This download isn’t updated, and removing it can’t be undone.',
  goneFolder: 'Downloaded folder',
  heardOffline: (title: string, time: string) => `While offline, you listened to ${title} up to ${time}.`,
  continueThere: 'Continue from there',
  keepPlace: 'Dismiss',
  filter: 'Filter downloads',
  retry: 'Try again',
  remove: (name: string) => `Remove download of ${name}`,
  removeTitle: (name: string) => `Remove download of ${name}?`,
  removeMore: 'You’re offline, so you can’t download it again until you’re back home.',
  removeAction: 'Remove',
  removed: 'Download removed',
  clearAhead: 'Clear stored queue',
  used: (size: string) => `${size} on this device, including songs stored for the queue`,
  checking: 'Checking downloads… They don’t work if your browser blocks storage.',
  full: 'This device can’t store more music. Free up space, remove a download or choose a lower quality.',
  broken: 'Couldn’t save a download on this device. Close this page and open it again.',
  appNotStored:
    'The app may not open offline yet. Turn on the computer at this address, and keep this page open at home. If the computer is on and this message stays, reload the page.',
  none: 'No downloads yet',
  noneMore: 'Download an album, a playlist or Liked Songs to listen away from home.',
  rebuilt: 'Is this your house, rebuilt from a backup?',
  rebuiltMore: 'This device still has your downloads or unsent likes and plays from an earlier house at this address.',
  takeOver: 'Yes, use them here',
  otherHouse: 'No',
  quality: 'Quality of new downloads',
  caveat: (host: string) =>
    `Keep this app open while it downloads. Away from home, open ${host}. Browsers may delete downloads, so check here before a trip.`,
};
