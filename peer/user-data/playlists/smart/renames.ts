// Keeps `in playlist` rules pointing at their playlist when it gets another name. A rule holds only a name, and several
// people may use the same one, so the first step is to work out which playlist the rule means. A rule that is
// saved on a computer that hasn't heard of the rename keeps the old name.
import { groupBy } from '../../../../lib/collections/group-by.ts';
import { encode } from '../../../../lib/codec.ts';
import type { Visibility } from '../../../../lib/api/playlists.ts';
import type { PlaylistId } from '../../../../lib/ids.ts';
import { SMART_RULES_BYTES_MAX } from '../../../../lib/limits.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { comparable } from '../../../../lib/typed-names.ts';
import type { Profile } from '../../base/profile.ts';

export interface RuleTarget {
  readonly id: PlaylistId;
  readonly profile: Profile;
  readonly shownName: string;
  readonly visibility: Visibility;
  readonly rules: unknown;
}

/** All playlists before and after a change. A playlist has the same id in both. */
export interface Renaming {
  readonly before: readonly RuleTarget[];
  readonly after: readonly RuleTarget[];
}

/** Rules can't use other people's private playlists. Nor can they use smart ones, as two might refer to each other. */
export const isUsableInRules = ({ rules, visibility, profile }: RuleTarget, owner: Profile): boolean =>
  rules === null && (visibility !== 'private' || profile === owner);

function preferring<T>(all: readonly T[], isBetter: (one: T) => boolean): readonly T[] {
  const better = all.filter(isBetter);
  return better.length > 0 ? better : all;
}

/** The exact spelling counts first, and then whose playlist it is. Undefined if that still leaves several. */
function meantAmong(namesakes: readonly RuleTarget[], name: string, owner: Profile): RuleTarget | undefined {
  const usable = namesakes.filter((one) => isUsableInRules(one, owner));
  const exact = preferring(usable, ({ shownName }) => comparable(shownName) === comparable(name));
  const [meant, another] = preferring(exact, ({ profile }) => profile === owner);
  return another ? undefined : meant;
}

/** Works on the stored form, so that whatever only a newer version knows is kept. */
function withNames(stored: unknown, newNameOf: (name: string) => string): unknown {
  if (typeof stored !== 'object' || stored === null) return stored;
  const rule = stored as Readonly<Record<string, unknown>>;

  const { field, value } = rule;
  if (field === 'playlist' && typeof value === 'string') {
    const name = newNameOf(value);
    return name === value ? rule : { ...rule, value: name };
  }

  const joint = 'all' in rule ? 'all' : 'any';
  const members = rule[joint];
  if (!Array.isArray(members)) return rule;
  const renamed = members.map((member) => withNames(member, newNameOf));
  return renamed.every((member, i) => member === members[i]) ? rule : { ...rule, [joint]: renamed };
}

/** Returns a function that gives a person's rules with the new names, or undefined if they stay as they are. */
export function ruleRenamer({ before, after }: Renaming): (rules: unknown, owner: Profile) => object | undefined {
  const byFormerName = groupBy(before, ({ shownName }) => plainName(shownName));
  const byId = new Map(after.map((playlist) => [playlist.id, playlist]));

  return (rules, owner) => {
    const renamed = withNames(rules, (name) => {
      const meant = meantAmong(byFormerName.get(plainName(name)) ?? [], name, owner);
      const now = meant && byId.get(meant.id);
      return now && now.shownName !== meant.shownName && isUsableInRules(now, owner) ? now.shownName : name;
    });
    // Rules that outgrew their register would make someone else's rename fail.
    return renamed === rules || encode(renamed).byteLength > SMART_RULES_BYTES_MAX ? undefined : (renamed as object);
  };
}
