// The page that a browser keeps in place of the app. It opens the app on a computer that answers, or else the downloads.
// It contains nothing of the app, so it can't keep anyone on an old version.
import { storedJson } from '../api/stored.ts';
import { type Launch, LAUNCH_KEY, ONLINE, type OpenPlayer, PLAYER_KEY, type StoredPlayer } from '../storage/launch.ts';

/** If no computer has answered by then, the stored app opens: the copy of the app in `localStorage`. */
const PATIENCE_MS = 300;
/** A computer at home usually answers within this time, so the stored app is only compiled after it. */
const HEAD_START_MS = 80;
const TIMEOUT_MS = 3_000;

const launch = storedJson<Launch>(LAUNCH_KEY);

/**
 * Fetches the tags that identify a computer's network. An empty `url` is the page's own address, and other addresses
 * get no cookies. Throws if something else responds, such as the login page of a hotel's Wi-Fi or a proxy's error.
 */
async function tagsAt(url: string): Promise<readonly string[] | undefined> {
  const response = await fetch(`${url}/api/session`, {
    cache: 'no-store',
    credentials: url ? 'omit' : 'same-origin',
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const session = (await response.json()) as { open?: boolean; networkTags?: string[] };
  if (session.open === undefined) throw new Error('not a spotify-peer');
  return session.networkTags;
}

/** @returns the app's address on that computer. Throws if it doesn't answer, or belongs to another network. */
async function otherComputer(url: string): Promise<string> {
  // A computer that can't open its library has no tags, but only answers pages from its own network's addresses.
  if ((await tagsAt(url))?.some((tag) => launch?.networkTags.includes(tag)) === false)
    throw new Error('another network');
  return `${url}/?${ONLINE}#${new URLSearchParams(launch?.listener ? { listener: launch.listener } : {})}`;
}

const appHere = `${location.origin}${location.pathname}?${ONLINE}${location.hash}`;

const findApp = (): Promise<string | undefined> =>
  tagsAt('')
    .then(
      () => appHere,
      () => Promise.any((launch?.computers ?? []).filter((url) => url !== location.origin).map(otherComputer)),
    )
    .catch(() => undefined);

type OpenStoredApp = () => ReturnType<OpenPlayer>;

/** @returns a function that starts it */
async function compileStoredApp(): Promise<OpenStoredApp> {
  const player = storedJson<StoredPlayer>(PLAYER_KEY) as StoredPlayer;
  const url = URL.createObjectURL(new Blob([player.script], { type: 'text/javascript' }));
  const { default: open } = (await import(/* @vite-ignore */ url)) as { default: OpenPlayer };
  return () => open(player);
}

/** Starts the stored app, or else shows a link. @returns a function that takes the result of each `findApp` */
async function openOffline(compiling: Promise<OpenStoredApp>): Promise<ReturnType<OpenPlayer>> {
  try {
    return (await compiling)();
  } catch {
    const link = Object.assign(document.createElement('a'), { href: appHere, textContent: location.host });
    document.body.replaceChildren(launch?.unreachable ?? 'Can’t reach any of your computers.', ' ', link);
    return (url) => url && location.replace(url);
  }
}

const sleep = (ms: number): Promise<undefined> => new Promise((resolve) => setTimeout(resolve, ms));

async function start(): Promise<void> {
  let finding = findApp();
  const patience = sleep(PATIENCE_MS);
  const quickUrl = await Promise.race([finding, sleep(HEAD_START_MS)]);
  if (quickUrl) return location.replace(quickUrl);

  const compiling = compileStoredApp();
  // Its failure only matters if no computer answers.
  compiling.catch(() => undefined);
  const url = await Promise.race([finding, patience]);
  if (url) return location.replace(url);

  const offer = await openOffline(compiling);
  for (; ; finding = sleep(TIMEOUT_MS).then(findApp)) offer(await finding);
}

// The launcher is loaded in a frame only to put it into the cache, so it doesn't start there.
if (window === top) void start();
