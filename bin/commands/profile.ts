// The command `profile`, which shows or changes the profile that commands use on this computer.
import { profileOf, type ProfileOptions, rememberedProfile, rememberProfile } from '../options/profile.ts';
import { printable } from '../output/text.ts';
import { program } from '../program.ts';

export async function profile(words: readonly string[], options: ProfileOptions): Promise<void> {
  if (words.length > 0) await rememberProfile(words.join(' '), options);
  const name = profileOf(options);
  const remembered = rememberedProfile(options) !== undefined;
  if (options.json) return void process.stdout.write(`${JSON.stringify({ name, remembered })}\n`);
  const origin = remembered ? '' : `, your username on this computer. To change it, run: ${program} profile NAME`;
  process.stdout.write(`Commands use the profile ${printable(name)}${origin}\n`);
}
