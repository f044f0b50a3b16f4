// Faults in the playback core, each of which the quick run of the simulation of listening has to find.
import type { Mutation } from '../mutation.ts';

const trace = { file: 'sim/listening', claim: 'books continue, queues keep songs' };

export const LISTENING_FAULTS: readonly Mutation[] = [
  {
    name: 'furthest-file-wins',
    why: 'A book continues in its last file that has a mark, instead of the one with the greatest stamp.',
    patches: [{ file: 'lib/playback/book-progress.ts', find: 'stampOf(one) < greatest', replace: 'stampOf(one) < 0' }],
    trace,
  },
  {
    name: 'stamp-follows-only-the-clock',
    why: 'A place is stamped before those that its writer knew of.',
    patches: [
      {
        file: 'lib/playback/progress.ts',
        find: 'Math.max(Math.round(heardAt), stamps.greatest + 1)',
        replace: 'Math.round(heardAt) || stamps.greatest + 1',
      },
    ],
    trace,
  },
  {
    name: 'paused-queue-keeps-its-place',
    why: 'A paused queue resumes where it was, although its owner has listened elsewhere since.',
    patches: [
      {
        file: 'lib/playback/start.ts',
        find: '!progress || !recording',
        replace: "arrival.kind === 'resumes' || !progress || !recording",
      },
    ],
    trace,
  },
  {
    name: 'next-episode-starts-over',
    why: 'An episode that follows another starts at 0, although it was half heard.',
    patches: [{ file: 'lib/playback/start.ts', find: 'areOneBook(arrival.previous, recording)', replace: 'true' }],
    trace,
  },
  {
    name: 'late-place-always-counts',
    why: 'A phone that comes home replaces a place that was heard later.',
    patches: [{ file: 'lib/playback/progress.ts', find: '<= this.latestStampIn(recording)', replace: '< 0' }],
    trace,
  },
  {
    name: 'seconds-at-home-erase-a-trip',
    why: "A trip's place loses to any listening at home since.",
    patches: [{ file: 'lib/playback/trips.ts', find: '!isTakenBack && beatsHouse(last, progress)', replace: 'false' }],
    trace,
  },
  {
    name: 'place-stays-in-former-files',
    why: 'A book that is cut again loses its place.',
    patches: [{ file: 'peer/user-data/stored-marks.ts', find: 'later(own, this.fromOtherCuts(file))', replace: 'own' }],
    trace,
  },
  {
    name: 'hidden-song-plays-at-its-turn',
    why: 'A song that was hidden after it was queued still plays.',
    patches: [{ file: 'lib/playback/next.ts', find: 'entry.isPicked ||', replace: 'true ||' }],
    trace,
  },
  {
    name: 'jukebox-plays-as-someone-else',
    why: "A music app replaces the songs of another person's queue, so its plays count for them.",
    patches: [{ file: 'lib/playback/whose-queue.ts', find: 'if (followed.isCallers)', replace: 'if (followed)' }],
    trace,
  },
];
