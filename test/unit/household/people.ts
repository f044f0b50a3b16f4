// The household simulation's rules about people: what they report, and what they excuse.
import t from 'tap';
import { mergeProfile, opened, ownProfile, restoreProfile } from '../../household/people/merges.ts';
import { addProfile, type Household, type Item, People, type Profile } from '../../household/people/model.ts';
import { leaks, type PersonalView, wrongItems } from '../../household/people/rules.ts';

const DIARY = 'the playlist "Diary"';
const PLAY = 'the play of "Oak"';

const household = (joinCode?: string): Household => ({
  joinCode,
  profiles: [],
  founders: new Set(),
  isReopened: false,
});

/** Anna has a private playlist, and has played a song. */
function family() {
  const people = new People();
  const home = household('code');
  const anna = addProfile(home, ['Anna Ames'], 'Anna');
  const ben = addProfile(home, ['Ben Cole'], 'Ben');
  people.addItem(anna, { kind: 'playlist', name: 'Diary', isPrivate: true });
  people.addItem(anna, { kind: 'play', name: 'Oak' });
  return { home, anna, ben, diary: anna.items.get(DIARY) as Item };
}

const seeing = (viewer: PersonalView['viewer'], ...labels: string[]): PersonalView => ({
  computer: 'den',
  viewer,
  sightings: labels.map((label) => ({ label, names: ['Anna'] })),
});

const leaked = (home: Household, viewer: PersonalView['viewer']): string[] =>
  [DIARY, PLAY].filter((label) => leaks(home, seeing(viewer, label)).length > 0);

t.test('only its owner may see a private playlist or private listening', async (t) => {
  const { home, anna, ben } = family();
  t.strictSame(leaked(home, ben), [DIARY]);
  anna.isListeningPrivate = true;
  t.strictSame([leaked(home, ben), leaked(home, anna)], [[DIARY, PLAY], []]);
});

t.test("data that arrives under a namesake's name is a leak, and under the person's own it is not", async (t) => {
  for (const [person, expected] of [
    ['Anna Bell', [DIARY, PLAY]],
    ['Anna Ames', []],
  ] as const) {
    const { anna } = family();
    const other = household('other code');
    const resident = addProfile(other, [person], 'Anna');
    mergeProfile(other, { from: anna, to: ownProfile(other, anna, 'Anna') });
    t.strictSame(leaked(other, resident), expected);
  }
});

t.test('an older backup makes nothing public, at home or on an open network, without consent', async (t) => {
  const { home, anna, ben, diary } = family();
  const from: Profile = { ...anna, items: new Map([[DIARY, { ...diary, isPrivate: false }]]) };
  diary.state = 'removed';
  restoreProfile(home, { from, to: anna }, false);
  t.strictSame([diary.state, leaked(home, ben)], ['kept', [DIARY]]);
  const to = opened(anna, false);
  const flat = { ...household(), profiles: [to] };
  restoreProfile(flat, { from, to }, false);
  t.strictSame(leaked(flat, 'a stranger'), [DIARY]);
  restoreProfile(flat, { from, to }, true);
  t.strictSame(leaked(flat, 'a stranger'), []);
});

t.test('a person has what they kept exactly once, and nothing that they removed', async (t) => {
  const { anna, diary } = family();
  const faults = (...labels: string[]): number => wrongItems(anna, seeing(anna, ...labels)).length;
  t.strictSame([faults(DIARY, PLAY), faults(PLAY), faults(DIARY, PLAY, PLAY)], [0, 1, 1]);
  diary.state = 'removed';
  t.strictSame([faults(DIARY, PLAY), faults(PLAY)], [1, 0]);
});
