// Offers the places that were reached offline, if the house continues those books elsewhere.
import type { VNode } from 'preact';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { clock } from '../../locales/format.ts';
import { downloads as words } from '../../locales/later-texts.ts';
import { continueTrip, dismissTrip, offeredTrips } from '../../state/downloads/trips.ts';

export const TripOffers = (): VNode => (
  <>
    {offeredTrips.value.map((trip) => (
      <div key={trip.book} class="setting-note replacement" role="status">
        <p>{words.heardOffline(trip.title, clock(trip.positionMs / 1000))}</p>
        <div class="line wrap">
          <Button onClick={() => continueTrip(trip).catch(showError)}>{words.continueThere}</Button>
          <Button onClick={() => dismissTrip(trip)}>{words.keepPlace}</Button>
        </div>
      </div>
    ))}
  </>
);
