// Issues and checks the logins of a private network: people's tokens for the web app, party passes, and the passwords
// of music apps. Each computer checks them by itself, since all hold the network's key and everybody's accounts.
import { randomBytes } from 'node:crypto';
import { PeerError } from '../../lib/errors.ts';
import { hex, randomHalfId } from '../../lib/ids.ts';
import { LOGIN_LIFE_MS } from '../../lib/limits.ts';
import {
  decryptText,
  type PartyPass,
  readLogin,
  readPass,
  encryptText,
  signLogin,
  signPass,
  passwordFingerprint,
} from '../../lib/crypto/login-token.ts';
import { deriveFrom, type Network } from '../../lib/crypto/network-key.ts';
import type { WallClock } from '../../lib/time.ts';
import { wordsOf } from '../../lib/crypto/proquint.ts';
import type { Account } from './accounts/account.ts';
import type { AccountId, AppId, LoginId } from './accounts/account-records.ts';
import { Invitations } from './accounts/invitations.ts';
import type { People } from './user-data.ts';

/** This makes six words, which is acceptable because a person only types them once. */
const APP_PASSWORD_BYTES = 12;

/** A music app's password, and the account that it belongs to. */
export interface AppLogin {
  readonly account: Account;
  readonly app: AppId;
  readonly password: string;
}

export interface LoginsOptions {
  readonly network: () => Network;
  readonly wall: () => WallClock;
}

export interface NewLogin {
  /** The login token, which every computer of the network accepts. */
  readonly token: string;
  readonly account: Account;
}

/** Names where an app's password is stored. Its encryption is tied to this, so a copy elsewhere can't be decrypted. */
const placeOf = (account: AccountId, app: AppId): string => `${account}/${app}`;

export class Logins {
  readonly #options: LoginsOptions;
  /** Decrypted passwords by their sealed form, since every request of an app needs them. */
  readonly #opened = new WeakMap<Uint8Array, { network: Network; place: string; password: string | undefined }>();

  constructor(options: LoginsOptions) {
    this.#options = options;
  }

  /** Name of the cookie that holds a token. All machines of a network have the same one, because names such as
   *  `spotify-peer.local` move between them. Another network on the same host has another cookie name. */
  get cookieName(): string {
    return `spotify-peer-login-${hex(deriveFrom(this.#options.network(), 'sessions', 4, Buffer.from('cookie')))}`;
  }

  /** Throws FORBIDDEN. */
  async logIn(people: People, name: string, password: string): Promise<NewLogin> {
    return this.start(people, await people.accounts.logIn(name, password));
  }

  /** Logs in someone who has proved who they are. Throws FORBIDDEN without an account. */
  start({ accounts }: People, account: Account | undefined): NewLogin {
    const known = account && accounts.passwordOf(account.id);
    if (!account || !known) throw new PeerError('FORBIDDEN', 'wrong name or password', { reason: 'wrongLogin' });
    const endsAt = Math.min(this.#options.wall() + LOGIN_LIFE_MS, account.endsAt || Infinity);
    const login = randomHalfId<LoginId>();
    return {
      account,
      token: signLogin(this.#options.network(), {
        account: account.id,
        login,
        endsAt,
        // The token carries a fingerprint of the password, so that changing the password ends the login.
        trace: passwordFingerprint(known),
      }),
    };
  }

  invitations({ accounts }: People): Invitations {
    return new Invitations({ ...accounts.invitationStore, accounts, network: this.#options.network() });
  }

  /** The account that a token logs in to. Undefined once it has expired or been logged out, or the password changes. */
  accountOf({ accounts }: People, token: string): Account | undefined {
    const login = readLogin(this.#options.network(), token);
    if (login === undefined || login.endsAt <= this.#options.wall()) return undefined;
    const id = login.account as AccountId;
    const known = accounts.passwordOf(id);
    if (
      known === undefined ||
      passwordFingerprint(known) !== login.trace ||
      accounts.isOver(id, login.login as LoginId)
    )
      return undefined;
    return accounts.account(id);
  }

  /** A login that can be logged out separately from this one, which the caller must have checked. Both expire together,
   *  so that only a password extends anyone's access. */
  newSessionFrom(token: string): string | undefined {
    const network = this.#options.network();
    const source = readLogin(network, token);
    return source && signLogin(network, { ...source, login: randomHalfId<LoginId>() });
  }

  /** The token for a guest of the party, which every computer of the network accepts. */
  passOf(guest: PartyPass): string {
    return signPass(this.#options.network(), guest);
  }

  /** Undefined unless the token is a party pass of this network. */
  readPass(token: string): PartyPass | undefined {
    return readPass(this.#options.network(), token);
  }

  async logOut({ accounts }: People, token: string): Promise<void> {
    const login = readLogin(this.#options.network(), token);
    if (login && accounts.account(login.account as AccountId))
      await accounts.logOut(login.account as AccountId, login.login as LoginId);
  }

  /** Makes a password for one music app. It is shown once. */
  async addApp({ accounts }: People, account: AccountId, label: string): Promise<string> {
    const password = wordsOf(randomBytes(APP_PASSWORD_BYTES)).join('-');
    const network = this.#options.network();
    await accounts.addApp(account, label, (app) => encryptText(network, placeOf(account, app), password));
    return password;
  }

  /** The app passwords of one person, or of everybody. Those from before a change of the network's key are left out,
   *  because they can't be decrypted. */
  apps({ accounts }: People, name?: string): readonly AppLogin[] {
    const network = this.#options.network();
    const people = name === undefined ? accounts.all() : accounts.called(name);
    return people.flatMap((account) =>
      accounts.apps(account.id).flatMap(({ id: app, sealed }) => {
        const password = this.#open(network, placeOf(account.id, app), sealed);
        return password === undefined ? [] : [{ account, app, password }];
      }),
    );
  }

  #open(network: Network, place: string, sealed: Uint8Array): string | undefined {
    const known = this.#opened.get(sealed);
    if (known?.network === network && known.place === place) return known.password;
    const password = decryptText(network, place, sealed);
    this.#opened.set(sealed, { network, place, password });
    return password;
  }
}
