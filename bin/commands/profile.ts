// The command `profile`, which shows or changes the profile that commands use on this computer, or renames one.
import { currentNameIn, permanentNameIn } from '../../lib/user-data/profile-names.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { profileOf, type ProfileOptions, rememberedProfile, rememberProfile } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';
import { rename } from './user.ts';

export async function profile(
  words: readonly string[],
  options: ProfileOptions & { readonly rename?: boolean },
): Promise<void> {
  if (options.rename) {
    const [from, to, more] = words;
    if (from !== undefined && to !== undefined && more === undefined) return rename(from, to, options);
    throw new PeerError(
      'BAD_USAGE',
      `specify two names, in quotes if they have spaces: ${commandFor('profile --rename OLD NEW')}`,
    );
  }
  // A profile can also be chosen while spotify-peer isn't running.
  const profiles = await Client.local(dataFolder(options))
    .then((client) => client.api('GET /api/profiles'))
    .catch(() => []);
  if (words.length > 0) await rememberProfile(permanentNameIn(profiles, words.join(' ')), options);
  const name = currentNameIn(profiles, profileOf(options));
  const remembered = rememberedProfile(options) !== undefined;
  if (options.json) return void process.stdout.write(`${JSON.stringify({ name, remembered })}\n`);
  const origin = remembered ? '' : `, your username on this computer. To change it, ${runHere('profile NAME')}`;
  process.stdout.write(`Commands act as ${printable(name)}${origin}\n`);
}
