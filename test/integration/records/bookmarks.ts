// Bookmarks are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { BOOKMARK, BOOKMARK_KEY, bookmarkBackup } from '../../../peer/user-data/bookmark.ts';
import { any, compareKeys, compareLines, compareValues } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory } from '../../fixtures/records/earlier.ts';

t.test('a bookmark keeps its key, its value and its backup line', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/bookmark.ts', 'parseBookmarkKey', 'encodeBookmark', 'decodeBookmark');
  const parts = { profile: any.profile, song: any.id };
  const fields = { positionMs: any.count, comment: any.text };

  compareKeys(t, fc.record(parts), {
    before: { of: before.bookmarkKey, parse: before.parseBookmarkKey },
    now: BOOKMARK_KEY,
  });
  compareValues(t, fc.record({ ...fields, createdAt: any.count, changedAt: any.count, rest: any.rest }), {
    before: { encode: before.encodeBookmark, decode: before.decodeBookmark },
    now: BOOKMARK,
  });
  compareLines(t, fc.record({ ...parts, ...fields, createdAtMs: any.count, changedAtMs: any.count }), {
    before: before.bookmarkBackup.parsers.bookmark,
    now: bookmarkBackup.parsers.bookmark,
  });
});
