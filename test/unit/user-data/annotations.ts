// A kind that is built on annotations follows a renamed album if, and only if, its declaration says so.
import t from 'tap';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, textPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import { defineAnnotations } from '../../../peer/user-data/base/annotations.ts';
import { profileInKey, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { StoredIds } from '../../../peer/user-data/base/stored-ids.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const ANNA = profileNamed('Anna');
const FORMER = `al-${'1'.repeat(32)}`;
const CURRENT = `al-${'2'.repeat(32)}`;

const key = defineKey('example', { profile: profileInKey, album: textPart((text) => text.startsWith('al-')) });
const value = defineValue({ text: codec.text(100) });
const kind = defineAnnotations({ register: 'example', about: 'album', key, value }, (stored) => stored);

/** Anna annotates an album, which is then renamed. */
async function afterRename(followsAlbumRenames: boolean) {
  let isRenamed = false;
  const { people, store, written } = peopleInMemory({
    knowsSong: () => true,
    onError: (error) => t.error(error),
    formerAlbums: (id) => (isRenamed && id === CURRENT ? [FORMER] : []),
    albumOrArtist: () => ({ id: isRenamed ? CURRENT : FORMER, name: 'Reeds' }),
  });
  const { writer } = people.imports;
  const data = kind.empty();
  const stored = kind.actions(writer, () => data, new StoredIds(writer, { followsAlbumRenames }));
  const write = async (album: string, text: string | null): Promise<void> => {
    await stored.write(ANNA, album, () => (text === null ? null : { text }));
    for (const change of written.at(-1) ?? []) {
      const parts = key.parse(change.key);
      if (parts) kind.registers['example']?.put(data, parts, store.winners(change.key));
    }
  };
  const listed = (): string[][] => stored.of(ANNA.profile).map(({ id, fields }) => [id, fields.text]);
  await write(FORMER, 'first');
  isRenamed = true;
  return { stored, write, listed };
}

t.test('an annotation is read, changed and removed under the new id of its album', async (t) => {
  const { stored, write, listed } = await afterRename(true);
  t.strictSame(stored.get(ANNA.profile, CURRENT), { text: 'first' });
  t.strictSame(listed(), [[CURRENT, 'first']]);
  await write(CURRENT, 'second');
  t.strictSame(listed(), [[CURRENT, 'second']]);
  t.strictSame(stored.get(ANNA.profile, FORMER), { text: 'second' }, 'an app may still use the former id');
  await write(CURRENT, null);
  t.strictSame(listed(), []);
});

t.test('a removal under the new id also removes what is stored under the former one', async (t) => {
  const { write, listed } = await afterRename(true);
  await write(CURRENT, null);
  t.strictSame(listed(), []);
});

t.test('without the declaration, an annotation stays under its own id', async (t) => {
  const { stored, listed } = await afterRename(false);
  t.equal(stored.get(ANNA.profile, CURRENT), undefined);
  t.strictSame(listed(), [[FORMER, 'first']]);
});
