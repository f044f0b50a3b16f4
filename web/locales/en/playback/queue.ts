// Texts of the queue and of Now playing.

export const queueTexts = {
  nothingMore: 'Browse albums',
  comesNext: 'Up next',
  nothingNext: 'Your queue is empty. Choose “Play next” or “Add to queue” in a song’s menu.',
  isCleared: 'Queue cleared',
  taken: (title: string): string => `Removed ${title} from the queue`,
  takeOut: (title: string): string => `Remove ${title} from queue`,
  onlyFrom: (computer: string): string => `Streaming from ${computer}.`,
  alsoFrom: (computer: string, other: string): string =>
    `Streaming from ${computer}. If it goes offline, ${other} has this song too.`,
  fromSource: 'From',
  similarTo: 'Similar to',
  removeFromQueue: 'Remove from queue',
  takenSeveral: (songs: string): string => `Removed ${songs} songs from the queue`,
  saveAsPlaylist: 'Save as playlist',
  savedQueue: (when: string): string => `Queue from ${when}`,
  autoplayed: 'Autoplay',
  playingWhere: (where: string): string => `Playing ${where}`,
  partOf: (at: string, all: string): string => `part ${at} of ${all}`,
  repeatsNext: 'Up next, on repeat',
  afterRepeat: 'When you skip this song',
  startsOver: 'Repeats from the start',
  repeated: 'Songs on repeat',
  nextInQueue: 'Next in queue',
  nextFrom: (source: string): string => `Next from ${source}`,
  fromQueue: 'From your queue',
};
