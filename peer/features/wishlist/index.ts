// The wishlist, which ranks the music that a person has played or liked elsewhere and that the library lacks.
import type { FeatureContext } from '../../core/feature-context.ts';
import { wishlistHandlers } from './routes.ts';
import { Wishlists } from './wishlists.ts';

export function openWishlist({ core }: FeatureContext) {
  const wishlists = new Wishlists({ target: () => core.backups.target() });
  return { wishlists, handlers: wishlistHandlers(wishlists) };
}
