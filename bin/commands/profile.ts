// The command `profile`, which shows or changes the profile that commands use on this computer, or renames one.
import { currentNameIn, permanentNameIn } from '../../lib/user-data/profile-names.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { type ProfileOptions, rememberProfile } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';
import { defaultPerson } from '../resolve/person.ts';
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

  const person = defaultPerson(profiles, options);
  const remembered = person.kind === 'remembered';
  if (person.kind === 'several') {
    const text = `This house has several people (${person.names}). To choose one, ${runHere('profile NAME')}`;
    return void process.stdout.write(`${options.json ? JSON.stringify({ name: null, remembered }) : text}\n`);
  }

  const name = currentNameIn(profiles, person.name);
  if (options.json) return void process.stdout.write(`${JSON.stringify({ name, remembered })}\n`);
  const why = person.kind === 'username' ? 'your username on this computer' : 'the only person in this house';
  const origin = remembered ? '' : `, ${why}. To change it, ${runHere('profile NAME')}`;
  process.stdout.write(`Commands act as ${printable(name)}${origin}\n`);
}
