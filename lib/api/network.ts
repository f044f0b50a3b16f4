// Closing, opening and joining networks.
import { QUERY_CHARACTERS_MAX } from '../limits.ts';
import { wantedCopies } from './copies.ts';
import { count, id, OkSchema, peerId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, nullable, object, string } from './schema.ts';

export const ApartSchema = array(object({ id, peer: peerId, name: text }), {
  description:
    'Separate networks with the same name and their own user data, each listed with one of its peers. Joining one by its `id` merges it with this network.',
});

const made = object({
  playlists: count,
  stars: count,
  ratings: count,
  corrections: { ...count, description: 'Songs with corrected tags' },
  plays: count,
  people: count,
});

const NetworkSchema = object(
  {
    name: text,
    id,
    open: flag,
    code: { ...nullable(text), description: 'Code that other machines join with; null on an open network' },
    apart: ApartSchema,
  },
  {
    copies: wantedCopies,
    united: {
      ...flag,
      description: 'True if joining merged the other network with this one, instead of switching to it',
    },
    came: { ...made, description: 'User data that came along with the latest change of networks' },
    stayed: {
      ...made,
      description:
        'User data that stayed behind in the network that this machine has just left. Joining with `bring` copies it.',
    },
    accountsStayed: {
      ...count,
      description: 'Accounts that stayed behind. They go neither into an open network nor into that of another house.',
    },
  },
);
export type NetworkJson = Infer<typeof NetworkSchema>;

export const networkRoutes = {
  'GET /api/network': {
    summary: 'Show the network and the code to join it',
    audience: 'owner',
    response: NetworkSchema,
  },
  'POST /api/network/close': {
    summary: 'Close the network. From then on, machines need its code to join.',
    audience: 'owner',
    body: input(
      {},
      {
        newKey: {
          ...flag,
          description:
            'Whether to give a network that is already closed a new key. The other machines then need the new code.',
        },
        passphrase: string({
          minLength: 1,
          maxLength: QUERY_CHARACTERS_MAX,
          description: 'Passphrase that other machines join with, instead of a random code',
        }),
      },
    ),
    response: NetworkSchema,
  },
  'POST /api/network/open': {
    summary: 'Switch to the open network of the same name',
    audience: 'owner',
    response: NetworkSchema,
  },
  'POST /api/network/back': {
    summary: 'Switch back to the network that this machine was in before',
    audience: 'owner',
    response: NetworkSchema,
  },
  'POST /api/network/join': {
    summary: 'Join another network by its code',
    audience: 'owner',
    body: input(
      {},
      {
        code: string({
          minLength: 1,
          maxLength: QUERY_CHARACTERS_MAX,
          description:
            'Code or passphrase of a network, or the start of the id of a network listed in `apart`. May be left out with `bring`: the machine then stays in its network.',
        }),
        bring: {
          ...flag,
          description: 'Whether to copy user data from the previous network into this one. The copy is permanent.',
        },
      },
    ),
    response: NetworkSchema,
  },
  'POST /api/forget': {
    summary: 'Forget a machine that will not return, and drop its songs',
    audience: 'owner',
    body: input({ peer: peerId }),
    response: OkSchema,
  },
} as const satisfies Routes;
