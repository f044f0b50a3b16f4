// Rows of the table for controls that only appear on some occasions, and the checks that those rows share.
import { playingOn } from './tasks-house.ts';
import { NEEDS_COMPUTER, type Scene } from './tasks-press.ts';
import type { Screen } from './tasks-screen.ts';

interface Row {
  /** The page on which both parts begin, in silence. */
  readonly route: string;
  atHome(scene: Scene): Promise<unknown>;
  away(scene: Scene): Promise<unknown>;
}

/** The rows by title. They run in order, and each builds on the previous one. */
export type Rows = Readonly<Record<string, Row>>;

export const pageNeedsComputer = ({ screen }: Scene) => screen.sees('main .needs-computer p', NEEDS_COMPUTER);

export const isAbsentFromHome =
  (selector: string, name?: string | RegExp) =>
  async ({ screen }: Scene): Promise<void> => {
    await screen.sees('main h2', 'Downloads');
    await screen.becomes(() => screen.names(selector, name), []);
  };

export async function plays(screen: Screen, selector: string, name: string, title: string): Promise<void> {
  await screen.tap(selector, name);
  await screen.hears(title);
}

/** Waits until the speaker in this room is playing the song, and the phone is silent. */
export async function playsOnlyIn({ screen, library }: Scene, room: string, title: string): Promise<void> {
  await screen.becomes(async () => (await playingOn(library, room))?.song?.title, title);
  await screen.hears('');
}
