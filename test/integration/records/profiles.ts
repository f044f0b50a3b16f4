// Profiles, their names and their privacy settings are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import * as aliases from '../../../peer/user-data/base/aliases.ts';
import * as identity from '../../../peer/user-data/base/identity.ts';
import * as laterAction from '../../../peer/user-data/base/later-action.ts';
import * as choices from '../../../peer/user-data/base/privacy-choice.ts';
import { PROFILE, PROFILE_KEY, profileNamed, UNLISTED_PROFILE } from '../../../peer/user-data/base/profile.ts';
import { parsePrivacyKey, privacy } from '../../../peer/user-data/privacy.ts';
import { profileBackup } from '../../../peer/user-data/profile-backup.ts';
import { profiles } from '../../../peer/user-data/profiles.ts';
import { any, compare, compareKeys, compareLines, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites, ORIGIN, OTHER_ORIGIN, stored } from '../../fixtures/records/kinds.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

const NAMES = ['Anna', 'A/b', 'Zoë \u{1f3b5}'];
const ANNA = profileNamed('Anna');
const FINGERPRINT = 'cd'.repeat(16);
const bytesOf = (id: string): Buffer => Buffer.from(id, 'hex');

/** Runs the same steps on the earlier module and on the present one. */
const both = (before: Untyped, now: Untyped, steps: (module: Untyped, input: Untyped) => unknown) => ({
  before: (input: unknown) => steps(before, input),
  now: (input: unknown) => steps(now, input),
});

t.test('a profile and an alias keep their keys and values', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/base/profile.ts');
  compareKeys(t, fc.record({ profile: any.profile }), {
    before: {
      of: ({ profile }) => before.profileKey(profile),
      parse: (key) => before.parseProfileKey(key) && { profile: before.parseProfileKey(key) },
    },
    now: PROFILE_KEY,
  });
  compare(t, 'writes the same name', NAMES, { before: before.encodeProfile, now: (name) => PROFILE.encode({ name }) });
  t.same(UNLISTED_PROFILE.encode({ name: 'Anna', isUnlisted: true }), encode(['Anna', true]));
  const claim = (module: Untyped, name: string) => module.aliasChange('a/b', { name, claimedAt: 7 });
  compare(t, 'writes the same alias', NAMES, both(await earlier('peer/user-data/base/aliases.ts'), aliases, claim));

  const kinds = { before: (await earlier('peer/user-data/profiles.ts')).profiles, now: profiles };
  const samples = [
    ['profile/anna', ['Anna']],
    ['profile/anna', ['Anna', true]],
    ['profile/a%2Fb', ['A/b', FINGERPRINT]],
    ['alias/anna/ann', ['Ann', 7]],
    ['alias/ben/anna', ['Anna', 7]],
  ] as const;
  compareKinds(t, samples, kinds, {
    show: ({ claims, ...names }) => [names, claims.of('anna'), claims.of('ben')],
  });
});

t.test('fingerprints keep their keys and values', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/base/identity.ts');
  const lists = fc.array(any.id, { maxLength: 2 });
  const identities = samplesOf(fc.record({ created: lists, confirmed: lists, restored: lists, received: lists }));
  const create = (module: Untyped, one: unknown) => module.creation(profileNamed('A/b'), one);
  compare(t, 'writes the same', [identity.NO_IDENTITY, ...identities], both(before, identity, create));

  const operations = [
    ...Array.from(variationsOfValue(encode(['Anna', FINGERPRINT])), (value) => stored('profile/anna', value)),
    ...['same', 'restored', 'received'].flatMap((link) =>
      Array.from(variationsOfKey(`privacy/anna/${link}/${FINGERPRINT}`), (key) => stored(key, encode(true))),
    ),
  ];
  const read = (module: Untyped) =>
    Promise.all(
      operations.map((operation) =>
        module.identityOf('anna', {
          registers: (prefix: string) => (`${operation.key}\0`.startsWith(prefix) ? [[operation]] : []),
        }),
      ),
    );
  t.strictSame(await read(identity), await read(before));
});

