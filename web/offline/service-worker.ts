// Shows the cached launcher (launcher.ts) when a page can't be loaded. This worker caches nothing of the app, so it
// can't keep anyone on an old version.
import { ONLINE } from '../storage/launch.ts';

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

const PATIENCE_MS = 3_000;
/** From this status on, a proxy says that the computer is off. */
const BAD_GATEWAY = 502;

async function pageFor(request: Request): Promise<Response> {
  const loading = fetch(request);
  const silence = new Promise<undefined>((resolve) => {
    // The launcher adds this parameter after it has heard from the computer, so such a request gets no time limit.
    if (new URL(request.url).search !== `?${ONLINE}`) setTimeout(resolve, PATIENCE_MS);
  });
  const page = await Promise.race([loading.catch(() => undefined), silence]);
  return page && page.status < BAD_GATEWAY ? page : ((await caches.match('/')) ?? loading);
}

addEventListener('fetch', (event) => {
  const { request } = event as FetchEvent;
  const isPage = request.mode === 'navigate' && !/^\/(api|login|play|rest)(\/|$)/.test(new URL(request.url).pathname);
  if (isPage) (event as FetchEvent).respondWith(pageFor(request));
});
