// Next, Previous, the steps, and the sleep timer for the end of a chapter.
import t from 'tap';
import { chapterStop, timerPosition } from '../../../lib/playback/chapter-timer.ts';
import type { Recording } from '../../../lib/playback/resumable.ts';
import { destinationOf, type Step } from '../../../lib/playback/steps.ts';

const file = (id: string, kind: Recording['kind'], book?: string, seconds = 600): Recording => ({
  id,
  kind,
  book,
  durationMs: seconds * 1_000,
});
const SONGS = [file('a', 'song'), file('b', 'song')];
const PARTS = [file('a', 'part', 'tide'), file('b', 'part', 'tide'), file('c', 'part', 'tide', 10)];
const EPISODES = [file('a', 'episode', 'show'), file('b', 'episode', 'show')];
const ONE_FILE = PARTS.slice(0, 1);
const CHAPTERS = [0, 200_000, 400_000].map((startMs) => ({ startMs, title: '' }));

const NEXT: Step = { kind: 'next' };
const PREVIOUS: Step = { kind: 'previous' };
const by = (seconds: number): Step => ({ kind: 'by', ms: seconds * 1_000 });

/** Places are written as `index@seconds`, and entries that begin as `kind index`. */
function after(step: Step, files: readonly (Recording | undefined)[], from: string, chapters: typeof CHAPTERS = []) {
  const [index = 0, seconds = 0] = from.split('@').map(Number);
  const found = destinationOf(step, {
    list: { entries: files.map((_, id) => ({ id, isAdded: false })), index },
    positionMs: seconds * 1_000,
    chapters,
    chaptersBefore: chapters,
    nextIndex: index + 1 < files.length ? index + 1 : undefined,
    previousIndex: index > 0 ? index - 1 : undefined,
    recordingOf: ({ id }) => files[id],
  });
  return (
    found && (found.kind === 'position' ? `${found.index}@${found.positionMs / 1_000}` : `${found.kind} ${found.index}`)
  );
}

t.test('in music, Next goes to the next song, and Previous first restarts the current one', async (t) => {
  t.equal(after(NEXT, SONGS, '0@10', CHAPTERS), 'follows 1');
  t.equal(after(NEXT, SONGS, '1@10'), undefined);
  t.equal(after(PREVIOUS, SONGS, '1@250', CHAPTERS), '1@0');
  t.equal(after(PREVIOUS, SONGS, '1@2'), 'chosen 0');
  t.equal(after(PREVIOUS, SONGS, '0@2'), '0@0');
  t.equal(after(PREVIOUS, [SONGS[0], undefined], '1@90'), 'chosen 0', "a station can't be restarted");
  t.equal(after(NEXT, [], '0@0'), undefined);
});

t.test('a book moves by chapter, and then by file', async (t) => {
  t.equal(after(NEXT, PARTS, '1@10', CHAPTERS), '1@200');
  t.equal(after(NEXT, PARTS, '1@199.8', CHAPTERS), '1@400', 'also after landing a little early');
  t.equal(after(NEXT, PARTS, '1@400', CHAPTERS), 'follows 2');
  t.equal(after(NEXT, ONE_FILE, '0@400', CHAPTERS), undefined);
  t.equal(after(PREVIOUS, PARTS, '1@450', CHAPTERS), '1@400');
  t.equal(after(PREVIOUS, PARTS, '1@402', CHAPTERS), '1@200');
  t.equal(after(PREVIOUS, PARTS, '1@2', CHAPTERS), '0@400', 'to the last chapter of the file before');
  t.equal(after(PREVIOUS, PARTS, '1@2'), 'chosen 0');
  t.equal(after(PREVIOUS, EPISODES, '1@2', CHAPTERS), 'chosen 0');
  t.equal(after(NEXT, PARTS, '1@10', CHAPTERS.slice(1)), '1@400', 'an opening belongs to the first chapter');
  t.equal(after(NEXT, EPISODES, '0@10'), 'follows 1');
});

t.test('a book with neither chapters nor other files moves by seconds', async (t) => {
  t.equal(after(NEXT, ONE_FILE, '0@100'), '0@130');
  t.equal(after(PREVIOUS, ONE_FILE, '0@100'), '0@85');
  t.equal(after(NEXT, [...ONE_FILE, ...SONGS], '0@100'), 'follows 1', 'unless something else is queued');
});

t.test("a step crosses into a book's neighbouring file, and no other", async (t) => {
  t.equal(after(by(30), PARTS, '0@590'), '1@20');
  t.equal(after(by(-15), PARTS, '1@5'), '0@590');
  t.equal(after(by(30), PARTS, '1@590'), '2@0', 'a short file plays from its start');
  t.equal(after(by(30), EPISODES, '0@590'), '0@600');
  t.equal(after(by(-15), SONGS, '1@5'), '1@0');
});

t.test("the sleep timer waits for the chapter's end at the book's speed", async (t) => {
  const stop = (inChapterMs: number, positionMs: number, speed = 1) =>
    chapterStop(CHAPTERS, inChapterMs, { positionMs, speed });
  t.strictSame(stop(10_000, 100_000, 2), { inMs: 50_000, positionMs: 200_000 });
  t.strictSame(stop(10_000, 201_000), { inMs: 0, positionMs: 200_000 });
  t.equal(stop(400_000, 400_000), undefined, 'the last chapter ends with the file');
});

t.test('the sleep timer follows a jump, but not a report from just after the end', async (t) => {
  const running = { inChapterMs: 10_000, expectedMs: 199_900 };
  t.equal(timerPosition(200_400, running), 10_000);
  t.equal(timerPosition(300_000, running), 300_000);
});
