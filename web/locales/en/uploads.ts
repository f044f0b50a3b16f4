// Texts of the upload page and of the music folder for uploads.
import { intlFor } from '../shared/intl.ts';

const { counted, number } = intlFor('en');

const songs = counted({ one: 'song', other: 'songs' });
const files = counted({ one: 'file', other: 'files' });
const otherFiles = counted({ one: 'other file', other: 'other files' });

export const uploads = {
  title: 'Upload music',
  about: 'Add songs, folders or a ZIP from this device. Everyone who uses your library can play them.',
  drop: 'Drop music here, or on any other page',
  dropNow: 'Drop to add to your library',
  chooseFiles: 'Choose files',
  chooseFolder: 'Choose folder',
  chooseName: 'Choose your name to upload',
  goesTo: (computer: string, free: string): string => `Uploads go to ${computer}, which has room for ${free}.`,
  noGuests: 'Guests can’t upload music. Ask an owner to change that.',
  noFiles: 'There are no files to upload.',
  setUpInbox: 'Choose a music folder for uploads on one of your computers.',
  maybeOffline: (names: string): string =>
    `If uploads go to a computer that’s offline (${names}), switch it on. Otherwise, choose a music folder for uploads.`,
  missing: (computer: string): string =>
    `The music folder for uploads on ${computer} is unavailable. Check that its disk is connected.`,
  andMore: (first: string, more: number): string => `${first} and ${number(more)} more`,
  queued: 'Waiting to upload…',
  sending: (sent: string, total: string): string => `Uploading: ${sent} of ${total}.`,
  waiting: 'Can’t reach the computer that stores uploads. The upload will continue when the connection is back.',
  checking: 'Checking the uploaded files…',
  keepOpen: 'You can browse and listen meanwhile, but keep this tab open.',
  finished: 'Upload finished.',
  failed: 'Upload failed.',
  show: 'Show details',
  dismiss: 'Dismiss',
  unfinished: 'This upload isn’t finished. Choose the same files again to continue where it stopped.',
  expired: 'The details of this upload are no longer available.',
  cannotCheck: 'Can’t check this upload. The computer that stores it may be offline, so keep your copy for now.',
  noMusic: 'No playable music was found, so nothing was added.',
  outcomes: { added: 'Added', known: 'Already in your library', skipped: 'Not added' },
  counts(audio: number, others: number): string {
    if (audio === 0) return files(others);
    return others === 0 ? songs(audio) : `${songs(audio)} and ${otherFiles(others)}`;
  },
  reasons: {
    'not-music': 'Not a supported song, cover, lyrics file or cue sheet',
    'bad-audio': 'Damaged, or in an unsupported format',
    'no-song': 'Doesn’t belong to any song that was added',
  },
  storedAs: (path: string): string => `Saved as ${path}`,
  otherVersion: 'Your library also has another version of this song',
  holders: 'Places that have these songs',
  secondDisk: (computer: string, backupDisk: string | null): string =>
    backupDisk ? `The backup disk ${backupDisk}` : `A second disk of ${computer}`,
  holds: (held: number, all: number, verified: number): string =>
    `has ${number(held)} of ${songs(all)}, ${number(verified)} verified`,
  advice: {
    wait: ['Keep your copy for now.', 'Your computers are still copying and verifying the songs.'],
    removed: ['Keep your copy.', 'Songs from this upload are no longer in the library.'],
    keep: [
      'Keep your copy.',
      'The songs aren’t backed up yet. Check that a second computer or a backup disk is connected and has room.',
    ],
    songs: [
      'You can delete your copy, except for the files below.',
      'The rest were verified in two places. If these files are in a ZIP, extract them first.',
    ],
    everything: ['You can delete your copy.', 'Every file was verified in two places.'],
  },
  keep: 'Keep',
  recent: 'Recent uploads',
  addedBy: (person: string, count: number): string => `${person} added ${songs(count)}`,
  undo: 'Undo',
  undoNamed: (albums: string): string => `Undo the upload of ${albums}`,
  undoTitle: 'Undo this upload?',
  undoMore:
    'The files that it added move to the trash for 30 days. Any that have changed, or that other songs need, stay.',
  undoAction: 'Move to trash',
  wasUndone: (count: number, left: number): string =>
    `Moved ${songs(count)} to the trash.${left > 0 ? ` Left ${files(left)} that changed or that other songs need.` : ''}`,
  nothingToUndo: 'Nothing was removed. The songs have changed or moved, or another upload needs them.',
  undone: 'This upload was undone.',
  uploadedBy: 'Uploaded by',
  errors: {
    NO_INBOX: 'No computer is accepting uploads.',
    INBOX_MISSING: 'The music folder for uploads is unavailable. Check that its disk is connected and writable.',
    INBOX_FULL:
      'The music folder for uploads doesn’t have enough room. Raise its limit on its computer’s page in House.',
    DISK_FULL: 'The disk for uploads is full. Free up some space and try again.',
    ZIP_TOO_LARGE: 'This ZIP expands too far. Extract it, and upload only the music.',
    BAD_ZIP:
      'This ZIP is damaged, has a password or uses unsupported compression, such as Deflate64. Extract it first.',
    NOT_FOUND: 'It was cancelled or has expired.',
    UNREADABLE: 'A file couldn’t be read. It may have been moved or changed, so choose the files again.',
  },
};

export const inbox = {
  offer: (computer: string, quota: string): string => `${computer} can store up to ${quota} of uploads in:`,
  accepts: (computer: string): string => `${computer} stores uploads in:`,
  forAnyone: 'Anyone on your home network can upload.',
  forMembers: 'Everyone in your house can upload, except guests.',
  start: 'Accept uploads',
  stop: 'Stop accepting uploads',
  change: 'Change folder',
  pick: (computer: string): string => `Choose a music folder for uploads on ${computer}`,
  use: 'Use for uploads',
  quota: 'Limit in GB',
  used: (used: string): string => `${used} used. Everything in the folder counts.`,
};
