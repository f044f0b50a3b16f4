// Recovers from lost IndexedDB connections. Safari drops them in background tabs, often without a `close` event.

export const isConnectionLost = (error: unknown): boolean =>
  error instanceof DOMException && ['UnknownError', 'InvalidStateError'].includes(error.name);

export const isQuotaError = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'QuotaExceededError';

type Transact<Mode, Store> = <T>(mode: Mode, use: (store: Store) => T | PromiseLike<T>) => Promise<T>;

/** Repeats a transaction once, on a new connection, if its connection was lost. */
export function reopening<Mode, Store>(open: () => Transact<Mode, Store>): Transact<Mode, Store> {
  let connection = open();
  return async (mode, use) => {
    const used = connection;
    try {
      return await used(mode, use);
    } catch (error) {
      if (!isConnectionLost(error)) throw error;
      if (connection === used) connection = open();
      return connection(mode, use);
    }
  };
}
