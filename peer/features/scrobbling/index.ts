// Scrobbling, which sends people's plays to ListenBrainz and Last.fm.
import type { FeatureContext } from '../../core/feature-context.ts';
import { scrobblingHandlers } from './routes.ts';
import { Scrobbling } from './scrobbling.ts';
import { TokenFiles } from './token-files.ts';

export function openScrobbling({ core, data, clock, tasks, trouble, playbackShutdown }: FeatureContext) {
  const files = new TokenFiles(data);
  const scrobbling = new Scrobbling({ core, files, clock, tasks, onError: trouble('cannot scrobble') });
  playbackShutdown.add(() => scrobbling.stop());
  core.onEvent(({ kind }) => {
    if (kind === 'userData' || kind === 'playing') scrobbling.wake();
  });
  return { handlers: scrobblingHandlers(scrobbling), start: () => scrobbling.start() };
}