t.test('the time of an action keeps its value', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/base/later-action.ts');
  const seen = [[bytesOf(OTHER_ORIGIN), 5]];
  const times = [
    [1_000, seen, null],
    [null, seen, [3, encode(1)]],
    [1_000, [], [3, null]],
  ].flatMap((time) => [...variationsOfValue(encode(time))]);
  const steps = (module: Untyped, time: Uint8Array) => {
    const other = { ...stored('star/a', encode(2), 5), origin: OTHER_ORIGIN };
    const winners = [stored('star/a/at', time, 8), stored('star/a', encode(3), 9), other];
    return [
      module.laterAction(winners, () => true),
      module.timedChanges({ key: 'star/a', value: null }, 2_000, winners),
      module.rewrite(winners, other, ORIGIN),
    ];
  };
  compare(t, 'reads and writes the same', times, both(before, laterAction, steps));
});

t.test('a privacy setting keeps its key and its value', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/privacy.ts');
  const keys = ['', '/explicit-off', '/explicit-locked'].flatMap((end) => [...variationsOfKey(`privacy/anna${end}`)]);
  compare(t, 'accepts the same keys', keys, { before: before.parsePrivacyKey, now: parsePrivacyKey });
  await compareWrites(t, { before: before.privacy, now: privacy }, async (actions) => {
    for (const setting of ['listening', 'explicit-off', 'explicit-locked']) await actions.set(ANNA, setting, true);
  });

  const scale = [false, true];
  const values = [
    [false],
    [false, 'note', [bytesOf(ORIGIN), 0, 0, null, [[bytesOf(OTHER_ORIGIN), 2]]]],
    [true, null, [bytesOf(ORIGIN), 1, 0, 7, []], 'newer'],
  ].flatMap((value) => [...variationsOfValue(encode(value))]);
  const stricter = { ...stored('privacy/anna', encode([true]), 5), origin: OTHER_ORIGIN };
  const steps = (module: Untyped, value: Uint8Array | null) =>
    [[], [stricter]].map((others) => {
      const known = module.mergeChoices([stored('privacy/anna', value, 9), ...others], scale);
      const { elements, stored: fields, ...winner } = known?.winner ?? {};
      const note = fields ? fields.note : elements?.[1];
      const next = module.encodeChoice(known, { self: ORIGIN, scale, setting: true, note });
      return [winner, next, module.concession(known, ORIGIN, scale)];
    });
  const earlierChoices = await earlier('peer/user-data/base/privacy-choice.ts');
  compare(t, 'reads and writes the same', [null, ...values], both(earlierChoices, choices, steps));
});

t.test('a profile keeps its backup line', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/profile-backup.ts');
  const code = { before: before.profileBackup.parsers.profile, now: profileBackup.parsers.profile };
  const ids = fc.array(any.id, { maxLength: 2 });
  const fields = {
    name: fc.constantFrom(...NAMES),
    laterNames: fc.subarray(NAMES),
    fingerprint: any.id,
    identity: fc.record({ created: ids, confirmed: ids, restored: ids }),
    privateListening: fc.boolean(),
    usedForRecommendations: fc.boolean(),
    explicitOff: fc.boolean(),
    explicitLocked: fc.boolean(),
  };
  compareLines(t, fc.record(fields), code);
  const line = { name: 'Anna', privateListening: true, usedForRecommendations: true };
  const many = Array.from({ length: 500 }, () => FINGERPRINT);
  const long = [
    { ...line, laterNames: [7, ...many.map((_, i) => `Name ${i}`)] },
    { ...line, identity: { created: many } },
    { ...line, identity: { created: [...many, 7] } },
  ];
  compare(t, 'shortens long lists in the same way', long, code);
});
