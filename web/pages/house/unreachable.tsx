// Computers that others are connected to while this page's computer is not, and what to do about each.
import { useEffect } from 'preact/hooks';
import { refreshStatus, status } from '../../api/status.ts';
import { unreachable as words } from '../../locales/later-texts.ts';

/** No event announces a change in the connections between other computers. */
const RECHECK_MS = 30_000;

export function Unreachable() {
  useEffect(() => {
    const recheck = (): void => void (document.hidden || refreshStatus());
    recheck();
    const timer = setInterval(recheck, RECHECK_MS);
    return () => clearInterval(timer);
  }, []);
  const { unreachable = [], peer } = status.value ?? {};
  return (
    <>
      {unreachable.map(({ id, name, viaName, cause, tunnel }) => {
        const names = { here: peer?.name ?? '', name, tunnel: tunnel ?? '' };
        return (
          <div key={id} class="house-trouble" role="status">
            <p>
              <b>{words.cannotReach(names)}</b> {words.connected(name, viaName)}
            </p>
            <p class="small">{words.advice[cause]?.(names)}</p>
          </div>
        );
      })}
    </>
  );
}
