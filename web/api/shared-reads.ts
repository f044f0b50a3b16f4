// Lets views that show the same data share one request.

interface Read {
  /** The counts of the changes that the views follow, when the request was sent. */
  readonly version: string;
  readonly response: Promise<unknown>;
  readonly cancel: AbortController;
  views: number;
}

const reads = new Map<string, Read>();

/** The response that some view is showing or waiting for. */
export const shownResponse = (path: string): Promise<unknown> | undefined => reads.get(path)?.response;

/** Sends a request, unless a view that is still there has sent it since the last change.
 *  @returns the response, and a function to call once when the view no longer needs it */
export function shareRead(
  path: string,
  version: string,
  send: (signal: AbortSignal) => Promise<unknown>,
): [response: Promise<unknown>, leave: () => void] {
  const known = reads.get(path);
  const cancel = new AbortController();
  const read = known?.version === version ? known : { version, response: send(cancel.signal), cancel, views: 0 };
  reads.set(path, read);
  read.views += 1;

  const forget = (): void => void (reads.get(path) === read && reads.delete(path));
  read.response.catch(forget);

  const leave = (): void => {
    read.views -= 1;
    if (read.views > 0) return;
    forget();
    read.cancel.abort();
  };
  return [read.response, leave];
}
