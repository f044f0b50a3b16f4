// Offers the downloads and unsent changes of an earlier house. Once declined, it only appears on the Downloads page.
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { profiles } from '../../api/session.ts';
import { store, stored } from '../../api/stored.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { downloads as words } from '../../locales/later-texts.ts';
import { owner } from '../../state/downloads/owner.ts';
import { type Offer, offersFor, takeOver } from '../../state/downloads/take-over.ts';

function Question(offer: Offer): VNode | null {
  const key = `declined-downloads/${offer.store.name}/${offer.to.networkTag}`;
  const [isDeclined, setDeclined] = useState(stored(key) !== null);
  const decline = (): void => {
    store(key, 'yes');
    setDeclined(true);
  };
  if (useLocation().path !== '/downloads' && isDeclined) return null;
  return (
    <div class="setting-note replacement">
      <b>{words.rebuilt}</b>
      <p>{words.rebuiltMore}</p>
      <div class="line wrap">
        <Button onClick={() => takeOver(offer).catch(showError)}>{words.takeOver}</Button>
        {!isDeclined && <Button onClick={decline}>{words.otherHouse}</Button>}
      </div>
    </div>
  );
}

export function TakeOverOffer(): VNode {
  const who = owner.value;
  const [offers, setOffers] = useState<readonly Offer[]>([]);
  useEffect(() => void (who && offersFor(who).then(setOffers, console.warn)), [who, profiles.value]);
  return <>{offers.map((offer) => offer.to === who && <Question key={offer.store.name} {...offer} />)}</>;
}
