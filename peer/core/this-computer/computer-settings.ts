// This computer's name and speaker settings, which can be changed while it is running.
import { hostname } from 'node:os';
import { say, THIS_COMPUTER } from '../../../lib/advice.ts';
import type { ComputerSettingsJson, ProgramJson } from '../../../lib/api/computer.ts';
import { PeerError } from '../../../lib/errors.ts';
import { shortId } from '../../../lib/ids.ts';
import { NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { findMpv, findProgram, installCommand, thisSystem, WEBSITES } from '../../../lib/programs.ts';
import { typedName } from '../../../lib/typed-names.ts';
import type { CurrentNetwork } from '../networks/current.ts';
import type { StartSettings } from '../settings/settings-format.ts';
import type { Settings } from '../settings/settings.ts';
import { soundCards } from './sound-cards.ts';

type Values = Pick<StartSettings, 'name' | 'soundCard' | 'speaker'>;

export interface ComputerChange extends Omit<Values, 'soundCard'> {
  /** Null for the default. */
  readonly soundCard?: string | null | undefined;
}

export interface ComputerSettingsOptions {
  /** The values that this run started with. */
  readonly initial: Values;
  readonly settings: Pick<Settings, 'changeStart' | 'identity'>;
  readonly current: Pick<CurrentNetwork, 'restart'>;
  readonly onChange: () => void;
}

async function describeProgram(name: keyof typeof WEBSITES): Promise<ProgramJson> {
  return {
    installed: (await findProgram(name)) !== undefined,
    install: (await installCommand(name, thisSystem)) ?? null,
    website: WEBSITES[name],
  };
}

export class ComputerSettings {
  /** Applies the speaker settings. It is set by the program that runs the speaker. */
  onSpeakerChange: (() => Promise<void>) | undefined;
  readonly #options: ComputerSettingsOptions;
  #values: Values;
  #name: string;
  #speakerProblem: string | null = null;

  constructor(options: ComputerSettingsOptions) {
    const { initial, settings } = options;
    this.#options = options;
    this.#values = initial;
    this.#name = (initial.name ?? hostname()).slice(0, NAME_CHARACTERS_MAX) || shortId(settings.identity.peer);
  }

  get name(): string {
    return this.#name;
  }

  /** Undefined while the speaker is off. */
  get speaker(): Pick<Values, 'soundCard'> | undefined {
    return this.#values.speaker ? { soundCard: this.#values.soundCard } : undefined;
  }

  reportSpeakerProblem(why: string | null): void {
    this.#speakerProblem = why;
    this.#options.onChange();
  }

  async describe(): Promise<ComputerSettingsJson> {
    const mpv = await findProgram('mpv');
    return {
      name: this.#name,
      speaker: this.speaker !== undefined,
      speakerProblem: this.#speakerProblem,
      soundCard: this.#values.soundCard ?? null,
      soundCards: mpv === undefined ? [] : await soundCards(mpv),
      ffmpeg: await describeProgram('ffmpeg'),
      mpv: await describeProgram('mpv'),
      inContainer: Boolean(process.env['SPOTIFY_PEER_CONTAINER']),
    };
  }

  /** @throws PeerError BAD_USAGE, NO_PLAYER */
  async change(change: ComputerChange): Promise<ComputerSettingsJson> {
    const { settings, current, onChange } = this.#options;
    const changed = await checked(change);
    await settings.changeStart(changed);
    this.#values = { ...this.#values, ...changed };
    if (changed.name !== undefined && changed.name !== this.#name) {
      this.#name = changed.name;
      // The other computers learn the name when they connect.
      await current.restart();
    }
    if ('speaker' in changed || 'soundCard' in changed) {
      this.#speakerProblem = null;
      await this.onSpeakerChange?.();
    }
    onChange();
    return this.describe();
  }
}

async function checked({ name, speaker, soundCard }: ComputerChange): Promise<Values> {
  if (speaker) await findMpv();
  // Only listed outputs are accepted, because an ALSA device name can also write files and run commands.
  if (typeof soundCard === 'string' && !(await soundCards(await findMpv())).some(({ id }) => id === soundCard))
    throw new PeerError('BAD_USAGE', say`${THIS_COMPUTER} has no such audio output; check that it is plugged in`);
  return {
    ...(name !== undefined && { name: typedName(name, { what: 'the name', charactersMax: NAME_CHARACTERS_MAX }) }),
    ...(speaker !== undefined && { speaker }),
    ...(soundCard !== undefined && { soundCard: soundCard ?? undefined }),
  };
}
