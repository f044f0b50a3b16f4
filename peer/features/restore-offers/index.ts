// Restore offers, which tell people that a connected backup has music or user data that the house lacks.
import type { FeatureContext } from '../../core/feature-context.ts';
import { RestoreOffers } from './offers.ts';
import { restoreOfferHandlers } from './routes.ts';

export function openRestoreOffers(context: FeatureContext) {
  return { handlers: restoreOfferHandlers(new RestoreOffers(context)) };
}
