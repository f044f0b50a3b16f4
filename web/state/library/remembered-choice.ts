// The choices that each list remembers in this browser, such as its order.
import { useLocation, useRoute } from 'preact-iso';
import { store, stored } from '../../api/stored.ts';
import { withQuery } from '../../components/navigate.ts';

/**
 * A value in the address wins, so that links and Back show what they name. Only the listener's own choice is stored.
 * @param offered the values that the page can show now. The first is the default.
 */
export function useRememberedChoice<T extends string>(name: string, offered: readonly T[]): [T, (value: T) => void] {
  // A page stays on the screen while the next one loads, and only its route still has its own address then.
  const { path, query } = useRoute();
  const { route } = useLocation();
  const key = `${name} ${path}`;
  const known = [query[name], stored(key)].find((value) => offered.includes(value as T));

  const choose = (value: T): void => {
    store(key, value);
    route(withQuery(path, { ...query, [name]: value }), true);
  };
  return [(known ?? offered[0]) as T, choose];
}
