// The interface of a browser engine for the journeys. Both take WebDriver's commands, each over its own transport.

export interface Driver {
  /** Starts loading an address, without waiting for it. */
  go(url: string): Promise<unknown>;
  /** Runs the body of a function in the page, and returns its result. */
  evaluate(script: string, args: readonly unknown[]): Promise<unknown>;
  /** Performs the actions of a mouse or a keyboard, in WebDriver's format. */
  perform(source: object): Promise<unknown>;
  /** Opens an empty tab, and closes the current one. */
  replaceTab(): Promise<void>;
  quit(): Promise<void>;
}

export interface Engine {
  readonly name: string;
  /** The reason to skip this engine, which names the missing packages, or false. */
  readonly skip: false | string;
  /** Whether the app shows its phone layout, and plays through an <audio> element. */
  readonly isIphone: boolean;
  /** @param env leads to the sound card */
  start(folder: string, env: NodeJS.ProcessEnv): Promise<Driver>;
}

/** With any other strategy, WebKit's driver hangs when a page leads to another origin. */
export const PAGE_LOAD = { pageLoadStrategy: 'none' } as const;
